package agent

import (
	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/proto/agentpb"
)

// runs reports whether a boot has run on this host and has not ended: then it is kept when no
// server names it. What has not run yet is given up, and what has ended is cleared away.
func (a *Agent) runs(b *agentpb.Boot) bool {
	if p := a.reports.phase(b.InstanceId, b.Epoch); p >= boot.PhaseEnded || b.From != nil {
		return false
	}
	return a.exec.Runs(b.InstanceId, b.Epoch)
}

// keptGuests are all guests of this host that no server assigns to it.
func (a *Agent) keptGuests() *agentpb.KeptGuests {
	out := new(agentpb.KeptGuests)
	if !a.set.KeepsSome() {
		return out
	}
	a.set.Each("boot/", func(i *agentpb.Item) {
		if b := i.GetBoot(); i.Kept {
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

// lookAfterKept reports a kept guest as it is now, and forgets one that was to end and of which
// nothing is left. One that ended by itself stays: its volume is here, and it can be adopted.
func (a *Agent) lookAfterKept(want *agentpb.Boot, s *agentpb.BootStatus) error {
	if want != nil && s.Phase >= boot.PhaseReleased && !a.set.Volume(want.RootVolume).GetDeleted() { // else its volume goes first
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

// keptGuestNeeds reports whether a kept guest has a volume, or a volume that began as a snapshot.
func (a *Agent) keptGuestNeeds(id string) (needs bool) {
	a.set.Each("volume/", func(i *agentpb.Item) {
		needs = needs || i.Kept && (i.GetVolume().Id == id || i.GetVolume().Snapshot == id)
	})
	return needs
}
