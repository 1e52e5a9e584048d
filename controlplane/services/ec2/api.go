// Package ec2 has the actions of the EC2 API, with one file for each resource. Instances, volumes and images are here,
// and the network actions are in package vpc. An action is a function over a transaction. The types of its request
// and response are generated from AWS's published model, and package wire serves it over HTTP.
package ec2

import (
	"context"
	"net/netip"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/compute/runlimit"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/ec2/vpc"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/guest/catalog"
)

// Zone is an availability zone.
type Zone = resource.Zone

// Region is a region with its zones.
type Region = resource.Region

// Deps is what the actions need besides the store.
type Deps struct {
	Regions []Region
	// Types are the instance types on offer.
	Types *TypeTable
	// PublicPool is where public addresses come from.
	PublicPool netip.Prefix
	// IPv6Pool is where the IPv6 blocks of VPCs come from. If it is zero, they are unique local addresses.
	IPv6Pool netip.Prefix
	// Quotas override the default quotas of accounts, by name. Other quotas have EC2's values. See QuotaNames.
	Quotas map[string]int
	// RequireTokens makes new instances require IMDSv2, unless their account or their launch request overrides that.
	RequireTokens bool
	// Placement is the operator's policy.
	Placement scheduler.Policy
	// ImageBuckets maps the buckets for image imports and exports to their locations: a folder's path, or a URL such as
	// s3://bucket?endpoint=https://host. A bucket that is only for one account is named ACCOUNT/NAME.
	ImageBuckets map[string]string
	// ImageReach has networks that accounts may import images from, besides the internet.
	ImageReach []netip.Prefix
	// Catalog reads the images that accounts can import by name. Nil is an empty catalog.
	Catalog func() (catalog.Catalog, error)
	// Console asks an instance's host for the guest's serial console output and its time. It returns the newest output
	// if latest is set, and otherwise the last saved output. If the instance has no host, data is empty. If Console is
	// nil, the action returns Unsupported.
	Console func(ctx context.Context, hostID, instanceID string, latest bool) (data []byte, at time.Time, err error)
	// Screenshot asks an instance's host for a JPEG of its screen. Nil is for a cloud without hosts.
	Screenshot func(ctx context.Context, hostID, instanceID string) ([]byte, error)
	// Variables asks an instance's host for its UEFI variables, in EC2's format. It is nil in a cloud without hosts.
	Variables func(ctx context.Context, hostID, instanceID string) ([]byte, error)
}

// API answers the actions.
type API struct {
	deps    Deps
	env     *kit.Env
	cloud   *resource.Cloud
	network *vpc.API
}

func newAPI(deps Deps, env *kit.Env) *API {
	a := &API{deps: deps, env: env, cloud: &resource.Cloud{Regions: deps.Regions, Quotas: deps.Quotas}}
	a.network = vpc.New(a.cloud, vpc.Deps{
		Env: env, PublicPool: deps.PublicPool, IPv6Pool: deps.IPv6Pool, InstanceLimits: a.instanceLimits, Command: env.Command,
	})
	return a
}

// With returns the constructor of the service.
func With(deps Deps) func(*kit.Env) kit.Service {
	if deps.Types == nil {
		deps.Types = StandardTypes()
	}
	return func(env *kit.Env) kit.Service {
		a := newAPI(deps, env)
		env.Types = typeChooser{a}
		market := Market{a}
		return kit.Service{
			API: wire.EC2, Register: a.register, Quotas: Quotas(), Policies: managedPolicies,
			Tags: resourceTags, TagIndex: tagIndex, TagKey: "ec2:ResourceTag",
			Findings: a.findings, UnsetKeys: unsetKeys,
			Problems: problem.Join(instanceProblems, snapshotProblems, importProblems, a.fleetProblems, vpnProblems, transitProblems),
			Loops: []reconcile.Loop{
				{Name: "market", Keys: market.Keys, Do: market.Do, Hint: market.Hint, Interval: 10 * time.Minute, Timeout: time.Minute, Workers: 2, Account: marketAccount, Urgent: true},
				runlimit.Loop(env.Metrics),
				resource.ForgetDeleted(),
			},
			Title: "Amazon Elastic Compute Cloud (Amazon EC2)",
			Reading: kit.Reading{
				ReadOnly: []string{"Describe*", "Get*", "List*", "Search*"},
				Audit:    []string{"Describe*", "GetEbs*", "GetManagedPrefixList*"},
				ViewOnly: []string{"Describe*"},
			},
		}
	}
}

func (a *API) findings(ctx context.Context, tx *store.Tx) []kit.Finding {
	return append(a.fleetFindings(ctx, tx), vpc.MirrorFindings(tx)...)
}

func (a *API) register(r *kit.Registry) {
	a.registerInstanceTypes(r)
	a.registerLaunch(r)
	a.registerSpot(r)
	a.registerFleets(r)
	a.registerSpotFleets(r)
	a.registerUefiData(r)
	a.registerLaunchTemplates(r)
	a.registerInstances(r)
	a.registerInstanceStates(r)
	a.registerInstanceMonitoring(r)
	a.registerInstanceStatus(r)
	a.registerInstanceAttributes(r)
	a.registerInstanceNames(r)
	a.registerInstanceOptions(r)
	a.registerMetadataDefaults(r)
	a.registerSerialConsole(r)
	a.registerTopology(r)
	a.registerInstanceProfiles(r)
	a.registerPlacement(r)
	a.registerImages(r)
	a.registerVolumes(r)
	a.registerSnapshots(r)
	a.registerKeyPairs(r)
	a.network.Register(r)
	a.registerTags(r)
	a.registerRegions(r)
	r.ResourcesOf(wire.EC2.Name, a.resources)
}
