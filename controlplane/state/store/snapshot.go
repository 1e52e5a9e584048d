package store

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"

	"github.com/micacloud/mica/controlplane/state/store/tree"
)

// A snapshot is a sequence of frames, each with a length, a checksum and data. The first frame is a header that
// describes the rest. The leaves of each table's tree and of each index's tree follow, and an empty frame ends each
// tree. The last frame is a footer with the total number of entries. Leaf boundaries depend only on the content, so
// replicas at the same version write identical bytes.

type header struct {
	Schema int           `cbor:"1,keyasint"` // the schema in force
	Epoch  int64         `cbor:"2,keyasint"`
	Rev    int64         `cbor:"3,keyasint"`
	At     int64         `cbor:"4,keyasint"`
	Tables []tableHeader `cbor:"5,keyasint"`
	// Writer is the Schema of the release that wrote the snapshot. The indexes are as that release defines them.
	Writer int `cbor:"6,keyasint,omitempty"`
	// Sizes has the sizes of the accounts. Older programs ignore it.
	Sizes []byte `cbor:"7,keyasint,omitempty"`
}

type tableHeader struct {
	Name    string        `cbor:"1,keyasint"`
	Shape   []byte        `cbor:"2,keyasint"` // digest of the type of its rows
	Indexes []indexHeader `cbor:"3,keyasint"`
}

type indexHeader struct {
	Name  string `cbor:"1,keyasint"`
	Shape []byte `cbor:"2,keyasint"` // digest of its key function, as far as sampling can detect it
}

// maxFrame limits the allocation that a corrupt length can cause.
const maxFrame = 64 << 20

var (
	errTruncated = fmt.Errorf("store: snapshot: %w", io.ErrUnexpectedEOF)
	errDamaged   = errors.New("store: snapshot is damaged")
	castagnoli   = crc32.MakeTable(crc32.Castagnoli)
)

// Snapshot is a version that can be written out while the replica continues to apply entries.
type Snapshot struct{ *state }

// Snapshot returns the newest version. It costs nothing: a version never changes.
func (r *Replica) Snapshot() Snapshot { return Snapshot{r.committed.Load()} }

// Snapshot returns the view's version, to be written out.
func (v View) Snapshot() Snapshot { return Snapshot{&state{v.version, v.at, v.schema, v.db}} }

// frames writes frames and counts their bytes.
type frames struct {
	w *bufio.Writer
	n int64
}

func (f *frames) write(data string) error {
	var head [8]byte
	binary.LittleEndian.PutUint32(head[:], uint32(len(data)))
	binary.LittleEndian.PutUint32(head[4:], checksum(head[:4], []byte(data)))
	f.n += int64(len(head) + len(data))
	if _, err := f.w.Write(head[:]); err != nil {
		return err
	}
	_, err := f.w.WriteString(data)
	return err
}

// checksum covers a frame's length as well as its data. Otherwise a corrupt length could produce a different valid
// frame.
func checksum(length, data []byte) uint32 {
	return crc32.Update(crc32.Checksum(length, castagnoli), castagnoli, data)
}

// WriteTo implements io.WriterTo.
func (s Snapshot) WriteTo(out io.Writer) (int64, error) {
	f := &frames{w: bufio.NewWriterSize(out, 1<<16)}
	h := header{Schema: s.schema, Epoch: s.Epoch, Rev: s.Rev, At: s.at, Writer: Schema, Sizes: encodeSizes(s.db.sizes)}
	tables := s.tables()
	for _, t := range tables {
		h.Tables = append(h.Tables, t.header)
	}
	var head bytes.Buffer
	if err := encodeTo(&head, &h); err != nil {
		return 0, err
	}
	if err := f.write(head.String()); err != nil {
		return f.n, err
	}
	entries := 0
	for _, t := range tables {
		for slot := t.slot; slot <= t.slot+len(t.indexes); slot++ {
			entries += s.db.trees[slot].Len()
			if err := f.tree(s.db.trees[slot], slot == t.slot); err != nil {
				return f.n, err
			}
		}
	}
	if err := f.write(string(binary.AppendUvarint(nil, uint64(entries)))); err != nil {
		return f.n, err
	}
	return f.n, f.w.Flush()
}

// tables returns the tables that exist in the schema in force. All other tables are empty.
func (s Snapshot) tables() (out []*table) {
	for _, t := range program.sorted {
		if t.since <= s.schema {
			out = append(out, t)
		}
	}
	return out
}

// tree writes the leaves of a tree.
func (f *frames) tree(t tree.Tree, values bool) error {
	p := tree.NewPack(values, f.write)
	c := t.Cursor()
	var buf []byte
	for ok := c.Seek(""); ok; ok = c.Next() {
		buf = c.Value(buf[:0])
		if err := p.Add(c.Key(), buf); err != nil {
			return err
		}
	}
	if err := p.Close(); err != nil {
		return err
	}
	return f.write("")
}

