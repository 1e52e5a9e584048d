// Package elbv2 has the actions of Elastic Load Balancing, version 2: application and network
// load balancers, their listeners and rules, and target groups. What becomes of targets is in package balancing.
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
	"github.com/micacloud/mica/controlplane/compute/reconcile"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/internal/apierr"
)

const service = "elasticloadbalancing"

// With returns the constructor of the service.
func With(regions []ec2.Region, publicPool netip.Prefix) func(*kit.Env) kit.Service {
	return func(env *kit.Env) kit.Service {
		nodes := Nodes{PublicPool: publicPool, Regions: regions}
		return kit.Service{
			API: elb.Service, Register: func(r *kit.Registry) { register(r, nodes, env.Parameter) },
			Loops: []reconcile.Loop{{Name: "load balancer", Keys: nodes.Keys, Do: nodes.Do, Rarely: 10, Backoff: [2]time.Duration{time.Second, time.Hour}}},
		}
	}
}

func register(r *kit.Registry, nodes Nodes, parameter func(c *action.Call, name string) (string, error)) {
	registerBalancers(r, nodes)
	registerListeners(r)
	registerCertificates(r)
	bundles(parameter).register(r)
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

// notFound is how ELB says that something is not there.
func notFound(code, what string) error { return apierr.New(code, "%s not found", what) }

// digits are the last part of an ARN.
func digits() string {
	var b [8]byte
	_, _ = rand.Read(b[:]) // crypto/rand.Read never fails: it ends the program instead
	return hex.EncodeToString(b[:])
}

func arn(c *action.Call, rest string) string {
	return c.ARN("elasticloadbalancing", rest)
}

// within returns the ARN of something that belongs to another: a listener's, or a rule's.
func within(arn, was, is string) string {
	return strings.Replace(arn, ":"+was+"/", ":"+is+"/", 1) + "/" + digits()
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

// page returns the part of a listing that a request asks for.
func page(c *action.Call, of string, size *int64, marker *string) (wire.Page, error) {
	const most = 400
	if size == nil {
		size = new(int64(most))
	}
	p, err := wire.PageLimits{Min: 1, Max: most}.Page(of+"/"+c.Account+"/"+c.Region, 0, size, marker)
	if err != nil {
		return p, invalid("The marker is not valid. Use the one of the answer before, unchanged.")
	}
	return p, nil
}
