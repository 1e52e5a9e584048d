package doctor

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"

	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/plan"
)

// probe runs a script in a temporary network namespace. Trying a feature is the most reliable test of the kernel,
// because a module may be built in or loaded on demand.
func (h *host) probe(ctx context.Context, name, script string, programs software, needed modules) Check {
	out, err := h.run(ctx, "unshare", "--net", "sh", "-ec", script)
	if err != nil {
		err = fmt.Errorf("%w: %s", err, out)
	}
	return h.probeResult(name, err, programs, needed)
}

// probeResult turns the outcome of a probe into a check. The fix installs a missing program, or else loads the modules.
func (h *host) probeResult(name string, err error, programs software, needed modules) Check {
	if err == nil {
		return Check{Name: name, Status: Pass, Detail: "works in a test namespace"}
	}

	c := Check{Name: name, Status: Fail, Detail: "failed in a test namespace: " + strings.TrimSpace(err.Error())}
	switch {
	case missing(err):
		c.suggest(h.install(programs))
	case h.usesDNF():
		h.automate(&c, needed.load(), "if a module is not found, "+extraModules)
	default:
		h.automate(&c, needed.load())
	}
	return c
}

func (h *host) bridges(ctx context.Context, _ Config) Check {
	const script = "ip link add br0 type bridge; ip link add veth0 type veth peer name veth1; ip link set veth0 master br0; " +
		"bridge link set dev veth0 learning off"
	return h.probe(ctx, "bridges and veth", script, iproutePackages, bridgeModules)
}

func (h *host) tunnels(ctx context.Context, _ Config) Check {
	c := h.probe(ctx, "vxlan", "ip link add vxlan0 type vxlan id 7 dstport 4789 nolearning", iproutePackages, vxlanModules)
	if c.Status == Fail {
		c.Status = Warn // a single host does not need them
		c.Detail += "; only clusters with more than one host need VXLAN"
	}
	return c
}

func (h *host) mirroring(ctx context.Context, _ Config) Check {
	const script = "tc qdisc add dev lo clsact; tc filter add dev lo ingress bpf bytecode '1,6 0 0 0' action mirred egress mirror dev lo"
	c := h.probe(ctx, "traffic mirroring", script, iproutePackages, mirrorModules)
	if c.Status == Fail {
		c.Status = Warn
		c.Detail += "; mirror sessions copy nothing on this host"
	}
	return c
}

func (h *host) taps(ctx context.Context, _ Config) Check {
	return h.probe(ctx, "taps", "ip tuntap add tap0 mode tap", iproutePackages, tapModules)
}

func (h *host) sets(ctx context.Context, _ Config) Check {
	const script = "ipset create a hash:ip; ipset create n hash:net; ipset create m bitmap:ip,mac range 10.0.0.0/24"
	if c := h.probe(ctx, "ipset", script, ipsetPackages, ipsetModules); c.Status != Pass {
		return c
	}
	match := h.setMatch
	if match == nil {
		match = kernel.TrySetMatch
	}
	return h.probeResult("ipset", match(ctx), ipsetPackages, ipsetModules)
}

// bridgeFilter loads br_netfilter as the agent does. It suggests no modprobe, which would cut off the host's own bridges.
func (h *host) bridgeFilter(context.Context, Config) Check {
	c := Check{Name: "br_netfilter", Status: Pass, Detail: "loaded; it does not filter the host's own bridges"}
	load := h.loadBridgeFilter
	if load == nil {
		load = kernel.LoadBridgeNetfilter
	}

	switch err := load(); {
	case err != nil && os.Geteuid() != 0:
		c.Status, c.Detail, c.Fix = Warn, "not loaded, and only root can load it", "run mica doctor as root"
	case err != nil && h.usesDNF():
		c.Status, c.Detail, c.Fix = Fail, err.Error(), extraModules
	case err != nil:
		c.Status, c.Detail, c.Fix = Fail, err.Error(), "boot a kernel that has the module, such as the distribution's standard kernel"
	case h.read("/proc/sys/net/bridge/bridge-nf-call-iptables") == "1":
		c.Detail = "loaded; the host's firewall also filters the host's own bridges, which Mica does not need"
	}
	return c
}

