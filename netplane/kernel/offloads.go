package kernel

import (
	"fmt"
	"slices"

	"github.com/vishvananda/netlink"
	"github.com/vishvananda/netlink/nl"
	"golang.org/x/sys/unix"
)

// setOffloads turns features of a device on or off, as "ethtool -K" does. The features have the kernel's names.
func setOffloads(device string, on bool, features ...string) error {
	ethtool, err := netlink.GenlFamilyGet(unix.ETHTOOL_GENL_NAME)
	if err != nil {
		return fmt.Errorf("find the ethtool netlink family: %w", err)
	}

	header := nl.NewRtAttr(unix.NLA_F_NESTED|unix.ETHTOOL_A_FEATURES_HEADER, nil)
	header.AddRtAttr(unix.ETHTOOL_A_HEADER_DEV_NAME, nl.ZeroTerminated(device))

	// A feature that is listed without a value is turned off. Features that are not listed stay as they are.
	wanted := nl.NewRtAttr(unix.NLA_F_NESTED|unix.ETHTOOL_A_FEATURES_WANTED, nil)
	bits := wanted.AddRtAttr(unix.NLA_F_NESTED|unix.ETHTOOL_A_BITSET_BITS, nil)
	for _, feature := range features {
		bit := bits.AddRtAttr(unix.NLA_F_NESTED|unix.ETHTOOL_A_BITSET_BITS_BIT, nil)
		bit.AddRtAttr(unix.ETHTOOL_A_BITSET_BIT_NAME, nl.ZeroTerminated(feature))
		if on {
			bit.AddRtAttr(unix.ETHTOOL_A_BITSET_BIT_VALUE, nil)
		}
	}

	// Write the generic netlink header by hand, because the library's Genlmsg type leaves its two reserved bytes
	// undefined.
	command := []byte{unix.ETHTOOL_MSG_FEATURES_SET, unix.ETHTOOL_GENL_VERSION, 0, 0}
	request := nl.NewNetlinkRequest(int(ethtool.ID), unix.NLM_F_ACK)
	request.AddRawData(slices.Concat(command, header.Serialize(), wanted.Serialize()))

	if _, err := request.Execute(unix.NETLINK_GENERIC, 0); err != nil {
		return fmt.Errorf("change the offloads of %s: %w", device, err)
	}
	return nil
}
