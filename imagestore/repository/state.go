package repository

import (
	"context"
	"slices"
	"strings"
)

// statesFolder holds the saved states, which are backups of the database of Mica's servers.
const statesFolder = "mica-state"

// PutState encrypts b, a backup of the servers' database, and saves it under name. It then deletes all but the newest
// keep backups. Only older servers, with a database schema below version 7, need it; newer ones encrypt the backup
// themselves.
func (l *Lineage) PutState(ctx context.Context, name string, b []byte, keep int) error {
	if err := checkName(name); err != nil {
		return err
	}
	if _, err := l.put(ctx, statesFolder+"/"+name, b); err != nil {
		return err
	}
	if err := l.blobs.Sync(ctx); err != nil {
		return err
	}

	all, err := l.States(ctx)
	if err != nil {
		return err
	}
	for _, old := range all[:max(0, len(all)-keep)] {
		if err := l.DeleteState(ctx, old); err != nil {
			return err
		}
	}
	return nil
}

// States returns the names of the database backups, the newest last.
func (r *Repository) States(ctx context.Context) (out []string, err error) {
	for name, err := range r.blobs.List(ctx, statesFolder) {
		if err != nil {
			return nil, err
		}
		if name = strings.TrimPrefix(name, statesFolder+"/"); !strings.HasPrefix(name, tempPrefix) {
			out = append(out, name)
		}
	}
	slices.Sort(out)
	return out, nil
}

// PutSealedState durably saves a database backup that the servers have already encrypted.
func (r *Repository) PutSealedState(ctx context.Context, name string, sealed []byte) error {
	if err := checkName(name); err != nil {
		return err
	}
	if err := r.putBlob(ctx, statesFolder+"/"+name, sealed); err != nil {
		return err
	}
	return r.blobs.Sync(ctx)
}

// SealedState returns a database backup without decrypting it. It reads from the disk, not from the page cache.
func (r *Repository) SealedState(ctx context.Context, name string) ([]byte, error) {
	if err := checkName(name); err != nil {
		return nil, err
	}
	return readBlob(ctx, r.blobs, statesFolder+"/"+name, nil, true)
}

// DeleteState removes a database backup.
func (r *Repository) DeleteState(ctx context.Context, name string) error {
	if err := checkName(name); err != nil {
		return err
	}
	return r.blobs.Delete(ctx, statesFolder+"/"+name)
}
