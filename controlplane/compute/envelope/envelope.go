// Package envelope stores KMS keys as rows of the state, and encrypts with them. The kms service uses it to handle
// calls, and EC2 uses it to encrypt the data keys of volumes and snapshots.
//
// In the state, keys are sealed with the servers' keys (package seal), which are in no backup. A ciphertext identifies
// its key and the version of the key material, and can be decrypted only with the same encryption context.
package envelope

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/crypto/seal"
)

// EBSAlias names the default key of volumes.
const EBSAlias = "alias/aws/ebs"

// SecretsAlias names the default key of Secrets Manager.
const SecretsAlias = "alias/aws/secretsmanager"

// S3Alias names the default key of S3, which also encrypts the secret of each bucket.
const S3Alias = "alias/aws/s3"

// EFSAlias names the default key of file systems.
const EFSAlias = "alias/aws/elasticfilesystem"

// protects says what each managed key is for.
var protects = map[string]string{EBSAlias: "EBS volumes", SecretsAlias: "Secrets Manager data", S3Alias: "S3 objects", EFSAlias: "EFS filesystems"}

// A ciphertext begins with a format, the key's ID and the number of its key material.
const (
	format = 1
	header = 1 + 16 + 2
)

// NewKey creates a key for an account. The caller sets the fields that the user specifies.
func NewKey(tx *store.Tx, keys *seal.Keyring, k model.KMSKey) (*model.KMSKey, error) {
	if k.ID == "" {
		k.ID = NewKeyID()
	}
	k.Created = tx.Now()
	if err := Rotate(keys, &k, tx.Now(), false); err != nil {
		return nil, err
	}
	return &k, store.KMSKeys.Put(tx, &k)
}

// NewKeyID returns a random UUID (RFC 9562).
func NewKeyID() string {
	b := make([]byte, 16)
	_, _ = rand.Read(b)
	b[6], b[8] = b[6]&0x0f|0x40, b[8]&0x3f|0x80
	return uuid(b)
}

// uuid formats 16 bytes as a key ID.
func uuid(b []byte) string {
	h := hex.EncodeToString(b)
	return h[:8] + "-" + h[8:12] + "-" + h[12:16] + "-" + h[16:20] + "-" + h[20:]
}

// Rotate gives a key new material, which it encrypts with from now on. The caller must store the row.
func Rotate(keys *seal.Keyring, k *model.KMSKey, now time.Time, onDemand bool) error {
	secret := make([]byte, 32)
	_, _ = rand.Read(secret)
	sealed, err := keys.Seal(secret, place(k, len(k.Materials)))
	if err != nil {
		return err
	}
	k.Materials = append(k.Materials[:len(k.Materials):len(k.Materials)], model.KMSMaterial{Sealed: sealed, Made: now, OnDemand: onDemand})
	return nil
}

// place returns the location of a key material in the state, which package seal requires.
func place(k *model.KMSKey, number int) string { return fmt.Sprintf("kms-key/%s/%d", k.ID, number) }

// AliasID is the key of an alias' row.
func AliasID(account, region, name string) string { return store.Key(account, region, name) }

// Find resolves an account's key ID, key ARN, alias or alias ARN to a key. It returns nil if there is none.
func Find(r store.Reader, account, region, name string) *model.KMSKey {
	if rest, ok := strings.CutPrefix(name, arn.Of("kms", region, account, "")); ok {
		name = rest
		if id, ok := strings.CutPrefix(rest, "key/"); ok {
			name = id
		} else if !strings.HasPrefix(rest, "alias/") {
			return nil
		}
	}
	if strings.HasPrefix(name, "alias/") {
		a := store.KMSAliases.Get(r, AliasID(account, region, name))
		if a == nil {
			return nil
		}
		name = a.Key
	}
	k := store.KMSKeys.Get(r, name)
	if k == nil || !k.OwnedBy(account, region) {
		return nil
	}
	return k
}

// ByARN returns the key with an ARN, in any account.
func ByARN(r store.Reader, arn string) *model.KMSKey {
	_, id, _ := strings.Cut(arn, ":key/")
	return store.KMSKeys.Get(r, id)
}

// Managed returns an account's managed key for a service, and creates it on first use.
func Managed(tx *store.Tx, keys *seal.Keyring, owner model.Owned, alias string) (*model.KMSKey, error) {
	if k := Find(tx, owner.Account, owner.Region, alias); k != nil {
		return renewIfLost(tx, keys, k)
	}
	k, err := NewKey(tx, keys, model.KMSKey{
		Owned: owner, Managed: true, RotateDays: 365, Rotates: tx.Now(), Policy: DefaultPolicy(owner.Account),
		Description: "Default key that protects my " + protects[alias] + " when no other key is defined",
	})
	if err != nil {
		return nil, err
	}
	return k, store.KMSAliases.Put(tx, &model.KMSAlias{
		ID: AliasID(owner.Account, owner.Region, alias), Owned: owner, Name: alias, Key: k.ID, Created: tx.Now(), Updated: tx.Now(),
	})
}

