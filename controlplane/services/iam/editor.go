package iam

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// editor changes one kind of row.
type editor[R any] struct {
	table *store.Table[*R]
	// find returns the caller's row with a name or ARN, or IAM's error.
	find func(c *action.Call, reference string) (*R, error)
	// tags returns the id and the tags of a row. It is nil if the rows have no tags.
	tags func(*R) (string, *model.Tags)
}

var (
	accountRows = editor[model.Account]{table: store.Accounts, find: findAccount}
	mfaDevices  = editor[model.MFADevice]{
		table: store.MFADevices, find: findDevice,
		tags: func(d *model.MFADevice) (string, *model.Tags) { return d.ID, &d.Tags },
	}
	issuers = editor[model.OIDCProvider]{
		table: store.OIDCProviders, find: issuer,
		tags: func(p *model.OIDCProvider) (string, *model.Tags) { return p.ID, &p.Tags },
	}
	profiles = editor[model.InstanceProfile]{
		table: store.InstanceProfiles, find: findProfile,
		tags: func(p *model.InstanceProfile) (string, *model.Tags) { return p.ID, &p.Tags },
	}
	ownPolicies = editor[model.ManagedPolicy]{
		table: store.ManagedPolicies, find: ownPolicy,
		tags: func(p *model.ManagedPolicy) (string, *model.Tags) { return p.ID, &p.Tags },
	}
)

func (k kind) editor() editor[model.Identity] {
	return editor[model.Identity]{
		table: store.Identities, find: k.get,
		tags: func(i *model.Identity) (string, *model.Tags) { return i.ID, &i.Tags },
	}
}

// change stores a changed copy of a row.
func (e editor[R]) change(c *action.Call, reference string, change func(*R) error) error {
	old, err := e.find(c, reference)
	if err != nil {
		return err
	}
	next := *old
	if err := change(&next); err != nil {
		return err
	}
	return e.table.Put(c.Tx, &next)
}
