package sitestore

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/sitecopy"
)

const (
	// maxCopies bounds the records of a store. Hourly copies reach it after 200 days.
	maxCopies = 5000
	// maxArriving is how many unfinished copies keep their blobs through a sweep.
	maxArriving = 4
)

// Copies returns the complete copies, the oldest first.
func (s *Store) Copies() ([]sitecopy.Copy, error) {
	if err := s.check(); err != nil {
		return nil, err
	}
	files, err := os.ReadDir(filepath.Join(s.dir, copiesDir))
	if err != nil {
		return nil, err
	}

	var all []sitecopy.Copy
	for _, f := range files {
		root, err := sitecopy.ParseDigest(f.Name())
		if err != nil {
			continue // the rest of an interrupted write
		}
		c, err := s.record(root)
		if errors.Is(err, fs.ErrNotExist) { // it has just expired
			continue
		}
		if err != nil {
			return nil, err
		}
		all = append(all, c)
	}

	slices.SortFunc(all, func(a, b sitecopy.Copy) int { return cmp.Or(a.Received.Compare(b.Received), a.Made.Compare(b.Made)) })
	return all, nil
}

func (s *Store) recordPath(root sitecopy.Digest) string {
	return filepath.Join(s.dir, copiesDir, root.String())
}

// record reads the record of a copy. A damaged record must not hide the copy, so its file's time then stands in.
func (s *Store) record(root sitecopy.Digest) (c sitecopy.Copy, err error) {
	text, err := os.ReadFile(s.recordPath(root))
	if err == nil && json.Unmarshal(text, &c) == nil && c.Root == root {
		return c, nil
	}
	info, err := os.Stat(s.recordPath(root))
	if err != nil {
		return c, err
	}
	return sitecopy.Copy{Root: root, Kind: sitecopy.Backup, Made: info.ModTime(), Received: info.ModTime()}, nil
}

// Missing returns the next blobs that a copy lacks. It refuses a copy that is larger than the quota before anything is sent.
func (s *Store) Missing(ctx context.Context, root sitecopy.Digest, quota int64) (sitecopy.Missing, error) {
	s.reachable.Lock()
	defer s.reachable.Unlock()
	if err := s.noteArriving(root); err != nil {
		return sitecopy.Missing{}, err
	}
	_, missing, err := s.missing(ctx, root, quota)
	return missing, err
}

// noteArriving protects the blobs of an unfinished copy from sweeps, and drops that protection from the oldest such copies.
func (s *Store) noteArriving(root sitecopy.Digest) error {
	if err := s.check(); err != nil {
		return err
	}
	if _, err := os.Stat(s.recordPath(root)); err == nil {
		return nil
	}
	dir := filepath.Join(s.dir, arrivingDir)
	if err := os.WriteFile(filepath.Join(dir, root.String()), nil, 0o600); err != nil {
		return err
	}

	files, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	others := slices.DeleteFunc(files, func(f fs.DirEntry) bool { return f.Name() == root.String() })
	slices.SortFunc(others, func(a, b fs.DirEntry) int { return modified(b).Compare(modified(a)) })
	for _, old := range others[min(len(others), maxArriving-1):] {
		if err := os.Remove(filepath.Join(dir, old.Name())); err != nil {
			return err
		}
	}
	return nil
}

// modified returns when a file was last written, or the zero time if it no longer exists.
func modified(f fs.DirEntry) time.Time {
	info, err := f.Info()
	if err != nil {
		return time.Time{}
	}
	return info.ModTime()
}

// missing walks a copy. The root is nil if the store lacks it. The caller holds s.reachable.
func (s *Store) missing(ctx context.Context, root sitecopy.Digest, quota int64) (r *sitecopy.Root, out sitecopy.Missing, err error) {
	r, err = sitecopy.ReadRoot(ctx, s, root)
	if s.isLost(root, err) {
		out.Refs = []sitecopy.Ref{{Digest: root}}
		return nil, out, nil
	}
	if err != nil {
		return nil, out, err
	}
	if quota > 0 && r.Bytes() > quota {
		return nil, out, fmt.Errorf("%w: it has %d MiB, and the receiver allows %d MiB", sitecopy.ErrFull, r.Bytes()>>20, quota>>20)
	}

	if found, err := s.has(r.Description.Digest); err != nil {
		return nil, out, err
	} else if !found {
		out.Refs = append(out.Refs, r.Description)
	}

	for _, g := range r.Groups {
		switch {
		case s.complete[g]:
		case len(out.Refs) >= sitecopy.MaxMissing:
			out.Left += g.Bytes
		default:
			if err := s.addMissing(ctx, g, &out); err != nil {
				return nil, out, err
			}
		}
	}
	return r, out, nil
}

// isLost reports whether reading a blob has shown that it must be sent again. It deletes a damaged blob, because Put keeps
// a blob that exists. The caller holds s.reachable.
func (s *Store) isLost(d sitecopy.Digest, err error) bool {
	if errors.Is(err, sitecopy.ErrChanged) && os.Remove(s.blobPath(d)) == nil {
		s.forgetDeleted()
		return true
	}
	return errors.Is(err, sitecopy.ErrNotFound)
}

// addMissing adds the blobs of a group that the store lacks. The caller holds s.reachable.
func (s *Store) addMissing(ctx context.Context, g sitecopy.Group, out *sitecopy.Missing) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	index, err := sitecopy.ReadIndex(ctx, s, g)
	if s.isLost(g.Index.Digest, err) {
		out.Refs = append(out.Refs, g.Index)
		out.Left += g.Bytes
		return nil
	}
	if err != nil {
		return err
	}

	whole := true
	for _, e := range index {
		found, err := s.has(e.Digest)
		if err != nil {
			return err
		}
		if found {
			continue
		}
		whole = false
		out.Left += e.Size
		if len(out.Refs) < sitecopy.MaxMissing {
			out.Refs = append(out.Refs, g.Ref(e))
		}
	}

	if whole {
		if s.complete == nil {
			s.complete = map[sitecopy.Group]bool{}
		}
		s.complete[g] = true
	}
	return nil
}

// Commit records a copy whose blobs are all here. The caller sets its Root, Kind and Received. Committing a copy again
// changes nothing, so a sender cannot make an old copy look new.
func (s *Store) Commit(ctx context.Context, c sitecopy.Copy, quota int64) error {
	s.reachable.Lock()
	defer s.reachable.Unlock()
	copies, err := s.Copies()
	if err != nil {
		return err
	}
	r, missing, err := s.missing(ctx, c.Root, quota)
	switch {
	case err != nil:
		return err
	case len(missing.Refs) > 0:
		return sitecopy.ErrIncomplete
	case slices.ContainsFunc(copies, func(old sitecopy.Copy) bool { return old.Root == c.Root }):
		return nil
	case len(copies) >= maxCopies:
		return fmt.Errorf("%w: the receiver already keeps %d copies", sitecopy.ErrFull, maxCopies)
	}

	// The blobs are durable, but their names may not be.
	if err := repository.Folder(s.dir).Sync(ctx); err != nil {
		return err
	}
	c.Made, c.Bytes = r.Made, r.Bytes()
	text, err := json.Marshal(c)
	if err != nil {
		return err
	}
	if err := atomicfile.Write(s.recordPath(c.Root), text, 0o600); err != nil {
		return err
	}
	_ = os.Remove(filepath.Join(s.dir, arrivingDir, c.Root.String())) // newer copies may have displaced it
	return nil
}
