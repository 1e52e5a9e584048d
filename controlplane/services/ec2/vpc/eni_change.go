package vpc

import (
	"cmp"
	"errors"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerInterfaceChanges(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "CreateNetworkInterface", Resource: "+network-interface subnet security-group", Mutates: true}, a.createNetworkInterface)
	wire.Check(r, "CreateNetworkInterface", checkCreateNetworkInterface)
	wire.Handle(r, wire.Spec{Name: "AttachNetworkInterface", Resource: "network-interface instance", Mutates: true}, a.attachNetworkInterface)
	wire.Check(r, "AttachNetworkInterface", checkAttachNetworkInterface)
	wire.Handle(r, wire.Spec{Name: "DetachNetworkInterface", Resource: "network-interface instance", Mutates: true}, a.detachNetworkInterface)
	wire.Handle(r, wire.Spec{Name: "DeleteNetworkInterface", Resource: "network-interface", Mutates: true}, a.deleteNetworkInterface)
}

func checkCreateNetworkInterface(in *gen.CreateNetworkInterfaceRequest) error {
	unsupported := func(what string) error {
		return apierr.New("UnsupportedOperation", "The requested configuration is currently not supported: %s.", what)
	}
	switch {
	case ptr.Val(in.Ipv4PrefixCount) > 0 || len(in.Ipv4Prefixes) > 0:
		return unsupported("address prefixes on network interfaces")
	case in.InterfaceType != nil && *in.InterfaceType != "interface":
		return unsupported("network interfaces of type " + apierr.Clip(*in.InterfaceType))
	}
	if err := CheckConnectionTracking(in.ConnectionTrackingSpecification); err != nil {
		return err
	}
	if err := CheckInterfaceDescription(in.Description); err != nil {
		return err
	}
	if _, err := ParseAddressRequest(in.PrivateIpAddress, in.PrivateIpAddresses, in.SecondaryPrivateIpAddressCount); err != nil {
		return err
	}
	if _, err := ipv6OfCreateInterface(in); err != nil {
		return err
	}
	return resource.CheckTagSpecs(in.TagSpecifications, "network-interface")
}

// maxInterfaceText is how long an interface's description may be.
const maxInterfaceText = 255

// CheckInterfaceDescription returns an error if the description of an interface is too long.
func CheckInterfaceDescription(s *string) error {
	if len(ptr.Val(s)) > maxInterfaceText {
		return apierr.New("InvalidParameterValue", "Value (%s) for parameter description is invalid. A description can have at most %d characters.",
			apierr.Clip(*s), maxInterfaceText)
	}
	return nil
}

func (a *API) createNetworkInterface(c *action.Call, in *gen.CreateNetworkInterfaceRequest) (*gen.CreateNetworkInterfaceResult, error) {
	if err := checkCreateNetworkInterface(in); err != nil {
		return nil, err
	}
	subnet, err := resource.Subnets.Require(c, ptr.Val(in.SubnetId))
	if err != nil {
		return nil, err
	}
	groups, err := a.ResolveGroups(c, subnet.VPC, in.Groups, nil)
	if err != nil {
		return nil, err
	}
	if err := resource.CheckRegionQuota(c, a.cloud, quotaInterfaces, resource.Interfaces); err != nil {
		return nil, err
	}
	wanted, err := ParseAddressRequest(in.PrivateIpAddress, in.PrivateIpAddresses, in.SecondaryPrivateIpAddressCount)
	if err != nil {
		return nil, err
	}
	if wanted.Total() > maxAddressesUnattached {
		return nil, AddressLimitExceeded()
	}
	ipv6, err := ipv6OfCreateInterface(in)
	if err != nil {
		return nil, err
	}
	if ipv6 = ipv6.InSubnet(subnet); ipv6.Total() > maxAddressesUnattached {
		return nil, IPv6LimitExceeded(maxAddressesUnattached)
	}
	tags := resource.NewTags(in.TagSpecifications, "network-interface")
	i, err := CreateInterface(c.Tx, c.Owner(), InterfaceSpec{
		Subnet: subnet, PrivateIP: wanted.Primary, Secondary: wanted.Secondary, SecondaryCount: wanted.SecondaryCount, IPv6: ipv6,
		Groups: groups, Description: ptr.Val(in.Description), SourceDestCheck: true, Tags: tags, Tracking: in.ConnectionTrackingSpecification,
	})
	if apierr.Is(err, "InvalidIPAddress.InUse") { // a launch reports this error differently
		return nil, apierr.New("InvalidIPAddress.InUse", "The specified address is already in use.")
	}
	if err != nil {
		return nil, err
	}
	c.Made = i.ID
	return &gen.CreateNetworkInterfaceResult{NetworkInterface: toInterface(c, i), ClientToken: in.ClientToken}, nil
}

