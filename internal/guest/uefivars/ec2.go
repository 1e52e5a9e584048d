// Package uefivars reads and writes UEFI variables in EC2's UefiData format, and in the flash format of QEMU's
// firmware.
package uefivars

import (
	"bytes"
	"compress/zlib"
	_ "embed"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
)

// Variable is a non-volatile UEFI variable.
type Variable struct {
	Name       string
	Vendor     [16]byte // the vendor's GUID, in UEFI's byte order
	Attributes uint32
	Data       []byte
	Time       [16]byte // when an Authenticated variable was signed, as an EFI_TIME
	Digest     []byte   // of an Authenticated variable, if EC2's data has it; optional
}

// Attributes of variables, by the UEFI specification.
const (
	NonVolatile   = 0x01
	Authenticated = 0x20 // time-based authentication
)

// PlatformKey is the variable that turns on Secure Boot enforcement.
const PlatformKey = "PK"

// HasPlatformKey reports whether a machine with these variables enforces Secure Boot.
func HasPlatformKey(all []Variable) bool {
	for _, v := range all {
		if v.Name == PlatformKey && len(v.Data) > 0 {
			return true
		}
	}
	return false
}

const (
	magic    = "AMZNUEFI"
	ec2Head  = len(magic) + 4 + 4 // the magic, a checksum of the rest, and the version, which is 0
	noDigest = 32                 // zeros where a digest would be

	// maxPacked is EC2's size limit before base64 encoding. maxPlain limits the decompressed size.
	maxPacked = 64000 / 4 * 3
	maxPlain  = 1 << 20
)

// dictionary is the compression dictionary of EC2's format. Amazon publishes it with its program uefivars. NOTICE has
// its licence.
//
//go:embed dictionary
var dictionary []byte

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// Unpack parses EC2's data after base64 decoding. Its errors are written for the user.
func Unpack(data []byte) ([]Variable, error) {
	if len(data) > maxPacked {
		return nil, fmt.Errorf("the data has %d bytes, and the maximum is %d", len(data), maxPacked)
	}
	return UnpackAnySize(data)
}

// UnpackAnySize is Unpack without the limit of a request's parameter, which a guest's own variables can exceed.
func UnpackAnySize(data []byte) ([]Variable, error) {
	switch {
	case len(data) < ec2Head || string(data[:len(magic)]) != magic:
		return nil, errors.New("the data does not start with " + magic)
	case binary.LittleEndian.Uint32(data[len(magic):]) != crc32.Checksum(data[len(magic)+4:], castagnoli):
		return nil, errors.New("checksum mismatch")
	case binary.LittleEndian.Uint32(data[len(magic)+4:]) != 0:
		return nil, errors.New("unsupported format version")
	}
	z, err := zlib.NewReaderDict(bytes.NewReader(data[ec2Head:]), dictionary)
	if err != nil {
		return nil, fmt.Errorf("cannot decompress the data: %w", err)
	}
	plain, err := io.ReadAll(io.LimitReader(z, maxPlain+1))
	if err != nil {
		return nil, fmt.Errorf("cannot decompress the data: %w", err)
	}
	if len(plain) > maxPlain {
		return nil, fmt.Errorf("the decompressed data exceeds %d bytes", maxPlain)
	}
	r := &reader{rest: plain}
	var out []Variable
	for n := r.number(8); n > 0 && !r.short; n-- {
		v := Variable{Name: string(r.field()), Data: r.field(), Vendor: [16]byte(r.bytes(16)), Attributes: uint32(r.number(4))}
		if v.Attributes&Authenticated != 0 {
			v.Time, v.Digest = [16]byte(r.bytes(16)), r.field()
		}
		out = append(out, v)
	}
	if r.short {
		return nil, errors.New("the data ends in the middle of a variable")
	}
	return out, nil
}

// Pack encodes variables in EC2's format.
func Pack(all []Variable) ([]byte, error) {
	field := func(b, content []byte) []byte {
		return append(binary.LittleEndian.AppendUint64(b, uint64(len(content))), content...)
	}
	plain := binary.LittleEndian.AppendUint64(nil, uint64(len(all)))
	for _, v := range all {
		plain = field(field(plain, []byte(v.Name)), v.Data)
		plain = binary.LittleEndian.AppendUint32(append(plain, v.Vendor[:]...), v.Attributes)
		if v.Attributes&Authenticated != 0 {
			if len(v.Digest) == 0 {
				v.Digest = make([]byte, noDigest)
			}
			plain = field(append(plain, v.Time[:]...), v.Digest)
		}
	}
	behind := bytes.NewBuffer(make([]byte, 4)) // the version
	z, err := zlib.NewWriterLevelDict(behind, zlib.BestCompression, dictionary)
	if err == nil {
		_, err = z.Write(plain)
	}
	if err == nil {
		err = z.Close()
	}
	if err != nil {
		return nil, fmt.Errorf("pack UEFI variables: %w", err)
	}
	out := binary.LittleEndian.AppendUint32([]byte(magic), crc32.Checksum(behind.Bytes(), castagnoli))
	return append(out, behind.Bytes()...), nil
}

// reader reads consecutive fields. Past the end, it returns zeros and sets short.
type reader struct {
	rest  []byte
	short bool
}

func (r *reader) bytes(n int) []byte {
	if n < 0 || n > len(r.rest) {
		r.short, r.rest = true, nil
		return make([]byte, 16)
	}
	out := r.rest[:n:n]
	r.rest = r.rest[n:]
	return out
}

func (r *reader) number(size int) uint64 {
	var b [8]byte
	copy(b[:], r.bytes(size)[:size])
	return binary.LittleEndian.Uint64(b[:])
}

// field reads a length-prefixed field.
func (r *reader) field() []byte {
	n := r.number(8)
	if n > uint64(len(r.rest)) {
		r.short, r.rest = true, nil
		return nil
	}
	return r.bytes(int(n))
}
