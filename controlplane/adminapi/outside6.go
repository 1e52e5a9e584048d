package adminapi

import (
	"encoding/binary"
	"fmt"
	"net/http"
	"net/netip"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
)

// outsideIPv6 answers GET /v1/instances/{id}/outside-ipv6.
func (a *API) outsideIPv6(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	i, err := find(v, r.PathValue("id"))
	if err != nil {
		return nil, err
	}
	return append([]OutsideAddress{}, outsideAddresses(v, i)...), nil
}

// outsideAddresses returns an instance's present addresses on its host's LAN. Routed addresses are not translated, so they are not listed.
func outsideAddresses(r store.Reader, i *model.Instance) (out []OutsideAddress) {
	for _, id := range i.Interfaces {
		n := store.Interfaces.Get(r, id)
		if n == nil || len(n.IPv6) == 0 || !hasIPv6Gateway(r, n) {
			continue
		}
		h := store.Hosts.Get(r, hostOf(r, n))
		if b := store.Boots.Get(r, model.BootID(i.ID, i.Epoch)); h == nil || b == nil || b.Phase >= model.PhaseEnded {
			return nil
		}
		for _, a := range n.IPv6 {
			if outside := h.Edge.IPv6.Outside(a); outside.IsValid() && outside != a.IP {
				out = append(out, OutsideAddress{Inside: a.IP, Outside: outside})
			}
		}
	}
	return out
}

// hasIPv6Gateway reports whether an interface's subnet has an IPv6 route to an internet gateway or an egress-only gateway.
func hasIPv6Gateway(r store.Reader, n *model.Interface) bool {
	var t *model.RouteTable
	for table := range store.RouteTablesByVPC.All(r, n.VPC) {
		if table.Subnets[n.Subnet] != "" || (table.Main && t == nil) {
			t = table
		}
	}
	return t != nil && n.LAN == "" && slices.ContainsFunc(t.Routes, func(route model.Route) bool {
		list := store.PrefixLists.Get(r, route.PrefixList)
		return (route.IPv6Only() || (list != nil && list.IPv6)) && (ids.Valid(ids.InternetGateway, route.Target) || ids.Valid(ids.EgressOnly, route.Target))
	})
}

// gatewayOf returns the internet gateway through which outside addresses reach an instance or an interface.
func gatewayOf(r store.Reader, id string) (string, error) {
	vpc := ""
	if i := store.Instances.Get(r, id); i != nil {
		vpc = i.VPCID
	} else if n := store.Interfaces.Get(r, id); n != nil {
		vpc = n.VPC
	} else {
		return "", apierr.New("InvalidParameterValue", "if FROM is an IP address, TO must be an instance, a network interface or a public address of one")
	}
	for g := range store.InternetGatewaysByVPC.All(r, vpc) {
		return g.ID, nil
	}
	return "", apierr.New("InvalidParameterValue", "no outside address can reach %s, because %s has no internet gateway", id, vpc)
}

// codeNoOutside is the obstacle of a host that has no way to the outside for IPv6. EC2 has no such code.
const codeNoOutside = "HOST_HAS_NO_IPV6_OUTSIDE"

// outsideWalk adds what hosts do with IPv6 at a VPC's gateways to what the VPCs' configuration says.
type outsideWalk struct {
	r     store.Reader
	notes []string
}

// walkOutside is reach.Walk, extended by the hosts' external IPv6 connectivity. The notes are for people.
func walkOutside(r store.Reader, q reach.Query) (model.Reachability, []string) {
	w := &outsideWalk{r: r}
	q.PrivateOutside, q.CheckState = true, true
	if n, inside := w.owner(q.Header.Destination); n != nil && store.InternetGateways.Get(r, q.Source) != nil {
		q.Destination, q.Header.Destination = n.ID, inside
	}
	got := reach.Walk(r, q)
	gate := slices.IndexFunc(got.Forward, func(h model.Hop) bool {
		return (h.Kind == model.HopInternet || h.Kind == model.HopEgressOnly) && h.Header.Destination.Is6()
	})
	switch {
	case gate < 0:
	case gate == 0:
		if !w.cross(got.Forward[0].Header.Destination, inbound).IsValid() {
			got = blocked(got.Forward[:1])
		}
	default:
		got = w.leave(q, got, gate)
	}
	return got, w.notes
}

