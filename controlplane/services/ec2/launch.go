package ec2

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/ec2/vpc"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// registerLaunch registers the handlers of the API action RunInstances.
func (a *API) registerLaunch(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "RunInstances", Resource: "+instance", Mutates: true}, a.runInstances)
	wire.Check(r, "RunInstances", checkRunInstances)
	wire.Replay(r, "RunInstances", a.replayRun)
	wire.TokenScope(r, "RunInstances", a.zoneOfLaunch)
	wire.DryRun(r, "RunInstances", a.dryRunInstances)
}

// zoneOfLaunch returns the Availability Zone that a request names, directly or through a subnet, or "". A client token,
// which identifies the retries of a request, is valid only within that zone (EC2 developer guide, "RunInstances
// idempotency").
func (a *API) zoneOfLaunch(c *action.Call, in *gen.RunInstancesRequest) string {
	if in.Placement != nil && in.Placement.AvailabilityZone != nil {
		return *in.Placement.AvailabilityZone
	}
	if zone, _ := a.placementZone(c, in.Placement); zone != "" { // an invalid zone is ignored here; runInstances reports it
		return zone
	}

	subnet := in.SubnetId
	if len(in.NetworkInterfaces) > 0 {
		subnet = in.NetworkInterfaces[0].SubnetId
	}
	if s, ok := resource.OwnedByID(store.Subnets)(c, ptr.Val(subnet)); ok {
		return s.Zone
	}
	return ""
}

// launch is a RunInstances request whose references have been looked up. It has everything that the new instances have
// in common.
type launch struct {
	in           *gen.RunInstancesRequest // the request, merged with its launch template
	image        *model.Image
	instanceType *InstanceType
	key          *model.KeyPair        // the SSH key pair, or nil
	userData     []byte                // the script or configuration that the guests read at startup
	volumes      []volumeSpec          // the root volume first
	nics         []nic                 // the primary interface first
	zones        []string              // the Availability Zones that the instances may be placed in
	tags         map[string]model.Tags // by resource type
	metadata     model.MetadataOptions // the settings of the instance metadata service
	devices      []model.DeviceNeed    // the host devices, such as GPUs, that each instance needs
	credits      string                // standard or unlimited: whether a burstable instance may exceed its CPU credits
	cpu          model.CPUOptions
	place        model.Placement        // the user's constraints on the choice of hosts
	profile      *model.InstanceProfile // nil if the instances have no IAM role
	firmware     []string               // the firmware features that the guests need, such as UEFI; empty for a BIOS
	// The request for interruptible (Spot) capacity, or nil; if it has no ID, each instance gets a copy.
	spot *model.SpotRequest
	ids  []string // the IDs of the new instances, in the order of their launch
}

// nic describes one network interface of the new instances: either an existing interface, or one to create.
type nic struct {
	existing            *model.Interface   // the interface to attach; nil if one is to be created
	subnet              *model.Subnet      // nil means the default subnet of the chosen zone
	groups              []string           // security group IDs; without IDs or names, the VPC's default group is used
	groupNames          []string           // security group names, until resolveSubnetsAndGroups converts them to IDs
	index               int                // the device index; 0 is the primary interface
	ipv4                vpc.AddressRequest // the requested private IPv4 addresses
	ipv6                vpc.IPv6Request    // the requested IPv6 addresses and prefixes
	public              *bool              // whether to assign a public address; nil means the subnet's default
	deleteOnTermination bool               // delete the interface when its instance terminates
	description         string
	tracking            *gen.ConnectionTrackingSpecificationRequest // the timeouts of idle connections; nil means the defaults
}

// dryRunInstances answers a dry run by looking up everything that the request names. Like EC2, it does not check for
// capacity.
func (a *API) dryRunInstances(c *action.Call, in *gen.RunInstancesRequest) error {
	l, err := a.resolve(c, in)
	if err != nil {
		return err
	}
	return a.resolveSubnetsAndGroups(l, c, l.zones[0])
}

