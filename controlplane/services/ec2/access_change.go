package ec2

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"maps"
	"reflect"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/vpc"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// changeKeys sets the condition keys that describe the change which a request makes to existing resources.
func (r *accessOf) changeKeys(in wire.Input) {
	switch in := in.(type) {
	case *gen.ModifyInstanceMetadataDefaultsRequest:
		r.out = append(r.out, wire.Resource{ARN: "*", Keys: conditionKeys{}})
	case *gen.ModifyInstanceAttributeRequest:
		current := *in
		_ = oldForm(&current) // the handler reports the error
		r.attributeKeys(reflect.ValueOf(current))
		return
	case *gen.ModifyInstanceCreditSpecificationRequest:
		r.creditKeys(in)
		return
	case *gen.ModifyClientVpnEndpointRequest:
		r.modifiedClientVPNKeys(in)
	case *gen.CreateVpnConnectionRequest:
		r.forEachTunnel(vpc.RequestedVPNConnection(in))
	case *gen.ModifyVpnConnectionRequest:
		r.forEachTunnel(ownRow(r, store.VPNConnections, ptr.Val(in.VpnConnectionId)))
	case *gen.ModifyVpnTunnelOptionsRequest:
		r.forEachTunnel(vpc.ModifiedVPNConnection(r.Call, in))
	case *gen.ModifyVolumeRequest:
		r.modifiedVolumeKeys(in)
	case *gen.ModifySnapshotAttributeRequest:
		r.sharingKeys(in)
	case *gen.LockSnapshotRequest:
		lock := model.SnapshotLock{Days: int(ptr.Val(in.LockDuration)), Expires: ptr.Val(in.ExpirationDate), CoolOff: int(ptr.Val(in.CoolOffPeriod))}
		for _, res := range r.out {
			lockKeys(lock, r.Now(), res.Keys)
		}
	case *gen.EnableFastSnapshotRestoresRequest:
		r.forEachValue("AvailabilityZone", r.knownZones(in.AvailabilityZones, in.AvailabilityZoneIds))
	case *gen.DisableFastSnapshotRestoresRequest:
		r.forEachValue("AvailabilityZone", r.knownZones(in.AvailabilityZones, in.AvailabilityZoneIds))
	}
	if strings.HasPrefix(r.name, "Modify") || strings.HasPrefix(r.name, "Reset") {
		r.attributeKeys(r.in)
	}
}

// knownZones returns the names of the zones that a request identifies by name or by id. It drops the unknown zones,
// which bounds the number of resources.
func (r *accessOf) knownZones(names, zoneIDs []string) (known []string) {
	for _, z := range namedZones(names, zoneIDs) {
		if name, err := r.api.cloud.ZoneName(r.Call, z.Name, z.ID); err == nil {
			known = append(known, name)
		}
	}
	return known
}

// attributeOf maps a request member to the attribute that it changes, where the names differ. An empty name means that
// the member is not an attribute.
var attributeOf = map[string]string{
	"BlockDeviceMappings": "BlockDeviceMapping",

	"ModifyImageAttribute.UserIds":                "LaunchPermission",
	"ModifyImageAttribute.UserGroups":             "LaunchPermission",
	"ModifyImageAttribute.OrganizationArns":       "LaunchPermission",
	"ModifyImageAttribute.OrganizationalUnitArns": "LaunchPermission",
	"ModifySnapshotAttribute.UserIds":             "CreateVolumePermission",
	"ModifySnapshotAttribute.GroupNames":          "CreateVolumePermission",

	"Attribute": "", "Value": "", "OperationType": "", "DryRun": "", "ClientToken": "", "CurrentVersion": "",

	// These members identify the resource that is changed.
	"AllocationId": "", "CapacityReservationId": "", "ExclusionId": "", "FleetId": "", "HostIds": "", "ImageId": "", "InstanceId": "",
	"LaunchTemplateId": "", "LaunchTemplateName": "", "NetworkInterfaceId": "", "PrefixListId": "", "SnapshotId": "",
	"SpotFleetRequestId": "", "SubnetId": "", "VolumeId": "", "VpcEndpointId": "", "VpcId": "", "VpcPeeringConnectionId": "",
	"ModifySecurityGroupRules.GroupId": "", "ServiceId": "", "ClientVpnEndpointId": "",
	"TrafficMirrorSessionId": "", "TrafficMirrorFilterRuleId": "",
}

