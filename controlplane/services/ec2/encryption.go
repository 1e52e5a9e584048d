package ec2

import (
	"cmp"
	"errors"
	"net/http"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/crypto/seal"
)

func (a *API) registerEncryption(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "GetEbsEncryptionByDefault"}, func(c *action.Call, _ *gen.GetEbsEncryptionByDefaultRequest) (*gen.GetEbsEncryptionByDefaultResult, error) {
		return &gen.GetEbsEncryptionByDefaultResult{EbsEncryptionByDefault: new(ebsDefaults(c).Encrypted)}, nil
	})
	wire.Handle(r, wire.Spec{Name: "EnableEbsEncryptionByDefault", Resource: "account", Mutates: true}, func(c *action.Call, _ *gen.EnableEbsEncryptionByDefaultRequest) (*gen.EnableEbsEncryptionByDefaultResult, error) {
		return &gen.EnableEbsEncryptionByDefaultResult{EbsEncryptionByDefault: new(true)}, changeEBSDefaults(c, func(d *model.EBSDefaults) { d.Encrypted = true })
	})
	wire.Handle(r, wire.Spec{Name: "DisableEbsEncryptionByDefault", Resource: "account", Mutates: true}, func(c *action.Call, _ *gen.DisableEbsEncryptionByDefaultRequest) (*gen.DisableEbsEncryptionByDefaultResult, error) {
		return &gen.DisableEbsEncryptionByDefaultResult{EbsEncryptionByDefault: new(false)}, changeEBSDefaults(c, func(d *model.EBSDefaults) { d.Encrypted = false })
	})
	wire.Handle(r, wire.Spec{Name: "GetEbsDefaultKmsKeyId"}, func(c *action.Call, _ *gen.GetEbsDefaultKmsKeyIdRequest) (*gen.GetEbsDefaultKmsKeyIdResult, error) {
		return &gen.GetEbsDefaultKmsKeyIdResult{KmsKeyId: new(cmp.Or(ebsDefaults(c).KMSKey, envelope.EBSAlias))}, nil
	})
	wire.Handle(r, wire.Spec{Name: "ModifyEbsDefaultKmsKeyId", Resource: "account", Mutates: true}, a.modifyDefaultKey)
	wire.Handle(r, wire.Spec{Name: "ResetEbsDefaultKmsKeyId", Resource: "account", Mutates: true}, func(c *action.Call, _ *gen.ResetEbsDefaultKmsKeyIdRequest) (*gen.ResetEbsDefaultKmsKeyIdResult, error) {
		return &gen.ResetEbsDefaultKmsKeyIdResult{KmsKeyId: new(envelope.EBSAlias)}, changeEBSDefaults(c, func(d *model.EBSDefaults) { d.KMSKey = "" })
	})
}

func (a *API) modifyDefaultKey(c *action.Call, in *gen.ModifyEbsDefaultKmsKeyIdRequest) (*gen.ModifyEbsDefaultKmsKeyIdResult, error) {
	if in.KmsKeyId == nil {
		return nil, resource.MissingParameter("kmsKeyId")
	}
	arn := ""
	if *in.KmsKeyId != envelope.EBSAlias {
		k, err := namedKey(c, *in.KmsKeyId)
		if err != nil {
			return nil, err
		}
		arn = k.ARN()
	}
	return &gen.ModifyEbsDefaultKmsKeyIdResult{KmsKeyId: new(cmp.Or(arn, envelope.EBSAlias))}, changeEBSDefaults(c, func(d *model.EBSDefaults) { d.KMSKey = arn })
}

// ebsDefaults returns the caller's defaults for new volumes in the region.
func ebsDefaults(c *action.Call) model.EBSDefaults {
	return callersAccount(c).EBS[c.Region]
}

// callersAccount returns a copy of the caller's account, to change a setting in.
func callersAccount(c *action.Call) model.Account {
	if account := store.Accounts.Get(c, c.Account); account != nil {
		return *account
	}
	return model.Account{ID: c.Account, Created: c.Now()}
}

func changeEBSDefaults(c *action.Call, change func(*model.EBSDefaults)) error {
	if !c.Knows(schema.Encryption) {
		return store.ErrUpgrading
	}
	next := callersAccount(c)
	d := next.EBS[c.Region]
	change(&d)
	next.EBS = withRegion(next.EBS, c.Region, d)
	return store.Accounts.Put(c.Tx, &next)
}

// encryption has a request's encryption parameters for a new volume or snapshot.
type encryption struct {
	on  bool
	key string // an id, an ARN or an alias; empty: the default
}

func encryptionOf(on *bool, key *string) encryption { return encryption{ptr.Val(on), ptr.Val(key)} }

// checkEncryption refuses a KMS key in a request that does not enable encryption.
func checkEncryption(on *bool, key *string) error {
	if ptr.Val(key) != "" && !ptr.Val(on) {
		return apierr.New("InvalidParameterDependency", "The parameter KmsKeyId requires the parameter Encrypted to be set.")
	}
	return nil
}

