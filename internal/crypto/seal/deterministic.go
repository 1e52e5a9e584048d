package seal

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"sync"
)

// same encrypts with a nonce that is derived from the plaintext.
type same struct {
	aead   cipher.AEAD
	nonces []byte // the HMAC key that derives nonces
}

var sames sync.Map // *same by key ID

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

// SealSame is a deterministic Seal: the same secret, place and key always give the same result. It reveals only whether
// two sealed secrets of one place are equal. Open decrypts the results of both functions.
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
