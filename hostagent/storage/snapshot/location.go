// Package snapshot makes snapshots of a host's volumes in its repository. A running guest's disk is
// read as QEMU shows it of one moment, any other by qemu-nbd.
package snapshot

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"sync"
	"time"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/base/backoff"
)

// Place is where a host's repository is. It is opened when it is first in reach.
type Place struct {
	Location string // a folder's path, or a bucket's URL; read it with Where
	Known    string // file that remembers which repository was there
	Moved    string // file that has the place to which the repository was moved; it counts before Location
	Claim    string // file that names the repository of the backups; it counts before all others
	DataDir  string // of the host

	using sync.Mutex // is held during Use
	mu    sync.Mutex
	open  *repository.Repository
	claim claim
}

// Where returns the present Location, which changes when the repository is opened or moved.
func (p *Place) Where() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.Location
}

// Repository returns the repository, or says what is the matter with it.
func (p *Place) Repository(ctx context.Context) (*repository.Repository, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.open != nil {
		return p.open, nil
	}
	var err error
	if p.claim, err = p.readClaim(); err != nil {
		return nil, err
	} else if p.claim.ID != "" {
		p.Location = p.claim.Place
		p.open, err = p.claim.open(ctx)
		return p.open, err
	}
	if b, err := os.ReadFile(p.Moved); err == nil {
		p.Location = string(b)
	} else if p.Moved != "" && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	blobs, err := repository.At(p.Location)
	if err != nil {
		return nil, err
	}
	known, err := os.ReadFile(p.Known)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	r, err := repository.Open(ctx, blobs, string(known))
	if err != nil {
		return nil, err
	}
	if string(known) != r.ID {
		if err := atomicfile.Write(p.Known, []byte(r.ID), 0o600); err != nil {
			return nil, err
		}
	}
	p.open = r
	return r, nil
}

// patience is how long a moment is held for a repository that is away. What the guest overwrites
// meanwhile takes room on the host.
const patience = 5 * time.Minute

// reach returns the repository for adding a snapshot. It waits for one that is away.
func (p *Place) reach(ctx context.Context) (*repository.Repository, error) {
	for begun := time.Now(); ; {
		r, err := p.Repository(ctx)
		if err == nil {
			err = r.Reach(ctx)
		}
		if err == nil {
			err = p.writable(ctx, r, false)
		}
		if err == nil || !errors.Is(err, repository.ErrAbsent) || time.Since(begun) > patience {
			return r, err
		}
		if !backoff.Sleep(ctx, time.Second) {
			return nil, context.Cause(ctx)
		}
	}
}

// Move copies the repository to another place, and uses that from now on. Hold stops what writes to the repository, for the
// time of the last look.
func (p *Place) Move(ctx context.Context, location string, hold func() (release func())) (id string, err error) {
	from, err := p.Repository(ctx)
	if err != nil {
		return "", err
	}
	blobs, err := repository.At(location)
	if err != nil {
		return "", err
	}
	to, err := repository.Open(ctx, blobs, "")
	if err != nil || to.ID == from.ID {
		return from.ID, err
	}
	if err := from.CopyTo(ctx, to); err != nil {
		return "", err
	}
	defer hold()()
	if err := from.CopyTo(ctx, to); err != nil {
		return "", err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	// Without Known whatever is at the place is taken: stopping between these leads to either.
	if err := errors.Join(os.Remove(p.Known), atomicfile.Write(p.Moved, []byte(location), 0o600), atomicfile.Write(p.Known, []byte(to.ID), 0o600)); err != nil {
		return "", err
	}
	p.Location, p.open = location, to
	return to.ID, nil
}