// attributeKeys sets ec2:Attribute to the name of each attribute that a request changes, and ec2:Attribute/NAME to its
// new value. As at AWS, only a scalar or a structure with the single member Value has such a value.
func (r *accessOf) attributeKeys(in reflect.Value) {
	var names []string
	values := conditionKeys{}
	for i := range in.NumField() {
		member := in.Type().Field(i).Name
		name, renamed := attributeOf[r.name+"."+member]
		if !renamed {
			name, renamed = attributeOf[member]
		}
		if (renamed && name == "") || in.Field(i).IsZero() {
			continue
		}
		name = cmp.Or(name, member)
		names = append(names, name)
		if text, ok := scalarText(in.Field(i)); ok {
			values["ec2:Attribute/"+name] = []string{text}
		}
	}
	if name := r.field("Attribute"); name != "" { // the older form: Attribute=description&Value=...
		name = strings.ToUpper(name[:1]) + name[1:]
		names = append(names, name)
		if key := "ec2:Attribute/" + name; values[key] == nil {
			values[key] = []string{r.field("Value")}
		}
	}
	for _, res := range r.out {
		maps.Copy(res.Keys, values)
	}
	r.forEachValue("Attribute", names)
}

// scalarText formats a member that is a scalar or has the single member Value. A missing Value counts as its zero
// value, as it does for the handlers.
func scalarText(v reflect.Value) (string, bool) {
	if v.Kind() == reflect.Pointer {
		if v.IsNil() {
			v = reflect.New(v.Type().Elem())
		}
		v = v.Elem()
	}
	switch x := v.Interface().(type) {
	case string, bool, int64, float64:
		return fmt.Sprint(x), true
	case []byte:
		return base64.StdEncoding.EncodeToString(x), true
	case time.Time:
		return x.UTC().Format(time.RFC3339), true
	}
	if v.Kind() == reflect.Struct && v.NumField() == 1 && v.Type().Field(0).Name == "Value" {
		return scalarText(v.Field(0))
	}
	return "", false
}

// creditKeys authorizes each entry separately, because a request may name one instance twice.
func (r *accessOf) creditKeys(in *gen.ModifyInstanceCreditSpecificationRequest) {
	var out []wire.Resource
	for _, s := range in.InstanceCreditSpecifications {
		text := r.arnOf("instance", ptr.Val(ptr.Val(s).InstanceId))
		if keys, ok := r.seen[text]; ok {
			res := wire.Resource{ARN: text, Keys: keys}
			out = append(out, res.With("ec2:Attribute", "CpuCredits").With("ec2:Attribute/CpuCredits", ptr.Val(s.CpuCredits)))
		}
	}
	if len(out) > 0 {
		r.out = out
	}
}

// modifiedVolumeKeys describes the volume with its new type, size and rates, so that a limit on new volumes also
// holds for ModifyVolume.
func (r *accessOf) modifiedVolumeKeys(in *gen.ModifyVolumeRequest) {
	v := ownRow(r, store.Volumes, ptr.Val(in.VolumeId))
	if v == nil {
		return
	}
	if shape, err := modifiedShape(v, ptr.Or(in.Size, int64(v.SizeGiB)), in); err == nil {
		next := *v
		setShape(&next, shape)
		shapeKeys(&next, r.existing("volume", v.ID))
	}
}

// sharingKeys authorizes each account or group that a request adds to or removes from a snapshot separately.
func (r *accessOf) sharingKeys(in *gen.ModifySnapshotAttributeRequest) {
	add, remove, err := volumePermissions(in)
	if err != nil {
		return
	}
	var out []wire.Resource
	for _, res := range r.out {
		for _, p := range add {
			out = append(out, res.With("ec2:Add/userId", ptr.Val(p.UserId)).With("ec2:Add/group", ptr.Val(p.Group)))
		}
		for _, p := range remove {
			out = append(out, res.With("ec2:Remove/userId", ptr.Val(p.UserId)).With("ec2:Remove/group", ptr.Val(p.Group)))
		}
	}
	r.out = out
}
