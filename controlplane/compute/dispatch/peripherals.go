package dispatch

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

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

func fromPeripherals(p *agentpb.Peripherals) model.Peripherals {
	return model.Peripherals{
		Tablet: p.GetTablet(), Compatible: p.GetCompatible(), CDDrives: p.GetCdDrives(), BootCD: p.GetBootCd(),
		SCSI: p.GetScsi(), Watchdog: p.GetWatchdog(), NoEC2Identity: p.GetNoEc2Identity(), UUID: p.GetUuid(),
		AmazonFirmware: p.GetAmazonFirmware(),
	}
}

// setCD marks a volume that is in a guest's CD drive. If the guest is migrating to a host with other storage, setCD
// also has the destination copy the CD's file from the source.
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
		// Move distinguishes this copy from a file of an earlier migration. It is negative, because positive numbers
		// count the volume's ordinary moves.
		out.CdFrom = &agentpb.VolumeFrom{Host: from.ID, Address: from.Migration, Move: -to.Created.UnixNano()}
	}
}

// isUEFIRoot reports whether a volume is the root volume of an instance that boots with UEFI.
func (a *assigner) isUEFIRoot(v *model.Volume) bool {
	i := store.Instances.Get(a.r, v.Instance)
	return i != nil && i.RootVolume == v.ID && slices.Contains(i.Firmware, model.FirmwareUEFI)
}

// needsUEFIVariables reports whether the host must report the guest's UEFI variables with a snapshot. It must if the
// snapshot is of the root volume and CreateImage is creating an image from it.
func (a *assigner) needsUEFIVariables(s *model.Snapshot) bool {
	if s.Moment == "" {
		return false
	}
	v := store.Volumes.Get(a.r, s.Volume)
	return v != nil && a.isUEFIRoot(v) && lifecycle.ImageAwaiting(a.r, s) != nil
}

// withHardwareTags adds to an adopted instance's tags the tags that select the guest's current virtual hardware, so
// that the next start uses the same hardware. The original tags may be lost, because a host knows an instance's tags
// only if the metadata service shows them.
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
