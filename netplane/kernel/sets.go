package kernel

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"regexp"
	"slices"

	"github.com/vishvananda/netlink"
	"github.com/vishvananda/netlink/nl"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/plan"
)

// setState is a snapshot of a namespace's ipsets, by name. An ipset is a set of addresses in the kernel. One firewall
// rule can match a whole set, and the members can change without rewriting the rule.
type setState map[string]observedSet

// observedSet is one ipset as it was read from the kernel.
type observedSet struct {
	typ     string               // the ipset type, such as "hash:ip"
	ipv6    bool                 // the set holds IPv6 addresses
	members map[memberKey]string // the value is the member's MAC, or "" if the set has no MACs
}

// memberKey identifies an entry of an ipset.
type memberKey struct {
	ip   netip.Addr
	bits int // the prefix length; only in a set of networks
}

// ownSetNames matches the names of Mica's ipsets. Other sets, which an administrator may have created for debugging,
// are never deleted.
var ownSetNames = regexp.MustCompile(`^(local|public|remote|ended|resets|pairs-[0-9a-f]{11}|(sg|pl|resets)-[0-9a-f]{8,17})(-v6)?$`)

// observeSets reads the ipsets of the calling thread's namespace.
func observeSets() (setState, error) {
	list, err := netlink.IpsetListAll()
	if err != nil {
		return nil, fmt.Errorf("list ipsets: %w", err)
	}

	out := setState{}
	for _, r := range list { // the kernel returns a large set in several parts
		s, ok := out[r.SetName]
		if !ok {
			s = observedSet{r.TypeName, r.Family == unix.AF_INET6, map[memberKey]string{}}
			out[r.SetName] = s
		}
		if r.TypeName == plan.SetExpiring { // this set's members come and go at run time, so they are not compared with the plan
			continue
		}
		for _, e := range r.Entries {
			if a, ok := netip.AddrFromSlice(e.IP); ok {
				m := memberKey{ip: a}
				if r.TypeName == plan.SetHashNet {
					m.bits = int(e.CIDR) % 128 // turns /128 into 0, which is how plan.Member writes a single IPv6 address
				}
				s.members[m] = e.MAC.String()
			}
		}
	}
	return out, nil
}

// hasIPv6 reports whether any of Mica's sets holds IPv6 addresses.
func (state setState) hasIPv6() bool {
	for name, s := range state {
		if s.ipv6 && ownSetNames.MatchString(name) {
			return true
		}
	}
	return false
}

// growSets creates missing sets and adds missing members. It returns the sets as they were before. Surplus sets and
// members stay until shrinkSets, because the old rules still refer to them, and packets of removed devices may still be
// in flight.
func (k *Kernel) growSets(n plan.Namespace) (setState, error) {
	state, err := observeSets()
	if err != nil {
		return nil, err
	}

	for _, s := range n.Sets {
		have, ok := state[s.Name]
		// A set of the wrong type or family was created by another program. None of Mica's rules refers to it, so it
		// can be replaced.
		if ok && (have.typ != s.Type || have.ipv6 != (s.Family == plan.IPv6)) {
			err := k.runStep(fmt.Sprintf("destroy set %s in %s, a %s", s.Name, n.Name, have.typ), func() error { return netlink.IpsetDestroy(s.Name) })
			if err != nil {
				return nil, fmt.Errorf("set %s is a %s, not a %s: %w", s.Name, have.typ, s.Type, err)
			}
			delete(state, s.Name)
			have, ok = observedSet{}, false
		}

		if !ok {
			if err := k.makeSet(s, n.Name); err != nil {
				return nil, err
			}
		}

		for _, m := range s.Members {
			mac, there := have.members[memberKey{m.IP, m.Bits}]
			if there && mac == m.MAC {
				continue
			}
			if err := k.addMember(s.Name, n.Name, m, plan.Member{IP: m.IP, MAC: mac}, there); err != nil {
				return nil, err
			}
		}
	}
	return state, nil
}

