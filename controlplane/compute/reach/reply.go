package reach

import (
	"cmp"
	"slices"
	"strings"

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
	// crossing is the router box that it passes through, if any.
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
	if l.to == nil && l.crossing != nil {
		return w.replyFromSite(l)
	}
	if l.to == nil { // a gateway delivers straight to the owner of the address
		return w.acl(w.subnetOf(l.from), h, false)
	}

	var crossed []string
	for sender := l.to; ; {
		subnet := w.subnetOf(sender)
		if l.from != nil && l.from.Subnet == subnet.ID {
			return true
		}
		if w.leavesSubnet(subnet, h.Destination) && !w.acl(subnet, h, true) {
			return false
		}

		here := routeHop(w.r, subnet, h)
		if l.site != "" && strings.HasPrefix(here.Route.Target, "vgw-") {
			return w.replyToSite(l, here)
		}
		if l.gateway != "" || l.peering != "" || (l.from != nil && w.leadsStraightTo(l.from, here.Route)) {
			return w.replyDirectly(l, here)
		}

		router := w.routerAt(here.Route)
		if router == nil || router.ID == l.to.ID || slices.Contains(crossed, router.ID) {
			return w.stop("NO_ROUTE_TO_DESTINATION", here)
		}
		if w.isDown(router) {
			return w.stop("BAD_STATE_ROUTE", here)
		}
		w.hop(here)
		if router.Subnet != subnet.ID && !w.acl(w.subnetOf(router), h, false) {
			return false
		}
		if l.from != nil && router.ID == l.from.ID {
			return true
		}

		if !w.replyThrough(router, l) {
			return false
		}
		sender, crossed = router, append(crossed, router.ID)
	}
}

// leadsStraightTo reports whether a route delivers to the owner of the destination address: it is the local route, or
// it leads to the NAT gateway that has the address.
func (w *walker) leadsStraightTo(owner *model.Interface, route model.Route) bool {
	gateway := store.NATGateways.Get(w.r, route.Target)
	return route.Target == "local" || (gateway != nil && gateway.Interface == owner.ID)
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
	if !Owns(origin, h.Source) {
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
