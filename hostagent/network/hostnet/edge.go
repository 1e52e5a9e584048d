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

// newSpeaker creates the BGP speaker, which announces the routes to this host's guests.
func newSpeaker(c *Config) *bgp.Speaker {
	return bgp.New(bgp.Config{
		Settings: c.BGP, RunDir: c.RunDir, RouterID: c.routerID, Changed: c.edgeChanged, Log: c.Log,
		Routes: func() ([]netip.Prefix, error) { return kernel.GuestRoutes(c.Prefix) },
	})
}

// edgeChanged makes the host report its status, because the result of Edge has changed.
func (c *Config) edgeChanged() {
	if c.StatusChanged != nil {
		c.StatusChanged()
	}
}

// routerID returns the BGP router ID: the source address that this host uses to reach an IPv4 peer. Without such a
// peer, it derives an ID in 10.0.0.0/8 from the host's ID.
func (c *Config) routerID() netip.Addr {
	for _, p := range c.BGP.Peers {
		if source := kernel.SourceFor(p.Address); source.Is4() {
			return source
		}
	}
	sum := sha256.Sum256([]byte(c.HostID))
	return netip.AddrFrom4([4]byte{10, sum[0], sum[1], sum[2]})
}

// Edge describes the host's connection to the networks outside the cloud.
func (n *Network) Edge() *agentpb.EdgeStatus {
	status := n.speaker.Status()
	out := &agentpb.EdgeStatus{BgpProblem: strings.ToValidUTF8(status.Problem, "?")}
	for _, s := range status.Sessions {
		out.Bgp = append(out.Bgp, &agentpb.BGPSession{Peer: s.Peer, As: s.AS, State: s.State, Error: strings.ToValidUTF8(s.Error, "?")})
	}
	cmp.Or(n.outside6.Load(), &outside6{}).report(out, n.cfg.Outside6)
	return out
}

// Edge describes a simulated host, which runs no BGP daemon.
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
