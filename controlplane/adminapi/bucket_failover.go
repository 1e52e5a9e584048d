package adminapi

import (
	"context"
	"errors"
	"net/http"
	"slices"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// BucketFailoverRequest asks to serve a server's buckets from their copies.
type BucketFailoverRequest struct {
	// Server is a name or an ID.
	Server string `json:"server"`
	// Buckets is empty for all of the server's buckets.
	Buckets []string `json:"buckets,omitempty"`
	// DryRun also works while the server is up.
	DryRun bool `json:"dry_run,omitempty"`
}

// errPreviewed discards the transaction of a dry run.
var errPreviewed = errors.New("the failover was only previewed")

// failOverBuckets returns the items of backup.FailOverBuckets for the buckets that the request means.
func (a *API) failOverBuckets(r *http.Request, in BucketFailoverRequest) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	if !v.Knows(schema.BucketFailover) {
		return nil, store.ErrUpgrading
	}
	server, err := serverNamed(v, in.Server)
	if err != nil {
		return nil, err
	}

	items, err := a.planBucketFailover(r.Context(), server, in.Buckets, true)
	if err != nil || in.DryRun {
		return items, err
	}

	names, err := a.unreachableBuckets(r.Context(), v, items)
	if err != nil {
		return nil, err
	}
	started, err := a.planBucketFailover(r.Context(), server, names, false)
	staying := slices.DeleteFunc(items, func(i copies.Item) bool { return slices.Contains(names, i.ID) })
	return append(started, staying...), err
}

// planBucketFailover fails over some buckets of a server, or all if there are no names. A preview changes nothing.
func (a *API) planBucketFailover(ctx context.Context, server *model.Server, names []string, preview bool) (items []copies.Item, err error) {
	err = a.DB.Update(ctx, store.Meta{Action: "FailOverBuckets", Actor: "operator"}, func(tx *store.Tx) error {
		all, err := backup.FailOverBuckets(tx, server.ID, names)
		if err != nil {
			return err
		}

		items = slices.DeleteFunc(all, func(i copies.Item) bool { return len(names) > 0 && !slices.Contains(names, i.ID) })
		for _, name := range names {
			if store.Buckets.Get(tx, name) == nil {
				return apierr.New("InvalidRequest", "The bucket %s does not exist. `mica bucket list` lists the buckets.", name)
			}
			if !slices.ContainsFunc(items, func(i copies.Item) bool { return i.ID == name }) {
				return apierr.New("InvalidRequest", "%s is not the only server with a bucket named %s. "+
					"`mica bucket list` shows where the buckets are.", server.ID, name)
			}
		}
		if preview {
			return errPreviewed
		}
		return nil
	})
	if errors.Is(err, errPreviewed) {
		err = nil
	}
	return append([]copies.Item{}, items...), err
}

// unreachableBuckets returns the names of the items that can fail over. It refuses if a store of theirs answers, or if there are none.
func (a *API) unreachableBuckets(ctx context.Context, v store.View, items []copies.Item) (names []string, err error) {
	asked := map[string]bool{} // stores
	for _, item := range items {
		b := store.Buckets.Get(v, item.ID)
		if b == nil || item.Lost() {
			continue
		}
		names = append(names, b.Name)
		if asked[b.Store] {
			continue
		}
		asked[b.Store] = true

		if a.storeAnswers(ctx, b) {
			return nil, apierr.New("IncorrectState", "The store of the bucket %s answers, and a failover would leave its last writes "+
				"behind. Use `mica bucket move` instead.", b.Name)
		}
	}

	if len(names) == 0 {
		return nil, apierr.New("IncorrectState", "No bucket can fail over. That needs a peer copy or a backup, and another server "+
			"that is not a witness.")
	}
	return names, ctx.Err()
}

// storeAnswers reports whether a bucket's store can be reached.
func (a *API) storeAnswers(ctx context.Context, b *model.Bucket) bool {
	ctx, cancel := context.WithTimeout(ctx, statusPatience)
	defer cancel()
	_, err := objects.Bucket{Bucket: b, Stores: a.Backups.Objects}.Status(ctx)
	return !apierr.Is(err, "ServiceUnavailable")
}

// serverNamed returns the server with an ID or a unique name.
func serverNamed(r store.Reader, name string) (*model.Server, error) {
	if s := store.Servers.Get(r, name); s != nil {
		return s, nil
	}

	named := slices.DeleteFunc(slices.Collect(store.Servers.List(r)), func(s *model.Server) bool { return s.Name != name })
	if len(named) == 0 {
		return nil, apierr.New("InvalidRequest", "No server has the name or ID %q. `mica cluster status` lists the servers.", name)
	}
	if len(named) > 1 {
		return nil, apierr.New("InvalidRequest", "%d servers have the name %q. `mica cluster status` lists their IDs.", len(named), name)
	}
	return named[0], nil
}
