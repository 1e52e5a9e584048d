package objects

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"io"

	"github.com/micacloud/mica/controlplane/objects/checksum"
	"github.com/micacloud/mica/controlplane/objects/sse"
)

// Part is a part of an object. An encrypted object that was uploaded in one request has one Part with the number 0.
type Part struct {
	Number   int          `cbor:"1,keyasint,omitempty"`
	Size     int64        `cbor:"2,keyasint"` // before encryption
	Checksum checksum.Sum `cbor:"3,keyasint,omitzero"`
	Salt     []byte       `cbor:"4,keyasint,omitempty"` // if the part is encrypted
}

// Layout is what a backup keeps about a version besides its headers and its data. Backups have its fields by name.
type Layout struct {
	Encryption *sse.Encryption
	// Parts is nil for a plain object that was uploaded in one request, and for all objects of an external store.
	Parts    []Part
	Checksum checksum.Sum
}

// HeaderLayout says that a body begins with a Layout. The data after it is as the store has it: see Layout.Sealed.
const HeaderLayout = "Mica-Layout"

// maxLayout has room for 10,000 parts.
const maxLayout = 8 << 20

// Sealed reports whether the data that comes with the layout is encrypted. An external store returns plain data.
func (l *Layout) Sealed() bool { return l != nil && len(l.Parts) > 0 && l.Parts[0].Salt != nil }

// Size returns the size of all parts before encryption.
func (l *Layout) Size() (size int64) {
	for _, p := range l.Parts {
		size += p.Size
	}
	return size
}

// Encode returns the beginning of a body with HeaderLayout.
func (l *Layout) Encode() []byte {
	text, _ := json.Marshal(l) // it has no value that can fail
	return append(binary.BigEndian.AppendUint32(nil, uint32(len(text))), text...)
}

// ReadLayout reads what Encode returned, and returns its length.
func ReadLayout(r io.Reader) (l *Layout, length int64, err error) {
	var size uint32
	if err := binary.Read(r, binary.BigEndian, &size); err != nil {
		return nil, 0, err
	}
	if size > maxLayout {
		return nil, 0, errors.New("the object's layout is too large")
	}
	text := make([]byte, size)
	if _, err := io.ReadFull(r, text); err != nil {
		return nil, 0, err
	}
	l = new(Layout)
	return l, 4 + int64(size), json.Unmarshal(text, l)
}

// Decrypt returns a range of an encrypted object. open returns a range of the stored data, and is called with rising offsets.
func Decrypt(parts []Part, secret []byte, start, length int64, open func(offset, length int64) io.Reader) io.Reader {
	return &decrypter{parts: parts, secret: secret, start: start, left: length, open: open}
}

type decrypter struct {
	parts       []Part // that have not been opened
	secret      []byte
	start, left int64 // start is relative to parts[0]
	stored      int64 // the offset of parts[0] in the stored data
	open        func(offset, length int64) io.Reader
	current     io.LimitedReader
}

func (d *decrypter) Read(p []byte) (int, error) {
	for d.current.N == 0 {
		if d.left == 0 {
			return 0, io.EOF
		}
		if err := d.openNext(); err != nil {
			return 0, err
		}
	}
	n, err := d.current.Read(p)
	if err == io.EOF {
		err = nil
		if d.current.N > 0 {
			err = io.ErrUnexpectedEOF
		}
	}
	return n, err
}

func (d *decrypter) openNext() error {
	if len(d.parts) == 0 {
		return io.ErrUnexpectedEOF
	}
	part, base := d.parts[0], d.stored
	d.parts, d.stored = d.parts[1:], base+sse.StoredSize(part.Size)
	if d.start >= part.Size {
		d.start -= part.Size
		return nil
	}

	length := min(d.left, part.Size-d.start)
	r, err := sse.Decrypt(d.secret, part.Salt, part.Size, d.start, length, func(offset, n int64) io.Reader { return d.open(base+offset, n) })
	if err == nil {
		d.current, d.start, d.left = io.LimitedReader{R: r, N: length}, 0, d.left-length
	}
	return err
}
