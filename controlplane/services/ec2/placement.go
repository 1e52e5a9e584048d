package ec2

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerPlacement(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "ModifyInstancePlacement", Resource: "instance placement-group dedicated-host", Mutates: true, Partial: "no host resource groups"}, a.modifyInstancePlacement)
	a.registerDedicatedHosts(r)
	a.registerPlacementGroups(r)
	a.registerCapacityReservations(r)
	a.registerReservedInstances(r)
}

func tenancy(p model.Placement) string  { return cmp.Or(p.Tenancy, resource.TenancyDefault) }
func affinity(p model.Placement) string { return cmp.Or(p.Affinity, "default") }

// resolvePlacement returns the placement constraints of a launch.
func (a *API) resolvePlacement(c *action.Call, l *launch) (p model.Placement, err error) {
	if in := l.in.Placement; in != nil {
		if in.HostResourceGroupArn != nil || in.SpreadDomain != nil {
			return p, apierr.New("Unsupported", "The requested configuration is currently not supported: host resource groups and spread domains.")
		}
		p.Tenancy = ptr.Val(in.Tenancy)
		if in.Affinity != nil && *in.Affinity != "" {
			if *in.Affinity != "default" && *in.Affinity != "host" {
				return p, apierr.New("InvalidAffinity", "The affinity '%s' is not valid. Expecting default or host.", apierr.Clip(*in.Affinity))
			}
			p.Affinity = *in.Affinity
		}
		if (in.GroupName != nil && *in.GroupName != "") || (in.GroupId != nil && *in.GroupId != "") {
			g, err := findGroup(c, ptr.Val(in.GroupName), ptr.Val(in.GroupId))
			if err != nil {
				return p, err
			}
			p.GroupID = g.ID
		}
		p.HostID, p.Partition = ptr.Val(in.HostId), int(ptr.Val(in.PartitionNumber))
	}
	if p.Tenancy == "" && p.HostID == "" && len(l.nics) > 0 && l.nics[0].subnet != nil {
		if v := store.VPCs.Get(c, l.nics[0].subnet.VPC); v != nil && v.Tenancy == resource.TenancyDedicated {
			p.Tenancy = resource.TenancyDedicated
		}
	}
	if p, err = reservationWish(c, p, l.in.CapacityReservationSpecification); err != nil {
		return p, err
	}
	return p, checkPlacement(c, &p)
}

// checkPlacement checks the parts of a placement against each other.
func checkPlacement(c *action.Call, p *model.Placement) error {
	if p.HostID != "" {
		d, err := resource.DedicatedHosts.Require(c, p.HostID)
		switch {
		case err != nil:
			return err
		case hostState(c, d) != "available":
			return apierr.New("InvalidHostState", "The Dedicated Host '%s' is %s, not available.", d.ID, hostState(c, d))
		}
		p.Tenancy = cmp.Or(p.Tenancy, resource.TenancyHost)
	}
	if p.Tenancy != resource.TenancyHost && (p.HostID != "" || p.Affinity == "host") {
		return apierr.New("InvalidParameterCombination", "A host ID or host affinity requires the tenancy 'host', not '%s'.", tenancy(*p))
	}
	g := store.PlacementGroups.Get(c, p.GroupID)
	switch {
	case g != nil && p.Tenancy == resource.TenancyHost:
		return apierr.New("InvalidParameterCombination", "Instances with the tenancy 'host' cannot be in a placement group.")
	case p.Partition != 0 && (g == nil || g.Strategy != groupPartition):
		return apierr.New("InvalidParameterCombination", "A partition number requires a placement group with the strategy 'partition'.")
	case p.Partition < 0 || (g != nil && p.Partition > g.Partitions):
		return apierr.New("InvalidParameterValue", "Value (%d) for parameter partitionNumber is invalid. The placement group '%s' has %d partitions.", p.Partition, g.Name, g.Partitions)
	}
	return nil
}

