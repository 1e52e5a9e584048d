package iam

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/store"
)

// UsesKey implements kit.Access. If a policy cannot be read, the answer does not matter, because Authorize fails.
func (a *Access) UsesKey(c *action.Call, about wire.Resource, prefix string) bool {
	var all []policy.Attached
	documents := []string{about.Policy}
	if e := store.VPCEndpoints.Get(c, c.Identity.Endpoint); e != nil {
		documents = append(documents, e.Policy)
	}
	for _, text := range documents {
		if text == "" {
			continue
		}
		if p, err := stored.read(policy.Resource, "", text); err == nil {
			all = append(all, p)
		}
	}
	if who, err := callerOf(c); err == nil {
		if own, err := a.policies(c, who, about.Action); err == nil {
			all = slices.Concat(all, own.Identity, own.Session)
			if own.Boundary != nil {
				all = append(all, *own.Boundary)
			}
		}
	}
	levels, _ := a.levels.of(c, about.Action)
	for _, l := range levels {
		all = append(all, l.Policies...)
	}
	return slices.ContainsFunc(all, func(p policy.Attached) bool { return p.UsesKey(prefix) })
}
