package kernel

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/vishvananda/netlink"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// applyBoxes sets up the namespaces of the router boxes, which connect VPCs and VPN tunnels. It runs in the host's
// namespace.
func (k *Kernel) applyBoxes(ctx context.Context, d plan.Desired) error {
	clear(k.appliedBoxes)

	var errs []error
	for _, box := range d.Boxes {
		if err := k.applyBox(ctx, box); err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", box.Name, err))
			continue
		}
		k.appliedBoxes[box.ID] = true
	}
	return errors.Join(errs...)
}

// applyBox sets up one router box. It writes the firewall rules before it connects the box to anything.
func (k *Kernel) applyBox(ctx context.Context, box plan.BoxNamespace) error {
	if err := k.applyIsolatedNamespace(ctx, box.Name, box.Sysctls, box.Tables); err != nil {
		return err
	}

	for _, leg := range box.Legs {
		// A VPC that has failed reports its own error. The box still serves its other legs.
		vpc, applied := k.applied[leg.VPCID]
		if !applied {
			continue
		}
		if err := k.connectToVPC(box.Name, leg.Link, vpc, leg.Port); err != nil {
			return err
		}
	}

	for _, t := range box.Tunnels {
		if err := k.applyTunnelNamespace(ctx, t); err != nil {
			return err
		}
	}
	return k.applyBoxDevices(box)
}

// applyBoxDevices configures the devices that a router box has now. It runs in the host's namespace.
func (k *Kernel) applyBoxDevices(box plan.BoxNamespace) error {
	if err := netns.In(box.Name, func() error { return k.applyBoxNetwork(box) }); err != nil {
		return err
	}

	k.applyBatching(box)
	return nil
}

// applyIsolatedNamespace creates a namespace if it is missing, and writes its settings and its firewall.
func (k *Kernel) applyIsolatedNamespace(ctx context.Context, name string, sysctls []plan.Sysctl, tables []plan.Table) error {
	if !netns.Exists(name) {
		delete(k.tables, name)
		if err := k.runStep("create namespace "+name, func() error { return netns.Create(name) }); err != nil {
			return err
		}
	}

	return netns.In(name, func() error {
		if err := k.applySysctls(sysctls, name); err != nil {
			return err
		}
		_, err := k.applyTables(ctx, name, tables, nil)
		return err
	})
}

// applyTunnelNamespace sets up the namespace of a tunnel's engine, and its link to the host.
func (k *Kernel) applyTunnelNamespace(ctx context.Context, t plan.TunnelNamespace) error {
	if err := k.applyIsolatedNamespace(ctx, t.Name, t.Sysctls, t.Tables); err != nil {
		return err
	}
	if err := k.connectToHost(t.HostLink); err != nil {
		return err
	}

	return netns.In(t.Name, func() error {
		link, err := netlink.LinkByName(plan.GatewayLink)
		if err != nil {
			return fmt.Errorf("find the link %s%s: %w", plan.GatewayLink, in(t.Name), err)
		}

		n := plan.Namespace{Name: t.Name, Addresses: []plan.Address{{Link: plan.GatewayLink, Prefix: t.Outside}}}
		if err := k.applyAddresses(link, n); err != nil {
			return err
		}
		if err := k.applyLink(link, nil, t.HostLink.MTU, t.Name); err != nil {
			return err
		}
		if err := k.applyNeighbours(link, []plan.Neighbour{t.Neighbour}, t.Name); err != nil {
			return err
		}

		// Only this link's routes are Mica's. strongSwan may have added others.
		return k.applyRoutes(link, []plan.Route{t.Route}, t.Name)
	})
}

// applyBoxNetwork configures the devices and routes of a router box, in whose namespace it runs. A tunnel's device exists
// only once its engine has started. Until then, the routes to it drop their packets.
func (k *Kernel) applyBoxNetwork(box plan.BoxNamespace) error {
	mtus := map[string]int{}
	for _, leg := range box.Legs {
		mtus[leg.Link.Name] = leg.Link.MTU
	}
	for _, t := range box.Tunnels {
		mtus[t.Device] = t.MTU
	}

	all, err := nlmsg.Retry(netlink.LinkList)
	if err != nil {
		return fmt.Errorf("list the links: %w", err)
	}

	n := plan.Namespace{Name: box.Name, Addresses: box.Addresses, Routes: box.Routes, RoutingRules: box.RoutingRules}
	links := linkCache{}
	for _, link := range all {
		name := link.Attrs().Name
		mtu, planned := mtus[name]

		switch {
		case planned:
			links[name] = link
			err = k.applyBoxLink(link, mtu, n, box.Neighbours)
		case strings.HasPrefix(name, plan.LegDevicePrefix), strings.HasPrefix(name, plan.TunnelDevicePrefix):
			err = k.runStep("delete link "+name+in(box.Name), func() error { return deleteLinkIfExists(link) })
		}
		if err != nil {
			return err
		}
	}
	return k.applyRouting(n, links)
}

// applyBoxLink configures the device of a leg or a tunnel.
func (k *Kernel) applyBoxLink(link netlink.Link, mtu int, n plan.Namespace, neighbours []plan.Neighbour) error {
	if err := k.applyAddresses(link, n); err != nil {
		return err
	}
	if err := k.applyLink(link, nil, mtu, n.Name); err != nil {
		return err
	}
	return k.applyNeighbours(link, neighbours, n.Name)
}

// AppliedBox reports whether the router box with the given gateway ID is set up as planned.
func (k *Kernel) AppliedBox(id string) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.appliedBoxes[id]
}

// InBoxNamespace is like InNamespace, but for the namespace of a router box or of a VPN tunnel.
func (k *Kernel) InBoxNamespace(id string, fn func() error) error {
	return netns.In(plan.BoxNamespaceName(k.cfg.Prefix, id), fn)
}

// boxOfTunnel returns the planned router box that has a tunnel. The caller holds mu.
func (k *Kernel) boxOfTunnel(tunnelID string) (plan.BoxNamespace, bool) {
	for _, box := range k.desired.Boxes {
		if slices.ContainsFunc(box.Tunnels, func(t plan.TunnelNamespace) bool { return t.ID == tunnelID }) {
			return box, k.appliedBoxes[box.ID]
		}
	}
	return plan.BoxNamespace{}, false
}