// placementRequest turns a placement into a request to the scheduler.
func (a *API) placementRequest(c *action.Call, p model.Placement, instanceType *InstanceType, platform string, zones []string) (scheduler.Request, error) {
	r := scheduler.Request{Account: c.Account, Zones: zones, Arch: instanceType.Arch, Accel: instanceType.Accel, VCPUs: instanceType.VCPUs, MemoryMiB: instanceType.MemoryMiB, Min: 1, Max: 1}
	switch p.Tenancy {
	case resource.TenancyDedicated:
		r.Tenancy = scheduler.Dedicated
	case resource.TenancyHost:
		r.Tenancy = scheduler.OnDedicatedHost
		if r.Hosts = hostsFor(c, p, instanceType); len(r.Hosts) == 0 {
			return r, apierr.New("IncompatibleHostRequirements",
				"No Dedicated Host is available for the instance type %s. "+
					"Allocate a host for that type, and either enable auto-placement or specify its host ID.", instanceType.Name)
		}
	}
	if host := lifecycle.TestedHost(c, c.Account); host != "" {
		r.Hosts = []string{host}
	}
	if g := store.PlacementGroups.Get(c, p.GroupID); g != nil {
		r.Group = lifecycle.GroupOf(c, g)
		if !p.Chosen {
			r.Group.Partition = p.Partition
		}
	}
	return r, addSlots(c, p, instanceType, platform, &r)
}

// noRoom is the error for a request that the scheduler refused.
func noRoom(p model.Placement, instanceType string, zones []string, why scheduler.Explanation) error {
	switch {
	case p.Tenancy == resource.TenancyHost:
		return apierr.New("InsufficientCapacityOnHost", "There is not enough capacity on the Dedicated Host to launch or start the instance: %s.", why)
	case p.Target != "":
		return reservationExceeded(p.Target)
	}
	return noCapacity(instanceType, zones, why)
}

// modifyInstancePlacement changes a stopped instance's placement constraints. The next start finds a host for it. The
// root volume is not moved.
func (a *API) modifyInstancePlacement(c *action.Call, in *gen.ModifyInstancePlacementRequest) (*gen.ModifyInstancePlacementResult, error) {
	i, err := getInstance(c, in.InstanceId)
	if err != nil {
		return nil, err
	}
	if in.HostResourceGroupArn != nil {
		return nil, apierr.New("Unsupported", "The requested configuration is currently not supported: host resource groups.")
	}
	if in.Affinity == nil && in.GroupName == nil && in.GroupId == nil && in.HostId == nil && in.Tenancy == nil && in.PartitionNumber == nil {
		return nil, apierr.New("InvalidParameterCombination", "No placement attributes specified.")
	}
	next := *i.Instance
	p := &next.Placement
	if err := regroup(c, p, in); err != nil {
		return nil, err
	}
	if in.HostId != nil {
		if _, err := resource.DedicatedHosts.Require(c, *in.HostId); err != nil {
			return nil, err
		}
	}
	if i.state != model.StateStopped {
		return nil, apierr.New("IncorrectInstanceState", "The instance '%s' is not in the 'stopped' state.", i.ID)
	}
	if in.Tenancy != nil && *in.Tenancy != tenancy(*p) {
		if *in.Tenancy == resource.TenancyDefault || tenancy(*p) == resource.TenancyDefault {
			return nil, apierr.New("InvalidTenancy", "The tenancy of the instance '%s' cannot be changed from %s to %s.", i.ID, tenancy(*p), *in.Tenancy)
		}
		p.Tenancy = *in.Tenancy
		if p.Tenancy != resource.TenancyHost {
			p.HostID, p.Affinity = "", ""
		}
	}
	p.Affinity = ptr.Or(in.Affinity, p.Affinity)
	p.HostID = ptr.Or(in.HostId, p.HostID)
	if p.Affinity == "host" && p.HostID == "" {
		return nil, apierr.New("InvalidParameterCombination", "The affinity 'host' requires a host ID.")
	}
	if err := checkPlacement(c, p); err != nil {
		return nil, err
	}
	return &gen.ModifyInstancePlacementResult{Return: new(true)}, store.Instances.Put(c.Tx, &next)
}

