package adminapi

import (
	"maps"
	"net/http"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/compute/tunnels"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Path is a trace from a source to a destination, with the details that identify its hops on hosts.
type Path struct {
	Query  reach.Query
	Result model.Reachability
	// Interfaces are those that the walk meets, by id, and the hosts that they are on.
	Interfaces map[string]*model.Interface
	Hosts      map[string]string
	// NAT are the interfaces of NAT gateways and of a Client VPN endpoint, by their owners' ids.
	NAT map[string]string
	// Gateways has the gateway whose router box handles a hop, by the ID of a gateway, its route table or a VPN connection.
	Gateways map[string]string `json:",omitempty"`
	// Encryption is the state of the tunnels between hosts, if the path crosses one.
	Encryption string `json:",omitempty"`
	// Mirrors are the mirror sessions of the path's interfaces.
	Mirrors []*model.MirrorSession `json:",omitempty"`
	// Balanced is set if the walk ends at a network load balancer or a PrivateLink endpoint.
	Balanced *Balanced `json:",omitempty"`
	// Notes say what hosts do at the gateways, for people.
	Notes []string `json:",omitempty"`
	// Live is what a kernel did, if a probe was sent.
	Live *Live `json:",omitempty"`
}

// path answers GET /v1/path?from=A&to=B&protocol=tcp&port=443. A and B are instances by id
// or Name, network interfaces, internet gateways or VPN connections; either may be an address too, and B a DNS name.
// With ipv6=true, the path is that of IPv6.
func (a *API) path(r *http.Request) (any, error) {
	_, out, err := a.walk(r)
	return out, err
}

func (a *API) walk(r *http.Request) (store.View, *Path, error) {
	v, err := a.read(r)
	if err != nil {
		return v, nil, err
	}
	q, err := pathQuery(v, r)
	if err != nil {
		return v, nil, err
	}
	out := &Path{Query: q, Interfaces: map[string]*model.Interface{}, Hosts: map[string]string{}, NAT: map[string]string{}}
	out.Result, out.Notes = walkOutside(v, q)
	for _, end := range []string{q.Source, q.Destination} {
		if (q.Header.Source.Is4() || q.Header.Destination.Is4()) && reach.ImpliesIPv6(v, reach.Query{Source: end}) {
			out.Notes = append(out.Notes, end+" is in an IPv6-only subnet, so it cannot exchange packets with an IPv4 address. Mica has no NAT64.")
		}
	}
	if r.URL.Query().Get("port") != "" && q.Header.Protocol == "icmp" {
		out.Notes = append(out.Notes, "ICMP has no ports, so --port is ignored. The path is that of an echo request.")
	}
	if down := downInstance(v, out.Result); down != "" {
		out.Notes = append(out.Notes, "The path is blocked because "+down+".")
	}
	out.noteRouters(v)
	out.notePrivateDestination()
	out.Balanced = balanced(v, out.Result)
	hops := append(append([]model.Hop{}, out.Result.Forward...), out.Result.Return...)
	for _, o := range out.Result.Obstacles {
		hops = append(hops, o.Hop)
	}
	if n := lifecycle.VPNServer(v, q.Source); n != nil {
		out.NAT[q.Source], out.Hosts[q.Source] = n.Interface, n.Host
	}
	for _, h := range hops {
		if g := store.NATGateways.Get(v, h.ID); g != nil {
			out.NAT[h.ID] = g.Interface
		}
		i := store.Interfaces.Get(v, h.ID)
		if h.Kind != model.HopInterface || i == nil {
			continue
		}
		out.Interfaces[i.ID] = i
		out.Hosts[i.ID] = hostOf(v, i)
	}
	out.addTunnelsAndMirrors(v)
	out.addBGPNotes(v)
	out.addGateways(v, hops)
	out.noteTransitObstacles()
	return v, out, nil
}

// notePrivateDestination explains a path that leaves for a private IPv4 address. Only the host knows which networks it permits.
func (p *Path) notePrivateDestination() {
	to, hops := p.Query.Header.Destination, p.Result.Forward
	if p.Result.Found && to.Is4() && to.IsPrivate() && hops[len(hops)-1].Kind == model.HopInternet {
		p.Notes = append(p.Notes, "The packet leaves through the internet gateway, so it reaches no private address of a VPC. "+
			"The host blocks the cluster's machines and all networks but those of its default route, unless --guest-reach lists them. "+
			"That was not checked.")
	}
}

// hostOf returns the host that an interface is currently on, or "".
func hostOf(v store.Reader, i *model.Interface) string {
	for g := range store.NATGatewaysByInterface.All(v, i.ID) {
		return g.Host
	}
	for n := range store.ClientVPNNodesByInterface.All(v, i.ID) {
		return n.Host
	}
	if instance := store.Instances.Get(v, i.Instance); i.Instance != "" && instance != nil {
		if b := lifecycle.Boot(v, instance); b != nil && b.Phase < model.PhaseEnded {
			return b.Host
		}
	}
	return ""
}

func pathQuery(v store.Reader, r *http.Request) (q reach.Query, err error) {
	in := r.URL.Query()
	if address, err := netip.ParseAddr(in.Get("from")); err == nil {
		q.Header.Source = address.Unmap().WithZone("")
	} else if strings.HasPrefix(in.Get("from"), "cvpn-endpoint-") { // such an endpoint can only be a source
		q.Source = in.Get("from")
	} else if q.Source, err = pathEnd(v, in.Get("from")); err != nil {
		return q, err
	}
	to := in.Get("to")
	q.IPv6 = in.Get("ipv6") == "true"
	if address, err := netip.ParseAddr(to); err == nil {
		if q.Header.Destination = address.Unmap().WithZone(""); q.IPv6 && q.Header.Destination.Is4() {
			return q, apierr.New("InvalidParameterCombination", "%s is not an IPv6 address: remove --ipv6", address)
		}
	} else if q.Destination, err = pathEnd(v, to); apierr.Is(err, "InvalidInstanceID.NotFound") && strings.Contains(to, ".") {
		if q.Header.Destination, err = pathAddress(v, q.Source, to, q.IPv6 || reach.ImpliesIPv6(v, q)); err != nil {
			return q, err
		}
	} else if err != nil {
		return q, err
	}
	if n := store.InterfaceWithIPv6(v, q.Header.Source); q.Header.Source.Is6() && n != nil { // such addresses are unique in the cluster
		q.Source = n.ID
	} else if q.Header.Source.IsValid() {
		if n, _ := (&outsideWalk{r: v}).owner(q.Header.Destination); n != nil {
			q.Destination = n.ID
		} else if n := store.InterfacesByPublic.First(v, q.Header.Destination.String()); q.Header.Destination.Is4() && n != nil {
			q.Destination = n.ID
		}
		if q.Source, err = entryOf(v, q); err != nil {
			return q, err
		}
	}
	q.IPv6 = q.IPv6 || reach.ImpliesIPv6(v, q)
	switch p := in.Get("protocol"); p {
	case "tcp", "udp":
		q.Header.Protocol = p
	case "icmp": // an echo request
		q.Header.Protocol, q.Header.ToPort = p, 8
	default:
		return q, apierr.New("InvalidParameterValue", "invalid protocol %q: expected tcp, udp or icmp", p)
	}
	if port := in.Get("port"); port != "" && q.Header.Protocol != "icmp" {
		n, err := strconv.ParseUint(port, 10, 16)
		if err != nil || n == 0 {
			return q, apierr.New("InvalidParameterValue", "invalid port %q: expected a number from 1 to 65535", port)
		}
		q.Header.ToPort = int(n)
	}
	return q, nil
}

// pathEnd resolves the source or destination of a path to its ID.
func pathEnd(v store.Reader, name string) (string, error) {
	if strings.HasPrefix(name, "eni-") || strings.HasPrefix(name, "igw-") || strings.HasPrefix(name, "vpn-") {
		return name, nil
	}
	i, err := find(v, name)
	if err != nil {
		return "", err
	}
	return i.ID, nil
}

func (p *Path) addTunnelsAndMirrors(r store.Reader) {
	hosts := map[string]bool{}
	for _, id := range slices.Sorted(maps.Keys(p.Hosts)) {
		hosts[p.Hosts[id]] = true
		p.Mirrors = slices.AppendSeq(p.Mirrors, store.MirrorSessionsByInterface.All(r, id))
	}
	delete(hosts, "")
	if len(hosts) > 1 {
		p.Encryption = encryptionState(tunnels.Settings(r))
	}
}
