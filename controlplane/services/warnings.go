package services

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/authref"
	"github.com/micacloud/mica/controlplane/services/s3"
	"github.com/micacloud/mica/controlplane/services/s3/delivery"
	"github.com/micacloud/mica/controlplane/state/store"
)

// otherKeys are set although no registered action documents them: they belong to iam:PassRole and to OpenTunnel.
var otherKeys = []string{
	"iam:PassedToService", "iam:AssociatedResourceArn",
	"ec2-instance-connect:remotePort", "ec2-instance-connect:privateIpAddress", "ec2-instance-connect:maxTunnelDuration",
}

// keyCatalog knows which condition keys Mica sets.
type keyCatalog struct {
	set      []string          // patterns
	reasons  map[string]string // why documented keys are never set, by pattern
	services []string          // the prefixes of the services that exist here
}

func newKeyCatalog(env *kit.Env) *keyCatalog {
	k := &keyCatalog{set: slices.Concat(iam.CallerKeys, s3.ObjectKeys, otherKeys), reasons: map[string]string{}, services: []string{"aws"}}
	for _, s := range env.Services {
		k.services = append(k.services, s.API.Policy)
		if s.TagKey != "" {
			k.set = append(k.set, s.TagKey+"/*")
		}
		for a := range env.Registry.Actions() {
			if a.Of != s.API {
				continue
			}
			for _, row := range authref.Of(s.API.Action(a.Name)) {
				for _, key := range row.Keys {
					if entry := s.Unset(a.Name, key); entry != "" {
						k.reasons[key] = s.UnsetKeys[entry]
					} else if !slices.Contains(k.set, key) {
						k.set = append(k.set, key)
					}
				}
			}
		}
	}
	return k
}

// warnings returns a sentence for each key of a policy that Mica never sets. It skips the keys of services that Mica
// lacks, such as rds:DatabaseName, because their statements never apply.
func (k *keyCatalog) warnings(p iam.PolicyKeys) (out []string) {
	for _, key := range p.Keys {
		prefix, _, _ := strings.Cut(strings.ToLower(key), ":")
		matches := func(pattern string) bool { return authref.Match(pattern, key) }
		if !slices.Contains(k.services, prefix) || slices.ContainsFunc(k.set, matches) {
			continue
		}
		why := ""
		for pattern, reason := range k.reasons {
			if matches(pattern) {
				why = " (" + reason + ")"
			}
		}
		out = append(out, fmt.Sprintf("%s uses the condition key %s, which Mica never sets%s. Conditions treat it as absent, "+
			"so a Deny that compares it may never apply.", strings.ToUpper(p.Name[:1])+p.Name[1:], key, why))
	}
	return out
}

// Findings returns what `mica doctor` says about permissions: resources that act with more permissions than they would
// be given today or can no longer act, and policies with condition keys that are never set.
func Findings(ctx context.Context, env *kit.Env, v store.View) []kit.Finding {
	all, catalog := env.Findings(ctx, v), newKeyCatalog(env)
	all = append(all, delivery.Findings(ctx, env, v.ReadOnly())...)
	for p := range iam.StoredPolicies(v, "") {
		for _, warning := range catalog.warnings(p) {
			all = append(all, kit.Finding{Resource: p.Resource, Problem: warning})
		}
	}
	return all
}
