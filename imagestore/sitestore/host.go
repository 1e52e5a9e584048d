package sitestore

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"sync"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/sitecopy"
)

// Host answers the leader's requests about copies on one host.
type Host struct {
	// Dir has the store of each site under the site's name, or a link to it.
	Dir string
	// Indexer lists this cloud's own repositories.
	Indexer Indexer
	// CheckRoom returns an error if more data in a directory would take the space of the host's guests. It may be nil.
	CheckRoom func(dir string) error

	mu     sync.Mutex
	stores map[string]*Store                 // by directory
	views  map[string]*repository.Repository // by ID
}

// cachedViews is how many copies stay open for reading.
const cachedViews = 8

// StoreDir returns the directory of a site's store.
func (h *Host) StoreDir(site string) string {
	link := filepath.Join(h.Dir, site)
	if target, err := os.Readlink(link); err == nil {
		return target
	}
	return link
}

func (h *Host) storeAt(dir string) *Store {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.stores == nil {
		h.stores = map[string]*Store{}
	}
	if h.stores[dir] == nil {
		h.stores[dir] = Open(dir)
	}
	return h.stores[dir]
}

// Repository opens the copy that a sitecopy.RepositoryID names.
func (h *Host) Repository(ctx context.Context, id string) (*repository.Repository, error) {
	site, root, ok := sitecopy.ParseRepositoryID(id)
	if !ok {
		return nil, fmt.Errorf("%q is not the ID of a site's copy", id)
	}
	h.mu.Lock()
	r := h.views[id]
	h.mu.Unlock()
	if r != nil {
		return r, nil
	}

	r, err := h.storeAt(h.StoreDir(site)).Repository(ctx, id, root)
	if err != nil {
		return nil, err
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if len(h.views) >= cachedViews || h.views == nil {
		h.views = map[string]*repository.Repository{}
	}
	h.views[id] = r
	return r, nil
}

// IsForRepository reports whether an operation is for CallRepository.
func IsForRepository(op sitecopy.Op) bool {
	return op == sitecopy.OpIndexFolder || op == sitecopy.OpIndexSnapshot || op == sitecopy.OpRead || op == sitecopy.OpTidy
}

// CallStore performs an operation on a store. blob is the blob of OpPut, and the result is that of OpGet.
func (h *Host) CallStore(ctx context.Context, in sitecopy.Request, blob []byte) (out sitecopy.Reply, result []byte, err error) {
	s, err := h.storeFor(in)
	if err != nil {
		return out, nil, err
	}

	switch in.Op {
	case sitecopy.OpCreate, sitecopy.OpList:
		out.Dir = s.Dir()
		if out.Copies, err = s.Copies(); err == nil {
			out.Used, err = s.Used()
		}
	case sitecopy.OpGet:
		result, err = s.Get(ctx, in.Ref)
	case sitecopy.OpPut:
		if err = h.checkRoom(s, in); err == nil {
			err = s.Put(ctx, blob, in.Quota)
		}
	case sitecopy.OpMissing:
		out.Missing, err = s.Missing(ctx, in.Ref.Digest, in.Quota)
	case sitecopy.OpCommit:
		err = s.Commit(ctx, in.Copy, in.Quota)
	case sitecopy.OpSweep:
		err = s.Sweep(ctx, in.Expired)
	case sitecopy.OpScrub:
		out.Damaged, err = s.Scrub(ctx, in.Shard)
	case sitecopy.OpCheck:
		out, err = h.checkSnapshot(ctx, in)
	case sitecopy.OpDestroy:
		err = h.destroy(s, in.Site)
	default:
		err = errors.New("unknown operation: this agent is older than the server")
	}
	return out, result, err
}

// checkRoom keeps the reserve of the host's guests. A portable disk has no guests.
func (h *Host) checkRoom(s *Store, in sitecopy.Request) error {
	if h.CheckRoom == nil || in.Portable {
		return nil
	}
	if err := h.CheckRoom(s.Dir()); err != nil {
		return fmt.Errorf("%w: the receiver's disk is nearly full", sitecopy.ErrFull)
	}
	return nil
}

// storeFor returns the store of a request, and creates it for OpCreate.
func (h *Host) storeFor(in sitecopy.Request) (*Store, error) {
	if !sitecopy.ValidSiteName(in.Site) {
		return nil, fmt.Errorf("%q is not the name of a site", in.Site)
	}
	if in.Dir != "" && !filepath.IsAbs(in.Dir) {
		return nil, fmt.Errorf("%q is not an absolute path", in.Dir)
	}
	creates := in.Op == sitecopy.OpCreate

	if in.Portable {
		s := h.storeAt(filepath.Join(in.Dir, "mica-site-copy"))
		s.forgetOtherDisk(in.Op)
		if creates {
			return s, s.Create()
		}
		return s, nil
	}
	if creates {
		return h.create(in.Site, in.Dir)
	}
	return h.storeAt(h.StoreDir(in.Site)), nil
}

// forgetOtherDisk drops what a portable store knows when a new use begins, because another disk may be mounted there now.
func (s *Store) forgetOtherDisk(op sitecopy.Op) {
	if op == sitecopy.OpCreate || op == sitecopy.OpList {
		s.reachable.Lock()
		defer s.reachable.Unlock()
		s.forgetDeleted()
	}
}

// create creates a site's store in a directory, or takes over the store that is there.
func (h *Host) create(site, parent string) (*Store, error) {
	if err := os.MkdirAll(h.Dir, 0o700); err != nil {
		return nil, err
	}
	link, current := filepath.Join(h.Dir, site), h.StoreDir(site)
	dir := current
	if parent != "" {
		dir = filepath.Join(parent, "mica-site-"+site)
	}
	if dir != current && h.storeAt(current).check() == nil {
		return nil, fmt.Errorf("this host already keeps the copies of %s in %s", site, current)
	}

	s := h.storeAt(dir)
	if err := s.Create(); errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s does not exist; is its disk mounted?", filepath.Dir(dir))
	} else if err != nil {
		return nil, err
	}
	s.forgetOtherDisk(sitecopy.OpCreate)
	if dir == current {
		return s, nil
	}

	if err := os.Remove(link); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	if err := os.Symlink(dir, link); err != nil {
		return nil, err
	}
	return s, atomicfile.SyncDir(h.Dir)
}

