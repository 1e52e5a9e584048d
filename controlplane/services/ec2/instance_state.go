package ec2

import (
	"cmp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/budget"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerInstanceStates(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "StartInstances", Resource: "instance", Mutates: true}, a.startInstances)
	wire.Handle(r, wire.Spec{Name: "StopInstances", Resource: "instance", Mutates: true}, a.stopInstances)
	wire.Check(r, "StopInstances", func(in *gen.StopInstancesRequest) error {
		if ptr.Val(in.Hibernate) && ptr.Val(in.SkipOsShutdown) {
			return apierr.New("InvalidParameterCombination", "The parameter SkipOsShutdown cannot be used with the parameter Hibernate.")
		}
		return nil
	})
	wire.Handle(r, wire.Spec{Name: "RebootInstances", Resource: "instance", Mutates: true}, a.rebootInstances)
	wire.Handle(r, wire.Spec{Name: "TerminateInstances", Resource: "instance", Mutates: true}, a.terminateInstances)
	wire.Check(r, "TerminateInstances", func(in *gen.TerminateInstancesRequest) error {
		if len(in.InstanceIds) == 0 {
			return apierr.New("InvalidParameterCombination", "No instances specified")
		}
		return nil
	})
}

// changeStates moves instances to another state. It checks all instances before it changes any, so an error means that
// nothing has changed.
func changeStates(c *action.Call, wanted []string, check func(*model.Instance, model.State) error, change func(*model.Instance, model.State) error) ([]*gen.InstanceStateChange, error) {
	if len(wanted) == 0 {
		return nil, resource.MissingParameter("InstanceId")
	}
	all, err := instanceListing.ByIDs(c, wanted)
	if err != nil {
		return nil, err
	}
	before := make([]model.State, len(all))
	for n, row := range all {
		before[n] = row.state
		if err := check(row.Instance, row.state); err != nil {
			return nil, err
		}
	}
	out := make([]*gen.InstanceStateChange, 0, len(all))
	for n, row := range all {
		if err := change(row.Instance, before[n]); err != nil {
			return nil, err
		}
		after := lifecycle.State(c, store.Instances.Get(c, row.ID))
		out = append(out, &gen.InstanceStateChange{InstanceId: &row.ID, PreviousState: toState(before[n]), CurrentState: toState(after)})
	}
	return out, nil
}

func toState(s model.State) *gen.InstanceState {
	return &gen.InstanceState{Code: &s.Code, Name: &s.Name}
}

func wrongState(i *model.Instance, verb string) error {
	return apierr.New("IncorrectInstanceState", "The instance '%s' is not in a state from which it can be %s.", i.ID, verb)
}

func (a *API) startInstances(c *action.Call, in *gen.StartInstancesRequest) (*gen.StartInstancesResult, error) {
	if ptr.Val(in.AdditionalInfo) != "" {
		return nil, apierr.New("Unsupported", "The requested configuration is currently not supported: additionalInfo.")
	}
	check := func(i *model.Instance, s model.State) error {
		switch s {
		case model.StateStopped, model.StatePending, model.StateRunning:
			return nil
		}
		return wrongState(i, "started")
	}
	changes, err := changeStates(c, in.InstanceIds, check, func(i *model.Instance, s model.State) error {
		if s != model.StateStopped {
			return nil
		}
		return a.start(c, i)
	})
	return &gen.StartInstancesResult{StartingInstances: changes}, err
}

