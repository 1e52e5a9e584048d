package engine

import (
	"cmp"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/oklog/ulid/v2"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/checksum"
	"github.com/micacloud/mica/controlplane/objects/local"
	"github.com/micacloud/mica/controlplane/objects/sse"
	"github.com/micacloud/mica/controlplane/state/model"
)

// newVersion returns a version with the request's metadata, tags, lock and encryption.
func (c *call) newVersion() *local.Version {
	v := &local.Version{Key: c.Key, Header: map[string]string{}, Tags: c.Header.Get("X-Amz-Tagging"), Encryption: c.Encrypt}
	for name := range c.Header {
		value := c.Header.Get(name)
		if strings.HasPrefix(name, objects.MetaPrefix) || (value != "" && (objects.IsMetadata(name) || objects.IsLockHeader(name))) {
			v.Header[name] = value
		}
	}
	return v
}

// matchesETag reports whether a header such as If-Match names an ETag. Clients also send it without quotes.
func matchesETag(header, etag string) bool {
	for candidate := range strings.SplitSeq(header, ",") {
		if candidate = strings.TrimSpace(candidate); candidate == "*" || strings.Trim(strings.TrimPrefix(candidate, "W/"), `"`) == strings.Trim(etag, `"`) {
			return true
		}
	}
	return false
}

// checkWriteConditions treats a delete marker as a missing object.
func (c *call) checkWriteConditions(latest *local.Version) error {
	switch match, noneMatch := c.Header.Get("If-Match"), c.Header.Get("If-None-Match"); {
	case match != "" && !latest.Exists():
		return errNoKey
	case match != "" && !matchesETag(match, latest.ETag), noneMatch != "" && latest.Exists() && matchesETag(noneMatch, latest.ETag):
		return objects.ErrPrecondition
	}
	return nil
}

func (c localCall) mayPublish(tx *local.Tx) error {
	if err := c.checkWriteConditions(tx.Latest(c.Key)); err != nil || c.Versioning == model.VersioningEnabled {
		return err
	}
	return c.checkUnlocked(tx.Find(c.Key, objects.NullVersion)) // a slow upload can be older than the bucket's Object Lock
}

// publish adds a version or a delete marker, as the latest one or as it was before a backup.
func (c localCall) publish(tx *local.Tx, v *local.Version, content *local.Content) {
	r := c.Restore
	if r == nil {
		tx.Publish(v, content, c.Versioning == model.VersioningEnabled)
		return
	}
	if v.ID, v.Millis, v.ETag = r.Version, r.Modified.UnixMilli(), cmp.Or(r.ETag, v.ETag); !versionIDForm.MatchString(v.ID) {
		v.ID = ulid.MustNewDefault(r.Modified).String()
	}
	tx.MakeRoomFor(v)
	tx.Insert(v, content)
}

// stage stores the payload, encrypted if there is a secret. The caller must close the result.
func (c localCall) stage(secret []byte) (s *local.Staged, part objects.Part, err error) {
	if err := c.store.CheckSpace(max(c.payload.size, c.MaxLength)); err != nil {
		return nil, part, err
	}
	var data io.Reader = c.payload
	if secret != nil {
		if data, part.Salt, err = sse.Encrypt(secret, data); err != nil {
			return nil, part, err
		}
	}
	if s, err = c.Stage(data); err == nil && c.payload.err != io.EOF { // only the end of the payload proves that it was checked
		s.Close()
		err = cmp.Or[error](c.payload.err, errIncomplete)
	}
	part.Size = c.payload.read
	return s, part, err
}

