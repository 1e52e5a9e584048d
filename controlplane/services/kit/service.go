// Package kit has what all AWS services share: the value that describes a service, the environment that it runs in,
// the tag rule, the pager, and the way to act for a user. DESIGN.md explains how to write a service.
package kit

import (
	"context"
	"io"
	"log/slog"
	"maps"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/trail"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/kit/authref"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/proto/agentpb"
)

// Registry holds the actions of all services.
type Registry = wire.Registry[*action.Call]

// Spec describes an action that writes unless its name says that it reads.
func Spec(of *wire.Service, name, resource string) wire.Spec {
	reads := slices.ContainsFunc([]string{"BatchGet", "Describe", "Get", "List"}, func(verb string) bool { return strings.HasPrefix(name, verb) })
	return wire.Spec{Service: of.Name, Name: name, Mutates: !reads, Resource: resource}
}

// Service is everything that the rest of Mica needs to know about one AWS service.
type Service struct {
	// API is the generated description of the service's protocol.
	API *wire.Service
	// Title is the service's name in Service Quotas, such as "AWS Backup". A service with quotas needs it.
	Title string
	// Endpoint offers interface VPC endpoints under the service's signing name.
	Endpoint bool
	// Register adds the actions, and says which resources their requests are about.
	Register func(*Registry)
	// Loops run on the leader.
	Loops []reconcile.Loop
	// Gauges reports the metrics that follow from the state. It is called once a minute, and may be nil.
	Gauges func(store.Reader, metric.Gauge)
	// Findings checks the delegations and references that the service has stored. It may be nil.
	Findings func(ctx context.Context, tx *store.Tx) []Finding
	// Problems reports the service's failed or endangered work. Every service with loops or jobs needs it.
	Problems problem.Source
	// Quotas are shown and raised by Service Quotas and by `mica quota`.
	Quotas []quota.Quota
	// Policies are the AWS managed policies that are named after this service.
	Policies []Policy
	// LinkedRole follows AWSServiceRoleFor in the name of the service-linked role. The default is the capitalized signing name.
	LinkedRole string
	// Reading is the service's part of the AWS managed policies that cover all services.
	Reading Reading

	// Taggable reads and changes the tags of the service's resources. If it is set, the tag actions that Register leaves out
	// are derived from it, and so is Tags.
	Taggable TagActions
	// Tags returns the tags of one of the service's resources. It returns nil unless the resource exists and
	// belongs to the call's account, or to any account if the service has ResourcePolicy. The front turns the tags
	// into aws:ResourceTag.
	Tags func(c *action.Call, resource arn.ARN) model.Tags
	// TagKey is the service's own name for aws:ResourceTag, such as "ec2:ResourceTag", if it has one.
	TagKey string
	// TagIndex connects the service to the Resource Groups Tagging API. Every service with tags needs it.
	TagIndex TagIndex

	// ResourcePolicy returns the account that owns a resource, and the resource's policy as iam.BindPolicy returned it.
	// It must answer for the resources of all accounts. It is nil if the service has no resource policies.
	ResourcePolicy func(c *action.Call, resource arn.ARN) (owner, policy string)

	// UnsetKeys are the condition keys that AWS documents for the service but that cannot apply here, each with the
	// reason. An entry is a key, or an action, a space and a key; * stands for any characters. The key "resource"
	// means that the action is authorized on "*" although AWS documents a resource type.
	UnsetKeys map[string]string

	// Sensitive names, by action, a member whose values the audit trail hides. Members that AWS's model marks, and those
	// with a name like Password or UserData, are always hidden.
	Sensitive map[string]string
	// ResourceMembers has the request members that name the service's resources, with CloudFormation's name of their type.
	// The audit trail lists their values as a call's resources. It finds EC2's IDs and IAM's names by itself.
	ResourceMembers map[string]string
}

// Unset returns the entry of UnsetKeys that covers a condition key of an action, or "".
func (s Service) Unset(action, key string) string {
	for _, entry := range slices.Sorted(maps.Keys(s.UnsetKeys)) {
		text := key
		if strings.Contains(entry, " ") {
			text = action + " " + key
		}
		if authref.Match(entry, text) {
			return entry
		}
	}
	return ""
}

