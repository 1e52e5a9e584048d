package snapshot

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"time"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/proto/agentpb"
)

// claim is what the servers last said about the repository of the backups. A host without backups has none.
type claim struct {
	Place       string            `json:"place"`
	Login       []byte            `json:"login,omitempty"`
	ID          string            `json:"id"`
	Owner       string            `json:"owner"`
	Waiting     bool              `json:"waiting,omitempty"`
	FormerOwner string            `json:"former_owner,omitempty"`
	ReadOnly    bool              `json:"read_only,omitempty"`
	Copied      []string          `json:"copied,omitempty"`
	Left        map[string]string `json:"left,omitempty"`
}

// readClaim returns the zero claim if there is none.
func (p *Place) readClaim() (c claim, err error) {
	b, err := os.ReadFile(p.Claim)
	if p.Claim == "" || errors.Is(err, fs.ErrNotExist) {
		return c, nil
	}
	if err == nil {
		err = json.Unmarshal(b, &c)
	}
	if err != nil {
		return c, fmt.Errorf("%s: %w", p.Claim, err)
	}
	return c, nil
}

func (c claim) open(ctx context.Context) (*repository.Repository, error) {
	blobs, err := repository.AtWith(c.Place, c.Login)
	if err != nil {
		return nil, err
	}
	if c.ReadOnly {
		blobs = repository.ReadOnly(blobs)
	}
	return repository.Open(ctx, blobs, c.ID)
}

// Use makes the repository of the backups this host's repository, and copies the host's snapshots there. If the earlier
// repository is out of reach its snapshots are left behind. Hold pauses everything that writes to the repository.
func (p *Place) Use(ctx context.Context, u *agentpb.UseRepository, hold func() (release func())) (*agentpb.RepositoryUsed, error) {
	p.using.Lock()
	defer p.using.Unlock()
	old, _ := p.readClaim() // a damaged one is replaced
	next := claim{
		Place: u.Place, Login: u.Login, ID: u.Id, Owner: u.Owner, Waiting: u.Waiting, FormerOwner: u.FormerOwner, ReadOnly: u.ReadOnly,
		Copied: old.Copied, Left: map[string]string{},
	}
	maps.Copy(next.Left, old.Left)
	to, err := next.open(ctx)
	if err != nil {
		return nil, err
	}
	known := old.ID
	if b, err := os.ReadFile(p.Known); known == "" && err == nil {
		known = string(b)
	}
	if known != "" && known != to.ID {
		from, err := p.answering(ctx)
		switch {
		case ctx.Err() != nil:
			return nil, ctx.Err()
		case err != nil:
			next.Copied, next.Left[known] = nil, err.Error()
		case !u.ReadOnly:
			if err := from.CopyTo(ctx, to); err != nil {
				return nil, fmt.Errorf("%w; if %s is failing, unmount it to continue without its snapshots", err, from)
			}
			defer hold()()
			if err := from.CopyTo(ctx, to); err != nil {
				return nil, err
			}
			next.Copied = append(slices.Clone(next.Copied), known)
		}
	}
	delete(next.Left, to.ID)
	if err := p.settle(next, to); err != nil {
		return nil, err
	}
	disk := describeFolder(u.Place, p.DataDir)
	return &agentpb.RepositoryUsed{Copied: next.Copied, Left: next.Left, Disk: disk}, nil
}

// answerLimit is how long a repository that is being left has to answer.
const answerLimit = 30 * time.Second

// answering returns the present repository if it answers in time. A call to a dead NFS server never returns.
func (p *Place) answering(ctx context.Context) (*repository.Repository, error) {
	ctx, cancel := context.WithTimeout(ctx, answerLimit)
	defer cancel()
	var r *repository.Repository
	done := make(chan error, 1)
	go func() {
		var err error
		if r, err = p.Repository(ctx); err == nil {
			err = r.Reach(ctx)
		}
		done <- err
	}()
	select {
	case err := <-done:
		return r, err
	case <-ctx.Done():
		return nil, fmt.Errorf("no response within %v", answerLimit)
	}
}

// settle persists a claim. Only the claim file selects the repository, so a crash leaves either the old or the new
// repository in use.
func (p *Place) settle(c claim, r *repository.Repository) error {
	b, err := json.Marshal(c)
	if err != nil {
		return err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if err := atomicfile.Write(p.Claim, b, 0o600); err != nil {
		return err
	}
	p.Location, p.open, p.claim = c.Place, r, c
	return nil
}

// ErrNotOwner says that a restored cloud cannot delete anything yet.
var ErrNotOwner = errors.New("this cloud has not taken over the repository yet")

// writable fails unless this host may add snapshots to the repository. With deleting it must also be allowed to remove
// them, which a restored cloud is not until it has taken the repository over.
func (p *Place) writable(ctx context.Context, r *repository.Repository, deleting bool) error {
	p.mu.Lock()
	c := p.claim
	p.mu.Unlock()
	switch {
	case c.ReadOnly:
		return fmt.Errorf("%w: this cloud is a trial restore", repository.ErrReadOnly)
	case c.Owner == "":
		return nil
	case c.Waiting && deleting:
		return ErrNotOwner
	}
	return r.CheckOwner(ctx, c.Owner, c.FormerOwner, "")
}

// forDeleting returns the repository if this host may delete in it.
func (p *Place) forDeleting(ctx context.Context) (*repository.Repository, error) {
	r, err := p.Repository(ctx)
	if err != nil {
		return nil, err
	}
	return r, p.writable(ctx, r, true)
}

// RemoveFailed frees the blocks of a snapshot that this host has given up. Nothing refers to them.
func (p *Place) RemoveFailed(ctx context.Context, snapshot string) error {
	r, err := p.Repository(ctx)
	if err == nil {
		err = p.writable(ctx, r, false)
	}
	if err != nil {
		return err
	}
	return r.Remove(ctx, snapshot)
}
