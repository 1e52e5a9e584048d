package iam

import (
	"cmp"
	"encoding/json"
	"hash/fnv"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/authref"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// everyAccount is the account in the ARNs of AWS managed policies.
const everyAccount = "aws"

// catalog has AWS managed policies by ARN.
type catalog struct {
	mu      sync.RWMutex
	byARN   map[string]*model.ManagedPolicy
	reading map[string]kit.Reading // by the prefix of actions
	linked  map[string]string      // the services' LinkedRole, by their signing name
}

// awsPolicies has the policies of the installed services. They are constants of the program, so all environments in a
// process share them: installing a service adds its policies and its part of readingPolicies, and nothing is removed.
// It is built at its first use, because that takes longer than most commands.
var awsPolicies = sync.OnceValue(func() *catalog {
	c := &catalog{byARN: map[string]*model.ManagedPolicy{}, reading: map[string]kit.Reading{"iam": reading}, linked: map[string]string{}}
	return c.add(managedPolicies).add(readingPolicies(c.reading)).add(schema9Policies)
})

// addServices extends the policies that cover all services, and notes the names of service-linked roles.
func (c *catalog) addServices(services []kit.Service) {
	c.mu.Lock()
	defer c.mu.Unlock()

	known := len(c.reading)
	for _, s := range services {
		if s.LinkedRole != "" {
			c.linked[s.API.Signs] = s.LinkedRole
		}
		if !s.Reading.IsZero() {
			c.reading[s.API.Policy] = s.Reading
		}
	}
	if len(c.reading) == known {
		return
	}

	for _, p := range readingPolicies(c.reading) {
		extended := awsPolicy(p)
		c.byARN[extended.ARN()] = extended
	}
}

func (c *catalog) add(policies []kit.Policy) *catalog {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, p := range policies {
		named := model.ManagedPolicy{Account: everyAccount, Name: p.Name, Path: cmp.Or(p.Path, "/")}
		if arn := named.ARN(); c.byARN[arn] == nil {
			c.byARN[arn] = awsPolicy(p)
		}
	}
	return c
}

// schema9Policies came with schema 9. Servers of earlier releases do not have them.
var schema9Policies = slices.Concat(servicePolicies, jobPolicies, workloadPolicies, linkedPolicies, absentServicePolicies)

// schema12Policies are the managed policies of the services that came with schema 12.
var schema12Policies = []string{
	"AWSBillingReadOnlyAccess", "AWSBudgetsReadOnlyAccess", "CostOptimizationHubReadOnlyAccess",
	"AWSFaultInjectionSimulatorEC2Access", "AWSFaultInjectionSimulatorNetworkAccess",
}

// checkAttachable refuses a policy that does not exist, is reserved for a service-linked role, or is unknown to some
// servers. Such a server would fail every request of an identity with the policy.
func checkAttachable(c *action.Call, arn string) error {
	p, err := findPolicy(c, arn)
	switch {
	case err != nil:
		return err
	case p.Account != everyAccount:
		return nil
	case p.Path == servicePath:
		return apierr.New("PolicyNotAttachable", "The policy %s is reserved for a service-linked role. Use CreateServiceLinkedRole.", p.Name)
	case !c.Knows(schema.ServicePolicies) && slices.ContainsFunc(schema9Policies, func(x kit.Policy) bool { return x.Name == p.Name }):
		return store.ErrUpgrading
	case !c.Knows(schema.Usage) && slices.Contains(schema12Policies, p.Name):
		return store.ErrUpgrading
	}
	return nil
}

// get returns the policy with an ARN, or nil.
func (c *catalog) get(arn string) *model.ManagedPolicy {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return c.byARN[arn]
}

// linkedRole returns the LinkedRole of the service with a signing name, or "".
func (c *catalog) linkedRole(service string) string {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return c.linked[service]
}

// list returns all policies, in no order.
func (c *catalog) list() []*model.ManagedPolicy {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return slices.Collect(maps.Values(c.byARN))
}

// awsPolicy returns a service's policy as IAM shows it. The id follows from the name, so it is the same in every release.
func awsPolicy(p kit.Policy) *model.ManagedPolicy {
	h := fnv.New64a()
	h.Write([]byte(p.Name))
	id := []byte("ANPAMICA")
	for n := h.Sum64(); len(id) < 21; n /= 26 {
		id = append(id, 'A'+byte(n%26))
	}
	created := time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)
	document := `{"Version":"2012-10-17","Statement":[` + strings.Join(withinAWS(p), ",") + `]}`
	return &model.ManagedPolicy{
		ID: string(id), Account: everyAccount, Name: p.Name, Path: cmp.Or(p.Path, "/"), Description: p.Description,
		Created: created, Updated: created, Default: 1, Last: 1, Versions: []model.PolicyVersion{{Number: 1, Created: created, Document: document}},
	}
}

// withinAWS returns a policy's statements without the actions that AWS's policy of that name does not allow. A wildcard
// such as ssm:List* would otherwise cover more than users expect of the name, and more with each new action.
func withinAWS(p kit.Policy) (out []string) {
	for _, text := range p.Statements {
		var s struct {
			Effect string
			Action json.RawMessage
		}
		var actions []string
		if json.Unmarshal([]byte(text), &s) != nil || s.Effect != "Allow" || json.Unmarshal(s.Action, &actions) != nil {
			out = append(out, text)
			continue
		}
		if kept := authref.Within(p.Name, actions); len(kept) > 0 {
			list, _ := json.Marshal(kept) // strings always encode
			out = append(out, strings.Replace(text, string(s.Action), string(list), 1))
		}
	}
	return out
}
