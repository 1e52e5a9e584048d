package doctor

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/netip"
	"regexp"
	"strings"
	"syscall"

	"github.com/micacloud/mica/hostagent/network/ntp"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/plan"
)

// owner checks which cloud owns the guests and networks with the name prefix.
func (h *host) owner(ctx context.Context, cfg Config) Check {
	c := Check{Name: "name prefix", Status: Pass, Detail: fmt.Sprintf("%q is not in use on this host", cfg.Prefix)}
	if o, ok := kernel.HostOwner(cfg.Prefix); ok {
		c.Detail = fmt.Sprintf("%q is in use by %v", cfg.Prefix, o)
	}
	if cfg.OtherCloud == nil {
		return c
	}

	// This is not a failure, because doctor may just have been run without that cloud's settings.
	if err := cfg.OtherCloud(ctx); err != nil && !errors.Is(err, fs.ErrPermission) { // another check says that doctor needs root
		c.Status = Warn
		c.Detail = "Mica would not start with these settings: " + strings.Join(strings.Fields(err.Error()), " ")
		c.Fix = "to check the cloud that has these guests, pass its --config or --data-dir"
	}
	return c
}

// otherFirewalls looks for chains in other tables that drop guests' forwarded packets. In nftables, every table must
// accept a packet: an accept in one table does not override another table.
func (h *host) otherFirewalls(_ context.Context, cfg Config) Check {
	c := Check{Name: "other firewalls", Status: Pass, Detail: "no chain outside iptables drops forwarded guest traffic"}
	names, err := h.closedChains(&c, cfg.Prefix, func(f kernel.FilterChain) bool {
		return f.Family == "inet" || (f.Family == "ip" && f.Table != "filter") // forwardPolicy checks iptables, and ipv6Outside ip6
	})
	switch {
	case err != nil:
		c.Status, c.Detail, c.Fix = Warn, err.Error(), "run as root; on a kernel without nf_tables there is nothing to fix"
	case len(names) > 0:
		c.Status = Fail
		c.Detail = fmt.Sprintf("%s drops packets by default and has no rule for guests: "+
			"traffic between guests and other networks is blocked, even if iptables and security groups allow it", strings.Join(names, " and "))
	case strings.Contains(h.read("/etc/firewalld/policies/to-guests.xml"), `<egress-zone name="trusted"/>`):
		c.Status = Warn
		c.Detail = "firewalld's policy to-guests lets every zone reach all networks in the zone trusted, not only guests. " +
			"An older mica doctor advised this policy by mistake"
		c.suggest(closeTrusted(cfg.Prefix))
		c.suggest(forwardInFirewalld(cfg.Prefix), reloadNote)
	}
	return c
}

// closedChains names the selected chains that drop guests' forwarded packets, and suggests the commands that open them.
func (h *host) closedChains(c *Check, prefix string, selected func(kernel.FilterChain) bool) (names []string, err error) {
	chains, err := h.filterChains(prefix)

	const groupsNote = "security groups still apply"
	for _, f := range chains {
		if !f.DropsByDefault || f.MentionsMicaLinks || f.Hook != "forward" || !selected(f) {
			continue
		}
		names = append(names, f.String())
		if f.Table == "firewalld" {
			c.suggest(forwardInFirewalld(prefix), reloadNote, groupsNote)
		} else {
			c.suggest(forwardInChain(f.String(), prefix), nftNote, groupsNote)
		}
	}
	return names, err
}

// carrierGrade is the range that Tailscale has for its machines.
var carrierGrade = netip.MustParsePrefix("100.64.0.0/10")

