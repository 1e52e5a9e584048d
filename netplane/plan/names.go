package plan

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"
)

// DefaultPrefix begins the names of Mica's namespaces, network devices and firewall chains if Host.Prefix is empty.
const DefaultPrefix = "mica"

// idSuffix returns the last n hex digits of a resource ID, padded with zeros on the left. Device names use it, because
// Linux limits them to 15 characters.
func idSuffix(id string, n int) string {
	if _, hexpart, ok := strings.Cut(id, "-"); ok {
		id = hexpart
	}
	if len(id) < n {
		return strings.Repeat("0", n-len(id)) + id
	}
	return id[len(id)-n:]
}

// shortPrefix returns the short form of Host.Prefix that begins device names in the host's namespace. A long prefix is
// hashed, because device names have at most 15 characters. A prefix with a dash is hashed too, so that the devices of
// "a-b" cannot be mistaken for those of "a", whose names begin with "a-".
func shortPrefix(prefix string) string {
	if len(prefix) <= 4 && !strings.Contains(prefix, "-") {
		return prefix
	}
	sum := sha256.Sum256([]byte(prefix))
	return "m" + hex.EncodeToString(sum[:])[:4]
}

// NamespaceName returns the name of a VPC's network namespace.
func NamespaceName(prefix, vpcID string) string { return prefixOrDefault(prefix) + "-" + vpcID }

// BridgeName returns the name of a subnet's bridge, inside the VPC's namespace.
func BridgeName(subnetID string) string { return "br-" + idSuffix(subnetID, 11) }

// TunnelName returns the name of the VXLAN device that connects a subnet's bridge to other hosts.
func TunnelName(subnetID string) string { return "vx-" + idSuffix(subnetID, 11) }

// TapName returns the name of an interface's tap device, the host's end of a guest's network card. The name includes
// the prefix, because a tap is created in the host's namespace, next to other software's devices.
func TapName(prefix, eniID string) string { return TapNamePrefix(prefix) + idSuffix(eniID, 9) }

// TapNamePrefix returns the beginning of the names of Mica's taps. Nine hex digits follow it.
func TapNamePrefix(prefix string) string { return shortPrefix(prefixOrDefault(prefix)) + "t" }

// GatewayNamePrefix returns the beginning that all results of GatewayName share.
func GatewayNamePrefix(prefix string) string { return shortPrefix(prefixOrDefault(prefix)) + "-" }

// GatewayName returns the name of the host's end of the veth pair (a virtual cable) between the host and a VPC's
// namespace.
func GatewayName(prefix, vpcID string) string {
	return GatewayNamePrefix(prefix) + idSuffix(vpcID, 9)
}

func prefixOrDefault(prefix string) string {
	if prefix == "" {
		return DefaultPrefix
	}
	return prefix
}
