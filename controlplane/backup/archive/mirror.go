package archive

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/xml"
	"errors"
	"fmt"
	"iter"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Progress counts the versions that a restore or a mirror has written.
type Progress struct {
	Versions, Bytes atomic.Int64
	// Selected counts the saved keys that have a restore's prefix, even if the bucket already has them.
	Selected atomic.Int64
}

func (p *Progress) add(size int64) {
	if p != nil {
		p.Versions.Add(1)
		p.Bytes.Add(size)
	}
}

// Mirror makes one bucket equal to another. Nobody else may write to To. It keeps no durable state, so any pass can be the first.
type Mirror struct {
	From objects.Bucket
	To   Target

	// matched has digests of the pairs of versions whose origin was read from an external store.
	matched sync.Map
}

// Pass compares all keys and corrects To. It returns up to objects.MaxChanges of the keys that differed. Only a deep pass
// compares the tags and locks of the versions that both buckets have.
func (m *Mirror) Pass(ctx context.Context, deep bool) (differed []string, err error) {
	return m.mirrorAll(ctx, pairs(m.From.Histories(ctx, ""), m.To.Histories(ctx, "")), deep)
}

// PassOver is a deep pass over some keys.
func (m *Mirror) PassOver(ctx context.Context, keys []string) (differed []string, err error) {
	return m.mirrorAll(ctx, func(yield func(historyPair, error) bool) {
		for _, key := range slices.Compact(slices.Sorted(slices.Values(keys))) {
			want, errFrom := historyOf(ctx, m.From, key)
			have, errTo := historyOf(ctx, m.To.Bucket, key)
			if !yield(historyPair{key, want, have}, cmp.Or(errFrom, errTo)) {
				return
			}
		}
	}, true)
}

func historyOf(ctx context.Context, b objects.Bucket, key string) ([]objects.Version, error) {
	for versions, err := range b.Histories(ctx, key) {
		if err != nil || versions[0].Key == key {
			return versions, err
		}
		break
	}
	return nil, nil
}

func (m *Mirror) mirrorAll(ctx context.Context, all iter.Seq2[historyPair, error], deep bool) (differed []string, err error) {
	var mu sync.Mutex
	keys, ctx := errgroup.WithContext(ctx)
	keys.SetLimit(parallelKeys)
	for pair, err := range all {
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return nil, cmp.Or(keys.Wait(), err)
		}
		keys.Go(func() error {
			changed, err := m.mirrorKey(ctx, pair, deep)
			if err != nil {
				return fmt.Errorf("%q: %w", pair.key, err)
			}
			mu.Lock()
			defer mu.Unlock()
			if changed && len(differed) < objects.MaxChanges {
				differed = append(differed, pair.key)
			}
			return nil
		})
	}
	err = keys.Wait()
	return differed, err
}

// historyPair has a key's versions in both buckets, the newest first.
type historyPair struct {
	key        string
	want, have []objects.Version
}

// pairs merges two listings.
func pairs(from, to iter.Seq2[[]objects.Version, error]) iter.Seq2[historyPair, error] {
	return func(yield func(historyPair, error) bool) {
		nextFrom, stopFrom := iter.Pull2(from)
		defer stopFrom()
		nextTo, stopTo := iter.Pull2(to)
		defer stopTo()

		want, errFrom, _ := nextFrom()
		have, errTo, _ := nextTo()
		for errFrom == nil && errTo == nil && len(want)+len(have) > 0 {
			var p historyPair
			if len(have) == 0 || (len(want) > 0 && want[0].Key <= have[0].Key) {
				p.key, p.want = want[0].Key, want
				want, errFrom, _ = nextFrom()
			}
			if len(have) > 0 && (p.want == nil || have[0].Key == p.key) {
				p.key, p.have = have[0].Key, have
				have, errTo, _ = nextTo()
			}
			if !yield(p, nil) {
				return
			}
		}
		if err := cmp.Or(errFrom, errTo); err != nil {
			yield(historyPair{}, err)
		}
	}
}

// errChanged says that a client has replaced or deleted a version since the listing. The next pass sees the result.
var errChanged = errors.New("the version has changed")