// Restore replaces the state with the content of a snapshot. It changes nothing if it fails.
func (r *Replica) Restore(in io.Reader) error {
	next, err := readSnapshot(bufio.NewReaderSize(in, 1<<18))
	if err != nil {
		return err
	}
	next.db.sameKeys(r.committed.Load().db)
	next.db.clock = r.committed.Load().db.clock
	r.publish(&event{state: next})
	return nil
}

func readSnapshot(in *bufio.Reader) (*state, error) {
	head, err := readFrame(in)
	if err != nil {
		return nil, err
	}
	var h header
	if err := lenient.Unmarshal([]byte(head), &h); err != nil {
		return nil, fmt.Errorf("store: snapshot: %w", err)
	}
	if h.Schema > Schema {
		return nil, fmt.Errorf("store: snapshot has schema %d, but this release supports up to %d: %w", h.Schema, Schema, ErrNewerSchema)
	}
	next := &state{Version: Version{h.Epoch, h.Rev}, at: h.At, schema: h.Schema, db: newDB()}
	entries := 0
	for i := range h.Tables {
		n, err := h.Tables[i].read(in, next.db, h.Schema, h.Writer == Schema)
		if err != nil {
			return nil, err
		}
		entries += n
	}
	end, err := readFrame(in)
	if err != nil {
		return nil, err
	}
	if end != string(binary.AppendUvarint(nil, uint64(entries))) {
		return nil, fmt.Errorf("%w: found %d entries, which does not match the recorded count", errDamaged, entries)
	}
	if _, err := in.Peek(1); err != io.EOF {
		return nil, fmt.Errorf("%w: unexpected trailing data", errDamaged)
	}
	return next, next.db.restoreSizes(&h)
}

// read reads a table and its indexes, and returns the number of entries. A tree is used unchanged if the writer had the
// same Schema as this release (alike) and the tree has the expected shape. Other trees are rebuilt from the rows.
func (h *tableHeader) read(in *bufio.Reader, into *db, schema int, alike bool) (entries int, err error) {
	t := tableNamed(h.Name)
	if t == nil && schema == Schema {
		return 0, fmt.Errorf("store: unknown table %q: %w", h.Name, ErrNewerSchema)
	}
	rows, err := readTree(in, true)
	if err != nil {
		return 0, err
	}
	entries = rows.Len()
	fresh := map[string]tree.Tree{}
	for _, x := range h.Indexes {
		entered, err := readTree(in, false)
		if err != nil {
			return 0, err
		}
		entries += entered.Len()
		fresh[x.Name+"\x00"+string(x.Shape)] = entered
	}
	if t == nil {
		return entries, nil // the table has since been removed
	}
	ours := t.header
	if !alike || string(h.Shape) != string(ours.Shape) {
		if rows, err = t.recode(rows, schema); err != nil {
			return 0, err
		}
	}
	into.trees[t.slot] = rows
	var missing []*index
	for i, x := range ours.Indexes {
		if entered, ok := fresh[x.Name+"\x00"+string(x.Shape)]; ok && alike {
			into.trees[t.indexes[i].slot] = entered
		} else {
			missing = append(missing, t.indexes[i])
		}
	}
	if len(missing) > 0 {
		if err := t.reindex(into, missing); err != nil {
			return 0, err
		}
	}
	return entries, t.sample(into)
}

// readTree reads the leaves of a tree.
func readTree(in *bufio.Reader, values bool) (tree.Tree, error) {
	l := tree.NewLoad(values)
	for {
		leaf, err := readFrame(in)
		if err != nil {
			return tree.Tree{}, err
		}
		if leaf == "" {
			return l.Tree(), nil
		}
		if err := l.Add(leaf); err != nil {
			return tree.Tree{}, fmt.Errorf("%w: %w", errDamaged, err)
		}
	}
}

func readFrame(in *bufio.Reader) (string, error) {
	var head [8]byte
	if _, err := io.ReadFull(in, head[:]); err != nil {
		return "", errTruncated
	}
	n := binary.LittleEndian.Uint32(head[:])
	if n > maxFrame {
		return "", fmt.Errorf("%w: invalid frame size of %d bytes", errDamaged, n)
	}
	var data []byte
	var err error
	if n <= peeked {
		data, err = in.Peek(int(n))
	} else {
		var b bytes.Buffer // grows only as data arrives
		_, err = io.CopyN(&b, in, int64(n))
		data = b.Bytes()
	}
	switch {
	case err != nil:
		return "", errTruncated
	case checksum(head[:4], data) != binary.LittleEndian.Uint32(head[4:]):
		return "", fmt.Errorf("%w: checksum mismatch", errDamaged)
	}
	s := string(data)
	if n <= peeked {
		_, err = in.Discard(int(n))
	}
	return s, err
}

// peeked is the largest frame that is read directly from the reader's buffer, and so is copied only once.
const peeked = 1 << 16
