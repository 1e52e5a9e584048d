package iam

import (
	"context"
	"fmt"
	"maps"
	"sync"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

// controlled reports whether service control policies apply to a call.
func controlled(c *action.Call) bool {
	o := org.Get(c)
	return o != nil && o.Enforcing && c.Identity.Account != o.Management && !c.Identity.Cloud
}

// CheckControl implements kit.Access.
func (a *Access) CheckControl(c *action.Call, want wire.Access) error {
	who, err := callerOf(c)
	if err != nil || !controlled(c) {
		return err
	}

	who.onlyControl = true
	v, err := a.decide(c, who, want)
	if err != nil || v.Effect == policy.Allowed {
		return err
	}
	return refusal("UnauthorizedOperation", who.Principal, v.about, v.Decision)
}

// levelsOf returns the service control policies that apply to a call.
func levelsOf(c *action.Call) (levels policy.Levels, err error) {
	if !controlled(c) {
		return nil, nil
	}
	for _, n := range org.Lineage(c, c.Identity.Account) {
		level := policy.Level{Name: "the account " + n.ID}
		switch org.Kind(n.ID) {
		case org.Root:
			level.Name = "the organization's root"
		case org.Unit:
			level.Name = "the unit " + n.Name
		}

		for _, id := range n.Policies {
			row := org.Policy(c, id)
			if row == nil {
				return nil, fmt.Errorf("the attached service control policy %s does not exist", id)
			}
			p, err := stored.read(policy.Identity, row.Name+" ("+id+")", row.Content)
			if err != nil {
				return nil, err
			}
			level.Policies = append(level.Policies, p)
		}
		levels = append(levels, level)
	}
	return levels, nil
}

// levelCache keeps the results of Levels.For, for one state of the organization.
type levelCache struct {
	mu   sync.Mutex
	made levelEditions
	all  map[wanted]policy.Levels
	size int // of all, in bytes
}

type levelEditions struct {
	nodes, policies, students, accounts store.Edition
	documents                           int64
}

// of returns the levels that can refuse an action to a caller.
func (l *levelCache) of(c *action.Call, name string) (policy.Levels, error) {
	if !controlled(c) {
		return nil, nil
	}
	now := levelEditions{store.OrgNodes.Edition(c.Tx), store.ControlPolicies.Edition(c.Tx), store.ClassMembers.Edition(c.Tx),
		store.Accounts.Edition(c.Tx), stored.resets.Load()}
	key := wanted{identity: c.Identity.Account, action: name}

	l.mu.Lock()
	defer l.mu.Unlock()
	if l.all == nil || l.made != now || l.size >= cachedPolicies {
		l.made, l.all, l.size = now, map[wanted]policy.Levels{}, 0
	}
	if levels, ok := l.all[key]; ok {
		return levels, nil
	}

	levels, err := levelsOf(c)
	if err != nil {
		return nil, err
	}
	levels = levels.For(name)

	l.all[key] = levels
	l.size += entrySize(key, kit.Map(levels, func(level policy.Level) []policy.Attached { return level.Policies })...)
	return levels, nil
}

// orgKeys returns the keys that place an account in the organization. prefix is "aws:Principal" or "aws:Resource".
func orgKeys(r store.Reader, prefix, account string) policy.Context {
	o := org.Get(r)
	if o == nil {
		return nil
	}
	out := policy.Context{}
	if nodes := org.Lineage(r, account); len(nodes) > 0 {
		out.Set(prefix+"OrgID", o.ID)
		out.Set(prefix+"OrgPaths", org.Path(o, nodes[:len(nodes)-1]))
	}
	return out
}

// withResourceOrg corrects the organization's keys in the context of another account's resource.
func withResourceOrg(c *action.Call, ctx policy.Context) policy.Context {
	owner := ctx["aws:resourceaccount"]
	if len(owner) == 0 || owner[0] == c.Account || org.Get(c) == nil {
		return ctx
	}
	ctx = maps.Clone(ctx)
	delete(ctx, "aws:resourceorgid")
	delete(ctx, "aws:resourceorgpaths")
	maps.Copy(ctx, orgKeys(c, "aws:Resource", owner[0]))
	return ctx
}

// AddAccessRole creates the role by which the management account administers an account from CreateAccount. It does nothing
// for other accounts.
func AddAccessRole(tx *store.Tx, account string) error {
	n := store.OrgNodes.Get(tx, account)
	if n == nil || n.AccessRole == "" || store.Accounts.Get(tx, account).Removing() ||
		store.IdentitiesByName.Has(tx, store.IAMName(account, model.IAMRole, n.AccessRole)) {
		return nil
	}

	c := &action.Call{Tx: tx, Context: context.Background(), Account: account}
	_, err := roles.create(c, &n.AccessRole, nil, nil, nil, func(i *model.Identity) (err error) {
		i.Attached, i.Role.MaxSession = []string{arn.IAM(everyAccount, "policy/AdministratorAccess")}, defaultSession
		i.Role.Trust, err = bindTrust(c, `{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":"sts:AssumeRole",`+
			`"Principal":{"AWS":"`+arn.Root(org.Get(tx).Management)+`"}}]}`)
		return err
	})
	return err
}
