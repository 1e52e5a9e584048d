package sitevpn

import (
	"fmt"
	"slices"

	"github.com/strongswan/govici/vici"

	"github.com/micacloud/mica/internal/aws/vpnconfig"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/proto/agentpb"
)

// connectionName names the only connection of a charon, and its only child.
const connectionName = "tunnel"

// Dead peer detection (DPD), in seconds: charon asks a peer that has been silent for dpdInterval, as EC2 does, and repeats
// the question after each retransmitInterval.
const (
	dpdInterval        = 10
	retransmitInterval = 5
)

// daemonConfig returns charon's strongswan.conf, which has no input of a user other than numbers. inKernel says whether the
// kernel encrypts the packets, and group is that of the user nobody.
func daemonConfig(o *agentpb.VPNTunnel_IPsec, inKernel bool, group string) string {
	// A plugin with an exclamation mark is required. Of two plugins that can encrypt packets, the first one does.
	plugins := "random nonce kdf openssl kernel-netlink socket-default! vici!"
	if !inKernel {
		plugins = "kernel-libipsec! " + plugins
	}

	// IKEv2 has no timeout for DPD. A peer is dead when all retransmissions are unanswered.
	retransmissions := max(1, (o.DpdTimeoutSeconds-dpdInterval)/retransmitInterval-1)

	return fmt.Sprintf(`charon-systemd {
	load = %s
	user = nobody
	group = %s
	retransmit_timeout = %d
	retransmit_base = 1
	retransmit_tries = %d

	# The router box has the routes. Those that kernel-libipsec insists on come after the main table, and are never used.
	install_routes = no
	install_virtual_ip = no
	routing_table_prio = 40000

	journal {
		default = -1
	}
	filelog {
		stderr {
			default = 1
			net = 0
			time_format = %%F %%T
		}
	}
	plugins {
		vici {
			socket = unix:///run/%s
		}
		kernel-libipsec {
			allow_peer_ts = yes
		}
	}
}
`, plugins, group, retransmitInterval, retransmissions, charonSocket)
}

// ikeSettings and childSettings have the options of swanctl.conf(5) that Mica sets. Times are in seconds.
type (
	ikeSettings struct {
		Version     int                      `vici:"version"` // 0 accepts both
		LocalAddrs  []string                 `vici:"local_addrs"`
		RemoteAddrs []string                 `vici:"remote_addrs"`
		Proposals   []string                 `vici:"proposals"`
		RekeyTime   int32                    `vici:"rekey_time"`
		OverTime    int32                    `vici:"over_time"`
		RandTime    int32                    `vici:"rand_time"`
		DPDDelay    int32                    `vici:"dpd_delay"`
		DPDTimeout  int32                    `vici:"dpd_timeout"`
		KeyingTries int                      `vici:"keyingtries"` // 0 means forever
		Unique      string                   `vici:"unique"`
		Local       identity                 `vici:"local"`
		Remote      identity                 `vici:"remote"`
		Children    map[string]childSettings `vici:"children"`
	}

	identity struct {
		Auth string `vici:"auth"`
		ID   string `vici:"id"`
	}

	childSettings struct {
		LocalTS      []string `vici:"local_ts"`
		RemoteTS     []string `vici:"remote_ts"`
		Proposals    []string `vici:"esp_proposals"`
		RekeyTime    int32    `vici:"rekey_time"`
		LifeTime     int32    `vici:"life_time"`
		RandTime     int32    `vici:"rand_time"`
		ReplayWindow int32    `vici:"replay_window"`
		DPDAction    string   `vici:"dpd_action"`
		InterfaceIn  int      `vici:"if_id_in"`
		InterfaceOut int      `vici:"if_id_out"`
	}
)

// connectionMessage returns the argument of charon's command load-conn. It is a structured message, so no value can add
// another option.
func connectionMessage(t *agentpb.VPNTunnel, inKernel bool) (*vici.Message, error) {
	o := t.GetIpsec()

	// As on EC2, keys are replaced one margin before they expire, and earlier by a random part of the margin.
	margin := o.RekeyMarginSeconds
	fuzz := margin * o.RekeyFuzzPercent / 100

	child := childSettings{
		LocalTS:      []string{t.CloudBlock},
		RemoteTS:     []string{t.SiteBlock},
		Proposals:    algorithms(o.Phase2).ESPProposals(),
		RekeyTime:    o.Phase2.GetLifetimeSeconds() - margin,
		LifeTime:     o.Phase2.GetLifetimeSeconds(),
		RandTime:     fuzz,
		ReplayWindow: o.ReplayWindow,
		DPDAction:    "clear",
	}
	if o.DpdAction == "restart" {
		child.DPDAction = "restart"
	}
	if inKernel {
		child.InterfaceIn, child.InterfaceOut = kernel.XFRMInterfaceID, kernel.XFRMInterfaceID
	}

	// A peer behind NAT identifies itself with its private address, so any identity passes if it has the key.
	ike := ikeSettings{
		Version:     ikeVersion(o.IkeVersions),
		LocalAddrs:  []string{t.OutsideAddress},
		RemoteAddrs: []string{"%any"},
		Proposals:   algorithms(o.Phase1).IKEProposals(),
		RekeyTime:   o.Phase1.GetLifetimeSeconds() - margin,
		OverTime:    margin,
		RandTime:    fuzz,
		DPDTimeout:  o.DpdTimeoutSeconds,
		Unique:      "replace",
		Local:       identity{Auth: "psk", ID: t.OutsideAddress},
		Remote:      identity{Auth: "psk", ID: "%any"},
		Children:    map[string]childSettings{connectionName: child},
	}
	if t.PeerAddress != "" {
		ike.RemoteAddrs = []string{t.PeerAddress}
	}
	if o.DpdAction != "none" {
		ike.DPDDelay = dpdInterval
	}

	return vici.MarshalMessage(map[string]ikeSettings{connectionName: ike})
}

// ikeVersion converts EC2's list of IKE versions to strongSwan's number.
func ikeVersion(allowed []string) int {
	switch {
	case !slices.Contains(allowed, "ikev1"):
		return 2
	case !slices.Contains(allowed, "ikev2"):
		return 1
	}
	return 0
}

func algorithms(phase *agentpb.VPNTunnel_Phase) vpnconfig.Algorithms {
	out := vpnconfig.Algorithms{Encryption: phase.GetEncryption(), Integrity: phase.GetIntegrity()}
	for _, group := range phase.GetDhGroups() {
		out.DHGroups = append(out.DHGroups, int(group))
	}
	return out
}
