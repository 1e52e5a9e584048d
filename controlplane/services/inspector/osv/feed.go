package osv

import (
	"archive/zip"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// MaxAge is the age of its newest advisory at which a feed no longer shows that an instance is free of known vulnerabilities.
const MaxAge = 7 * 24 * time.Hour

// MaxData limits the packed advisories of a release, which are one update of the state.
const MaxData = 24 << 20

const maxDownload = 4 << 30

// DefaultURL returns the address of osv.dev's archive for a release.
func DefaultURL(release string) string {
	name, _, _ := strings.Cut(release, ":")
	return "https://osv-vulnerabilities.storage.googleapis.com/" + strings.ToUpper(name[:1]) + name[1:] + "/all.zip"
}

// Outdated returns why a feed is not current, or "".
func Outdated(f *model.AdvisoryFeed, now time.Time) string {
	switch {
	case f.Loaded.IsZero():
		return "The advisories for " + f.Release + " have not been loaded yet."
	case now.Sub(f.Modified) > MaxAge:
		return "The newest advisory for " + f.Release + " is from " + f.Modified.Format(time.DateOnly) + "."
	}
	return ""
}

// Save stores a feed with new data. It writes only the source packages that have changed.
func Save(tx *store.Tx, f model.AdvisoryFeed, data *Data) error {
	for set := range store.AdvisorySets.Prefix(tx, store.Key(f.Release, "")) {
		if data.Sources[set.Source] == nil {
			if err := store.AdvisorySets.Delete(tx, store.Key(f.Release, set.Source)); err != nil {
				return err
			}
		}
	}
	for source, packed := range data.Sources {
		if !bytes.Equal(packed, ptr.Val(store.AdvisorySets.Get(tx, store.Key(f.Release, source))).Packed) {
			if err := store.AdvisorySets.Put(tx, &model.AdvisorySet{Release: f.Release, Source: source, Packed: packed}); err != nil {
				return err
			}
		}
	}

	f.Count, f.Modified, f.Loaded, f.Problem = data.Count, data.Modified.UTC(), tx.Now(), ""
	return store.AdvisoryFeeds.Put(tx, &f)
}

// Check returns an error if data should not replace that of a feed.
func (data *Data) Check(f *model.AdvisoryFeed) error {
	size := 0
	for _, packed := range data.Sources {
		size += len(packed)
	}
	switch {
	case size == 0 || size > MaxData:
		return fmt.Errorf("the advisories take %d bytes; the limit is %d MiB", size, MaxData>>20)
	case data.Modified.IsZero():
		return errors.New("all advisories have no date or a future date; check the file and the clock")
	case 2*data.Count < f.Count:
		return fmt.Errorf("the data has only %d advisories, and the feed has %d; if that is intended, run `mica advisory delete %s` first",
			data.Count, f.Count, f.Release)
	}
	return nil
}

// Loop downloads each feed once a day. After a failure it keeps the old data, and tries again in an hour.
func Loop() reconcile.Loop {
	due := func(f *model.AdvisoryFeed, now time.Time) bool { return f != nil && f.URL != "" && !now.Before(f.Due) }
	return reconcile.Loop{
		Name: "advisory-feeds", Interval: time.Minute, Timeout: time.Hour, Workers: 1,
		Keys: func(v store.View) iter.Seq[string] {
			return reconcile.Where(store.AdvisoryFeeds, store.AdvisoryFeeds.List(v), func(f *model.AdvisoryFeed) bool { return due(f, v.Now()) })
		},
		Hint: func(v store.View, w store.Write, hint func(string)) {
			if _, f, _ := store.AdvisoryFeeds.In(w); due(f, v.Now()) {
				hint(f.Release)
			}
		},
		Do: func(ctx context.Context, db store.DB, release string, now time.Time) (time.Duration, error) {
			if f := store.AdvisoryFeeds.Get(db.Stale(), release); due(f, now) {
				return 0, refresh(ctx, db, f)
			}
			return 0, nil
		},
	}
}

func refresh(ctx context.Context, db store.DB, was *model.AdvisoryFeed) error {
	data, failure := download(ctx, was)
	if failure == nil {
		failure = data.Check(was)
	}

	return db.Update(ctx, store.Meta{Action: "LoadAdvisories", Actor: "control"}, func(tx *store.Tx) error {
		f := ptr.Val(store.AdvisoryFeeds.Get(tx, was.Release))
		switch {
		case f.URL != was.URL || !f.Due.Equal(was.Due): // the operator has changed it
			return nil
		case failure != nil:
			f.Due, f.Problem = tx.Now().Add(time.Hour), fmt.Sprintf("The last download has failed: %.500s.", failure)
			return store.AdvisoryFeeds.Put(tx, &f)
		}
		f.Due = tx.Now().Add(24 * time.Hour)
		return Save(tx, f, data)
	})
}

func download(ctx context.Context, f *model.AdvisoryFeed) (*Data, error) {
	ctx, cancel := context.WithTimeout(ctx, 50*time.Minute)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, f.URL, nil)
	if err != nil {
		return nil, err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s has answered %s", f.URL, response.Status)
	}

	// /tmp may be in memory. The file has no name, so a crash leaves nothing behind.
	file, err := os.CreateTemp(cmp.Or(os.Getenv("TMPDIR"), "/var/tmp"), "mica-advisories-")
	if err != nil {
		return nil, err
	}
	defer file.Close()
	unlinked := os.Remove(file.Name())
	size, err := io.Copy(file, http.MaxBytesReader(nil, response.Body, maxDownload))
	if err = cmp.Or(err, unlinked); err != nil {
		return nil, err
	}

	archive, err := zip.NewReader(file, size)
	if err != nil {
		return nil, err
	}
	return Read(ctx, archive, f.Release)
}
