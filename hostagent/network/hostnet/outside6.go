package hostnet

import (
	"errors"
	"fmt"
	"net/netip"
	"reflect"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// Outside6Settings are the operator's settings for IPv6 traffic between guests and networks outside the cloud.
type Outside6Settings struct {
	Mode plan.Mode6   // whether and how guests reach outside networks over IPv6
	Pool netip.Prefix // the range from which VPCs get their IPv6 blocks; the zero value if there is none
	// PrivateLAN lets guests use addresses from the host's LAN (plan.Mode6LAN) even if the LAN has only unique local
	// addresses, which the internet does not route.
	PrivateLAN bool
}

// outside6 is the host's current IPv6 connectivity to networks outside the cloud.
type outside6 struct {
	config    plan.Outside6 // without the details of guests, which addGuests6 adds for each plan
	problem   error         // why no IPv6 packet can leave the host; nil if packets can
	addresses []netip.Addr  // the host's own IPv6 addresses
}

// Resolve returns the IPv6 configuration that results from the settings and from up, the host's connection to its LAN.
// The error says why no IPv6 packet can leave the host.
func (s Outside6Settings) Resolve(up kernel.Uplink6) (plan.Outside6, error) {
	way := plan.Outside6{Mode: s.Mode, Pool: s.Pool, Uplinks: up.Devices}
	switch {
	case s.Mode != plan.Mode6LAN:
	case !up.Prefix.IsValid():
		return way, errors.New("the host's uplink has no IPv6 address in a /64")
	case up.Prefix.Addr().IsPrivate() && !s.PrivateLAN:
		return way, fmt.Errorf("the host's uplink has only the unique local prefix %s; set ipv6-outside to lan to use it", up.Prefix)
	default:
		way.LANPrefix, way.LANLink = up.Prefix, up.PrefixLink
	}
	return way, nil
}

// refreshOutside6 reads the host's IPv6 addresses and routes, and stores and returns the resulting configuration.
// uplinks are the devices through which IPv4 leaves the host. If reading fails, the previous configuration stays in
// use.
func (n *Network) refreshOutside6(uplinks []string) plan.Outside6 {
	was := n.outside6.Load()
	var now outside6
	up, err := kernel.Uplinks6(uplinks)
	switch {
	case err == nil:
		now.config, now.problem = n.cfg.Outside6.Resolve(up)
		now.addresses = up.Addresses
	case was != nil && !errors.Is(err, kernel.ErrNoIPv6):
		n.cfg.Log.Warn("cannot read the host's IPv6 configuration", "err", err)
		return was.config
	default:
		now.problem = err
	}

	n.outside6.Store(&now)
	if was != nil && was.config.LANPrefix != now.config.LANPrefix {
		n.cfg.Log.Info("the LAN's IPv6 prefix has changed", "from", was.config.LANPrefix, "to", now.config.LANPrefix)
	}
	if !reflect.DeepEqual(was, &now) {
		n.cfg.edgeChanged()
	}
	return now.config
}

// report fills in the IPv6 fields of s, the status of the host's connection to outside networks.
func (o *outside6) report(s *agentpb.EdgeStatus, settings Outside6Settings) {
	s.Ipv6Mode = string(settings.Mode)
	if o.config.LANPrefix.IsValid() {
		s.Ipv6LanPrefix = o.config.LANPrefix.String()
	}
	if o.problem != nil && settings.Mode != plan.Mode6Off {
		s.Ipv6Problem = o.problem.Error()
	}
	for _, a := range o.addresses {
		s.Ipv6Addresses = append(s.Ipv6Addresses, a.String())
	}
}

// simulatedUplink6 is the IPv6 LAN to which all simulated hosts pretend to be connected.
var simulatedUplink6 = kernel.Uplink6{Devices: []string{"sim0"}, Prefix: netip.MustParsePrefix("2001:db8:0:1::/64"), PrefixLink: "sim0"}

// addGuests6 adds two things about this host's interfaces to o. LANIDs gets, for each IPv6 address in a VPC, the low 64
// bits of the address that stands for it on the LAN. Withdrawn gets the interfaces whose guests have stopped.
func addGuests6(o *plan.Outside6, set *assigned.Set, bootEnded func(*agentpb.Boot) bool) {
	o.LANIDs, o.Withdrawn = map[netip.Addr]uint64{}, map[string]bool{}
	add := func(n *agentpb.Interface) {
		for i, text := range n.GetIpv6Addresses() {
			if a, err := netip.ParseAddr(text); err == nil && o.Mode == plan.Mode6LAN && i < len(n.Ipv6LanIds) {
				o.LANIDs[a] = n.Ipv6LanIds[i]
			}
		}
	}

	set.Each("nat/", func(item *agentpb.Item) { add(item.GetNat().GetInterface()) })

	running := map[string]bool{} // by interface ID; an instance can be listed twice, as stopped and as started again
	set.Each("boot/", func(item *agentpb.Item) {
		for _, n := range item.GetBoot().GetInterfaces() {
			if len(n.Ipv6Addresses)+len(n.Ipv6Prefixes) > 0 {
				add(n)
				running[n.Id] = running[n.Id] || !bootEnded(item.GetBoot())
			}
		}
	})

	for id, runs := range running {
		if !runs {
			o.Withdrawn[id] = true
		}
	}
}
