package envelope

import (
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/seal"
)

// A volume and the snapshots that share blocks with it have one data key. The blocks are sealed with that, and the
// passphrase of the volume's file on its host is derived from it.

// ebsContext is the encryption context of volumes' data keys, so that no other use of the KMS key can decrypt them.
var ebsContext = map[string]string{"mica:service": "ebs"}

// NewDataKey returns a new data key for volumes, encrypted under a KMS key.
func NewDataKey(keys *seal.Keyring, k *model.KMSKey) ([]byte, error) {
	secret := make([]byte, 32)
	_, _ = rand.Read(secret)
	return Encrypt(keys, k, secret, ebsContext)
}

// EncryptDataKey encrypts a data key that already exists.
func EncryptDataKey(keys *seal.Keyring, k *model.KMSKey, secret []byte) ([]byte, error) {
	return Encrypt(keys, k, secret, ebsContext)
}

// DataKey decrypts a volume's data key.
func DataKey(r store.Reader, keys *seal.Keyring, encrypted []byte) ([]byte, error) {
	k := Of(r, encrypted)
	if k == nil {
		return nil, ErrKeyGone
	}
	return Decrypt(keys, k, encrypted, ebsContext)
}

// DataKeyToRemove is DataKey for callers that delete encrypted data. It also works while the KMS key is disabled.
func DataKeyToRemove(r store.Reader, keys *seal.Keyring, encrypted []byte) ([]byte, error) {
	k := Of(r, encrypted)
	if k == nil {
		return nil, ErrKeyGone
	}
	return DecryptEvenIfDisabled(keys, k, encrypted, ebsContext)
}

// ErrKeyGone means that the data is permanently unreadable.
var ErrKeyGone = errors.New("the KMS key that encrypts the data was deleted")

// Passphrase derives the passphrase of a volume's file from its data key.
func Passphrase(dataKey []byte, volume string) (string, error) {
	b, err := hkdf.Key(sha256.New, dataKey, nil, "luks/"+volume, 32)
	if err != nil {
		return "", fmt.Errorf("the passphrase of %s: %w", volume, err)
	}
	return hex.EncodeToString(b), nil
}