// start begins a stopped instance's next boot.
func (a *API) start(c *action.Call, i *model.Instance) error {
	if err := budget.Check(c.Tx, i.Account); err != nil {
		return err
	}
	instanceType := a.deps.Types.Get(i.Type)
	if instanceType == nil {
		return apierr.New("Unsupported",
			"The instance type %s of '%s' is no longer available. Modify its 'instanceType' attribute and try again.", i.Type, i.ID)
	}
	if err := checkNotExpired(c, i); err != nil {
		return err
	}
	if store.Volumes.Get(c, i.RootVolume) == nil {
		return apierr.New("InvalidParameterValue", "Invalid value '%s' for instanceId. Instance does not have a volume attached at root (%s)", i.ID, i.RootDevice)
	}
	for _, v := range append(lifecycle.DataVolumes(c, i), store.Volumes.Get(c, i.RootVolume)) {
		if err := opensVolume(c, v); err != nil {
			return err
		}
	}
	next := *i
	next.Store, next.CPU = instanceType.Store, instanceType.fitCPU(i.CPU)
	if err := a.setDevicesForStart(c, &next, instanceType); err != nil {
		return err
	}
	if err := checkDrivers(c, lifecycle.Requirements(i), instanceType, next.Devices); err != nil {
		return err
	}
	if !i.HasSavedGuest() { // saved memory fits only the kind of pages that it was saved from
		next.CPUClass = instanceType.cpuClass()
	}
	if err := checkCoresKnown(c, instanceType); err != nil {
		return err
	}
	if err := a.spotAgain(c, &next, instanceType); err != nil {
		return err
	}
	assignment, err := a.placeStart(c, &next, instanceType)
	if err != nil {
		return withDeviceAdvice(c, err, next.Devices, []string{i.Zone})
	}
	if assignment.Reservation == "" {
		if err := a.moreInstances(c, instanceType.Name, instanceType.size(), 1); err != nil {
			return err
		}
	}
	next.Desired, next.DesiredAt, next.LaunchTime = model.WantRunning, c.Now(), c.Now()
	next.Epoch = next.NextEpoch()
	next.ForceStop, next.Transition = false, ""
	next.Placement = settled(c, next.Placement, instanceType, assignment)
	next.Reason = model.Reason{Code: "pending", Message: "pending"}
	if err := store.Instances.Put(c.Tx, &next); err != nil {
		return err
	}
	if err := a.network.AssignPublicAddresses(c, next.Interfaces); err != nil {
		return err
	}
	return a.beginBoot(c, &next, instanceType, assignment)
}

// placeStart places a start on a host that has the instance's volumes, or else on a host to which they can move. The
// instance counts against a matching reservation even if the slot is on another host; that slot is then released.
func (a *API) placeStart(c *action.Call, i *model.Instance, instanceType *InstanceType) (scheduler.Assignment, error) {
	zones := []string{i.Zone}
	request, err := a.placementRequest(c, i.Placement, instanceType, i.Platform, zones)
	if err != nil {
		return scheduler.Assignment{}, err
	}
	request.Devices, request.CPULevel = i.Devices, lifecycle.Requirements(i).CPULevel
	request.SlotsOnly, request.Firmware, request.Disks = false, i.Firmware, len(lifecycle.DataVolumes(c, i))
	request.Features, request.DiskMiB, request.Processor = i.Needs(), i.Store.MiB(), lifecycle.ProcessorToResume(c, i)
	if request.Cores = lifecycle.CoresOf(i); request.Cores.Count > 0 {
		request.Slots = nil
	}
	lifecycle.RequireIPv6(c, i, &request)
	lifecycle.RequireMirroring(c, i, &request)
	lifecycle.RequireHostedZones(c, i.VPCID, &request)
	if err := requireLANsToStart(c, i, &request); err != nil {
		return scheduler.Assignment{}, err
	}
	place, why := a.placeNearVolumes(c, i, request)
	elsewhere := slices.IndexFunc(request.Slots, func(s scheduler.Slot) bool { return s.Count > 0 })
	switch {
	case i.Placement.Target != "" && elsewhere < 0:
		return scheduler.Assignment{}, reservationExceeded(i.Placement.Target)
	case len(place.Assignments) == 0 && why.NoLAN():
		return scheduler.Assignment{}, noLAN(c, request)
	case len(place.Assignments) == 0 && why.NoCPULevel():
		return scheduler.Assignment{}, noCPULevel(request.CPULevel, zones)
	case len(place.Assignments) == 0 && why.NoProcessor():
		return scheduler.Assignment{}, noProcessor(i, request.Processor)
	case len(place.Assignments) == 0 && i.Placement.Tenancy != resource.TenancyHost:
		return scheduler.Assignment{}, cmp.Or(a.checkOfferedIn(c, i.Type, i.Arch, zones), noCapacity(i.Type, zones, why))
	case len(place.Assignments) == 0:
		return scheduler.Assignment{}, noRoom(i.Placement, i.Type, zones, why)
	}
	assignment := place.Assignments[0]
	if assignment.Reservation == "" && elsewhere >= 0 {
		assignment.Reservation = request.Slots[elsewhere].Reservation
	}
	return assignment, nil
}

