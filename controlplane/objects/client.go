package objects

import (
	"cmp"
	"context"
	"encoding/xml"
	"io"
	"net/http"
	"net/url"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Stores reaches the engines. Router implements it.
type Stores interface {
	NewStore() (string, error)
	Send(store string, r *http.Request) (*http.Response, error)
}

// Bucket is a client for one bucket. It checks no permissions. Its errors are *apierr.Error with S3's codes.
type Bucket struct {
	*model.Bucket
	Stores Stores
	// Limit is Ticket.Limit.
	Limit *int64
}

// Unavailable is the error for a store that cannot be reached. Only the log and the operator see the cause.
func Unavailable(cause error) error {
	e := apierr.WithStatus(http.StatusServiceUnavailable, "ServiceUnavailable",
		"The storage of the bucket is not available. Try again later, or ask the operator to run mica doctor.")
	e.Cause = cause.Error()
	return e
}

// Send returns the engine's response, whatever its status.
func (b Bucket) Send(ctx context.Context, r Request) (*http.Response, error) {
	if r.Key != "" {
		if err := CheckKey(r.Key); err != nil {
			return nil, err
		}
	}
	r.Versioning, r.Limit = cmp.Or(r.Versioning, b.Versioning), b.Limit
	resp, err := b.Stores.Send(b.Store, r.HTTP(ctx, b.ID))
	if err != nil {
		return nil, Unavailable(err)
	}
	resp.Header.Del(headerStore)
	return resp, nil
}

// Open returns a successful response, whose body the caller must close.
func (b Bucket) Open(ctx context.Context, r Request) (*http.Response, error) {
	resp, err := b.Send(ctx, r)
	if err != nil || resp.StatusCode/100 == 2 {
		return resp, err
	}
	defer resp.Body.Close()
	e := struct{ Code, Message string }{strings.ReplaceAll(http.StatusText(resp.StatusCode), " ", ""), resp.Status}
	_ = xml.NewDecoder(io.LimitReader(resp.Body, 64<<10)).Decode(&e) // the response to HEAD has no body
	return nil, apierr.WithStatus(resp.StatusCode, e.Code, "%s", strings.ReplaceAll(e.Message, b.ID, b.Name))
}

// Call decodes the XML of a successful response into out, which may be nil, and returns its headers.
func (b Bucket) Call(ctx context.Context, r Request, out any) (http.Header, error) {
	resp, err := b.Open(ctx, r)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err == nil && out != nil {
		err = xml.Unmarshal(body, out)
	}
	if err != nil {
		return nil, Unavailable(err)
	}
	return resp.Header, nil
}

func (b Bucket) manage(ctx context.Context, t Ticket) error {
	_, err := b.Call(ctx, Request{Ticket: t, Method: http.MethodPost}, nil)
	return err
}

// Create creates the bucket in its store. It succeeds if the bucket exists.
func (b Bucket) Create(ctx context.Context) error {
	return b.manage(ctx, Ticket{Operation: "CreateBucket"})
}

// Check returns an error unless the store is reachable and has the bucket.
func (b Bucket) Check(ctx context.Context) error {
	return b.manage(ctx, Ticket{Operation: "HeadBucket"})
}

// Remove deletes an empty bucket from its store. It succeeds if the bucket does not exist.
func (b Bucket) Remove(ctx context.Context) error {
	if err := b.manage(ctx, Ticket{Operation: "DeleteBucket"}); !apierr.Is(err, "NoSuchBucket") {
		return err
	}
	return nil
}

// SetVersioning tells the store of a new versioning state.
func (b Bucket) SetVersioning(ctx context.Context, status string) error {
	return b.manage(ctx, Ticket{Operation: "PutBucketVersioning", Versioning: status})
}

// ForVersion returns a request for a version of an object. An empty version is the current one.
func ForVersion(operation, method, key, version string) Request {
	r := Request{Ticket: Ticket{Operation: operation}, Method: method, Key: key, Query: url.Values{}, Header: http.Header{}}
	if version != "" {
		r.Query.Set("versionId", version)
	}
	return r
}

// Put stores an object of at most 5 GiB. header may be nil.
func (b Bucket) Put(ctx context.Context, key string, header http.Header, body io.Reader, size int64) error {
	r := ForVersion("PutObject", http.MethodPut, key, "")
	r.Header, r.Body, r.Length = header, body, size
	_, err := b.Call(ctx, r, nil)
	return err
}

// Get returns a version of an object. The caller must close the body.
func (b Bucket) Get(ctx context.Context, key, version string) (*http.Response, error) {
	return b.Open(ctx, ForVersion("GetObject", http.MethodGet, key, version))
}

// ObjectTags returns the tags of a version.
func (b Bucket) ObjectTags(ctx context.Context, key, version string) (model.Tags, error) {
	var doc Tagging
	_, err := b.Call(ctx, ForVersion("GetObjectTagging", http.MethodGet, key, version), &doc)
	tags := model.Tags{}
	for _, t := range doc.Tags {
		tags[t.Key] = t.Value
	}
	return tags, err
}

// Tagging is the XML document with an object's tags.
type Tagging struct {
	Tags []struct{ Key, Value string } `xml:"TagSet>Tag"`
}