func (h *host) iptables(ctx context.Context, _ Config) Check {
	c := h.program(ctx, "iptables flavour", iptablesPackages, version{1, 8}, "iptables")
	if c.Status == Fail {
		return c
	}
	nft := strings.Contains(c.Detail, "nf_tables")
	if old := h.read("/proc/net/ip_tables_names"); nft && old != "" {
		c.Status = Warn
		c.Detail += "; legacy tables are in use too (" + strings.Join(strings.Fields(old), ", ") + "), and a packet must pass both"
		c.Fix = "find the program that uses the legacy tables (iptables-legacy-save), and switch it to iptables-nft"
	}
	return c
}

func (h *host) layer2Filters(ctx context.Context, _ Config) Check {
	return h.probe(ctx, "ebtables and arptables", "ebtables -L >/dev/null; arptables -L >/dev/null", layer2Packages, layer2Modules)
}

// forwardPolicy reports the policy of iptables' FORWARD chain. Docker and ufw set it to DROP, which needs no fix, because the
// agent keeps its own rules at the front of that chain.
func (h *host) forwardPolicy(ctx context.Context, _ Config) Check {
	c := Check{Name: "FORWARD policy", Status: Pass, Detail: "ACCEPT"}
	switch out, err := h.filterRules(ctx, "FORWARD"); {
	case missing(err):
		c.Status, c.Detail = Fail, "iptables is not installed"
		c.suggest(h.install(iptablesPackages))
	case err != nil:
		c.Status, c.Detail, c.Fix = Fail, "iptables -S FORWARD: "+strings.TrimSpace(err.Error()), "run mica doctor as root, and see the checks above"
	case strings.Contains(out, "-P FORWARD DROP"):
		c.Detail = "DROP, which does not affect guests: Mica puts its own rules first"
	}
	return c
}

func (h *host) ports(ctx context.Context, cfg Config) Check {
	c := Check{Name: "ports", Status: Pass}
	var free, ours, taken []string
	for _, addr := range cfg.Listen {
		if addr == "" {
			continue
		}
		l, err := new(net.ListenConfig).Listen(ctx, "tcp", addr)
		switch {
		case err == nil:
			l.Close()
			free = append(free, addr)
		case errors.Is(err, syscall.EADDRINUSE) && h.answers(ctx, filepath.Join(cfg.RunDir, "mica.sock")):
			ours = append(ours, addr)
		default:
			taken = append(taken, err.Error())
		}
	}
	switch {
	case len(taken) > 0:
		c.Status, c.Detail = Fail, strings.Join(taken, "; ")
		c.Fix = "find the process with `ss -ltnp` and stop it, or choose other ports with --listen and --listen-http"
	case len(ours) > 0:
		c.Detail = "Mica listens on " + strings.Join(ours, ", ")
	default:
		c.Detail = "free: " + strings.Join(free, ", ")
	}
	return c
}

func (h *host) answers(ctx context.Context, socket string) bool {
	var d net.Dialer
	conn, err := d.DialContext(ctx, "unix", h.path(socket))
	if err != nil {
		return false
	}
	conn.Close()
	return true
}

// route is one of the host's own networks.
type route struct {
	dst  netip.Prefix
	link string
}

// routes reads the host's IPv4 routes except the default one, in the kernel's form:
// hexadecimal, bytes in the machine's order.
func (h *host) routes() (all []route) {
	for line := range strings.Lines(h.read("/proc/net/route")) {
		f := strings.Fields(line)
		if len(f) < 8 {
			continue
		}
		dst, ok1 := hexAddr(f[1])
		mask, ok2 := hexAddr(f[7])
		if !ok1 || !ok2 {
			continue
		}
		m := mask.As4()
		ones, _ := net.IPv4Mask(m[0], m[1], m[2], m[3]).Size()
		if ones > 0 {
			all = append(all, route{netip.PrefixFrom(dst, ones), f[0]})
		}
	}
	return all
}

func hexAddr(s string) (netip.Addr, bool) {
	var b [4]byte
	if n, err := fmt.Sscanf(s, "%02x%02x%02x%02x", &b[3], &b[2], &b[1], &b[0]); err != nil || n != 4 {
		return netip.Addr{}, false
	}
	return netip.AddrFrom4(b), true
}

