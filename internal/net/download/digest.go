package download

import (
	"bufio"
	"crypto/sha256"
	"crypto/sha512"
	"encoding/hex"
	"errors"
	"fmt"
	"hash"
	"io"
	"strings"
)

// A Digest is a file's SHA-256 or SHA-512 in lower-case hexadecimal, prefixed with the algorithm, as in "sha256:...".
// The zero value means no digest.
type Digest string

// ParseDigest parses a digest from its hexadecimal digits.
func ParseDigest(digits string) (Digest, error) {
	digits = strings.ToLower(digits)
	if _, err := hex.DecodeString(digits); err == nil {
		switch len(digits) {
		case 2 * sha256.Size:
			return Digest("sha256:" + digits), nil
		case 2 * sha512.Size:
			return Digest("sha512:" + digits), nil
		}
	}
	return "", fmt.Errorf("%.140q is not a SHA-256 or SHA-512 digest: expected 64 or 128 hexadecimal digits, as printed by sha256sum or sha512sum",
		digits)
}

// Hex returns the digits.
func (d Digest) Hex() string {
	_, digits, _ := strings.Cut(string(d), ":")
	return digits
}

// SHA256 returns the digits if the digest is a SHA-256.
func (d Digest) SHA256() string {
	digits, _ := strings.CutPrefix(string(d), "sha256:")
	if digits == string(d) {
		return ""
	}
	return digits
}

// ErrDigest says that a file is not the one that the digest names.
var ErrDigest = errors.New("the file does not match the published checksum")

// Verify returns a reader of r that withholds the last bytes unless the content matches the digest. A caller that waits
// for the whole file therefore never gets a wrong file.
func (d Digest) Verify(r io.Reader) io.Reader {
	var h hash.Hash = sha256.New()
	if strings.HasPrefix(string(d), "sha512:") {
		h = sha512.New()
	}
	return &verified{in: bufio.NewReaderSize(r, 64<<10), hash: h, want: d.Hex()}
}

type verified struct {
	in   *bufio.Reader
	hash hash.Hash
	want string
	err  error
}

func (v *verified) Read(p []byte) (int, error) {
	if v.err != nil || len(p) == 0 {
		return 0, v.err
	}
	n, err := v.in.Read(p)
	v.hash.Write(p[:n])
	if err == nil {
		_, err = v.in.Peek(1) // detect the end before returning the last bytes
	}
	v.err = err
	if errors.Is(err, io.EOF) {
		if got := hex.EncodeToString(v.hash.Sum(nil)); got != v.want {
			v.err = fmt.Errorf("%w: its digest is %s, expected %s", ErrDigest, got, v.want)
			return 0, v.err
		}
	}
	if n > 0 {
		return n, nil
	}
	return 0, v.err
}