// encrypts reports whether a new volume or snapshot must be encrypted. from is its source snapshot, or nil.
func (e encryption) encrypts(c *action.Call, from *model.Snapshot) bool {
	return e.on || (from != nil && from.KMSKey != "") || ebsDefaults(c).Encrypted
}

// under returns the KMS key for a new volume or snapshot, or nil if it is not encrypted. A resource created from an
// encrypted snapshot inherits the snapshot's key unless the request names another. A copy of a snapshot does not
// inherit the key.
func (a *API) under(c *action.Call, e encryption, from *model.Snapshot, copied bool) (*model.KMSKey, error) {
	switch {
	case !e.encrypts(c, from):
		return nil, nil
	case !c.Knows(schema.Encryption):
		return nil, store.ErrUpgrading
	case e.key != "" && e.key != envelope.EBSAlias:
		return namedKey(c, e.key)
	case e.key == "" && from != nil && from.KMSKey != "" && !copied:
		return keyOf(c, from.KMSKey)
	case e.key == "" && ebsDefaults(c).KMSKey != "":
		return keyOf(c, ebsDefaults(c).KMSKey)
	}
	k, err := envelope.Managed(c.Tx, a.env.Keys, c.Owner(), envelope.EBSAlias)
	return k, noSecrets(err)
}

// dataKey returns the data key for a new volume or snapshot, encrypted under its KMS key. If the source snapshot has
// the same KMS key, both share the data key, and can therefore share blocks.
func (a *API) dataKey(c *action.Call, k *model.KMSKey, from *model.Snapshot) ([]byte, error) {
	if from != nil && from.KMSKey != "" {
		if _, err := keyOf(c, from.KMSKey); err != nil { // the source must be readable
			return nil, err
		}
	}
	if k == nil {
		return nil, nil
	}
	if from != nil && from.KMSKey == k.ARN() {
		return from.Key, nil
	}
	made, err := envelope.NewDataKey(a.env.Keys, k)
	return made, noSecrets(err)
}

// SnapshotKey returns the KMS key's ARN and the encrypted data key for a new snapshot of the caller that has no source
// volume. Both are empty if the snapshot is not encrypted.
func SnapshotKey(c *action.Call, keys *seal.Keyring, on *bool, key *string) (arn string, data []byte, err error) {
	a := &API{env: &kit.Env{Keys: keys}}
	return a.newKey(c, encryptionOf(on, key), nil, false)
}

// namedKey returns one of the caller's KMS keys that can be used for encryption.
func namedKey(c *action.Call, said string) (*model.KMSKey, error) {
	k := envelope.Find(c, c.Account, c.Region, said)
	if k == nil {
		return nil, apierr.New("InvalidParameterValue",
			"Value (%s) for parameter KmsKeyId is invalid. The KMS key was not found in this region.", apierr.Clip(said))
	}
	return k, usableKey(k)
}

// keyOf returns the key that a row names, if it can be used.
func keyOf(c *action.Call, arn string) (*model.KMSKey, error) {
	k := envelope.ByARN(c, arn)
	if k == nil {
		return nil, apierr.New("InvalidKMSKey.InvalidState",
			"The KMS key '%s' was deleted. Data that was encrypted with it can no longer be decrypted.", arn)
	}
	return k, usableKey(k)
}

func usableKey(k *model.KMSKey) error {
	if err := envelope.Usable(k); err != nil {
		return apierr.New("InvalidKMSKey.InvalidState", "The KMS key provided is in an incorrect state: %s", apierr.From(err).Message)
	}
	return nil
}

// opensVolume refuses a volume that no guest could read: its key cannot be used, or its restore has just begun.
func opensVolume(c *action.Call, v *model.Volume) error {
	if err := lifecycle.CheckVolumeUsable(v); err != nil || v == nil || v.KMSKey == "" {
		return err
	}
	_, err := keyOf(c, v.KMSKey)
	return err
}

// noSecrets translates the error of a server that has no sealing key into an error for the caller.
func noSecrets(err error) error {
	if errors.Is(err, seal.ErrNoKey) {
		return apierr.WithStatus(http.StatusServiceUnavailable, "Unavailable",
			"Encryption is currently unavailable. The operator can find the reason in the server log.").Because(err.Error())
	}
	return err
}

// newKey returns the ARN of the KMS key and the encrypted data key for a new volume or snapshot. Both are empty if it
// is not encrypted. from is the snapshot that it is created from, or nil.
func (a *API) newKey(c *action.Call, e encryption, from *model.Snapshot, copied bool) (arn string, data []byte, err error) {
	k, err := a.under(c, e, from, copied)
	if err != nil {
		return "", nil, err
	}
	if data, err = a.dataKey(c, k, from); err != nil || k == nil {
		return "", nil, err
	}
	return k.ARN(), data, nil
}
