// Package sts has the actions of AWS STS, which identify callers and issue temporary credentials.
package sts

import (
	"context"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sts"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/sts/issuer"
)

// New returns the service.
func New(env *kit.Env) kit.Service {
	issuers := &issuer.Verifier{Reach: env.IssuerReach, Log: env.Log}
	return kit.Service{
		API: sts.Service, UnsetKeys: unsetKeys, Register: func(r *kit.Registry) { register(r, issuers) },
		Reading: kit.Reading{
			ReadOnly: []string{"Get*"},
		},
	}
}

func register(r *kit.Registry, issuers *issuer.Verifier) {
	wire.Handle(r, wire.Spec{Service: "sts", Name: "GetCallerIdentity", Resource: "identity"}, getCallerIdentity)
	wire.Handle(r, wire.Spec{Service: "sts", Name: "AssumeRole", Resource: "role", Mutates: true}, assumeRole)
	wire.Handle(r, wire.Spec{Service: "sts", Name: "GetSessionToken", Resource: "identity", Mutates: true}, getSessionToken)
	wire.Handle(r, wire.Spec{Service: "sts", Name: "GetFederationToken", Resource: "identity", Mutates: true}, getFederationToken)
	wire.HandlePrepared(r, wire.Spec{Service: "sts", Name: "AssumeRoleWithWebIdentity", Resource: "role", Mutates: true, Partial: "OpenID Connect only"}, func(ctx context.Context, in *sts.AssumeRoleWithWebIdentityRequest) (any, error) {
		return vouch(ctx, issuers, in)
	}, assumeRoleWithWebIdentity)
	wire.Handle(r, wire.Spec{Service: "sts", Name: "DecodeAuthorizationMessage", Resource: "message"}, decodeMessage)
	wire.Handle(r, wire.Spec{Service: "sts", Name: "GetAccessKeyInfo", Resource: "access key", Partial: "no temporary keys"}, getKeyInfo)
	r.ResourcesOf(sts.Service.Name, resources)
}

// getCallerIdentity identifies the caller, and needs no permission. As at AWS, the root's user id is the account id.
func getCallerIdentity(c *action.Call, _ *sts.GetCallerIdentityRequest) (*sts.GetCallerIdentityResponse, error) {
	arn, id := iam.WhoAmI(c)
	return &sts.GetCallerIdentityResponse{Account: &c.Account, Arn: &arn, UserId: &id}, nil
}