// runInstances resolves the request, chooses hosts, and stores the new instances. The hosts start the guests
// afterwards.
func (a *API) runInstances(c *action.Call, in *gen.RunInstancesRequest) (*gen.Reservation, error) {
	l, err := a.resolve(c, in)
	if err != nil {
		return nil, err
	}

	// Refuse a launch that is too large for one database transaction. Do so before choosing hosts, because all other
	// writes wait while hosts are chosen.
	if least := int(ptr.Val(l.in.MinCount)); least*l.minStoredBytes() > store.MaxUpdate {
		return nil, store.ErrTooLarge
	}

	place, err := a.placeLaunch(c, l)
	if err != nil {
		return nil, err
	}
	return a.launchAt(c, l, place)
}

// launchAt creates the instances on the hosts that place has chosen. It is the first step of a launch that writes to
// the database.
func (a *API) launchAt(c *action.Call, l *launch, place scheduler.Placement) (*gen.Reservation, error) {
	if err := a.resolveSubnetsAndGroups(l, c, place.Zone); err != nil {
		return nil, err
	}

	l.ids = sortedInstanceIDs(len(place.Assignments))
	res := &model.Reservation{ID: ids.New(ids.Reservation), Owned: c.Owner(), Created: c.Now()}
	if err := store.Reservations.Put(c.Tx, res); err != nil {
		return nil, err
	}

	for index, assignment := range place.Assignments {
		if err := a.launchOne(c, l, res.ID, index, assignment); err != nil {
			return nil, err
		}
	}

	c.Made = res.ID
	return a.describeReservation(c, res.ID), nil
}

// sortedInstanceIDs returns n new instance IDs in ascending order. Listings are sorted by ID, so they then show the
// instances of one request in the order of their launch.
func sortedInstanceIDs(n int) []string {
	out := make([]string, n)
	for i := range out {
		out[i] = ids.New(ids.Instance)
	}
	slices.Sort(out)
	return out
}

// minStoredBytes returns a lower bound for the bytes that each instance adds to the database: its user data, and the
// tags of the instance and its resources.
func (l *launch) minStoredBytes() int {
	n := len(l.userData)
	for kind, tags := range l.tags {
		times := 1
		if kind == "volume" {
			times = len(l.volumes)
		}
		for key, value := range tags {
			n += times * (len(key) + len(value))
		}
	}
	return n
}

// replayRun answers a retry of RunInstances. It launches nothing, and returns the current state of the reservation: the
// instances that the first attempt launched. It fails if all of them were terminated.
func (a *API) replayRun(c *action.Call, reservation string) (*gen.Reservation, error) {
	for i := range store.InstancesByReservation.All(c, reservation) {
		if i.Effective() != model.WantTerminated {
			return a.describeReservation(c, reservation), nil
		}
	}
	return nil, apierr.New("IdempotentInstanceTerminated", "The client token you have provided is associated with a terminated instance. Please use a different client token.")
}

// describeReservation returns the API description of a reservation: the instances that one request launched.
func (a *API) describeReservation(c *action.Call, reservation string) *gen.Reservation {
	res := &gen.Reservation{ReservationId: &reservation, OwnerId: &c.Account, Groups: []*gen.GroupIdentifier{}, Instances: []*gen.Instance{}}
	for i := range store.InstancesByReservation.All(c, reservation) {
		launched := a.toInstance(newInstanceRow(c, i))
		// Unlike DescribeInstances, RunInstances returns an empty list instead of omitting it.
		launched.Tags = resource.TagsOrEmpty(i.Tags)
		res.Instances = append(res.Instances, launched)
	}
	slices.SortFunc(res.Instances, byLaunchIndex)
	return res
}

