package doctor

import (
	"context"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/plan"
)

// forwarding reports IPv4 forwarding that something has turned off while guests need it.
func (h *host) forwarding(_ context.Context, cfg Config) Check {
	c := Check{Name: "forwarding", Status: Pass, Detail: "net.ipv4.ip_forward is 1"}
	toGuests := func(r route) bool { return strings.HasPrefix(r.link, plan.GatewayNamePrefix(cfg.Prefix)) }

	switch {
	case h.read("/proc/sys/net/ipv4/ip_forward") == "1":
	case !slices.ContainsFunc(h.routes(), toGuests):
		c.Detail = "net.ipv4.ip_forward is 0; Mica turns it on"
	default:
		c.Status, c.Detail = Warn, "net.ipv4.ip_forward is not 1: guests cannot reach other networks, and their public addresses are unreachable"
		h.automate(&c, enableForwarding)
	}
	return c
}

// ipVersion has the names that differ between IPv4 and IPv6.
type ipVersion struct {
	number   int
	iptables string
	family   string // of nftables
	setting  string // the sysctl that turns forwarding on
}

var (
	ipv4 = ipVersion{4, "iptables", "ip", "net.ipv4.ip_forward"}
	ipv6 = ipVersion{6, "ip6tables", "ip6", "net.ipv6.conf.all.forwarding"}
)

// ownNetworks warns if the host routes between the owner's networks only because Mica needs forwarding.
// netplane/kernel/DESIGN.md explains why Mica does not block that traffic itself.
func (h *host) ownNetworks(ctx context.Context, cfg Config) Check {
	c := Check{Name: "host's networks", Status: Pass, Detail: "Mica opens no route between this host's own networks"}
	versions := []ipVersion{ipv4} // also before Mica's first start, so that the owner can act in time
	if h.read("/proc/sys/net/ipv6/conf/all/forwarding") == "1" {
		versions = append(versions, ipv6)
	}

	var found []string
	for _, v := range versions {
		devices, open, err := h.openRoutes(ctx, v, cfg.Prefix)
		if err != nil {
			c.Status, c.Detail, c.Fix = Warn, err.Error(), "run mica doctor as root, and see the checks above"
			return c
		}
		if len(open) > 0 {
			found = append(found, fmt.Sprintf("IPv%d between %s", v.number, strings.Join(devices, ", ")))
			c.suggest(separateNetworks(v, open), iptablesNote,
				fmt.Sprintf("if this host is meant to route, set %s=1 in a file in /etc/sysctl.d instead", v.setting))
		}
	}

	if len(found) > 0 {
		c.Status = Warn
		c.Detail = "Mica needs forwarding, and no firewall limits it, so this host also routes " + strings.Join(found, ", and ")
	}
	return c
}

// dropRule is the rule of separateNetworks for one direction, as iptables prints it.
const dropRule = "-A FORWARD -i %s -o %s -j DROP"

var anyDropRule = regexp.MustCompile("^" + fmt.Sprintf(dropRule, `\S+`, `\S+`) + "$")

// openRoutes returns the owner's devices, and the pairs of them between which packets are forwarded. There are no pairs if
// the owner asks for forwarding, or if a firewall or a program such as libvirt has rules for it.
func (h *host) openRoutes(ctx context.Context, v ipVersion, prefix string) (devices []string, open [][2]string, err error) {
	micaDevice := strings.TrimSuffix(plan.GatewayNamePrefix(prefix), "-") // the names of all of Mica's devices begin with it
	addresses, err := h.run(ctx, "ip", fmt.Sprint(-v.number), "-o", "address", "show", "up", "scope", "global")
	if err != nil {
		return nil, nil, fmt.Errorf("ip address: %w: %s", err, addresses)
	}
	for line := range strings.Lines(addresses) {
		if f := strings.Fields(line); len(f) > 1 && f[1] != "lo" && !strings.HasPrefix(f[1], micaDevice) {
			devices = appendNew(devices, f[1])
		}
	}
	if len(devices) < 2 || h.ownerSets(v.setting) || h.nftFiltersForwarding(v, prefix) {
		return devices, nil, nil
	}

	listed, err := h.run(ctx, v.iptables, "-w", "-S", "FORWARD")
	if err != nil {
		return nil, nil, fmt.Errorf("%s -S FORWARD: %w: %s", v.iptables, err, listed)
	}
	rules := strings.Split(listed, "\n")
	for _, rule := range rules {
		ofMica := strings.Contains(rule, "-j "+strings.ToUpper(prefix)+"-") || strings.Contains(rule, " "+micaDevice)
		if rule == "-P FORWARD DROP" || (strings.HasPrefix(rule, "-A ") && !ofMica && !anyDropRule.MatchString(rule)) {
			return devices, nil, nil
		}
	}

	for _, from := range devices {
		for _, to := range devices {
			if from != to && !slices.Contains(rules, fmt.Sprintf(dropRule, from, to)) {
				open = append(open, [2]string{from, to})
			}
		}
	}
	return devices, open, nil
}

// nftFiltersForwarding reports whether a table of nftables, other than iptables' own, decides about forwarded packets.
func (h *host) nftFiltersForwarding(v ipVersion, prefix string) bool {
	chains, _ := h.filterChains(prefix) // otherFirewalls reports the error
	return slices.ContainsFunc(chains, func(f kernel.FilterChain) bool {
		applies := f.Family == "inet" || (f.Family == v.family && f.Name != "FORWARD")
		return applies && f.Hook == "forward" && (f.DropsByDefault || !f.Empty)
	})
}

// ownerSets reports whether a file that is not Mica's sets a sysctl to 1 at boot.
func (h *host) ownerSets(setting string) bool {
	assignment := regexp.MustCompile(`(?m)^\s*-?` + strings.ReplaceAll(setting, ".", "[./]") + `\s*=\s*1\s*$`)
	files := []string{"/etc/sysctl.conf"}
	for _, dir := range []string{"/etc/sysctl.d", "/usr/lib/sysctl.d"} {
		paths, _ := filepath.Glob(h.path(dir) + "/*.conf") // the pattern is valid
		for _, path := range paths {
			files = append(files, filepath.Join(dir, filepath.Base(path)))
		}
	}

	return slices.ContainsFunc(files, func(file string) bool {
		return filepath.Base(file) != "60-mica.conf" && assignment.MatchString(h.read(file))
	})
}
