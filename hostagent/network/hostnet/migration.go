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

// Flows returns an object that moves a migrating guest's open connections to another host. Security groups let a packet
// of an open connection pass only if the kernel's connection tracking table has an entry for it, so the new host needs
// those entries.
func (n *Network) Flows() migrate.Flows { return flows{n.kernel, n.cfg.lanPool()} }

// flows dumps and restores the kernel's connection tracking entries for a guest's interfaces.
type flows struct {
	kernel *kernel.Kernel
	pool   netip.Prefix // the cloud's range of public addresses if it is part of the host's LAN; else the zero value
}

// Dump returns a guest's connection tracking entries as JSON, by VPC.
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

// Restore adds the entries from Dump to this host's kernel. It also tells the LAN that the guest's public addresses are
// now here.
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

// announceDelays are the pauses before each announcement to the LAN that an address has moved to this host. There are
// several, because a router may ignore the first if it has just heard from the address's previous host.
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

// announce broadcasts unrequested (gratuitous) ARP messages for a guest's public addresses, so that the LAN sends their
// traffic to this host. pool is the cloud's range of public addresses, and selects the LAN.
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
