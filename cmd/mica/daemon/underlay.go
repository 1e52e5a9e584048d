package daemon

import (
	"fmt"
	"net"
	"net/netip"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/hostagent/agent"
	"github.com/micacloud/mica/hostagent/guest/migrate"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// tunnelOverhead is what VXLAN adds to a packet over IPv4.
const tunnelOverhead = 50

// setMigrationPeers lets a host send and receive live migrations, if it has an underlay address. A simulated host
// does so only with a loopback address, which is never a default: several simulated hosts share one machine's ports.
func setMigrationPeers(c *settings.Agent, a *agent.Config, member *pki.Member, accept func(pki.Identity) error) {
	if !a.Underlay.IsValid() || c.MovePort == 0 || (c.Hypervisor == "sim" && !a.Underlay.IsLoopback()) {
		return
	}
	a.PeerAddress = netip.AddrPortFrom(a.Underlay, uint16(c.MovePort)).String()
	a.Peers = &migrate.TLS{Member: member, Listen: a.PeerAddress, Accept: accept}
}

// defaultUnderlay gives the host of `mica up` the address of its server's cluster port, unless the settings name another.
func defaultUnderlay(c *settings.Config) error {
	if c.Underlay != "" || c.ClusterListen == "" {
		return nil
	}
	address, err := advertise(c.ClusterListen, c.ClusterAdvertise)
	if at, parseErr := netip.ParseAddrPort(address); parseErr == nil && at.Addr().Is4() && !at.Addr().IsLoopback() {
		c.Underlay = at.Addr().String()
	}
	return err
}

// findUnderlay returns this host's underlay address, which is invalid if there is none, and the MTU of
// guests' networks.
func findUnderlay(c *settings.Agent) (address netip.Addr, mtu int, err error) {
	mtu = c.MTU
	if c.Underlay == "" {
		if mtu == 0 {
			mtu = 1500
		}
		return address, mtu, nil
	}
	if address, err = netip.ParseAddr(c.Underlay); err != nil || !address.Is4() {
		return address, mtu, fmt.Errorf("underlay %q: must be an IPv4 address", c.Underlay)
	}
	link, err := linkWith(address)
	if err != nil {
		return address, mtu, err
	}
	most := link.MTU - tunnelOverhead
	switch {
	case mtu == 0:
		mtu = min(most, 1500)
	case mtu > most:
		return address, mtu, fmt.Errorf("mtu %d is too large: %s has an MTU of %d, which leaves %d "+
			"after the VXLAN headers", mtu, link.Name, link.MTU, most)
	}
	return address, mtu, nil
}

// linkWith finds the device that has an address.
func linkWith(address netip.Addr) (net.Interface, error) {
	links, err := net.Interfaces()
	if err != nil {
		return net.Interface{}, err
	}
	for _, l := range links {
		addresses, err := l.Addrs()
		if err != nil {
			continue // it is gone
		}
		for _, a := range addresses {
			if p, err := netip.ParsePrefix(a.String()); err == nil && p.Addr().Unmap() == address {
				return l, nil
			}
		}
	}
	return net.Interface{}, fmt.Errorf("underlay %s: no network interface on this host has this address", address)
}
