package plan

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"
	"strings"
)

// TunnelPort is the standard UDP port of VXLAN (RFC 7348), the protocol that carries guests' frames between hosts.
const TunnelPort = 4789

// Endpoint returns the address of the host to which the entry sends a MAC's frames. It includes the port only if that
// is not the standard port.
func (f FDBEntry) Endpoint() string {
	if f.Port == TunnelPort {
		return f.Host.String()
	}
	return netip.AddrPortFrom(f.Host, uint16(f.Port)).String()
}

// tunnelPorts returns all UDP ports on which the cluster's hosts are known to receive tunnel packets.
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

// addTunnelFilter makes the host accept VXLAN packets only from hosts that share a VPC with it. VXLAN has no
// authentication, so any other sender could inject frames into a VPC. vnis are the VXLAN network identifiers (VNIs) of
// Mica's tunnels, and members are the VPCs' interfaces on other hosts. Other software's tunnels keep working if the
// kernel can match packets by VNI.
func (r *HostNamespace) addTunnelFilter(h Host, vnis []int, members []Remote) {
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
		// Check the destination too. Another host's guests can send with that host's source address, and h.Underlay is
		// the address that they are known to be blocked from.
		between := fmt.Sprintf("-s %s/32 -d %s/32", a, h.Underlay)
		// ACCEPT, not RETURN: the host's other firewall rules might drop packets from WireGuard devices.
		if h.TunnelAdmission != AdmitPlain {
			guard.Rules = append(guard.Rules, fmt.Sprintf("%s -i %s+ -j ACCEPT", between, WireGuardPattern(h.Prefix)))
		}
		if h.TunnelAdmission != AdmitEncrypted {
			guard.Rules = append(guard.Rules, between+" -j RETURN")
		}
	}

	if h.NoVNIMatch {
		guard.Rules = append(guard.Rules, "-j DROP")
	} else {
		guard.Rules = append(guard.Rules, dropVNIRules(vnis)...)
	}

	// Call the chain first in Mica's INPUT chain. That chain does not exist yet if no VPC has an internet gateway, and
	// is then created below.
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

// dropVNIRules returns rules that drop VXLAN packets with the given network identifiers. iptables cannot parse VXLAN, so
// the u32 match reads raw bytes. Its expression skips the IP header, and compares the three bytes at offset 12 from the
// start of the UDP header.
func dropVNIRules(vnis []int) []string {
	const most = 10 // the limit of values in one u32 match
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

// tunnelPortWarnings warns about hosts that cannot reach this host's tunnels. Older versions of Mica send only to the
// standard VXLAN port, so they fail if this host listens on another port.
func tunnelPortWarnings(h Host, members []Remote) []string {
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