func checkAttachNetworkInterface(in *gen.AttachNetworkInterfaceRequest) error {
	switch {
	case ptr.Val(in.DeviceIndex) < 0:
		return apierr.New("InvalidParameterValue", "Value (%d) for parameter deviceIndex is invalid.", *in.DeviceIndex)
	case ptr.Val(in.NetworkCardIndex) != 0:
		return apierr.New("InvalidParameterValue",
			"Value (%d) for parameter networkCardIndex is invalid. The instance type has only network card 0.", *in.NetworkCardIndex)
	case in.EnaSrdSpecification != nil && ptr.Val(in.EnaSrdSpecification.EnaSrdEnabled):
		return apierr.New("UnsupportedOperation", "The requested configuration is currently not supported: ENA Express.")
	}
	return nil
}

func (a *API) attachNetworkInterface(c *action.Call, in *gen.AttachNetworkInterfaceRequest) (*gen.AttachNetworkInterfaceResult, error) {
	if err := checkAttachNetworkInterface(in); err != nil {
		return nil, err
	}
	eni, err := resource.Interfaces.Require(c, ptr.Val(in.NetworkInterfaceId))
	if err != nil {
		return nil, err
	}
	i, err := getInstance(c, in.InstanceId)
	if err != nil {
		return nil, err
	}
	index := int(*in.DeviceIndex)
	switch {
	case IsRequesterManaged(eni):
		return nil, RequesterManagedError()
	case eni.Instance != "":
		return nil, apierr.New("InvalidNetworkInterface.InUse", "Interface: [%s] in use.", eni.ID)
	case i.state != model.StateRunning && i.state != model.StateStopped:
		return nil, apierr.New("IncorrectInstanceState",
			"Instance '%s' is %s: network interfaces can be attached only to instances that are running or stopped.", i.ID, i.state.Name)
	}
	if err := a.fits(c, i, eni, index); err != nil {
		return nil, err
	}
	next := *eni
	if next.LAN, err = lanForAttachment(c, eni, i.ID, index); err != nil {
		return nil, err
	}
	next.AutoPublicIP = next.AutoPublicIP && next.LAN == ""
	next.Instance, next.DeviceIndex, next.DeleteOnTermination = i.ID, index, false
	next.AttachmentID, next.Attached = ids.New(ids.Attachment), c.Now()
	next.Arriving = i.state != model.StateStopped
	if err := store.Interfaces.Put(c.Tx, &next); err != nil {
		return nil, err
	}
	changed := *i.Instance
	changed.Interfaces = byDeviceIndex(c, append(slices.Clone(i.Interfaces), eni.ID))
	err = store.Instances.Put(c.Tx, &changed)
	return &gen.AttachNetworkInterfaceResult{AttachmentId: &next.AttachmentID, NetworkCardIndex: new(int64(0))}, err
}

// fits returns an error if an interface cannot be attached to an instance at a device index.
func (a *API) fits(c *action.Call, i *instanceRow, eni *model.Interface, index int) error {
	if eni.Zone != i.Zone {
		return apierr.New("InvalidParameterCombination", "You may not attach a network interface to an instance if they are not in the same availability zone")
	}
	if eni.VPC != i.VPCID { // on a host, all of an instance's interfaces are in one VPC's namespace
		return apierr.New("InvalidParameterCombination", "You may not attach a network interface to an instance if they are not in the same VPC")
	}
	for _, id := range i.Interfaces {
		if other := store.Interfaces.Get(c, id); other != nil && other.DeviceIndex == index {
			return apierr.New("InvalidParameterValue", "Instance '%s' already has an interface attached at device index '%d'.", i.ID, index)
		}
	}
	if eni.HasIPv6() {
		if err := checkHostsCarryIPv6(c, i.ID); err != nil {
			return err
		}
	}
	t := a.deps.InstanceLimits(i.Type)
	if t == nil { // the operator's file has changed since
		return nil
	}
	switch {
	case len(i.Interfaces) >= t.Interfaces:
		return apierr.New("AttachmentLimitExceeded", "Interface count %d exceeds the limit for %s", len(i.Interfaces)+1, t.Name)
	case index >= t.Interfaces:
		return apierr.New("InvalidParameterValue", "Device index %d exceeds the limit for %s", index, t.Name)
	case len(eni.PrivateIPs()) > t.Addresses:
		return AddressLimitExceeded()
	case IPv6Count(eni) > t.Addresses:
		return IPv6LimitExceeded(t.Addresses)
	}
	return nil
}

