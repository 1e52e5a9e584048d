package ssm

import (
	"crypto/sha256"
	"encoding/base64"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// defaultKey is AWS's name for the key of a SecureString without a KeyId. Here it stands for the servers' keys, which
// seal every value in the state.
const defaultKey = "alias/aws/ssm"

func isDefaultKey(id string) bool {
	return id == "" || id == defaultKey || strings.HasSuffix(id, ":"+defaultKey)
}

// keyIDOf returns the KeyId of a version as responses show it. It is empty unless the version is a SecureString.
func keyIDOf(p *model.Parameter, v *model.ParameterVersion) string {
	if v.KeyID == "" && p.TypeOf(v) == ssm.ParameterTypeSecureString {
		return defaultKey
	}
	return v.KeyID
}

// encryptionContext binds a ciphertext to its parameter, in the same way as at AWS.
func encryptionContext(c *action.Call, name string) map[string]string {
	return map[string]string{"PARAMETER_ARN": parameterARN(c.Account, c.Region, name)}
}

// useKey returns the permission for a KMS operation on the value of a parameter.
func useKey(c *action.Call, key, name, operation string) []wire.Resource {
	return kit.WithEncryptionContext(kit.UseKey(c, key, "ssm", operation), encryptionContext(c, name))
}

// encrypt replaces the value of a new version with its ciphertext, if the request names a customer managed key.
// The front end has checked the caller's permission on that key.
func (a *API) encrypt(c *action.Call, p *model.Parameter, v *model.ParameterVersion, keyID string) (err error) {
	v.KeyID = keyID
	if isDefaultKey(keyID) {
		return nil
	}
	if !c.Knows(schema.ParameterKeys) {
		return store.ErrUpgrading
	}
	k := envelope.Find(c, c.Account, c.Region, keyID)
	if k == nil || k.Managed {
		return apierr.New("InvalidKeyId", "The key %s is not a customer managed key of this account and region.", apierr.Clip(keyID))
	}
	if err := checkUsable(k); err != nil {
		return err
	}
	v.Ciphertext, err = envelope.Encrypt(a.env.Keys, k, []byte(v.Value), encryptionContext(c, p.Name))
	v.Value = ""
	return err
}

func checkUsable(k *model.KMSKey) error {
	if err := envelope.Usable(k); err != nil {
		return apierr.New("InvalidKeyId", "The KMS key cannot be used: %s", apierr.From(err).Message)
	}
	return nil
}

// valueOf returns the value of a version. Without decryption, a SecureString gives its ciphertext, or a placeholder
// if it has the default key. Decryption with a customer managed key needs kms:Decrypt.
func (a *API) valueOf(c *action.Call, p *model.Parameter, v *model.ParameterVersion, decrypt bool) (string, error) {
	switch {
	case len(v.Ciphertext) > 0 && decrypt:
		return a.decrypt(c, p, v)
	case len(v.Ciphertext) > 0:
		return base64.StdEncoding.EncodeToString(v.Ciphertext), nil
	case p.TypeOf(v) == ssm.ParameterTypeSecureString && !decrypt:
		sum := sha256.Sum256([]byte(store.Key(parameterARN(p.Account, p.Region, p.Name), strconv.Itoa(v.Number))))
		return "sealed:" + base64.StdEncoding.EncodeToString(sum[:]), nil
	}
	return v.Value, nil
}

func (a *API) decrypt(c *action.Call, p *model.Parameter, v *model.ParameterVersion) (string, error) {
	k := envelope.Of(c, v.Ciphertext) // not by KeyID, which may be an alias that now names another key
	if k == nil {
		return "", apierr.New("InvalidKeyId", "Version %d of %s cannot be decrypted because its KMS key was deleted.", v.Number, p.Name)
	}
	if err := a.env.Require(c, useKey(c, k.ID, p.Name, "Decrypt")...); err != nil {
		return "", err
	}
	if err := checkUsable(k); err != nil {
		return "", err
	}
	plain, err := envelope.Decrypt(a.env.Keys, k, v.Ciphertext, encryptionContext(c, p.Name))
	return string(plain), err
}
