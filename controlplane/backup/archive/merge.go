package archive

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/micacloud/mica/controlplane/objects"
)

// Merged counts the versions that Merge has left out.
type Merged struct {
	// Older counts the versions from before Merge's cutoff time. Replaced counts the versions whose key has a newer
	// unversioned object.
	Older, Replaced int64
	Lost            Losses
}

type merger struct {
	restorer
	mirror Mirror
	since  time.Time

	older, replaced atomic.Int64
}

// Merge adds the versions of a bucket's earlier copy that the bucket lacks, and extends its locks to those of the copy. It leaves
// out the versions from before a time, which clients may have deleted on purpose. Like Restore, it never replaces a newer object,
// and can be repeated. In an external store, the target must have no other writer.
func Merge(ctx context.Context, from objects.Bucket, to Target, since time.Time) (Merged, error) {
	found, err := from.Inventory(ctx)
	if err != nil {
		return Merged{}, err
	}
	if found.IndexDamaged {
		return Merged{Lost: Losses{1, "the index of the copy is damaged"}}, nil
	}

	m := &merger{mirror: Mirror{From: from, To: to}, since: since}
	m.Target, m.damaged = to, map[objects.VersionName]bool{}
	for _, name := range found.Damaged {
		m.damaged[name] = true
	}

	err = m.mergeAll(ctx)
	return Merged{m.older.Load(), m.replaced.Load(), m.losses}, err
}

func (m *merger) mergeAll(ctx context.Context) error {
	keys, ctx := errgroup.WithContext(ctx)
	keys.SetLimit(parallelKeys)

	for pair, err := range pairs(m.mirror.From.Histories(ctx, m.Prefix), m.Histories(ctx, m.Prefix)) {
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return cmp.Or(keys.Wait(), err)
		}
		keys.Go(func() error {
			if err := m.addVersions(ctx, pair); err != nil {
				return err
			}
			return m.extendLocks(ctx, pair)
		})
	}
	return keys.Wait()
}

func (m *merger) addVersions(ctx context.Context, p historyPair) error {
	var kept []version
	for _, v := range slices.Backward(p.want) {
		kept = append(kept, version{ID: v.ID, ETag: v.ETag, Modified: v.Modified, Size: v.Size, DeleteMarker: v.DeleteMarker})
	}
	lacking := lackingByTime
	if m.External {
		lacking = lackingAtEnd
	}

	for _, v := range lacking(kept, p.have) {
		replaces := func(now objects.Version) bool { return now.ID == v.ID && now.Modified.After(v.Modified) }

		var err error
		switch {
		case !m.External && slices.ContainsFunc(p.have, replaces):
			m.replaced.Add(1)
		case v.Modified.Before(m.since):
			m.older.Add(1)
		case m.damaged[objects.VersionName{Key: url.QueryEscape(p.key), ID: v.ID}]:
			m.lose(fmt.Sprintf("%q", p.key), errors.New("it is damaged in the copy"))
		default:
			if err = m.mirror.copyVersion(ctx, p.key, v); err == nil {
				m.Progress.add(v.Size)
			}
		}

		if err != nil && isRefusal(err) {
			m.lose(fmt.Sprintf("%q", p.key), err)
		} else if err != nil {
			return fmt.Errorf("%q: %w", p.key, err)
		}
	}
	return nil
}

// extendLocks repeats the legal holds and longer retentions that the copy has for versions in both buckets. It never weakens a lock.
func (m *merger) extendLocks(ctx context.Context, p historyPair) error {
	if !m.mirror.From.Lock.Enabled {
		return nil
	}
	inCopy := map[string]bool{}
	for _, v := range p.want {
		inCopy[v.ID] = !v.DeleteMarker
	}

	for _, v := range p.have {
		if !inCopy[v.ID] {
			continue
		}
		kept, err := settingsOf(ctx, m.mirror.From, p.key, v.ID)
		if err != nil {
			return err
		}

		have, err := settingsOf(ctx, m.Bucket, p.key, v.ID)
		if err == nil {
			_, err = m.putSettings(ctx, v, have, have.withLocksOf(kept))
		}
		if err := unlessChanged(err); err != nil {
			return err
		}
	}
	return nil
}

// withLocksOf returns settings with the legal hold and the retention of other settings, where those are stronger.
func (s settings) withLocksOf(other settings) settings {
	s.held = s.held || other.held

	// The dates have one format and time zone, so they compare as text.
	weakerMode := s.retention.Mode == objects.Compliance && other.retention.Mode != objects.Compliance
	if !weakerMode && other.retention.RetainUntilDate >= s.retention.RetainUntilDate {
		s.retention = other.retention
	}
	return s
}
