// Package envelope has the keys of KMS as rows of the state, and encrypts under them. The service kms answers
// calls with it, and EC2 has the data keys of volumes and snapshots encrypted by it.
//
// Keys lie in the state sealed by the servers' keys (package seal), which are in no backup. What a key has
// encrypted names the key and which of its materials it was, and opens with the same encryption context alone.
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

// EBSAlias names the key that volumes are encrypted under unless another is asked for.
const EBSAlias = "alias/aws/ebs"

// SecretsAlias names the default key of Secrets Manager.
const SecretsAlias = "alias/aws/secretsmanager"

// S3Alias names the default key of S3, which also encrypts the secret of each bucket.
const S3Alias = "alias/aws/s3"

// EFSAlias names the default key of file systems.
const EFSAlias = "alias/aws/elasticfilesystem"

// protects says what each managed key is for.
var protects = map[string]string{EBSAlias: "EBS volumes", SecretsAlias: "Secrets Manager data", S3Alias: "S3 objects", EFSAlias: "EFS filesystems"}

// What a key has encrypted begins with a format, the key's id and the number of its material.
const (
	format = 1
	header = 1 + 16 + 2
)

// NewKey makes a key of an account. The caller has filled in what its user says of it.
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

// uuid writes 16 bytes as the id of a key.
func uuid(b []byte) string {
	h := hex.EncodeToString(b)
	return h[:8] + "-" + h[8:12] + "-" + h[12:16] + "-" + h[16:20] + "-" + h[20:]
}

// Rotate gives a key new material, by which it encrypts from now on. The caller puts the row.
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

// place is where a material is kept, as package seal wants to know it.
func place(k *model.KMSKey, number int) string { return fmt.Sprintf("kms-key/%s/%d", k.ID, number) }

// AliasID is the key of an alias' row.
func AliasID(account, region, name string) string { return store.Key(account, region, name) }

// Find returns the key that an account means by an id, an ARN, or an alias or its ARN. It is nil if there is none.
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

// ByARN returns the key that a row names, whoever's it is.
func ByARN(r store.Reader, arn string) *model.KMSKey {
	_, id, _ := strings.Cut(arn, ":key/")
	return store.KMSKeys.Get(r, id)
}

// Managed returns the key that the cloud has made for a service of the account, and makes it if it is the first time.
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

// DefaultPolicy leaves it to the account's IAM who may use a key.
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

// Usable returns an error if a key encrypts and decrypts nothing now.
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

// Of returns the key that something was encrypted under, nil if there is none.
func Of(r store.Reader, blob []byte) *model.KMSKey {
	if len(blob) < header || blob[0] != format {
		return nil
	}
	return store.KMSKeys.Get(r, uuid(blob[1:17]))
}

// ErrCiphertext says that something was not encrypted under the key, or with another context, or was changed.
var ErrCiphertext = apierr.New("InvalidCiphertextException", "The ciphertext is not valid, or was encrypted with another encryption context.")

// Decrypt returns what was encrypted under a key with the same context.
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

// bound is what is authenticated with a ciphertext: its head, and the context in the order of its keys.
func bound(head []byte, context map[string]string) []byte {
	text, _ := json.Marshal(context) // of a map of strings; it sorts them
	if len(context) == 0 {
		text = nil
	}
	return append(head[:len(head):len(head)], text...)
}