// Env is what services may use besides the state. Tests leave out what they do not need.
type Env struct {
	Log *slog.Logger
	// Operator is the id of the operator's account.
	Operator string
	// Keys seal the secrets in the state.
	Keys *seal.Keyring
	// Metrics stores samples.
	Metrics metric.Store
	// Mail reports whether the servers have a mail server.
	Mail bool
	// CheckTarget returns an error if an account may not send events to a target.
	CheckTarget func(account, target string) error
	// IssuerReach lists the networks that OpenID Connect issuers may be in besides the internet.
	IssuerReach []netip.Prefix
	// LookupCalls searches the audit trails of all servers.
	LookupCalls func(ctx context.Context, q trail.Query) (trail.Found, error)
	// Audit adds a call that a service has made for a user to the audit trail. It may be nil.
	Audit func(trail.Call)
	// Command sends a command to a host and waits for the reply.
	Command func(ctx context.Context, host string, c *agentpb.Command) (*agentpb.Reply, error)
	// Objects reaches the stores of S3 objects.
	Objects objects.Stores
	// GuestStream starts a script in a guest, and returns the other end of its descriptor 3.
	GuestStream func(ctx context.Context, host string, script *agentpb.GuestExec) (io.ReadWriteCloser, error)

	// The remaining fields connect services to each other. Install and the services' constructors set them.

	// Access decides what callers may do. The service iam sets it.
	Access Access
	// Parameter returns the value of an SSM parameter that the caller may read. The service ssm sets it.
	Parameter func(c *action.Call, name string) (string, error)
	// Bucket returns a client for any account's bucket, or nil. The client checks the owner's quota and refuses
	// a locked account's bucket, but it checks no permissions. The service s3 sets it.
	Bucket func(r store.Reader, name string) *objects.Bucket
	// ReportChange stores the events of a write to a bucket. It works on any server. Package assembly sets it.
	ReportChange func(context.Context, objects.Change) error
	// OpenSession returns the data channel of a Session Manager session, once. It works only on the leader, and its caller
	// must have checked the session's token. The service ssm sets it.
	OpenSession func(ctx context.Context, db store.DB, id string) (io.ReadWriteCloser, error)
	// Types answers questions about instance types. The service ec2 sets it.
	Types InstanceTypes
	// Alarms are the actions that alarms can take. Each service adds its own.
	Alarms *alarm.Actions
	// CheckGrowth is for reconcile.Runner. Package services sets it.
	CheckGrowth func(store.Reader, store.Growth) error
	// Registry and Services are complete once Install has returned.
	Registry *Registry
	Services []Service

	refusals *recentRefusals
}

// Install builds services in the given order, and then registers their actions. It returns the completed environment.
func Install(env Env, constructors ...func(*Env) Service) *Env {
	env.Registry, env.Alarms = wire.NewRegistry[*action.Call](), new(alarm.Actions)
	env.refusals = new(recentRefusals)
	if env.Log == nil {
		env.Log = slog.New(slog.DiscardHandler)
	}
	for _, build := range constructors {
		s := build(&env)
		s.TagIndex = s.TagIndex.withDefaults(s.API.Name)
		if s.Tags == nil && s.Taggable != nil {
			s.Tags = tagsByARN(s.Taggable)
		}
		env.Services = append(env.Services, s)
	}
	if env.Access != nil {
		env.Access = withEditors{env.Access, &env}
	}
	for _, s := range env.Services {
		env.Registry.Add(s.API)
		s.Register(env.Registry)
		if s.Taggable != nil {
			deriveTagHandlers(env.Registry, s)
		}
		env.Registry.ResourceMembers(s.API, s.ResourceMembers)
		if s.Tags != nil {
			env.Registry.TagsOf(s.API, s.TagKey, func(c *action.Call, a arn.ARN) map[string]string { return s.Tags(c, a) })
		}
		if s.ResourcePolicy != nil {
			env.Registry.PoliciesOf(s.API, s.ResourcePolicy)
		}
		for name, member := range s.Sensitive {
			env.Registry.Sensitive(s.API, name, member)
		}
	}
	return &env
}

// Loops returns the control loops of all services.
func (e *Env) Loops() (all []reconcile.Loop) {
	for _, s := range e.Services {
		all = append(all, s.Loops...)
	}
	return all
}

// Quotas returns the quotas of all services.
func (e *Env) Quotas() (all []quota.Quota) {
	for _, s := range e.Services {
		all = append(all, s.Quotas...)
	}
	return all
}

// EndpointServices returns all services for which a VPC endpoint can be created, sorted by name.
func (e *Env) EndpointServices() []model.EndpointService {
	all := slices.Clone(model.EndpointServices)
	for _, s := range e.Services {
		if s.Endpoint {
			all = append(all, model.EndpointServiceNamed(s.API.Signs))
		}
	}

	slices.SortFunc(all, func(a, b model.EndpointService) int { return strings.Compare(a.Name, b.Name) })
	return all
}
