package reach

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// A leg is a part of a request's path on which its addresses stay the same. NAT gateways and internet gateways end one
// leg and begin another. The reply must return to the beginning of each leg, but it need not take the same routers.
type leg struct {
	header  model.Header
	from    *model.Interface // nil if the leg begins at gateway or at site
	gateway string
	site    string           // a VPN connection
	to      *model.Interface // nil if the leg ends at a gateway
	peering string           // the connection that it crosses, if any
	routers []string         // the interfaces that passed the request on, and therefore track the connection
	// crossing is the last router box that it passes through, if any.
	crossing *crossing
}

func (w *walker) begin(l leg) { w.legs = append(w.legs, &l) }

// leg returns the leg that the request is on.
func (w *walker) leg() *leg { return w.legs[len(w.legs)-1] }

// back follows the reply to the source.
func (w *walker) back() bool {
	w.replying = true
	for _, l := range slices.Backward(w.legs) {
		if !w.reply(l) {
			return false
		}
	}
	return true
}

func (w *walker) subnetOf(i *model.Interface) *model.Subnet { return store.Subnets.Get(w.r, i.Subnet) }

// reply follows the reply along one leg.
func (w *walker) reply(l *leg) bool {
	h := l.header.Back()
	sender, ok := l.to, true
	switch {
	case l.to == nil && l.crossing != nil:
		sender, ok = w.replyThroughBox(l, l.crossing.box, l.crossing.to)
	case l.to == nil: // a gateway delivers straight to the owner of the address
		return w.acl(w.subnetOf(l.from), h, false)
	}

	var senders []string
	for ok && sender != nil {
		senders = append(senders, sender.ID)
		sender, ok = w.replyFrom(l, sender, senders)
	}
	return ok
}

// replyFrom follows a reply from one interface to the next one that sends it on. It returns nil if the reply is back at the
// beginning of l. senders has the IDs of the interfaces that have sent it so far.
func (w *walker) replyFrom(l *leg, sender *model.Interface, senders []string) (next *model.Interface, ok bool) {
	h, subnet := l.header.Back(), w.subnetOf(sender)
	if l.from != nil && l.from.Subnet == subnet.ID {
		return nil, true
	}
	if w.leavesSubnet(subnet, h.Destination) && !w.acl(subnet, h, true) {
		return nil, false
	}

	here := routeHop(w.r, subnet, h)
	switch {
	case l.gateway != "" || l.peering != "" || (l.from != nil && w.leadsStraightTo(l.from, here)):
		return nil, w.replyDirectly(l, here)
	case routerbox.IsGateway(here.Route.Target):
		w.hop(here)
		box, port, ok := w.toLeg(here)
		if !ok {
			return nil, false
		}
		return w.replyThroughBox(l, box, port)
	}

	router := w.routerAt(here.Route)
	if router == nil || slices.Contains(senders, router.ID) {
		return nil, w.stop("NO_ROUTE_TO_DESTINATION", here)
	}
	if w.isDown(router) {
		return nil, w.stop("BAD_STATE_ROUTE", here)
	}
	w.hop(here)
	if router.Subnet != subnet.ID && !w.acl(w.subnetOf(router), h, false) {
		return nil, false
	}
	if l.from != nil && router.ID == l.from.ID {
		return nil, true
	}
	return router, w.replyThrough(router, l)
}

// leadsStraightTo reports whether a route delivers to the owner of the destination address: it is the local route, or
// it leads to the NAT gateway that has the address.
func (w *walker) leadsStraightTo(owner *model.Interface, here model.Hop) bool {
	gateway := store.NATGateways.Get(w.r, here.Route.Target)
	return (here.Route.Target == "local" && here.VPC == owner.VPC) || (gateway != nil && gateway.Interface == owner.ID)
}

// replyDirectly takes the route that must lead to the leg's beginning without a router. Hosts admit a packet from a
// gateway or a peer only if its destination's subnet routes the answer the same way.
func (w *walker) replyDirectly(l *leg, here model.Hop) bool {
	if required := cmp.Or(l.gateway, l.peering); required != "" && here.Route.Target != required {
		return w.stop("NO_ROUTE_TO_DESTINATION", here)
	}
	w.hop(here)
	if l.from == nil {
		return true
	}

	origin := w.subnetOf(l.from)
	if there := routeHop(w.r, origin, l.header); l.peering != "" && there.Route.Target != l.peering {
		return w.stop("NO_ROUTE_TO_DESTINATION", there)
	}
	return w.acl(origin, here.Header, false)
}

// replyThrough takes a reply into a router and out again. If the router has not seen the request, its groups must allow
// the reply as they would a new connection.
func (w *walker) replyThrough(router *model.Interface, l *leg) bool {
	h := l.header.Back()
	tracks := slices.Contains(l.routers, router.ID)

	origin := l.to
	if origin == nil || !Owns(origin, h.Source) {
		origin = w.holder(router.VPC, h.Source)
	}
	if !tracks && !w.groups(router, h, false, origin) {
		return false
	}
	if router.SourceDestCheck {
		return w.stop("ENI_SOURCE_DEST_CHECK_RESTRICTION", at(router, h))
	}

	w.hop(at(router, h))
	return tracks || w.groups(router, h, true, nil)
}
