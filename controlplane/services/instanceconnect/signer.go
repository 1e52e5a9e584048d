package instanceconnect

import (
	"crypto"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// signerLife is how long a signer's certificate is valid. The signer is replaced after half of that time.
const signerLife = 24 * time.Hour

// Signer signs keys in the format that the ec2-instance-connect package verifies in guests.
type Signer struct {
	Authority *pki.Authority
	Domain    string // that guests find in services/domain

	mu      sync.Mutex
	regions map[string]*signing
}

// signing is a region's signer, with what it has signed.
type signing struct {
	*pki.Voucher
	key    *rsa.PrivateKey
	blocks map[string]string
}

// ForGuest is what a guest reads below managed-ssh-keys.
type ForGuest struct {
	Keys    map[string]string // by user
	Chain   []byte            // of the signer
	Staples map[string][]byte // by the certificate's SHA-1
}

// ForGuest returns the keys that are currently valid for an instance.
func (s *Signer) ForGuest(r store.Reader, i *model.Instance, now time.Time) (*ForGuest, error) {
	out := &ForGuest{Keys: map[string]string{}}
	var by *signing
	for k := range store.ConnectKeysByInstance.All(r, i.ID) {
		if k.User == "" || !now.Before(k.Ends) {
			continue
		}
		if by == nil {
			var err error
			if by, err = s.signing(i.Region); err != nil {
				return nil, err
			}
			out.Chain, out.Staples = by.Chain, map[string][]byte{by.Print: by.Staple}
		}
		block, err := s.block(by, k)
		if err != nil {
			return nil, err
		}
		out.Keys[k.User] += block
	}
	return out, nil
}

func (s *Signer) signing(region string) (*signing, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if x := s.regions[region]; x != nil && time.Until(x.Leaf.NotAfter) > signerLife/2 {
		return x, nil
	}
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		return nil, err
	}
	v, err := s.Authority.Vouch("managed-ssh-signer."+region+"."+s.Domain, &key.PublicKey, signerLife)
	if err != nil {
		return nil, err
	}
	if s.regions == nil {
		s.regions = map[string]*signing{}
	}
	s.regions[region] = &signing{v, key, map[string]string{}}
	return s.regions[region], nil
}

// mostBlocks is the maximum number of cached signed keys.
const mostBlocks = 1000

// block returns a key with its sender, in comments for sshd, and a signature over both.
func (s *Signer) block(by *signing, k *model.ConnectKey) (string, error) {
	said := fmt.Sprintf("#Timestamp=%d\n#Instance=%s\n#Caller=%s\n#Request=%s\n%s\n", k.Ends.Unix(), k.Instance, k.By, k.Request, k.Line)
	s.mu.Lock()
	defer s.mu.Unlock()
	if b, ok := by.blocks[said]; ok {
		return b, nil
	}
	sum := sha256.Sum256([]byte(said))
	sig, err := rsa.SignPSS(rand.Reader, by.key, crypto.SHA256, sum[:], &rsa.PSSOptions{SaltLength: 32, Hash: crypto.SHA256})
	if err != nil {
		return "", err
	}
	if len(by.blocks) >= mostBlocks {
		clear(by.blocks)
	}
	by.blocks[said] = said + base64.StdEncoding.EncodeToString(sig) + "\n\n"
	return by.blocks[said], nil
}
