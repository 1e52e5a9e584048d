package archive

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// ErrUnreadable says that Save failed because of the bucket, and not because of the repository.
var ErrUnreadable = errors.New("cannot read")

func unreadable(key string, err error) error {
	return fmt.Errorf("%w %q: %s", ErrUnreadable, key, Reason(err))
}

// Reason describes an error of a store for the operator, with the cause that clients do not see.
func Reason(err error) string {
	if e, ok := errors.AsType[*apierr.Error](err); ok {
		return cmp.Or(e.Cause, e.Message)
	}
	return err.Error()
}

type saver struct {
	writer
	Saved
	bucket objects.Bucket
	// existing has the packs of the base, and reusable those that are worth keeping.
	existing, reusable map[string]pack
	damaged            []objects.VersionName
}

// Saved describes a new archive.
type Saved struct {
	Manifest string
	Shares   bool // packs with the base
	// Lost are the damaged versions of which the base has no copy.
	Lost Losses
}

// Save writes an archive of a bucket. It builds on the archive base, which may be "".
func Save(ctx context.Context, b objects.Bucket, to Blobs, base string) (Saved, error) {
	old, err := Open(ctx, to, base)
	if err != nil && !IsDamage(err) {
		return Saved{}, err
	}
	exists, err := to.List(ctx)
	if err != nil {
		return Saved{}, err
	}
	maps.DeleteFunc(old.Packs, func(name string, _ pack) bool { return !exists[name] })
	s := &saver{writer: writer{to: to, manifest: Manifest{Format: plainFormat, Packs: map[string]pack{}}}, bucket: b, existing: old.Packs}
	// A few remaining objects must not keep a mostly unused pack in the repository for ever.
	s.reusable = maps.Clone(old.Packs)
	maps.DeleteFunc(s.reusable, func(_ string, p pack) bool { return 2*p.Used < p.Size })
	earlier := newCursor(old.histories(ctx, to), func(h history) string { return h.Key })
	defer earlier.stop()
	for listed, err := range b.Histories(ctx, "") {
		if err != nil {
			return Saved{}, fmt.Errorf("%w the list of objects: %s", ErrUnreadable, Reason(err))
		}
		known, err := earlier.find(listed[0].Key)
		if err == nil || IsDamage(err) { // the objects of a damaged page are stored again
			err = s.saveKey(ctx, listed, known)
		}
		if err != nil {
			return Saved{}, err
		}
	}
	if err := s.flushPage(ctx); err != nil {
		return Saved{}, err
	}
	s.Manifest, err = put(ctx, to, s.manifest)
	return s.Saved, err
}

func (s *saver) saveKey(ctx context.Context, listed []objects.Version, known history) error {
	byID := map[string]version{}
	for _, v := range known.Versions {
		byID[v.ID] = v
	}
	for _, v := range slices.Backward(listed) {
		if err := s.saveVersion(ctx, v, byID[v.ID]); err != nil {
			return err
		}
	}
	return nil
}

func (s *saver) saveVersion(ctx context.Context, listed objects.Version, old version) error {
	v := version{ID: listed.ID, ETag: listed.ETag, Modified: listed.Modified, Size: listed.Size, DeleteMarker: listed.DeleteMarker}
	if v.DeleteMarker {
		return s.add(ctx, listed.Key, v, nil)
	}
	id := v.ID
	if id == objects.NullVersion && listed.IsLatest && s.bucket.Versioning == "" { // some stores know no version IDs
		id = ""
	}
	var err error
	if v.Tags, err = tagsOf(ctx, s.bucket, listed.Key, id); err != nil { // tags change without a trace in the listing
		return s.unlessDeleted(ctx, listed, err)
	}
	if !s.reuse(&v, old, s.reusable) {
		cause := s.saveData(ctx, listed, id, v)
		if !errors.Is(cause, ErrUnreadable) || !s.isDamaged(ctx, listed) {
			return cause
		}
		if !s.reuse(&v, old, s.existing) { // one damaged version must not keep the others out of the backup
			s.Lost = Losses{s.Lost.Count + 1, cmp.Or(s.Lost.First, cause.Error())}
			v.Lost, v.Size, s.manifest.Format = true, 0, format
		}
	}
	if err := s.refreshLock(ctx, listed.Key, id, &v); err != nil {
		return s.unlessDeleted(ctx, listed, err)
	}
	return s.add(ctx, listed.Key, v, nil)
}

