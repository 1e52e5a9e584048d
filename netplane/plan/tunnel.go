package plan

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"
	"strings"
)

// TunnelPort is VXLAN's, of RFC 7348.
const TunnelPort = 4789

// At is the other end of the tunnel to a MAC, with its port where that is not VXLAN's own.
func (f FDBEntry) At() string {
	if f.Port == TunnelPort {
		return f.Host.String()
	}
	return netip.AddrPortFrom(f.Host, uint16(f.Port)).String()
}

// tunnelPorts are those that hosts of the cluster are known to listen at.
func (h Host) tunnelPorts() []int {
	ports := []int{TunnelPort, h.TunnelPort}
	for _, v := range h.VPCs {
		for _, r := range v.Remotes {
			ports = append(ports, cmp.Or(r.Port, TunnelPort))
		}
	}
	slices.Sort(ports)
	return slices.Compact(ports)
}

// guardTunnels lets in the packets of tunnels from hosts alone that have a share in a VPC
// that is here. Without a tunnel nothing is checked for that port, and other software's
// tunnels pass where they can be told from ours.
func (r *HostNamespace) guardTunnels(h Host, vnis []int, members []Remote) {
	vnis = slices.DeleteFunc(vnis, func(v int) bool { return v <= 0 || v >= 1<<24 })
	if len(vnis) == 0 {
		return
	}
	from := map[string]bool{}
	for _, m := range members {
		if m.Host.Is4() {
			from[m.Host.String()] = true
		}
	}
	guard := Chain{Name: r.ChainPrefix + "TUNNELS"}
	for _, a := range sortedKeys(from) {
		// To the address that hosts use among themselves: they keep their guests from that one.
		between := fmt.Sprintf("-s %s/32 -d %s/32", a, h.Underlay)
		if h.Admission != AdmitPlain { // accepted, because the owner's firewall does not know these devices
			guard.Rules = append(guard.Rules, fmt.Sprintf("%s -i %s+ -j ACCEPT", between, WireGuardPattern(h.Prefix)))
		}
		if h.Admission != AdmitEncrypted {
			guard.Rules = append(guard.Rules, between+" -j RETURN")
		}
	}
	if h.MixedTunnels {
		guard.Rules = append(guard.Rules, "-j DROP")
	} else {
		guard.Rules = append(guard.Rules, dropVNIs(vnis)...)
	}
	jump := fmt.Sprintf("-p udp -m udp --dport %d -j %s", h.TunnelPort, guard.Name)
	for i, t := range r.Tables {
		if t.Name != "filter" {
			continue
		}
		for j, c := range t.Chains {
			if c.Name == r.ChainPrefix+"INPUT" {
				r.Tables[i].Chains[j].Rules = append([]string{jump}, c.Rules...)
			}
		}
		r.Tables[i].Chains = append(r.Tables[i].Chains, guard)
		return
	}
	r.Tables = append(r.Tables, Table{Name: "filter", Chains: []Chain{{Name: r.ChainPrefix + "INPUT", Rules: []string{jump}}, guard}})
	r.Jumps = append(r.Jumps, Jump{"filter", "INPUT", r.ChainPrefix + "INPUT"})
}

// dropVNIs drop VXLAN packets with these network identifiers: the three bytes that are 12 after
// the beginning of the UDP header, which is after an IP header of the length that it says.
func dropVNIs(vnis []int) []string {
	const most = 10 // values in a match
	slices.Sort(vnis)
	var out []string
	for some := range slices.Chunk(vnis, most) {
		var values []string
		for _, v := range some {
			values = append(values, fmt.Sprintf("%#x", v))
		}
		out = append(out, fmt.Sprintf(`-m u32 --u32 "0x0>>0x16&0x3c@0xc>>0x8=%s" -j DROP`, strings.Join(values, ",")))
	}
	return out
}

// unheard warns of hosts that send to VXLAN's own port, as programs did that knew no other,
// when this host listens at another one.
func unheard(h Host, members []Remote) []string {
	if h.TunnelPort == TunnelPort {
		return nil
	}
	old := map[string]bool{}
	for _, m := range members {
		if m.Port == 0 {
			old[m.Host.String()] = true
		}
	}
	if len(old) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("guests on %s cannot reach guests on this host: "+
		"those hosts or a server run an older version that only supports tunnel port %d, but this host uses %d; "+
		"upgrade them, or use the default port until then",
		strings.Join(sortedKeys(old), ", "), TunnelPort, h.TunnelPort)}
}