// tailscale looks for Tailscale's rule that drops packets from its range on all other links.
func (h *host) tailscale(ctx context.Context, cfg Config) Check {
	c := Check{Name: "Tailscale", Status: Pass, Detail: "the public address pool does not overlap Tailscale's range"}
	if !cfg.PublicPool.IsValid() || !carrierGrade.Overlaps(cfg.PublicPool) {
		return c
	}
	if out, err := h.filterRules(ctx, "ts-input"); err != nil || !strings.Contains(out, "-j DROP") {
		c.Detail = fmt.Sprintf("not running on this host; machines that run Tailscale cannot reach %v", cfg.PublicPool)
		return c
	}
	c.Status = Fail
	c.Detail = fmt.Sprintf("Tailscale drops packets from %v that arrive on other interfaces (chain ts-input), "+
		"and the public address pool %v overlaps that range: ", carrierGrade, cfg.PublicPool)
	order, _ := h.filterRules(ctx, "INPUT")
	if ours := strings.Index(order, "-j "+strings.ToUpper(cfg.Prefix)+"-INPUT"); ours >= 0 && ours < strings.Index(order, "-j ts-input") {
		c.Status = Warn
		c.Detail += "guests are reachable while Mica's rules come before that chain, but restarting Tailscale changes the order for a few seconds"
	} else {
		c.Detail += "this host cannot reach its guests"
	}
	c.Fix = "choose another range with --public-pool on all servers and hosts; instances get addresses from the new range at their next start"
	return c
}

// wayOut checks the route to the internet.
func (h *host) wayOut(ctx context.Context, _ Config) Check {
	c := Check{Name: "way out", Status: Pass}
	device := h.deviceTo(ctx, somewhere)
	if device == "" {
		c.Status, c.Detail = Warn, "this host has no default route: guests can only reach the host's own networks"
		c.Fix = "add a default route through your router to the host's network configuration"
		return c
	}
	c.Detail = "via " + device
	link, err := h.run(ctx, "ip", "-d", "-o", "link", "show", "dev", device)
	if err == nil && !strings.Contains(link, "link/ether") && regexp.MustCompile(`link/none|\bwireguard\b|\btun type tun\b`).MatchString(link) {
		c.Status = Warn
		c.Detail += ", a VPN: guests' internet traffic goes through the VPN and appears to come from the VPN's address"
		c.Fix = "if this is not intended, keep the default route on the local router: " +
			"narrow AllowedIPs in WireGuard, or set pull-filter ignore redirect-gateway in OpenVPN"
	}
	return c
}

// tunnelPort checks whether another program uses the port of the tunnels to other hosts.
func (h *host) tunnelPort(ctx context.Context, cfg Config) Check {
	port := cfg.TunnelPort
	if port == 0 {
		port = plan.TunnelPort
	}
	c := Check{Name: "tunnel port", Status: Pass, Detail: fmt.Sprintf("UDP %d is free for tunnels to other hosts", port)}
	fix := "if the cluster has more than one host, choose another port with --tunnel-port on this host"
	if out, err := h.run(ctx, "ip", "-d", "-o", "link", "show", "type", "vxlan"); err == nil {
		for line := range strings.Lines(out) {
			if strings.Contains(line, fmt.Sprintf("dstport %d ", port)) {
				name, _, _ := strings.Cut(strings.TrimSpace(strings.SplitN(line, ":", 3)[1]), "@")
				c.Status, c.Fix = Warn, fix
				c.Detail = fmt.Sprintf("UDP %d is also used by another program's tunnel: %s", port, name)
				return c
			}
		}
	}
	conn, err := new(net.ListenConfig).ListenPacket(ctx, "udp4", fmt.Sprintf(":%d", port))
	if err == nil {
		_ = conn.Close()
		return c
	}
	if !errors.Is(err, syscall.EADDRINUSE) {
		c.Status, c.Detail, c.Fix = Warn, err.Error(), "run as root"
		return c
	}
	out, _ := h.run(ctx, "ss", "-Hlunp", fmt.Sprintf("sport = :%d", port))
	if who := regexp.MustCompile(`users:\(\("([^"]+)",pid=(\d+)`).FindStringSubmatch(out); who != nil {
		c.Status, c.Fix = Warn, fix
		c.Detail = fmt.Sprintf("UDP %d is in use by %s (process %s): tunnels to other hosts cannot be created", port, who[1], who[2])
		return c
	}
	// A tunnel's socket belongs to no process, and stays in this namespace when its device moves to another.
	c.Detail = fmt.Sprintf("UDP %d is in use by kernel tunnels", port)
	if h.exists("/run/docker/netns") {
		c.Status, c.Fix = Warn, fix
		c.Detail += ", and Docker is running: its overlay networks use the same port"
	}
	return c
}

