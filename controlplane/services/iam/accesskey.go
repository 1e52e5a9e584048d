package iam

import (
	"context"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

func registerAccessKeys(r *registry) {
	wire.HandlePrepared(r, writes("CreateAccessKey", "user"), func(context.Context, *iam.CreateAccessKeyRequest) (any, error) {
		id, secret := auth.NewKey()
		return &model.AccessKey{ID: id, Secret: secret}, nil
	}, createAccessKey)
	wire.Handle(r, reads("ListAccessKeys", "user"), listAccessKeys)
	wire.Handle(r, reads("GetAccessKeyLastUsed", "user"), getKeyLastUsed)
	wire.Handle(r, writes("UpdateAccessKey", "user"), updateAccessKey)
	wire.Handle(r, writes("DeleteAccessKey", "user"), deleteAccessKey)
}

// root is the user name under which the root user's access keys are stored.
const root = "root"

// holder returns the user whose keys a request is about. The default is the caller.
func holder(c *action.Call, name *string) (string, error) {
	i, err := userOrSelf(c, name)
	if i == nil {
		return root, err
	}
	return i.Name, nil
}

// keysOf returns the access keys of a user of the account, in the order of their ids.
func keysOf(c *action.Call, user string) (out []*model.AccessKey) {
	for k := range store.AccessKeysByAccount.All(c.Tx, c.Account) {
		if k.User == user && !k.Over(c.Now()) {
			out = append(out, k)
		}
	}
	return out
}

func statusOf(k *model.AccessKey) *string {
	if k.Inactive {
		return new("Inactive")
	}
	return new("Active")
}

// keyUser returns a key's user name for a response. Root keys have none.
func keyUser(k *model.AccessKey) *string {
	if k.User == root {
		return nil
	}
	return &k.User
}

func createAccessKey(c *action.Call, in *iam.CreateAccessKeyRequest) (*iam.CreateAccessKeyResponse, error) {
	user, err := holder(c, in.UserName)
	if err != nil {
		return nil, err
	}
	if err := limit("AccessKeysPerUser", len(keysOf(c, user)), maxKeys); err != nil {
		return nil, err
	}
	k := *c.Prepared.(*model.AccessKey)
	k.Account, k.User, k.Created = c.Account, user, c.Now()
	if err := store.AccessKeys.Put(c.Tx, &k); err != nil {
		return nil, err
	}
	if user != root { // requests can be denied from now on, and a denial has an encrypted message
		if err := auth.EnsureSeal(c.Tx); err != nil {
			return nil, err
		}
	}
	return &iam.CreateAccessKeyResponse{AccessKey: &iam.AccessKey{UserName: keyUser(&k), AccessKeyId: &k.ID, Status: statusOf(&k), SecretAccessKey: &k.Secret, CreateDate: &k.Created}}, nil
}

func listAccessKeys(c *action.Call, in *iam.ListAccessKeysRequest) (*iam.ListAccessKeysResponse, error) {
	user, err := holder(c, in.UserName)
	if err != nil {
		return nil, err
	}
	rows, truncated, next, err := page(c, "keys"+user, in.Marker, in.MaxItems, keysOf(c, user), func(k *model.AccessKey) string { return k.ID })
	keys := kit.Map(rows, func(k *model.AccessKey) *iam.AccessKeyMetadata {
		return &iam.AccessKeyMetadata{UserName: keyUser(k), AccessKeyId: &k.ID, Status: statusOf(k), CreateDate: &k.Created}
	})
	return &iam.ListAccessKeysResponse{AccessKeyMetadata: keys, IsTruncated: truncated, Marker: next}, err
}

// findKey returns the key that a request names. If the request ends the key's use, the key must not be the last active
// key of the account's root, because nobody could undo that.
func findKey(c *action.Call, name *string, id string, ending bool) (*model.AccessKey, error) {
	if !c.Knows(schema.KeyStates) { // older servers treat inactive keys as active
		return nil, store.ErrUpgrading
	}
	user, err := holder(c, name)
	if err != nil {
		return nil, err
	}
	all := keysOf(c, user)
	at := slices.IndexFunc(all, func(k *model.AccessKey) bool { return k.ID == id })
	if at < 0 {
		return nil, noSuchEntity("The Access Key with id %s cannot be found.", id)
	}
	othersActive := slices.ContainsFunc(all, func(k *model.AccessKey) bool { return k.ID != id && !k.Inactive })
	if ending && user == root && !othersActive && !all[at].Inactive {
		return nil, conflict("This is the root user's last active access key. Create another key with create-access-key first.")
	}
	return all[at], nil
}

func updateAccessKey(c *action.Call, in *iam.UpdateAccessKeyRequest) (*iam.UpdateAccessKeyResult, error) {
	inactive := *in.Status == "Inactive"
	old, err := findKey(c, in.UserName, *in.AccessKeyId, inactive)
	if err != nil {
		return nil, err
	}
	k := *old
	k.Inactive = inactive
	return nil, store.AccessKeys.Put(c.Tx, &k)
}

func deleteAccessKey(c *action.Call, in *iam.DeleteAccessKeyRequest) (*iam.DeleteAccessKeyResult, error) {
	k, err := findKey(c, in.UserName, *in.AccessKeyId, true)
	if err != nil {
		return nil, err
	}
	if k.User == root {
		ended := *k
		ended.Inactive, ended.Ended = true, true
		return nil, store.AccessKeys.Put(c.Tx, &ended)
	}
	return nil, store.AccessKeys.Delete(c.Tx, k.ID)
}
