package cfn

import (
	"regexp"
	"slices"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
)

// attachedVolumes returns an instance's volumes by their devices. Each has its attachment in the member Attachment.
func attachedVolumes(r *provider.Resource) Map {
	all := Map{}
	for _, v := range r.Call("ec2:DescribeVolumes", filters("attachment.instance-id", r.ID)).Maps("Volumes") {
		attachment := item(v.Maps("Attachments"), "InstanceId", r.ID)
		all[attachment.Text("Device")] = v.With(Map{"Attachment": attachment})
	}
	return all
}

// rootDevice matches the names that a mapping can use for the root device, whichever of them the image has.
var rootDevice = regexp.MustCompile(`^(/dev/)?(sd|xvd)a1?$`)

// readMappings reads the disks that the template's mappings have created. The image and other resources can add more.
func readMappings(r *provider.Resource) Map {
	volumes, root := attachedVolumes(r), r.Find().Text("RootDeviceName")
	read := func(stated Map) any {
		device := stated.Text("DeviceName")
		v, attached := volumes[device].(Map)
		if !attached && stated.Has("Ebs") && rootDevice.MatchString(device) {
			v, attached = volumes[root].(Map)
		}

		switch {
		case !attached && stated.Has("Ebs"):
			return nil
		case !attached: // it is an instance store, which cannot change, or the mapping suppresses the device
			return stated
		}

		disk := v.With(Map{"VolumeSize": v["Size"], "DeleteOnTermination": v.Get("Attachment.DeleteOnTermination")})
		if stated.Has("Ebs.KmsKeyId") && v.Has("KmsKeyId") { // it cannot change, and may be an alias
			disk["KmsKeyId"] = stated.Get("Ebs.KmsKeyId")
		}

		// The other members come from the image or from the cloud's settings.
		return Map{"DeviceName": device, "Ebs": disk.Pick(stated.Map("Ebs").Names()...)}
	}
	return Map{"BlockDeviceMappings": value.Each(r.Props.Maps("BlockDeviceMappings"), read)}
}

// readVolumes reads the volumes that were attached after the launch, except by an AWS::EC2::VolumeAttachment.
func readVolumes(r *provider.Resource) Map {
	volumes, root := attachedVolumes(r), r.Find().Text("RootDeviceName")
	return Map{"Volumes": value.Each(volumes.Names(), func(device string) any {
		v := volumes[device].(Map)
		id := v.Text("VolumeId")
		fromLaunch := device == root || v.Text("CreateTime") == v.Text("Attachment.AttachTime")

		isStated := slices.Contains(r.Props.Texts("Volumes.*.VolumeId"), id)
		if !isStated && (fromLaunch || r.ManagedID("AWS::EC2::VolumeAttachment", id+"|"+r.ID) != nil) {
			return nil
		}
		return v["Attachment"]
	})}
}

// readInterfaces reads an instance's network interfaces, except those of an AWS::EC2::NetworkInterfaceAttachment.
func readInterfaces(r *provider.Resource) Map {
	found := Map{}
	for _, eni := range r.Call("ec2:DescribeNetworkInterfaces", filters("attachment.instance-id", r.ID)).Maps("NetworkInterfaces") {
		index := eni.Text("Attachment.DeviceIndex")
		stated := item(r.Props.Maps("NetworkInterfaces"), "DeviceIndex", index)
		actual := interfaceAsStated(r, eni, stated)
		if index == "0" {
			found["Ipv6AddressCount"], found["Ipv6Addresses"] = actual["Ipv6AddressCount"], actual["Ipv6Addresses"]
		}

		switch {
		case stated != nil: // the other members come from the subnet, or from an AWS::EC2::NetworkInterface
			found["NetworkInterfaces"] = append(found.List("NetworkInterfaces"), actual.Pick(stated.Names()...))
		case index != "0" && r.ManagedID("AWS::EC2::NetworkInterfaceAttachment", eni.Text("Attachment.AttachmentId")) == nil:
			found["NetworkInterfaces"] = append(found.List("NetworkInterfaces"), actual.Pick("DeviceIndex", "NetworkInterfaceId"))
		}
	}
	return found
}

// interfaceAsStated converts one of EC2's interfaces to an item of an instance's NetworkInterfaces. stated may be nil.
func interfaceAsStated(r *provider.Resource, eni, stated Map) Map {
	actual := eni.With(eni.Map("Attachment").Pick("DeviceIndex", "DeleteOnTermination"))
	actual["GroupSet"] = eni.Get("Groups.*.GroupId")
	for _, kind := range addressKinds {
		actual[kind.count] = len(kind.in(eni))
	}
	if primaryAddress(stated) == "" {
		actual["PrivateIpAddresses"] = slices.DeleteFunc(eni.Maps("PrivateIpAddresses"), isPrimary)
	}

	// A stopped instance has no public address, so only the attribute tells.
	if stated.Has("AssociatePublicIpAddress") {
		request := Map{"NetworkInterfaceId": eni["NetworkInterfaceId"], "Attribute": "associatePublicIpAddress"}
		actual["AssociatePublicIpAddress"] = r.Call("ec2:DescribeNetworkInterfaceAttribute", request)["AssociatePublicIpAddress"]
	}
	return actual
}
