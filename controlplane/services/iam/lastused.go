package iam

import (
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Used records that a key or a role was used.
func Used(tx *store.Tx, who action.Identity, at time.Time) error {
	if !tx.Knows(schema.KeyStates) {
		return nil
	}
	use := model.LastUse{At: at.UTC().Truncate(time.Second), Service: who.Service, Region: who.Region}
	if who.Session != nil && who.Session.Role != "" {
		old := store.Identities.Get(tx, who.Session.Role)
		if old == nil || !use.At.After(old.Role.Used.At) {
			return nil
		}
		i := *old
		i.Role.Used = use
		return store.Identities.Put(tx, &i)
	}
	old := store.AccessKeys.Get(tx, who.AccessKey)
	if old == nil || !use.At.After(old.Used.At) {
		return nil
	}
	k := *old
	k.Used = use
	return store.AccessKeys.Put(tx, &k)
}

// getKeyLastUsed says when a key of the account was used, to the hour.
func getKeyLastUsed(c *action.Call, in *iam.GetAccessKeyLastUsedRequest) (*iam.GetAccessKeyLastUsedResponse, error) {
	k := store.AccessKeys.Get(c.Tx, *in.AccessKeyId)
	if k == nil || k.Account != c.Account || k.Ended {
		return nil, noSuchEntity("The Access Key with id %s cannot be found.", *in.AccessKeyId)
	}
	out := &iam.AccessKeyLastUsed{ServiceName: new("N/A"), Region: new("N/A")}
	if !k.Used.At.IsZero() {
		out = &iam.AccessKeyLastUsed{LastUsedDate: &k.Used.At, ServiceName: &k.Used.Service, Region: &k.Used.Region}
	}
	return &iam.GetAccessKeyLastUsedResponse{UserName: keyUser(k), AccessKeyLastUsed: out}, nil
}

// roleUsed is empty for a role that nobody has used.
func roleUsed(i *model.Identity) *iam.RoleLastUsed {
	if i.Role.Used.At.IsZero() {
		return &iam.RoleLastUsed{}
	}
	return &iam.RoleLastUsed{LastUsedDate: &i.Role.Used.At, Region: &i.Role.Used.Region}
}
