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

// Flows returns the means to move a migrating guest's tracked connections to another host. Security groups are
// stateful, so the new host needs the kernel's connection tracking entries to keep those connections open.
func (n *Network) Flows() migrate.Flows { return flows{n.kernel, n.cfg.lanPool()} }

// flows dumps and restores the tracked connections of a guest's interfaces.
type flows struct {
	kernel *kernel.Kernel
	pool   netip.Prefix // the public pool if it is on the host's LAN, and otherwise invalid
}

// Dump implements migrate.Flows.
func (f flows) Dump(ctx context.Context, b *agentpb.Boot) ([]byte, error) {
	out := map[string][]conntrack.MigratedFlow{}
	for vpc, of := range addressesOf(b) {
		var err error
		if out[vpc], err = f.kernel.ExportFlows(ctx, vpc, of, prefixesOf(b, vpc)...); err != nil {
			return nil, err
		}
	}
	return json.Marshal(out)
}

// Restore implements migrate.Flows.
func (f flows) Restore(ctx context.Context, b *agentpb.Boot, text []byte) error {
	var in map[string][]conntrack.MigratedFlow
	var errs []error
	if len(text) > 0 {
		errs = append(errs, json.Unmarshal(text, &in))
	}

	if f.pool.IsValid() {
		go announce(b, f.pool)
	}
	for vpc, of := range addressesOf(b) {
		errs = append(errs, f.kernel.ImportFlows(ctx, vpc, of, in[vpc], prefixesOf(b, vpc)...))
	}
	return errors.Join(errs...)
}

// addressesOf returns a guest's private, public and IPv6 addresses, by VPC.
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

// announceDelays are the pauses before each announcement of an address that has moved here. A router may ignore the
// first announcement if it has just heard from the previous host.
var announceDelays = []time.Duration{0, 1200 * time.Millisecond, 2 * time.Second}

// publicAddressesOf returns all public addresses of a guest, including those of its secondary private addresses.
func publicAddressesOf(b *agentpb.Boot) (public []netip.Addr) {
	add := func(text string) {
		if a, err := netip.ParseAddr(text); err == nil {
			public = append(public, a)
		}
	}

	for _, n := range b.Interfaces {
		add(n.PublicIp)
		for _, secondary := range n.Secondary {
			add(secondary.PublicIp)
		}
	}
	return public
}

// announce sends gratuitous ARP on the LAN that contains the pool, so that neighbors send a guest's public traffic to
// this host.
func announce(b *agentpb.Boot, pool netip.Prefix) {
	public := publicAddressesOf(b)
	for _, pause := range announceDelays {
		time.Sleep(pause)
		link, err := kernel.LinkOf(pool)
		if err != nil || len(public) == 0 || kernel.Announce(link, public) != nil {
			return // this is only an optimization: neighbors eventually repeat their ARP requests
		}
	}
}
