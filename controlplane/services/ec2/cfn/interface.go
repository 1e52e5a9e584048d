package cfn

import (
	"cmp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
)

var address = &provider.Provider{
	Type: "AWS::EC2::EIP", Key: "AllocationId", Ref: "PublicIp", Tags: tags("elastic-ip"),
	Create: provider.Op{Action: "ec2:AllocateAddress", Result: "AllocationId"},
	Read: provider.Op{
		Action: "ec2:DescribeAddresses", Key: "AllocationIds", Result: "Addresses.0",
		Func: func(_ *provider.Resource, found Map) { found["Address"] = found["PublicIp"] },
	},
	Delete:  provider.Op{Action: "ec2:ReleaseAddress", Edit: func(r *provider.Resource, _ Map) { disassociate(r, r.Props) }},
	Ignored: []string{"Domain"},
	Settings: []provider.Setting{provider.SetBy(func(r *provider.Resource) {
		disassociate(r, r.Old)
		if r.Props.Has("InstanceId") { // a rollback could not restore an address that this one displaced
			r.Call("ec2:AssociateAddress", Map{"AllocationId": r.ID, "InstanceId": r.Props["InstanceId"], "AllowReassociation": false})
		}
	}, "InstanceId")},
}

// disassociate takes an address from the instance that its properties name, but not from another.
func disassociate(r *provider.Resource, properties Map) {
	if found := r.Find(); properties.Has("InstanceId") && found.Text("InstanceId") == properties.Text("InstanceId") {
		r.Call("ec2:DisassociateAddress", found.Pick("AssociationId"))
	}
}

var addressAssociation = &provider.Provider{
	Type: "AWS::EC2::EIPAssociation", Key: "AssociationId", DeleteFirst: true,
	Rename: map[string]string{"EIP": "PublicIp"},
	Create: provider.Op{Action: "ec2:AssociateAddress", Result: "AssociationId", Edit: func(_ *provider.Resource, request Map) {
		request["AllowReassociation"] = false
	}},
	Existing: func(r *provider.Resource) string {
		request := filters("allocation-id", r.Props.Text("AllocationId"))
		if r.Props.Has("EIP") {
			request = filters("public-ip", r.Props.Text("EIP"))
		}
		return r.Call("ec2:DescribeAddresses", request).Text("Addresses.0.AssociationId")
	},
	Read: readPart(func(r *provider.Resource) Map {
		return r.Call("ec2:DescribeAddresses", filters("association-id", r.ID)).Map("Addresses.0")
	}),
	Delete: provider.Op{Action: "ec2:DisassociateAddress"},
}

var networkInterface = &provider.Provider{
	Type: "AWS::EC2::NetworkInterface", Key: "NetworkInterfaceId", Tags: tags("network-interface"),
	Rename: map[string]string{"GroupSet": "Groups", "PrimaryPrivateIpAddress": "PrivateIpAddress", "PrimaryIpv6Address": "Ipv6Address"},
	Create: provider.Op{
		Action: "ec2:CreateNetworkInterface", Result: "NetworkInterface.NetworkInterfaceId",
		Skips: []string{"Ipv4Prefixes", "Ipv4PrefixCount"},
	},
	Read: provider.Op{
		Action: "ec2:DescribeNetworkInterfaces", Key: "NetworkInterfaceIds", Result: "NetworkInterfaces.0",
		Func: func(r *provider.Resource, found Map) {
			found["Groups"] = found.Get("Groups.*.GroupId")
			found["SecondaryPrivateIpAddresses"] = addressKinds[0].in(found)
			found["EnablePrimaryIpv6"] = item(found.Maps("Ipv6Addresses"), "IsPrimaryIpv6", "true") != nil
			found.Move("ConnectionTrackingConfiguration", "ConnectionTrackingSpecification")
			for _, kind := range addressKinds {
				found[kind.count] = len(kind.in(found))
			}
			if primaryAddress(r.Props) == "" {
				found["PrivateIpAddresses"] = slices.DeleteFunc(found.Maps("PrivateIpAddresses"), isPrimary)
			}
		},
	},
	Filled: map[string]string{
		"ConnectionTrackingSpecification.TcpEstablishedTimeout": "432000",
		"ConnectionTrackingSpecification.UdpStreamTimeout":      "180",
		"ConnectionTrackingSpecification.UdpTimeout":            "30",
	},
	Delete: provider.Op{Action: "ec2:DeleteNetworkInterface"},
	Replaces: func(property string, old, next Map) bool {
		return (property == "PrivateIpAddresses" && primaryAddress(old) != primaryAddress(next)) ||
			(property == "EnablePrimaryIpv6" && old.Bool(property) && !next.Bool(property))
	},
	Settings: []provider.Setting{
		attribute("NetworkInterface", "Description", ""),
		attribute("NetworkInterface", "SourceDestCheck", true),
		provider.SetBy(func(r *provider.Resource) { setGroups(r, r.Find(), r.Props.Texts("GroupSet")) }, "GroupSet"),
		addressKinds[0].setting(), addressKinds[1].setting(), addressKinds[2].setting(),
		provider.SetBy(func(r *provider.Resource) {
			if r.Props.Bool("EnablePrimaryIpv6") { // not even a rollback can turn it off
				r.Call("ec2:ModifyNetworkInterfaceAttribute", Map{"NetworkInterfaceId": r.ID, "EnablePrimaryIpv6": true})
			}
		}, "EnablePrimaryIpv6"),
		provider.SetBy(func(r *provider.Resource) {
			const name = "ConnectionTrackingSpecification"
			timeouts := Map{"TcpEstablishedTimeout": 432000, "UdpStreamTimeout": 180, "UdpTimeout": 30}.With(r.Props.Map(name))
			r.Call("ec2:ModifyNetworkInterfaceAttribute", Map{"NetworkInterfaceId": r.ID, name: timeouts})
		}, "ConnectionTrackingSpecification"),
	},
}

