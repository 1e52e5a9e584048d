package ec2

import (
	"cmp"
	"encoding/base64"
	"iter"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/ec2/vpc"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/proto/agentpb"
)

func (a *API) registerInstances(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "DescribeInstances"}, a.describeInstances)
	wire.Handle(r, wire.Spec{Name: "GetConsoleOutput", Resource: "instance"}, a.getConsoleOutput)
	wire.Handle(r, wire.Spec{Name: "GetConsoleScreenshot", Resource: "instance", Hosts: true, Partial: "WakeUp is ignored"}, a.getConsoleScreenshot)
	wire.Handle(r, wire.Spec{Name: "DescribeInstanceCreditSpecifications"}, a.describeCredits)
}

// The credit options of burstable types.
const (
	creditStandard  = "standard"
	creditUnlimited = "unlimited"
)

// instanceRow is an instance with what is derived from other tables.
type instanceRow struct {
	*model.Instance
	r     store.Reader
	boot  *model.Boot
	state model.State
}

func newInstanceRow(r store.Reader, i *model.Instance) *instanceRow {
	b := lifecycle.Boot(r, i)
	return &instanceRow{Instance: i, r: r, boot: b, state: model.StateOf(i, b)}
}

// interfaces yields the instance's network interfaces, primary first.
func (i *instanceRow) interfaces() iter.Seq[*model.Interface] {
	return func(yield func(*model.Interface) bool) {
		for _, id := range i.Interfaces {
			if eni := store.Interfaces.Get(i.r, id); eni != nil && !yield(eni) {
				return
			}
		}
	}
}

// primary returns the interface with device index 0, or nil.
func (i *instanceRow) primary() *model.Interface {
	for eni := range i.interfaces() {
		return eni
	}
	return nil
}

// volumes yields the volumes that are attached to the instance, the root first.
func (i *instanceRow) volumes() iter.Seq[*model.Volume] {
	return func(yield func(*model.Volume) bool) {
		root := store.Volumes.Get(i.r, i.RootVolume)
		if root != nil && root.Instance == i.ID && root.State != model.VolumeDeleting && !yield(root) {
			return
		}
		for _, v := range lifecycle.DataVolumes(i.r, i.Instance) {
			if !yield(v) {
				return
			}
		}
	}
}

func instancesFrom(c *action.Call, id string) iter.Seq[*instanceRow] {
	return resource.MapSeq(resource.OwnedRowsFrom(store.InstancesByAccount)(c, id), func(i *model.Instance) *instanceRow { return newInstanceRow(c, i) })
}

var instanceListing = &resource.Listing[*instanceRow]{
	Action: "DescribeInstances",
	Kind:   resource.Instances.Kind,
	Rows:   func(c *action.Call) iter.Seq[*instanceRow] { return instancesFrom(c, "") },
	From:   instancesFrom,
	Get: func(c *action.Call, id string) (*instanceRow, bool) {
		i, ok := resource.OwnedByID(store.Instances)(c, id)
		if !ok {
			return nil, false
		}
		return newInstanceRow(c, i), true
	},
	ID:      func(i *instanceRow) string { return i.ID },
	Filters: instanceFilters,
	Limits:  wire.PageLimits{Min: 5, Max: 1000, NotWithIDs: "instancesSet"},
}

// getInstance returns the caller's instance.
func getInstance(c *action.Call, id *string) (*instanceRow, error) {
	return instanceListing.One(c, ptr.Val(id))
}