// resolve validates a request, merged with its launch template, and looks up the resources that it names.
func (a *API) resolve(c *action.Call, in *gen.RunInstancesRequest) (*launch, error) {
	in, err := a.withTemplate(c, in)
	if err != nil {
		return nil, err
	}
	if err := refuseUnsupported(in); err != nil {
		return nil, err
	}

	l := &launch{in: in}
	if l.image, err = a.launchImage(c, ptr.Val(in.ImageId)); err != nil {
		return nil, err
	}

	if in.InstanceType == nil {
		l.instanceType = a.deps.Types.usual(l.image.Arch)
	}
	if l.instanceType == nil {
		if l.instanceType, err = a.instanceType(c, in.InstanceType); err != nil {
			return nil, err
		}
	}
	if err := a.checkOffered(c, l.instanceType); err != nil {
		return nil, err
	}
	if l.instanceType.Arch != l.image.Arch {
		return nil, apierr.New("InvalidParameterValue", "The architecture '%s' of the specified instance type does not match the architecture '%s' of the specified AMI. Specify an instance type and an AMI that have matching architectures, and try again.", l.instanceType.Arch, l.image.Arch)
	}

	if l.firmware, err = firmwareOf(l.image, l.instanceType); err != nil {
		return nil, err
	}
	if err := checkFeatures(c, l.instanceType, l.hibernation()); err != nil {
		return nil, err
	}
	if l.cpu, err = changeCPU(c, l.instanceType, model.CPUOptions{}, in.CpuOptions); err != nil {
		return nil, err
	}

	if in.KeyName != nil && *in.KeyName != "" {
		if l.key = keyPairNamed(c, *in.KeyName); l.key == nil {
			return nil, noKeyPair(*in.KeyName)
		}
	}
	if err := checkWindowsKey(l.image, l.key); err != nil {
		return nil, err
	}
	if l.profile, err = askedProfile(c, c.Account, in.IamInstanceProfile); err != nil {
		return nil, err
	}
	if l.userData, err = decodeUserData(in.UserData); err != nil {
		return nil, err
	}

	tagged := []string{"instance", "volume", "network-interface"}
	if in.InstanceMarketOptions != nil {
		tagged = append(tagged, resource.SpotRequests.Name)
	}
	if l.tags, err = resource.ParseTagSpecs(in.TagSpecifications, tagged...); err != nil {
		return nil, err
	}
	l.tags["instance"] = fromTemplate(l.tags["instance"], in.LaunchTemplate)

	if l.volumes, err = launchVolumes(c, in.BlockDeviceMappings, l.image); err != nil {
		return nil, err
	}
	if err := cmp.Or(l.checkPeripherals(c), checkRunLimitTags(c, l.tags["instance"])); err != nil {
		return nil, err
	}

	if l.credits, err = creditOption(c, in.CreditSpecification, l.instanceType); err != nil {
		return nil, err
	}
	l.metadata = a.launchMetadata(c, l.image)
	if m := in.MetadataOptions; m != nil {
		l.metadata = withMetadata(l.metadata, m.HttpTokens, m.HttpEndpoint, m.InstanceMetadataTags, m.HttpProtocolIpv6, m.HttpPutResponseHopLimit)
	}
	if err := checkMetadataStorable(c, l.metadata); err != nil {
		return nil, err
	}

	if err := a.resolveNetwork(c, l); err != nil {
		return nil, err
	}

	if l.place, err = a.resolvePlacement(c, l); err != nil {
		return nil, err
	}
	if err := a.resolveMarket(c, l); err != nil {
		return nil, err
	}
	if err := l.resolveDevices(c); err != nil {
		return nil, err
	}
	return l, l.checkRequirements(c)
}

// instanceType looks up an instance type by name. For an invalid name, it returns the error that RunInstances uses.
func (a *API) instanceType(c *action.Call, name *string) (*InstanceType, error) {
	if ptr.Val(name) == "" {
		return nil, resource.MissingParameter("InstanceType")
	}
	if t := a.deps.Types.Get(*name); t != nil {
		return t, cmp.Or(a.deps.Types.checkUpgraded(c, t), a.checkCustomMemory(c, t))
	}
	return nil, apierr.New("InvalidParameterValue", "Invalid value '%s' for InstanceType.%s", apierr.Clip(*name), a.deps.Types.whyUnknown(*name))
}

