package kernel

import (
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"

	"github.com/vishvananda/netlink"
	"github.com/vishvananda/netlink/nl"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// isTapName reports whether a name has the form of Mica's tap names.
func (k *Kernel) isTapName(name string) bool {
	ok, _ := regexp.MatchString(`^`+regexp.QuoteMeta(plan.TapNamePrefix(k.cfg.Prefix))+`[0-9a-f]{9}$`, name)
	return ok
}

// hostVethPrefix returns the text that begins the name of every veth (virtual cable) from the host to a VPC.
func (k *Kernel) hostVethPrefix() string {
	name := plan.GatewayName(k.cfg.Prefix, "vpc-00000000000000000")
	return name[:len(name)-9]
}

// CreateTap creates a persistent tap in the host's namespace. A tap is a virtual Ethernet device whose frames a
// process, here QEMU, reads and writes through a file descriptor. libvirt opens it with <interface
// type='ethernet'><target dev='...' managed='no'/>.
//
// An existing tap of that name, in any of Mica's namespaces, is replaced. If a process has that tap open, the error is
// ErrTapBusy.
func (k *Kernel) CreateTap(_ context.Context, name string) error { return k.createTap(name, 0) }

// CreateMultiqueueTap is like CreateTap, but the tap has several packet queues, so that several vCPUs can use it in
// parallel. The kind is fixed at creation: the kernel refuses to open a single-queue tap as multiqueue, or the reverse.
func (k *Kernel) CreateMultiqueueTap(_ context.Context, name string) error {
	return k.createTap(name, unix.IFF_MULTI_QUEUE)
}

// createTap creates a tap with the additional IFF_* flags, replacing an unused tap of that name.
func (k *Kernel) createTap(name string, flags uint16) error {
	k.mu.Lock()
	defer k.mu.Unlock()

	k.steps = nil
	if !k.isTapName(name) {
		return fmt.Errorf("%q is not a Mica tap name (see plan.TapName)", name)
	}
	if err := k.deleteTap(name, true); err != nil {
		return err
	}
	return k.runStep("create tap "+name, func() error { return createPersistentTap(name, flags) })
}

// DeleteTap deletes a tap, in whichever namespace it is. A missing tap is not an error.
func (k *Kernel) DeleteTap(ctx context.Context, name string) error {
	k.mu.Lock()
	defer k.mu.Unlock()

	k.steps = nil
	if !k.isTapName(name) {
		return fmt.Errorf("%q is not a Mica tap name (see plan.TapName)", name)
	}
	return k.deleteTap(name, false)
}

// deleteTap deletes the named tap from the host's namespace and from all of Mica's namespaces. With onlyIdle, it
// returns ErrTapBusy instead of deleting a tap that a process has open.
func (k *Kernel) deleteTap(name string, onlyIdle bool) error {
	del := func(where string) func() error {
		return func() error {
			link, err := netlink.LinkByName(name)
			if errors.As(err, &netlink.LinkNotFoundError{}) {
				return nil
			}
			if err != nil {
				return fmt.Errorf("find the tap %s: %w", name, err)
			}
			if onlyIdle && link.Type() == "tuntap" && tapBusy(name) {
				return fmt.Errorf("tap %s%s: %w", name, in(where), ErrTapBusy)
			}
			return k.runStep("delete tap "+name+in(where), func() error { return netlink.LinkDel(link) })
		}
	}

	names, err := k.ownNamespaces()
	if err != nil {
		return err
	}
	errs := []error{del("")()}
	for _, ns := range append(names, plan.LANNamespaceName(k.cfg.Prefix)) {
		if netns.Exists(ns) {
			errs = append(errs, netns.In(ns, del(ns)))
		}
	}
	return errors.Join(errs...)
}

// openTap opens a tap, and creates it if it does not exist.
func openTap(name string, flags uint16) (*os.File, error) {
	f, err := os.OpenFile("/dev/net/tun", os.O_RDWR, 0)
	if err != nil {
		return nil, err
	}

	ifr, err := unix.NewIfreq(name)
	if err != nil {
		f.Close()
		return nil, err
	}
	// Exchange plain Ethernet frames (IFF_TAP, IFF_NO_PI), each with the virtio header that describes checksum and
	// segmentation offloads (IFF_VNET_HDR).
	ifr.SetUint16(unix.IFF_TAP | unix.IFF_NO_PI | unix.IFF_VNET_HDR | flags)
	if err := unix.IoctlIfreq(int(f.Fd()), unix.TUNSETIFF, ifr); err != nil {
		f.Close()
		return nil, err
	}
	return f, nil
}

// tapBusy reports whether a process has a tap open.
func tapBusy(name string) bool {
	f, err := openTap(name, 0)
	if err == nil {
		f.Close()
	}
	// EINVAL means that the tap is multiqueue. Opening it as such would succeed even if it is in use, and take packets
	// from the guest, so count its open queues instead.
	if errors.Is(err, unix.EINVAL) {
		queues, err := countOpenQueues(name)
		return err != nil || queues > 0
	}
	return errors.Is(err, unix.EBUSY)
}

// countOpenQueues counts the open queues of a multiqueue tap. That includes the queues that QEMU has disabled because
// the guest does not use them.
func countOpenQueues(name string) (int, error) {
	req := nl.NewNetlinkRequest(unix.RTM_GETLINK, unix.NLM_F_ACK)
	req.AddData(nl.NewIfInfomsg(unix.AF_UNSPEC))
	req.AddData(nl.NewRtAttr(unix.IFLA_IFNAME, nl.ZeroTerminated(name)))
	msgs, err := req.Execute(unix.NETLINK_ROUTE, 0)
	queues := 0
	for _, m := range msgs {
		data := nlmsg.Find(m[unix.SizeofIfInfomsg:], unix.IFLA_LINKINFO, nl.IFLA_INFO_DATA)
		for attr, value := range nlmsg.Attributes(data) {
			if attr == unix.IFLA_TUN_NUM_QUEUES || attr == unix.IFLA_TUN_NUM_DISABLED_QUEUES {
				queues += int(nl.NativeEndian().Uint32(value))
			}
		}
	}
	return queues, err
}

// createPersistentTap creates a tap that still exists after its descriptor is closed. It makes root the owner, because
// every user can open /dev/net/tun and could otherwise attach to the tap.
func createPersistentTap(name string, flags uint16) error {
	f, err := openTap(name, flags)
	if err != nil {
		return err
	}
	defer f.Close()

	if err := unix.IoctlSetInt(int(f.Fd()), unix.TUNSETOWNER, 0); err != nil {
		return err
	}
	return unix.IoctlSetInt(int(f.Fd()), unix.TUNSETPERSIST, 1)
}

// MoveTap moves a tap that QEMU has opened into the namespace of its VPC, attaches it to its bridge with the
// protections against forged addresses, and then brings it up. QEMU's descriptor stays valid across the move. A tap
// that has already moved is only checked. The tap of a local network interface, which attaches a guest directly to a
// physical LAN, moves into the namespace for such interfaces instead.
func (k *Kernel) MoveTap(ctx context.Context, name, vpcID string) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.steps = nil

	if p, local := k.lan.applied.Port(name); local {
		return k.moveLANTap(p)
	}

	n, ok := k.applied[vpcID]
	i := slices.IndexFunc(n.Ports, func(p plan.Port) bool { return p.Name == name })
	if !ok || i < 0 {
		return fmt.Errorf("move tap %s into %s: %w", name, vpcID, ErrNotPlanned)
	}

	if err := k.moveLink(name, n.Name); err != nil {
		return err
	}
	return netns.In(n.Name, func() error {
		link, err := netlink.LinkByName(name)
		if err != nil {
			return fmt.Errorf("tap %s%s: %w", name, in(n.Name), err)
		}

		state, err := observePorts()
		if err != nil {
			return err
		}
		bridge, err := netlink.LinkByName(n.Ports[i].Bridge)
		if err != nil {
			return fmt.Errorf("bridge %s%s: %w", n.Ports[i].Bridge, in(n.Name), err)
		}
		return k.applyPort(link, bridge, n.Ports[i], state, n.Name)
	})
}

// moveLink moves a device from the host's namespace to another namespace. It does nothing if the host's namespace has
// no such device.
func (k *Kernel) moveLink(name, namespace string) error {
	link, err := netlink.LinkByName(name)
	if errors.As(err, &netlink.LinkNotFoundError{}) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("find the link %s: %w", name, err)
	}

	ns, err := netns.Open(namespace)
	if err != nil {
		return err
	}
	defer ns.Close()
	return k.runStep("move "+name+" to "+namespace, func() error {
		// Take the device down, so that it cannot pass frames on arrival.
		if err := netlink.LinkSetDown(link); err != nil {
			return err
		}
		return netlink.LinkSetNsFd(link, int(ns.Fd()))
	})
}
