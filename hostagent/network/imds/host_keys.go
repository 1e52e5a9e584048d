package imds

import (
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/guest/identitydoc"
	"github.com/micacloud/mica/proto/agentpb"
)

// hostKeys signs instance identity documents, with which a guest proves to others which instance it is. It is used only
// if the control plane is too old to send signatures. It has a key for each region.
type hostKeys struct {
	dir string // holds the key files
	now func() time.Time

	mu sync.Mutex // held while a key is read or created
}

// safeRegionName matches the region names that are safe to use in a file name.
var safeRegionName = lazy.Regexp(`^[a-z0-9-]{1,64}$`)

func (h *hostKeys) sign(d identitydoc.Document) (*agentpb.Identity, error) {
	key, certificate, err := h.load(d.Region)
	if err != nil {
		return nil, err
	}
	signatures, err := identitydoc.Sign(key, d)
	if err != nil {
		return nil, err
	}

	pkcs7, err := identitydoc.PKCS7(certificate, d, signatures)
	return &agentpb.Identity{Signature: signatures.Document, Pkcs7: pkcs7}, err
}

// load returns a region's key and certificate in DER, and creates them on first use.
func (h *hostKeys) load(region string) (key, certificate []byte, err error) {
	if !safeRegionName.MatchString(region) {
		return nil, nil, fmt.Errorf("region %q is not a valid name for an identity key", region)
	}
	h.mu.Lock()
	defer h.mu.Unlock()

	path := filepath.Join(h.dir, "identity-"+region+".pem")
	data, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		data, err = h.create(path, region)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("instance identity key: %w", err)
	}

	keyBlock, rest := pem.Decode(data)
	certificateBlock, _ := pem.Decode(rest)
	if keyBlock == nil || certificateBlock == nil {
		return nil, nil, fmt.Errorf("instance identity key %s: expected a private key and a certificate in PEM format", path)
	}
	return keyBlock.Bytes, certificateBlock.Bytes, nil
}

// create generates a region's key and certificate, writes both to path as PEM, and returns the file's content.
func (h *hostKeys) create(path, region string) ([]byte, error) {
	key, certificate, err := identitydoc.NewKey(region, h.now())
	if err != nil {
		return nil, err
	}

	data := pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})
	data = append(data, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate})...)
	return data, writeSecret(path, data)
}