func (a *API) describeInstances(c *action.Call, in *gen.DescribeInstancesRequest) (*gen.DescribeInstancesResult, error) {
	rows, next, err := instanceListing.Page(c, in.InstanceIds, in.Filters, in.MaxResults, in.NextToken)
	if err != nil {
		return nil, err
	}
	out := &gen.DescribeInstancesResult{Reservations: make([]*gen.Reservation, 0, len(rows)), NextToken: next}
	byID := make(map[string]*gen.Reservation, len(rows))
	for _, i := range rows {
		res := byID[i.ReservationID]
		if res == nil {
			res = &gen.Reservation{ReservationId: &i.ReservationID, OwnerId: &i.Account, Groups: []*gen.GroupIdentifier{}}
			byID[i.ReservationID] = res
			out.Reservations = append(out.Reservations, res)
		}
		res.Instances = append(res.Instances, a.toInstance(i))
	}
	for _, res := range out.Reservations { // the IDs of older instances are not ordered
		slices.SortFunc(res.Instances, byLaunchIndex)
	}
	return out, nil
}

func byLaunchIndex(x, y *gen.Instance) int { return int(*x.AmiLaunchIndex - *y.AmiLaunchIndex) }

// Values that are the same for every instance. Responses share pointers to them, so they must not be modified.
var (
	empty             = new("")
	yes, no           = new(true), new(false)
	defaultTenancy    = new("default")
	virtualizationHVM = new("hvm")
	hypervisorXen     = new("xen")
	rootDeviceEBS     = new("ebs")
	platformDetails   = map[string]*string{"": new(model.PlatformDetails("")), model.PlatformWindows: new(model.PlatformDetails(model.PlatformWindows))}
	usageOperations   = map[string]*string{"": new(usageOperation("")), model.PlatformWindows: new(usageOperation(model.PlatformWindows))}

	openReservations = &gen.CapacityReservationSpecificationResponse{CapacityReservationPreference: new("open")}
	hibernation      = map[bool]*gen.HibernationOptions{false: {Configured: no}, true: {Configured: yes}}
	noEnclave        = &gen.EnclaveOptions{Enabled: no}
)

// toInstance describes an instance as EC2 does. An instance that no longer has an address shows no network, and empty
// DNS names.
func (a *API) toInstance(i *instanceRow) *gen.Instance {
	out := &gen.Instance{
		AmiLaunchIndex: new(int64(i.LaunchIndex)), ImageId: &i.ImageID, InstanceId: &i.ID, InstanceType: &i.Type,
		KeyName: ptr.NonZero(i.KeyName), LaunchTime: &i.LaunchTime, Monitoring: monitoring(i), Architecture: &i.Arch, ClientToken: &i.ClientToken,
		Placement:      a.toPlacement(i),
		PrivateDnsName: empty, PublicDnsName: empty, ProductCodes: []*gen.ProductCode{}, State: toState(i.state),
		StateTransitionReason: new(transition(i)), StateReason: stateReason(i), EbsOptimized: &i.EBSOptimized, EnaSupport: new(i.hasVirtio()),
		Hypervisor: hypervisorXen, VirtualizationType: virtualizationHVM, RootDeviceName: &i.RootDevice, RootDeviceType: rootDeviceEBS,
		BlockDeviceMappings: []*gen.InstanceBlockDeviceMapping{}, NetworkInterfaces: []*gen.InstanceNetworkInterface{},
		SecurityGroups: []*gen.GroupIdentifier{}, Tags: resource.ToTags(i.Tags), CpuOptions: a.cpuOptions(i),
		CapacityReservationSpecification: reservationSpec(i.Placement),
		CapacityReservationId:            ptr.NonZero(inReservation(i)),
		HibernationOptions:               hibernation[i.Hibernation],
		EnclaveOptions:                   noEnclave,
		MetadataOptions:                  metadataOptions(i.Instance, "applied"),
		Platform:                         ptr.NonZero(i.Platform),
		PlatformDetails:                  platformDetails[i.Platform], UsageOperation: usageOperations[i.Platform], UsageOperationUpdateTime: &i.Created,
		MaintenanceOptions:      &gen.InstanceMaintenanceOptions{AutoRecovery: new(autoRecovery(i))},
		CurrentInstanceBootMode: new(currentBootMode(i.Instance)), TpmSupport: tpmSupport(i.Instance),
	}
	if i.Spot.Request != "" {
		out.InstanceLifecycle, out.SpotInstanceRequestId = new("spot"), &i.Spot.Request
	}
	if mode := bootMode(i); mode != nil {
		out.BootMode = &mode[0]
	}
	for v := range i.volumes() {
		out.BlockDeviceMappings = append(out.BlockDeviceMappings, toMapping(v))
	}
	if i.state == model.StateTerminated {
		return out
	}
	out.SubnetId, out.VpcId = &i.SubnetID, &i.VPCID
	out.IamInstanceProfile = toProfile(i.Instance)
	out.PrivateDnsNameOptions = toPrivateNames(i)
	for eni := range i.interfaces() {
		shown := vpc.ToInstanceInterface(i.r, eni)
		if len(out.NetworkInterfaces) == 0 {
			out.PrivateIpAddress, out.PrivateDnsName = shown.PrivateIpAddress, new(instanceName(i))
			out.Ipv6Address = vpc.FirstIPv6(eni)
			out.SourceDestCheck, out.SecurityGroups = shown.SourceDestCheck, shown.Groups
			if shown.Association != nil {
				out.PublicIpAddress, out.PublicDnsName = shown.Association.PublicIp, shown.Association.PublicDnsName
			}
		}
		if eni.LAN != "" {
			out.OutpostArn = new(i.outpostARN())
		}
		out.NetworkInterfaces = append(out.NetworkInterfaces, shown)
	}
	return out
}