func (h *Host) destroy(s *Store, site string) error {
	link := filepath.Join(h.Dir, site)
	if _, err := os.Lstat(link); errors.Is(err, fs.ErrNotExist) { // an earlier request has destroyed it
		return nil
	}
	if err := s.Destroy(); err != nil {
		return err
	}
	if err := os.Remove(link); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// maxFiles limits the small files of a snapshot from another cloud, because a host holds them all in memory at once.
const maxFiles = 4

// checkSnapshot reports whether a volume can be loaded from a snapshot in a copy. It reads no blocks: their sender has
// authenticated them, and the store has compared their digests.
func (h *Host) checkSnapshot(ctx context.Context, in sitecopy.Request) (out sitecopy.Reply, err error) {
	r, err := h.Repository(ctx, sitecopy.RepositoryID(in.Site, in.Ref.Digest))
	if err != nil {
		return out, err
	}
	line, err := r.Lineage(in.Key)
	if err != nil {
		return out, err
	}

	m, err := line.Manifest(ctx, in.Folder)
	if err == nil && (m.Block != repository.BlockSize || len(m.Files) > maxFiles || m.Span*m.Block < min(m.Size, 1<<30)) {
		out.Damaged = []string{"its manifest has values that Mica never writes"}
		return out, nil
	}
	if err == nil {
		out.Size = m.Size
		_, err = line.Check(ctx, repository.CheckOptions{Snapshot: in.Folder, Quick: true})
	}

	if _, damaged := errors.AsType[*repository.DamagedError](err); damaged || errors.Is(err, repository.ErrNotFound) {
		out.Damaged, err = []string{err.Error()}, nil
	}
	return out, err
}

// CallRepository performs an operation on one of this cloud's repositories. The result is the blob of OpRead.
func (h *Host) CallRepository(ctx context.Context, r *repository.Repository, in sitecopy.Request) (out sitecopy.Reply, result []byte, err error) {
	switch in.Op {
	case sitecopy.OpRead:
		result, err = h.Indexer.Read(ctx, r, in.Ref)
		return out, result, err
	case sitecopy.OpTidy:
		return out, nil, h.Indexer.Tidy(ctx, r)
	}

	var line *repository.Lineage
	var check func(name string, blob []byte) error
	if len(in.Key) > 0 || in.Op == sitecopy.OpIndexSnapshot {
		if line, err = r.Lineage(in.Key); err != nil {
			return out, nil, err
		}
		check = line.Authenticate
	}

	var files iter.Seq2[string, error]
	switch {
	case in.Op == sitecopy.OpIndexSnapshot:
		files = line.Needs(ctx, in.Folder)
	case len(in.Only) > 0:
		files = each(in.Only)
	default:
		files = r.Files(ctx, in.Folder)
	}
	listing, err := h.Indexer.List(ctx, r, files, check)
	if err != nil {
		return out, nil, err
	}
	return sitecopy.Reply{Groups: listing.Groups, Damaged: listing.Damaged}, nil, nil
}

func each(names []string) iter.Seq2[string, error] {
	return func(yield func(string, error) bool) {
		for _, name := range names {
			if !yield(name, nil) {
				return
			}
		}
	}
}
