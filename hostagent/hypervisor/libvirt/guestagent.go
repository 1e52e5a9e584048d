package libvirt

import (
	"context"
	"fmt"
	"os"
	"slices"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/base/failpoint"
	"libvirt.org/go/libvirtxml"
)

// agentTimeout is how long qemu-guest-agent, "the agent" in this file, may take to answer. That daemon runs inside the
// guest and cannot be trusted to answer, and by default libvirt waits forever.
const agentTimeout = 20 * time.Second

// addGuestAgentChannel adds the virtio serial port on which qemu-guest-agent listens in the guest. The agent finds the
// port by its name. libvirt sets the path and permissions of the socket on the host.
func addGuestAgentChannel(d *libvirtxml.Domain, spec hypervisor.Spec) {
	if !spec.GuestAgent {
		return
	}
	d.Devices.Channels = []libvirtxml.DomainChannel{{
		Source: &libvirtxml.DomainChardevSource{UNIX: &libvirtxml.DomainChardevSourceUNIX{Mode: "bind"}},
		Target: &libvirtxml.DomainChannelTarget{VirtIO: &libvirtxml.DomainChannelTargetVirtIO{Name: "org.qemu.guest_agent.0"}},
	}}

	// The controller has 31 ports by default. QEMU's main loop would poll two queues for each, before every disk
	// request that it serves. Port 0 is reserved for a console.
	d.Devices.Controllers = append(d.Devices.Controllers, libvirtxml.DomainController{
		Type: "virtio-serial", VirtIOSerial: &libvirtxml.DomainControllerVirtIOSerial{Ports: new(uint(2))},
	})
}

// callGuestAgent runs a libvirt call that the guest's agent answers, with a timeout.
func (d *Driver) callGuestAgent(ctx context.Context, instance string, dom golibvirt.Domain, call func(*golibvirt.Libvirt) error) error {
	return d.callQEMU(ctx, instance, 2*agentTimeout, false, func(l *golibvirt.Libvirt) error {
		if _, err := l.DomainAgentSetResponseTimeout(dom, int32(agentTimeout.Seconds()), 0); err != nil {
			return err
		}
		return call(l)
	})
}

// hasAgent reports whether a guest is running, and a program in it has opened the agent's channel.
func (d *Driver) hasAgent(ctx context.Context, instance string, dom golibvirt.Domain) bool {
	if g, err := d.observeDomain(ctx, dom, instance); err != nil || g.State != hypervisor.Running {
		return false
	}
	def, err := d.liveDomain(ctx, dom)
	return err == nil && slices.ContainsFunc(def.Devices.Channels, func(c libvirtxml.DomainChannel) bool {
		return c.Target != nil && c.Target.VirtIO != nil && c.Target.VirtIO.State == "connected"
	})
}

// frozenMarker returns the path of an empty directory whose existence means that a guest's file systems may be frozen.
// If Mica's process dies, the next one finds the directory and thaws the file systems.
func frozenMarker(dom golibvirt.Domain) string { return socketDir + "/frozen." + dom.Name }

// freeze has a guest's agent flush its file systems and block writes until thaw is called, so that a snapshot is
// consistent. If that fails or the guest has no agent, the snapshot looks like a disk after a power failure.
func (d *Driver) freeze(ctx context.Context, instance string, dom golibvirt.Domain) (thaw func()) {
	if !d.hasAgent(ctx, instance, dom) {
		return func() {}
	}
	if _, thawing := d.freezing.LoadOrStore(instance, true); thawing {
		return func() {}
	}

	err := os.MkdirAll(frozenMarker(dom), 0o700)
	if err == nil {
		err = d.callGuestAgent(ctx, instance, dom, func(l *golibvirt.Libvirt) error {
			_, err := l.DomainFsfreeze(dom, nil, 0)
			return err
		})
	}
	if err != nil {
		d.opt.Log.Warn("creating a snapshot without freezing the guest's file systems", "instance_id", instance, "err", err)
	}

	failpoint.Hit("snapshot.frozen")
	return func() { d.thaw(ctx, instance, dom) }
}

// thaw lets a guest write to its file systems again. The caller must have added the instance to d.freezing, which keeps
// other freezes and thaws out; thaw removes it.
func (d *Driver) thaw(ctx context.Context, instance string, dom golibvirt.Domain) {
	defer d.freezing.Delete(instance)
	err := d.callGuestAgent(context.WithoutCancel(ctx), instance, dom, func(l *golibvirt.Libvirt) error {
		_, err := l.DomainFsthaw(dom, nil, 0)
		return err
	})
	if err != nil {
		d.opt.Log.Warn("a guest's file systems may still be frozen; retrying the thaw", "instance_id", instance, "err", err)
		return
	}
	_ = os.Remove(frozenMarker(dom))
}

// thawIfLeftFrozen thaws, in the background, a guest that was left frozen because Mica's process died, or because the
// guest's agent answered too late.
func (d *Driver) thawIfLeftFrozen(ctx context.Context, dom golibvirt.Domain, g hypervisor.Guest) {
	if _, err := os.Lstat(frozenMarker(dom)); err != nil {
		return
	}
	if g.State == hypervisor.Ended {
		_ = os.Remove(frozenMarker(dom))
	} else if _, busy := d.freezing.LoadOrStore(g.Instance, true); !busy {
		go d.thaw(ctx, g.Instance, dom)
	}
}

// SetClock implements hypervisor.MemorySaver. It has the agent set the guest's clock to the host's time, because the
// clock is behind after the guest's memory was saved and restored.
func (d *Driver) SetClock(ctx context.Context, instance string, epoch int64) error {
	dom, _, err := d.activeDevices(ctx, instance, epoch)
	if err == nil {
		err = d.callGuestAgent(ctx, instance, dom, func(l *golibvirt.Libvirt) error {
			now := time.Now()
			return l.DomainSetTime(dom, now.Unix(), uint32(now.Nanosecond()), 0)
		})
	}
	if err != nil {
		return fmt.Errorf("set the clock of %s/%d: %w", instance, epoch, err)
	}
	return nil
}
