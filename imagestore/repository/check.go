package repository

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"

	"golang.org/x/sync/errgroup"
)

// Check says how much of a snapshot to read back.
type Check struct {
	Snapshot string
	// Base is a snapshot of the same line that was checked earlier. Blocks that it shares with Snapshot must exist, but
	// are not read again. A base that cannot be read is ignored.
	Base string
	// Quick reads no blocks. It only checks that they exist.
	Quick bool
}

// Checked is the result of a check that found no damage.
type Checked struct {
	Read    int64 // bytes that were read from the repository
	Skipped int64 // blocks that exist and were not read
}

// Check reads a snapshot back: its manifest, its files and its blocks. A part that is missing or altered is a
// DamagedError. Any other error says nothing about the snapshot.
func (l *Line) Check(ctx context.Context, c Check) (Checked, error) {
	m, err := l.Manifest(ctx, c.Snapshot)
	if errors.Is(err, ErrNotFound) {
		if err = l.Reach(ctx); err == nil {
			err = &DamagedError{c.Snapshot + "/manifest", ErrNotFound}
		}
	}
	if err != nil {
		return Checked{}, err
	}
	for _, name := range m.Files {
		if _, err := l.part(ctx, fileName(c.Snapshot, name)); err != nil {
			return Checked{}, err
		}
	}
	k := &checker{Line: l, what: c, m: m}
	if c.Base != "" {
		k.base, _ = l.Manifest(ctx, c.Base) // without it every block is read
	}
	for p := range m.pieces() {
		if !m.has(p) {
			continue
		}
		if err := k.checkPiece(ctx, p); err != nil {
			return Checked{}, err
		}
	}
	return Checked{Read: k.read.Load(), Skipped: k.skipped}, nil
}

type checker struct {
	*Line
	what    Check
	m, base *Manifest
	read    atomic.Int64
	skipped int64
}

func (k *checker) checkPiece(ctx context.Context, p int64) error {
	x, err := k.piece(ctx, k.what.Snapshot, k.m, p)
	if err != nil {
		return err
	}
	known := &piece{}
	if k.base != nil && p < k.base.pieces() {
		if b, err := k.piece(ctx, k.what.Base, k.base, p); err == nil {
			known = b
		}
	}
	var read []string
	listed := map[string][]string{} // by owner
	for i, o := range x.owner {
		if o == 0 {
			continue
		}
		owner := x.owners[o-1]
		name := blockName(owner, p, int64(i))
		if k.what.Quick || i < len(known.owner) && known.owner[i] != 0 && known.owners[known.owner[i]-1] == owner {
			listed[owner] = append(listed[owner], name)
		} else {
			read = append(read, name)
		}
	}
	for owner, names := range listed {
		absent, err := k.unlisted(ctx, fmt.Sprintf("%s/b/%04x", owner, p), names)
		if err != nil {
			return err
		}
		k.skipped += int64(len(names) - len(absent))
		read = append(read, absent...) // reading tells a missing block from a repository that was unmounted
	}
	return k.readBlocks(ctx, read)
}

// unlisted returns the names that a folder lacks.
func (k *checker) unlisted(ctx context.Context, folder string, names []string) (absent []string, err error) {
	have := map[string]bool{}
	for name, err := range k.blobs.List(ctx, folder) {
		if err != nil {
			return nil, err
		}
		have[name] = true
	}
	for _, name := range names {
		if !have[name] {
			absent = append(absent, name)
		}
	}
	return absent, nil
}

func (k *checker) readBlocks(ctx context.Context, names []string) error {
	g, reading := errgroup.WithContext(ctx)
	g.SetLimit(writers)
	for _, name := range names {
		if reading.Err() != nil {
			break
		}
		g.Go(func() error {
			b, err := k.part(reading, name)
			k.read.Add(int64(len(b)))
			return err
		})
	}
	if err := g.Wait(); err != nil {
		return err
	}
	return ctx.Err()
}