func (c localCall) putObject() (*http.Response, error) {
	if err := c.View(c.mayPublish); err != nil { // this saves the transfer; the transaction checks again
		return nil, err
	}
	v, p := c.newVersion(), c.payload
	algorithm := cmp.Or(p.given.Algorithm, checksum.Default)
	p.compute(algorithm)
	p.compute(checksum.MD5)

	secret, err := c.secretOf(v.Encryption)
	if err != nil {
		return nil, err
	}
	var layout *objects.Layout
	var layoutLength int64
	if c.Header.Get(objects.HeaderLayout) != "" {
		if layout, layoutLength, err = objects.ReadLayout(p); err != nil {
			return nil, err
		}
	}
	staged, part, err := c.stage(secret)
	if err != nil {
		return nil, err
	}
	defer staged.Close()

	content := &local.Content{Blobs: []local.Blob{staged.Blob}}
	v.Size, v.ETag, v.Checksum = part.Size-layoutLength, p.etag(), p.sum(algorithm)
	if secret != nil {
		content.Parts = []objects.Part{part}
	}
	if layout != nil { // a restore gives the version back as a raw read returned it
		v.Size, v.Checksum, v.Encryption, content.Parts = layout.Size(), layout.Checksum, layout.Encryption, layout.Parts
	}
	err = c.Update(func(tx *local.Tx) error {
		if err := c.mayPublish(tx); err != nil {
			return err
		}
		c.publish(tx, v, content)
		return nil
	})

	resp := respond(http.StatusOK)
	c.showWritten(resp.Header, v)
	resp.Header.Set("ETag", v.ETag)
	resp.Header.Set("X-Amz-Object-Size", strconv.FormatInt(v.Size, 10))
	showChecksum(resp.Header, v.Checksum)
	return resp, err
}

// showWritten sets the headers that describe a new version. S3 does not name a null version there.
func (c *call) showWritten(h http.Header, v *local.Version) {
	if v.ID != objects.NullVersion {
		h.Set("X-Amz-Version-Id", v.ID)
	}
	h.Set(objects.HeaderModified, objects.FormatTime(v.Modified()))
	c.showEncryption(h, v.Encryption)
}

func showChecksum(h http.Header, sum checksum.Sum) {
	if sum.Value != "" {
		h.Set(sum.Algorithm.Header(), sum.Value)
		h.Set(checksum.HeaderType, sum.Type())
	}
}

func (c localCall) deleteObject() (*http.Response, error) {
	id, err := c.versionID()
	if err != nil {
		return nil, err
	}
	resp := respond(http.StatusNoContent)
	return resp, c.Update(func(tx *local.Tx) error {
		v := tx.Find(c.Key, id)
		if err := c.checkDeleteConditions(v); err != nil {
			return err
		}

		if id == "" && c.Versioning != "" {
			v = &local.Version{Key: c.Key, Marker: true}
			if c.Versioning != model.VersioningEnabled {
				if err := c.checkUnlocked(tx.Find(c.Key, objects.NullVersion)); err != nil {
					return err
				}
			}
			c.publish(tx, v, nil)
			id = v.ID
		} else if v = tx.Find(c.Key, cmp.Or(id, objects.NullVersion)); v != nil {
			if err := c.checkUnlocked(v); err != nil && !tx.IsDamaged(v) { // it would block moves until its lock ends
				return err
			}
			tx.Remove(v)
		}

		if id != "" {
			resp.Header.Set("X-Amz-Version-Id", id)
		}
		if v != nil && v.Marker {
			resp.Header.Set("X-Amz-Delete-Marker", "true")
		}
		return nil
	})
}

// checkDeleteConditions accepts the deletion of an object that does not exist, whatever its conditions.
func (c *call) checkDeleteConditions(v *local.Version) error {
	if !v.Exists() {
		return nil
	}
	match, size, modified := c.Header.Get("If-Match"), c.Header.Get("X-Amz-If-Match-Size"), c.Header.Get("X-Amz-If-Match-Last-Modified-Time")
	at, err := http.ParseTime(modified)
	if err != nil {
		at, _ = time.Parse(time.RFC3339, modified) // DeleteObjects has this form; any other matches no object
	}
	if (match != "" && !matchesETag(match, v.ETag)) || (size != "" && size != strconv.FormatInt(v.Size, 10)) ||
		(modified != "" && at.Unix() != v.Modified().Unix()) {
		return objects.ErrPrecondition
	}
	return nil
}
