// Package checksum has the algorithms of S3's x-amz-checksum headers.
package checksum

import (
	"crypto/md5"
	"crypto/sha1"
	"crypto/sha256"
	"crypto/sha512"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"hash"
	"hash/crc32"
	"net/http"
	"strings"

	"github.com/cespare/xxhash/v2"
	"github.com/minio/crc64nvme"
	"github.com/zeebo/xxh3"
)

// Algorithm is the name of an algorithm, in capitals.
type Algorithm string

// The algorithms that Mica itself chooses.
const (
	MD5     Algorithm = "MD5"
	Default Algorithm = "CRC64NVME" // for an object whose client names none
)

// The values of x-amz-checksum-type.
const (
	FullObject = "FULL_OBJECT"
	Composite  = "COMPOSITE" // the checksum of the parts' checksums
)

// The headers that describe a checksum. Algorithm.Header has its value.
const (
	HeaderType      = "X-Amz-Checksum-Type"
	HeaderAlgorithm = "X-Amz-Checksum-Algorithm"
)

var algorithms = map[Algorithm]struct {
	new        func() hash.Hash
	polynomial uint64 // of a CRC, with its bits reversed
}{
	"CRC32":     {func() hash.Hash { return crc32.NewIEEE() }, crc32.IEEE},
	"CRC32C":    {func() hash.Hash { return crc32.New(crc32.MakeTable(crc32.Castagnoli)) }, crc32.Castagnoli},
	Default:     {func() hash.Hash { return crc64nvme.New() }, 0x9a6c9329ac4bc9b5},
	MD5:         {new: md5.New},
	"SHA1":      {new: sha1.New},
	"SHA256":    {new: sha256.New},
	"SHA512":    {new: sha512.New},
	"XXHASH64":  {new: func() hash.Hash { return xxhash.New() }},
	"XXHASH3":   {new: func() hash.Hash { return xxh3.New() }},
	"XXHASH128": {new: func() hash.Hash { return xxh3.New128() }},
}

// Known reports whether the algorithm exists. The other methods need one that does.
func (a Algorithm) Known() bool { return algorithms[a].new != nil }

// IsCRC reports whether the checksum of a whole object follows from those of its parts.
func (a Algorithm) IsCRC() bool { return algorithms[a].polynomial != 0 }

// New returns the algorithm's hash.
func (a Algorithm) New() hash.Hash { return algorithms[a].new() }

// Header returns the name of the header with a checksum's value.
func (a Algorithm) Header() string { return http.CanonicalHeaderKey("X-Amz-Checksum-" + string(a)) }

// OfHeader is the reverse of Header. It returns "" for any other header.
func OfHeader(name string) Algorithm {
	if rest, ok := strings.CutPrefix(strings.ToUpper(name), "X-AMZ-CHECKSUM-"); ok && Algorithm(rest).Known() {
		return Algorithm(rest)
	}
	return ""
}

// Sum is a checksum as clients see it. The zero Sum is no checksum. Stored records have its fields by number.
type Sum struct {
	Algorithm Algorithm `cbor:"1,keyasint,omitempty"`
	Value     string    `cbor:"2,keyasint,omitempty"` // in base64, followed by -PARTS if it is composite
}

// Of returns the checksum of the data that h has seen.
func (a Algorithm) Of(h hash.Hash) Sum { return Sum{a, base64.StdEncoding.EncodeToString(h.Sum(nil))} }

// Type returns FullObject or Composite.
func (s Sum) Type() string {
	if strings.Contains(s.Value, "-") {
		return Composite
	}
	return FullObject
}

// Bytes returns the decoded value, or nil if it does not have the algorithm's form.
func (s Sum) Bytes() []byte {
	raw, err := base64.StdEncoding.DecodeString(s.Value)
	if err != nil || len(raw) != s.Algorithm.New().Size() {
		return nil
	}
	return raw
}

// Compose returns the composite checksum of parts.
func (a Algorithm) Compose(parts []Sum) Sum {
	h := a.New()
	for _, p := range parts {
		h.Write(p.Bytes())
	}
	return Sum{a, fmt.Sprint(a.Of(h).Value, "-", len(parts))}
}

// Join returns the CRC of consecutive parts from their CRCs and sizes.
func (a Algorithm) Join(parts []Sum, sizes []int64) Sum {
	width := a.New().Size()
	one := uint64(1) << (8*width - 1) // the polynomial 1, with reversed bits
	multiply := func(x, y uint64) (product uint64) {
		for bit := one; bit != 0; bit >>= 1 {
			if x&bit != 0 {
				product ^= y
			}
			y = y>>1 ^ (y&1)*algorithms[a].polynomial
		}
		return product
	}

	var crc uint64
	for i, p := range parts {
		// Appending n bytes multiplies the CRC so far by x to the power of 8n.
		for n, power := sizes[i], one>>8; n > 0; n, power = n>>1, multiply(power, power) {
			if n&1 != 0 {
				crc = multiply(crc, power)
			}
		}
		var padded [8]byte
		copy(padded[8-width:], p.Bytes())
		crc ^= binary.BigEndian.Uint64(padded[:])
	}
	return Sum{a, base64.StdEncoding.EncodeToString(binary.BigEndian.AppendUint64(nil, crc)[8-width:])}
}
