package sitecopy

import (
	"context"
	"errors"
	"fmt"

	"golang.org/x/sync/errgroup"
)

// Source has the blobs of a copy.
type Source interface {
	// Get returns a blob, or ErrNotFound. Use Read, which also checks the content.
	Get(ctx context.Context, ref Ref) ([]byte, error)
}

// Target receives the blobs of a copy.
type Target interface {
	// Missing returns the next blobs that the target needs for a copy: first the root, then the indexes, then the files.
	Missing(ctx context.Context, root Digest) (Missing, error)
	// Put stores a blob under its digest. The blob is durable and was read back when Put returns.
	Put(ctx context.Context, blob []byte) error
}

// Missing is a part of what a target lacks. Without Refs, the target has the whole copy.
type Missing struct {
	Refs []Ref `json:"refs,omitempty"`
	// Left is an upper bound for the bytes of all missing blobs.
	Left int64 `json:"left,omitempty"`
}

// MaxMissing is the most blobs in one Missing.
const MaxMissing = 1024

// Read returns a blob whose content matches its digest.
func Read(ctx context.Context, from Source, ref Ref) ([]byte, error) {
	blob, err := from.Get(ctx, ref)
	if err != nil {
		return nil, err
	}
	if Sum(blob) != ref.Digest {
		return nil, fmt.Errorf("%w: the content of %s does not match its digest", ErrChanged, ref.describe())
	}
	return blob, nil
}

func (r Ref) describe() string {
	if r.Path == "" {
		return r.Digest.Short()
	}
	return fmt.Sprintf("%.200q", r.Path)
}

// ReadRoot returns the root of a copy.
func ReadRoot(ctx context.Context, from Source, root Digest) (*Root, error) {
	blob, err := Read(ctx, from, Ref{Digest: root})
	if err != nil {
		return nil, err
	}
	return DecodeRoot(blob)
}

// ReadIndex returns the index of a group.
func ReadIndex(ctx context.Context, from Source, g Group) (Index, error) {
	blob, err := Read(ctx, from, g.Index)
	if err != nil {
		return nil, err
	}
	x, err := DecodeIndex(blob)
	if err == nil && x.Bytes() != g.Bytes { // a quota relies on the root's figures
		return nil, fmt.Errorf("%w: the group %q has another size than its root says", ErrInvalid, g.Path)
	}
	return x, err
}

// Progress receives the bytes of each blob that has arrived, and the target's latest estimate of what was left before
// that round. It is called from several goroutines.
type Progress func(sent, left int64)

const (
	// parallel is how many blobs travel at once. More would not fill a link better, and an interruption would lose more.
	parallel = 8
	// largeBlob is the size from which a blob travels without others, to bound the memory of both sides.
	largeBlob = 9 << 20
	// maxRepeats is how often a target may ask again for a blob that it has just accepted.
	maxRepeats = 3
)

// Transfer sends the blobs of a copy that a target lacks. It keeps no state, so calling it again continues an
// interrupted transfer. A target gets only blobs whose digests it knows. progress may be nil.
func Transfer(ctx context.Context, from Source, to Target, root Digest, progress Progress) error {
	var previous Digest
	repeats := 0
	for {
		missing, err := to.Missing(ctx, root)
		if err != nil || len(missing.Refs) == 0 {
			return err
		}

		first := missing.Refs[0]
		repeats++
		if first.Digest != previous {
			previous, repeats = first.Digest, 0
		}
		if repeats == maxRepeats {
			return fmt.Errorf("the receiver accepts %s, but does not keep it", first.describe())
		}

		err = forEach(ctx, missing.Refs, func(ctx context.Context, ref Ref) error {
			blob, err := Read(ctx, from, ref)
			if errors.Is(err, ErrNotFound) {
				return fmt.Errorf("%w: %s no longer exists", ErrChanged, ref.describe())
			}
			if err != nil {
				return err
			}
			if err := to.Put(ctx, blob); err != nil {
				return err
			}
			if progress != nil {
				progress(int64(len(blob)), missing.Left)
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
}

// forEach calls do for some blobs in parallel, and then for the large blobs one at a time. The first error ends it.
func forEach(ctx context.Context, refs []Ref, do func(context.Context, Ref) error) error {
	g, running := errgroup.WithContext(ctx)
	g.SetLimit(parallel)
	var large []Ref
	for _, ref := range refs {
		switch {
		case running.Err() != nil:
		case ref.Size >= largeBlob:
			large = append(large, ref)
		default:
			g.Go(func() error { return do(running, ref) })
		}
	}
	if err := g.Wait(); err != nil {
		return err
	}

	for _, ref := range large {
		if err := do(ctx, ref); err != nil {
			return err
		}
	}
	return ctx.Err()
}
