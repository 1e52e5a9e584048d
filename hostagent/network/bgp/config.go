package bgp

import (
	"fmt"
	"maps"
	"math"
	"net/netip"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// configuration holds the contents of BIRD's configuration file.
type configuration struct {
	Settings
	routerID netip.Addr              // identifies this host to the routers
	secret   string                  // the TCP MD5 password, or empty
	routes   map[netip.Prefix]uint32 // each announced prefix and its MED, a rank in which lower is preferred
}

// medAt returns the multi-exit discriminator (MED) of a route that this host first announces at time t. Routers prefer
// the lowest MED, and a later t gives a lower MED. So when an address moves, its new host wins even if the old host's
// agent is dead and cannot withdraw the route.
func medAt(t time.Time) uint32 {
	return uint32(math.MaxUint32 - min(max(t.Unix(), 1), math.MaxUint32))
}

// setRoutes replaces the routes. Routes that were already announced keep their MED.
func (c *configuration) setRoutes(routes []netip.Prefix, now time.Time) {
	before := c.routes
	c.routes = make(map[netip.Prefix]uint32, len(routes))
	for _, p := range routes {
		med, known := before[p]
		if !known {
			med = medAt(now)
		}
		c.routes[p] = med
	}
}

// text renders BIRD's configuration file. The file omits BIRD's "protocol kernel", so BIRD never reads or changes the
// host's routing table.
func (c *configuration) text() string {
	var b strings.Builder
	b.WriteString("# Mica writes this file from its bgp-* settings and overwrites every change.\n")
	fmt.Fprintf(&b, "router id %s;\n", c.routerID)
	b.WriteString("log syslog name \"mica-bird\" { remote, warning, error, auth, fatal, bug };\n")
	b.WriteString("protocol device {}\n")

	// The assignment is needed: BIRD sends a MED to routers in other autonomous systems only if a filter has set it.
	b.WriteString("filter announce { bgp_med = bgp_med; accept; }\n")

	// The routes exist only to be announced, so they need no next hop and are declared "unreachable".
	routes := slices.SortedFunc(maps.Keys(c.routes), netip.Prefix.Compare)
	for _, family := range []string{"ipv4", "ipv6"} {
		fmt.Fprintf(&b, "protocol static guests_%s {\n\t%[1]s;\n", family)
		for _, p := range routes {
			if familyOf(p.Addr()) == family {
				fmt.Fprintf(&b, "\troute %s unreachable { bgp_med = %d; };\n", p, c.routes[p])
			}
		}
		b.WriteString("}\n")
	}

	for _, p := range c.Peers {
		c.writePeer(&b, p)
	}
	return b.String()
}

// nonAlphanumeric matches the characters that must be replaced when an address becomes part of a name in BIRD's
// configuration.
var nonAlphanumeric = regexp.MustCompile(`[^A-Za-z0-9]`)

// writePeer writes the configuration of the BGP session with the router p. The session is named after the router's
// address, so that adding or removing other routers does not restart it.
func (c *configuration) writePeer(b *strings.Builder, p Peer) {
	fmt.Fprintf(b, "protocol bgp peer_%s {\n", nonAlphanumeric.ReplaceAllString(p.Address.String(), "_"))
	fmt.Fprintf(b, "\tlocal port %d as %d;\n\tneighbor %s as %d;\n", c.Port, c.AS, p.Address.WithZone(""), p.AS)
	if zone := p.Address.Zone(); zone != "" {
		fmt.Fprintf(b, "\tinterface \"%s\";\n\tdirect;\n", zone)
	} else if c.Multihop {
		b.WriteString("\tmultihop;\n")
	}
	if c.secret != "" {
		fmt.Fprintf(b, "\tpassword \"%s\";\n", c.secret)
	}

	// Shorten BIRD's timers. With the defaults, routers would keep a dead host's routes for four minutes, and BIRD
	// would wait up to five minutes before reconnecting.
	b.WriteString("\thold time 30;\n\tconnect delay time 1;\n\tconnect retry time 5;\n\terror wait time 1, 30;\n")
	fmt.Fprintf(b, "\t%s { import none; export filter announce; next hop self; };\n}\n", familyOf(p.Address))
}

// familyOf returns BIRD's name for the IP version of a.
func familyOf(a netip.Addr) string {
	if a.Is4() {
		return "ipv4"
	}
	return "ipv6"
}

// These patterns match the lines of the configuration file that a restarted agent reads back.
var (
	routerIDLine = regexp.MustCompile(`(?m)^router id (\S+);$`)
	passwordLine = regexp.MustCompile(`(?m)^\tpassword "(.*)";$`)
	routeLine    = regexp.MustCompile(`(?m)^\troute (\S+) unreachable \{ bgp_med = (\d+); \};$`)
)

// recoverConfiguration reads the router ID, password and routes from the file that an earlier agent wrote, and combines
// them with the current settings. The text may be empty.
func recoverConfiguration(text string, s Settings) *configuration {
	c := &configuration{Settings: s, routes: map[netip.Prefix]uint32{}}
	if m := routerIDLine.FindStringSubmatch(text); m != nil {
		c.routerID, _ = netip.ParseAddr(m[1]) // the Speaker replaces an invalid ID before it writes the file
	}
	if m := passwordLine.FindStringSubmatch(text); m != nil {
		c.secret = m[1]
	}

	for _, m := range routeLine.FindAllStringSubmatch(text, -1) {
		p, err := netip.ParsePrefix(m[1])
		if med, medErr := strconv.ParseUint(m[2], 10, 32); err == nil && medErr == nil {
			c.routes[p] = uint32(med)
		}
	}
	return c
}
