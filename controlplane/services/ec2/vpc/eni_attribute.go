package vpc

import (
	"net/netip"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerInterfaceAttributes(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "ModifyNetworkInterfaceAttribute", Resource: "network-interface security-group instance subnet", Mutates: true}, a.modifyNetworkInterfaceAttribute)
	wire.Check(r, "ModifyNetworkInterfaceAttribute", checkModifyInterface)
	wire.Handle(r, wire.Spec{Name: "DescribeNetworkInterfaceAttribute"}, a.describeNetworkInterfaceAttribute)
	wire.Check(r, "DescribeNetworkInterfaceAttribute", func(in *gen.DescribeNetworkInterfaceAttributeRequest) error {
		if in.Attribute == nil {
			return resource.MissingParameter("attribute")
		}
		return nil
	})
	wire.Handle(r, wire.Spec{Name: "ResetNetworkInterfaceAttribute", Resource: "network-interface", Mutates: true}, a.resetNetworkInterfaceAttribute)
}

// checkModifyInterface requires exactly one attribute in a request.
func checkModifyInterface(in *gen.ModifyNetworkInterfaceAttributeRequest) error {
	n := countTrue(
		in.Attachment != nil, in.Description != nil, in.Groups != nil, in.SourceDestCheck != nil, in.AssociatePublicIpAddress != nil,
		in.EnaSrdSpecification != nil, in.EnablePrimaryIpv6 != nil, in.ConnectionTrackingSpecification != nil,
	)
	switch {
	case n == 0:
		return apierr.New("InvalidParameterCombination", "No attributes specified.")
	case n > 1:
		return apierr.New("InvalidParameterCombination", "Fields for multiple attribute types specified")
	case in.EnaSrdSpecification != nil && ptr.Val(in.EnaSrdSpecification.EnaSrdEnabled):
		return apierr.New("UnsupportedOperation", "The requested configuration is currently not supported: ENA Express.")
	case in.ConnectionTrackingSpecification != nil:
		return CheckConnectionTracking(in.ConnectionTrackingSpecification)
	case in.SourceDestCheck != nil && in.SourceDestCheck.Value == nil:
		return resource.MissingParameter("sourceDestCheck.value")
	case in.Attachment != nil && ptr.Val(in.Attachment.AttachmentId) == "":
		return resource.MissingParameter("attachment.attachmentId")
	case in.Attachment != nil && in.Attachment.DeleteOnTermination == nil:
		return resource.MissingParameter("attachment.deleteOnTermination")
	}
	if in.Description != nil {
		return CheckInterfaceDescription(in.Description.Value)
	}
	return nil
}

func (a *API) modifyNetworkInterfaceAttribute(c *action.Call, in *gen.ModifyNetworkInterfaceAttributeRequest) (*gen.ModifyNetworkInterfaceAttributeResult, error) {
	if err := checkModifyInterface(in); err != nil {
		return nil, err
	}
	i, err := changeable(c, in.NetworkInterfaceId)
	if err != nil {
		return nil, err
	}
	next := *i
	switch {
	case in.Description != nil:
		next.Description = ptr.Val(in.Description.Value)
	case in.SourceDestCheck != nil:
		next.SourceDestCheck = *in.SourceDestCheck.Value
	case in.ConnectionTrackingSpecification != nil:
		if err := setTracking(c.Tx, &next, in.ConnectionTrackingSpecification); err != nil {
			return nil, err
		}
	case in.EnablePrimaryIpv6 != nil:
		if err := SetPrimaryIPv6(&next, *in.EnablePrimaryIpv6); err != nil {
			return nil, err
		}
	case in.Groups != nil:
		if next.Groups, err = a.ResolveGroups(c, i.VPC, in.Groups, nil); err != nil {
			return nil, err
		}
	case in.AssociatePublicIpAddress != nil:
		return &gen.ModifyNetworkInterfaceAttributeResult{}, a.setAutoPublic(c, i, *in.AssociatePublicIpAddress)
	case in.Attachment != nil:
		if i.Instance == "" || i.AttachmentID != *in.Attachment.AttachmentId {
			return nil, noAttachment(*in.Attachment.AttachmentId)
		}
		next.DeleteOnTermination = *in.Attachment.DeleteOnTermination
	}
	return &gen.ModifyNetworkInterfaceAttributeResult{}, store.Interfaces.Put(c.Tx, &next)
}

// setAutoPublic gives an instance's primary interface a public address, or takes it
// away; an Elastic IP stays.
func (a *API) setAutoPublic(c *action.Call, i *model.Interface, on bool) error {
	if i.Instance == "" || i.DeviceIndex != 0 {
		return apierr.New("InvalidParameterCombination",
			"Only the primary network interface of an instance can have an auto-assigned public address. Associate an Elastic IP address instead.")
	}
	if on && i.LAN != "" {
		return NoPublicAddressOnLAN()
	}
	if on && i.IPv6Only() {
		return NoIPv4Block("A public IPv4 address", i.Subnet)
	}
	elastic := !i.IPv6Only() && heldAddresses(c, i)[0].elastic.ID != ""
	next := *i
	next.AutoPublicIP = on
	if !on && !elastic {
		next.PublicIP = netip.Addr{}
	}
	if err := store.Interfaces.Put(c.Tx, &next); err != nil {
		return err
	}
	row := newInstanceRow(c, store.Instances.Get(c, i.Instance))
	if !on || elastic || (row.state != model.StateRunning && row.state != model.StatePending) {
		return nil // it gets one with its next start
	}
	return a.AssignPublicAddresses(c, []string{i.ID})
}

func (a *API) describeNetworkInterfaceAttribute(c *action.Call, in *gen.DescribeNetworkInterfaceAttributeRequest) (*gen.DescribeNetworkInterfaceAttributeResult, error) {
	i, err := resource.Interfaces.Require(c, ptr.Val(in.NetworkInterfaceId))
	if err != nil {
		return nil, err
	}
	out := &gen.DescribeNetworkInterfaceAttributeResult{NetworkInterfaceId: &i.ID}
	switch ptr.Val(in.Attribute) {
	case "description":
		out.Description = &gen.AttributeValue{Value: &i.Description}
	case "groupSet":
		out.Groups = GroupIdentifiers(c, i.Groups)
	case "sourceDestCheck":
		out.SourceDestCheck = &gen.AttributeBooleanValue{Value: &i.SourceDestCheck}
	case "attachment":
		out.Attachment = toAttachment(i)
	case "associatePublicIpAddress":
		out.AssociatePublicIpAddress = &i.AutoPublicIP
	}
	return out, nil
}

// resetNetworkInterfaceAttribute resets the only attribute that can be reset.
func (a *API) resetNetworkInterfaceAttribute(c *action.Call, in *gen.ResetNetworkInterfaceAttributeRequest) (*gen.ResetNetworkInterfaceAttributeResult, error) {
	if in.SourceDestCheck == nil {
		return nil, resource.MissingParameter("sourceDestCheck")
	}
	i, err := changeable(c, in.NetworkInterfaceId)
	if err != nil {
		return nil, err
	}
	next := *i
	next.SourceDestCheck = true
	return &gen.ResetNetworkInterfaceAttributeResult{}, store.Interfaces.Put(c.Tx, &next)
}
