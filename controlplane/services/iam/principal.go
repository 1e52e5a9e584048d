package iam

import (
	"strings"

	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
)

// principalOf returns an identity as policies see it. A group is not a principal, so it is treated as a user.
func principalOf(i *model.Identity) policy.Principal {
	p := policy.Principal{Kind: policy.User, Account: i.Account, Name: i.Name, Path: i.Path, ID: i.ID}
	if i.Kind == model.IAMRole {
		p.Kind = policy.Session
	}
	return p
}

// principalNamed reads a principal's ARN.
func principalNamed(text string) (policy.Principal, error) {
	wrong := apierr.New("InvalidInput", "Invalid principal: %q. Specify the ARN of a user, role, session or account root.", text)
	a, _ := arn.Parse(text)
	if (a.Service != "iam" && a.Service != "sts") || len(a.Account) != 12 {
		return policy.Principal{}, wrong
	}
	if a.Resource == root {
		return policy.Principal{Kind: policy.Root, Account: a.Account}, nil
	}
	kind, rest, _ := strings.Cut(a.Resource, "/")
	at := strings.LastIndexByte(rest, '/') + 1
	p := policy.Principal{Account: a.Account, Path: "/" + rest[:at], Name: rest[at:]}
	switch kind {
	case model.IAMUser, model.IAMGroup:
	case model.IAMRole:
		p.Kind = policy.Session
	case "assumed-role":
		p.Kind, p.Path = policy.Session, "/"
		p.Name, p.Session, _ = strings.Cut(rest, "/")
	default:
		return p, wrong
	}
	if p.Name == "" {
		return p, wrong
	}
	return p, nil
}

// keysOfPrincipal returns the condition keys that follow from the caller.
func keysOfPrincipal(p policy.Principal) policy.Context {
	c := policy.Context{}
	c.Set("aws:PrincipalAccount", p.Account)
	if p.Federated != "" {
		c.Set("aws:PrincipalArn", p.ARN())
		c.Set("aws:PrincipalType", "FederatedUser")
		c.Set("aws:userid", p.Account+":"+p.Federated)
		return c
	}
	if p.Kind != policy.Root && p.Name == "" {
		return c // a simulation without a caller
	}
	c.Set("aws:PrincipalArn", p.ARN())
	switch p.Kind {
	case policy.User:
		c.Set("aws:PrincipalType", "User")
		c.Set("aws:username", p.Name)
		if p.ID != "" {
			c.Set("aws:userid", p.ID)
		}
	case policy.Session:
		c.Set("aws:PrincipalType", "AssumedRole")
		if p.ID != "" && p.Session != "" {
			c.Set("aws:userid", p.ID+":"+p.Session)
		}
	case policy.Root:
		c.Set("aws:PrincipalType", "Account")
		c.Set("aws:userid", p.Account)
	}
	return c
}
