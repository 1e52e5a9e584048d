package geo

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/bits"

	"github.com/klauspost/compress/zstd"
)

// MaxEncoded bounds an encoded table, in bytes. It is part of the replicated state, and so of each backup.
const MaxEncoded = 12 << 20

const (
	// format is the version of the encoding. Servers keep encoded tables, so later releases must still read this one.
	format = 1
	// maxHeader admits MaxPlaces and MaxRegions.
	maxHeader = 16 << 20
	window    = 4 << 20
)

// An encoded table is one zstd frame with the length of a header, the header in JSON, and the ranges of each family.
type header struct {
	Format  int              `json:"format"`
	Places  []Place          `json:"places"`
	Regions map[string]Place `json:"regions"`
	// IPv4 and IPv6 are the numbers of ranges.
	IPv4 uint32 `json:"ipv4"`
	IPv6 uint32 `json:"ipv6"`
}

// Encode returns the table in the form that Decode reads.
func (t *Table) Encode() ([]byte, error) {
	if err := t.Check(); err != nil {
		return nil, err
	}
	head, err := json.Marshal(header{
		Format: format, Places: t.Places, Regions: t.Regions,
		IPv4: uint32(len(t.IPv4.Starts)), IPv6: uint32(len(t.IPv6.Starts)),
	})
	if err != nil {
		return nil, err
	}

	plain := binary.AppendUvarint(nil, uint64(len(head)))
	plain = append(plain, head...)
	plain = t.IPv4.appendTo(plain)
	plain = t.IPv6.appendTo(plain)

	encoder, err := zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.SpeedBetterCompression), zstd.WithWindowSize(window))
	if err != nil {
		return nil, err
	}
	defer encoder.Close()

	encoded := encoder.EncodeAll(plain, nil)
	if len(encoded) > MaxEncoded {
		return nil, tooManyBytes(len(encoded))
	}
	return encoded, nil
}

func tooManyBytes(size int) error {
	return fmt.Errorf("%w: it takes %.1f MiB, and the limit is %d MiB", ErrTooLarge, float64(size)/(1<<20), MaxEncoded>>20)
}

// appendTo writes the distance to each range's start, and then all places. Networks are aligned, so a distance is a
// small number times a power of two. Both parts are written separately, which takes about two bytes.
func (r Ranges) appendTo(out []byte) []byte {
	var previous uint64
	for _, start := range r.Starts {
		distance := start - previous
		zeros := bits.TrailingZeros64(distance)
		out = append(out, byte(zeros))
		out = binary.AppendUvarint(out, distance>>zeros)
		previous = start
	}

	for _, place := range r.Places {
		out = binary.AppendUvarint(out, uint64(place))
	}
	return out
}

// Decode returns the table that Encode has written. It accepts any input, and allocates no more than the limits allow.
func Decode(encoded []byte) (*Table, error) {
	if len(encoded) > MaxEncoded {
		return nil, tooManyBytes(len(encoded))
	}
	decoder, err := zstd.NewReader(bytes.NewReader(encoded), zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxWindow(window))
	if err != nil {
		return nil, err
	}
	defer decoder.Close()

	t, err := readTable(bufio.NewReader(decoder))
	if err != nil {
		return nil, fmt.Errorf("decode the table of locations: %w", err)
	}
	if err := t.Check(); err != nil {
		return nil, err
	}
	return t, nil
}

func readTable(in *bufio.Reader) (*Table, error) {
	head, err := readHeader(in)
	if err != nil {
		return nil, err
	}

	t := &Table{Places: head.Places, Regions: head.Regions}
	if t.IPv4, err = readRanges(in, head.IPv4); err != nil {
		return nil, err
	}
	if t.IPv6, err = readRanges(in, head.IPv6); err != nil {
		return nil, err
	}

	// The decoder verifies the frame's checksum when it reaches the end.
	switch _, err := in.ReadByte(); {
	case err == nil:
		return nil, errors.New("data follows the last range")
	case !errors.Is(err, io.EOF):
		return nil, err
	}
	return t, nil
}

func readHeader(in *bufio.Reader) (head header, err error) {
	size, err := binary.ReadUvarint(in)
	if err != nil {
		return head, err
	}
	if size > maxHeader {
		return head, ErrTooLarge
	}

	text := make([]byte, size)
	if _, err := io.ReadFull(in, text); err != nil {
		return head, err
	}
	// An empty place takes 3 bytes of JSON, but twenty times as much memory.
	if bytes.Count(text, []byte(",")) > 8*(MaxPlaces+MaxRegions) {
		return head, ErrTooLarge
	}
	if err := json.Unmarshal(text, &head); err != nil {
		return head, err
	}

	if head.Format != format {
		return head, fmt.Errorf("it has the format %d, and this release reads the format %d", head.Format, format)
	}
	if uint64(head.IPv4)+uint64(head.IPv6) > MaxRanges {
		return head, ErrTooLarge
	}
	return head, nil
}

func readRanges(in *bufio.Reader, n uint32) (Ranges, error) {
	r := Ranges{Starts: make([]uint64, n), Places: make([]uint16, n)}

	var start uint64
	for i := range r.Starts {
		zeros, err := in.ReadByte()
		if err != nil {
			return Ranges{}, err
		}
		distance, err := binary.ReadUvarint(in)
		if err != nil {
			return Ranges{}, err
		}
		start += distance << zeros
		r.Starts[i] = start
	}

	for i := range r.Places {
		place, err := binary.ReadUvarint(in)
		if err != nil {
			return Ranges{}, err
		}
		r.Places[i] = uint16(min(place, MaxPlaces)) // Check refuses that index
	}
	return r, nil
}
