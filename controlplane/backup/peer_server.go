package backup

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/backup/archive"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// serverData is what the originals of a server's state, images and buckets have in common.
type serverData struct {
	*Service
	v store.View
}

// unlessShared asks for some copies on other machines, unless several servers have the data.
func (d serverData) unlessShared(count int, has func(*model.Server) bool) peerNeed {
	owners := slices.DeleteFunc(servers(d.v), func(s *model.Server) bool { return !has(s) })
	if len(owners) > 1 || !planRow(d.v).PeerCopies {
		return peerNeed{}
	}
	return peerNeed{count, func(h *model.Host) bool { return len(owners) == 0 || !copies.SameMachine(owners[0], h) }}
}

// remove implements original for an image or a bucket.
func (d serverData) remove(ctx context.Context, c *model.PeerCopy, on *model.Host) error {
	if on != nil {
		f, err := d.peerFolder(c, on)
		if err == nil {
			err = d.editCopy(ctx, c, noteRemoving)
		}
		if err == nil {
			err = f.keepOnly(ctx, nil)
		}
		if err != nil {
			return err
		}
	}
	return d.forgetCopy(ctx, c)
}

// peerRepository returns a host's repository for the servers' data.
func (s *Service) peerRepository(h *model.Host) repository {
	return repository{id: h.PeerCopies, call: func(ctx context.Context, c *agentpb.RepositoryCall) (*agentpb.RepositoryResult, error) {
		c.PeerCopies = true
		return s.on(h)(ctx, c)
	}}
}

// peerFolder has the copy of an image or a bucket. A blob called the head names its manifest. The row cannot do that, because a
// restored state may be older than the copy.
type peerFolder struct{ *bucketFolder }

func (s *Service) peerFolder(c *model.PeerCopy, on *model.Host) (peerFolder, error) {
	key, err := keyOf(planRow(s.DB.Stale()))
	return peerFolder{s.peerRepository(on).folder(key, key.BucketFolder(c.Kind.Key(c.Subject)))}, err
}

// head is a complete copy in a peerFolder.
type head struct {
	manifest string
	saved    time.Time
}

const headLayout = "head-20060102T150405.000Z"

func (h head) name() string { return h.saved.UTC().Format(headLayout) }

// newest returns the newest readable head, or the zero head.
func (f peerFolder) newest(ctx context.Context) (head, error) {
	names, err := f.List(ctx)
	for _, name := range slices.Backward(slices.Sorted(maps.Keys(names))) {
		saved, notAHead := time.Parse(headLayout, name)
		if notAHead != nil {
			continue
		}
		if manifest, err := f.Get(ctx, name); !archive.IsDamage(err) {
			return head{string(manifest), saved}, err
		}
	}
	return head{}, err
}

// publish writes a head, and then deletes all blobs that it does not need.
func (f peerFolder) publish(ctx context.Context, h head, blobs []string) error {
	if err := f.putAs(ctx, h.name(), []byte(h.manifest)); err != nil {
		return err
	}
	return f.keepOnly(ctx, append(blobs, h.manifest, h.name()))
}

func (f peerFolder) keepOnly(ctx context.Context, needed []string) error {
	unused, err := f.List(ctx)
	if err != nil {
		return err
	}
	for _, name := range needed {
		delete(unused, name)
	}
	return f.deleteBlobs(ctx, unused)
}