// overlaps lists the host's networks that overlap p. It skips Mica's links, and Mica's route without a device (*),
// which discards traffic to unused addresses.
func (h *host) overlaps(p netip.Prefix, prefix string) (names []string) {
	for _, r := range h.routes() {
		if r.dst.Overlaps(p) && r.link != "*" && !strings.HasPrefix(r.link, plan.GatewayNamePrefix(prefix)) {
			names = append(names, fmt.Sprintf("%v on %s", r.dst, r.link))
		}
	}
	return names
}

func (h *host) publicPool(ctx context.Context, cfg Config) Check {
	c := Check{Name: "public addresses", Status: Pass, Detail: "none are configured"}
	if !cfg.PublicPool.IsValid() {
		return c
	}
	used := h.overlaps(cfg.PublicPool, cfg.Prefix)
	if cfg.PoolOnLAN {
		if len(used) == 1 && h.contains(cfg.PublicPool) {
			c.Detail = fmt.Sprintf("%v is part of %s", cfg.PublicPool, used[0])
			return c
		}
		c.Status = Fail
		c.Detail = fmt.Sprintf("%v must be part of exactly one of this host's networks", cfg.PublicPool)
		c.Fix = "choose an unused range in the uplink's network, or remove --public-pool-on-lan"
		return c
	}
	// The operator added a route for exactly this range.
	if own := fmt.Sprintf("%v on ", cfg.PublicPool); len(used) == 1 && strings.HasPrefix(used[0], own) {
		c.Detail = fmt.Sprintf("%v is routed via %s to guests on other hosts", cfg.PublicPool, strings.TrimPrefix(used[0], own))
		return c
	}
	c.Detail = fmt.Sprintf("%v is free on this host", cfg.PublicPool)
	if len(used) > 0 {
		c.Status = Fail
		c.Detail = fmt.Sprintf("%v is already in use: %s", cfg.PublicPool, strings.Join(used, ", "))
		c.Fix = "choose another range with --public-pool"
		return c
	}
	// VPNs have their own routing tables, which take precedence over the table that was checked above.
	to, outside := h.deviceTo(ctx, cfg.PublicPool.Addr().Next()), h.deviceTo(ctx, somewhere)
	ours := slices.ContainsFunc(h.routes(), func(r route) bool { return r.dst == cfg.PublicPool.Masked() })
	if to != "" && !strings.HasPrefix(to, plan.GatewayNamePrefix(cfg.Prefix)) && (to != outside || ours) {
		c.Status = Fail
		c.Detail = fmt.Sprintf("%v is routed to %s by another routing table (see ip rule; ip route show table all): "+
			"this host cannot reach its guests", cfg.PublicPool, to)
		c.suggest(routePool(cfg.PublicPool), "repeat after each boot, or choose another range with --public-pool")
	}
	return c
}

// somewhere is a documentation address, used to look up the route to the internet.
var somewhere = netip.MustParseAddr("203.0.113.1")

// deviceTo returns the outgoing link for an address, or "" if there is no route. It sends no packets.
func (h *host) deviceTo(ctx context.Context, a netip.Addr) string {
	out, err := h.run(ctx, "ip", "-4", "-o", "route", "get", a.String())
	if m := linkOfRoute.FindStringSubmatch(out); err == nil && m != nil {
		return m[1]
	}
	return ""
}

var linkOfRoute = regexp.MustCompile(` dev (\S+)`)

// contains reports whether p is inside one of the host's networks.
func (h *host) contains(p netip.Prefix) bool {
	return slices.ContainsFunc(h.routes(), func(r route) bool {
		return r.link != "*" && r.dst.Bits() < p.Bits() && r.dst.Contains(p.Addr())
	})
}

func (h *host) vpcOverlap(_ context.Context, cfg Config) Check {
	c := Check{Name: "address overlaps", Status: Pass, Detail: "no VPC overlaps this host's networks"}
	var found []string
	for _, v := range cfg.VPCs {
		for _, used := range h.overlaps(v, cfg.Prefix) {
			found = append(found, fmt.Sprintf("%v overlaps %s", v, used))
		}
	}
	if len(found) > 0 {
		c.Status = Warn
		c.Detail = strings.Join(found, "; ") +
			": VPCs are isolated, so both networks work, but guests in the VPC cannot reach the overlapping host network"
		c.Fix = "if guests need that network, use a VPC with a different CIDR block"
	}
	return c
}
