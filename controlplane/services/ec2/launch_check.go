package ec2

import (
	"cmp"
	"encoding/base64"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/ec2/vpc"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// maxUserData is EC2's limit on user data, in bytes before base64 encoding.
const maxUserData = 16 << 10

// maxLaunch is how many instances one request may start.
const maxLaunch = 1000

// checkRunInstances validates the parameters of a RunInstances request that can be checked without the database. It
// also runs for a dry run.
func checkRunInstances(in *gen.RunInstancesRequest) error {
	if err := checkCounts(ptr.Val(in.MinCount), ptr.Val(in.MaxCount)); err != nil {
		return err
	}

	if in.ImageId == nil && in.LaunchTemplate == nil {
		return resource.MissingParameter("ImageId")
	}
	if in.ImageId != nil && !ids.Valid(ids.Image, *in.ImageId) && !strings.HasPrefix(*in.ImageId, ssmImagePrefix) {
		return resource.Images.Kind.Check(*in.ImageId)
	}
	if in.SubnetId != nil && !ids.Valid(ids.Subnet, *in.SubnetId) {
		return resource.Subnets.Kind.Check(*in.SubnetId)
	}

	if _, err := decodeUserData(in.UserData); err != nil {
		return err
	}
	if err := resource.CheckOneOf("instanceInitiatedShutdownBehavior", in.InstanceInitiatedShutdownBehavior, "stop", "terminate"); err != nil {
		return err
	}

	if s := in.CreditSpecification; s != nil {
		if err := resource.CheckOneOf("cpuCredits", s.CpuCredits, creditStandard, creditUnlimited); err != nil {
			return err
		}
	}
	if m := in.MetadataOptions; m != nil {
		if err := checkMetadata(m.HttpTokens, m.HttpEndpoint, m.InstanceMetadataTags, m.HttpProtocolIpv6, m.HttpPutResponseHopLimit); err != nil {
			return err
		}
	}

	if err := checkNetwork(in); err != nil {
		return err
	}

	in.BlockDeviceMappings = withoutRepeatedRoot(in.BlockDeviceMappings)
	return checkMappings(in.BlockDeviceMappings)
}

// checkCounts validates the minimum and maximum number of instances in a request.
func checkCounts(least, most int64) error {
	switch {
	case least < 1:
		return apierr.New("InvalidParameterValue", "Value (%d) for parameter minCount is invalid. Expecting a value greater than 0.", least)
	case most < least:
		return apierr.New("InvalidParameterValue", "Value (%d) for parameter maxCount is invalid. Expecting a value not less than minCount (%d).", most, least)
	case most > maxLaunch:
		return apierr.New("InstanceLimitExceeded", "You have requested more instances (%d) than a single request can launch (%d).", most, maxLaunch)
	}
	return nil
}

// decodeUserData decodes user data (the script or configuration that a guest reads at startup) from base64, and checks
// its size.
func decodeUserData(encoded *string) ([]byte, error) {
	if ptr.Val(encoded) == "" {
		return nil, nil
	}
	plain := strings.Join(strings.Fields(*encoded), "") // some clients wrap base64 in lines
	raw, err := base64.StdEncoding.DecodeString(plain)
	if err != nil {
		return nil, apierr.New("InvalidUserData.Malformed", "Invalid BASE64 encoding of user data.")
	}
	return raw, checkUserData(raw)
}

// checkUserData checks the size of decoded user data.
func checkUserData(raw []byte) error {
	if len(raw) > maxUserData {
		return apierr.New("InvalidParameterValue", "User data is limited to %d bytes; the request has %d", maxUserData, len(raw))
	}
	return nil
}

// checkMetadata validates the options of the instance metadata service. A nil argument is an option that was not given.
func checkMetadata(tokens, endpoint, tags, ipv6 *string, hops *int64) error {
	if err := cmp.Or(
		resource.CheckOneOf("httpTokens", tokens, "optional", "required"),
		resource.CheckOneOf("httpEndpoint", endpoint, "enabled", "disabled"),
		resource.CheckOneOf("instanceMetadataTags", tags, "enabled", "disabled"),
		resource.CheckOneOf("httpProtocolIpv6", ipv6, "enabled", "disabled"),
	); err != nil {
		return err
	}
	if hops != nil && (*hops < 1 || *hops > 64) {
		return apierr.New("InvalidParameterValue", "Value (%d) for parameter httpPutResponseHopLimit is invalid. Expecting 1 to 64.", *hops)
	}
	return nil
}

// withMetadata returns the metadata options o, overridden by the arguments that are not nil.
func withMetadata(o model.MetadataOptions, tokens, endpoint, tags, ipv6 *string, hops *int64) model.MetadataOptions {
	o.HTTPTokens = ptr.Or(tokens, o.HTTPTokens)
	o.HTTPEndpoint = ptr.Or(endpoint, o.HTTPEndpoint)
	o.InstanceTags = ptr.Or(tags, o.InstanceTags)
	o.HTTPIPv6 = ptr.Or(ipv6, o.HTTPIPv6)
	o.HopLimit = int(ptr.Or(hops, int64(o.HopLimit)))
	return o
}

// checkNetwork validates the network parameters. A request may describe its primary interface with top-level
// parameters, or list NetworkInterfaces, but not both.
func checkNetwork(in *gen.RunInstancesRequest) error {
	if p := in.Placement; p != nil {
		if err := resource.CheckOneZone(p.AvailabilityZone, p.AvailabilityZoneId); err != nil {
			return err
		}
	}
	if err := vpc.CheckPrivateAddress(in.PrivateIpAddress); err != nil {
		return err
	}
	if ptr.Val(in.MaxCount) > 1 && in.PrivateIpAddress != nil {
		return apierr.New("InvalidParameterCombination", "A private IP address cannot be specified when launching multiple instances")
	}

	if len(in.NetworkInterfaces) == 0 {
		primary := &gen.InstanceNetworkInterfaceSpecification{Ipv6Addresses: in.Ipv6Addresses, Ipv6AddressCount: in.Ipv6AddressCount}
		return checkLaunchIPv6(primary, ptr.Val(in.MaxCount))
	}

	both := func(what string) error {
		return apierr.New("InvalidParameterCombination", "Network interfaces and an instance-level %s may not be specified on the same request", what)
	}
	switch {
	case in.SubnetId != nil:
		return both("subnet ID")
	case len(in.SecurityGroupIds)+len(in.SecurityGroups) > 0:
		return both("security groups")
	case in.PrivateIpAddress != nil:
		return both("private address")
	case len(in.Ipv6Addresses) > 0 || ptr.Val(in.Ipv6AddressCount) != 0:
		return both("IPv6 address or address count")
	}

	seen := map[int64]bool{}
	for _, n := range in.NetworkInterfaces {
		if err := checkInterfaceSpec(n, len(in.NetworkInterfaces), ptr.Val(in.MaxCount)); err != nil {
			return err
		}
		if seen[*n.DeviceIndex] {
			return apierr.New("InvalidParameterValue", "Each network interface requires a unique device index.")
		}
		seen[*n.DeviceIndex] = true
	}

	if !seen[0] {
		return apierr.New("InvalidParameterCombination", "A network interface with device index 0 must be specified")
	}
	return nil
}

// checkInterfaceSpec validates the network interface n. count is the number of interfaces in the request, and most is
// the maximum number of instances.
func checkInterfaceSpec(n *gen.InstanceNetworkInterfaceSpecification, count int, most int64) error {
	switch {
	case n == nil || n.DeviceIndex == nil:
		return apierr.New("InvalidParameterValue", "Each network interface requires a device index.")
	case *n.DeviceIndex < 0:
		return apierr.New("InvalidParameterValue", "Value (%d) for parameter deviceIndex is invalid.", *n.DeviceIndex)
	case n.AssociatePublicIpAddress != nil && *n.DeviceIndex != 0:
		return apierr.New("InvalidParameterCombination", "The associatePublicIPAddress parameter can only be specified for the network interface with DeviceIndex 0.")
	case ptr.Val(n.AssociatePublicIpAddress) && count > 1:
		return apierr.New("InvalidParameterCombination", "The associatePublicIPAddress parameter cannot be specified when launching with multiple network interfaces.")
	case most > 1 && (n.PrivateIpAddress != nil || len(n.PrivateIpAddresses) > 0 || n.NetworkInterfaceId != nil):
		return apierr.New("InvalidParameterCombination", "A network interface or a private IP address cannot be specified when launching multiple instances")
	case n.NetworkInterfaceId != nil && (n.SubnetId != nil || len(n.Groups) > 0 || n.PrivateIpAddress != nil || len(n.PrivateIpAddresses) > 0 || n.SecondaryPrivateIpAddressCount != nil || n.Description != nil || n.AssociatePublicIpAddress != nil):
		return apierr.New("InvalidParameterCombination",
			"A subnet, security groups, private address, description or public address cannot be specified for an existing network interface")
	}

	if err := vpc.CheckInterfaceDescription(n.Description); err != nil {
		return err
	}
	if err := checkLaunchIPv6(n, most); err != nil {
		return err
	}
	_, err := vpc.ParseAddressRequest(n.PrivateIpAddress, n.PrivateIpAddresses, n.SecondaryPrivateIpAddressCount)
	return err
}

// refuseUnsupported returns an EC2 error if the request uses a feature that Mica lacks, so that no option is silently
// ignored.
func refuseUnsupported(in *gen.RunInstancesRequest) error {
	unsupported := func(what string) error {
		return apierr.New("Unsupported", "The requested configuration is currently not supported: %s.", what)
	}
	switch {
	case in.KernelId != nil && *in.KernelId != "":
		return apierr.New("InvalidAKIID.NotFound", "The kernel id '[%s]' does not exist", apierr.Clip(*in.KernelId))
	case in.RamdiskId != nil && *in.RamdiskId != "":
		return apierr.New("InvalidARIID.NotFound", "The ramdisk id '[%s]' does not exist", apierr.Clip(*in.RamdiskId))
	case len(in.ElasticGpuSpecification) > 0 || len(in.ElasticInferenceAccelerators) > 0:
		return unsupported("elastic accelerators")
	case ptr.Val(in.AdditionalInfo) != "":
		return unsupported("additionalInfo")
	case len(in.LicenseSpecifications) > 0:
		return unsupported("license configurations")
	case in.EnclaveOptions != nil && ptr.Val(in.EnclaveOptions.Enabled):
		return unsupported("enclaves")
	}
	return refuseOptions(in, unsupported)
}

// refuseOptions is the part of refuseUnsupported that checks the DNS, maintenance and interface options.
func refuseOptions(in *gen.RunInstancesRequest, unsupported func(string) error) error {
	if err := checkNames(in.PrivateDnsNameOptions); err != nil {
		return err
	}
	if m := in.MaintenanceOptions; m != nil {
		if err := resource.CheckOneOf("autoRecovery", m.AutoRecovery, "default", "disabled"); err != nil {
			return err
		}
	}

	for _, n := range in.NetworkInterfaces {
		switch {
		case ptr.Val(n.Ipv4PrefixCount) > 0 || len(n.Ipv4Prefixes) > 0:
			return unsupported("address prefixes on network interfaces")
		case ptr.Val(n.AssociateCarrierIpAddress):
			return unsupported("carrier addresses")
		case n.InterfaceType != nil && *n.InterfaceType != "interface":
			return unsupported("network interfaces of type " + apierr.Clip(*n.InterfaceType))
		case ptr.Val(n.NetworkCardIndex) != 0:
			return unsupported("network cards other than 0")
		case n.EnaSrdSpecification != nil && ptr.Val(n.EnaSrdSpecification.EnaSrdEnabled):
			return unsupported("ENA Express")
		case n.ConnectionTrackingSpecification != nil && n.NetworkInterfaceId != nil:
			return apierr.New("InvalidParameterCombination",
				"A launch cannot change the connection tracking settings of an existing network interface. Use ModifyNetworkInterfaceAttribute.")
		}
		if err := vpc.CheckConnectionTracking(n.ConnectionTrackingSpecification); err != nil {
			return err
		}
	}
	return nil
}
