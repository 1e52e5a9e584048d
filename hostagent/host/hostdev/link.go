package hostdev

import (
	"errors"
	"net"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

// link is a network interface of the host that belongs to a device.
type link struct {
	name, dir string
	use       string // how the host uses it, as a predicate; empty if it does not
}

func (l Linux) links() ([]link, error) {
	all, err := l.entries("sys/class/net")
	var out []link
	for _, e := range all {
		if linkName(e.dir, "device") != "" { // bridges and taps have none
			out = append(out, link{name: e.name, dir: e.dir, use: l.linkUse(e)})
		}
	}
	for _, bus := range []string{"pci", "usb", "virtio"} {
		devices, busErr := l.entries("sys/bus/" + bus + "/devices")
		err = errors.Join(err, busErr)
		for _, e := range devices {
			if hasHiddenLink(e.dir) {
				out = append(out, link{name: "of " + e.name, dir: e.dir, use: "is in another network namespace"})
			}
		}
	}
	return out, err
}

// hasHiddenLink reports whether a device has a network interface in another namespace. sysfs then shows an empty directory.
func hasHiddenLink(dir string) bool {
	links, err := os.ReadDir(filepath.Join(dir, "net"))
	return err == nil && len(links) == 0
}

func (l Linux) linkUse(e entry) string {
	if upper := names(e.dir, "upper_"); len(upper) > 0 { // a bridge, a bond, a VLAN or a macvlan
		return "carries " + text(strings.TrimPrefix(upper[0], "upper_"))
	}
	// PPPoE, and a DHCP client that is still waiting, use an interface that has no address.
	// The flag also covers an uplink that has lost its carrier, and drivers whose state is always "unknown".
	if read(e.dir, "operstate") == "up" || readInt(0, e.dir, "flags")&syscall.IFF_UP != 0 {
		return "is up"
	}
	list := l.addresses
	if list == nil {
		list = addresses
	}
	all, err := list(e.name)
	if err != nil {
		return "cannot be examined"
	}
	for _, a := range all {
		if prefix, ok := a.(*net.IPNet); ok && prefix.IP.IsGlobalUnicast() {
			return "has an IP address"
		}
	}
	return ""
}

func addresses(link string) ([]net.Addr, error) {
	i, err := net.InterfaceByName(link)
	if err != nil {
		return nil, err
	}
	return i.Addrs()
}
