package ec2

import (
	"fmt"
	"reflect"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
)

// spotFilters maps each filter to the path of its values in the response.
var spotFilters = map[string]string{
	"spot-instance-request-id": "SpotInstanceRequestId", "instance-id": "InstanceId", "state": "State", "status-code": "Status.Code", "status-message": "Status.Message", "type": "Type",
	"create-time": "CreateTime", "valid-from": "ValidFrom", "valid-until": "ValidUntil", "spot-price": "SpotPrice", "product-description": "ProductDescription",
	"launched-availability-zone": "LaunchedAvailabilityZone", "availability-zone-group": "AvailabilityZoneGroup", "launch-group": "LaunchGroup", "fault-code": "Fault.Code", "fault-message": "Fault.Message",
	"launch.image-id":                                   "LaunchSpecification.ImageId",
	"launch.instance-type":                              "LaunchSpecification.InstanceType",
	"launch.key-name":                                   "LaunchSpecification.KeyName",
	"launch.kernel-id":                                  "LaunchSpecification.KernelId",
	"launch.ramdisk-id":                                 "LaunchSpecification.RamdiskId",
	"launch.monitoring-enabled":                         "LaunchSpecification.Monitoring.Enabled",
	"launch.group-id":                                   "LaunchSpecification.SecurityGroups.GroupId",
	"launch.group-name":                                 "LaunchSpecification.SecurityGroups.GroupName",
	"launch.block-device-mapping.device-name":           "LaunchSpecification.BlockDeviceMappings.DeviceName",
	"launch.block-device-mapping.delete-on-termination": "LaunchSpecification.BlockDeviceMappings.Ebs.DeleteOnTermination",
	"launch.block-device-mapping.snapshot-id":           "LaunchSpecification.BlockDeviceMappings.Ebs.SnapshotId",
	"launch.block-device-mapping.volume-size":           "LaunchSpecification.BlockDeviceMappings.Ebs.VolumeSize",
	"launch.block-device-mapping.volume-type":           "LaunchSpecification.BlockDeviceMappings.Ebs.VolumeType",
	"network-interface.addresses.primary":               "LaunchSpecification.NetworkInterfaces.PrivateIpAddresses.Primary",
	"network-interface.delete-on-termination":           "LaunchSpecification.NetworkInterfaces.DeleteOnTermination",
	"network-interface.description":                     "LaunchSpecification.NetworkInterfaces.Description",
	"network-interface.device-index":                    "LaunchSpecification.NetworkInterfaces.DeviceIndex",
	"network-interface.group-id":                        "LaunchSpecification.NetworkInterfaces.Groups",
	"network-interface.network-interface-id":            "LaunchSpecification.NetworkInterfaces.NetworkInterfaceId",
	"network-interface.private-ip-address":              "LaunchSpecification.NetworkInterfaces.PrivateIpAddress",
	"network-interface.subnet-id":                       "LaunchSpecification.NetworkInterfaces.SubnetId",
}

// valuesAt returns the values at a path of members, through lists too.
func valuesAt(v reflect.Value, path string) (out []string) {
	member, rest, _ := strings.Cut(path, ".")
	switch v = reflect.Indirect(v); {
	case !v.IsValid():
	case v.Kind() == reflect.Slice:
		for i := range v.Len() {
			out = append(out, valuesAt(v.Index(i), path)...)
		}
	case path != "":
		return valuesAt(v.FieldByName(member), rest)
	case v.Kind() == reflect.Struct:
		return resource.TimeValue(v.Interface().(time.Time))
	default:
		return []string{fmt.Sprint(v)}
	}
	return out
}

var spotListing = func() *resource.Listing[*model.SpotRequest] {
	fields := map[string]func(*model.SpotRequest) []string{"launched-availability-zone-id": func(r *model.SpotRequest) []string {
		if r.Instance == "" {
			return nil
		}
		return resource.StringValue(model.ZoneID(r.Zone))
	}}
	for name, path := range spotFilters {
		fields[name] = func(r *model.SpotRequest) []string { return valuesAt(reflect.ValueOf(toSpotRequest(r)), path) }
	}
	return resource.SpotRequests.Listing("DescribeSpotInstanceRequests", wire.PageLimits{Min: 5, Max: 1000}, fields)
}()

func describeSpotRequests(c *action.Call, in *gen.DescribeSpotInstanceRequestsRequest) (*gen.DescribeSpotInstanceRequestsResult, error) {
	rows, next, err := spotListing.Page(c, in.SpotInstanceRequestIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeSpotInstanceRequestsResult{SpotInstanceRequests: kit.Map(rows, toSpotRequest), NextToken: next}, err
}

func toSpotRequest(r *model.SpotRequest) *gen.SpotInstanceRequest {
	stored := unpacked[storedLaunch](r.Launch)
	run := &stored.RunInstancesRequest
	names := run.SecurityGroups
	run.UserData, run.SecurityGroups = nil, nil // reading user data needs a separate permission
	out := &gen.SpotInstanceRequest{
		SpotInstanceRequestId: &r.ID, CreateTime: &r.Created, State: &r.State, Status: &gen.SpotInstanceStatus{Code: &r.Code, Message: &r.Message, UpdateTime: &r.Updated},
		Type: new(map[bool]string{true: "persistent", false: "one-time"}[r.Persistent]), InstanceInterruptionBehavior: &r.Action,
		ProductDescription:  new(model.PlatformDetails(stored.Platform)),
		LaunchSpecification: alike[gen.LaunchSpecification](run), Tags: resource.TagsOrEmpty(r.Tags),
	}
	out.BlockDurationMinutes = ptr.Val(ptr.Val(run.InstanceMarketOptions).SpotOptions).BlockDurationMinutes
	for _, id := range run.SecurityGroupIds {
		out.LaunchSpecification.SecurityGroups = append(out.LaunchSpecification.SecurityGroups, &gen.GroupIdentifier{GroupId: &id})
	}
	for _, name := range names {
		out.LaunchSpecification.SecurityGroups = append(out.LaunchSpecification.SecurityGroups, &gen.GroupIdentifier{GroupName: &name})
	}
	if r.Instance != "" {
		out.InstanceId, out.LaunchedAvailabilityZone = &r.Instance, &r.Zone
	}
	if r.MaxPrice > 0 {
		out.SpotPrice = new(fmt.Sprintf("%f", r.MaxPrice))
	}
	out.ValidFrom = resource.NonZeroTime(r.From)
	out.ValidUntil = resource.NonZeroTime(r.Until)
	return out
}
