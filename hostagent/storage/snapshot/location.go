// Package snapshot stores snapshots of a host's volumes in its repository. It reads a running guest's disk from QEMU's
// point-in-time view, and any other disk with qemu-nbd.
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

// Place is the location of a host's repository. The repository is opened when it first becomes reachable.
type Place struct {
	Location string // a folder's path, or a bucket's URL; read it with Where
	Known    string // file with the ID of the repository that was found there
	Moved    string // file with the repository's location after a move; overrides Location
	Claim    string // file that names the backup repository; overrides all others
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

// LoginAt returns the keys and the CA that the servers have given this host for a location, or nil.
func (p *Place) LoginAt(location string) []byte {
	p.mu.Lock()
	defer p.mu.Unlock()
	if location != p.claim.Place {
		return nil
	}
	return p.claim.Login
}

// Repository returns the repository, or an error that says why it is unavailable.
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

// patience is how long a snapshot keeps its point in time while the repository is unavailable. The data that the guest
// overwrites meanwhile takes space on the host.
const patience = 5 * time.Minute

// reach returns the repository for adding a snapshot. It waits if the repository is unavailable.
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

// Move copies the repository to a new location, and switches to it. hold pauses writes to the repository during the
// final copy pass.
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
	// Without Known, any repository at the location is accepted, so a crash between these steps leaves the old or the
	// new repository in use.
	if err := errors.Join(os.Remove(p.Known), atomicfile.Write(p.Moved, []byte(location), 0o600), atomicfile.Write(p.Known, []byte(to.ID), 0o600)); err != nil {
		return "", err
	}
	p.Location, p.open = location, to
	return to.ID, nil
}
