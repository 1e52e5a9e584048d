package repository

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
)

// blocksPerPiece is the number of blocks that one piece of a snapshot's block map covers: 16 GiB of a disk. Each block
// has one owner, the snapshot whose folder holds it, so 16 bits are enough to number a piece's owners.
const blocksPerPiece = 1 << 15

// Manifest describes a snapshot. It is written last, so a snapshot is complete exactly when its manifest exists. The
// map of the snapshot's blocks is stored separately, in pieces.
type Manifest struct {
	Version int      // of the storage format
	Block   int64    // bytes per block
	Span    int64    // blocks per piece
	Size    int64    // size of the disk, in bytes
	Owners  []string // the snapshots whose folders hold this snapshot's blocks, possibly including itself
	Pieces  []byte   // one bit per piece, set if the piece is stored; the other pieces cover only blocks of zeros
	Stored  int64    // bytes that this snapshot added to the repository
	Data    int64    `json:",omitempty"` // bytes in the blocks that are not zeros; older releases omit it
	Files   []string `json:",omitempty"` // names of the small files stored with the snapshot
}

// blocks returns the number of blocks of the disk.
func (m *Manifest) blocks() int64 { return (m.Size + m.Block - 1) / m.Block }

// pieces returns the number of pieces in the block map.
func (m *Manifest) pieces() int64 { return (m.blocks() + m.Span - 1) / m.Span }

// hasPiece reports whether piece p is stored. A piece whose blocks are all zeros is not.
func (m *Manifest) hasPiece(p int64) bool {
	return p/8 < int64(len(m.Pieces)) && m.Pieces[p/8]&(1<<(p%8)) != 0
}

func (m *Manifest) check() error {
	switch {
	case m.Version > formatVersion:
		return errors.New("it was written by a newer version of Mica")
	case m.Size <= 0 || m.Size > MaxSize, m.Block < 4096 || m.Block > 64<<20, m.Span <= 0 || m.Span > blocksPerPiece:
		return errors.New("its sizes are invalid")
	}
	return nil
}

// piece is the block map for one range of a disk. A block's owner is the snapshot whose folder holds the block.
type piece struct {
	owners []string // names of the owners
	owner  []uint16 // for each block, its owner's position in owners counted from 1, or 0 for a block of zeros
}

// ownerNumber returns an owner's position in owners, counted from 1. It adds the owner if necessary.
func (p *piece) ownerNumber(owner string) uint16 {
	for i, o := range p.owners {
		if o == owner {
			return uint16(i + 1)
		}
	}
	p.owners = append(p.owners, owner)
	return uint16(len(p.owners))
}

// countDataBlocks counts the blocks that are not zeros.
func (p *piece) countDataBlocks() (blocks int64) {
	for _, o := range p.owner {
		if o != 0 {
			blocks++
		}
	}
	return blocks
}

// dropUnusedOwners removes the owners that no longer have a block, and renumbers the rest. It reports whether any owner
// remains.
func (p *piece) dropUnusedOwners() bool {
	to := make([]uint16, len(p.owners)+1)
	for _, o := range p.owner {
		to[o] = 1
	}
	to[0] = 0

	var left []string
	for i, o := range p.owners {
		if to[i+1] != 0 {
			left = append(left, o)
			to[i+1] = uint16(len(left))
		}
	}

	for i, o := range p.owner {
		p.owner[i] = to[o]
	}
	p.owners = left
	return len(left) > 0
}

// encode returns the stored form of a piece: the number of owners, each owner's name after its length, and then each
// block's owner number.
func (p *piece) encode() []byte {
	b := binary.LittleEndian.AppendUint16(nil, uint16(len(p.owners)))
	for _, o := range p.owners {
		b = append(append(b, byte(len(o))), o...)
	}
	for _, o := range p.owner {
		b = binary.LittleEndian.AppendUint16(b, o)
	}
	return b
}

var errInvalidPiece = errors.New("it is not a valid part of a manifest")

func decodePiece(b []byte) (*piece, error) {
	if len(b) < 2 {
		return nil, errInvalidPiece
	}

	p, n := &piece{}, int(binary.LittleEndian.Uint16(b))
	b = b[2:]
	for range n {
		if len(b) < 1 || len(b) < 1+int(b[0]) {
			return nil, errInvalidPiece
		}
		end := 1 + int(b[0])
		p.owners, b = append(p.owners, string(b[1:end])), b[end:]
	}

	p.owner = make([]uint16, len(b)/2)
	for i := range p.owner {
		if p.owner[i] = binary.LittleEndian.Uint16(b[2*i:]); int(p.owner[i]) > n {
			return nil, errInvalidPiece
		}
	}
	return p, nil
}

// blockName returns the path in the repository of block i of piece p, in the folder of the snapshot owner.
func blockName(owner string, p, i int64) string { return fmt.Sprintf("%s/b/%04x/%04x", owner, p, i) }

// blockFolder returns the folder of the blocks that the snapshot owner stored for piece p.
func blockFolder(owner string, p int64) string { return fmt.Sprintf("%s/b/%04x", owner, p) }

// pieceName returns the path in the repository of piece p of a snapshot's block map.
func pieceName(snapshot string, p int64) string { return fmt.Sprintf("%s/p/%04x", snapshot, p) }

// hashName returns the path in the repository of the hashes of the blocks that the snapshot owner stored for piece p.
func hashName(owner string, p int64) string { return fmt.Sprintf("%s/h/%04x", owner, p) }

// Manifest reads a snapshot's manifest.
func (l *Lineage) Manifest(ctx context.Context, snapshot string) (*Manifest, error) {
	return l.manifest(ctx, snapshot, false)
}

// manifest reads a snapshot's manifest. If required is true, a missing manifest is a DamagedError.
func (l *Lineage) manifest(ctx context.Context, snapshot string, required bool) (*Manifest, error) {
	if err := checkName(snapshot); err != nil {
		return nil, err
	}

	name := snapshot + "/manifest"
	b, _, err := l.readAndUnseal(ctx, name, nil, required)
	if err != nil {
		return nil, err
	}

	m := &Manifest{}
	if err = json.Unmarshal(b, m); err == nil {
		err = m.check()
	}
	if err != nil {
		return nil, &DamagedError{name, err}
	}
	return m, nil
}

// piece reads piece p of a snapshot's block map. For a piece that is not stored, it returns a map in which every block
// is zeros.
func (l *Lineage) piece(ctx context.Context, snapshot string, m *Manifest, p int64) (*piece, error) {
	n := min(m.Span, m.blocks()-p*m.Span)
	if !m.hasPiece(p) {
		return &piece{owner: make([]uint16, max(n, 0))}, nil
	}

	name := pieceName(snapshot, p)
	b, err := l.readRequired(ctx, name)
	if err != nil {
		return nil, err
	}
	x, err := decodePiece(b)
	if err != nil || int64(len(x.owner)) != n {
		return nil, &DamagedError{name, errInvalidPiece}
	}
	return x, nil
}