// leave continues a walk from the gateway through which it leaves its VPC.
func (w *outsideWalk) leave(q reach.Query, got model.Reachability, gate int) model.Reachability {
	header := got.Forward[gate].Header
	if header.Source = w.cross(header.Source, outbound); !header.Source.IsValid() {
		return blocked(got.Forward[:gate+1])
	}
	n, inside := w.owner(header.Destination)
	if n == nil {
		w.noteMember(header.Destination)
		return got
	}
	outside := w.cross(inside, inbound)
	if !outside.IsValid() {
		return blocked(got.Forward[:gate+1])
	}
	if outside != header.Destination && q.Destination == "" {
		w.notes = append(w.notes, fmt.Sprintf("Through a gateway, %s is reachable only at %s.", n.ID, outside))
		return blocked(got.Forward[:gate+1])
	}
	// The two VPCs see different addresses, so each VPC is evaluated separately.
	there := header
	there.Source, there.Destination = got.Forward[gate].Header.Source, outside
	first := reach.Walk(w.r, reach.Query{Source: q.Source, Header: there, PrivateOutside: true, CheckState: true})
	if !first.Found {
		return first
	}
	gateway, err := gatewayOf(w.r, n.ID)
	if err != nil {
		first.Found, first.Return, first.Obstacles = false, nil, []model.Obstacle{{Code: "NO_POSSIBLE_DESTINATION", Hop: got.Forward[gate]}}
		return first
	}
	header.Destination = inside
	second := reach.Walk(w.r, reach.Query{Source: gateway, Destination: n.ID, Header: header, PrivateOutside: true, CheckState: true})
	second.Forward = slices.Concat(first.Forward, second.Forward)
	if second.Found {
		second.Return = slices.Concat(second.Return, first.Return)
	}
	return second
}

// blocked is a walk that ends at the last of its hops, a gateway.
func blocked(hops []model.Hop) model.Reachability {
	last := len(hops) - 1
	return model.Reachability{Forward: hops[:last], Obstacles: []model.Obstacle{{Code: codeNoOutside, Hop: hops[last]}}}
}

// direction says which way a new connection crosses a gateway.
type direction bool

const outbound, inbound direction = false, true

// cross returns the address under which an interface's address appears outside, or the zero Addr if it does not.
// An interface that is on no host is judged only by its VPC.
func (w *outsideWalk) cross(inside netip.Addr, way direction) netip.Addr {
	n := store.InterfaceWithIPv6(w.r, inside)
	if n == nil {
		return inside
	}
	h := store.Hosts.Get(w.r, hostOf(w.r, n))
	if h == nil || (h.Edge.IPv6.Mode == model.IPv6OutsideRouted && h.Edge.IPv6.Problem == "") {
		return inside
	}
	note := func(format string, args ...any) { w.notes = append(w.notes, fmt.Sprintf(format, args...)) }
	i := slices.IndexFunc(n.IPv6, func(a model.IPv6Address) bool { return a.IP == inside })
	switch edge := h.Edge.IPv6; {
	case edge.Problem != "":
		note("Host %s has no way to the outside for IPv6: %s.", h.Name, edge.Problem)
	case !edge.LANPrefix.IsValid():
		note("Host %s has no way to the outside for IPv6: its setting ipv6-outside is off.", h.Name)
	case i < 0 && way == inbound:
		note("Host %s translates addresses into its LAN's prefix, so the delegated prefixes of %s accept no connections from outside.", h.Name, n.ID)
	case len(n.IPv6) == 0:
		note("On the LAN of host %s, a delegated prefix leaves under its interface's first IPv6 address, but %s has none.", h.Name, n.ID)
	default:
		outside := edge.Outside(n.IPv6[max(i, 0)]) // a delegated prefix shares the first address
		note("Outside its VPC, %s appears as %s, in the present prefix of host %s.", inside, outside, h.Name)
		return outside
	}
	return netip.Addr{}
}

// owner returns the interface that has an IPv6 address, inside its VPC or outside, and the inside address.
func (w *outsideWalk) owner(a netip.Addr) (*model.Interface, netip.Addr) {
	if !a.Is6() {
		return nil, a
	}
	if n := store.InterfaceWithIPv6(w.r, a); n != nil {
		return n, a
	}
	n := store.InterfacesByIPv6LANID.First(w.r, strconv.FormatUint(binary.BigEndian.Uint64(a.AsSlice()[8:]), 16))
	if n == nil {
		return nil, a
	}
	if h := store.Hosts.Get(w.r, hostOf(w.r, n)); h != nil {
		for _, own := range n.IPv6 {
			if h.Edge.IPv6.Outside(own) == a {
				return n, own.IP
			}
		}
	}
	return nil, a
}

func (w *outsideWalk) noteMember(a netip.Addr) {
	for s := range store.Servers.List(w.r) {
		if slices.Contains(s.IPv6, a) {
			w.notes = append(w.notes, fmt.Sprintf("%s belongs to server %s. Guests reach a server's machine only with guest-reach.", a, s.Name))
		}
	}
	for h := range store.Hosts.List(w.r) {
		if slices.Contains(h.Edge.IPv6.Addresses, a) {
			w.notes = append(w.notes, fmt.Sprintf("%s belongs to host %s. Guests never reach their own host, and other hosts only with guest-reach.", a, h.Name))
		}
	}
}
