package daemon

import (
	"net"
	"net/netip"
	"os"
	"slices"
	"strings"

	"github.com/micacloud/mica/cmd/mica/settings"
)

// LocalAddress is an IPv4 address of this machine.
type LocalAddress struct {
	Address   netip.Addr
	Network   netip.Prefix
	Interface string
}

// LocalAddresses lists this machine's IPv4 addresses, except those on Mica's own links. The addresses of the interface
// with the default route come first, and loopback addresses come last.
func LocalAddresses(c *settings.Config) []LocalAddress {
	links, _ := net.Interfaces() // without the list, there are no addresses to offer
	routes, _ := os.ReadFile("/proc/net/route")
	var first, others, last []LocalAddress
	for _, link := range links {
		addresses, err := link.Addrs()
		if err != nil || link.Flags&net.FlagUp == 0 {
			continue
		}
		for _, a := range addresses {
			p, err := netip.ParsePrefix(a.String())
			if err != nil || !p.Addr().Is4() || p.Addr().IsLinkLocalUnicast() {
				continue
			}
			found := (LocalAddress{p.Addr(), p.Masked(), link.Name})
			switch {
			case p.Addr().IsLoopback():
				last = append(last, found)
			case strings.Contains(string(routes), "\n"+link.Name+"\t00000000\t"):
				first = append(first, found)
			case !strings.HasPrefix(link.Name, c.NamePrefix):
				others = append(others, found)
			}
		}
	}
	return slices.Concat(first, others, last)
}

// MainAddress returns the address at which other machines most likely reach this machine, if it has any.
func MainAddress(c *settings.Config) (LocalAddress, bool) {
	all := LocalAddresses(c)
	if len(all) == 0 || all[0].Address.IsLoopback() {
		return LocalAddress{}, false
	}
	return all[0], true
}