// placeLaunch decides how many instances to launch, in which zone, and on which hosts. The number is limited by the
// account's quotas, the hosts' capacity, and the subnets' free addresses.
func (a *API) placeLaunch(c *action.Call, l *launch) (scheduler.Placement, error) {
	if err := a.admitLaunch(c); err != nil {
		return scheduler.Placement{}, err
	}
	// Check again: an EC2 Fleet may have added tags since resolve.
	if err := cmp.Or(l.resolveDevices(c), l.checkRequirements(c), checkRunLimitTags(c, l.tags["instance"])); err != nil {
		return scheduler.Placement{}, err
	}

	least := int(*l.in.MinCount)
	most, err := a.affordable(c, l, least, int(*l.in.MaxCount))
	if err != nil {
		return scheduler.Placement{}, err
	}

	// Keep the zones that have enough free addresses. For Spot Instances, which run only on spare capacity, a zone must
	// also have enough of that.
	var zones []string
	for _, z := range l.zones {
		if l.maxInstancesByAddresses(c, z) >= least {
			zones = append(zones, z)
		}
	}
	if len(zones) == 0 {
		return scheduler.Placement{}, apierr.New("InsufficientFreeAddressesInSubnet", "The specified subnet does not have enough free addresses to satisfy the request.")
	}

	var spare map[string]int
	if l.spot != nil {
		if spare, err = a.spareRoom(c, l.spot, l.instanceType, zones, least); err != nil {
			return scheduler.Placement{}, err
		}
		zones = slices.Sorted(maps.Keys(spare))
	}

	// Describe to the scheduler what each instance needs from its host.
	request, err := a.placementRequest(c, l.place, l.instanceType, l.image.Platform, zones)
	if err != nil {
		return scheduler.Placement{}, err
	}
	request.Min, request.Max, request.Disks = least, most, l.requiredDisks(c)
	request.DiskMiB, request.Volumes = l.instanceType.Store.MiB(), l.volumesToPlace()
	request.Features = (&model.Instance{Platform: l.image.Platform, Hibernation: l.hibernation(), Store: l.instanceType.Store, CPU: l.cpu}).Needs()
	request.Devices = l.devices
	if len(l.devices) > 0 {
		request.Features = append(request.Features, model.FeatureHostDevices)
	}
	request.Cores = lifecycle.CoresOf(&model.Instance{CPUClass: l.instanceType.cpuClass(), CPU: l.cpu})
	request.CPULevel = l.requirements().CPULevel
	l.requireLANs(&request)
	if subnet := l.nics[0].subnetIn(c, zones[0]); subnet != nil {
		lifecycle.RequireHostedZones(c, subnet.VPC, &request)
	}
	if l.dualStack(c, zones) {
		request.Features = append(request.Features, model.FeatureIPv6)
	}
	request.Features = append(request.Features, l.peripheralFeatures()...)

	// First try the hosts that already store the snapshots from which the volumes are created.
	near, able, err := hostsWithSnapshots(c, l.volumes)
	if err != nil {
		return scheduler.Placement{}, err
	}
	among := request.Hosts
	request.Hosts = both(among, near)
	place, why := a.placeByFirmware(c, l, request)
	if near != nil && len(place.Assignments) < most { // too few fit, so include the hosts that must fetch the snapshots
		request.Hosts = both(among, able)
		place, why = a.placeByFirmware(c, l, request)
	}

	// Spot Instances may use only spare capacity. On-Demand Instances that do not fit may displace Spot Instances.
	if l.spot != nil {
		place.Assignments = place.Assignments[:min(len(place.Assignments), spare[place.Zone])]
	} else if len(place.Assignments) == 0 {
		request.Firmware = l.firmware
		place = lifecycle.PlaceOverSpot(c, c.Region, a.deps.Placement, request)
	}

	// If nothing could be placed, return the most specific error.
	if len(place.Assignments) == 0 && why.NoLAN() {
		return place, noLAN(c, request)
	}
	if len(place.Assignments) == 0 && why.NoCPULevel() {
		return place, noCPULevel(request.CPULevel, zones)
	}
	if len(place.Assignments) == 0 {
		if err := a.checkOfferedIn(c, l.instanceType.Name, l.instanceType.Arch, zones); err != nil {
			return place, err
		}
		return place, withDeviceAdvice(c, explainSnapshotAccess(noRoom(l.place, l.instanceType.Name, zones, why), able), l.devices, zones)
	}

	if free := l.maxInstancesByAddresses(c, place.Zone); len(place.Assignments) > free {
		place.Assignments = place.Assignments[:free]
	}
	place.Assignments, err = a.paid(c, l, place.Assignments)
	return place, err
}

