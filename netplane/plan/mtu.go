package plan

import (
	"fmt"
	"slices"
)

// ethernetMTU is the MTU of a guest that ignores the one in its DHCP lease, as Windows does.
const ethernetMTU = 1500

// subnetMTU is the MTU of a subnet's bridge and of everything in it. A bridge drops a frame that is too large without telling
// the sender, so it must carry what any guest may send. The host fragments a tunnelled packet that the underlay cannot carry.
func (h Host) subnetMTU() int { return max(h.MTU, ethernetMTU) }

// headerSizes are those of IP and TCP without options.
var headerSizes = [...]int{IPv4: 40, IPv6: 60}

// clampMSS keeps the TCP segments of a guest that ignores the MTU within it. Otherwise each connection would depend on ICMP
// errors, which many sites drop. The target only ever lowers the MSS.
func (n *nsBuilder) clampMSS() {
	if n.host.MTU >= ethernetMTU {
		return
	}

	at := slices.IndexFunc(n.out.Tables, func(t Table) bool { return t.Name == "mangle" && t.Family == n.family })
	if at < 0 {
		at, n.out.Tables = len(n.out.Tables), append(n.out.Tables, Table{Name: "mangle", Family: n.family})
	}
	n.out.Tables[at].Chains = append(n.out.Tables[at].Chains, Chain{Name: "FORWARD", Policy: "ACCEPT", Rules: []string{
		fmt.Sprintf("-p tcp -m tcp --tcp-flags SYN,RST SYN -j TCPMSS --set-mss %d", n.host.MTU-headerSizes[n.family]),
	}})
}
