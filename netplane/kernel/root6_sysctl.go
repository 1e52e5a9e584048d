package kernel

import (
	"os"
	"slices"
	"strings"

	"github.com/micacloud/mica/netplane/plan"
)

const (
	conf6       = "net/ipv6/conf/"         // the directory of the IPv6 sysctls, with a subdirectory for each device
	forwarding6 = conf6 + "all/forwarding" // the sysctl that enables IPv6 forwarding on all devices
)

// readSysctl returns a sysctl's value in the calling thread's namespace, or "" if it cannot be read.
func readSysctl(path string) string {
	b, _ := os.ReadFile(sysctlDir + path) // the file disappears when its network device is deleted, which can happen at any time
	return strings.TrimSpace(string(b))
}

// forwardIPv6 enables IPv6 forwarding on the host, without losing a default route that the host learned from router
// advertisements. If proxyLink names a device, the host also answers for its guests' addresses there.
//
// A device's sysctl accept_ra says whether it accepts router advertisements: 0 never, 1 only while it does not forward,
// 2 always. When forwarding is enabled, even on one device, the kernel deletes the learned routes of every device that
// has 1. Those devices must therefore get 2 first. Devices that systemd-networkd, NetworkManager or dhcpcd configure
// have 0, and the kernel does not touch their routes.
func (k *Kernel) forwardIPv6(proxyLink string) error {
	want := append([]plan.Sysctl{{Path: forwarding6, Value: "1"}}, proxySysctls6(proxyLink)...)
	switching := slices.ContainsFunc(want, func(s plan.Sysctl) bool {
		return strings.HasSuffix(s.Path, "/forwarding") && readSysctl(s.Path) == "0"
	})
	listeners, err := k.acceptRASysctls(switching)
	if err != nil {
		return err
	}
	return k.applyHostSysctls(append(listeners, want...))
}

// proxySysctls6 returns the sysctls that let the host answer neighbour solicitations (IPv6's ARP requests) on behalf of
// its guests, on the device link. It returns nil if link is empty.
func proxySysctls6(link string) []plan.Sysctl {
	if link == "" {
		return nil
	}
	return []plan.Sysctl{
		// Only a forwarding device answers as a proxy. Forwarding is set for the device itself, because a network
		// manager may have reset it there.
		{Path: conf6 + link + "/forwarding", Value: "1", Optional: true},
		// The kernel answers a router's unicast solicitations only if proxy_ndp is set for "all".
		{Path: conf6 + "all/proxy_ndp", Value: "1"},
		// Answer at once, instead of after a random delay.
		{Path: "net/ipv6/neigh/" + link + "/proxy_delay", Value: "0", Optional: true},
	}
}

// acceptRASysctls returns accept_ra = 2 for each device that must accept router advertisements although it forwards.
// These are the devices whose accept_ra Mica raised earlier and another program has reset to 1. If switching is true,
// forwarding is about to be enabled, and all devices that accept advertisements now are included too. A device on which
// the administrator has enabled forwarding already ignores advertisements, and is not changed.
func (k *Kernel) acceptRASysctls(switching bool) (out []plan.Sysctl, err error) {
	changed, err := k.readOriginalSysctls()
	if err != nil {
		return nil, err
	}

	paths := map[string]bool{}
	for path := range changed {
		paths[path] = strings.HasPrefix(path, conf6) && strings.HasSuffix(path, "/accept_ra")
	}

	if switching {
		devices, err := os.ReadDir(sysctlDir + conf6) // the entry "default" applies to devices that are created later
		if err != nil {
			return nil, err
		}
		for _, d := range devices {
			if name := d.Name(); name != "all" && name != "lo" && !strings.HasPrefix(name, k.hostVethPrefix()) && readSysctl(conf6+name+"/forwarding") == "0" {
				paths[conf6+name+"/accept_ra"] = true
			}
		}
	}

	for path, listens := range paths {
		if listens && readSysctl(path) == "1" {
			out = append(out, plan.Sysctl{Path: path, Value: "2", Optional: true})
		}
	}
	slices.SortFunc(out, func(a, b plan.Sysctl) int { return strings.Compare(a.Path, b.Path) })
	return out, nil
}

// gatewaySysctls6 returns the sysctls that enable IPv6 on the host's end of a link to a VPC. The device generates no
// link-local address, and ignores router advertisements and redirects.
func gatewaySysctls6(link string) []plan.Sysctl {
	var out []plan.Sysctl
	for _, s := range [][2]string{{"addr_gen_mode", "1"}, {"accept_ra", "0"}, {"accept_redirects", "0"}, {"disable_ipv6", "0"}} {
		out = append(out, plan.Sysctl{Path: conf6 + link + "/" + s[0], Value: s[1], Optional: true})
	}
	return out
}

// disableIPv6Sysctl returns the sysctl that turns IPv6 off on a device.
func disableIPv6Sysctl(link string) plan.Sysctl {
	return plan.Sysctl{Path: conf6 + link + "/disable_ipv6", Value: "1", Optional: true}
}