func toMapping(v *model.Volume) *gen.InstanceBlockDeviceMapping {
	return &gen.InstanceBlockDeviceMapping{DeviceName: &v.Device, Ebs: &gen.EbsInstanceBlockDevice{
		AttachTime: &v.Attached, DeleteOnTermination: &v.DeleteOnTermination, Status: new(v.AttachmentState()), VolumeId: &v.ID,
	}}
}

func monitoring(i *instanceRow) *gen.Monitoring {
	return &gen.Monitoring{State: new(monitoringState(i))}
}

func monitoringState(i *instanceRow) string {
	if i.Monitoring {
		return "enabled"
	}
	return "disabled"
}

// bootMode returns the boot mode of an instance's image, or nothing if the image's row no longer exists.
func bootMode(i *instanceRow) []string {
	if img := store.Images.Get(i.r, i.ImageID); img != nil {
		return resource.StringValue(img.BootMode)
	}
	return nil
}

func autoRecovery(i *instanceRow) string { return cmp.Or(i.AutoRecovery, "default") }

func metadataOptions(i *model.Instance, state string) *gen.InstanceMetadataOptionsResponse {
	return &gen.InstanceMetadataOptionsResponse{
		State: &state, HttpTokens: &i.Metadata.HTTPTokens, HttpPutResponseHopLimit: new(int64(i.Metadata.HopLimit)),
		HttpEndpoint: &i.Metadata.HTTPEndpoint, HttpProtocolIpv6: &i.Metadata.HTTPIPv6, InstanceMetadataTags: &i.Metadata.InstanceTags,
	}
}

// stateReason returns the reason for an instance's state. A running instance has none.
func stateReason(i *instanceRow) *gen.StateReason {
	r := reasonOf(i)
	if r.Code == "" {
		return nil
	}
	if r.Message != r.Code { // "pending" has no further message
		r = model.ReasonFor(r.Code, r.Message) // rows of earlier versions may have the code twice
	}
	return &gen.StateReason{Code: &r.Code, Message: &r.Message}
}

func reasonOf(i *instanceRow) model.Reason {
	switch {
	case i.state == model.StateRunning && i.Reason.Code == agentpb.CodeHostOutOfMemory:
		return i.Reason // until the guest has restarted
	case i.state == model.StateRunning:
		return model.Reason{}
	case i.state != model.StatePending && i.Effective() == model.WantRunning:
		return lifecycle.GuestShutdownReason // nobody asked for it, and it has not ended yet
	}
	return model.StateReasonOf(i.Instance)
}

