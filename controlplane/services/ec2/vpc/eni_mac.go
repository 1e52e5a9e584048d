package vpc

import (
	"net"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// The first bytes of the addresses that an interface cannot have: those of VPC routers (netplane/plan), and those that
// libvirt reserves for taps.
const routerMACPrefix, tapMACPrefix = 0x06, 0xfe

// chosenMAC returns the address in the tag model.TagMAC of a new interface, or "" without that tag.
//
// A VPC is its own layer 2 network and belongs to one account, so any address that is unique in the VPC is harmless. On a
// LAN, an address could take the traffic of a router or another device that Mica does not know.
func chosenMAC(r store.Reader, owner model.Owned, subnet *model.Subnet, tags model.Tags) (string, error) {
	value, chosen := tags[model.TagMAC]
	if !chosen {
		return "", nil
	}
	invalid := func(reason string) (string, error) {
		return "", apierr.New("InvalidParameterValue", "Value (%s) for tag %s is invalid. %s", apierr.Clip(value), model.TagMAC, reason)
	}
	mac, err := net.ParseMAC(value)
	switch {
	case err != nil || len(mac) != 6:
		return invalid("Expecting a MAC address such as 00:50:56:12:34:56.")
	case mac[0]&1 != 0 || slices.Max(mac) == 0:
		return invalid("It must be a unicast address.")
	case mac[0] == routerMACPrefix || mac[0] == tapMACPrefix:
		return invalid("Addresses that begin with 06 or fe are reserved.")
	}
	taken := func(vpc string) bool { return store.InterfacesByMAC.First(r, store.Key(vpc, mac.String())) != nil }
	if taken(subnet.VPC) {
		return invalid("Another network interface in the VPC has this address. " +
			"A launch applies the tag to all of its new interfaces, so create the interface first if there are several.")
	}
	if subnet.LAN.ID == "" {
		return mac.String(), nil
	}
	if lan := store.LANs.Get(r, subnet.LAN.ID); lan == nil || lan.Account != owner.Account {
		return "", apierr.WithStatus(403, "UnauthorizedOperation", "Only the operator account can use the tag %s in a subnet of a LAN.", model.TagMAC)
	}
	for other := range store.Subnets.List(r) {
		if other.LAN.ID == subnet.LAN.ID && taken(other.VPC) {
			return invalid("Another network interface that can join the LAN has this address.")
		}
	}
	return mac.String(), nil
}