func isPrimary(address Map) bool { return address.Bool("Primary") }

func primaryAddress(properties Map) string {
	return item(properties.Maps("PrivateIpAddresses"), "Primary", "true").Text("PrivateIpAddress")
}

// setGroups gives an interface some security groups, or else its VPC's default group.
func setGroups(r *provider.Resource, eni Map, groups []string) {
	for i, name := range groups {
		if !strings.HasPrefix(name, "sg-") {
			found := r.Call("ec2:DescribeSecurityGroups", filters("vpc-id", eni.Text("VpcId"), "group-name", name))
			groups[i] = cmp.Or(found.Text("SecurityGroups.0.GroupId"), name)
		}
	}
	if len(groups) == 0 {
		groups = []string{defaultGroup(r, eni.Text("VpcId"))}
	}
	r.Call("ec2:ModifyNetworkInterfaceAttribute", Map{"NetworkInterfaceId": eni["NetworkInterfaceId"], "Groups": groups})
}

// addressKind describes addresses or prefixes of an interface, which a template either lists or counts.
type addressKind struct{ list, member, count, action string }

var addressKinds = []addressKind{
	{"PrivateIpAddresses", "PrivateIpAddress", "SecondaryPrivateIpAddressCount", "PrivateIpAddresses"},
	{"Ipv6Addresses", "Ipv6Address", "Ipv6AddressCount", "Ipv6Addresses"},
	{"Ipv6Prefixes", "Ipv6Prefix", "Ipv6PrefixCount", "Ipv6Addresses"},
}

func (k addressKind) in(eni Map) []any {
	return pluck(slices.DeleteFunc(eni.Maps(k.list), isPrimary), k.member)
}

func (k addressKind) setting() provider.Setting {
	return provider.SetBy(func(r *provider.Resource) {
		has, wanted, count := k.in(r.Find()), k.in(r.Props), r.Props.Int(k.count, 0)
		if count > 0 && len(wanted) > 0 {
			r.Fail("Specify either %s or %s.", k.list, k.count)
		} else if count > 0 {
			wanted = has[:min(count, len(has))]
		}

		if removed := value.Without(has, wanted); len(removed) > 0 {
			r.Call("ec2:Unassign"+k.action, Map{"NetworkInterfaceId": r.ID, k.list: removed})
		}
		if added := value.Without(wanted, has); len(added) > 0 {
			r.Call("ec2:Assign"+k.action, Map{"NetworkInterfaceId": r.ID, k.list: added})
		} else if count > len(has) {
			r.Call("ec2:Assign"+k.action, Map{"NetworkInterfaceId": r.ID, k.count: count - len(has)})
		}
	}, k.list, k.count)
}

var interfaceAttachment = &provider.Provider{
	Type: "AWS::EC2::NetworkInterfaceAttachment", Key: "AttachmentId", DeleteFirst: true, Lingers: true,
	Create: provider.Op{
		Action: "ec2:AttachNetworkInterface", Result: "AttachmentId",
		Uses: []string{"DeleteOnTermination"}, Skips: []string{"EnaSrdSpecification"},
		Func: func(r *provider.Resource, _ Map) { setAttachment(r) },
	},
	Read: readPart(func(r *provider.Resource) Map {
		eni := r.Call("ec2:DescribeNetworkInterfaces", filters("attachment.attachment-id", r.ID)).Map("NetworkInterfaces.0")
		return eni.Pick("NetworkInterfaceId").With(eni.Map("Attachment"))
	}),
	Ready: func(r *provider.Resource, found Map) {
		if state := found.Text("Status"); state != "attached" {
			r.Wait("the interface is %s", state)
		}
	},
	Delete:   provider.Op{Action: "ec2:DetachNetworkInterface"},
	Settings: []provider.Setting{provider.SetBy(setAttachment, "DeleteOnTermination")},
}

func setAttachment(r *provider.Resource) {
	attachment := Map{"AttachmentId": r.ID, "DeleteOnTermination": true}.With(r.Props.Pick("DeleteOnTermination"))
	r.Call("ec2:ModifyNetworkInterfaceAttribute", Map{"NetworkInterfaceId": r.Props["NetworkInterfaceId"], "Attachment": attachment})
}
