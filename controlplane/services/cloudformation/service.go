// Package cloudformation implements AWS CloudFormation: stacks, change sets and drift detection. See DESIGN.md.
package cloudformation

import (
	"time"

	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/cloudformation/template"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/bounded"
)

const (
	serviceName = "cloudformation"
	// principal is the service in trust policies and in aws:CalledVia.
	principal = "cloudformation.amazonaws.com"
	stackType = "AWS::CloudFormation::Stack"
)

// cachedPlans limits the bytes of the plans that a server keeps between the turns of operations.
const cachedPlans = 32 << 20

var quotaStacks = quota.Quota{Name: "stacks", Default: 200, AWS: "cloudformation/L-0485CB21", Title: "Stack count"}

// Service is CloudFormation.
type Service struct {
	// Providers has all resource types by their names.
	Providers map[string]*provider.Provider

	env    *kit.Env
	limits *quota.Limits
	kind   *job.Kind
	plans  bounded.Memo[*template.Plan] // by the ID of the version
}

// New returns the service with its own resource types and those of the other services.
func New(providers []*provider.Provider, quotas map[string]int) *Service {
	s := &Service{
		Providers: map[string]*provider.Provider{}, limits: &quota.Limits{All: []quota.Quota{quotaStacks}, Cloud: quotas},
		plans: bounded.Memo[*template.Plan]{Bytes: cachedPlans},
	}
	for _, p := range append(s.ownProviders(), providers...) {
		s.Providers[p.Type] = p
	}
	s.kind = job.Define("stack", job.Step[jobData]{Name: jobStep, Title: "Changing the stack's resources", Ask: s.look, Do: s.work, Refused: s.failForRoom})
	return s
}

func (s *Service) ownProviders() []*provider.Provider {
	return []*provider.Provider{s.nestedStack(), waitHandle, waitCondition}
}

// Job returns the kind of job that carries out the operations on stacks.
func (s *Service) Job() *job.Kind { return s.kind }

// Install is the constructor for kit.Install.
func (s *Service) Install(env *kit.Env) kit.Service {
	s.env = env
	sensitive := map[string]string{}
	for _, name := range []string{"CreateStack", "UpdateStack", "CreateChangeSet"} {
		sensitive[name] = "ParameterValue"
	}
	return kit.Service{
		API: api.Service, Register: s.register, Quotas: s.limits.All, Policies: managedPolicies, Sensitive: sensitive,
		Tags: tagsOf, TagIndex: tagIndex, UnsetKeys: unsetKeys,
		Problems: problems,
		Loops: []reconcile.Loop{{
			Name: "deleted stacks", Keys: reconcile.Rows(store.Stacks, isDeleted), Do: expire, Hint: s.forgetPlan, Interval: time.Hour,
		}},
		Title:    "AWS CloudFormation",
		Endpoint: true,
		Reading: kit.Reading{
			ReadOnly: []string{"Describe*", "Get*", "List*"},
			Audit:    []string{"DescribeStack*", "GetStackPolicy", "GetTemplate", "ListStack*"},
			ViewOnly: []string{"DescribeStacks", "List*"},
		},
	}
}

func (s *Service) register(r *kit.Registry) {
	r.ResourcesOf(serviceName, resourcesOf)

	wire.HandlePrepared(r, writes("CreateStack"), s.proposeCreate, s.createStack)
	wire.HandlePrepared(r, writes("UpdateStack"), s.proposeUpdate, s.updateStack)
	wire.Handle(r, writes("DeleteStack"), s.deleteStack)
	wire.Handle(r, writes("CancelUpdateStack"), s.cancelUpdate)
	wire.Handle(r, writes("ContinueUpdateRollback"), s.continueRollback)
	wire.Handle(r, writes("RollbackStack"), s.rollBackStack)
	wire.Handle(r, writes("UpdateTerminationProtection"), updateProtection)
	wire.HandlePrepared(r, writes("SetStackPolicy"), s.readNewPolicy, setPolicy)
	wire.Handle(r, reads("GetStackPolicy"), getPolicy)
	wire.Handle(r, writes("SignalResource"), s.signalResource)

	wire.Handle(r, reads("DescribeStacks"), describeStacks)
	wire.Handle(r, reads("ListStacks"), listStacks)
	wire.Handle(r, reads("DescribeStackEvents"), describeStackEvents)
	wire.Handle(r, reads("DescribeEvents"), describeEvents)
	wire.Handle(r, reads("DescribeStackResource"), describeResource)
	wire.Handle(r, reads("DescribeStackResources"), describeResources)
	wire.Handle(r, reads("ListStackResources"), listResources)
	wire.Handle(r, reads("ListExports"), listExports)
	wire.Handle(r, reads("ListImports"), listImports)
	wire.Handle(r, reads("DescribeAccountLimits"), s.describeLimits)

	wire.Handle(r, reads("GetTemplate"), getTemplate)
	wire.Handle(r, reads("GetTemplateSummary"), s.getSummary)
	wire.Handle(r, reads("ValidateTemplate"), s.validateTemplate)

	wire.HandlePrepared(r, writes("CreateChangeSet"), s.proposeChangeSet, s.createChangeSet)
	wire.Handle(r, writes("ExecuteChangeSet"), s.executeChangeSet)
	wire.Handle(r, writes("DeleteChangeSet"), s.deleteChangeSet)
	wire.Handle(r, reads("DescribeChangeSet"), describeChangeSet)
	wire.Handle(r, reads("ListChangeSets"), listChangeSets)

	wire.HandlePrepared(r, writes("DetectStackDrift"), s.observeStack, s.detectDrift)
	wire.HandlePrepared(r, writes("DetectStackResourceDrift"), s.observeResource, s.detectResourceDrift)
	wire.Handle(r, reads("DescribeStackDriftDetectionStatus"), describeDetection)
	wire.Handle(r, reads("DescribeStackResourceDrifts"), describeDrifts)

	// A template can have the default of a NoEcho parameter.
	for _, name := range []string{"CreateStack", "UpdateStack", "CreateChangeSet", "GetTemplateSummary", "ValidateTemplate"} {
		r.Sensitive(api.Service, name, "TemplateBody")
	}
}

func reads(name string) wire.Spec {
	return wire.Spec{Service: serviceName, Name: name, Resource: "stack"}
}

func writes(name string) wire.Spec {
	return wire.Spec{Service: serviceName, Name: name, Resource: "stack", Mutates: true}
}

func invalid(format string, args ...any) error { return apierr.New("ValidationError", format, args...) }

var pager = kit.Pager{Max: 100, Invalid: "ValidationError"}
