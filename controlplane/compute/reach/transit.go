package reach

import (
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// Explanation codes for transit gateways. The last two are Mica's own.
const (
	TransitNotInZone     = "TGW_ATTACH_VPC_AZ_RESTRICTION"
	TransitHasNoTable    = "TGW_ATTACH_MISSING_TGW_RTB_ASSOCIATION"
	TransitHasNoRoute    = "TGW_RTB_CANNOT_ROUTE"
	TransitBlackhole     = "TGW_RTB_BAD_STATE_ROUTE"
	TransitLoop          = "TGW_ROUTING_LOOP"
	TransitRefusesSource = "TGW_SOURCE_ADDRESS_IN_DESTINATION_VPC"
)

func isTransitGateway(id string) bool { return ids.Valid(ids.TransitGateway, id) }

// toTransitLeg follows a request or a reply from a VPC's route to the transit gateway's interface. It returns that interface's ID.
func (w *walker) toTransitLeg(route model.Hop) (string, bool) {
	attachment := routerbox.AttachmentOf(w.r, route.Route.Target, route.VPC)
	if attachment == nil || route.Header.Destination.Is6() {
		return "", w.stop("BAD_STATE_ROUTE", route)
	}

	leg := store.Interfaces.Get(w.r, routerbox.TransitLeg(w.r, attachment.Gateway, store.Subnets.Get(w.r, route.Subnet)))
	if leg == nil {
		return "", w.stop(TransitNotInZone, model.Hop{Kind: model.HopTransitAttachment, ID: attachment.ID, VPC: route.VPC, Header: route.Header})
	}
	return leg.ID, w.acl(w.subnetOf(leg), route.Header, false)
}

// attachmentHop returns the hop at the attachment that has a leg or a tunnel.
func attachmentHop(box *routerbox.Box, port string, h model.Header, egress bool) model.Hop {
	hop := model.Hop{Kind: model.HopTransitAttachment, Header: h, Egress: egress}
	if leg := box.Leg(port); leg != nil {
		hop.ID, hop.VPC, hop.Subnet = leg.Attachment, leg.VPC, leg.Subnet
	} else {
		hop.ID = box.Tunnel(port).Attachment
	}
	return hop
}

// crossTransit is the part of cross for a transit gateway. table is that of the port by which the packet has entered.
func (w *walker) crossTransit(box *routerbox.Box, from, table string, h model.Header) (to string, ok bool) {
	entry := attachmentHop(box, from, h, false)
	switch {
	case w.checkState && routerbox.WhyStopped(w.r, box.ID) != "":
		return "", w.stop("BAD_STATE", entry)
	case table == "":
		return "", w.stop(TransitHasNoTable, entry)
	}

	// A packet may cross a gateway again, as on its way through a VPC with firewalls, but not by the same port.
	here := model.Hop{Kind: model.HopTransitTable, ID: table, Header: h}
	if slices.Contains(w.entered, boxEntry{from, h}) {
		return "", w.stop(TransitLoop, entry)
	}
	w.entered = append(w.entered, boxEntry{from, h})
	w.hop(entry)

	route, found := box.Lookup(table, h.Destination)
	if !found || h.Destination.IsLinkLocalUnicast() {
		return "", w.stop(TransitHasNoRoute, here)
	}
	here.Route.Destination = route.Destination
	if to = w.chooseTarget(box, route.Targets); to == "" {
		return "", w.stop(TransitBlackhole, here)
	}

	if t := box.Tunnel(to); t != nil {
		here.Route.Target = t.Connection.ID
		if to == from {
			return "", w.stop(TransitLoop, here)
		}
		w.hop(here)
		return to, w.passTunnel(box, t, h, false)
	}

	here.Route.Target = box.Leg(to).VPC
	w.hop(here)
	exit := attachmentHop(box, to, h, true)
	if w.inVPC(exit.VPC, h.Source) {
		return "", w.stop(TransitRefusesSource, exit)
	}
	w.hop(exit)
	return to, true
}

// A boxEntry is a packet that has entered a transit gateway by a leg or a tunnel.
type boxEntry struct {
	port   string
	header model.Header
}

// knowsGroupsOf reports whether the rules of an interface can recognize the groups of a packet's sender. Across a transit
// gateway, the gateway must allow that, and the interface's subnet must route the sender's address to it.
func (w *walker) knowsGroupsOf(i, sender *model.Interface, address netip.Addr) bool {
	if sender.VPC == i.VPC {
		return true
	}
	for p := range store.PeeringsByVPC.All(w.r, i.VPC) {
		if p.State == model.PeeringActive && p.Other(i.VPC).VPC == sender.VPC {
			return true
		}
	}

	_, route := routeFor(w.r, w.subnetOf(i), address)
	return slices.Contains(routerbox.GatewaysSharingGroups(w.r, i.VPC, sender.VPC), route.Target)
}
