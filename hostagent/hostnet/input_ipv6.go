package hostnet

import (
	"net/netip"
	"strings"

	"github.com/micacloud/mica/netplane/plan"
)

// addrs parses a list of addresses.
func (r *reader) addrs(what string, list []string) (out []netip.Addr) {
	for _, s := range list {
		out = append(out, r.addr(what, s))
	}
	return out
}

// prefixes parses a list of CIDR blocks.
func (r *reader) prefixes(what string, list []string) (out []netip.Prefix) {
	for _, s := range list {
		out = append(out, r.prefix(what, s))
	}
	return out
}

// addMember adds an address or a delegated prefix to a security group.
func (r *reader) addMember(g *plan.Group, s string) {
	if strings.Contains(s, "/") {
		g.Prefixes6 = append(g.Prefixes6, r.prefix(g.ID, s))
	} else {
		g.Members = append(g.Members, r.addr(g.ID, s))
	}
}
