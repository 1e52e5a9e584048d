package vpnconfig

import (
	"fmt"
	"net/netip"
	"regexp"
	"strings"
)

// The IDs of the devices for which Mica has a sample configuration.
const (
	DeviceWireGuard  = "6d1ca001"
	DeviceStrongSwan = "6d1ca002"
)

// PrivateKeyPlaceholder stands for the other end's private key in a WireGuard sample. Mica's servers never know that key.
const PrivateKeyPlaceholder = "<the private key of this machine>"

// Sample has what the other end needs in order to open the first tunnel of a connection with static routes.
type Sample struct {
	ID     string // the connection's ID
	Tunnel Tunnel
	// CloudNetworks are the blocks of the VPC, and SiteNetworks the connection's routes.
	CloudNetworks, SiteNetworks []netip.Prefix

	PeerPort int // for WireGuard: the other end's port

	IKEVersion     int // for IPsec: 1 or 2
	Phase1, Phase2 Algorithms
}

// WireGuardQuick returns a configuration for wg-quick(8).
func (s Sample) WireGuardQuick() string {
	w := s.Tunnel.WireGuard
	return fmt.Sprintf(`# The other end of %[1]s. Save it as /etc/wireguard/mica.conf, and run: wg-quick up mica
# Mica accepts packets only from %[2]s. To connect other machines, also turn on IP forwarding.

[Interface]
PrivateKey = %[3]s
ListenPort = %[4]d

[Peer]
PublicKey = %[5]s
PresharedKey = %[6]s
Endpoint = %[7]s:%[8]d
AllowedIPs = %[9]s
PersistentKeepalive = 25
`, s.ID, join(s.SiteNetworks), PrivateKeyPlaceholder, s.PeerPort,
		w.PublicKey, w.PresharedKey, s.Tunnel.Cloud.Outside, w.Port, join(s.CloudNetworks))
}

// Swanctl returns a configuration for strongSwan's swanctl(8).
func (s Sample) Swanctl() string {
	return fmt.Sprintf(`# The other end of %[1]s. Save it as /etc/swanctl/conf.d/mica.conf, and run: swanctl --load-all
# To connect other machines, also turn on IP forwarding.

connections {
  %[1]s {
    version = %[2]d
    remote_addrs = %[3]s
    proposals = %[4]s
    dpd_delay = 10s
    keyingtries = 0
    local {
      auth = psk
    }
    remote {
      auth = psk
      id = %[3]s
    }
    children {
      %[1]s {
        local_ts = %[5]s
        remote_ts = %[6]s
        esp_proposals = %[7]s
        start_action = start
        close_action = start
        dpd_action = restart
      }
    }
  }
}

secrets {
  ike-%[1]s {
    id = %[3]s
    secret = "%[8]s"
  }
}
`, s.ID, s.IKEVersion, s.Tunnel.Cloud.Outside, strings.Join(s.Phase1.IKEProposals(), ", "),
		join(s.SiteNetworks), join(s.CloudNetworks), strings.Join(s.Phase2.ESPProposals(), ", "), s.Tunnel.IKE.PreSharedKey)
}

// cloudAddress matches the address that the other end connects to, in both kinds of sample.
var cloudAddress = regexp.MustCompile(`(?m)^(Endpoint = | *remote_addrs = )[0-9.]+`)

// Through returns a sample in which the other end connects to host, such as a router that forwards the tunnel's ports.
func Through(sample, host string) string {
	return cloudAddress.ReplaceAllString(sample, "${1}"+strings.ReplaceAll(host, "$", "$$"))
}

func join(blocks []netip.Prefix) string {
	var texts []string
	for _, block := range blocks {
		texts = append(texts, block.String())
	}
	return strings.Join(texts, ", ")
}