// isDamaged reports whether the store has found damage in a version. Any other failure may be temporary.
func (s *saver) isDamaged(ctx context.Context, v objects.Version) bool {
	name := objects.VersionName{Key: url.QueryEscape(v.Key), ID: v.ID}
	if !slices.Contains(s.damaged, name) {
		found, _ := s.bucket.Inventory(ctx) // the caller has an error to report
		s.damaged = found.Damaged
	}
	return slices.Contains(s.damaged, name)
}

// saveData adds a version with the data that the store has.
func (s *saver) saveData(ctx context.Context, listed objects.Version, id string, v version) error {
	t, err := s.bucket.Export(ctx, listed.Key, id)
	if err != nil {
		return s.unlessDeleted(ctx, listed, err)
	}
	defer t.Body.Close()
	if t.Modified.After(v.Modified) { // it was replaced since the listing
		v.Modified = t.Modified
	}
	v.ETag, v.Size, v.Header, v.Layout = t.ETag, t.Length, t.Header, t.Layout
	content := newVerifier(v.Header)
	err = s.add(ctx, listed.Key, v, io.TeeReader(t.Body, content))
	if failed, ok := errors.AsType[readError](err); ok {
		return unreadable(listed.Key, s.bucket.Explain(ctx, listed.Key, failed.error))
	} else if err != nil {
		return err
	}
	if err := content.check(); err != nil {
		return unreadable(listed.Key, err)
	}
	return nil
}

func tagsOf(ctx context.Context, b objects.Bucket, key, id string) (string, error) {
	tags, err := b.ObjectTags(ctx, key, id)
	if apierr.Is(err, "NotImplemented") { // an external store without tags
		return "", nil
	}
	values := url.Values{}
	for name, value := range tags {
		values.Set(name, value)
	}
	return values.Encode(), err
}

// refreshLock replaces the retention and legal hold that an earlier archive has for a version.
func (s *saver) refreshLock(ctx context.Context, key, id string, v *version) error {
	if !s.bucket.Lock.Enabled {
		return nil
	}
	header, err := s.bucket.LockHeaders(ctx, key, id)
	if err != nil {
		return err
	}
	for name, value := range v.Header {
		if !objects.IsLockHeader(name) {
			header[name] = value
		}
	}
	v.Header = header
	return nil
}

// reuse gives an unchanged version the data that the base has for it.
func (s *saver) reuse(v *version, old version, packs map[string]pack) bool {
	if v.Size == 0 || v.Size != old.listedSize() || v.ETag != old.ETag || !v.Modified.Equal(old.Modified) ||
		slices.ContainsFunc(old.Data, func(e extent) bool { return packs[e.Pack].Size == 0 }) {
		return false
	}
	for _, e := range old.Data {
		s.manifest.Packs[e.Pack] = pack{packs[e.Pack].Size, s.manifest.Packs[e.Pack].Used + e.Length}
	}
	v.Size, v.Header, v.Data, v.Layout, s.Shares = old.Size, old.Header, old.Data, old.Layout, true
	return true
}

// unlessDeleted returns nil only if a new listing confirms that a version which could not be read no longer exists.
func (s *saver) unlessDeleted(ctx context.Context, v objects.Version, cause error) error {
	if status := apierr.From(cause).Status; status != http.StatusNotFound && status != http.StatusMethodNotAllowed {
		return unreadable(v.Key, cause)
	}
	same := func(o objects.Version) bool { return o.Key == v.Key && o.ID == v.ID && o.Modified.Equal(v.Modified) }
	for now, err := range s.bucket.Histories(ctx, v.Key) {
		if err != nil || slices.ContainsFunc(now, same) {
			return unreadable(v.Key, cause)
		}
		if now[0].Key >= v.Key {
			break
		}
	}
	return nil
}
