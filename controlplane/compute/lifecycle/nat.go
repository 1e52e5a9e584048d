package lifecycle

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// A network node is a network service with an interface in one subnet, which one host runs: a NAT gateway, an EC2
// Instance Connect Endpoint, a node of a load balancer or VPC endpoint, a Client VPN target network, or an EFS mount
// target. All kinds share the row type and the NAT gateway's states.

// NodeTable returns the table that stores the network node with the given ID.
func NodeTable(id string) *store.Table[*model.NetworkNode] {
	if ids.Valid(ids.ConnectEndpoint, id) {
		return store.ConnectEndpoints
	}
	if ids.Valid(ids.BalancerNode, id) {
		return store.BalancerNodes
	}
	if ids.Valid(ids.EndpointNode, id) {
		return store.EndpointNodes
	}
	if ids.Valid(ids.ClientVPNAssoc, id) {
		return store.ClientVPNNodes
	}
	if ids.Valid(ids.MountTarget, id) {
		return store.MountTargets
	}
	return store.NATGateways
}

// The indexes of all tables of network nodes, by host ID and by interface ID.
var (
	NodesByHost = []*store.Index[*model.NetworkNode]{
		store.NATGatewaysByHost, store.ConnectEndpointsByHost, store.BalancerNodesByHost, store.EndpointNodesByHost,
		store.ClientVPNNodesByHost, store.MountTargetsByHost,
	}
	nodesByInterface = []*store.Index[*model.NetworkNode]{
		store.NATGatewaysByInterface, store.ConnectEndpointsByInterface, store.BalancerNodesByInterface,
		store.EndpointNodesByInterface, store.ClientVPNNodesByInterface, store.MountTargetsByInterface,
	}
)

// NodeOf returns the network node that owns an interface, or nil. The node must be active and have a host.
func NodeOf(r store.Reader, eni string) *model.NetworkNode {
	for _, index := range nodesByInterface {
		for n := range index.All(r, eni) {
			if isNodeActive(n) && n.Host != "" {
				return n
			}
		}
	}
	return nil
}

// NodeVisibleFor is how long a deleted or failed network node stays visible.
const NodeVisibleFor = time.Hour

// networkNodeHost returns the host that should run a network node, or "" if no host can. A NAT gateway or an Instance
// Connect Endpoint keeps its host while that host is usable, and otherwise gets the zone's host with the fewest NAT
// gateways. Each other kind has a separate function. Unlike guests, nodes reserve no CPU or memory on their host.
func networkNodeHost(r store.Reader, n *model.NetworkNode, now time.Time) string {
	if n.FileSystem != "" {
		return mountTargetHost(r, n)
	}
	if n.ClientVPN != "" {
		return vpnHost(r, n)
	}
	if n.Balancer != "" {
		return balancerNodeHost(r, n, nil, now)
	}
	if n.Endpoint != "" {
		return endpointHost(r, n)
	}

	s := store.Subnets.Get(r, n.Subnet)
	if s == nil {
		return ""
	}
	can := func(h *model.Host) bool { return h.Up && !h.Draining && h.Region == s.Region && h.Zone == s.Zone }
	if h := store.Hosts.Get(r, n.Host); h != nil && can(h) {
		return h.ID
	}

	type candidate struct {
		id       string
		cordoned bool // the operator has closed the host to new work
		gateways int  // how many NAT gateways the host runs
	}
	var all []candidate
	for h := range store.HostsByZone.All(r, store.Key(s.Region, s.Zone)) {
		if !can(h) {
			continue
		}
		x := candidate{id: h.ID, cordoned: h.Cordoned}
		for range store.NATGatewaysByHost.All(r, h.ID) {
			x.gateways++
		}
		all = append(all, x)
	}

	if len(all) == 0 {
		return ""
	}
	return slices.MinFunc(all, func(x, y candidate) int {
		if x.cordoned != y.cordoned {
			if x.cordoned {
				return 1
			}
			return -1
		}
		return cmp.Or(cmp.Compare(x.gateways, y.gateways), cmp.Compare(x.id, y.id))
	}).id
}

