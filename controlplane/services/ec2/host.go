package ec2

import (
	"errors"
	"iter"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerDedicatedHosts(r *wire.Registry[*action.Call]) {
	const recovery = "HostRecovery and HostMaintenance are stored but have no effect"
	wire.Handle(r, wire.Spec{Name: "AllocateHosts", Resource: "+dedicated-host", Mutates: true, Partial: recovery}, a.allocateHosts)
	wire.Check(r, "AllocateHosts", checkAllocateHosts)
	wire.Handle(r, wire.Spec{Name: "ReleaseHosts", Resource: "dedicated-host", Mutates: true}, a.releaseHosts)
	wire.Handle(r, wire.Spec{Name: "ModifyHosts", Resource: "dedicated-host", Mutates: true, Partial: recovery}, a.modifyHosts)
	wire.Check(r, "ModifyHosts", func(in *gen.ModifyHostsRequest) error {
		if in.InstanceType != nil && in.InstanceFamily != nil {
			return typeOrFamily()
		}
		return nil
	})
	wire.Handle(r, wire.Spec{Name: "DescribeHosts"}, a.describeHosts)
}

func typeOrFamily() error {
	return apierr.New("InvalidParameterCombination", "Specify either an instance type or an instance family, not both.")
}

func checkAllocateHosts(in *gen.AllocateHostsRequest) error {
	switch n := ptr.Or(in.Quantity, 1); {
	case in.InstanceType != nil && in.InstanceFamily != nil:
		return typeOrFamily()
	case in.InstanceType == nil && in.InstanceFamily == nil:
		return resource.MissingParameter("InstanceType")
	case n < 1 || n > maxLaunch:
		return apierr.New("InvalidParameterValue", "Value (%d) for parameter quantity is invalid. Expecting 1 to %d.", n, maxLaunch)
	case in.OutpostArn != nil || len(in.AssetIds) > 0:
		return apierr.New("Unsupported", "The requested configuration is currently not supported: Outposts.")
	}
	return resource.RequireOneZone(in.AvailabilityZone, in.AvailabilityZoneId)
}

// hostConfiguration is what a Dedicated Host of a type or family must have room for.
func (a *API) hostConfiguration(c *action.Call, typ, family string) (*InstanceType, error) {
	if typ != "" {
		if t := a.deps.Types.Get(typ); t != nil {
			return t, a.deps.Types.checkUpgraded(c, t)
		}
		return nil, apierr.New("InvalidHostConfiguration", "The instance type '%s' is not available.%s", apierr.Clip(typ), a.deps.Types.whyUnknown(typ))
	}
	var least *InstanceType
	for _, t := range a.deps.Types.All() {
		if t.family() == family && (least == nil || t.MemoryMiB < least.MemoryMiB) {
			least = t
		}
	}
	if least == nil {
		return nil, apierr.New("InvalidHostConfiguration", "The instance family '%s' is not available.", apierr.Clip(family))
	}
	return least, nil
}

// allocateHosts allocates empty hosts to the caller as Dedicated Hosts.
func (a *API) allocateHosts(c *action.Call, in *gen.AllocateHostsRequest) (*gen.AllocateHostsResult, error) {
	instanceType, err := a.hostConfiguration(c, ptr.Val(in.InstanceType), ptr.Val(in.InstanceFamily))
	if err != nil {
		return nil, err
	}
	tags, err := resource.ParseTagSpecs(in.TagSpecifications, "dedicated-host")
	if err != nil {
		return nil, err
	}
	zone, err := a.cloud.ZoneName(c, ptr.Val(in.AvailabilityZone), ptr.Val(in.AvailabilityZoneId))
	if err != nil {
		return nil, err
	}
	n := int(ptr.Or(in.Quantity, 1))
	if err := a.cloud.CheckQuota(c, quotaHosts, resource.Count(resource.OwnedRows(store.DedicatedHostsByAccount)(c), func(d *model.DedicatedHost) bool { return d.Released.IsZero() }), n); err != nil {
		return nil, err
	}
	place, why := scheduler.Place(lifecycle.View(c, c.Region, a.deps.Placement), scheduler.Request{
		Account: c.Account, Zones: []string{zone}, Arch: instanceType.Arch, Accel: instanceType.Accel,
		VCPUs: instanceType.VCPUs, MemoryMiB: instanceType.MemoryMiB, Min: n, Max: n, Tenancy: scheduler.WholeHost,
		Devices: instanceType.deviceNeeds(),
		Cores:   instanceType.dedicatedCores(),
	})
	if len(place.Assignments) == 0 {
		if err := a.checkOfferedIn(c, instanceType.Name, instanceType.Arch, []string{zone}); err != nil {
			return nil, err
		}
		return nil, apierr.WithStatus(500, "InsufficientHostCapacity", "There is not enough capacity to fulfill your Dedicated Host request.").Because(why.String())
	}
	out := &gen.AllocateHostsResult{}
	for _, assignment := range place.Assignments {
		d := &model.DedicatedHost{
			ID: ids.New(ids.DedicatedHost), Owned: c.Owner(), Zone: place.Zone, Host: assignment.Host,
			InstanceType: ptr.Val(in.InstanceType), InstanceFamily: ptr.Val(in.InstanceFamily), AutoPlacement: ptr.Or(in.AutoPlacement, "on"),
			HostRecovery: ptr.Or(in.HostRecovery, "off"), Maintenance: ptr.Or(in.HostMaintenance, "off"),
			ClientToken: ptr.Val(in.ClientToken), Allocated: c.Now(), Tags: tags["dedicated-host"].Clone(),
		}
		if err := store.DedicatedHosts.Put(c.Tx, d); err != nil {
			return nil, err
		}
		if err := lifecycle.Allocate(c.Tx, assignment.Host, d.ID, d.Account); err != nil {
			return nil, err
		}
		out.HostIds = append(out.HostIds, d.ID)
	}
	return out, nil
}

// hostState is a Dedicated Host's state as EC2 names it.
func hostState(r store.Reader, d *model.DedicatedHost) string {
	if !d.Released.IsZero() {
		return "released"
	}
	switch h := store.Hosts.Get(r, d.Host); {
	case h == nil:
		return "permanent-failure"
	case !h.Up:
		return "under-assessment"
	}
	return "available"
}

// boots yields the boots on a Dedicated Host.
func boots(r store.Reader, d *model.DedicatedHost) iter.Seq[*model.Boot] {
	return resource.Where(store.BootsByHost.All(r, d.Host), func(b *model.Boot) bool { return d.Host != "" && b.Phase < model.PhaseEnded })
}

// each calls do for each of the given Dedicated Hosts, and reports the result for each.
func each(c *action.Call, hostIDs []string, do func(*model.DedicatedHost) error) (done []string, failed []*gen.UnsuccessfulItem, err error) {
	done, failed = []string{}, []*gen.UnsuccessfulItem{}
	for _, id := range hostIDs {
		d, err := resource.DedicatedHosts.Require(c, id)
		if err == nil {
			err = do(d)
		}
		if e, ok := errors.AsType[*apierr.Error](err); ok {
			failed = append(failed, &gen.UnsuccessfulItem{ResourceId: &id, Error: &gen.UnsuccessfulItemError{Code: new("Client." + e.Code), Message: &e.Message}})
			continue
		} else if err != nil {
			return nil, nil, err
		}
		done = append(done, id)
	}
	return done, failed, nil
}

func (a *API) releaseHosts(c *action.Call, in *gen.ReleaseHostsRequest) (*gen.ReleaseHostsResult, error) {
	done, failed, err := each(c, in.HostIds, func(d *model.DedicatedHost) error {
		if !d.Released.IsZero() {
			return apierr.New("InvalidHost.Released", "The Dedicated Host '%s' has already been released.", d.ID)
		}
		for range boots(c, d) {
			return apierr.New("InvalidHost.Occupied", "Dedicated host '%s' cannot be released as it is occupied by instances: stop or terminate them.", d.ID)
		}
		if err := lifecycle.Allocate(c.Tx, d.Host, "", ""); err != nil {
			return err
		}
		next := *d
		next.Released, next.Host = c.Now(), ""
		return store.DedicatedHosts.Put(c.Tx, &next)
	})
	return &gen.ReleaseHostsResult{Successful: done, Unsuccessful: failed}, err
}

func (a *API) modifyHosts(c *action.Call, in *gen.ModifyHostsRequest) (*gen.ModifyHostsResult, error) {
	if in.AutoPlacement == nil && in.HostRecovery == nil && in.HostMaintenance == nil && in.InstanceType == nil && in.InstanceFamily == nil {
		return nil, apierr.New("InvalidParameterCombination", "No attributes specified.")
	}
	if in.InstanceType != nil || in.InstanceFamily != nil {
		if _, err := a.hostConfiguration(c, ptr.Val(in.InstanceType), ptr.Val(in.InstanceFamily)); err != nil {
			return nil, err
		}
	}
	done, failed, err := each(c, in.HostIds, func(d *model.DedicatedHost) error {
		if !d.Released.IsZero() {
			return apierr.New("InvalidHostState", "The Dedicated Host '%s' has been released.", d.ID)
		}
		next := *d
		next.AutoPlacement = ptr.Or(in.AutoPlacement, d.AutoPlacement)
		next.HostRecovery = ptr.Or(in.HostRecovery, d.HostRecovery)
		next.Maintenance = ptr.Or(in.HostMaintenance, d.Maintenance)
		if in.InstanceType != nil || in.InstanceFamily != nil {
			next.InstanceType, next.InstanceFamily = ptr.Val(in.InstanceType), ptr.Val(in.InstanceFamily)
			for b := range boots(c, d) {
				if i := store.Instances.Get(c, b.Instance); i != nil && !supports(&next, a.deps.Types.Get(i.Type)) {
					return apierr.New("InvalidHostConfiguration",
						"The Dedicated Host '%s' runs the instance '%s' of type %s, which the new configuration does not support.", d.ID, i.ID, i.Type)
				}
			}
		}
		return store.DedicatedHosts.Put(c.Tx, &next)
	})
	return &gen.ModifyHostsResult{Successful: done, Unsuccessful: failed}, err
}

// supports reports whether a Dedicated Host is for a type.
func supports(d *model.DedicatedHost, t *InstanceType) bool {
	return t != nil && (d.InstanceType == t.Name || (d.InstanceFamily != "" && d.InstanceFamily == t.family()))
}

// hostsFor returns the hosts on which an instance with host tenancy may run.
func hostsFor(c *action.Call, p model.Placement, instanceType *InstanceType) []string {
	out := []string{}
	for d := range resource.OwnedRows(store.DedicatedHostsByAccount)(c) {
		named := p.HostID == d.ID
		if named || (p.HostID == "" && d.AutoPlacement == "on") {
			if supports(d, instanceType) && hostState(c, d) == "available" {
				out = append(out, d.Host)
			}
		}
	}
	return out
}

type hostRow = resource.RowWithReader[*model.DedicatedHost]

var dedicatedHosts = resource.DedicatedHosts.ListingWithReader("DescribeHosts", wire.PageLimits{Min: 5, Max: 500, NotWithIDs: "hostIds"},
	resource.Fields[hostRow]{
		"auto-placement":      func(d hostRow) []string { return resource.StringValue(d.Row.AutoPlacement) },
		"availability-zone":   func(d hostRow) []string { return resource.StringValue(d.Row.Zone) },
		"client-token":        func(d hostRow) []string { return resource.StringValue(d.Row.ClientToken) },
		"host-reservation-id": resource.NoValue[hostRow],
		"instance-type":       func(d hostRow) []string { return resource.StringValue(d.Row.InstanceType) },
		"state":               func(d hostRow) []string { return resource.StringValue(hostState(d.Reader, d.Row)) },
	})

func (a *API) describeHosts(c *action.Call, in *gen.DescribeHostsRequest) (*gen.DescribeHostsResult, error) {
	rows, next, err := dedicatedHosts.Page(c, in.HostIds, in.Filter, in.MaxResults, in.NextToken)
	return &gen.DescribeHostsResult{Hosts: kit.Map(rows, func(d hostRow) *gen.Host { return a.toDedicatedHost(c, d.Row) }), NextToken: next}, err
}

func (a *API) toDedicatedHost(c *action.Call, d *model.DedicatedHost) *gen.Host {
	out := &gen.Host{
		HostId: &d.ID, OwnerId: &d.Account, AvailabilityZone: &d.Zone, AvailabilityZoneId: new(model.ZoneID(d.Zone)), AutoPlacement: &d.AutoPlacement,
		HostRecovery: &d.HostRecovery, HostMaintenance: &d.Maintenance, ClientToken: ptr.NonZero(d.ClientToken), State: new(hostState(c, d)),
		AllocationTime: &d.Allocated, Tags: resource.TagsOrEmpty(d.Tags), Instances: []*gen.HostInstance{}, MemberOfServiceLinkedResourceGroup: new(false),
		AllowsMultipleInstanceTypes: new("off"), HostProperties: &gen.HostProperties{InstanceType: ptr.NonZero(d.InstanceType), InstanceFamily: ptr.NonZero(d.InstanceFamily)},
	}
	if d.InstanceFamily != "" {
		out.AllowsMultipleInstanceTypes = new("on")
	}
	out.ReleaseTime = resource.NonZeroTime(d.Released)
	h, ok := lifecycle.View(c, c.Region, a.deps.Placement).Hosts.Get(d.Host)
	if !ok {
		return out
	}
	vcpus, mib := a.deps.Placement.VCPUs(&h), a.deps.Placement.MemoryMiB(&h)
	out.HostProperties.Cores, out.HostProperties.TotalVCpus = new(int64(h.VCPUs)), new(int64(vcpus))
	out.AvailableCapacity = &gen.AvailableCapacity{AvailableVCpus: new(int64(vcpus - h.UsedVCPUs)), AvailableInstanceCapacity: []*gen.InstanceCapacity{}}
	for _, t := range a.deps.Types.including(c, []string{d.InstanceType}) {
		total, left := min(vcpus/t.VCPUs, mib/t.MemoryMiB), max(0, min((vcpus-h.UsedVCPUs)/t.VCPUs, (mib-h.UsedMemoryMiB)/t.MemoryMiB))
		if t.Dedicated && supports(d, t) {
			row := store.Hosts.Get(c, d.Host)
			total = scheduler.CountFitting(lifecycle.AllNodes(row), t.dedicatedCores(), t.MemoryMiB)
			left = scheduler.CountFitting(lifecycle.FreeNodes(c, row), t.dedicatedCores(), t.MemoryMiB)
		}
		if supports(d, t) && total > 0 {
			out.AvailableCapacity.AvailableInstanceCapacity = append(out.AvailableCapacity.AvailableInstanceCapacity,
				&gen.InstanceCapacity{InstanceType: &t.Name, TotalCapacity: new(int64(total)), AvailableCapacity: new(int64(left))})
		}
	}
	for b := range boots(c, d) {
		if i := store.Instances.Get(c, b.Instance); i != nil {
			out.Instances = append(out.Instances, &gen.HostInstance{InstanceId: &i.ID, InstanceType: &i.Type, OwnerId: &i.Account})
		}
	}
	return out
}