// mirrorKey keeps the versions of To that continue the wanted history, deletes the others, and appends the rest. An external
// store can add a version only at the end.
func (m *Mirror) mirrorKey(ctx context.Context, p historyPair, deep bool) (changed bool, err error) {
	var want []version
	for _, v := range slices.Backward(p.want) {
		// Ceph adds no delete marker that would hide nothing.
		if m.To.External && v.DeleteMarker && (len(want) == 0 || want[len(want)-1].DeleteMarker) {
			continue
		}
		want = append(want, version{ID: v.ID, ETag: v.ETag, Modified: v.Modified, Size: v.Size, DeleteMarker: v.DeleteMarker})
	}
	want = lackingByTime(want, nil) // this makes the times distinct

	for _, have := range slices.Backward(p.have) {
		var same, edited bool
		if len(want) > 0 {
			same, err = m.isCopy(ctx, have, want[0])
		}
		switch {
		case err != nil:
		case !same:
			edited, err = true, m.To.remove(ctx, have)
		case deep && !have.DeleteMarker:
			edited, err = m.mirrorSettings(ctx, have, want[0])
		}
		changed = changed || edited
		if err != nil {
			return true, unlessChanged(err)
		}
		if same {
			want = want[1:]
		}
	}

	for _, v := range want {
		if err := m.copyVersion(ctx, p.key, v); err != nil {
			return true, unlessChanged(err)
		}
		m.To.Progress.add(v.Size)
	}
	return changed || len(want) > 0, nil
}

func unlessChanged(err error) error {
	e := apierr.From(err)
	if err == errChanged || e.Status == http.StatusMethodNotAllowed || (e.Status == http.StatusNotFound && e.Code != "NoSuchBucket") {
		return nil
	}
	return err
}

func sameETag(a, b string) bool { return strings.Trim(a, `"`) == strings.Trim(b, `"`) }

// origin returns the value of objects.HeaderOrigin for a copy of v.
func (v version) origin() string {
	sum := sha256.Sum256(fmt.Append(nil, v.ID, " ", v.Modified.UnixMilli(), " ", v.ETag))
	return fmt.Sprintf("%x", sum[:16])
}

func (m *Mirror) isCopy(ctx context.Context, have objects.Version, want version) (bool, error) {
	switch {
	case have.DeleteMarker != want.DeleteMarker || have.Size != want.Size:
		return false, nil
	case !m.To.External:
		return have.Modified.Equal(want.Modified) && sameETag(have.ETag, want.ETag), nil
	case have.DeleteMarker:
		return true, nil
	}

	pair := sha256.Sum256(fmt.Append(nil, want.origin(), have.Key, " ", have.ID, " ", have.ETag, " ", have.Modified.UnixNano()))
	if _, ok := m.matched.Load(pair); ok {
		return true, nil
	}
	origin, err := m.To.Origin(ctx, have.Key, idIn(m.To.Bucket, have.ID))
	if err != nil || origin != want.origin() {
		return false, err
	}
	m.matched.Store(pair, true)
	return true, nil
}

// idIn returns the version ID for a request. Some stores know no version IDs.
func idIn(b objects.Bucket, id string) string {
	if b.Versioning == "" && id == objects.NullVersion {
		return ""
	}
	return id
}

// remove deletes a version for good.
func (t Target) remove(ctx context.Context, v objects.Version) error {
	r := objects.ForVersion("DeleteObject", http.MethodDelete, v.Key, idIn(t.Bucket, v.ID))
	r.Force = true
	_, err := t.Call(ctx, r, nil)
	return err
}

func (m *Mirror) copyVersion(ctx context.Context, key string, v version) error {
	if v.DeleteMarker {
		return m.To.putMarker(ctx, key, v)
	}
	tags, err := tagsOf(ctx, m.From, key, idIn(m.From, v.ID))
	if err != nil {
		return err
	}
	t, err := m.From.Export(ctx, key, idIn(m.From, v.ID))
	if err != nil {
		return err
	}
	defer t.Body.Close()
	if !sameETag(t.ETag, v.ETag) {
		return errChanged
	}

	header := http.Header{}
	if m.To.External {
		header.Set(objects.HeaderOrigin, v.origin())
	}
	t.Identity, t.Tags = v.identity(), tags
	return m.To.Import(ctx, key, t, m.To.External, header)
}

