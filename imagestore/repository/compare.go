package repository

import "context"

// Side is one of the two snapshots to compare. If Snapshot is empty, it stands for an empty disk.
type Side struct {
	*Lineage
	Snapshot string
}

// Difference is a block that may differ between two snapshots. First and Second say whether each snapshot has data in
// the block; false means zeros.
type Difference struct {
	Index         int64 // the block's number on the disk
	First, Second bool
}

// Compare returns up to limit blocks in which two snapshots differ, in ascending order and starting at block number
// from. next is the block at which to continue, or -1 at the end. Compare reads only the manifests, which say where
// each block is stored, and not the blocks.
func Compare(ctx context.Context, first, second Side, from int64, limit int) (out []Difference, next int64, err error) {
	a, err := first.open(ctx)
	if err != nil {
		return nil, 0, err
	}
	b, err := second.open(ctx)
	if err != nil {
		return nil, 0, err
	}

	for i := max(from, 0); i < max(a.blocks(), b.blocks()); i++ {
		if len(out) == limit {
			return out, i, nil
		}
		x, err := a.owner(ctx, i)
		if err != nil {
			return nil, 0, err
		}
		y, err := b.owner(ctx, i)
		if err != nil {
			return nil, 0, err
		}
		if x != y {
			out = append(out, Difference{i, x != "", y != ""})
		}
	}
	return out, -1, nil
}

// sideReader looks up where a snapshot's blocks are stored. It loads the snapshot's block map one piece at a time.
type sideReader struct {
	Side
	m           *Manifest // nil for an empty disk
	p           *piece    // the loaded piece, or nil
	pieceNumber int64     // which piece p is
}

func (s Side) open(ctx context.Context) (*sideReader, error) {
	if s.Snapshot == "" {
		return &sideReader{}, nil
	}
	m, err := s.Manifest(ctx, s.Snapshot)
	return &sideReader{Side: s, m: m}, err
}

// blocks returns the number of blocks of the snapshot's disk.
func (s *sideReader) blocks() int64 {
	if s.m == nil {
		return 0
	}
	return s.m.blocks()
}

// owner returns the snapshot whose folder holds block i, or "" if the block is all zeros.
func (s *sideReader) owner(ctx context.Context, i int64) (string, error) {
	if i >= s.blocks() {
		return "", nil
	}
	if p := i / s.m.Span; s.p == nil || s.pieceNumber != p {
		x, err := s.piece(ctx, s.Snapshot, s.m, p)
		if err != nil {
			return "", err
		}
		s.p, s.pieceNumber = x, p
	}
	if o := s.p.owner[i%s.m.Span]; o != 0 {
		return s.p.owners[o-1], nil
	}
	return "", nil
}
