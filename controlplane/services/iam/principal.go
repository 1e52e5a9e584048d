package iam

import (
	"strings"

	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/apierr"
)

// principalOf returns an identity as policies see it. A group is nobody, and seen as a user.
func principalOf(i *model.Identity) policy.Principal {
	p := policy.Principal{Kind: policy.User, Account: i.Account, Name: i.Name, Path: i.Path, ID: i.ID}
	if i.Kind == model.IAMRole {
		p.Kind = policy.Session
	}
	return p
}

// principalNamed reads a principal's ARN.
func principalNamed(arn string) (policy.Principal, error) {
	wrong := apierr.New("InvalidInput", "Invalid principal: %q. It is the ARN of a user, a role, a session, or an account's root.", arn)
	f := strings.SplitN(arn, ":", 6)
	if len(f) != 6 || f[0] != "arn" || f[2] != "iam" && f[2] != "sts" || len(f[4]) != 12 {
		return policy.Principal{}, wrong
	}
	if f[5] == root {
		return policy.Principal{Kind: policy.Root, Account: f[4]}, nil
	}
	kind, rest, _ := strings.Cut(f[5], "/")
	at := strings.LastIndexByte(rest, '/') + 1
	p := policy.Principal{Account: f[4], Path: "/" + rest[:at], Name: rest[at:]}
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
		return c // the simulator's nobody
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
