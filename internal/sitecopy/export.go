package sitecopy

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path"
	"slices"
	"sync/atomic"
)

// exportMark is in a directory while Export fills it. It has the copy's digest.
const exportMark = "mica-export-in-progress"

// Export writes a copy into a directory, as the repository that it was made from. The directory must be empty, or have an
// interrupted export of the same copy. The files that make it a repository come last, so nothing restores from half a copy.
func Export(ctx context.Context, from Source, root Digest, dir string, progress Progress) error {
	r, err := ReadRoot(ctx, from, root)
	if err != nil {
		return err
	}
	into, err := openExport(dir, root)
	if err != nil {
		return err
	}
	defer into.Close()

	isTop := func(g Group) bool { return g.Path == TopGroup }
	folders := slices.DeleteFunc(slices.Clone(r.Groups), isTop)
	top := slices.DeleteFunc(slices.Clone(r.Groups), func(g Group) bool { return !isTop(g) })

	left := r.Bytes()
	for _, g := range append(folders, top...) {
		refs, err := filesOf(ctx, from, g)
		if err != nil {
			return err
		}
		err = forEach(ctx, refs, func(ctx context.Context, ref Ref) error {
			if err := exportFile(ctx, from, into, ref); err != nil {
				return err
			}
			if progress != nil {
				progress(ref.Size, left)
			}
			return nil
		})
		if err != nil {
			return err
		}
		left -= g.Bytes
	}
	return into.Remove(exportMark)
}

// openExport opens the directory so that no name in a copy can lead out of it.
func openExport(dir string, root Digest) (*os.Root, error) {
	if err := os.Mkdir(dir, 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return nil, err
	}
	into, err := os.OpenRoot(dir)
	if err != nil {
		return nil, err
	}

	if mark, _ := into.ReadFile(exportMark); string(mark) == root.String() {
		return into, nil
	}
	entries, err := os.ReadDir(dir)
	if slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return e.Name() != "lost+found" }) {
		err = fmt.Errorf("%s is not empty; choose an empty directory", dir)
	}
	if err == nil {
		err = into.WriteFile(exportMark, []byte(root.String()), 0o600)
	}
	if err != nil {
		return nil, errors.Join(err, into.Close())
	}
	return into, nil
}

func filesOf(ctx context.Context, from Source, g Group) ([]Ref, error) {
	x, err := ReadIndex(ctx, from, g)
	refs := make([]Ref, len(x))
	for n, e := range x {
		refs[n] = g.Ref(e)
	}
	return refs, err
}

// exportFile writes one file durably, unless an earlier attempt has written it.
func exportFile(ctx context.Context, from Source, into *os.Root, ref Ref) error {
	if have, err := into.ReadFile(ref.Path); err == nil && Sum(have) == ref.Digest {
		return nil
	}
	blob, err := Read(ctx, from, ref)
	if err != nil {
		return fmt.Errorf("read %s: %w", ref.describe(), err)
	}

	if err := into.MkdirAll(path.Dir(ref.Path), 0o700); err != nil {
		return err
	}
	f, err := into.OpenFile(ref.Path, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(blob)
	return errors.Join(err, f.Sync(), f.Close())
}

// SpotCheck reads random files of a copy, about the given share of its bytes, and compares them with their digests. A
// holder that only claims to have the copy fails it. It returns how many files it has read.
func SpotCheck(ctx context.Context, from Source, root Digest, share float64) (files int64, err error) {
	r, err := ReadRoot(ctx, from, root)
	if err != nil {
		return 0, err
	}

	// A budget, unlike a chance for each file, bounds the transfer of a small copy too.
	budget := int64(float64(r.Bytes()) * share)
	var credit float64
	var read atomic.Int64
	for _, n := range rand.Perm(len(r.Groups)) {
		g := r.Groups[n]
		credit += float64(g.Bytes) * share
		if credit < float64(g.Index.Size+minCharge) || budget < g.Index.Size {
			continue
		}
		refs, err := filesOf(ctx, from, g)
		if err != nil {
			return 0, err
		}
		budget -= g.Index.Size

		var chosen []Ref
		for _, n := range rand.Perm(len(refs)) {
			if ref := refs[n]; credit > 0 && Charge(ref.Size) <= budget {
				chosen = append(chosen, ref)
				credit -= float64(Charge(ref.Size))
				budget -= Charge(ref.Size)
			}
		}
		err = forEach(ctx, chosen, func(ctx context.Context, ref Ref) error {
			if _, err := Read(ctx, from, ref); err != nil {
				return fmt.Errorf("read %s: %w", ref.describe(), err)
			}
			read.Add(1)
			return nil
		})
		if err != nil {
			return 0, err
		}
	}
	return read.Load(), nil
}
