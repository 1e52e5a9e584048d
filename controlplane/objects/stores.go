package objects

import (
	"context"
	"fmt"
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Store is a directory or an external store that has an ID.
type Store struct {
	ID string
	// Place is its Location on a server that has it. It is empty if that server is from before schema 16.
	Place string
}

// External reports whether the store is another S3 service, which chooses the IDs and times of versions itself.
func (s Store) External() bool { return strings.HasPrefix(s.Place, "s3://") }

// Own returns this server's stores, without the directories that have no readable ID.
func (r *Router) Own() (all []Store) {
	for _, p := range r.engines() {
		if id, _ := p.config.Location.StoreID(); id != "" { // requests for the store report the error
			all = append(all, Store{id, p.config.Location.String()})
		}
	}
	return all
}

// Describe returns the store with an ID, if a reachable server has it.
func (r *Router) Describe(ctx context.Context, id string) (Store, error) {
	if p, err := r.engineOf(id); err == nil {
		return Store{id, p.config.Location.String()}, nil
	}
	to, err := r.find(ctx, id)
	if err != nil {
		return Store{ID: id}, Unavailable(err)
	}
	return Store{id, to.place}, nil
}

// Resolve returns the store that an operator has named by its ID, or by a location in this server's settings. A new directory
// gets an ID if create is set.
func (r *Router) Resolve(ctx context.Context, name string, create bool) (s Store, err error) {
	var places []string
	for _, p := range r.engines() {
		at := p.config.Location
		places = append(places, at.String())
		if base, _, _ := strings.Cut(name, "?"); at.Dir != filepath.Clean(name) && (at.Prefix == "" || base != "s3://"+at.Prefix) {
			continue
		}

		r.creating.Lock()
		defer r.creating.Unlock()
		s.Place = at.String()
		if create {
			s.ID, err = at.initialize()
		} else {
			s.ID, err = at.StoreID()
		}
		return s, err
	}

	if storeIDForm.MatchString(name) {
		if s, err = r.Describe(ctx, name); err == nil {
			return s, nil
		}
	}
	return s, fmt.Errorf("no reachable server has the store %q. This server has %s. Add other locations to the setting bucket-stores",
		name, strings.Join(places, ", "))
}

// StoreListing is the engine's answer to the operation ListStore.
type StoreListing struct {
	// Paths are the names of an external store's buckets, or the buckets' folders relative to a directory.
	Paths []string
}

// BucketCopy is a bucket's data in a store. The bucket's row may name another store, or may have been deleted.
type BucketCopy struct{ StableID, Path string }

// Copies returns all buckets that a store has, including those that were set aside.
func (r *Router) Copies(ctx context.Context, id string) (all []BucketCopy, err error) {
	var listing StoreListing
	whole := Bucket{Bucket: &model.Bucket{Store: id, ID: id}, Stores: r}
	_, err = whole.Call(ctx, Request{Ticket: Ticket{Operation: "ListStore"}, Method: http.MethodGet}, &listing)

	// An external store also lists the buckets of other clouds and programs.
	form := regexp.MustCompile(`(?:^|/)` + regexp.QuoteMeta(id) + `-(?:` + keptMark + `-)?(\d{12}-[a-z0-9]{16})(?:-|$)`)
	for _, path := range listing.Paths {
		if match := form.FindStringSubmatch(path); match != nil {
			all = append(all, BucketCopy{match[1], path})
		}
	}
	return all, err
}

// ChooseStore returns the store for a new bucket: the one that the operator prefers, or else Ceph, or else a reachable data
// directory that has buckets, or else this server's.
func ChooseStore(ctx context.Context, stores Stores, state store.Reader) (string, error) {
	inUse := storesInUse(state)
	r, ok := stores.(*Router)
	if id := ptr.Val(store.Ceph.Get(state, model.CephID)).BucketStore; id != "" && ok && !r.Preferred {
		return id, nil
	}
	if len(inUse) == 0 {
		return stores.NewStore()
	} else if !ok || !state.Knows(schema.BucketStores) {
		return inUse[0], nil
	}
	if id := r.usualStore(ctx, inUse); id != "" && !r.Preferred {
		return id, nil
	}
	return OwnStore(ctx, stores, state)
}

// OwnStore is Stores.NewStore, but it creates no store in a directory that may be the mount point of a missing store. The mount
// would later hide the new store.
func OwnStore(ctx context.Context, stores Stores, state store.Reader) (string, error) {
	r, ok := stores.(*Router)
	if !ok {
		return stores.NewStore()
	}
	if id, _ := r.Location.StoreID(); id != "" { // NewStore reports the error
		return id, nil
	}

	// A server's row keeps the stores that have disappeared from it. The only server may also be given a lost server's disk.
	self := ptr.Val(store.Servers.Get(state, r.Self))
	isAlone := store.Servers.Len(state) <= 1
	for _, id := range storesInUse(state) {
		if !isAlone && !slices.Contains(self.Stores(), id) {
			continue
		}
		if _, err := r.find(ctx, id); err != nil {
			return "", fmt.Errorf("no store is created in %s while another store is missing: %w", r.Location, err)
		}
	}
	return r.NewStore()
}

func storesInUse(state store.Reader) (ids []string) {
	for b := range store.Buckets.List(state) {
		if b.Store != "" && !slices.Contains(ids, b.Store) {
			ids = append(ids, b.Store)
		}
	}
	return ids
}

// UsedElsewhere returns the bytes of a bucket's owner in the other stores, as they were last measured. An engine counts only
// its own store.
func UsedElsewhere(state store.Reader, b *model.Bucket) (bytes int64) {
	for other := range store.BucketsByAccount.All(state, b.Account) {
		if other.Store != b.Store {
			bytes += ptr.Val(store.BucketSizes.Get(state, other.Name)).Bytes
		}
	}
	return bytes
}

// usualStore returns the first store in ids that is reachable and is not one of this server's additional stores, or "".
// Moving a bucket to an additional store must not make that store the default for new buckets.
func (r *Router) usualStore(ctx context.Context, ids []string) string {
	own, _ := r.Location.StoreID() // NewStore reports the error
	if slices.Contains(ids, own) {
		return own
	}
	for _, id := range ids {
		if _, err := r.engineOf(id); err == nil {
			continue
		}
		if _, err := r.find(ctx, id); err == nil {
			return id
		}
	}
	return ""
}
