package logs

import (
	"crypto/cipher"
	"crypto/rand"
	"encoding/base64"
	"fmt"
	"maps"
	"slices"
	"strings"

	"golang.org/x/crypto/chacha20poly1305"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/logs"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// A group has one data key for each KMS key that was ever associated with it. An encrypted message is stored as the ID
// of its data key, followed by the nonce and the ciphertext in base64. The ID is random and never shown, so no plain
// message begins with it. The cipher is XChaCha20-Poly1305, whose random nonces are safe for any number of events.
// Data keys are decrypted for each call and never cached, so disabling a KMS key takes effect at once.

// maxDataKeys limits the different KMS keys in the life of a group.
const maxDataKeys = 100

func encryptionContext(g *model.LogGroup) map[string]string {
	return map[string]string{"aws:logs:arn": g.ARN()}
}

// requireKey returns an error unless a KMS operation is allowed for a group. As at AWS, the key's policy can allow it
// for the service. Otherwise the caller needs the permission.
func (a *api) requireKey(c *action.Call, g *model.LogGroup, key, operation string) error {
	for _, need := range kit.WithEncryptionContext(kit.UseKey(c, key, "logs", operation), encryptionContext(g)) {
		asService := need.With("aws:SourceAccount", g.Account).With("aws:SourceArn", g.ARN())
		asService.Keys = maps.Clone(asService.Keys)
		delete(asService.Keys, "kms:CallerAccount") // these two describe a user's request, not the service's own
		delete(asService.Keys, "kms:ViaService")
		if a.env.Access.KeyAllows(c, "logs."+g.Region+".amazonaws.com", asService) {
			continue
		}
		if err := a.env.Require(c, need); err != nil {
			return err
		}
	}
	return nil
}

// setKey makes a KMS key encrypt the future events of a group, which the caller then stores.
func (a *api) setKey(c *action.Call, g *model.LogGroup, key string) error {
	if !c.Knows(schema.LogGroupOptions) {
		return store.ErrUpgrading
	}
	k := envelope.Find(c, c.Account, c.Region, key)
	if k == nil || k.Managed || k.ARN() != key {
		return invalid("kmsKeyId must be the ARN of a customer managed key of this account and region, but is %q.", apierr.Clip(key))
	}
	for _, operation := range []string{"GenerateDataKey", "Decrypt"} {
		if err := a.requireKey(c, g, key, operation); err != nil {
			return err
		}
	}
	if err := envelope.Usable(k); err != nil {
		return invalid("The KMS key cannot be used: %s", apierr.From(err).Message)
	}
	g.KMSKey = key
	if g.DataKey() != nil {
		return nil
	}
	if len(g.DataKeys) >= maxDataKeys {
		return apierr.New("LimitExceededException", "A log group can use at most %d different KMS keys. Create a new log group.", maxDataKeys)
	}
	secret := make([]byte, chacha20poly1305.KeySize)
	_, _ = rand.Read(secret) // it never fails
	encrypted, err := envelope.Encrypt(a.writer.Keys, k, secret, encryptionContext(g))
	g.DataKeys = append(slices.Clone(g.DataKeys), model.LogDataKey{ID: rand.Text(), KMSKey: key, Encrypted: encrypted})
	return err
}

// groupForKey returns the group that AssociateKmsKey or DisassociateKmsKey names.
func groupForKey(c *action.Call, name, identifier *string) (*model.LogGroup, error) {
	switch {
	case (name == nil) == (identifier == nil):
		return nil, invalid("Specify either logGroupName or resourceIdentifier.")
	case strings.Contains(ptr.Val(identifier), ":query-result:"):
		return nil, invalid("Logs Insights is not supported, so query results cannot have a KMS key.")
	}
	return groupNamed(c, name, identifier)
}

func (a *api) associateKey(c *action.Call, in *logs.AssociateKmsKeyRequest) (*logs.AssociateKmsKeyResult, error) {
	g, err := groupForKey(c, in.LogGroupName, in.ResourceIdentifier)
	if err != nil {
		return nil, err
	}
	if err := a.setKey(c, g, *in.KmsKeyId); err != nil {
		return nil, err
	}
	return nil, store.LogGroups.Put(c.Tx, g)
}

// disassociateKey stops encrypting new events. Earlier events still need their key.
func disassociateKey(c *action.Call, in *logs.DisassociateKmsKeyRequest) (*logs.DisassociateKmsKeyResult, error) {
	g, err := groupForKey(c, in.LogGroupName, in.ResourceIdentifier)
	if err != nil {
		return nil, err
	}
	g.KMSKey = ""
	return nil, store.LogGroups.Put(c.Tx, g)
}

// cipherOf decrypts a data key. It fails if the KMS key is disabled or deleted.
func (w *Writer) cipherOf(r store.Reader, g *model.LogGroup, key *model.LogDataKey) (cipher.AEAD, error) {
	k := envelope.Of(r, key.Encrypted)
	if k == nil {
		return nil, apierr.New("AccessDeniedException", "The log group's KMS key %s was deleted.", key.KMSKey)
	}
	if err := envelope.Usable(k); err != nil {
		return nil, apierr.New("AccessDeniedException", "The log group's KMS key cannot be used: %s", apierr.From(err).Message)
	}
	secret, err := envelope.Decrypt(w.Keys, k, key.Encrypted, encryptionContext(g))
	if err != nil {
		return nil, err
	}
	return chacha20poly1305.NewX(secret)
}

// encrypt returns events as they are stored. It does not change its argument.
func (w *Writer) encrypt(r store.Reader, g *model.LogGroup, events []model.LogEvent) ([]model.LogEvent, error) {
	key := g.DataKey()
	if key == nil {
		return events, nil
	}
	aead, err := w.cipherOf(r, g, key)
	if err != nil {
		return nil, err
	}
	return kit.Map(events, func(e model.LogEvent) model.LogEvent {
		nonce := make([]byte, aead.NonceSize())
		_, _ = rand.Read(nonce) // it never fails
		e.Message = key.ID + base64.RawStdEncoding.EncodeToString(aead.Seal(nonce, nonce, []byte(e.Message), []byte(e.Stream+e.ID)))
		return e
	}), nil
}

// decrypter returns a function that gives the plain message of a stored event. It checks the caller's permission on
// each KMS key when the first event needs that key.
func (a *api) decrypter(c *action.Call, g *model.LogGroup) func(model.LogEvent) (string, error) {
	ciphers := make([]cipher.AEAD, len(g.DataKeys))
	return func(e model.LogEvent) (_ string, err error) {
		i := slices.IndexFunc(g.DataKeys, func(key model.LogDataKey) bool { return strings.HasPrefix(e.Message, key.ID) })
		if i < 0 {
			return e.Message, nil
		}
		key := &g.DataKeys[i]
		if ciphers[i] == nil {
			if err := a.requireKey(c, g, key.KMSKey, "Decrypt"); err != nil {
				return "", err
			}
			if ciphers[i], err = a.writer.cipherOf(c, g, key); err != nil {
				return "", err
			}
		}
		const n = chacha20poly1305.NonceSizeX
		if sealed, err := base64.RawStdEncoding.DecodeString(e.Message[len(key.ID):]); err == nil && len(sealed) >= n {
			if plain, err := ciphers[i].Open(nil, sealed[:n], sealed[n:], []byte(e.Stream+e.ID)); err == nil {
				return string(plain), nil
			}
		}
		return "", fmt.Errorf("log event %s of %s is damaged and cannot be decrypted", e.ID, g.ARN())
	}
}
