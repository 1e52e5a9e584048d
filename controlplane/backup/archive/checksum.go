package archive

import (
	"fmt"
	"hash"

	"github.com/micacloud/mica/controlplane/objects/checksum"
)

// verifier compares the content that is written to it with an object's stored checksums, as PutObject does in a restore.
type verifier map[checksum.Sum]hash.Hash

func newVerifier(header map[string]string) verifier {
	v := verifier{}
	for name, value := range header {
		if a := checksum.OfHeader(name); a != "" {
			v[checksum.Sum{Algorithm: a, Value: value}] = a.New()
		}
	}
	return v
}

func (v verifier) Write(p []byte) (int, error) {
	for _, h := range v {
		h.Write(p)
	}
	return len(p), nil
}

func (v verifier) check() error {
	for want, h := range v {
		if want.Algorithm.Of(h) != want {
			return fmt.Errorf("it is damaged: its content does not match its %s; restore it from an earlier backup, or delete it", want.Algorithm.Header())
		}
	}
	return nil
}
