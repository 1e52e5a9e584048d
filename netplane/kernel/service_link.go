package kernel

import (
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// A service link implements AWS PrivateLink, by which an endpoint in one VPC reaches a load balancer in another. The
// link is a veth pair (a virtual cable) between the network namespaces of the endpoint and the load balancer. These
// numbers identify its routing rules and routes, so that applyRouting does not delete them.
const (
	serviceLinkPriority = 900 // the priority of a service link's routing rules ("ip rule")
	serviceLinkProtocol = 207 // the protocol number of its routes, which says who added a route
)

// applyServiceLinks creates the planned service links, and removes all others. A link is created only when both its
// namespaces are ready, which means that their firewall rules have been applied.
func (k *Kernel) applyServiceLinks(d plan.Desired) error {
	ready := map[string]bool{}
	for _, b := range d.Services {
		ready[b.Name] = k.appliedServices[b.ENI]
	}

	var errs []error
	for _, step := range []func(plan.ServiceNamespace) error{
		k.removeLinkEnds,
		func(b plan.ServiceNamespace) error { return k.createLinks(b, ready) },
		k.configureLinkEnds,
	} {
		for _, b := range d.Services {
			if !ready[b.Name] {
				continue
			}
			if err := netns.In(b.Name, func() error { return step(b) }); err != nil {
				errs = append(errs, fmt.Errorf("%s: %w", b.Name, err))
			}
		}
	}
	return errors.Join(errs...)
}

// removeLinkEnds deletes the service links that are not in the plan, and their routing rules. It runs in b's namespace.
func (k *Kernel) removeLinkEnds(b plan.ServiceNamespace) error {
	links, err := nlmsg.Retry(netlink.LinkList)
	if err != nil {
		return fmt.Errorf("list the links: %w", err)
	}

	for _, link := range links {
		name := link.Attrs().Name
		at := slices.IndexFunc(b.LinkEnds, func(e plan.LinkEnd) bool { return e.Name == name })
		if !strings.HasPrefix(name, plan.ServiceLinkNamePrefix) || (at >= 0 && hasVethPeer(b.LinkEnds[at].Peer, name, link.Attrs().Index)) {
			continue
		}
		err := k.runStep("delete link "+name+in(b.Name), func() error { return netlink.LinkDel(link) })
		if err != nil && !errors.Is(err, unix.ENODEV) {
			return err
		}
	}

	rules, err := linkRules()
	if err != nil {
		return fmt.Errorf("list the routing rules: %w", err)
	}
	for _, r := range rules {
		if slices.ContainsFunc(b.LinkEnds, func(e plan.LinkEnd) bool { return e.Mark == r.Table }) {
			continue
		}
		if err := k.runStep(fmt.Sprintf("delete rule fwmark %#x%s", r.Mark, in(b.Name)), func() error { return netlink.RuleDel(&r) }); err != nil {
			return err
		}
	}
	return nil
}

// linkRules returns the routing rules of the service links in the calling thread's namespace.
func linkRules() ([]netlink.Rule, error) {
	rules, err := nlmsg.Retry(func() ([]netlink.Rule, error) { return netlink.RuleList(netlink.FAMILY_V4) })
	return slices.DeleteFunc(rules, func(r netlink.Rule) bool { return r.Priority != serviceLinkPriority }), err
}

// createLinks creates the missing service links of b, if the namespace at the other end has its firewall rules. ready
// says that for each namespace, by name. The function runs in b's namespace.
func (k *Kernel) createLinks(b plan.ServiceNamespace, ready map[string]bool) error {
	for _, e := range b.LinkEnds {
		if _, err := netlink.LinkByName(e.Name); err == nil || !ready[e.Peer] {
			continue
		}

		peer, err := netns.Open(e.Peer)
		if err != nil {
			return err
		}
		err = k.runStep("create link "+e.Name+in(b.Name)+" to "+e.Peer, func() error {
			return netlink.LinkAdd(&netlink.Veth{
				LinkAttrs: netlink.LinkAttrs{Name: e.Name, HardwareAddr: e.MAC, MTU: b.MTU, TxQLen: -1},
				PeerName:  e.Name, PeerHardwareAddr: e.PeerMAC, PeerNamespace: netlink.NsFd(peer.Fd()),
			})
		})
		peer.Close()
		if err != nil {
			return err
		}
	}
	return nil
}

// configureLinkEnds sets the addresses, routes and routing rules of b's service links. It runs in b's namespace.
func (k *Kernel) configureLinkEnds(b plan.ServiceNamespace) error {
	if len(b.LinkEnds) == 0 {
		return nil
	}
	rules, err := linkRules()
	if err != nil {
		return fmt.Errorf("list the routing rules: %w", err)
	}

	for _, e := range b.LinkEnds {
		link, err := netlink.LinkByName(e.Name)
		if err != nil {
			continue // the link was not created, because the other namespace has no firewall rules yet
		}
		if err := k.configureLinkEnd(b, e, link); err != nil {
			return err
		}

		// Each link has its own routing table. A routing rule selects that table for packets that the firewall has
		// tagged with the number e.Mark.
		if slices.ContainsFunc(rules, func(r netlink.Rule) bool { return r.Table == e.Mark }) {
			continue
		}
		r := netlink.NewRule()
		r.Family, r.Mark, r.Table, r.Priority = netlink.FAMILY_V4, uint32(e.Mark), e.Mark, serviceLinkPriority
		if err := k.runStep(fmt.Sprintf("add rule fwmark %#x%s", e.Mark, in(b.Name)), func() error { return netlink.RuleAdd(r) }); err != nil {
			return err
		}
	}
	return nil
}

// configureLinkEnd gives link, the device of e, its address, MAC, MTU, neighbour (ARP) entry and route.
func (k *Kernel) configureLinkEnd(b plan.ServiceNamespace, e plan.LinkEnd, link netlink.Link) error {
	n := plan.Namespace{Name: b.Name}
	if e.Address.IsValid() {
		n.Addresses = []plan.Address{{Link: e.Name, Prefix: netip.PrefixFrom(e.Address, 32)}}
	}
	if err := k.applyAddresses(link, n); err != nil {
		return err
	}
	if err := k.applyLink(link, e.MAC, b.MTU, b.Name); err != nil {
		return err
	}
	if err := k.applyNeighbours(link, []plan.Neighbour{e.Neighbour()}, b.Name); err != nil {
		return err
	}

	route := kernelRoute(e.Route(), link)
	route.Protocol = serviceLinkProtocol
	have, err := nlmsg.Retry(func() ([]netlink.Route, error) {
		return netlink.RouteListFiltered(netlink.FAMILY_V4, route, netlink.RT_FILTER_TABLE|netlink.RT_FILTER_OIF)
	})
	if err != nil || len(have) > 0 {
		return err
	}
	return k.setRoute(e.Route(), route, b.Name)
}