// placeNearVolumes places a start as close to the instance's volumes as capacity allows. If that fails, it reports the
// reason for the hosts that have all of the volumes.
func (a *API) placeNearVolumes(c *action.Call, i *model.Instance, request scheduler.Request) (place scheduler.Placement, why scheduler.Explanation) {
	among := request.Hosts
	for n, hosts := range lifecycle.HostsToStart(c, i) {
		request.Hosts = among
		if hosts != nil {
			request.Hosts = both(among, hosts)
		}
		found, reason := scheduler.Place(lifecycle.View(c, c.Region, a.deps.Placement), request)
		if n == 0 || len(found.Assignments) > 0 {
			place, why = found, reason
		}
		if len(found.Assignments) > 0 {
			return place, why
		}
	}
	if i.Spot.Request == "" {
		place = lifecycle.PlaceOverSpot(c, c.Region, a.deps.Placement, request)
	}
	return place, why
}

func (a *API) stopInstances(c *action.Call, in *gen.StopInstancesRequest) (*gen.StopInstancesResult, error) {
	check := func(i *model.Instance, s model.State) error {
		switch {
		case s == model.StateTerminated || s == model.StateShuttingDown:
			return wrongState(i, "stopped")
		case s == model.StatePending && lifecycle.Boot(c, i).IsFirst() && !lifecycle.AwaitsHost(c, i):
			return apierr.New("IncorrectInstanceState", "Instance '%s' cannot be stopped as it has never reached the 'running' state.", i.ID)
		case ptr.Val(in.Hibernate) && !i.Hibernation:
			return apierr.New("UnsupportedHibernationConfiguration", "The instance '%s' is not enabled for hibernation. Launch it with HibernationOptions.Configured.", i.ID)
		case ptr.Val(in.Hibernate) && len(i.Devices) > 0:
			return checkDeviceUse(true, false)
		case ptr.Val(in.Hibernate) && i.Effective() == model.WantRunning && !settledGuest(c, i):
			return apierr.New("IncorrectInstanceState", "The instance '%s' is not ready to hibernate: it is starting or moving, or a device is being attached or detached. Try again in a moment.", i.ID)
		case i.Spot.Request != "" && !ptr.Val(store.SpotRequests.Get(c, i.Spot.Request)).Persistent:
			return apierr.New("UnsupportedOperation", "You can't stop the Spot Instance '%s' because it is associated with a one-time Spot Instance request.", i.ID)
		case i.NoAPIStop:
			return apierr.New("OperationNotPermitted", "The instance '%s' may not be stopped. Modify its 'disableApiStop' instance attribute and try again.", i.ID)
		}
		return nil
	}
	changes, err := changeStates(c, in.InstanceIds, check, func(i *model.Instance, _ model.State) error {
		if ptr.Val(in.Hibernate) && !ptr.Val(in.Force) && i.Effective() == model.WantRunning {
			return lifecycle.Hibernate(c.Tx, i)
		}
		// A hibernated instance has no operating system to shut down. Only Force discards its memory.
		return lifecycle.Stop(c.Tx, i, ptr.Val(in.Force) || (ptr.Val(in.SkipOsShutdown) && !i.Hibernated()))
	})
	return &gen.StopInstancesResult{StoppingInstances: changes}, err
}

func (a *API) terminateInstances(c *action.Call, in *gen.TerminateInstancesRequest) (*gen.TerminateInstancesResult, error) {
	check := func(i *model.Instance, s model.State) error {
		if i.NoAPITerminate && s != model.StateTerminated {
			return apierr.New("OperationNotPermitted", "The instance '%s' may not be terminated. Modify its 'disableApiTermination' instance attribute and try again.", i.ID)
		}
		return nil
	}
	force := ptr.Val(in.Force) || ptr.Val(in.SkipOsShutdown)
	changes, err := changeStates(c, in.InstanceIds, check, func(i *model.Instance, s model.State) error {
		if force && s == model.StateShuttingDown && i.Effective() == model.WantTerminated { // stop waiting for the guest
			next := *i
			next.ForceStop = true
			return store.Instances.Put(c.Tx, &next)
		}
		return lifecycle.Terminate(c.Tx, i, force)
	})
	return &gen.TerminateInstancesResult{TerminatingInstances: changes}, err
}

func (a *API) rebootInstances(c *action.Call, in *gen.RebootInstancesRequest) (*gen.RebootInstancesResult, error) {
	check := func(i *model.Instance, s model.State) error {
		if s != model.StateRunning {
			return apierr.New("IncorrectInstanceState", "The instance '%s' is not in the 'running' state: %s instances cannot be rebooted.", i.ID, strings.ToLower(s.Name))
		}
		return nil
	}
	_, err := changeStates(c, in.InstanceIds, check, func(i *model.Instance, _ model.State) error {
		next := *i
		next.RebootCount++
		return store.Instances.Put(c.Tx, &next)
	})
	return &gen.RebootInstancesResult{}, err
}
