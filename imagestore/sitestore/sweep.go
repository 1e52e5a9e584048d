package sitestore

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/sitecopy"
)

// abandonedAfter is how long an unfinished copy or a temporary file is kept after it was last written.
const abandonedAfter = 14 * 24 * time.Hour

// marks are the blobs that a sweep keeps. Eight bytes of each digest save memory, and a collision only keeps a blob longer.
type marks map[uint64]bool

func markOf(d sitecopy.Digest) uint64 { return binary.BigEndian.Uint64(d[:]) }

// Sweep forgets some copies, and deletes the blobs that no other copy needs. It writes nothing, so it works on a full disk.
func (s *Store) Sweep(ctx context.Context, expired []sitecopy.Digest) error {
	s.reachable.Lock()
	defer s.reachable.Unlock()
	if err := s.check(); err != nil {
		return err
	}
	for _, root := range expired {
		if err := os.Remove(s.recordPath(root)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	// A record that returned after a power cut would name a copy without blobs.
	if err := repository.Folder(s.dir).Sync(ctx); err != nil {
		return err
	}

	keep, err := s.markAll(ctx)
	if err != nil {
		return err
	}
	defer s.forgetDeleted()
	for shard := range sitecopy.Shards {
		if err := s.sweepShard(shard, keep); err != nil {
			return err
		}
	}
	return nil
}

// markAll returns the blobs of all complete and arriving copies.
func (s *Store) markAll(ctx context.Context) (marks, error) {
	keep, walked := marks{}, map[sitecopy.Digest]bool{}
	copies, err := s.Copies()
	if err != nil {
		return nil, err
	}
	for _, c := range copies {
		// With a damaged index, nobody knows which blobs the copy needs. Its sender can still repair it.
		if err := s.mark(ctx, c.Root, keep, walked); err != nil {
			return nil, fmt.Errorf("no space is freed until the damaged copy %s is repaired or expires: %w", c.Root.Short(), err)
		}
	}

	arriving, err := os.ReadDir(filepath.Join(s.dir, arrivingDir))
	if err != nil {
		return nil, err
	}
	for _, f := range arriving {
		root, err := sitecopy.ParseDigest(f.Name())
		if err == nil && time.Since(modified(f)) < abandonedAfter {
			_ = s.mark(ctx, root, keep, walked) // parts of it have yet to arrive
		}
	}
	return keep, ctx.Err()
}

// mark adds all blobs of a copy that it can find. walked has the indexes whose files are marked already.
func (s *Store) mark(ctx context.Context, root sitecopy.Digest, keep marks, walked map[sitecopy.Digest]bool) (firstErr error) {
	keep[markOf(root)] = true
	r, err := sitecopy.ReadRoot(ctx, s, root)
	if err != nil {
		return err
	}
	keep[markOf(r.Description.Digest)] = true

	for _, g := range r.Groups {
		if walked[g.Index.Digest] || ctx.Err() != nil {
			continue
		}
		keep[markOf(g.Index.Digest)] = true
		index, err := sitecopy.ReadIndex(ctx, s, g)
		if err != nil && firstErr == nil {
			firstErr = err
		}
		walked[g.Index.Digest] = err == nil
		for _, e := range index {
			keep[markOf(e.Digest)] = true
		}
	}
	return firstErr
}

func (s *Store) sweepShard(shard int, keep marks) error {
	dir := filepath.Join(s.dir, shardDir(shard))
	files, err := os.ReadDir(dir)
	if err != nil {
		return err
	}

	for _, f := range files {
		digest, err := sitecopy.ParseDigest(f.Name())
		unused := err == nil && !keep[markOf(digest)]
		abandoned := strings.HasPrefix(f.Name(), tempPrefix) && time.Since(modified(f)) > abandonedAfter
		if !unused && !abandoned {
			continue
		}
		if err := os.Remove(filepath.Join(dir, f.Name())); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

// Scrub reads the blobs of one shard from the disk. It deletes those that are damaged, so that their sender sends them
// again, and returns their digests.
func (s *Store) Scrub(ctx context.Context, shard int) (damaged []string, err error) {
	if err := s.check(); err != nil {
		return nil, err
	}
	files, err := os.ReadDir(filepath.Join(s.dir, shardDir(shard)))
	if err != nil {
		return nil, err
	}

	for _, f := range files {
		digest, err := sitecopy.ParseDigest(f.Name())
		if err != nil {
			continue
		}
		bad, err := s.isDamaged(ctx, digest)
		if err != nil {
			return damaged, err
		}
		if bad {
			damaged = append(damaged, digest.String())
		}
	}

	s.reachable.Lock()
	defer s.reachable.Unlock()
	for _, name := range damaged {
		if err := os.Remove(filepath.Join(s.dir, shardDir(shard), name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return damaged, err
		}
	}
	if len(damaged) > 0 {
		s.forgetDeleted()
	}
	s.complete = nil // somebody may have deleted a blob, which the next walk must notice
	return damaged, nil
}

// isDamaged reports whether a blob is wrong or unreadable twice, while its disk works. A loose cable must not delete data.
func (s *Store) isDamaged(ctx context.Context, digest sitecopy.Digest) (bool, error) {
	folder := repository.Folder(s.dir)
	for range 2 {
		if err := ctx.Err(); err != nil {
			return false, err
		}
		blob, err := folder.GetUncached(ctx, blobName(digest))
		switch {
		case err == nil && sitecopy.Sum(blob) == digest, errors.Is(err, repository.ErrNotFound):
			return false, nil
		case err != nil && !errors.Is(err, syscall.EIO) && !errors.Is(err, syscall.EBADMSG):
			return false, err
		}
		if _, err := folder.GetUncached(ctx, markerFile); err != nil {
			return false, err
		}
	}
	return true, nil
}
