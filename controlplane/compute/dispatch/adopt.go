package dispatch

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/proto/agentpb"
)

// Adoption rebuilds the database rows of a stray, which is a guest that a host has but the cluster's database does not
// know. It uses the host's saved assignment, the last description of the guest that a server sent to the host. A guest
// that has ended becomes a stopped instance.
func (s *Server) Adoption(stray *model.Stray) (*lifecycle.Adoption, error) { return adoption(stray) }

// adoption does the work of Server.Adoption. It fails if the saved assignment lacks the guest's interfaces, account or
// root volume.
func adoption(stray *model.Stray) (*lifecycle.Adoption, error) {
	g := savedAssignment(stray)
	b, m := g.Boot, g.Boot.GetMetadata()
	if len(b.GetInterfaces()) == 0 || m.GetAccount() == "" || g.Volume == nil {
		return nil, fmt.Errorf("%s: the host did not report enough information to adopt the guest", stray.Instance)
	}

	began := time.Unix(0, b.AcceptedUnixNano).UTC()
	// The guest may have read its launch time from the metadata service, so the instance keeps that time.
	launched := time.Unix(0, cmp.Or(m.PendingUnixNano, b.AcceptedUnixNano)).UTC()
	out := &lifecycle.Adoption{
		Instance: model.Instance{
			ID: b.InstanceId, Owned: stray.Owned, Zone: m.Zone, ReservationID: m.ReservationId, LaunchIndex: int(m.LaunchIndex), ImageID: m.AmiId,
			Type: m.InstanceType, Arch: m.Arch, KeyName: m.KeyName, PublicKey: m.PublicKey, SubnetID: b.Interfaces[0].SubnetId, VPCID: b.Interfaces[0].VpcId,
			RootVolume: b.RootVolume, RootDevice: b.RootDevice, UserData: m.UserData, Tags: m.Tags, ShutdownAction: cmp.Or(b.ShutdownAction, "stop"),
			Metadata: model.MetadataOptions{
				HTTPTokens: m.HttpTokens, HopLimit: int(m.HopLimit), HTTPEndpoint: m.HttpEndpoint, InstanceTags: m.InstanceTags,
				HTTPIPv6: cmp.Or(m.HttpProtocolIpv6, "disabled"),
			},
			LaunchTime: launched, Created: launched, Desired: model.WantRunning, Epoch: b.Epoch, RebootCount: b.RebootCount,
			Platform: b.Platform, Firmware: b.Firmware, Store: model.InstanceStore{Disks: int(b.StoreDisks), SizeGB: int(b.StoreGb)},
			StoreDevices: b.StoreDevices,
		},
		Boot: model.Boot{
			ID: model.BootID(b.InstanceId, b.Epoch), Instance: b.InstanceId, Epoch: b.Epoch, Host: stray.Host, VCPUs: int(b.Vcpus), MemoryMiB: int(b.MemoryMib),
			Network: model.NetworkSize{Interfaces: int(b.MaxInterfaces), BaselineMbps: int(b.BaselineMbps), BurstMbps: int(b.BurstMbps)},
			Created: began, Placement: "adopted on the host where it was running", Account: stray.Account, Phase: model.PhaseRunning,
			Machine: b.Machine, GuestAgent: b.GuestAgent,
		},
		Volume: model.Volume{
			ID: b.RootVolume, Owned: stray.Owned, Zone: m.Zone, Host: stray.Host, SizeGiB: int(g.Volume.SizeGib), Type: "gp3", ImageDigest: g.Volume.ImageDigest,
			Instance: b.InstanceId, Device: b.RootDevice, DeleteOnTermination: true, State: model.VolumeInUse,
		},
	}

	if g.Volume.Label != nil {
		out.Volume = attachedVolumeRow(stray, g.Volume, &agentpb.Disk{Device: b.RootDevice})
	}
	for _, d := range b.Disks {
		if at := slices.IndexFunc(g.Disks, func(v *agentpb.Volume) bool { return v.Id == d.VolumeId && v.Label != nil }); at >= 0 {
			out.Disks = append(out.Disks, attachedVolumeRow(stray, g.Disks[at], d))
		}
	}

	hardware := fromHardware(b.Hardware)
	out.Boot.Hardware = hardware
	out.Instance.Tags = withHardwareTags(out.Instance.Tags, hardware.Peripherals)
	out.Boot.Pinning, out.Instance.CPUClass = fromPinning(b.Pinning), cpuClassOf(b)
	out.Instance.CDDrives = hardware.Peripherals.CDDrives
	if hardware.Peripherals.Compatible {
		out.Instance.ImageHardware = model.HardwareCompatible
	}

	// The guest's cores and threads may be the instance type's default or the user's choice. They are marked as Custom
	// for now, and the next start clears Custom if they are the default.
	out.Instance.CPU = model.CPUOptions{
		Cores: hardware.Cores, Threads: hardware.Threads, Custom: hardware.Cores > 0, Nested: hardware.Nested,
	}
	out.Boot.Devices = fromBootDevices(b.Devices)

	if !stray.Holds() {
		out.Instance.Desired, out.Boot.Phase, out.Boot.Cause = model.WantStopped, model.PhaseEnded, model.EndAsked
	}

	for _, n := range b.Interfaces {
		out.Interfaces = append(out.Interfaces, fromInterface(stray, n))
		out.Instance.Interfaces = append(out.Instance.Interfaces, n.Id)
	}
	return out, nil
}

// attachedVolumeRow returns the row of a volume that is attached to a stray guest. The row comes from the volume's
// label, a copy of the row's fields that the host has saved. If the label does not name the guest's instance, the
// attachment is taken from the guest's disk d.
func attachedVolumeRow(stray *model.Stray, in *agentpb.Volume, d *agentpb.Disk) model.Volume {
	v := volumeFromLabel(stray.Host, in)
	if v.Instance != stray.Instance {
		v.Instance, v.Device, v.Attachment, v.Hotplugged = stray.Instance, d.Device, d.Attachment, d.Hotplugged
		v.Attached, v.DeleteOnTermination = time.Time{}, false
	}
	return v
}

// parseAddr parses an IP address. It returns the zero Addr if the text is invalid.
func parseAddr(text string) netip.Addr {
	a, _ := netip.ParseAddr(text)
	return a
}
