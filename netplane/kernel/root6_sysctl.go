package kernel

import (
	"os"
	"slices"
	"strings"

	"github.com/micacloud/mica/netplane/plan"
)

const (
	conf6       = "net/ipv6/conf/"
	forwarding6 = conf6 + "all/forwarding"
)

// readSysctl returns a value of the calling thread's namespace, or "" if there is none.
func readSysctl(path string) string {
	b, _ := os.ReadFile(sysctlDir + path) // a device can go at any time
	return strings.TrimSpace(string(b))
}

// forwardIPv6 makes the host a router, and keeps the default route that it has from router advertisements.
//
// Switching forwarding on, even for one device, deletes those routes of every device whose accept_ra is not 2, and such a
// device then ignores advertisements. Devices whose advertisements systemd-networkd, NetworkManager or dhcpcd handle have
// accept_ra 0, and the kernel leaves their routes alone.
func (k *Kernel) forwardIPv6(proxyLink string) error {
	want := append([]plan.Sysctl{{Path: forwarding6, Value: "1"}}, proxySysctls6(proxyLink)...)
	switching := slices.ContainsFunc(want, func(s plan.Sysctl) bool {
		return strings.HasSuffix(s.Path, "/forwarding") && readSysctl(s.Path) == "0"
	})
	listeners, err := k.advertisementListeners(switching)
	if err != nil {
		return err
	}
	return k.applyHostSysctls(append(listeners, want...))
}

// proxySysctls6 make the host answer for its proxy entries on a device, which may be empty for none.
func proxySysctls6(link string) []plan.Sysctl {
	if link == "" {
		return nil
	}
	return []plan.Sysctl{
		// A network manager may reset this for a device that it configures, and only a forwarding device answers for others.
		{Path: conf6 + link + "/forwarding", Value: "1", Optional: true},
		// The unicast probes of a router are answered only with the setting for all devices.
		{Path: conf6 + "all/proxy_ndp", Value: "1"},
		{Path: "net/ipv6/neigh/" + link + "/proxy_delay", Value: "0", Optional: true},
	}
}

// advertisementListeners returns accept_ra = 2 for the devices that must keep accepting router advertisements: those that
// accept them now, if forwarding is about to be switched on, and those that something has reset since. A device that
// ignores them because the owner forwards on it keeps ignoring them.
func (k *Kernel) advertisementListeners(switching bool) (out []plan.Sysctl, err error) {
	changed, err := k.readSysctls()
	if err != nil {
		return nil, err
	}
	paths := map[string]bool{}
	for path := range changed {
		paths[path] = strings.HasPrefix(path, conf6) && strings.HasSuffix(path, "/accept_ra")
	}
	if switching {
		devices, err := os.ReadDir(sysctlDir + conf6) // "default" stands for those that come later
		if err != nil {
			return nil, err
		}
		for _, d := range devices {
			if name := d.Name(); name != "all" && name != "lo" && !strings.HasPrefix(name, k.gatewayPattern()) && readSysctl(conf6+name+"/forwarding") == "0" {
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

// gatewaySysctls6 switch IPv6 on at the host's end of a gateway, which gets no address and believes nothing that it hears.
func gatewaySysctls6(link string) []plan.Sysctl {
	var out []plan.Sysctl
	for _, s := range [][2]string{{"addr_gen_mode", "1"}, {"accept_ra", "0"}, {"accept_redirects", "0"}, {"disable_ipv6", "0"}} {
		out = append(out, plan.Sysctl{Path: conf6 + link + "/" + s[0], Value: s[1], Optional: true})
	}
	return out
}

func disableIPv6(link string) plan.Sysctl {
	return plan.Sysctl{Path: conf6 + link + "/disable_ipv6", Value: "1", Optional: true}
}
