// Package relaunch builds the request that launches an instance like another, for clones and for copies from backups.
//
// A copy has every setting of the original, except those that its test lists with a reason.
package relaunch

import (
	"encoding/base64"
	"fmt"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Request returns a launch with an instance's settings, without its image, volumes, interfaces and tags. It leaves out the key
// pair, profile, placement group, Dedicated Host and capacity reservation if they no longer exist.
func Request(r store.Reader, i *model.Instance) *gen.RunInstancesRequest {
	m := i.Metadata
	in := &gen.RunInstancesRequest{
		MinCount: new(int64(1)), MaxCount: new(int64(1)), InstanceType: &i.Type, UserData: ptr.NonZero(base64.StdEncoding.EncodeToString(i.UserData)),
		InstanceInitiatedShutdownBehavior: ptr.NonZero(i.ShutdownAction), EbsOptimized: ptr.NonZero(i.EBSOptimized),
		DisableApiStop: ptr.NonZero(i.NoAPIStop), DisableApiTermination: ptr.NonZero(i.NoAPITerminate),
		Monitoring: &gen.RunInstancesMonitoringEnabled{Enabled: &i.Monitoring},
		MetadataOptions: &gen.InstanceMetadataOptionsRequest{
			HttpTokens: ptr.NonZero(m.HTTPTokens), HttpPutResponseHopLimit: ptr.NonZero(int64(m.HopLimit)), HttpEndpoint: ptr.NonZero(m.HTTPEndpoint),
			InstanceMetadataTags: ptr.NonZero(m.InstanceTags), HttpProtocolIpv6: ptr.NonZero(m.HTTPIPv6),
		},
	}
	if i.CreditSpec != "" {
		in.CreditSpecification = &gen.CreditSpecificationRequest{CpuCredits: &i.CreditSpec}
	}
	if i.AutoRecovery != "" {
		in.MaintenanceOptions = &gen.InstanceMaintenanceOptionsRequest{AutoRecovery: &i.AutoRecovery}
	}
	if i.Hibernation {
		in.HibernationOptions = &gen.HibernationOptionsRequest{Configured: new(true)}
	}
	if i.Hostname != "" {
		in.PrivateDnsNameOptions = &gen.PrivateDnsNameOptionsRequest{
			HostnameType: &i.Hostname, EnableResourceNameDnsARecord: &i.ARecord, EnableResourceNameDnsAAAARecord: &i.AAAARecord,
		}
	}
	if i.CPU.Custom || i.CPU.Nested != "" {
		in.CpuOptions = &gen.CpuOptionsRequest{NestedVirtualization: ptr.NonZero(i.CPU.Nested)}
	}
	if i.CPU.Custom {
		in.CpuOptions.CoreCount, in.CpuOptions.ThreadsPerCore = new(int64(i.CPU.Cores)), new(int64(i.CPU.Threads))
	}

	for k := range store.KeyPairsByAccount.All(r, i.Account) { // without the key pair, the copied disk still has its public key
		if k.Region == i.Region && k.Name == i.KeyName {
			in.KeyName = &i.KeyName
		}
	}
	if store.InstanceProfiles.Get(r, i.Profile.Profile) != nil {
		in.IamInstanceProfile = &gen.IamInstanceProfileSpecification{Arn: &i.Profile.ARN}
	}
	place(r, i.Placement, in)
	in.BlockDeviceMappings = StoreMappings(r, i)
	return in
}

// StoreMappings gives the disks of the instance store their device names, which the copy's fstab may use. It leaves out a name
// that a volume has taken since the launch.
func StoreMappings(r store.Reader, i *model.Instance) (out []*gen.BlockDeviceMapping) {
	// /dev/sdb and /dev/xvdb are the same device.
	letters := strings.NewReplacer("/dev/", "", "xvd", "", "sd", "").Replace

	taken := map[string]bool{}
	for v := range store.VolumesByInstance.All(r, i.ID) {
		taken[letters(v.Device)] = true
	}

	for n, name := range i.StoreDevices {
		if name != "" && !taken[letters(name)] {
			out = append(out, &gen.BlockDeviceMapping{DeviceName: &name, VirtualName: new(fmt.Sprint("ephemeral", n))})
		}
	}
	return out
}

func place(r store.Reader, p model.Placement, in *gen.RunInstancesRequest) {
	in.Placement = &gen.Placement{}
	if p.Tenancy == "dedicated" {
		in.Placement.Tenancy = &p.Tenancy
	}
	if h := store.DedicatedHosts.Get(r, p.HostID); p.Tenancy == "host" && (p.HostID == "" || (h != nil && h.Released.IsZero())) {
		in.Placement.Tenancy, in.Placement.Affinity, in.Placement.HostId = &p.Tenancy, ptr.NonZero(p.Affinity), ptr.NonZero(p.HostID)
	}
	if store.PlacementGroups.Get(r, p.GroupID) != nil {
		in.Placement.GroupId = &p.GroupID
		if !p.Chosen {
			in.Placement.PartitionNumber = ptr.NonZero(int64(p.Partition))
		}
	}

	if target := store.CapacityReservations.Get(r, p.Target); target != nil && target.State == model.ReservationActive && target.Available() > 0 {
		in.CapacityReservationSpecification = &gen.CapacityReservationSpecification{
			CapacityReservationTarget: &gen.CapacityReservationTarget{CapacityReservationId: &p.Target},
		}
	} else if p.Target == "" && p.Preference != "" {
		in.CapacityReservationSpecification = &gen.CapacityReservationSpecification{CapacityReservationPreference: &p.Preference}
	}
}

// Interface returns the request for an interface like another. It gets as many addresses as the original, but its own.
func Interface(n *model.Interface) *gen.InstanceNetworkInterfaceSpecification {
	spec := &gen.InstanceNetworkInterfaceSpecification{DeviceIndex: new(int64(n.DeviceIndex)), SubnetId: &n.Subnet}
	if n.LAN != "" && n.DeviceIndex > 0 {
		return spec
	}

	spec.Groups, spec.Description = n.Groups, ptr.NonZero(n.Description)
	spec.AssociatePublicIpAddress = new(n.AutoPublicIP || n.PublicIP.IsValid())
	spec.SecondaryPrivateIpAddressCount = ptr.NonZero(int64(len(n.Secondary)))
	spec.Ipv6AddressCount, spec.Ipv6PrefixCount = ptr.NonZero(int64(len(n.IPv6))), ptr.NonZero(int64(len(n.IPv6Prefixes)))
	spec.PrimaryIpv6 = ptr.NonZero(n.PrimaryIPv6)
	if t := n.Tracking; t != (model.ConnectionTracking{}) {
		spec.ConnectionTrackingSpecification = &gen.ConnectionTrackingSpecificationRequest{
			TcpEstablishedTimeout: ptr.NonZero(t.TCPEstablished), UdpStreamTimeout: ptr.NonZero(t.UDPStream), UdpTimeout: ptr.NonZero(t.UDP),
		}
	}
	return spec
}

// Rates returns the IOPS and the throughput to request for a copy of a volume. Each is set only for the volume types
// that accept it.
func Rates(like model.VolumeShape) (iops, throughput *int64) {
	switch like.Type {
	case "gp3":
		return ptr.NonZero(int64(like.IOPS)), ptr.NonZero(int64(like.ThroughputMiB))
	case "io1", "io2":
		return ptr.NonZero(int64(like.IOPS)), nil
	}
	return nil, nil
}
