package hostnet

import (
	"cmp"
	"crypto/sha256"
	"net/netip"
	"strings"

	"github.com/micacloud/mica/hostagent/network/bgp"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/proto/agentpb"
)

// newSpeaker creates the BGP speaker, which tells the operator's routers which guest addresses are reached through this
// host.
func newSpeaker(c *Config) *bgp.Speaker {
	return bgp.New(bgp.Config{
		Settings: c.BGP, RunDir: c.RunDir, RouterID: c.routerID, Changed: c.edgeChanged, Log: c.Log,
		Routes: func() ([]netip.Prefix, error) { return kernel.GuestRoutes(c.Prefix) },
	})
}

// edgeChanged makes the host report its status, because the state of its BGP sessions or its outside IPv6 connectivity
// has changed.
func (c *Config) edgeChanged() {
	if c.StatusChanged != nil {
		c.StatusChanged()
	}
}

// routerID returns the IPv4 address that identifies this host in BGP: the source address that it uses to reach a router
// in c.BGP.Peers. If no router is reached over IPv4, it derives an ID in 10.0.0.0/8 from the host's ID.
func (c *Config) routerID() netip.Addr {
	for _, p := range c.BGP.Peers {
		if source := kernel.SourceFor(p.Address); source.Is4() {
			return source
		}
	}
	sum := sha256.Sum256([]byte(c.HostID))
	return netip.AddrFrom4([4]byte{10, sum[0], sum[1], sum[2]})
}

// Edge returns the status of the host's connection to the networks outside the cloud: its BGP sessions and its IPv6
// connectivity.
func (n *Network) Edge() *agentpb.EdgeStatus {
	status := n.speaker.Status()
	out := &agentpb.EdgeStatus{BgpProblem: strings.ToValidUTF8(status.Problem, "?")}
	for _, s := range status.Sessions {
		out.Bgp = append(out.Bgp, &agentpb.BGPSession{Peer: s.Peer, As: s.AS, State: s.State, Error: strings.ToValidUTF8(s.Error, "?")})
	}
	cmp.Or(n.outside6.Load(), &outside6{}).report(out, n.cfg.Outside6)
	return out
}

// Edge returns the status of a simulated host's connection to outside networks. Such a host runs no BGP daemon.
func (n *Simulated) Edge() *agentpb.EdgeStatus {
	out := &agentpb.EdgeStatus{}
	if len(n.cfg.BGP.Peers) > 0 {
		out.BgpProblem = "a simulated host has no BGP sessions"
	}
	var o outside6
	o.config, o.problem = n.cfg.Outside6.Resolve(simulatedUplink6)
	o.report(out, n.cfg.Outside6)
	return out
}
