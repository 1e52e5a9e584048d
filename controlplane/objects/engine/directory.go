package engine

import (
	"context"
	"encoding/xml"
	"errors"
	"net/http"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/local"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/lazy"
)

// directory is the backend for a store in a directory.
type directory struct{ *local.Store }

func openDirectory(at objects.Location) (backend, error) {
	if err := at.MarkFormat(); err != nil {
		return nil, err
	}
	s, err := local.Open(at.Dir)
	return directory{s}, err
}

// localCall is a call for a bucket in a directory.
type localCall struct {
	*call
	*local.Bucket
	store *local.Store
}

var localOperations = map[string]func(localCall) (*http.Response, error){
	"CreateBucket": func(c localCall) (*http.Response, error) { return respond(http.StatusOK), c.Create() },
	"DeleteBucket": func(c localCall) (*http.Response, error) { return respond(http.StatusOK), c.Remove() },
	"HeadBucket":   localCall.status,
	"ScrubBucket":  localCall.scrub,
	// These store nothing, because each ticket and each version has what is needed.
	"PutBucketVersioning": localCall.status,
	"EnableObjectLock":    localCall.status,

	"CloseBucket": localCall.setFence, "OpenBucket": localCall.setFence, "WatchBucket": localCall.setFence, "GetChanges": localCall.getChanges,
	"InspectBucket": localCall.inspect, "PurgeBucket": localCall.purge, "SetAsideBucket": localCall.setAside,
	"KeepBucket": localCall.keep,

	"PutObject": localCall.putObject, "DeleteObject": localCall.deleteObject,
	"GetObject": localCall.getObject, "HeadObject": localCall.getObject, "GetObjectAttributes": localCall.getAttributes,

	"GetObjectTagging": localCall.getTags, "PutObjectTagging": localCall.putTags, "DeleteObjectTagging": localCall.putTags,
	"GetObjectRetention": localCall.getRetention, "PutObjectRetention": localCall.putRetention,
	"GetObjectLegalHold": localCall.getLegalHold, "PutObjectLegalHold": localCall.putLegalHold,

	"ListObjects": localCall.listObjects, "ListObjectsV2": localCall.listObjects, "ListObjectVersions": localCall.listVersions,
	"ListMultipartUploads": localCall.listUploads, "ListParts": localCall.listParts,

	"CreateMultipartUpload": localCall.createUpload, "UnlockUpload": localCall.unlockUpload, "UploadPart": localCall.uploadPart,
	"CompleteMultipartUpload": localCall.completeUpload, "AbortMultipartUpload": localCall.abortUpload,
}

func (d directory) do(c *call) (*http.Response, error) {
	run := localOperations[c.Operation]
	if run == nil {
		return nil, notImplemented("The store does not support %s.", c.Operation)
	}
	return run(localCall{c, d.Bucket(c.bucket), d.Store})
}

// usage leaves out a damaged bucket, which must not block its owner's other buckets.
func (d directory) usage(_ context.Context, prefix string) (total int64, err error) {
	ids, err := d.IDs(prefix)
	for _, id := range ids {
		err := d.Bucket(id).View(func(tx *local.Tx) error {
			total += tx.Usage().Charged
			return nil
		})
		if err != nil && id == prefix && !errors.Is(err, local.ErrNoBucket) {
			return 0, err
		}
	}
	return total, err
}

func (d directory) paths(context.Context) ([]string, error) { return d.Folders() }

func (c localCall) status() (*http.Response, error) {
	s, err := c.Status()
	if errors.Is(err, local.ErrDamaged) {
		s, err = objects.Status{Damaged: 1, Damage: []string{"the index: " + err.Error()}}, nil
	}
	if err != nil {
		return nil, err
	}
	text, err := xml.Marshal(s)
	return withBody(respond(http.StatusOK), text), err
}

func (c localCall) scrub() (*http.Response, error) {
	if err := c.Scrub(c.ctx, time.Now().Add(-c.ScrubAge)); err != nil {
		return nil, err
	}
	return c.status()
}

var (
	errNoKey     = notFound("NoSuchKey", "The specified key does not exist.")
	errNoVersion = notFound("NoSuchVersion", "The specified version does not exist.")
)

// versionID returns the version that the request names, or "".
func (c *call) versionID() (string, error) {
	id := c.Query.Get("versionId")
	if c.Query.Has("versionId") && !versionIDForm.MatchString(id) {
		return "", invalid("The version ID is not valid.")
	}
	return id, nil
}

// find returns the version that the request names, unless it is a delete marker.
func (c localCall) find(tx *local.Tx) (*local.Version, error) {
	id, err := c.versionID()
	if err != nil {
		return nil, err
	}
	v := tx.Find(c.Key, id)
	switch {
	case v.Exists():
		return v, nil
	case v == nil && id == "":
		return nil, errNoKey
	case v == nil:
		return nil, errNoVersion
	}

	h := http.Header{"X-Amz-Delete-Marker": {"true"}, "X-Amz-Version-Id": {v.ID}}
	if id == "" {
		return nil, withHeader{errNoKey, h}
	}
	h.Set("Last-Modified", v.Modified().Format(http.TimeFormat))
	h.Set("Allow", http.MethodDelete)
	return nil, withHeader{apierr.WithStatus(http.StatusMethodNotAllowed, "MethodNotAllowed", "The version is a delete marker."), h}
}

// view returns the version that the request names.
func (c localCall) view() (v *local.Version, err error) {
	err = c.View(func(tx *local.Tx) (err error) {
		v, err = c.find(tx)
		return err
	})
	return v, err
}

// edit changes the version that the request names.
func (c localCall) edit(status int, change func(*local.Version) error) (*http.Response, error) {
	resp := respond(status)
	return resp, c.Update(func(tx *local.Tx) error {
		v, err := c.find(tx)
		if err == nil {
			err = change(v)
		}
		if err == nil {
			tx.Rewrite(v)
			c.showVersion(resp.Header, v)
		}
		return err
	})
}

// showVersion sets the version's ID. A bucket that never had versioning shows none.
func (c *call) showVersion(h http.Header, v *local.Version) {
	if c.Versioning != "" || v.ID != objects.NullVersion {
		h.Set("X-Amz-Version-Id", v.ID)
	}
}

// versionIDForm also admits the IDs that a restore has kept from an external store.
var versionIDForm = lazy.Regexp(`^[\w+=-][\w.+=-]{0,199}$`)

// readDocument decodes the request's XML, which the gateway has bounded.
func (c *call) readDocument(into any) error {
	if c.Body == nil || xml.NewDecoder(c.Body).Decode(into) != nil {
		return errMalformedXML
	}
	return nil
}
