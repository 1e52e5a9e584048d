package dispatch

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// toPeripherals converts the settings of a guest's virtual devices and firmware identity to the message for its host.
// It returns nil if nothing is set.
func toPeripherals(p model.Peripherals) *agentpb.Peripherals {
	if p == (model.Peripherals{}) {
		return nil
	}
	return &agentpb.Peripherals{
		Tablet: p.Tablet, Compatible: p.Compatible, CdDrives: p.CDDrives, BootCd: p.BootCD,
		Scsi: p.SCSI, Watchdog: p.Watchdog, NoEc2Identity: p.NoEC2Identity, Uuid: p.UUID,
		AmazonFirmware: p.AmazonFirmware,
	}
}

// fromPeripherals reverses toPeripherals.
func fromPeripherals(p *agentpb.Peripherals) model.Peripherals {
	return model.Peripherals{
		Tablet: p.GetTablet(), Compatible: p.GetCompatible(), CDDrives: p.GetCdDrives(), BootCD: p.GetBootCd(),
		SCSI: p.GetScsi(), Watchdog: p.GetWatchdog(), NoEC2Identity: p.GetNoEc2Identity(), UUID: p.GetUuid(),
		AmazonFirmware: p.GetAmazonFirmware(),
	}
}

// setCD records in out, a volume's description for a host, whether the volume is in a guest's CD drive. If the guest is
// migrating between hosts that do not share storage, setCD also has the destination host copy the CD's file from the
// source host.
func (a *assigner) setCD(v *model.Volume, out *agentpb.Volume) {
	if out.Cd = v.IsCD(); !out.Cd || v.Arriving {
		return
	}

	to := lifecycle.IncomingMigration(a.r, v.Instance)
	if to == nil || a.sameStorage(to.Move.From, to.Host) {
		return
	}
	if !out.Incoming {
		out.CdTo = to.Host
	} else if from := store.Hosts.Get(a.r, to.Move.From); from != nil {
		// The number in Move distinguishes this copy from a file that an earlier migration left behind. It is negative,
		// so that it cannot equal the positive numbers that count the volume's moves between hosts outside live
		// migrations.
		out.CdFrom = &agentpb.VolumeFrom{Host: from.ID, Address: from.Migration, Move: -to.Created.UnixNano()}
	}
}

// isUEFIRoot reports whether a volume is the root volume of an instance that boots with UEFI.
func (a *assigner) isUEFIRoot(v *model.Volume) bool {
	i := store.Instances.Get(a.r, v.Instance)
	return i != nil && i.RootVolume == v.ID && slices.Contains(i.Firmware, model.FirmwareUEFI)
}

// needsUEFIVariables reports whether the host must report the guest's UEFI variables (firmware settings such as the
// boot order) with a snapshot. It must if the snapshot is of the root volume, and the EC2 action CreateImage is
// creating an image from it.
func (a *assigner) needsUEFIVariables(s *model.Snapshot) bool {
	if s.Moment == "" {
		return false
	}
	v := store.Volumes.Get(a.r, s.Volume)
	return v != nil && a.isUEFIRoot(v) && lifecycle.ImageAwaiting(a.r, s) != nil
}

// withHardwareTags returns an instance's tags, plus the tags that select the virtual hardware p, so that the next start
// uses the same hardware. It is used when an instance's lost row is rebuilt from its host's data. The original tags may
// be missing there, because a host knows an instance's tags only if the metadata service shows them.
func withHardwareTags(tags model.Tags, p model.Peripherals) model.Tags {
	if !p.NeedKeptHardware() && !p.AmazonFirmware {
		return tags
	}

	out := model.Tags{}
	if p.SCSI {
		out[model.TagHardware] = model.HardwareSCSI
	}
	if p.Watchdog {
		out[model.TagWatchdog] = model.WatchdogReset
	}
	if p.NoEC2Identity {
		out[model.TagEC2Identity] = model.IdentityOff
	}
	if p.AmazonFirmware {
		out[model.TagEC2Identity] = model.IdentityAmazon
	}
	if p.UUID != "" {
		out[model.TagUUID] = p.UUID
	}
	maps.Copy(out, tags)
	return out
}
