package kernel

import (
	"errors"
	"fmt"
	"net/netip"
	"os"
	"slices"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/plan"
)

// connectVPNToHost connects the network namespace of a Client VPN server (OpenVPN, for remote users of a VPC) to the
// host with a veth pair, a virtual cable. It runs in the host's namespace, and does nothing if b is another kind of
// service.
func (k *Kernel) connectVPNToHost(b plan.ServiceNamespace) error {
	if b.VPN == nil {
		return nil
	}
	return k.connectToHost(b.VPN.HostLink)
}

// connectToHost creates one of the host's planned links, with the host's routes through it. The namespace at its other
// end must exist.
func (k *Kernel) connectToHost(link plan.Link) error {
	host := k.desired.Host
	if err := k.applyVeth(host, plan.Namespace{Name: link.PeerIn}); err != nil {
		return err
	}
	host.Links = []plan.Link{link}
	return k.applyHostRoutes(host)
}

// applyVPN creates the devices and routes of a VPN server, and makes the kernel forget the connections that are no
// longer allowed. port is the server's network device in its VPC. It runs in the server's namespace.
func (k *Kernel) applyVPN(b plan.ServiceNamespace, port netlink.Link) error {
	v := b.VPN
	if _, err := netlink.LinkByName(plan.VPNDevice); errors.As(err, &netlink.LinkNotFoundError{}) {
		if err := k.runStep("create link "+plan.VPNDevice+in(b.Name), createTun); err != nil {
			return err
		}
	}

	n := plan.Namespace{
		Name: b.Name, Routes: v.Routes, RoutingRules: []plan.RoutingRule{v.Rule},
		Addresses: []plan.Address{{Link: plan.GatewayLink, Prefix: v.Public}, {Link: plan.VPNDevice, Prefix: v.Tunnel}},
	}
	links := linkCache{b.Link.Name: port}
	for _, a := range n.Addresses {
		link, err := links.get(a.Link)
		if err != nil {
			return err
		}
		if err := errors.Join(k.applyAddresses(link, n), k.applyLink(link, nil, plan.VPNMTU, b.Name)); err != nil {
			return err
		}
	}

	if err := k.applyNeighbours(links[plan.GatewayLink], []plan.Neighbour{v.Neighbour}, b.Name); err != nil {
		return err
	}
	if err := k.applyRouting(n, links); err != nil {
		return err
	}

	_, err := netlink.ConntrackDeleteFilters(netlink.ConntrackTable, unix.AF_INET, unauthorizedFlows{v})
	return err
}

// createTun creates a persistent tun device, through which OpenVPN exchanges IP packets with the kernel. It makes root
// the device's owner, so that OpenVPN, running as root, can open it without CAP_NET_ADMIN.
func createTun() error {
	f, err := os.OpenFile("/dev/net/tun", os.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer f.Close()

	request, err := unix.NewIfreq(plan.VPNDevice)
	if err != nil {
		return fmt.Errorf("name the tun device %s: %w", plan.VPNDevice, err)
	}
	request.SetUint16(unix.IFF_TUN | unix.IFF_NO_PI)
	fd := int(f.Fd())

	if err := unix.IoctlIfreq(fd, unix.TUNSETIFF, request); err != nil {
		return err
	}
	if err := unix.IoctlSetInt(fd, unix.TUNSETOWNER, 0); err != nil {
		return err
	}
	return unix.IoctlSetInt(fd, unix.TUNSETPERSIST, 1)
}

// unauthorizedFlows matches VPN clients' connections to forbidden destinations. The firewall already drops their
// packets. Deleting them from the kernel's connection table also keeps them from resuming if the destination is allowed
// again.
type unauthorizedFlows struct{ vpn *plan.VPNServer }

// MatchConntrackFlow implements netlink.CustomConntrackFilter.
func (u unauthorizedFlows) MatchConntrackFlow(f *netlink.ConntrackFlow) bool {
	to, _ := netip.AddrFromSlice(f.Forward.DstIP)
	to = to.Unmap()
	return to != u.vpn.Public.Addr() && !slices.ContainsFunc(u.vpn.Allowed, func(p netip.Prefix) bool { return p.Contains(to) })
}