// renewIfLost rotates a managed key whose newest material was lost with the servers' key file. Its owner cannot replace such a key.
func renewIfLost(tx *store.Tx, keys *seal.Keyring, k *model.KMSKey) (*model.KMSKey, error) {
	if _, err := open(keys, k, len(k.Materials)-1); !errors.Is(err, seal.ErrNoKey) {
		return k, nil
	}
	next := *k
	if err := Rotate(keys, &next, tx.Now(), false); err != nil {
		return nil, err
	}
	return &next, store.KMSKeys.Put(tx, &next)
}

// DefaultPolicy returns a key policy that delegates access control to the account's IAM policies.
func DefaultPolicy(account string) string {
	return `{
  "Version" : "2012-10-17",
  "Id" : "key-default-1",
  "Statement" : [ {
    "Sid" : "Enable IAM User Permissions",
    "Effect" : "Allow",
    "Principal" : {
      "AWS" : "` + arn.Root(account) + `"
    },
    "Action" : "kms:*",
    "Resource" : "*"
  } ]
}`
}

// Usable returns an error if a key cannot currently encrypt or decrypt.
func Usable(k *model.KMSKey) error {
	switch {
	case !k.Deletion.IsZero():
		return apierr.New("KMSInvalidStateException", "%s is pending deletion.", k.ARN())
	case k.Disabled:
		return apierr.New("DisabledException", "%s is disabled.", k.ARN())
	}
	return nil
}

// Encrypt encrypts a few bytes under a key.
func Encrypt(keys *seal.Keyring, k *model.KMSKey, plain []byte, context map[string]string) ([]byte, error) {
	if err := Usable(k); err != nil {
		return nil, err
	}
	number := len(k.Materials) - 1
	aead, err := open(keys, k, number)
	if err != nil {
		return nil, err
	}
	id, err := hex.DecodeString(strings.ReplaceAll(k.ID, "-", ""))
	if err != nil || len(id) != 16 {
		return nil, fmt.Errorf("the key %s has no UUID", k.ID)
	}
	head := binary.BigEndian.AppendUint16(append([]byte{format}, id...), uint16(number))
	return aead.Seal(head, nil, plain, bound(head, context)), nil
}

// Of returns the key that a ciphertext was encrypted under, or nil if that key does not exist.
func Of(r store.Reader, blob []byte) *model.KMSKey {
	if len(blob) < header || blob[0] != format {
		return nil
	}
	return store.KMSKeys.Get(r, uuid(blob[1:17]))
}

// ErrCiphertext means that a ciphertext was encrypted under another key or with another context, or was modified.
var ErrCiphertext = apierr.New("InvalidCiphertextException", "The ciphertext is not valid, or was encrypted with another encryption context.")

// Decrypt decrypts a ciphertext. The key and the context must be those that encrypted it.
func Decrypt(keys *seal.Keyring, k *model.KMSKey, blob []byte, context map[string]string) ([]byte, error) {
	if err := Usable(k); err != nil {
		return nil, err
	}
	return DecryptEvenIfDisabled(keys, k, blob, context)
}

// DecryptEvenIfDisabled is Decrypt for work that must go on while the key is disabled, such as a deletion or a restore.
func DecryptEvenIfDisabled(keys *seal.Keyring, k *model.KMSKey, blob []byte, context map[string]string) ([]byte, error) {
	if len(blob) < header || blob[0] != format {
		return nil, ErrCiphertext
	}
	number := int(binary.BigEndian.Uint16(blob[17:]))
	if number >= len(k.Materials) {
		return nil, ErrCiphertext
	}
	aead, err := open(keys, k, number)
	if err != nil {
		return nil, err
	}
	plain, err := aead.Open(nil, nil, blob[header:], bound(blob[:header], context))
	if err != nil {
		return nil, ErrCiphertext
	}
	return plain, nil
}

func open(keys *seal.Keyring, k *model.KMSKey, number int) (cipher.AEAD, error) {
	secret, err := keys.Open(k.Materials[number].Sealed, place(k, number))
	if err != nil {
		return nil, fmt.Errorf("the key %s: %w", k.ARN(), err)
	}
	block, err := aes.NewCipher(secret)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}

// bound returns a ciphertext's additional authenticated data: its header, and the context sorted by key.
func bound(head []byte, context map[string]string) []byte {
	text, _ := json.Marshal(context) // cannot fail for a map of strings; it sorts the keys
	if len(context) == 0 {
		text = nil
	}
	return append(head[:len(head):len(head)], text...)
}
