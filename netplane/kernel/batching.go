package kernel

import (
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/vishvananda/netlink"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// Each namespace and bridge costs about the same for a packet of any size. Guests therefore send TCP in segments of up
// to 64 KiB, which are split only for the wire. A VPN tunnel instead delivers packets of the wire's size, and each would
// cross every namespace by itself.
//
// The device behind a tunnel's engine therefore works like a network card. It collects packets for a moment, and merges
// those of one connection (generic receive offload, GRO). The firewall still checks the merged packet, and the kernel
// restores the original packets before they reach a wire or a UDP socket.

const (
	// wireGuardDelay is how long the kernel's WireGuard waits for the next segment of a connection.
	wireGuardDelay = 200 * time.Microsecond
	// encryptedDelay is how long a veth collects a program's encrypted packets. It delays every one of them.
	encryptedDelay = 400 * time.Microsecond
	// decryptedDelay is the same for the decrypted packets. It is longer, because the first packet after a pause does not
	// wait, and each merge also saves an acknowledgement. The veth's queue of 256 packets lasts up to 3.6 Gbit/s.
	decryptedDelay = 800 * time.Microsecond
)

// merging says which packets a veth merges, and how long it collects them.
type merging struct {
	offloads []string
	delay    time.Duration
}

var (
	mergeUDP = merging{[]string{"rx-gro", "rx-udp-gro-forwarding"}, encryptedDelay}
	mergeTCP = merging{[]string{"rx-gro"}, decryptedDelay}
)

// largeTCP are the offloads that let a device send large TCP segments.
var largeTCP = []string{"tx-tcp-segmentation", "tx-tcp6-segmentation", "tx-tcp-ecn-segmentation", "tx-tcp-mangleid-segmentation"}

// netDevice names a network device in any namespace.
type netDevice struct {
	namespace string // empty for the calling thread's namespace
	name      string
}

// do calls fn in the device's namespace.
func (d netDevice) do(fn func() error) error {
	if d.namespace == "" {
		return fn()
	}
	return netns.In(d.namespace, fn)
}

// applyBatching makes the devices behind a router box's engines merge packets. It runs in the host's namespace. A
// tunnel also works without merging, so a failure is only logged.
func (k *Kernel) applyBatching(box plan.BoxNamespace) {
	if err := k.batchBox(box); err != nil && !k.warnedNoBatching {
		k.warnedNoBatching = true
		k.log.Warn("VPN tunnels need more processor time, because their packets cannot be merged", "gateway", box.ID, "err", err)
	}
}

func (k *Kernel) batchBox(box plan.BoxNamespace) error {
	devices := map[string]netlink.Link{}
	err := netns.In(box.Name, func() error {
		all, err := nlmsg.Retry(netlink.LinkList)
		for _, link := range all {
			devices[link.Attrs().Name] = link
		}
		return err
	})
	if err != nil {
		return err
	}

	var errs []error
	started, unmerged := 0, 0
	for _, t := range box.Tunnels {
		device, exists := devices[t.Device]
		if !exists {
			continue
		}

		started++
		if lacksOffloads(device) {
			unmerged++
		}
		errs = append(errs, k.batchTunnel(box, t, device))
	}

	// A tun device cannot merge packets, so the leg does it. That leg must split large segments first, which would slow
	// the traffic of other engines, and that between a transit gateway's VPCs.
	wanted := unmerged > 0 && unmerged == started && len(box.Legs) == 1
	for _, leg := range box.Legs {
		if vpc, applied := k.applied[leg.VPCID]; applied {
			sender, receiver := netDevice{box.Name, leg.Link.Name}, netDevice{vpc.Name, leg.Port}
			errs = append(errs, k.batchVeth(sender, receiver, mergeTCP, wanted))
		}
	}
	return errors.Join(errs...)
}

// lacksOffloads reports whether a tunnel's device belongs to a program that handles each packet by itself. A program
// with offloads needs virtio-net headers on its tun device.
func lacksOffloads(device netlink.Link) bool {
	tun, isTun := device.(*netlink.Tuntap)
	return isTun && tun.Flags&netlink.TUNTAP_VNET_HDR == 0
}

// batchTunnel does the part of the merging that concerns only one tunnel, whose engine has the given device.
func (k *Kernel) batchTunnel(box plan.BoxNamespace, t plan.TunnelNamespace, device netlink.Link) error {
	// IPsec's packets have no checksum, which the kernel needs to merge them.
	if !t.WireGuard {
		return nil
	}

	// The kernel's WireGuard merges what it has decrypted, but by default it does not wait for the next packet.
	if _, inKernel := device.(*netlink.Wireguard); inKernel {
		return k.setBatchDelay(netDevice{box.Name, t.Device}, wireGuardDelay, func(*os.Root) error { return nil })
	}

	sender, receiver := netDevice{t.Name, plan.GatewayLink}, netDevice{name: t.HostLink.Name}
	return k.batchVeth(sender, receiver, mergeUDP, lacksOffloads(device))
}

// batchVeth turns merging on or off for one direction of a veth pair.
func (k *Kernel) batchVeth(sender, receiver netDevice, how merging, on bool) error {
	delay, deferrals := time.Duration(0), "0"
	if on {
		delay, deferrals = how.delay, "1"
	}

	return k.setBatchDelay(receiver, delay, func(settings *os.Root) error {
		if err := receiver.do(func() error { return setOffloads(receiver.name, on, how.offloads...) }); err != nil {
			return err
		}

		// A veth assumes that a sender of large TCP segments has nothing to merge.
		if err := sender.do(func() error { return setOffloads(sender.name, !on, largeTCP...) }); err != nil {
			return err
		}

		// Without a deferral, the veth would handle each packet at once and restart its timer, which costs more than it saves.
		return settings.WriteFile("napi_defer_hard_irqs", []byte(deferrals), 0)
	})
}

// setBatchDelay sets how long a device collects packets. If that is a change, it first calls prepare with the device's
// directory in sysfs. The delay therefore shows that the other settings are complete.
func (k *Kernel) setBatchDelay(device netDevice, delay time.Duration, prepare func(settings *os.Root) error) error {
	const file = "gro_flush_timeout"

	var settings *os.Root
	err := device.do(func() (err error) {
		settings, err = netns.OpenDevice(device.name)
		return err
	})
	if err != nil {
		return err
	}
	defer settings.Close()

	want := strconv.FormatInt(delay.Nanoseconds(), 10)
	current, err := settings.ReadFile(file)
	if err != nil || strings.TrimSpace(string(current)) == want {
		return err
	}

	return k.runStep(fmt.Sprintf("let %s%s collect packets for %v", device.name, in(device.namespace), delay), func() error {
		if err := prepare(settings); err != nil {
			return err
		}
		return settings.WriteFile(file, []byte(want), 0)
	})
}