// byDeviceIndex orders an instance's interfaces as its row has them: primary first.
func byDeviceIndex(r store.Reader, enis []string) []string {
	at := func(id string) int {
		if i := store.Interfaces.Get(r, id); i != nil {
			return i.DeviceIndex
		}
		return 0
	}
	slices.SortStableFunc(enis, func(x, y string) int { return cmp.Compare(at(x), at(y)) })
	return enis
}

func (a *API) detachNetworkInterface(c *action.Call, in *gen.DetachNetworkInterfaceRequest) (*gen.DetachNetworkInterfaceResult, error) {
	id := ptr.Val(in.AttachmentId)
	eni, err := attachedBy(c, id)
	switch {
	case err != nil:
		return nil, err
	case IsRequesterManaged(eni):
		return nil, apierr.New("OperationNotPermitted", "You are not allowed to manage 'ela-attach' attachments.")
	case eni.DeviceIndex == 0:
		return nil, apierr.New("OperationNotPermitted", "The network interface at device index 0 and networkCard index 0 cannot be detached.")
	}
	if err := resource.CheckNotHibernated(c, eni.Instance); err != nil {
		return nil, err
	}
	return &gen.DetachNetworkInterfaceResult{}, lifecycle.Detach(c.Tx, eni.ID, ptr.Val(in.Force))
}

// attachedBy finds the caller's interface by its attachment id.
func attachedBy(c *action.Call, attachment string) (*model.Interface, error) {
	if !ids.Valid(ids.Attachment, attachment) && !ids.Valid(serviceAttachment, attachment) {
		return nil, apierr.New("InvalidNetworkInterfaceAttachmentId.Malformed", "Invalid id: \"%s\" (expecting \"%s-...\")", apierr.Clip(attachment), ids.Attachment)
	}
	for i := range resource.OwnedRows(store.InterfacesByAccount)(c) {
		if t := toAttachment(i); t != nil && ptr.Val(t.AttachmentId) == attachment {
			return i, nil
		}
	}
	return nil, noAttachment(attachment)
}

func noAttachment(id string) error {
	return apierr.New("InvalidAttachmentID.NotFound", "The interface attachment '%s' does not exist.", apierr.Clip(id))
}

// RequesterManagedError returns the error for a change to an interface that belongs to a service.
func RequesterManagedError() error {
	return apierr.New("AuthFailure", "You do not have permission to access the specified resource.")
}

// changeable returns the caller's interface, or an error if a service manages it.
func changeable(c *action.Call, id *string) (*model.Interface, error) {
	i, err := resource.Interfaces.Require(c, ptr.Val(id))
	if err == nil && IsRequesterManaged(i) {
		return nil, RequesterManagedError()
	}
	return i, err
}

func (a *API) deleteNetworkInterface(c *action.Call, in *gen.DeleteNetworkInterfaceRequest) (*gen.DeleteNetworkInterfaceResult, error) {
	i, err := changeable(c, in.NetworkInterfaceId)
	if err != nil {
		return nil, err
	}
	if i.Instance != "" {
		return nil, apierr.New("InvalidParameterValue", "Network interface '%s' is currently in use.", i.ID)
	}
	return &gen.DeleteNetworkInterfaceResult{}, deleteInterface(c.Tx, i.ID)
}

// deleteInterface deletes an interface and frees its addresses at once. Its Elastic IPs stay allocated to their owner.
func deleteInterface(tx *store.Tx, id string) error {
	if err := errors.Join(lifecycle.ClearElasticIPAssociations(tx, id, nil), lifecycle.EndMirrorSessions(tx, id)); err != nil {
		return err
	}
	return store.Interfaces.Delete(tx, id)
}
