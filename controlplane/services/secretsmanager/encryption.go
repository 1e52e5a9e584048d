package secretsmanager

import (
	"cmp"
	"errors"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

// findKey returns the KMS key that a secret of an owner names, or nil. An ARN can name another account's key.
func findKey(r store.Reader, owner model.Owned, name string) *model.KMSKey {
	if a, ok := arn.Parse(name); ok {
		owner.Account = a.Account
	}
	return envelope.Find(r, owner.Account, owner.Region, cmp.Or(name, envelope.SecretsAlias))
}

// keyOf returns the key for a secret's new versions. It creates the account's default key on first use.
func (a *api) keyOf(c *action.Call, s *model.Secret) (*model.KMSKey, error) {
	if s.Key == "" || strings.TrimPrefix(s.Key, s.ARNOf("kms", "")) == envelope.SecretsAlias {
		return envelope.Managed(c.Tx, a.env.Keys, s.Owned, envelope.SecretsAlias)
	}
	k := findKey(c, s.Owned, s.Key)
	if k == nil || (k.Managed && k.ID != ptr.Val(findKey(c, s.Owned, "")).ID) {
		return nil, apierr.New("EncryptionFailure", "The KMS key %s does not exist in this region, or belongs to another service.", apierr.Clip(s.Key))
	}
	return k, checkUsable("EncryptionFailure", k)
}

func checkUsable(code string, k *model.KMSKey) error {
	if err := envelope.Usable(k); err != nil {
		return apierr.New(code, "The KMS key cannot be used: %s", apierr.From(err).Message)
	}
	return nil
}

// encryptionContext binds a ciphertext to its version. Key policies can use the names, which are AWS's.
func encryptionContext(v *model.SecretVersion) map[string]string {
	return map[string]string{"SecretARN": v.Secret, "SecretVersionId": v.Version}
}

// useKey returns the permissions for KMS operations on a version.
func useKey(c *action.Call, k *model.KMSKey, v *model.SecretVersion, operations ...string) []wire.Resource {
	out := kit.WithEncryptionContext(kit.UseKey(c, k.ARN(), service, operations...), encryptionContext(v))
	for i := range out {
		out[i].Owner = k.Account // so that the key policy also applies to another account's root
	}
	return out
}

func (a *api) requireKey(c *action.Call, k *model.KMSKey, v *model.SecretVersion, operation string) error {
	if k.Managed && k.Account != c.Account {
		return apierr.New("InvalidRequestException",
			"Another account cannot use a secret that is encrypted with the default KMS key. The secret's owner must choose a customer managed key.")
	}
	return a.env.Require(c, useKey(c, k, v, operation)...)
}

// storeEncrypted stores a version with a value that is encrypted with the secret's key.
func (a *api) storeEncrypted(c *action.Call, s *model.Secret, v *model.SecretVersion, plain []byte) error {
	k, err := a.keyOf(c, s)
	if err != nil {
		return err
	}
	if err := a.requireKey(c, k, v, "GenerateDataKey"); err != nil { // AWS uses a data key, and policies are written for that
		return err
	}
	if v.Ciphertext, err = envelope.Encrypt(a.env.Keys, k, plain, encryptionContext(v)); err != nil {
		return err
	}
	return store.SecretVersions.Put(c.Tx, v)
}

func (a *api) decrypt(c *action.Call, v *model.SecretVersion) ([]byte, error) {
	k := envelope.Of(c, v.Ciphertext)
	if k == nil {
		return nil, apierr.New("DecryptionFailure", "The version %s cannot be decrypted because its KMS key was deleted.", v.Version)
	}
	if err := cmp.Or(a.requireKey(c, k, v, "Decrypt"), checkUsable("DecryptionFailure", k)); err != nil {
		return nil, err
	}
	return envelope.Decrypt(a.env.Keys, k, v.Ciphertext, encryptionContext(v))
}

// reencrypt moves the versions with AWS's three labels to a secret's new key. As at AWS, a version that the caller cannot
// decrypt keeps its key. Otherwise a secret could never be used again after its key was deleted.
func (a *api) reencrypt(c *action.Call, s *model.Secret) error {
	if _, err := a.keyOf(c, s); err != nil {
		return err
	}
	for _, stage := range []string{current, previous, pending} {
		v := versionOf(c, s, s.Stages[stage])
		if v == nil {
			continue
		}
		plain, err := a.decrypt(c, v)
		if _, refused := errors.AsType[*apierr.Error](err); refused {
			continue
		}
		if err == nil {
			err = a.storeEncrypted(c, s, new(*v), plain)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// keyIDs returns a version's key as ListSecretVersionIds shows it.
func keyIDs(r store.Reader, v *model.SecretVersion) []string {
	switch k := envelope.Of(r, v.Ciphertext); {
	case k == nil:
		return nil
	case k.Managed:
		return []string{"DefaultEncryptionKey"}
	default:
		return []string{k.ARN()}
	}
}
