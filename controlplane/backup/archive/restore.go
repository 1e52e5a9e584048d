package archive

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// parallelKeys lets restored objects share the file system's commits.
const parallelKeys = 8

// Target is an existing bucket to restore into.
type Target struct {
	objects.Bucket
	// External says that the store chooses version IDs and times itself.
	External bool
	// Progress may be nil.
	Progress *Progress

	// Prefix limits a restore to some keys. It replaces the versions in Damaged.
	Prefix  string
	Damaged []objects.VersionName
}

// Losses counts the versions and pages that could not be restored, and describes one of them.
type Losses struct {
	Count int
	First string
}

type restorer struct {
	Target
	packs   packCache
	damaged map[objects.VersionName]bool

	mu     sync.Mutex
	losses Losses
}

// Restore adds the versions that a bucket lacks, and never replaces a newer object. It can be repeated after an error.
func Restore(ctx context.Context, from Blobs, manifest string, to Target) (Losses, error) {
	r := &restorer{Target: to, packs: packCache{from: from}, damaged: map[objects.VersionName]bool{}}
	for _, name := range to.Damaged {
		r.damaged[name] = true
	}
	m, err := Open(ctx, from, manifest)
	if err == nil {
		err = r.restoreAll(ctx, m)
	}
	if IsDamage(err) {
		return Losses{1, "all objects: " + err.Error()}, nil
	}
	return r.losses, err
}

func (r *restorer) lose(what string, cause error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.losses = Losses{r.losses.Count + 1, cmp.Or(r.losses.First, what+": "+Reason(cause))}
}

func (r *restorer) restoreAll(ctx context.Context, m Manifest) error {
	keys, ctx := errgroup.WithContext(ctx)
	keys.SetLimit(parallelKeys)
	stored := newCursor(r.Histories(ctx, r.Prefix), func(h []objects.Version) string { return h[0].Key })
	defer stored.stop()
	for h, err := range m.histories(ctx, r.packs.from) {
		if IsDamage(err) {
			r.lose("a page of the index", err)
			continue
		}
		if err == nil && !strings.HasPrefix(h.Key, r.Prefix) {
			continue
		}
		have, unlisted := stored.find(h.Key)
		if err := cmp.Or(err, unlisted, ctx.Err()); err != nil {
			return cmp.Or(keys.Wait(), err)
		}
		if r.Progress != nil {
			r.Progress.Selected.Add(1)
		}
		keys.Go(func() error { return r.restoreKey(ctx, h, have) })
	}
	return keys.Wait()
}

func (r *restorer) restoreKey(ctx context.Context, h history, have []objects.Version) error {
	lacking := lackingByTime
	if r.External {
		lacking = lackingAtEnd
	}
	intact := slices.DeleteFunc(slices.Clone(have), func(v objects.Version) bool {
		return r.damaged[objects.VersionName{Key: url.QueryEscape(v.Key), ID: v.ID}]
	})
	for n, v := range lacking(h.Versions, intact) {
		replaced := func(now objects.Version) bool {
			return now.ID == v.identity().Version && now.Modified.After(v.Modified)
		}
		if !r.External && v.identity().Version == objects.NullVersion && slices.ContainsFunc(have, replaced) { // the store would ignore it
			continue
		}
		switch err := r.write(ctx, h.Key, v, n+len(have) == 0); {
		case err == nil:
			r.Progress.add(v.listedSize())
			if v.Layout != nil && r.KMS.IsKeyDeleted(v.Layout.Encryption) {
				r.lose(fmt.Sprintf("%q", h.Key), errors.New("it cannot be decrypted, because its KMS key has been deleted"))
			}
		case apierr.Is(err, "PreconditionFailed"): // a client has written the key meanwhile
			if len(h.Versions) > 1 {
				r.lose(fmt.Sprintf("the older versions of %q", h.Key), err)
			}
			return nil
		case IsDamage(err) || isRefusal(err):
			r.lose(fmt.Sprintf("%q", h.Key), err)
		default:
			return err
		}
	}
	return nil
}

// isRefusal reports whether the store will never accept an object.
func isRefusal(err error) bool {
	e := apierr.From(err)
	return slices.Contains([]int{http.StatusBadRequest, http.StatusConflict, http.StatusNotImplemented}, e.Status) &&
		!slices.Contains([]string{"IncompleteBody", "RequestTimeout", "OperationAborted", "ConditionalRequestConflict"}, e.Code)
}

// lackingByTime compares by time, which identifies a key's version in a directory. Versions from an external store can
// have equal times, and get distinct ones here.
func lackingByTime(saved []version, have []objects.Version) (out []version) {
	exists := map[int64]bool{}
	for _, v := range have {
		exists[v.Modified.UnixMilli()] = true
	}
	var previous time.Time
	var at int64
	for _, v := range saved {
		at++
		if !v.Modified.Equal(previous) {
			at = v.Modified.UnixMilli()
		}
		previous, v.Modified = v.Modified, time.UnixMilli(at)
		if !exists[at] {
			out = append(out, v)
		}
	}
	return out
}

// lackingAtEnd is for an external store, where each write becomes the current version. It continues a key only if the
// store has exactly the beginning of the saved history, as after an interrupted restore.
func lackingAtEnd(saved []version, have []objects.Version) []version {
	if len(have) >= len(saved) {
		return nil
	}
	for i, v := range saved[:len(have)] {
		got := have[len(have)-1-i]
		ofParts := strings.Contains(got.ETag+v.ETag, "-")
		if got.DeleteMarker != v.DeleteMarker || got.Size != v.listedSize() || (got.ETag != v.ETag && !ofParts) {
			return nil
		}
	}
	return saved[len(have):]
}

func (v version) identity() objects.Identity {
	return objects.Identity{Version: cmp.Or(v.ID, objects.NullVersion), Modified: v.Modified, ETag: v.ETag}
}

func (t Target) putMarker(ctx context.Context, key string, v version) error {
	req := objects.ForVersion("DeleteObject", http.MethodDelete, key, "")
	req.Restore, req.Versioning = new(v.identity()), model.VersioningEnabled
	_, err := t.Call(ctx, req, nil)
	return err
}

func (r *restorer) write(ctx context.Context, key string, v version, isNewKey bool) error {
	if v.Lost {
		return Damage("it was already damaged when the backup was made")
	}
	if v.DeleteMarker {
		return r.putMarker(ctx, key, v)
	}

	condition := http.Header{}
	if r.External && isNewKey {
		condition.Set("If-None-Match", "*")
	}
	body := io.NopCloser(&dataReader{ctx: ctx, packs: &r.packs, extents: v.Data})
	t := objects.Transfer{Identity: v.identity(), Header: v.Header, Tags: v.Tags, Layout: v.Layout, Body: body, Length: v.Size}
	return r.Import(ctx, key, t, r.External, condition)
}