// addMembers creates the ipsets and adds the members that the new plan n has and the old plan (was) lacks.
func (k *Kernel) addMembers(was, n plan.Namespace) error {
	old := setsByName(was)
	for _, s := range n.Sets {
		before, there := old[s.Name]
		if !there {
			if err := k.makeSet(s, n.Name); err != nil {
				return err
			}
		}

		gone, added := diffLists(before.Members, s.Members, sameMember, memberKeyOf)
		macs := map[memberKey]plan.Member{}
		for _, m := range gone {
			macs[memberKeyOf(m)] = m
		}
		for _, m := range added {
			other, held := macs[memberKeyOf(m)]
			if err := k.addMember(s.Name, n.Name, m, other, held); err != nil {
				return err
			}
		}
	}
	return nil
}

// dropMembers removes the ipsets and members that the old plan (was) has and the new plan n lacks. It reports whether a
// remaining set lost a member, or a member changed its MAC.
func (k *Kernel) dropMembers(was, n plan.Namespace) (dropped bool, err error) {
	wanted := setsByName(n)
	for _, s := range was.Sets {
		now, there := wanted[s.Name]
		if !there {
			if err := k.runStep(fmt.Sprintf("destroy set %s in %s", s.Name, n.Name), func() error { return netlink.IpsetDestroy(s.Name) }); err != nil {
				return false, err
			}
			continue
		}

		gone, added := diffLists(s.Members, now.Members, sameMember, memberKeyOf)
		for _, m := range gone {
			dropped = true
			if slices.ContainsFunc(added, func(a plan.Member) bool { return memberKeyOf(a) == memberKeyOf(m) }) {
				continue // only its MAC changed, and addMembers has already replaced it
			}
			if err := k.runStep(fmt.Sprintf("remove %s from set %s in %s", m, s.Name, n.Name), func() error { return netlink.IpsetDel(s.Name, ipsetEntry(m)) }); err != nil {
				return false, err
			}
		}
	}
	return dropped, nil
}

func setsByName(n plan.Namespace) map[string]plan.Set {
	out := make(map[string]plan.Set, len(n.Sets))
	for _, s := range n.Sets {
		out[s.Name] = s
	}
	return out
}

func sameMember(a, b plan.Member) bool { return a == b }

func memberKeyOf(m plan.Member) memberKey { return memberKey{m.IP, m.Bits} }

// makeSet creates an empty ipset, and logs the change. namespace is only for messages.
func (k *Kernel) makeSet(s plan.Set, namespace string) error {
	return k.runStep(fmt.Sprintf("create set %s in %s", s.Name, namespace), func() error { return createSet(s) })
}

// addMember adds m to a set. If replace is true, it first deletes old, which has the same address but another MAC.
func (k *Kernel) addMember(set, namespace string, m, old plan.Member, replace bool) error {
	return k.runStep(fmt.Sprintf("add %s to set %s in %s", m, set, namespace), func() error {
		if replace {
			if err := netlink.IpsetDel(set, ipsetEntry(old)); err != nil {
				return err
			}
		}
		return netlink.IpsetAdd(set, ipsetEntry(m))
	})
}

// hasSurplus reports whether one of n's ipsets has a member in the kernel that the plan does not list.
func (state setState) hasSurplus(n plan.Namespace) bool {
	for _, s := range n.Sets {
		if len(surplusMembers(state[s.Name], s)) > 0 {
			return true
		}
	}
	return false
}

// surplusMembers returns the members that the kernel's set has and the planned set lacks.
func surplusMembers(have observedSet, want plan.Set) []memberKey {
	wanted := make(map[memberKey]bool, len(want.Members))
	for _, m := range want.Members {
		wanted[memberKey{m.IP, m.Bits}] = true
	}
	var out []memberKey
	for a := range have.members {
		if !wanted[a] {
			out = append(out, a)
		}
	}
	return out
}

// shrinkSets removes the members and ipsets that are not in the plan. state is the snapshot that growSets returned.
func (k *Kernel) shrinkSets(n plan.Namespace, state setState) error {
	wanted := map[string]bool{}
	for _, s := range n.Sets {
		wanted[s.Name] = true
		for _, a := range surplusMembers(state[s.Name], s) {
			m := plan.Member{IP: a.ip, Bits: a.bits, MAC: state[s.Name].members[a]}
			err := k.runStep(fmt.Sprintf("remove %s from set %s in %s", m, s.Name, n.Name), func() error {
				err := netlink.IpsetDel(s.Name, ipsetEntry(m))
				// On deletion, IPSET_ERR_EXIST means that the member does not exist.
				if errors.Is(err, nl.IPSetError(nl.IPSET_ERR_EXIST)) {
					return nil
				}
				return err
			})
			if err != nil {
				return err
			}
		}
	}

	for name := range state {
		if wanted[name] || !ownSetNames.MatchString(name) {
			continue
		}
		err := k.runStep(fmt.Sprintf("destroy set %s in %s", name, n.Name), func() error { return netlink.IpsetDestroy(name) })
		if err != nil {
			return err
		}
	}
	return nil
}