// transition is EC2's StateTransitionReason: what the user did, or the code of what
// went wrong.
func transition(i *instanceRow) string {
	if i.state == model.StateRunning || i.state == model.StatePending {
		return ""
	}
	if r := reasonOf(i); strings.HasPrefix(r.Code, "Server.") {
		return r.Code
	}
	return i.Transition
}

// consoleBytes is how much of the console GetConsoleOutput returns.
const consoleBytes = 64 << 10

func (a *API) getConsoleOutput(c *action.Call, in *gen.GetConsoleOutputRequest) (*gen.GetConsoleOutputResult, error) {
	i, err := getInstance(c, in.InstanceId)
	if err != nil {
		return nil, err
	}
	out := &gen.GetConsoleOutputResult{InstanceId: &i.ID, Output: empty, Timestamp: &i.LaunchTime}
	if i.boot == nil || i.state == model.StateTerminated {
		return out, nil
	}
	if a.deps.Console == nil {
		return nil, apierr.New("UnsupportedOperation", "This server cannot read console output from the hosts.")
	}
	data, at, err := a.deps.Console(c, i.boot.Host, i.ID, ptr.Val(in.Latest))
	if err != nil {
		return nil, apierr.WithStatus(503, "Unavailable", "The console of instance '%s' cannot be read: %v", i.ID, err)
	}
	data = data[max(0, len(data)-consoleBytes):]
	if !at.IsZero() {
		out.Timestamp = &at
	}
	out.Output = new(base64.StdEncoding.EncodeToString(data))
	return out, nil
}

func (a *API) getConsoleScreenshot(c *action.Call, in *gen.GetConsoleScreenshotRequest) (*gen.GetConsoleScreenshotResult, error) {
	i, err := getInstance(c, in.InstanceId)
	switch {
	case err != nil:
		return nil, err
	case i.state != model.StateRunning || i.boot == nil:
		return nil, apierr.New("IncorrectInstanceState",
			"The instance '%s' is not running. Screenshots are available only for running instances.", i.ID)
	case a.deps.Screenshot == nil:
		return nil, apierr.New("UnsupportedOperation", "This server cannot send requests to the hosts.")
	}
	picture, err := a.deps.Screenshot(c, i.boot.Host, i.ID)
	if err != nil {
		return nil, apierr.WithStatus(503, "Unavailable", "Cannot take a screenshot of instance '%s': %v", i.ID, err)
	}
	return &gen.GetConsoleScreenshotResult{InstanceId: &i.ID, ImageData: new(base64.StdEncoding.EncodeToString(picture))}, nil
}

var creditFilters = wire.FilterTable[*instanceRow]{Fields: map[string]func(*instanceRow) []string{
	"instance-id": func(i *instanceRow) []string { return resource.StringValue(i.ID) },
}}

// describeCredits shows the credit option of the named burstable instances, or else of the instances whose option is
// unlimited.
func (a *API) describeCredits(c *action.Call, in *gen.DescribeInstanceCreditSpecificationsRequest) (*gen.DescribeInstanceCreditSpecificationsResult, error) {
	l := instanceListing.Where(func(i *instanceRow) bool { return i.CreditSpec == creditUnlimited && i.state != model.StateTerminated })
	l.Action, l.Filters, l.Limits.NotWithIDs = "DescribeInstanceCreditSpecifications", creditFilters, "instanceIds"
	rows, next, err := l.Page(c, in.InstanceIds, in.Filters, in.MaxResults, in.NextToken)
	if err != nil {
		return nil, err
	}
	out := &gen.DescribeInstanceCreditSpecificationsResult{InstanceCreditSpecifications: []*gen.InstanceCreditSpecification{}, NextToken: next}
	for _, i := range rows {
		if i.CreditSpec == "" {
			return nil, apierr.New("InvalidParameterValue", "The instance '%s' is not a burstable performance instance.", i.ID)
		}
		out.InstanceCreditSpecifications = append(out.InstanceCreditSpecifications, &gen.InstanceCreditSpecification{InstanceId: &i.ID, CpuCredits: &i.CreditSpec})
	}
	return out, nil
}
