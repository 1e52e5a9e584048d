package kms

import (
	"cmp"
	"crypto/rand"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/kms"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const symmetric = kms.EncryptionAlgorithmSpecSYMMETRICDEFAULT

func checkAlgorithm(all ...*string) error {
	for _, a := range all {
		if a != nil && *a != symmetric {
			return apierr.New("InvalidKeyUsageException", "The encryption algorithm %s is not compatible with symmetric keys. Use %s.", *a, symmetric)
		}
	}
	return nil
}

func checkRecipient(r *kms.RecipientInfo) error {
	if r != nil {
		return apierr.New("UnsupportedOperationException", "Recipient is not supported because enclaves are not available.")
	}
	return nil
}

func (a *API) encrypt(c *action.Call, in *kms.EncryptRequest) (*kms.EncryptResponse, error) {
	if err := checkAlgorithm(in.EncryptionAlgorithm); err != nil {
		return nil, err
	}
	keyARN, blob, err := a.encrypted(c, in.KeyId, in.Plaintext, in.EncryptionContext)
	return &kms.EncryptResponse{CiphertextBlob: blob, KeyId: &keyARN, EncryptionAlgorithm: new(symmetric)}, err
}

// encrypted encrypts data under the key that a request names.
func (a *API) encrypted(c *action.Call, keyID *string, plain []byte, context map[string]string) (keyARN string, blob []byte, err error) {
	k, err := key(c, keyID)
	if err != nil {
		return "", nil, err
	}
	if blob, err = envelope.Encrypt(a.keys, k, plain, context); err != nil {
		return "", nil, unsealed(err)
	}
	return k.ARN(), blob, nil
}

// opened decrypts a ciphertext blob. If keyID is set, the blob must be encrypted under that key.
func (a *API) opened(c *action.Call, blob []byte, keyID *string, context map[string]string) (*model.KMSKey, []byte, error) {
	k := envelope.Of(c, blob)
	if k == nil || !k.OwnedBy(c.Account, c.Region) {
		return nil, nil, envelope.ErrCiphertext
	}
	if keyID != nil {
		want, err := key(c, keyID)
		if err != nil {
			return nil, nil, err
		}
		if want.ID != k.ID {
			return nil, nil, apierr.New("IncorrectKeyException", "The key ID in the request does not identify a CMK that can perform this operation.")
		}
	}
	plain, err := envelope.Decrypt(a.keys, k, blob, context)
	if err != nil {
		return nil, nil, unsealed(err)
	}
	return k, plain, nil
}

func (a *API) decrypt(c *action.Call, in *kms.DecryptRequest) (*kms.DecryptResponse, error) {
	if err := cmp.Or(checkAlgorithm(in.EncryptionAlgorithm), checkRecipient(in.Recipient)); err != nil {
		return nil, err
	}
	k, plain, err := a.opened(c, in.CiphertextBlob, in.KeyId, in.EncryptionContext)
	if err != nil {
		return nil, err
	}
	return &kms.DecryptResponse{KeyId: new(k.ARN()), Plaintext: plain, EncryptionAlgorithm: new(symmetric)}, nil
}

func (a *API) reEncrypt(c *action.Call, in *kms.ReEncryptRequest) (*kms.ReEncryptResponse, error) {
	if err := checkAlgorithm(in.SourceEncryptionAlgorithm, in.DestinationEncryptionAlgorithm); err != nil {
		return nil, err
	}
	to, err := key(c, in.DestinationKeyId)
	if err != nil {
		return nil, err
	}
	from, plain, err := a.opened(c, in.CiphertextBlob, in.SourceKeyId, in.SourceEncryptionContext)
	if err != nil {
		return nil, err
	}
	blob, err := envelope.Encrypt(a.keys, to, plain, in.DestinationEncryptionContext)
	if err != nil {
		return nil, unsealed(err)
	}
	return &kms.ReEncryptResponse{
		CiphertextBlob: blob, SourceKeyId: new(from.ARN()), KeyId: new(to.ARN()), SourceEncryptionAlgorithm: new(symmetric), DestinationEncryptionAlgorithm: new(symmetric),
	}, nil
}

// dataKey generates a data key of the requested size, and encrypts it.
func (a *API) dataKey(c *action.Call, keyID, spec *string, size *int64, context map[string]string) (keyARN string, plain, blob []byte, err error) {
	n := ptr.Val(size)
	switch {
	case (spec == nil) == (size == nil):
		return "", nil, nil, invalid("Please specify either number of bytes or key spec.")
	case ptr.Val(spec) == kms.DataKeySpecAES256:
		n = 32
	case ptr.Val(spec) == kms.DataKeySpecAES128:
		n = 16
	}
	plain = make([]byte, n)
	_, _ = rand.Read(plain)
	keyARN, blob, err = a.encrypted(c, keyID, plain, context)
	return keyARN, plain, blob, err
}

func (a *API) generateDataKey(c *action.Call, in *kms.GenerateDataKeyRequest) (*kms.GenerateDataKeyResponse, error) {
	if err := checkRecipient(in.Recipient); err != nil {
		return nil, err
	}
	keyARN, plain, blob, err := a.dataKey(c, in.KeyId, in.KeySpec, in.NumberOfBytes, in.EncryptionContext)
	return &kms.GenerateDataKeyResponse{KeyId: &keyARN, Plaintext: plain, CiphertextBlob: blob}, err
}

func (a *API) generateDataKeyWithoutPlaintext(c *action.Call, in *kms.GenerateDataKeyWithoutPlaintextRequest) (*kms.GenerateDataKeyWithoutPlaintextResponse, error) {
	keyARN, _, blob, err := a.dataKey(c, in.KeyId, in.KeySpec, in.NumberOfBytes, in.EncryptionContext)
	return &kms.GenerateDataKeyWithoutPlaintextResponse{KeyId: &keyARN, CiphertextBlob: blob}, err
}

func (a *API) generateRandom(_ *action.Call, in *kms.GenerateRandomRequest) (*kms.GenerateRandomResponse, error) {
	if err := checkRecipient(in.Recipient); err != nil {
		return nil, err
	}
	switch {
	case in.CustomKeyStoreId != nil:
		return nil, apierr.New("UnsupportedOperationException", "Custom key stores are not supported.")
	case in.NumberOfBytes == nil:
		return nil, invalid("NumberOfBytes is required.")
	}
	plain := make([]byte, *in.NumberOfBytes)
	_, _ = rand.Read(plain)
	return &kms.GenerateRandomResponse{Plaintext: plain}, nil
}
