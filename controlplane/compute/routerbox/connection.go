package routerbox

import (
	"cmp"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/vpnconfig"
	"github.com/micacloud/mica/internal/base/ptr"
)

// TunnelID returns the ID of a connection's tunnel with the index 0 or 1.
func TunnelID(connection string, index int) string { return fmt.Sprintf("%s-%d", connection, index+1) }

// whyIdle says why no host is asked to run a tunnel, or returns "".
func whyIdle(c *model.VPNConnection, index int) string {
	switch {
	// Both tunnels run on one host, so a second one would add nothing but another key to manage.
	case c.WireGuard && index > 0:
		return "A WireGuard connection uses only its first tunnel."
	case c.WireGuard && c.Tags[vpnconfig.TagPeerKey] == "":
		return "The peer's public key is missing. Set the tag " + vpnconfig.TagPeerKey + "."
	case store.Closed(c.PreSharedKey(index)) || store.Closed(c.PrivateKey):
		return "The server cannot decrypt the tunnel's keys, because its key file lacks a key."
	}
	return ""
}

// TunnelsOf returns the tunnels of a connection that should run, without their announcements. table routes their packets.
func TunnelsOf(r store.Reader, c *model.VPNConnection, table string) (tunnels []Tunnel) {
	peer := store.CustomerGateways.Get(r, c.CustomerGateway)
	for index := range c.Tunnels {
		if peer != nil && whyIdle(c, index) == "" {
			t := Tunnel{ID: TunnelID(c.ID, index), Connection: c, Index: index, Peer: peer, Table: table, Sources: SiteNetworks(r, c)}
			tunnels = append(tunnels, t)
		}
	}
	return tunnels
}

// SiteNetworks returns the destinations of the static routes to a connection, and of the routes that either tunnel has learned.
func SiteNetworks(r store.Reader, c *model.VPNConnection) []netip.Prefix {
	blocks := transitNetworks(r, c)
	for _, route := range RoutesTo([]*model.VPNConnection{c}) {
		blocks = append(blocks, route.Destination)
	}

	slices.SortFunc(blocks, netip.Prefix.Compare)
	return slices.Compact(blocks)
}

// RoutesTo returns the routes to the sites of some connections, sorted by destination. As on EC2, a static route is
// better than one from BGP, and a shorter path is better than a longer one.
func RoutesTo(connections []*model.VPNConnection) (routes []Route) {
	type offer struct {
		tunnel     string // empty if it is idle
		pathLength int    // -1 for a static route
	}

	offers := map[netip.Prefix][]offer{}
	for _, c := range connections {
		for index := range c.Tunnels {
			tunnel := ""
			if whyIdle(c, index) == "" {
				tunnel = TunnelID(c.ID, index)
			}

			for _, block := range c.Routes {
				offers[block] = append(offers[block], offer{tunnel, -1})
			}
			for _, learned := range c.StatusOf(index).Learned {
				offers[learned.Destination] = append(offers[learned.Destination], offer{tunnel, learned.PathLength})
			}
		}
	}

	for _, block := range slices.SortedFunc(maps.Keys(offers), netip.Prefix.Compare) {
		slices.SortStableFunc(offers[block], func(a, b offer) int { return cmp.Compare(a.pathLength, b.pathLength) })

		route := Route{Destination: block}
		for _, o := range offers[block] {
			if o.tunnel != "" {
				route.Targets = append(route.Targets, o.tunnel)
			}
		}
		routes = append(routes, route)
	}
	return routes
}

// unroutable are the ranges that have a special meaning on every host.
var unroutable = []netip.Prefix{
	netip.MustParsePrefix("0.0.0.0/8"),
	netip.MustParsePrefix("127.0.0.0/8"),
	netip.MustParsePrefix("169.254.0.0/16"),
	netip.MustParsePrefix("224.0.0.0/3"),
}

// IsRoutable reports whether a block can be a network of another site.
func IsRoutable(block netip.Prefix) bool {
	_, special := Enclosing(unroutable, block)
	return block.Addr().Is4() && block == block.Masked() && !special
}

// PeerPort returns the UDP port of a WireGuard connection's other end. The API has validated the tag.
func PeerPort(c *model.VPNConnection) int {
	port, _ := strconv.Atoi(c.Tags[vpnconfig.TagPeerPort])
	return cmp.Or(port, vpnconfig.WireGuardPort)
}

// WithDefaults returns a tunnel's options with EC2's default in each field that is not set. Its lists are in the order in
// which Mica prefers their values.
func WithDefaults(o model.IPsecOptions) model.IPsecOptions {
	phase := func(p model.IPsecPhase, groups []int, lifetime int) model.IPsecPhase {
		return model.IPsecPhase{
			Encryption: chosen(vpnconfig.Encryption, p.Encryption),
			Integrity:  chosen(vpnconfig.Integrity, p.Integrity),
			DHGroups:   chosen(groups, p.DHGroups),
			Lifetime:   cmp.Or(p.Lifetime, lifetime),
		}
	}

	return model.IPsecOptions{
		IKEVersions:   chosen([]string{"ikev2", "ikev1"}, o.IKEVersions),
		Phase1:        phase(o.Phase1, vpnconfig.Phase1DHGroups, 28800),
		Phase2:        phase(o.Phase2, vpnconfig.Phase2DHGroups, 3600),
		RekeyMargin:   cmp.Or(o.RekeyMargin, 270),
		RekeyFuzz:     new(ptr.Or(o.RekeyFuzz, 100)),
		ReplayWindow:  cmp.Or(o.ReplayWindow, 1024),
		DPDTimeout:    cmp.Or(o.DPDTimeout, 30),
		DPDAction:     cmp.Or(o.DPDAction, "clear"),
		StartupAction: cmp.Or(o.StartupAction, "add"),
	}
}

// chosen returns the values of all that are in a choice. An empty choice selects all.
func chosen[T comparable](all, choice []T) []T {
	return slices.DeleteFunc(slices.Clone(all), func(v T) bool { return len(choice) > 0 && !slices.Contains(choice, v) })
}
