package kernel

import (
	"errors"
	"fmt"
	"net/netip"
	"sync"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// A VPN tunnel's device is created in the tunnel's namespace, by this file's functions or by an engine that runs in user
// space. MoveTunnelDevice then moves it into the router box. See plan.TunnelNamespace.

// XFRMInterfaceID ties a tunnel's IPsec policies to its XFRM interface. Each tunnel has its own namespace, so all can use
// the same number.
const XFRMInterfaceID = 1

// ErrTunnelNotReady means that the namespaces of a VPN tunnel have not been set up yet.
var ErrTunnelNotReady = errors.New("the tunnel's network namespace is not ready")

// HasWireGuard reports whether the kernel implements WireGuard.
var HasWireGuard = sync.OnceValue(func() bool {
	loadModule("wireguard")
	return worksInScratchNamespace(func() error { return CreateWireGuardDevice("probe") })
})

// HasIPsec reports whether the kernel implements ESP, the protocol of IPsec's packets, and XFRM interfaces, which let
// routes select an IPsec tunnel.
var HasIPsec = sync.OnceValue(func() bool {
	for _, module := range []string{"xfrm_user", "xfrm_interface", "esp4"} {
		loadModule(module)
	}

	return worksInScratchNamespace(func() error {
		if err := CreateXFRMDevice("probe"); err != nil {
			return err
		}
		return netlink.XfrmStateAdd(&netlink.XfrmState{
			Src: hostProbeAddress.AsSlice(), Dst: hostProbeAddress.Next().AsSlice(),
			Proto: netlink.XFRM_PROTO_ESP, Mode: netlink.XFRM_MODE_TUNNEL, Spi: 256,
			Aead: &netlink.XfrmStateAlgo{Name: "rfc4106(gcm(aes))", Key: make([]byte, 20), ICVLen: 128},
		})
	})
})

// hostProbeAddress is an address for kernel objects that never carry a packet.
var hostProbeAddress = netip.MustParseAddr("169.254.0.1")

// CreateWireGuardDevice creates a WireGuard device in the calling thread's namespace.
func CreateWireGuardDevice(name string) error {
	return netlink.LinkAdd(&netlink.Wireguard{LinkAttrs: netlink.LinkAttrs{Name: name, TxQLen: -1}})
}

// CreateXFRMDevice creates an XFRM interface in the calling thread's namespace. The kernel encrypts the packets that are
// routed to it with that namespace's IPsec keys, and drops them while there are none.
func CreateXFRMDevice(name string) error {
	return netlink.LinkAdd(&netlink.Xfrmi{LinkAttrs: netlink.LinkAttrs{Name: name, TxQLen: -1}, Ifid: XFRMInterfaceID})
}

// FlushIPsec removes all IPsec keys and policies of the calling thread's namespace. They outlive a killed strongSwan.
func FlushIPsec() error {
	return errors.Join(netlink.XfrmStateFlush(0), netlink.XfrmPolicyFlush())
}

// CreatePlaceholder creates a device that carries no packets, with the given addresses, in the calling thread's
// namespace. It is a bridge, because some kernels lack the dummy device.
func CreatePlaceholder(name string, addresses []netip.Addr) error {
	link := &netlink.Bridge{LinkAttrs: netlink.LinkAttrs{Name: name, TxQLen: -1}}
	if err := netlink.LinkAdd(link); err != nil {
		return fmt.Errorf("create link %s: %w", name, err)
	}

	for _, a := range addresses {
		if err := netlink.AddrReplace(link, &netlink.Addr{IPNet: ipnet(netip.PrefixFrom(a, a.BitLen()))}); err != nil {
			return fmt.Errorf("add address %s to %s: %w", a, name, err)
		}
	}
	return netlink.LinkSetUp(link)
}

// HasDevice reports whether the calling thread's namespace has a device.
func HasDevice(name string) bool {
	_, err := netlink.LinkByName(name)
	return err == nil
}

// DeleteDevice deletes a device of the calling thread's namespace, if it exists.
func DeleteDevice(name string) error {
	link, err := netlink.LinkByName(name)
	if errors.As(err, &netlink.LinkNotFoundError{}) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("find the link %s: %w", name, err)
	}
	return deleteLinkIfExists(link)
}

// deleteLinkIfExists deletes a device that may disappear by itself, as a tun device does when its process ends.
func deleteLinkIfExists(link netlink.Link) error {
	if err := netlink.LinkDel(link); err != nil && !errors.Is(err, unix.ENODEV) {
		return err
	}
	return nil
}

// HasTunnel reports whether a tunnel's namespace and its router box are set up.
func (k *Kernel) HasTunnel(tunnelID string) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	_, ready := k.boxOfTunnel(tunnelID)
	return ready
}

// MoveTunnelDevice moves a device from a tunnel's namespace into the tunnel's router box, where it gets the planned name,
// address and routes. It runs in the host's namespace.
func (k *Kernel) MoveTunnelDevice(tunnelID, device string) error {
	k.mu.Lock()
	defer k.mu.Unlock()

	box, ready := k.boxOfTunnel(tunnelID)
	if !ready {
		return ErrTunnelNotReady
	}
	target, err := netns.Open(box.Name)
	if err != nil {
		return err
	}
	defer target.Close()

	k.steps = nil
	name := plan.TunnelDeviceName(tunnelID)
	err = k.InBoxNamespace(tunnelID, func() error {
		return k.runStep("move link "+name+" to "+box.Name, func() error { return moveLink(device, name, int(target.Fd())) })
	})
	if err != nil {
		return err
	}
	return k.applyBoxDevices(box)
}

// moveLink gives a device a new name, and moves it to the namespace with the given file descriptor.
func moveLink(from, to string, namespace int) error {
	link, err := netlink.LinkByName(from)
	if err != nil {
		return err
	}

	if from != to {
		// Older kernels rename only a device that is down.
		if err := netlink.LinkSetDown(link); err != nil {
			return err
		}
		if err := netlink.LinkSetName(link, to); err != nil {
			return err
		}
	}
	return netlink.LinkSetNsFd(link, namespace)
}
