package assigned

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/proto/agentpb"
)

// Index finds boots by what a guest is known by on the wire. It is made when somebody asks, once a
// set.
func (a *Set) Index() *Index {
	a.mu.RLock()
	found := a.found
	a.mu.RUnlock()
	if found != nil {
		return found
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.found == nil {
		a.found = newIndex(a.items)
	}
	return a.found
}

// Index has boots by VPC and address, by VPC and MAC, and by VPC, and the ids of interfaces by
// VPC and address or delegated prefix.
type Index struct {
	ByAddress, ByMAC map[string]*agentpb.Boot
	ByVPC            map[string][]*agentpb.Boot
	Interfaces       map[string]string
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
				continue // it is not in the VPC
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