// regroup changes the placement group; an empty name takes the instance out of it.
func regroup(c *action.Call, p *model.Placement, in *gen.ModifyInstancePlacementRequest) error {
	if in.GroupName != nil || in.GroupId != nil {
		p.GroupID, p.Partition, p.Chosen = "", 0, false
		if ptr.Val(in.GroupName) != "" || ptr.Val(in.GroupId) != "" {
			g, err := findGroup(c, ptr.Val(in.GroupName), ptr.Val(in.GroupId))
			if err != nil {
				return err
			}
			p.GroupID = g.ID
		}
	}
	if in.PartitionNumber != nil {
		p.Partition, p.Chosen = int(*in.PartitionNumber), false
	}
	return nil
}

// settled returns a placement updated with the scheduler's decision.
func settled(c *action.Call, p model.Placement, instanceType *InstanceType, assignment scheduler.Assignment) model.Placement {
	p.Accel = instanceType.Accel
	if p.Partition == 0 || p.Chosen {
		p.Partition, p.Chosen = assignment.Partition, assignment.Partition != 0
	}
	if p.Affinity == "host" && p.HostID == "" {
		if d := store.DedicatedHostsByHost.First(c, assignment.Host); d != nil {
			p.HostID = d.ID
		}
	}
	return p
}

// toPlacement shows where an instance is.
func (a *API) toPlacement(i *instanceRow) *gen.Placement {
	out := &gen.Placement{AvailabilityZone: &i.Zone, AvailabilityZoneId: a.cloud.ZoneID(i.Region, i.Zone), GroupName: empty, Tenancy: defaultTenancy}
	p := i.Placement
	if p == (model.Placement{}) {
		return out
	}
	out.Tenancy = new(tenancy(p))
	if p.Tenancy == resource.TenancyHost {
		out.Affinity, out.HostId = new(affinity(p)), ptr.NonZero(onDedicatedHost(i))
	}
	if g := store.PlacementGroups.Get(i.r, p.GroupID); g != nil {
		out.GroupName, out.GroupId = &g.Name, &g.ID
		out.PartitionNumber = ptr.NonZero(int64(p.Partition))
	}
	return out
}

// onDedicatedHost is the Dedicated Host that an instance is on, or is to start on.
func onDedicatedHost(i *instanceRow) string {
	if i.boot != nil && i.boot.Phase < model.PhaseEnded {
		if d := store.DedicatedHostsByHost.First(i.r, i.boot.Host); d != nil {
			return d.ID
		}
	}
	return i.Placement.HostID
}

// placementFields returns the DescribeInstances filters for placement.
func placementFields() map[string]instanceField {
	hosted := func(v func(*instanceRow) string) instanceField {
		onHost := func(i *instanceRow) bool { return i.Placement.Tenancy == resource.TenancyHost }
		return resource.When(onHost, func(i *instanceRow) []string { return resource.StringValue(v(i)) })
	}
	return map[string]instanceField{
		"tenancy":  func(i *instanceRow) []string { return resource.StringValue(tenancy(i.Placement)) },
		"affinity": hosted(func(i *instanceRow) string { return affinity(i.Placement) }),
		"host-id":  hosted(onDedicatedHost),
		"placement-group-name": func(i *instanceRow) []string {
			if g := store.PlacementGroups.Get(i.r, i.Placement.GroupID); g != nil {
				return resource.StringValue(g.Name)
			}
			return nil
		},
		"placement-partition-number": func(i *instanceRow) []string {
			if i.Placement.Partition == 0 {
				return nil
			}
			return resource.IntValue(i.Placement.Partition)
		},
		"capacity-reservation-id": func(i *instanceRow) []string { return resource.StringValue(inReservation(i)) },
		"capacity-reservation-specification.capacity-reservation-preference": func(i *instanceRow) []string {
			if i.Placement.Target != "" {
				return nil
			}
			return resource.StringValue(cmp.Or(i.Placement.Preference, "open"))
		},
		"capacity-reservation-specification.capacity-reservation-target.capacity-reservation-id": func(i *instanceRow) []string { return resource.StringValue(i.Placement.Target) },
	}
}

// both returns the intersection of two lists of hosts. A nil list means all hosts.
func both(a, b []string) []string {
	switch {
	case a == nil:
		return b
	case b == nil:
		return a
	}
	return slices.DeleteFunc(slices.Clone(a), func(host string) bool { return !slices.Contains(b, host) })
}