// settings is what can change in a version. A retention that has ended counts as none.
type settings struct {
	tags      string
	retention objects.Retention
	held      bool
}

func settingsOf(ctx context.Context, b objects.Bucket, key, id string) (s settings, err error) {
	if s.tags, err = tagsOf(ctx, b, key, idIn(b, id)); err != nil || !b.Lock.Enabled {
		return s, err
	}
	h, err := b.LockHeaders(ctx, key, id)
	if until, _ := time.Parse(time.RFC3339, h[objects.HeaderLockUntil]); until.After(time.Now()) {
		s.retention = objects.Retention{Mode: h[objects.HeaderLockMode], RetainUntilDate: objects.FormatTime(until)}
	}
	s.held = h[objects.HeaderLegalHold] == "ON"
	return s, err
}

// mirrorSettings gives a copy the tags and locks of its original, and reports whether they differed.
func (m *Mirror) mirrorSettings(ctx context.Context, copied objects.Version, original version) (changed bool, err error) {
	want, err := settingsOf(ctx, m.From, copied.Key, original.ID)
	if err != nil {
		return false, err
	}
	have, err := settingsOf(ctx, m.To.Bucket, copied.Key, copied.ID)
	if err != nil {
		return false, err
	}
	return m.To.putSettings(ctx, copied, have, want)
}

// putSettings changes the tags and locks of a version, and reports whether they differed.
func (t Target) putSettings(ctx context.Context, copied objects.Version, have, want settings) (changed bool, err error) {
	put := func(operation, root string, document any) {
		var body bytes.Buffer
		changed = true
		if err == nil {
			err = xml.NewEncoder(&body).EncodeElement(document, xml.StartElement{Name: xml.Name{Space: objects.Namespace, Local: root}})
		}
		r := objects.ForVersion(operation, http.MethodPut, copied.Key, idIn(t.Bucket, copied.ID))
		r.Body, r.Length = &body, int64(body.Len())
		r.Header.Set(objects.HeaderBypassLock, "true")
		if err == nil {
			_, err = t.Call(ctx, r, nil)
		}
	}

	if have.tags != want.tags {
		var doc objects.Tagging
		tags, _ := url.ParseQuery(want.tags) // tagsOf has encoded them
		for name := range tags {
			doc.Tags = append(doc.Tags, objects.Tag{Key: name, Value: tags.Get(name)})
		}
		put("PutObjectTagging", "Tagging", doc)
	}
	const wholeSeconds = len("2006-01-02T15:04:05") // some stores keep no more
	if a, b := have.retention, want.retention; a.Mode != b.Mode || (a.Mode != "" && a.RetainUntilDate[:wholeSeconds] != b.RetainUntilDate[:wholeSeconds]) {
		put("PutObjectRetention", "Retention", want.retention)
	}
	if have.held != want.held {
		put("PutObjectLegalHold", "LegalHold", objects.LegalHold{Status: map[bool]string{true: "ON", false: "OFF"}[want.held]})
	}
	return changed, err
}

// Purge deletes a copy of a bucket with all its objects. It succeeds if the copy does not exist.
func (t Target) Purge(ctx context.Context) error {
	err := t.SetFence(ctx, true)
	switch absent := apierr.Is(err, "NoSuchBucket"); {
	case absent || apierr.Is(err, "NotImplemented"): // a store without fences has got no objects from a move
		return t.Remove(ctx) // this also finishes a purge that a crash has interrupted
	case err != nil:
		return err
	case !t.External:
		return t.Bucket.Purge(ctx)
	}

	for versions, err := range t.Histories(ctx, "") {
		for n := 0; n < len(versions) && err == nil; n++ {
			err = t.remove(ctx, versions[n])
		}
		if err != nil {
			return err
		}
	}
	uploads, err := t.Uploads(ctx)
	for n := 0; n < len(uploads) && err == nil; n++ {
		err = t.Abort(ctx, uploads[n])
	}
	if err != nil {
		return err
	}
	return t.Remove(ctx)
}
