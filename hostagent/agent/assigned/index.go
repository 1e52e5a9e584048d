package assigned

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/proto/agentpb"
)

// Index returns the index that finds guests by their IP and MAC addresses. It is built on first use, and cached until
// the assignments of guests change.
func (a *Set) Index() *Index {
	a.mu.RLock()
	found := a.index
	a.mu.RUnlock()
	if found != nil {
		return found
	}

	a.mu.Lock()
	defer a.mu.Unlock()
	if a.index == nil {
		a.index = newIndex(a.items)
	}
	return a.index
}

// Index finds the guest that sent a packet. A guest is represented by its Boot, the description of its current run.
// Addresses are unique only within a VPC, so the keys have the form "VPC ID/address".
type Index struct {
	ByAddress, ByMAC map[string]*agentpb.Boot   // the guests, by IP address and by MAC address
	ByVPC            map[string][]*agentpb.Boot // the guests in each VPC; the key is only the VPC's ID
	Interfaces       map[string]string          // interface IDs, by IP address or by an IPv6 prefix that is routed to the interface
}

func newIndex(items map[string]*agentpb.Item) *Index {
	x := &Index{ByAddress: map[string]*agentpb.Boot{}, ByMAC: map[string]*agentpb.Boot{}, ByVPC: map[string][]*agentpb.Boot{}, Interfaces: map[string]string{}}
	for _, k := range slices.Sorted(maps.Keys(items)) {
		b := items[k].GetBoot()
		vpcs := map[string]bool{}
		for _, n := range b.GetMetadata().GetInterfaces() {
			for _, a := range n.Secondary {
				x.ByAddress[n.VpcId+"/"+a.PrivateIp] = b
			}
		}

		for _, n := range b.GetInterfaces() {
			if n.Lan != nil {
				continue // an interface on a physical LAN is not in the VPC's network
			}
			x.ByAddress[n.VpcId+"/"+n.PrivateIp] = b
			x.ByMAC[n.VpcId+"/"+n.Mac] = b
			x.Interfaces[n.VpcId+"/"+n.PrivateIp] = n.Id
			for _, a := range n.Secondary {
				x.Interfaces[n.VpcId+"/"+a.PrivateIp] = n.Id
			}
			for _, a := range n.Ipv6Addresses {
				x.ByAddress[n.VpcId+"/"+a], x.Interfaces[n.VpcId+"/"+a] = b, n.Id
			}
			for _, p := range n.Ipv6Prefixes {
				x.Interfaces[n.VpcId+"/"+p] = n.Id
			}
			if !vpcs[n.VpcId] {
				vpcs[n.VpcId] = true
				x.ByVPC[n.VpcId] = append(x.ByVPC[n.VpcId], b)
			}
		}
	}
	return x
}