// seLinux checks that libvirt's log daemon may write where the consoles' logs are.
func (h *host) seLinux(ctx context.Context, cfg Config) Check {
	c := Check{Name: "SELinux", Status: Pass, Detail: "not enforcing"}
	if h.read("/sys/fs/selinux/enforce") != "1" {
		return c
	}
	dir := cfg.DataDir + "/instances"
	label, err := h.run(ctx, "stat", "-c", "%C", existing(h.path(dir)))
	c.Detail = fmt.Sprintf("%s is labelled %s", dir, label)
	if err != nil || !strings.Contains(label, ":virt_log_t") {
		c.Status = Warn
		c.Detail += ": virtlogd is not allowed to write console logs there, so they stay empty"
		c.suggest(labelConsoleLogs(dir))
	}
	return c
}

// libvirtGuests looks at the service that ends all guests when the host shuts down.
func (h *host) libvirtGuests(ctx context.Context, _ Config) Check {
	c := Check{Name: "libvirt-guests", Status: Pass, Detail: "not enabled"}
	if !h.exists("/run/systemd/system") { // without systemd, the service never runs
		return c
	}
	if out, err := h.run(ctx, "systemctl", "is-enabled", "libvirt-guests.service"); err != nil || out != "enabled" {
		return c
	}
	c.Detail = "shuts guests down with the host, before Mica stops"
	if h.guestsAtShutdown() == "suspend" {
		c.Status = Warn
		c.Detail = "libvirt-guests.service saves guest memory when the host shuts down, but Mica does not resume from that state, " +
			"so guests lose data that was not yet written to disk"
		c.Fix = "set ON_SHUTDOWN=shutdown in /etc/default/libvirt-guests (Debian, Ubuntu) or /etc/sysconfig/libvirt-guests"
		return c
	}
	if order, err := h.run(ctx, "systemctl", "show", "-p", "Before", "mica.service"); err != nil || !strings.Contains(order, "libvirt-guests.service") {
		c.Status = Warn
		c.Detail = "libvirt-guests.service shuts guests down with the host, but Mica is not ordered to stop after it: " +
			"guests lose DHCP, DNS and metadata while they shut down"
		c.Fix = "run Mica with the packaged mica.service, or add Before=libvirt-guests.service to your own unit"
	}
	return c
}

// guestsAtShutdown returns libvirt-guests' action: shutdown or suspend. The default is in its script, and differs
// between distributions and versions.
func (h *host) guestsAtShutdown() (what string) {
	for _, path := range []string{"/usr/libexec/libvirt-guests.sh", "/usr/lib/libvirt/libvirt-guests.sh", "/etc/sysconfig/libvirt-guests", "/etc/default/libvirt-guests"} {
		if m := onShutdown.FindStringSubmatch(h.read(path)); m != nil {
			what = m[1]
		}
	}
	return what
}

var onShutdown = regexp.MustCompile(`(?m)^ON_SHUTDOWN=["']?(\w+)`)

// clock checks the time that guests get.
func (h *host) clock(_ context.Context, _ Config) Check {
	c := Check{Name: "clock", Status: Pass, Detail: "synchronized: guests can use this host as a time source"}
	ask := h.synchronized
	if ask == nil {
		ask = func() (bool, error) { c, err := ntp.HostClock(); return c.Synchronized, err }
	}
	if synchronized, err := ask(); err != nil || !synchronized {
		c.Status = Warn
		c.Detail = "this host's clock is not synchronized: the time service at 169.254.169.123 reports this, so guests do not use it"
		c.Fix = "run a time service, such as chrony or systemd-timesyncd, with a time server that this host can reach"
	}
	return c
}
