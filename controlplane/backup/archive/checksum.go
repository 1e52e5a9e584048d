package archive

import (
	"crypto/sha1"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"hash"
	"hash/crc32"
	"hash/crc64"
)

var crc64NVME = crc64.MakeTable(0x9a6c9329ac4bc9b5)

// checksums has the algorithms of S3, by the end of their header's name.
var checksums = map[string]func() hash.Hash{
	"Crc32":     func() hash.Hash { return crc32.NewIEEE() },
	"Crc32c":    func() hash.Hash { return crc32.New(crc32.MakeTable(crc32.Castagnoli)) },
	"Crc64nvme": func() hash.Hash { return crc64.New(crc64NVME) },
	"Sha1":      sha1.New,
	"Sha256":    sha256.New,
}

// verifier compares the content that is written to it with an object's stored checksums, as PutObject does in a restore.
type verifier struct {
	header map[string]string
	sums   map[string]hash.Hash
}

func newVerifier(header map[string]string) verifier {
	v := verifier{header, map[string]hash.Hash{}}
	for name, newHash := range checksums {
		if header[checksumPrefix+name] != "" {
			v.sums[checksumPrefix+name] = newHash()
		}
	}
	return v
}

func (v verifier) Write(p []byte) (int, error) {
	for _, h := range v.sums {
		h.Write(p)
	}
	return len(p), nil
}

func (v verifier) check() error {
	for name, h := range v.sums {
		if base64.StdEncoding.EncodeToString(h.Sum(nil)) != v.header[name] {
			return fmt.Errorf("it is damaged: its content does not match its %s; restore it from an earlier backup, or delete it", name)
		}
	}
	return nil
}
