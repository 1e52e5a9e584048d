package kernel

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/vishvananda/netlink"

	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// Each namespace and bridge costs about the same for a packet of any size. Guests therefore send TCP in segments of up
// to 64 KiB, which are split only for the wire. A VPN tunnel's engine instead writes packets of the wire's size, and
// each would cross every namespace by itself.
//
// The veth pairs behind an engine therefore work like a network card. The receiving end collects packets for a moment,
// and merges those of one connection (generic receive offload, GRO). The firewall still checks the merged packet, and
// the kernel restores the original packets before they reach a wire or a UDP socket.

// batchDelay is how long a veth collects packets. With 100 µs, a link of 300 Mbit/s merges too few. With much more, a
// fast link overflows the veth's queue of 256 packets.
const batchDelay = 200 * time.Microsecond

// The kernel's names of the offloads that merge packets, and of those that let a device send large TCP segments.
var (
	mergeOffloads = []string{"rx-gro", "rx-udp-gro-forwarding"}
	tcpOffloads   = []string{"tx-tcp-segmentation", "tx-tcp6-segmentation", "tx-tcp-ecn-segmentation", "tx-tcp-mangleid-segmentation"}
)

// vethEnd is one end of a veth pair.
type vethEnd struct {
	namespace string // empty for the calling thread's namespace
	device    string
}

// do calls fn in the end's namespace.
func (e vethEnd) do(fn func() error) error {
	if e.namespace == "" {
		return fn()
	}
	return netns.In(e.namespace, fn)
}

// batchEncrypted merges the UDP packets that a WireGuard tunnel sends. It runs in the host's namespace. IPsec's packets
// cannot be merged, because they have no checksum.
func (k *Kernel) batchEncrypted(t plan.TunnelNamespace) {
	if t.WireGuard {
		k.applyBatching(vethEnd{t.Name, plan.GatewayLink}, vethEnd{device: t.HostLink.Name}, true)
	}
}

// batchDecrypted merges the TCP segments that a router box sends into its VPC, if no engine has merged them yet.
// devices are those of the box, in whose namespace it runs.
func (k *Kernel) batchDecrypted(box plan.BoxNamespace, devices linkCache) {
	// A veth that merges packets must split large ones first, which would slow the traffic between a transit gateway's VPCs.
	wanted := len(box.Legs) == 1 && sendsSinglePackets(box, devices)

	for _, leg := range box.Legs {
		vpc, applied := k.applied[leg.VPCID]
		if applied && devices[leg.Link.Name] != nil {
			k.applyBatching(vethEnd{device: leg.Link.Name}, vethEnd{vpc.Name, leg.Port}, wanted)
		}
	}
}

// sendsSinglePackets reports whether all of a box's engines are programs without offloads. The kernel's WireGuard and
// IPsec merge what they decrypt, and so does a program that uses virtio-net headers on its tun device.
func sendsSinglePackets(box plan.BoxNamespace, devices linkCache) bool {
	found := false
	for _, t := range box.Tunnels {
		device, started := devices[t.Device]
		if !started {
			continue
		}

		tun, isTun := device.(*netlink.Tuntap)
		if !isTun || tun.Flags&netlink.TUNTAP_VNET_HDR != 0 {
			return false
		}
		found = true
	}
	return found
}

// applyBatching turns merging on or off for one direction of a veth pair. A tunnel also works without merging, so a
// failure is only logged.
func (k *Kernel) applyBatching(sender, receiver vethEnd, on bool) {
	if err := k.setBatching(sender, receiver, on); err != nil && !k.warnedNoBatching {
		k.warnedNoBatching = true
		k.log.Warn("VPN tunnels need more processor time, because their packets cannot be merged; that needs Linux 5.13", "err", err)
	}
}

func (k *Kernel) setBatching(sender, receiver vethEnd, on bool) error {
	var settings *os.Root
	err := receiver.do(func() (err error) {
		settings, err = netns.OpenDevice(receiver.device)
		return err
	})
	if err != nil {
		return err
	}
	defer settings.Close()

	delay, deferrals := "0", "0"
	if on {
		delay, deferrals = strconv.FormatInt(batchDelay.Nanoseconds(), 10), "1"
	}

	// The delay is written last, so it shows that the other settings are complete.
	current, err := settings.ReadFile("gro_flush_timeout")
	if err != nil || strings.TrimSpace(string(current)) == delay {
		return err
	}

	return k.runStep(fmt.Sprintf("set batching of %s%s to %t", receiver.device, in(receiver.namespace), on), func() error {
		if err := receiver.do(func() error { return setOffloads(receiver.device, on, mergeOffloads...) }); err != nil {
			return err
		}

		// A veth assumes that a sender that may send large TCP segments has nothing to merge.
		if err := sender.do(func() error { return setOffloads(sender.device, !on, tcpOffloads...) }); err != nil {
			return err
		}

		// Without a deferral, the veth would handle each packet at once and restart its timer, which costs more than it saves.
		if err := settings.WriteFile("napi_defer_hard_irqs", []byte(deferrals), 0); err != nil {
			return err
		}
		return settings.WriteFile("gro_flush_timeout", []byte(delay), 0)
	})
}
