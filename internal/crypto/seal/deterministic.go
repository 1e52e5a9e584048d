package seal

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"sync"
)

// same seals by a nonce that follows from what is sealed.
type same struct {
	aead   cipher.AEAD
	nonces []byte // key of the digests that are nonces
}

var sames sync.Map // of *same by the ids of keys

func (k *key) same() (*same, error) {
	if s, ok := sames.Load(k.id); ok {
		return s.(*same), nil
	}
	block, err := aes.NewCipher(k.secret[:])
	if err != nil {
		return nil, err
	}
	aead, err := cipher.NewGCM(block)
	if err != nil {
		return nil, err
	}
	mac := hmac.New(sha256.New, k.secret[:])
	_, _ = mac.Write([]byte("mica: key of nonces")) // hashes do not fail
	s, _ := sames.LoadOrStore(k.id, &same{aead, mac.Sum(nil)})
	return s.(*same), nil
}

// SealSame is Seal, but makes the same of one secret in one place each time, as long as the key does not change. It tells
// who sees two sealed secrets of a place whether they are equal, and nothing else. Open opens both.
func (r *Keyring) SealSame(secret []byte, place string) ([]byte, error) {
	k, err := r.sealing()
	if err != nil {
		return nil, err
	}
	s, err := k.same()
	if err != nil {
		return nil, err
	}
	mac := hmac.New(sha256.New, s.nonces)
	_, _ = mac.Write(binary.BigEndian.AppendUint64(nil, uint64(len(place))))
	_, _ = mac.Write([]byte(place))
	_, _ = mac.Write(secret)
	nonce := mac.Sum(nil)[:s.aead.NonceSize()]
	out := make([]byte, 0, overhead+len(nonce)+len(secret)+s.aead.Overhead())
	out = append(append(append(out, format), k.id[:]...), nonce...)
	return s.aead.Seal(out, nonce, secret, []byte(place)), nil
}
