package assigned

import (
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/proto/agentpb"
)

// A server that names a guest no more may have forgotten it. So what runs is kept, with all
// that it needs, as it was last assigned: only an explicit word ends a guest or takes
// anything from it.

// keep adds to the next set what the present one has of guests that are here and not named
// any more.
func (a *Set) keep(next, had map[string]*agentpb.Item) {
	for key, old := range had {
		if b := old.GetBoot(); b != nil && next[key] == nil && (old.Kept || (a.opts.Runs != nil && a.opts.Runs(b))) {
			next[key] = kept(old)
		}
	}
	provide(next, had)
}

// provide adds what kept guests need to the next set, and drops what was kept and is needed
// no longer.
func provide(next, had map[string]*agentpb.Item) {
	need, vpcs := map[string]bool{}, map[string]bool{}
	for _, item := range next {
		if item.Kept && item.GetBoot() != nil {
			needs(item.GetBoot(), need, vpcs, func(key string) *agentpb.Item {
				if named := next[key]; named != nil {
					return named
				}
				return had[key]
			})
		}
	}
	for key, item := range had {
		// Of a VPC that is still served here the servers know best what is in it.
		if vpc := item.GetRemote().GetVpcId() + item.GetNeighbour().GetVpcId() + item.GetNat().GetInterface().GetVpcId(); vpcs[vpc] && (next["vpc/"+vpc] == nil || next["vpc/"+vpc].Kept) {
			need[key] = true
		}
	}
	needRecords(need, vpcs, next, had)
	for key := range need {
		if next[key] == nil && had[key] != nil {
			next[key] = kept(had[key])
		}
	}
	for key, item := range next {
		if item.Kept && item.GetBoot() == nil && !need[key] {
			delete(next, key)
		}
	}
}

// kept marks an item, once.
func kept(item *agentpb.Item) *agentpb.Item {
	if item.Kept {
		return item
	}
	out := proto.CloneOf(item)
	out.Kept = true
	return out
}

// needs gathers the keys of what a boot needs, and its VPCs.
func needs(b *agentpb.Boot, need, vpcs map[string]bool, item func(key string) *agentpb.Item) {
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

// KeptBoot returns a guest that no server assigns to this host any more, nil if it is none.
func (a *Set) KeptBoot(instance string) *agentpb.Boot {
	a.mu.RLock()
	defer a.mu.RUnlock()
	if item := a.items["boot/"+instance]; item.GetKept() {
		return item.GetBoot()
	}
	return nil
}

// End has a kept guest destroyed, and its volume deleted if that is wanted. Like any other
// word it is on disk before it is acted on.
func (a *Set) End(instance string, deleteVolume bool) error {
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

// Dismiss forgets a kept guest of which nothing is left.
func (a *Set) Dismiss(instance string) error {
	return a.edit(func(next, had map[string]*agentpb.Item) error {
		if next["boot/"+instance].GetKept() {
			delete(next, "boot/"+instance)
		}
		provide(next, had)
		return nil
	})
}

// KeepsSome reports whether anything is kept.
func (a *Set) KeepsSome() bool {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.keeps
}

// Members are the addresses and delegated prefixes by group that are not in the groups' items: those of neighbours, and of
// kept guests, which the servers do not count.
func (a *Set) Members() map[string][]string {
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

// VolumesOf returns the ids of a boot's volumes, the root's first.
func VolumesOf(b *agentpb.Boot) []string {
	out := []string{b.GetRootVolume()}
	for _, d := range b.GetDisks() {
		out = append(out, d.VolumeId)
	}
	return out
}