// noCapacity returns the error for a launch that fits on no host. As in EC2, a lack of capacity has the HTTP status
// 500. The scheduler's explanation reveals how much other accounts use the hosts, so it goes only to the log.
func noCapacity(instanceType string, zones []string, why scheduler.Explanation) error {
	if why.NoFirmware() {
		return noFirmware(zones)
	}
	if why.NoIPv6() {
		return noIPv6Hosts(zones)
	}
	if why.NoCDDrives() {
		return noCDDrives(zones)
	}
	if why.NoKeptHardware() {
		return noKeptHardware(zones)
	}

	advice := noNodeAdvice(why)
	if why.TooFewCPUs() { // this cause may be shown, because it reveals nothing about other accounts
		advice = " The type has more vCPUs than any available host has CPUs. Choose a type with fewer vCPUs."
	}
	return apierr.WithStatus(500, "InsufficientInstanceCapacity",
		"We currently do not have sufficient %s capacity in the Availability Zone you requested (%s).%s",
		instanceType, strings.Join(zones, ", "), advice).Because(why.String())
}

// launchOne stores one new instance with its interfaces and volumes, and assigns it to its host.
func (a *API) launchOne(c *action.Call, l *launch, reservation string, index int, assignment scheduler.Assignment) error {
	now, id := c.Now(), l.ids[index]
	i := &model.Instance{
		ID: id, Owned: c.Owner(), ReservationID: reservation, LaunchIndex: index,
		ImageID: l.image.ID, Type: l.instanceType.Name, Arch: l.instanceType.Arch, RootDevice: l.image.RootDevice, RootVolume: ids.Beside(ids.Volume, id),
		UserData: l.userData, Metadata: l.metadata, CreditSpec: l.credits, Platform: l.image.Platform,
		ShutdownAction: ptr.Or(l.in.InstanceInitiatedShutdownBehavior, "stop"),
		NoAPIStop:      ptr.Val(l.in.DisableApiStop), NoAPITerminate: ptr.Val(l.in.DisableApiTermination),
		EBSOptimized: ptr.Val(l.in.EbsOptimized), Monitoring: l.in.Monitoring != nil && ptr.Val(l.in.Monitoring.Enabled),
		ClientToken: ptr.Val(l.in.ClientToken), LaunchTime: now, Created: now, Tags: l.tags["instance"].Clone(),
		Desired: model.WantRunning, DesiredAt: now, Epoch: 1, Devices: l.devices,
		Reason:    model.Reason{Code: "pending", Message: "pending"},
		Placement: settled(c, l.place, l.instanceType, assignment), Firmware: l.firmware, Profile: withProfile(c, l.profile),
		Hibernation: l.hibernation(), Store: l.instanceType.Store, Memory: l.template(c), CPU: l.cpu,
		CPUClass: l.instanceType.cpuClass(), ImageRequirements: lifecycle.ImageRequirements(l.image).String(),
	}

	i.StoreDevices = storeDevices(l.in.BlockDeviceMappings)
	l.withPeripherals(i)
	if l.key != nil {
		i.KeyName, i.PublicKey = l.key.Name, l.key.PublicKey
	}
	if m := l.in.MaintenanceOptions; m != nil {
		i.AutoRecovery = ptr.Val(m.AutoRecovery)
	}

	for n := range l.nics {
		eni, err := l.nics[n].attach(c, i, l.tags["network-interface"])
		if err != nil {
			return err
		}
		if n == 0 {
			i.Zone, i.SubnetID, i.VPCID = eni.Zone, eni.Subnet, eni.VPC
			named(i, eni, store.Subnets.Get(c, eni.Subnet), l.in.PrivateDnsNameOptions)
		}
		i.Interfaces = append(i.Interfaces, eni.ID)
	}
	if err := a.network.AssignPublicAddresses(c, i.Interfaces); err != nil {
		return err
	}

	if err := a.createVolumes(c, l, i, assignment.Host); err != nil {
		return err
	}

	if err := errors.Join(fulfil(c, l.spot, i), store.Instances.Put(c.Tx, i)); err != nil {
		return err
	}
	return a.beginBoot(c, i, l.instanceType, assignment)
}

// beginBoot assigns an instance's next boot (one run, from start to stop) to a host, and interrupts Spot Instances if
// the host needs their capacity.
func (a *API) beginBoot(c *action.Call, i *model.Instance, instanceType *InstanceType, at scheduler.Assignment) error {
	if err := lifecycle.BeginIn(c.Tx, i, instanceType.size(), at); err != nil {
		return err
	}
	return lifecycle.Reclaim(c.Tx, a.deps.Placement, i)
}
