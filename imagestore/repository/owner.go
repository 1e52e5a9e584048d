package repository

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
)

// ownerFile names the cloud (the Mica installation) that keeps its backups in the repository. Only that cloud deletes
// anything.
const ownerFile = "mica-owner.json"

// ErrForeign says that another cloud owns the repository.
var ErrForeign = errors.New("another cloud owns the repository")

// ownership is the content of ownerFile.
type ownership struct {
	Owner string `json:"owner"` // the cloud's id
}

// Owner returns the id of the cloud that owns the repository. It is empty if the owner file is missing or is not valid
// JSON.
func (r *Repository) Owner(ctx context.Context) (string, error) {
	b, err := r.blobs.Get(ctx, ownerFile)
	if errors.Is(err, ErrNotFound) {
		return "", r.Reach(ctx)
	}
	var o ownership
	if err != nil || json.Unmarshal(b, &o) != nil {
		return "", err
	}
	return o.Owner, nil
}

// CheckOwner returns nil if one of clouds owns the repository, and ErrForeign if another cloud does. A repository
// without an owner is an error too, unless clouds contains "".
func (r *Repository) CheckOwner(ctx context.Context, clouds ...string) error {
	owner, err := r.Owner(ctx)
	for _, c := range clouds {
		if c == owner {
			return err
		}
	}
	if err != nil {
		return err
	}
	if owner == "" {
		return fmt.Errorf("%s has no owner file yet", r)
	}
	return fmt.Errorf("%w at %s", ErrForeign, r)
}

// SetOwner makes a cloud the owner, provided that the current owner is previous or that there is none. If two clouds
// claim a repository without an owner at the same time, one of them gets ErrForeign.
func (r *Repository) SetOwner(ctx context.Context, cloud, previous string) error {
	b, err := json.Marshal(ownership{cloud})
	if err != nil {
		return err
	}
	if err := r.blobs.Create(ctx, ownerFile, b); err != nil {
		return err
	}

	owner, err := r.Owner(ctx)
	if err == nil && owner != cloud && (owner == previous || owner == "") {
		err = r.blobs.Put(ctx, ownerFile, b)
	}
	if err == nil {
		err = r.blobs.Sync(ctx)
	}
	if err != nil {
		return err
	}
	return r.CheckOwner(ctx, cloud)
}
