package hostnet

import (
	"context"
	"encoding/json"
	"errors"
	"net/netip"
	"time"

	"github.com/micacloud/mica/hostagent/guest/migrate"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/kernel/conntrack"
	"github.com/micacloud/mica/proto/agentpb"
)

// Flows returns what takes a migrating guest's connections along.
func (n *Network) Flows() migrate.Flows { return flows{n.kernel, n.cfg.announced()} }

// flows carries the tracked connections of a guest's interfaces.
type flows struct {
	kernel *kernel.Kernel
	pool   netip.Prefix // of public addresses, where neighbours ask for them by ARP
}

// Dump implements migrate.Flows.
func (f flows) Dump(ctx context.Context, b *agentpb.Boot) ([]byte, error) {
	out := map[string][]conntrack.Carried{}
	for vpc, of := range addressesOf(b) {
		var err error
		if out[vpc], err = f.kernel.Flows(ctx, vpc, of, prefixesOf(b, vpc)...); err != nil {
			return nil, err
		}
	}
	return json.Marshal(out)
}

// Restore implements migrate.Flows.
func (f flows) Restore(ctx context.Context, b *agentpb.Boot, text []byte) error {
	var in map[string][]conntrack.Carried
	var errs []error
	if len(text) > 0 {
		errs = append(errs, json.Unmarshal(text, &in))
	}
	if f.pool.IsValid() {
		go announce(b, f.pool)
	}
	for vpc, of := range addressesOf(b) {
		errs = append(errs, f.kernel.Carry(ctx, vpc, of, in[vpc], prefixesOf(b, vpc)...))
	}
	return errors.Join(errs...)
}

// addressesOf returns a boot's addresses, private, public and IPv6, by VPC.
func addressesOf(b *agentpb.Boot) map[string][]netip.Addr {
	out := map[string][]netip.Addr{}
	for _, n := range b.Interfaces {
		all := append([]string{n.PrivateIp, n.PublicIp}, n.Ipv6Addresses...)
		for _, s := range n.Secondary {
			all = append(all, s.PrivateIp, s.PublicIp)
		}
		for _, text := range all {
			if a, err := netip.ParseAddr(text); err == nil {
				out[n.VpcId] = append(out[n.VpcId], a)
			}
		}
	}
	return out
}

// announcements are when addresses that have moved here are announced on the uplink: a
// router may not believe the first so soon after it heard from the other host.
var announcements = []time.Duration{0, 1200 * time.Millisecond, 2 * time.Second}

// announce tells the neighbours on the network that the pool is a range of that a boot's public
// addresses are here.
func announce(b *agentpb.Boot, pool netip.Prefix) {
	var public []netip.Addr
	for _, n := range b.Interfaces {
		if a, err := netip.ParseAddr(n.PublicIp); err == nil {
			public = append(public, a)
		}
	}
	for _, pause := range announcements {
		time.Sleep(pause)
		link, err := kernel.LinkOf(pool)
		if err != nil || len(public) == 0 || kernel.Announce(link, public) != nil {
			return // it is a courtesy: the neighbours ask again by themselves
		}
	}
}
