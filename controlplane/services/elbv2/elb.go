// Package elbv2 has the actions of Elastic Load Balancing, version 2: application and network load balancers, their
// listeners and rules, and target groups. Package balancing manages the state of targets.
package elbv2

import (
	"crypto/rand"
	"encoding/hex"
	"net/netip"
	"regexp"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	elb "github.com/micacloud/mica/controlplane/api/wire/gen/elasticloadbalancing"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/backoff"
)

const service = "elasticloadbalancing"

var pager = kit.Pager{Max: 400, Invalid: "ValidationError"}

// With returns the constructor of the service.
func With(regions []ec2.Region, publicPool netip.Prefix) func(*kit.Env) kit.Service {
	return func(env *kit.Env) kit.Service {
		nodes := Nodes{PublicPool: publicPool, Regions: regions}
		return kit.Service{
			API: elb.Service, Register: func(r *kit.Registry) { register(r, nodes, env) },
			Tags: tagsOf, TagIndex: tagIndex, TagKey: service + ":ResourceTag", UnsetKeys: unsetKeys,
			Problems: problems,
			Loops:    []reconcile.Loop{{Name: "load balancer", Keys: nodes.Keys, Do: nodes.Do, Interval: 10 * time.Second, Backoff: backoff.Between(time.Second, time.Hour)}},
			Reading: kit.Reading{
				ReadOnly: []string{"Describe*"},
				Audit:    []string{"Describe*"},
				ViewOnly: []string{"Describe*"},
			},
		}
	}
}

func register(r *kit.Registry, nodes Nodes, env *kit.Env) {
	registerBalancers(r, nodes)
	registerListeners(r)
	registerCertificates(r)
	bundles{env}.register(r)
	logBuckets{env}.register(r)
	registerRules(r)
	registerGroups(r)
	registerTargets(r)
	registerTags(r)
	registerPolicies(r)
	r.ResourcesOf(service, resources)
}

func spec(name, resource string, mutates bool) wire.Spec {
	return wire.Spec{Service: service, Name: name, Resource: resource, Mutates: mutates}
}

func partial(s wire.Spec, what string) wire.Spec {
	s.Partial = what
	return s
}

func invalid(format string, args ...any) error { return apierr.New("ValidationError", format, args...) }

// notFound returns ELB's error for a resource that does not exist.
func notFound(code, what string) error { return apierr.New(code, "%s not found", what) }

// findAll returns the rows that a request names, or the error for the first one that does not exist.
func findAll[R any](c *action.Call, references []string, find func(*action.Call, string) (R, error)) (rows []R, _ error) {
	for _, reference := range references {
		row, err := find(c, reference)
		if err != nil {
			return nil, err
		}
		rows = append(rows, row)
	}
	return rows, nil
}

// digits are the last part of an ARN.
func digits() string {
	var b [8]byte
	_, _ = rand.Read(b[:]) // crypto/rand.Read never fails: it ends the program instead
	return hex.EncodeToString(b[:])
}

// typeOf returns the resource type in an ARN, such as "listener". It is empty if id is not an ARN.
func typeOf(id string) string {
	a, _ := arn.Parse(id)
	resourceType, _ := a.Split()
	return resourceType
}

// childPrefix returns how the ARNs of a load balancer's listeners, or of a listener's rules, begin.
func childPrefix(parent, childType string) string {
	return strings.Replace(parent, ":"+typeOf(parent)+"/", ":"+childType+"/", 1) + "/"
}

var nameForm = regexp.MustCompile(`^[a-zA-Z0-9]([a-zA-Z0-9-]*[a-zA-Z0-9])?$`)

// checkName checks the name of a load balancer or a target group.
func checkName(what, name string) error {
	switch {
	case len(name) > 32:
		return invalid("%s name '%s' cannot be longer than '32' characters", what, apierr.Clip(name))
	case strings.Trim(name, "-") != name:
		return invalid("%s name '%s' cannot begin or end with a dash", what, apierr.Clip(name))
	case !nameForm.MatchString(name):
		return invalid("%s name '%s' can only contain characters that are alphanumeric characters and hyphens(-)", what, apierr.Clip(name))
	}
	return nil
}