// isNodeActive reports whether a node is pending or available, and so should run on a host.
func isNodeActive(n *model.NetworkNode) bool {
	return n.State == model.NATPending || n.State == model.NATAvailable
}

// NetworkNodeDue returns the time at which ReconcileNetworkNode next has work to do if no row changes. The time may be
// in the past. Zero means never.
func NetworkNodeDue(r store.Reader, id string, now time.Time) time.Time {
	n := NodeTable(id).Get(r, id)
	switch {
	case n == nil:
		return time.Time{}
	case isNodeActive(n):
		if networkNodeHost(r, n, now) != n.Host {
			return now
		}
		return time.Time{}
	case n.State == model.NATDeleting:
		if store.Hosts.Get(r, n.Host) == nil {
			return now
		}
		return time.Time{}
	}
	return n.Deleted.Add(NodeVisibleFor)
}

// ReconcileNetworkNode assigns a host to a node that has no host, or whose host can no longer run it. It completes the
// deletion of a node whose host was removed, and deletes the row of a deleted or failed node after NodeVisibleFor.
func ReconcileNetworkNode(tx *store.Tx, id string) error {
	n := NodeTable(id).Get(tx, id)
	switch {
	case n == nil:
		return nil
	case n.State == model.NATDeleting:
		if store.Hosts.Get(tx, n.Host) == nil {
			return finishNodeDeletion(tx, n)
		}
		return nil
	case !isNodeActive(n):
		if tx.Now().Before(n.Deleted.Add(NodeVisibleFor)) {
			return nil
		}
		return NodeTable(id).Delete(tx, id)
	}

	next := *n
	if next.Host = networkNodeHost(tx, n, tx.Now()); next.Host == n.Host {
		return nil
	}
	return NodeTable(next.ID).Put(tx, &next)
}

// ReportNetworkNode applies a host's report that it runs a network node or, if gone is set, has removed the node. If
// the node does not exist or belongs to another host, the error wraps ErrStale.
func ReportNetworkNode(tx *store.Tx, host, id string, gone bool) error {
	n := NodeTable(id).Get(tx, id)
	switch {
	case n == nil:
		return fmt.Errorf("NAT gateway %s: %w", id, ErrStale)
	case n.Host != host:
		return fmt.Errorf("NAT gateway %s: %w; it belongs to %q", id, ErrWrongHost, n.Host)
	case gone && n.State == model.NATDeleting:
		return finishNodeDeletion(tx, n)
	case !gone && n.State == model.NATPending:
		next := *n
		next.State = model.NATAvailable
		return NodeTable(next.ID).Put(tx, &next)
	}
	return nil
}

// DeleteNetworkNode starts the deletion of a network node. Routes to a NAT gateway drop their traffic from now on. The
// node's IP addresses stay allocated until its host has removed it.
func DeleteNetworkNode(tx *store.Tx, id string) error {
	n := NodeTable(id).Get(tx, id)
	switch {
	case n == nil || n.State == model.NATDeleted || n.State == model.NATDeleting:
		return nil
	case n.Host == "":
		return finishNodeDeletion(tx, n)
	}
	next := *n
	next.State = model.NATDeleting
	return NodeTable(next.ID).Put(tx, &next)
}

// finishNodeDeletion deletes a node's interface and disassociates its Elastic IP. The rows of endpoint nodes and mount
// targets are deleted at once. Other nodes stay visible as deleted for NodeVisibleFor.
func finishNodeDeletion(tx *store.Tx, n *model.NetworkNode) error {
	if n.Endpoint != "" {
		return removeEndpointNode(tx, n)
	}
	if n.FileSystem != "" {
		return firstError(store.Interfaces.Delete(tx, n.Interface), store.MountTargets.Delete(tx, n.ID))
	}
	next := *n
	next.State, next.Host, next.Deleted = model.NATDeleted, "", tx.Now()
	return firstError(ClearElasticIPAssociations(tx, n.Interface, nil), store.Interfaces.Delete(tx, n.Interface), NodeTable(next.ID).Put(tx, &next))
}
