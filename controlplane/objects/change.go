package objects

import (
	"bytes"
	"context"
	"fmt"
	"html"
	"io"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// The events of a Change, with S3's names.
const (
	EventPut           = "ObjectCreated:Put"
	EventPost          = "ObjectCreated:Post"
	EventCopy          = "ObjectCreated:Copy"
	EventComplete      = "ObjectCreated:CompleteMultipartUpload"
	EventDelete        = "ObjectRemoved:Delete"
	EventDeleteMarker  = "ObjectRemoved:DeleteMarkerCreated"
	EventExpire        = "LifecycleExpiration:Delete"
	EventExpireMarker  = "LifecycleExpiration:DeleteMarkerCreated"
	EventPutTagging    = "ObjectTagging:Put"
	EventDeleteTagging = "ObjectTagging:Delete"

	// EventLock is a change of a retention or a legal hold. It is replicated, but sends no notification.
	EventLock = "ObjectLock"
)

// reportTimeout limits the report of a change. It has room for an election.
const reportTimeout = 15 * time.Second

// Change is a write that a store has completed.
type Change struct {
	Bucket   string // the name
	StableID string // model.Bucket.StableID, which distinguishes buckets with the same name
	Event    string
	Key      string
	Version  string // empty if the store named none
	// ETag, without quotes, and Size describe a new object. Size is nil if the object was replaced before its size was read.
	ETag string
	Size *int64
	Author
}

// Author identifies the writer that uses a Bucket. The zero value is Mica itself.
type Author struct {
	Account, Principal string // Principal is an ARN
	Address, RequestID string
	// Form says that the upload came from an HTML form, and Lifecycle that a lifecycle rule deletes the object.
	Form, Lifecycle bool
	// Replica says that a replication rule makes the write, which is therefore not replicated again.
	Replica bool
}

// event returns the event of a successful request, or "".
func (a Author) event(r Request, response http.Header) string {
	switch r.Operation {
	case "PutObject":
		if a.Form {
			return EventPost
		}
		return EventPut
	case "CopyObject":
		return EventCopy
	case "CompleteMultipartUpload":
		return EventComplete
	case "PutObjectTagging":
		return EventPutTagging
	case "DeleteObjectTagging":
		return EventDeleteTagging
	case "PutObjectRetention", "PutObjectLegalHold":
		return EventLock
	case "DeleteObject":
		// The header is also in the response to the deletion of a marker.
		marker := response.Get("X-Amz-Delete-Marker") == "true" && r.Query.Get("versionId") == ""
		switch {
		case a.Lifecycle && marker:
			return EventExpireMarker
		case a.Lifecycle:
			return EventExpire
		case marker:
			return EventDeleteMarker
		}
		return EventDelete
	}
	return ""
}

// sendReporting sends a request, and calls Changed if the request has changed an object. If that call fails, the write stays
// but is not acknowledged, so that the client repeats it.
func (b Bucket) sendReporting(ctx context.Context, r *Request) (*http.Response, error) {
	resp, err := b.sendUnlocking(ctx, r)
	if err != nil || b.Changed == nil || resp.StatusCode/100 != 2 {
		return resp, err
	}
	c := Change{
		Bucket: b.Name, StableID: b.StableID(), Event: b.Author.event(*r, resp.Header), Key: r.Key,
		Version: resp.Header.Get("X-Amz-Version-Id"), Author: b.Author,
	}
	if c.Event == "" {
		return resp, nil
	}

	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), reportTimeout) // the write stays if the client leaves
	defer cancel()
	if strings.HasPrefix(c.Event, "ObjectCreated:") {
		err = b.describe(ctx, &c, r.Keys, resp)
	}
	if err == nil {
		err = b.Changed(ctx, c)
	}
	if err != nil {
		resp.Body.Close()
		return nil, Unavailable(fmt.Errorf("record the event of a write: %w", err))
	}
	return resp, nil
}

// etagElement replaces an XML parser, which would refuse some keys in the same document.
var etagElement = regexp.MustCompile(`<ETag>([^<]*)<`)

// describe sets the ETag and size of a new object. The response stays readable.
func (b Bucket) describe(ctx context.Context, c *Change, keys Keys, resp *http.Response) error {
	etag := resp.Header.Get("ETag")
	if c.Event == EventCopy || c.Event == EventComplete {
		document, err := io.ReadAll(resp.Body)
		resp.Body.Close()
		resp.Body = io.NopCloser(bytes.NewReader(document))
		if err != nil {
			return err
		}
		if m := etagElement.FindSubmatch(document); m != nil {
			etag = html.UnescapeString(string(m[1]))
		}
	}
	c.ETag = strings.Trim(etag, `"`)

	if size, err := strconv.ParseInt(resp.Header.Get("X-Amz-Object-Size"), 10, 64); err == nil {
		c.Size = &size
		return nil
	}
	head := ForVersion("HeadObject", http.MethodHead, c.Key, c.Version)
	head.Raw, head.Keys = true, keys
	found, err := b.send(ctx, head)
	if err != nil {
		return err
	}
	defer found.Body.Close()
	if found.StatusCode == http.StatusOK && strings.Trim(found.Header.Get("ETag"), `"`) == c.ETag {
		c.Size = &found.ContentLength
	}
	return nil
}
