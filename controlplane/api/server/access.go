package server

import (
	"context"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Authorizer decides what callers may do. Every call of every service asks it once, after
// decoding and before a dry run is answered or anything is done.
type Authorizer interface {
	// Authorize returns nil, or the error for the client. The call holds the state to evaluate against, and the
	// caller's Identity.
	Authorize(c *action.Call, want wire.Access) error
}

// OwnAccount is the Authorizer that lets every key do everything in its account.
type OwnAccount struct{}

// Authorize implements Authorizer.
func (OwnAccount) Authorize(*action.Call, wire.Access) error { return nil }

// authorize checks the request against the policies in a state. A write is authorized on the leader, which is the first
// server to see a new policy.
func (c *exchange) authorize(ctx context.Context, view store.View, in wire.Input) error {
	call := c.call(ctx, view.ReadOnly(), nil)
	var resources []wire.Resource
	err := c.s.cfg.Access.Authorize(call, wire.Access{Action: c.service.Action(c.action.Name), Resources: func() []wire.Resource {
		resources = c.s.registry.Resources(c.action, call, in)
		return resources
	}, ResourcePolicies: c.s.registry.HasPolicies(c.service)})
	if err != nil && len(resources) > 0 && resources[0].Missing != nil {
		return resources[0].Missing
	}
	return err
}

// references returns the state of the tables through which a request can name a resource indirectly: a template's default
// version, a parameter that holds an image, a key's alias, a profile's role, and a secret's name. If one of them changes between the
// authorization and the transaction, the handler could use a resource that was not authorized.
func references(r store.Reader) [6]store.Edition {
	return [...]store.Edition{
		store.LaunchTemplates.Edition(r), store.Parameters.Edition(r), store.KMSAliases.Edition(r), store.InstanceProfiles.Edition(r),
		store.Buckets.Edition(r), // a bucket's name can pass to another account
		store.Secrets.Edition(r),
	}
}
