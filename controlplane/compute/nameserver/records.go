// Package nameserver turns Route 53's rows into DNS answers. It converts record sets to the form that package zone reads,
// for the servers and for hosts, and it is the authoritative server behind --listen-dns.
//
// Answers are a function of the replicated state, so every server gives the same ones, also without a leader. The
// exceptions are the answers that an old copy of the state would get wrong: see [LeaderWatch].
package nameserver

import (
	"cmp"
	"net/netip"
	"slices"
	"strings"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/proto/agentpb"
	"github.com/micacloud/mica/proto/zone"
)

// addressTTL is the TTL of the addresses of load balancers and instances, in seconds, as on AWS.
const addressTTL = 60

var policies = map[string]agentpb.RecordSet_Policy{
	model.RoutingWeighted:                           agentpb.RecordSet_WEIGHTED,
	model.RoutingMultivalue:                         agentpb.RecordSet_MULTIVALUE,
	model.RoutingLatency:                            agentpb.RecordSet_NEAREST,
	model.RoutingGeoproximity:                       agentpb.RecordSet_NEAREST,
	model.RoutingGeolocation:                        agentpb.RecordSet_LOCATION,
	model.RoutingFailover + model.FailoverPrimary:   agentpb.RecordSet_PRIMARY,
	model.RoutingFailover + model.FailoverSecondary: agentpb.RecordSet_SECONDARY,
}

// Resolve returns a record set with its current health, and with the addresses of the load balancer that it is an alias of.
func Resolve(r store.Reader, row *model.RecordSet) *zone.Set {
	set := &zone.Set{
		Zone: row.Zone, Name: row.Name, Type: uint32(dns.StringToType[row.Type]), Ttl: uint32(row.TTL),
		Policy: policies[row.Policy+row.Failover], SetIdentifier: row.SetIdentifier, Weight: uint32(row.Weight),
		Region: cmp.Or(row.Location.Region, row.Location.LocalZoneGroup), Bias: int32(row.Location.Bias), Place: setPlace(r, row),
	}
	if row.HealthCheck != "" {
		check := store.DNSHealthChecks.Get(r, row.HealthCheck)
		set.Unhealthy = !Healthy(r, row.HealthCheck)
		set.Checked = check != nil && !check.Disabled
	}
	if row.Location.Country == model.AnyCountry {
		set.Policy = agentpb.RecordSet_DEFAULT_LOCATION
	}

	alias := row.Alias
	if row.IsOutsideAlias() {
		if b := AliasedBalancer(r, alias); b != nil && b.Account == ptr.Val(store.HostedZones.Get(r, row.Zone)).Account {
			alias.Zone = model.BalancerHostedZone
		}
	}

	switch alias.Zone {
	case "":
		for _, value := range row.Values {
			if data, err := zone.Pack(row.Type, value); err == nil { // the API has checked the value
				set.Data = append(set.Data, data)
			}
		}
	case model.BalancerHostedZone:
		set.Ttl = addressTTL
		b := AliasedBalancer(r, alias)
		if b != nil {
			z := store.HostedZones.Get(r, row.Zone)
			set.Data = addressData(balancerAddresses(r, b, z != nil && z.Private), uint16(set.Type))
		}
		set.Checked = set.Checked || row.Alias.EvaluateHealth
		if row.Alias.EvaluateHealth && (len(set.Data) == 0 || !balancerHealthy(r, b)) {
			set.Unhealthy = true
		}
	case row.Zone:
		set.Alias, set.EvaluateAlias = row.Alias.Target(), row.Alias.EvaluateHealth
	default:
		set.OutsideAlias = row.Alias.Target()
	}
	return set
}

// AliasedBalancer returns the load balancer that an alias names, or nil. It ignores the alias's zone ID, because tools such as
// external-dns take that from AWS's published table instead of asking for it.
func AliasedBalancer(r store.Reader, alias model.RecordAlias) *model.LoadBalancer {
	return Balancer(r, strings.TrimPrefix(alias.Name, "dualstack."))
}

// Balancer returns the load balancer with a DNS name in any of the cloud's domains, or nil. The name is in lower case, and
// may have a final dot.
func Balancer(r store.Reader, name string) *model.LoadBalancer {
	return store.LoadBalancersByDNS.First(r, store.CloudDomain(r).Standard(strings.TrimSuffix(name, ".")))
}

// balancerAddresses returns the addresses at which clients outside its VPC reach a load balancer. Clients of a private
// zone are in the cloud, so they get IPv6 addresses that are not translated into a LAN's prefix.
func balancerAddresses(r store.Reader, b *model.LoadBalancer, privateZone bool) (out []netip.Addr) {
	for _, node := range balancing.NodesInDNS(r, b) {
		eni := store.Interfaces.Get(r, node.Interface)
		if eni == nil {
			continue
		}
		out = append(out, cmp.Or(eni.PublicIP, eni.PrivateIP))
		if privateZone {
			out = append(out, eni.IPv6Addrs()...)
		} else if a := balancing.OutsideIPv6(r, b, node); a.IsValid() {
			out = append(out, a)
		}
	}
	return out
}

// addressData returns the addresses that belong in A or AAAA records.
func addressData(addresses []netip.Addr, qtype uint16) (out [][]byte) {
	for _, a := range addresses {
		if (a.Is4() && qtype == dns.TypeA) || (a.Is6() && qtype == dns.TypeAAAA) {
			out = append(out, a.AsSlice())
		}
	}
	return out
}

// balancerHealthy applies Route 53's rule for EvaluateTargetHealth: every target group needs a healthy target. A group
// without targets is unhealthy.
func balancerHealthy(r store.Reader, b *model.LoadBalancer) bool {
	return !slices.ContainsFunc(balancing.GroupsOf(r, b.ID), func(g *model.TargetGroup) bool {
		for t := range store.TargetsByGroup.All(r, g.ID) {
			if state := balancing.Of(r, t).State; state == balancing.Healthy || state == balancing.Unavailable {
				return false
			}
		}
		return true
	})
}

// Healthy returns the status of a health check, as record sets and calculated checks see it. A check that does not exist,
// or that has no result yet, is healthy.
func Healthy(r store.Reader, id string) bool {
	check := store.DNSHealthChecks.Get(r, id)
	switch {
	case check == nil:
		return true
	case check.Disabled:
		return !check.Inverted
	case check.Type == model.CheckCalculated:
		return (HealthyChildren(r, check) >= check.HealthThreshold) != check.Inverted
	}
	result := store.DNSHealth.Get(r, id)
	return (result == nil || result.Healthy) != check.Inverted
}

// HealthyChildren counts the healthy children of a calculated check.
func HealthyChildren(r store.Reader, check *model.DNSHealthCheck) (n int) {
	for _, id := range check.Children {
		if child := store.DNSHealthChecks.Get(r, id); child == nil || (child.Type != model.CheckCalculated && Healthy(r, id)) {
			n++
		}
	}
	return n
}
