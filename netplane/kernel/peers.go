package kernel

import (
	"errors"
	"fmt"
	"slices"

	"github.com/vishvananda/netlink"

	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// applyPeerings connects the namespaces of each pair of peered VPCs with a veth pair (a virtual cable). It skips a
// peering until the firewall rules of both VPCs have been applied.
func (k *Kernel) applyPeerings(d plan.Desired) error {
	var errs []error
	for _, p := range d.Peers {
		a, okA := k.applied[p.Ends[0].VPCID]
		b, okB := k.applied[p.Ends[1].VPCID]
		if !okA || !okB || k.peersConnected(p) {
			continue
		}
		errs = append(errs, k.connectPeers(p, a, b))
	}
	return errors.Join(errs...)
}

// peersConnected reports whether both ends of a peering's veth pair exist and are connected to each other.
func (k *Kernel) peersConnected(p plan.PeerLink) bool {
	var index int
	err := netns.In(p.Ends[0].Namespace, func() error {
		link, err := netlink.LinkByName(p.Name)
		if err == nil {
			index = link.Attrs().Index
		}
		return err
	})
	return err == nil && hasVethPeer(p.Ends[1].Namespace, p.Name, index)
}

// connectPeers creates the veth pair of a peering between the VPCs a and b, replacing any old one. It then adds the
// routes and neighbour (ARP) entries that use the pair in both namespaces.
func (k *Kernel) connectPeers(p plan.PeerLink, a, b plan.Namespace) error {
	for _, e := range p.Ends {
		err := netns.In(e.Namespace, func() error {
			link, err := netlink.LinkByName(p.Name)
			if err != nil {
				return nil
			}
			return k.runStep("delete link "+p.Name+in(e.Namespace), func() error { return netlink.LinkDel(link) })
		})
		if err != nil {
			return err
		}
	}

	other, err := netns.Open(p.Ends[1].Namespace)
	if err != nil {
		return err
	}
	defer other.Close()
	err = netns.In(p.Ends[0].Namespace, func() error {
		return k.runStep("create link "+p.Name+" between "+p.Ends[0].Namespace+" and "+p.Ends[1].Namespace, func() error {
			return netlink.LinkAdd(&netlink.Veth{
				LinkAttrs: netlink.LinkAttrs{Name: p.Name, HardwareAddr: p.Ends[0].MAC, MTU: p.MTU, TxQLen: -1},
				PeerName:  p.Name, PeerHardwareAddr: p.Ends[1].MAC, PeerNamespace: netlink.NsFd(other.Fd()),
			})
		})
	})
	if err != nil {
		return err
	}

	for _, n := range []plan.Namespace{a, b} {
		if err := netns.In(n.Name, func() error { return k.applyLinks(n) }); err != nil {
			return err
		}
	}
	return nil
}

// applyServiceNetwork connects the namespace of a NAT gateway or another service to its subnet's bridge, and sets its
// addresses and routes. It keeps the kernel's connection table, so open connections through a NAT gateway continue.
func (k *Kernel) applyServiceNetwork(b plan.ServiceNamespace, vpc plan.Namespace) error {
	i := slices.IndexFunc(vpc.Ports, func(p plan.Port) bool { return p.Name == b.Port })
	if i < 0 {
		return nil
	}

	if err := k.connectToVPC(b.Name, b.Link, vpc, b.Port); err != nil {
		return err
	}

	return netns.In(b.Name, func() error {
		link, err := netlink.LinkByName(b.Link.Name)
		if err != nil {
			return fmt.Errorf("find the link %s: %w", b.Link.Name, err)
		}

		n := b.Network()
		if err := k.applyAddresses(link, n); err != nil {
			return err
		}
		if err := k.applyLink(link, b.Link.MAC, b.Link.MTU, b.Name); err != nil {
			return err
		}
		if err := k.applyNeighbours(link, n.Neighbours, b.Name); err != nil {
			return err
		}

		if b.VPN != nil {
			return k.applyVPN(b, link)
		}
		return k.applyRouting(n, map[string]netlink.Link{b.Link.Name: link})
	})
}

// connectToVPC makes sure that a veth pair connects link, a device in a namespace, to a port of a VPC's bridge.
func (k *Kernel) connectToVPC(namespace string, link plan.Link, vpc plan.Namespace, port string) error {
	if isConnected(namespace, link, vpc, port) {
		return nil
	}

	box, err := netns.Open(namespace)
	if err != nil {
		return err
	}
	defer box.Close()

	return netns.In(vpc.Name, func() error {
		if old, err := netlink.LinkByName(port); err == nil {
			if err := k.runStep("delete link "+port+in(vpc.Name), func() error { return netlink.LinkDel(old) }); err != nil {
				return err
			}
		}

		err := k.runStep("create link "+port+in(vpc.Name)+" to "+namespace, func() error {
			return netlink.LinkAdd(&netlink.Veth{
				LinkAttrs: netlink.LinkAttrs{Name: port, MTU: link.MTU, TxQLen: -1},
				PeerName:  link.Name, PeerHardwareAddr: link.MAC, PeerNamespace: netlink.NsFd(box.Fd()),
			})
		})
		if err != nil {
			return err
		}
		return k.applyLinks(vpc)
	})
}

// isConnected reports whether the veth pair of connectToVPC exists.
func isConnected(namespace string, link plan.Link, vpc plan.Namespace, port string) bool {
	var index int
	err := netns.In(vpc.Name, func() error {
		outer, err := netlink.LinkByName(port)
		if err == nil {
			index = outer.Attrs().Index
		}
		return err
	})
	return err == nil && hasVethPeer(namespace, link.Name, index)
}
