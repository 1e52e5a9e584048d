package repository

import (
	"context"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
)

// CheckOptions says how much of a snapshot to read back.
type CheckOptions struct {
	Snapshot string // ID of the snapshot to check
	// Base is another snapshot of the same disk that was checked earlier, or empty. Blocks that it shares with Snapshot
	// must exist, but are not read again. If Base cannot be read, it is ignored.
	Base string
	// Quick only checks that the blocks exist, without reading them.
	Quick bool
	// Spare is another repository with the same snapshot, or nil. Damaged or missing blobs (stored files or objects)
	// are replaced with the copies in Spare.
	Spare *Repository
}

// CheckResult is the result of a check that found no damage.
type CheckResult struct {
	Read     int64 // stored bytes of the blocks and files that were read
	Skipped  int64 // number of blocks that exist and were not read
	Repaired bool  // some blobs were replaced from CheckOptions.Spare
}

// Check reads a snapshot back: its manifest (the index of its blocks), its files and its blocks. A part that is missing
// or altered is a DamagedError. Any other error means only that the check could not finish. Reads bypass the page
// cache, so that they test the storage itself. The stored hashes of blocks are not checked, because a restore does not
// need them.
func (l *Lineage) Check(ctx context.Context, c CheckOptions) (CheckResult, error) {
	uncached := *l
	uncached.uncached, uncached.spare, uncached.repaired = true, c.Spare, new(atomic.Bool)
	k := &checker{Lineage: &uncached, options: c}
	m, err := k.manifest(ctx, c.Snapshot, true)
	if err != nil {
		return CheckResult{}, err
	}
	k.m = m

	var files []string
	for _, name := range m.Files {
		files = append(files, fileName(c.Snapshot, name))
	}
	if err := forEachParallel(ctx, k.window, files, k.authenticate); err != nil {
		return CheckResult{}, err
	}

	if c.Base != "" && !c.Quick {
		k.base, _ = l.Manifest(ctx, c.Base) // if this fails, k.base is nil and every block is read
	}
	for p := range m.pieces() {
		if !m.hasPiece(p) {
			continue
		}
		if err := k.checkPiece(ctx, p); err != nil {
			return CheckResult{}, err
		}
	}

	if k.repaired.Load() {
		err = l.blobs.Sync(ctx)
	}
	return CheckResult{Read: k.bytesRead.Load(), Skipped: k.skipped, Repaired: k.repaired.Load()}, err
}

// checker holds the state of one call of Check.
type checker struct {
	*Lineage
	options   CheckOptions
	m, base   *Manifest    // manifests of options.Snapshot and options.Base; base may be nil
	bytesRead atomic.Int64 // for CheckResult.Read
	skipped   int64        // number of blocks that exist and were not read
}

// checkPiece verifies the blocks of piece p, one of the fixed-size ranges into which the manifest divides the disk. If
// the check is quick, or options.Base shares a block, that block is not read: its name only has to appear in its
// folder's listing.
func (k *checker) checkPiece(ctx context.Context, p int64) error {
	x, err := k.piece(ctx, k.options.Snapshot, k.m, p)
	if err != nil {
		return err
	}

	known := &piece{}
	if k.base != nil && p < k.base.pieces() {
		if b, err := k.piece(ctx, k.options.Base, k.base, p); err == nil {
			known = b
		}
	}

	var read []string
	listed := map[string][]string{} // blocks that only have to exist, by the snapshot whose folder holds them
	for i, o := range x.owner {
		if o == 0 {
			continue
		}
		owner := x.owners[o-1]
		name := blockName(owner, p, int64(i))
		if k.options.Quick || (i < len(known.owner) && known.owner[i] != 0 && known.owners[known.owner[i]-1] == owner) {
			listed[owner] = append(listed[owner], name)
		} else {
			read = append(read, name)
		}
	}

	var mu sync.Mutex
	err = forEachParallel(ctx, k.window, slices.Collect(maps.Keys(listed)), func(ctx context.Context, owner string) error {
		absent, err := k.unlisted(ctx, blockFolder(owner, p), listed[owner])
		mu.Lock()
		defer mu.Unlock()
		k.skipped += int64(len(listed[owner]) - len(absent))
		read = append(read, absent...) // read unlisted blocks, to tell a missing block from an unmounted repository
		return err
	})
	if err != nil {
		return err
	}
	return forEachParallel(ctx, k.window, read, k.authenticate)
}

// unlisted returns those of the names that are missing from a folder's listing.
func (k *checker) unlisted(ctx context.Context, folder string, names []string) (absent []string, err error) {
	have := map[string]bool{}
	for name, err := range k.blobs.List(ctx, folder) {
		if fileDamageErrno(err) != nil { // the directory may be damaged: reading its blocks will show that
			break
		} else if err != nil {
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

// authenticate reads a blob and verifies its authentication tag, which proves that the blob is unchanged. It does not
// decompress the blob.
func (k *checker) authenticate(ctx context.Context, name string) error {
	buf := newBuffer()
	defer buf.free()
	z, err := k.readCompressed(ctx, name, buf[:], true)
	k.bytesRead.Add(int64(k.sealedSize(z)))
	return err
}
