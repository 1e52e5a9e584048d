package agent

import (
	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/proto/agentpb"
)

// runs reports whether a boot has run on this host and has not ended. Such a boot is kept if no server assigns it. An
// unassigned boot that has not run yet is abandoned, and one that has ended is cleaned up.
func (a *Agent) runs(b *agentpb.Boot) bool {
	if p := a.reports.phase(b.InstanceId, b.Epoch); p >= boot.PhaseEnded || b.From != nil {
		return false
	}
	return a.exec.Runs(b.InstanceId, b.Epoch)
}

// keptGuests returns the guests on this host that no server assigns to it.
func (a *Agent) keptGuests() *agentpb.KeptGuests {
	out := new(agentpb.KeptGuests)
	if !a.set.KeepsSome() {
		return out
	}
	a.set.Each("boot/", func(i *agentpb.Item) {
		b := i.GetBoot()
		if i.Kept {
			g := &agentpb.KeptGuest{Boot: b, Volume: a.withProgress(a.set.Volume(b.RootVolume)), Phase: a.reports.phase(b.InstanceId, b.Epoch)}
			for _, d := range b.Disks {
				if v := a.set.Volume(d.VolumeId); v != nil {
					g.Disks = append(g.Disks, a.withProgress(v))
				}
			}
			out.Guests = append(out.Guests, g)
		}
	})
	return out
}

// endKept ends a kept guest. The loops do the rest, and forget it when nothing is left.
func (a *Agent) endKept(c *agentpb.EndKept) error {
	b := a.set.KeptBoot(c.InstanceId)
	if err := a.set.End(c.InstanceId, c.DeleteVolume); err != nil {
		return err
	}
	a.wake([]string{"boot/" + c.InstanceId, "volume/" + b.GetRootVolume()})
	return nil
}

// lookAfterKept reports the current status of a kept guest, and forgets a guest that was told to end and has been
// released. A guest that ended by itself is kept, because its volume is on this host and it can still be adopted.
func (a *Agent) lookAfterKept(want *agentpb.Boot, s *agentpb.BootStatus) error {
	// If the root volume is being deleted, the guest is forgotten after that deletion.
	if want != nil && s.Phase >= boot.PhaseReleased && !a.set.Volume(want.RootVolume).GetDeleted() {
		return a.forgetKept(want.InstanceId)
	}
	a.reports.keptGuests(a.keptGuests())
	return nil
}

func (a *Agent) forgetKept(instance string) error {
	if err := a.set.Dismiss(instance); err != nil {
		return err
	}
	a.net.Changed()
	a.reports.keptGuests(a.keptGuests())
	return nil
}

// keptGuestNeeds reports whether a kept guest has the volume with the given ID, or a volume that was created from the
// snapshot with that ID.
func (a *Agent) keptGuestNeeds(id string) (needs bool) {
	a.set.Each("volume/", func(i *agentpb.Item) {
		needs = needs || (i.Kept && (i.GetVolume().Id == id || i.GetVolume().Snapshot == id))
	})
	return needs
}
