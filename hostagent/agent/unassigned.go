package agent

import (
	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/proto/agentpb"
)

// isRunning reports whether a boot (one run of an instance) has started on this host and has not ended. If the servers
// stop assigning such a boot to this host, its guest keeps running, because the servers may merely have lost their
// data. It is then called a kept guest. An unassigned boot that has not started yet is abandoned, and an ended boot is
// cleaned up.
func (a *Agent) isRunning(b *agentpb.Boot) bool {
	if p := a.reports.phase(b.InstanceId, b.Epoch); p >= boot.PhaseEnded || b.From != nil {
		return false
	}
	return a.executor.Runs(b.InstanceId, b.Epoch)
}

// keptGuests lists the guests that this host keeps although no server assigns them, with their volumes.
func (a *Agent) keptGuests() *agentpb.KeptGuests {
	out := new(agentpb.KeptGuests)
	if !a.assignments.HasKept() {
		return out
	}

	a.assignments.Each("boot/", func(i *agentpb.Item) {
		b := i.GetBoot()
		if i.Kept {
			g := &agentpb.KeptGuest{Boot: b, Volume: a.withLoadingState(a.assignments.Volume(b.RootVolume)), Phase: a.reports.phase(b.InstanceId, b.Epoch)}
			for _, d := range b.Disks {
				if v := a.assignments.Volume(d.VolumeId); v != nil {
					g.Disks = append(g.Disks, a.withLoadingState(v))
				}
			}
			out.Guests = append(out.Guests, g)
		}
	})
	return out
}

// endKept marks an unassigned (kept) guest for destruction. The agent then destroys the guest in the background, and
// forgets it once its resources are released.
func (a *Agent) endKept(c *agentpb.EndKept) error {
	b := a.assignments.KeptBoot(c.InstanceId)
	if err := a.assignments.EndKept(c.InstanceId, c.DeleteVolume); err != nil {
		return err
	}
	a.hintLoops([]string{"boot/" + c.InstanceId, "volume/" + b.GetRootVolume()})
	return nil
}

// updateKept reports the current status of an unassigned (kept) guest, or forgets the guest if it was marked for
// destruction and its resources are released. A guest that shut down by itself stays listed, because its volume is on
// this host and the servers can still register it as an instance again.
func (a *Agent) updateKept(want *agentpb.Boot, s *agentpb.BootStatus) error {
	// If the root volume is being deleted, the guest is forgotten after that deletion.
	if want != nil && s.Phase >= boot.PhaseReleased && !a.assignments.Volume(want.RootVolume).GetDeleted() {
		return a.forgetKept(want.InstanceId)
	}
	a.reports.setKeptGuests(a.keptGuests())
	return nil
}

// forgetKept removes an unassigned (kept) guest from the list of guests that the agent has saved on disk.
func (a *Agent) forgetKept(instance string) error {
	if err := a.assignments.ForgetKept(instance); err != nil {
		return err
	}
	a.net.Changed()
	a.reports.setKeptGuests(a.keptGuests())
	return nil
}

// keptGuestNeeds reports whether an unassigned (kept) guest has the volume with the given ID, or a volume that was
// created from the snapshot with that ID.
func (a *Agent) keptGuestNeeds(id string) (needs bool) {
	a.assignments.Each("volume/", func(i *agentpb.Item) {
		needs = needs || (i.Kept && (i.GetVolume().Id == id || i.GetVolume().Snapshot == id))
	})
	return needs
}