func ipsetEntry(m plan.Member) *netlink.IPSetEntry {
	e := &netlink.IPSetEntry{IP: m.IP.AsSlice(), CIDR: uint8(m.Bits)}
	if m.MAC != "" {
		e.MAC, _ = net.ParseMAC(m.MAC) // the plan formatted a valid MAC, so parsing cannot fail
	}
	return e
}

// memberTimeoutSeconds is the default time after which the kernel removes a member from a plan.SetExpiring set.
const memberTimeoutSeconds = 5

// createSet creates an empty ipset in the calling thread's namespace.
func createSet(s plan.Set) error {
	if s.Type == plan.SetExpiring {
		family := [...]uint8{plan.IPv4: unix.AF_INET, plan.IPv6: unix.AF_INET6}[s.Family]
		return netlink.IpsetCreate(s.Name, s.Type, netlink.IpsetCreateOptions{Family: family, Timeout: new(uint32(memberTimeoutSeconds))})
	}
	if s.Family == plan.IPv6 {
		return netlink.IpsetCreate(s.Name, s.Type, netlink.IpsetCreateOptions{Family: unix.AF_INET6, MaxElements: 1 << 22})
	}
	if s.Type == plan.SetHashNet {
		return netlink.IpsetCreate(s.Name, s.Type, netlink.IpsetCreateOptions{Family: unix.AF_INET})
	}
	if s.Type == plan.SetHashIP {
		// This size holds all addresses of a VPC with five /16 blocks.
		return netlink.IpsetCreate(s.Name, s.Type, netlink.IpsetCreateOptions{MaxElements: 1 << 19})
	}
	return createBitmap(s)
}

// createBitmap creates an ipset of the type bitmap:ip,mac, which has a slot for each address in s.Range. It uses a raw
// netlink request, because the library cannot specify the range.
func createBitmap(s plan.Set) error {
	req := nl.NewNetlinkRequest(nl.IPSET_CMD_CREATE|unix.NFNL_SUBSYS_IPSET<<8, nl.GetIpsetFlags(nl.IPSET_CMD_CREATE)|unix.NLM_F_EXCL)
	req.AddData(&nl.Nfgenmsg{NfgenFamily: unix.AF_INET, Version: nl.NFNETLINK_V0})
	req.AddData(nl.NewRtAttr(nl.IPSET_ATTR_PROTOCOL, nl.Uint8Attr(nl.IPSET_PROTOCOL)))
	req.AddData(nl.NewRtAttr(nl.IPSET_ATTR_SETNAME, nl.ZeroTerminated(s.Name)))
	req.AddData(nl.NewRtAttr(nl.IPSET_ATTR_TYPENAME, nl.ZeroTerminated(s.Type)))
	req.AddData(nl.NewRtAttr(nl.IPSET_ATTR_REVISION, nl.Uint8Attr(3)))
	req.AddData(nl.NewRtAttr(nl.IPSET_ATTR_FAMILY, nl.Uint8Attr(unix.AF_INET)))

	data := nl.NewRtAttr(nl.IPSET_ATTR_DATA|int(nl.NLA_F_NESTED), nil)
	ip := nl.NewRtAttr(nl.IPSET_ATTR_IPADDR_IPV4|int(nl.NLA_F_NET_BYTEORDER), s.Range.Masked().Addr().AsSlice())
	data.AddChild(nl.NewRtAttr(nl.IPSET_ATTR_IP|int(nl.NLA_F_NESTED), ip.Serialize()))
	data.AddChild(nl.NewRtAttr(nl.IPSET_ATTR_CIDR, nl.Uint8Attr(uint8(s.Range.Bits()))))
	req.AddData(data)

	_, err := req.Execute(unix.NETLINK_NETFILTER, 0)
	return err
}
