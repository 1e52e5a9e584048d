package assigned

import (
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/proto/agentpb"
)

// A server that stops assigning a guest to this host may only have lost its database. A running guest is therefore
// kept, with everything that it needs, as it was last assigned. Such items have the flag Kept. Only an explicit
// instruction ends a guest or takes a resource away from it.

// keepRunning copies to next the running guests of previous that the servers no longer assign, and the items that they
// need.
func (a *Set) keepRunning(next, previous map[string]*agentpb.Item) {
	for key, old := range previous {
		if b := old.GetBoot(); b != nil && next[key] == nil && (old.Kept || (a.opts.IsRunning != nil && a.opts.IsRunning(b))) {
			next[key] = markKept(old)
		}
	}
	keepDependencies(next, previous)
}

// keepDependencies copies to next the items of previous that kept guests need, and drops the kept items that are no
// longer needed.
func keepDependencies(next, previous map[string]*agentpb.Item) {
	need, vpcs := map[string]bool{}, map[string]bool{}
	for _, item := range next {
		if item.Kept && item.GetBoot() != nil {
			addDependencies(item.GetBoot(), need, vpcs, func(key string) *agentpb.Item {
				if named := next[key]; named != nil {
					return named
				}
				return previous[key]
			})
		}
	}

	for key, item := range previous {
		// Keep a VPC's interfaces and NAT gateways only if the servers no longer send the VPC. If they still send it,
		// an interface or gateway that they omit is really gone.
		if vpc := item.GetRemote().GetVpcId() + item.GetNeighbour().GetVpcId() + item.GetNat().GetInterface().GetVpcId(); vpcs[vpc] && (next["vpc/"+vpc] == nil || next["vpc/"+vpc].Kept) {
			need[key] = true
		}
	}
	needRecords(need, vpcs, next, previous)

	for key := range need {
		if next[key] == nil && previous[key] != nil {
			next[key] = markKept(previous[key])
		}
	}

	for key, item := range next {
		if item.Kept && item.GetBoot() == nil && !need[key] {
			delete(next, key)
		}
	}
}

// markKept returns a copy of an item with the flag Kept, or the item itself if it already has the flag.
func markKept(item *agentpb.Item) *agentpb.Item {
	if item.Kept {
		return item
	}
	out := proto.CloneOf(item)
	out.Kept = true
	return out
}

// addDependencies adds to need the keys of a guest's volumes, VPCs and security groups, and of the address lists that
// the groups' rules refer to. It adds to vpcs the IDs of the guest's VPCs and of the VPCs connected to them by peering.
// item looks up an assignment by key.
func addDependencies(b *agentpb.Boot, need, vpcs map[string]bool, item func(key string) *agentpb.Item) {
	for _, v := range VolumesOf(b) {
		need["volume/"+v] = true
	}
	for _, n := range b.Interfaces {
		vpcs[n.VpcId], need["vpc/"+n.VpcId] = true, true
		for _, p := range item("vpc/" + n.VpcId).GetVpc().GetPeerings() {
			vpcs[p.VpcId], need["vpc/"+p.VpcId] = true, true
		}
		for _, g := range n.Groups {
			need["group/"+g] = true
			group := item("group/" + g).GetGroup()
			for _, r := range slices.Concat(group.GetRules(), group.GetIpv6Rules()) {
				need["group/"+r.Group], need["list/"+r.PrefixList] = true, true
			}
		}
	}
}

// KeptBoot returns the last assignment of a guest that this host keeps although no server assigns it. It returns nil
// for any other instance.
func (a *Set) KeptBoot(instance string) *agentpb.Boot {
	a.mu.RLock()
	defer a.mu.RUnlock()
	if item := a.items["boot/"+instance]; item.GetKept() {
		return item.GetBoot()
	}
	return nil
}

// EndKept marks a kept guest for destruction, and optionally its root volume for deletion. Like an update from the
// servers, the change is saved before the agent acts on it.
func (a *Set) EndKept(instance string, deleteVolume bool) error {
	return a.edit(func(next, _ map[string]*agentpb.Item) error {
		item := next["boot/"+instance]
		if !item.GetKept() {
			return fmt.Errorf("%s is not one of this host's unknown guests", instance)
		}

		item = proto.CloneOf(item)
		item.GetBoot().Want = agentpb.Boot_WANT_DESTROYED
		next[item.Key] = item
		if volume := next["volume/"+item.GetBoot().RootVolume]; deleteVolume && volume.GetKept() {
			volume = proto.CloneOf(volume)
			volume.GetVolume().Deleted = true
			next[volume.Key] = volume
		}
		return nil
	})
}

// ForgetKept removes a kept guest whose resources have been released, and the items that only this guest needed.
func (a *Set) ForgetKept(instance string) error {
	return a.edit(func(next, had map[string]*agentpb.Item) error {
		if next["boot/"+instance].GetKept() {
			delete(next, "boot/"+instance)
		}
		keepDependencies(next, had)
		return nil
	})
}

// HasKept reports whether the set has any item that the servers no longer assign.
func (a *Set) HasKept() bool {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.anyKept
}

// GroupMembers returns, by security group ID, the addresses and IPv6 prefixes of the members that the group's own item
// does not list. Those are the interfaces that the servers send as separate items, and the interfaces of kept guests,
// which the servers do not know.
func (a *Set) GroupMembers() map[string][]string {
	out := map[string][]string{}
	a.Each("nic/", func(i *agentpb.Item) {
		n := i.GetNeighbour()
		for _, g := range n.GetGroups() {
			out[g] = append(append(append(out[g], n.Addresses...), n.Ipv6Addresses...), n.Ipv6Prefixes...)
		}
	})

	a.Each("boot/", func(i *agentpb.Item) {
		if !i.Kept {
			return
		}
		for _, n := range i.GetBoot().Interfaces {
			for _, g := range n.Groups {
				out[g] = append(append(append(out[g], n.PrivateIp), n.Ipv6Addresses...), n.Ipv6Prefixes...)
				for _, s := range n.Secondary {
					out[g] = append(out[g], s.PrivateIp)
				}
			}
		}
	})
	return out
}

// VolumesOf returns the IDs of a guest's volumes, with the root volume first.
func VolumesOf(b *agentpb.Boot) []string {
	out := []string{b.GetRootVolume()}
	for _, d := range b.GetDisks() {
		out = append(out, d.VolumeId)
	}
	return out
}
