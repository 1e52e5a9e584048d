package objects

import (
	"cmp"
	"context"
	"encoding/xml"
	"errors"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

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
	// Epoch is Ticket.Epoch.
	Epoch int64
	// KMS opens and creates the secrets of encrypted objects. Without it, only plain objects and raw reads work.
	KMS *KMS
	// Changed is called after each write and before Send returns, unless it is nil. The change names Author.
	Changed func(context.Context, Change) error
	Author  Author
	// Confirm is called after each write, unless it is nil. If it fails, the write is not acknowledged.
	Confirm func() error
	// Refusal is the answer to every request, unless it is nil.
	Refusal error
}

// Unavailable is the error for a store that cannot be reached. Only the log and the operator see the cause.
func Unavailable(cause error) error {
	message := "The storage of the bucket is not available. Try again later, or ask the operator to run mica doctor."
	if errors.Is(cause, errNoServer) {
		message = "The server that has the bucket is not reachable. Ask the operator to start it, or to run mica bucket failover."
	} else if errors.Is(cause, errNoStore) {
		message = "The bucket is being restored on another server. Try again later."
	}

	e := apierr.WithStatus(http.StatusServiceUnavailable, "ServiceUnavailable", "%s", message)
	e.Cause = cause.Error()
	return e
}

// Send returns the engine's response, whatever its status. It applies the request's headers for encryption, and the bucket's
// defaults for encryption and Object Lock.
func (b Bucket) Send(ctx context.Context, r Request) (*http.Response, error) {
	if b.Refusal != nil {
		return nil, b.Refusal
	}
	if r.From != nil && r.From.Refusal != nil {
		return nil, r.From.Refusal
	}

	if r.Key != "" {
		if err := CheckKey(r.Key); err != nil {
			return nil, err
		}
	}
	if r.Header = r.Header.Clone(); r.Header == nil {
		r.Header = http.Header{}
	}
	if err := b.takeEncryption(&r); err != nil {
		return nil, err
	}
	b.addDefaultRetention(&r)

	// A body can be sent only once, so a part needs its upload's data key in advance.
	if r.Operation == "UploadPart" && strings.HasSuffix(r.Query.Get("uploadId"), KMSUploadSuffix) {
		ask := r
		ask.Operation, ask.Body, ask.Length = "UnlockUpload", nil, 0
		resp, err := b.sendUnlocking(ctx, &ask)
		if err != nil || resp.StatusCode != http.StatusOK {
			return resp, err
		}
		resp.Body.Close()
		r.DataKeys = ask.DataKeys
	}
	return b.sendReporting(ctx, &r)
}

// send makes one request. A copy from another store passes through this server.
func (b Bucket) send(ctx context.Context, r Request) (*http.Response, error) {
	if r.From != nil && r.From.Store != b.Store {
		return CopyObject(ctx, r, b.ID, r.From.send, b.send)
	}
	r.Versioning, r.Limit, r.Epoch = cmp.Or(r.Versioning, b.Versioning), b.Limit, b.Epoch
	resp, err := b.Stores.Send(b.Store, r.HTTP(ctx, b.ID))
	if err != nil {
		return nil, Unavailable(err)
	}
	resp.Header.Del(headerStore)

	if wrote := r.Method != http.MethodGet && r.Method != http.MethodHead && resp.StatusCode/100 == 2; wrote && b.Confirm != nil {
		if err := b.Confirm(); err != nil {
			resp.Body.Close()
			return nil, Unavailable(err)
		}
	}
	return resp, nil
}

// Open returns a successful response, whose body the caller must close.
func (b Bucket) Open(ctx context.Context, r Request) (*http.Response, error) {
	resp, err := b.Send(ctx, r)
	if err != nil || resp.StatusCode/100 == 2 {
		return resp, err
	}
	defer resp.Body.Close()
	e := ErrorOf(resp)
	e.Message = strings.ReplaceAll(e.Message, b.ID, b.Name)
	return nil, e
}

// ErrorOf reads the error in a response.
func ErrorOf(resp *http.Response) *apierr.Error {
	e := struct{ Code, Message string }{strings.ReplaceAll(http.StatusText(resp.StatusCode), " ", ""), resp.Status}
	_ = xml.NewDecoder(io.LimitReader(resp.Body, 64<<10)).Decode(&e) // the response to HEAD has no body
	return apierr.WithStatus(resp.StatusCode, e.Code, "%s", e.Message)
}

// Call decodes the XML of a successful response into out, which may be nil, and returns its headers.
func (b Bucket) Call(ctx context.Context, r Request, out any) (http.Header, error) {
	resp, err := b.Open(ctx, r)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err == nil && out != nil && len(body) > 0 {
		if strings.HasPrefix(r.Operation, "List") { // XML cannot have every key
			body = EncodeKeys(r.Operation, body)
		}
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
	r := ForVersion("CreateBucket", http.MethodPost, "", "")
	if b.Lock.Enabled { // Ceph 16 cannot enable it later
		r.Header.Set("X-Amz-Bucket-Object-Lock-Enabled", "true")
	}
	_, err := b.Call(ctx, r, nil)
	return err
}

// Status describes a bucket in a directory. An external store reports the zero Status.
type Status struct {
	// Charged is what the bucket counts for the quota, in bytes.
	Charged int64
	// Versions counts the objects with their old versions.
	Versions int64
	// Full says that the disk refuses writes.
	Full bool

	Scrubbed  time.Time // the end of the last scrub
	Scrubbing bool
	// Damaged counts the damaged versions, and Damage describes some of them.
	Damaged int
	Damage  []string
}

// Status returns an error unless the store is reachable and has the bucket.
func (b Bucket) Status(ctx context.Context) (s Status, err error) {
	_, err = b.Call(ctx, Request{Ticket: Ticket{Operation: "HeadBucket"}, Method: http.MethodPost}, &s)
	return s, err
}

// Scrub verifies the next part of the bucket's data, if a scrub is running or the last one is at least age old.
func (b Bucket) Scrub(ctx context.Context, age time.Duration) (s Status, err error) {
	_, err = b.Call(ctx, Request{Ticket: Ticket{Operation: "ScrubBucket", ScrubAge: age}, Method: http.MethodPost}, &s)
	return s, err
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

// Put stores an object of any size. header may be nil. Put does not use body after it has returned.
func (b Bucket) Put(ctx context.Context, key string, header http.Header, body io.Reader, size int64) error {
	r := ForVersion("PutObject", http.MethodPut, key, "")
	shared := &SharedBody{From: body}
	r.Header, r.Body, r.Length = header, io.LimitReader(shared, size), size
	_, err := b.Call(ctx, r, nil)
	return cmp.Or(shared.Detach(), err)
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
	Tags []Tag `xml:"TagSet>Tag"`
}

// Tag is a tag of an object.
type Tag struct{ Key, Value string }
