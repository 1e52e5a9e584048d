package services

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
)

// Question is a principal, an action and a resource for Explain to evaluate.
type Question struct {
	Who      string              // an ARN, an access key id, or a unique user or role name
	Action   string              // such as ec2:StopInstances; the service may be left out
	Resource string              // an ARN or an id; empty for no specific resource
	Given    map[string][]string // condition keys of the request, such as aws:SourceIp
}

// Explain reports which policies allow or deny a call. It uses the code that authorizes real calls.
func Explain(env *kit.Env, v store.View, regions []string, q Question) (*iam.Explanation, error) {
	name, err := actionNamed(env.Registry, q.Action)
	if err != nil {
		return nil, err
	}
	c := &action.Call{Tx: v.ReadOnly(), Region: regions[0]}
	e, err := new(iam.Access).Explain(c, q.Who, func(c *action.Call) (wire.Resource, error) {
		about, err := resourceNamed(c, regions, q.Resource)
		about = env.Registry.WithResourceTags(c, []wire.Resource{about})[0]
		about.Action = name
		maps.Copy(about.Keys, q.Given)
		return about, err
	})
	if err != nil {
		return nil, err
	}
	catalog := newKeyCatalog(env)
	for _, p := range e.Policies {
		e.Warnings = append(e.Warnings, catalog.warnings(p)...)
	}
	return e, nil
}

// byOthers are permissions that have no API action of the same name.
var byOthers = []string{"iam:PassRole", "sts:TagSession", "sts:SetSourceIdentity"}

// actionNamed returns an action as policies write it.
func actionNamed(r *wire.Registry[*action.Call], name string) (string, error) {
	var found []string
	for a := range r.Actions() {
		if whole := a.Of.Action(a.Name); strings.EqualFold(whole, name) || strings.EqualFold(a.Name, name) {
			found = append(found, whole)
		}
	}
	for _, whole := range byOthers {
		if strings.EqualFold(whole, name) {
			found = append(found, whole)
		}
	}
	switch len(found) {
	case 0:
		return "", apierr.New("InvalidParameterValue", "unknown action %s; use a name such as ec2:StopInstances (see docs/reference/api.md)", strconv.Quote(name))
	case 1:
		return found[0], nil
	}
	return "", apierr.New("InvalidParameterValue", "several services have the action %s: choose one of %s", name, strings.Join(found, ", "))
}

// resourceNamed returns a resource as policies see it.
func resourceNamed(c *action.Call, regions []string, name string) (wire.Resource, error) {
	if name == "" || name == "*" {
		return wire.Resource{ARN: "*"}, nil
	}
	a, isARN := arn.Parse(name)
	if a.Service == "iam" {
		return iam.ResourceNamed(c, name), nil
	}
	if !isARN || a.Service == "ec2" {
		for _, region := range regions {
			if isARN && a.Region != region {
				continue
			}
			c.Region = region
			if about, ok := ec2.ResourceNamed(c, name); ok {
				return about, nil
			}
		}
	}
	if !isARN {
		return wire.Resource{}, apierr.New("InvalidParameterValue", "account %s has no resource with the ID %s; use an ARN for a resource that does not exist yet", c.Account, strconv.Quote(name))
	}
	if slices.Contains(regions, a.Region) {
		c.Region = a.Region
	}
	return wire.Resource{ARN: name}, nil
}
