package doctor

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/netplane/kernel/hostfirewall"
	"github.com/micacloud/mica/netplane/plan"
)

// Port is a port of this machine that other machines must reach.
type Port struct {
	Protocol string // tcp or udp
	Address  string // HOST:PORT, as in a setting; the port is ignored if this is empty or loopback
	Purpose  string // such as "the API"
	// WireGuard says that the port is needed only while the host has devices for encrypted tunnels.
	WireGuard bool
}

// IncomingPorts runs only the check of Config.Incoming.
func IncomingPorts(ctx context.Context, cfg Config) Check {
	cfg.setDefaults()
	return runCheck(ctx, cfg, (&host{run: command}).incomingPorts)
}

// incomingPorts names the ports that the owner's firewalls close. Mica never opens them itself.
func (h *host) incomingPorts(ctx context.Context, cfg Config) Check {
	c := Check{Name: "incoming ports", Status: Pass, Detail: "Mica needs no port that other machines reach"}
	needed := h.neededPorts(ctx, cfg)
	if len(needed) == 0 {
		return c
	}

	var err error
	var closed, limited, all []string
	for _, at := range slices.SortedFunc(maps.Keys(needed), func(a, b hostfirewall.Interface) int { return a.Address.Compare(b.Address) }) {
		ports := slices.SortedFunc(maps.Keys(needed[at]), func(a, b hostfirewall.Port) int {
			return cmp.Or(cmp.Compare(a.Protocol, b.Protocol), cmp.Compare(a.Number, b.Number))
		})
		describe := func(ports ...hostfirewall.Port) string {
			var names []string
			for _, p := range ports {
				names = append(names, fmt.Sprintf("%s %d (%s)", strings.ToUpper(p.Protocol), p.Number, needed[at][p]))
			}
			return strings.Join(names, ", ")
		}
		all = append(all, describe(ports...))

		where, is6 := at.Device, at.Address.Addr().Is6()
		if is6 {
			where += " over IPv6"
		}
		firewalls, listErr := hostfirewall.List(ctx, cfg.Prefix, is6)
		err = cmp.Or(listErr, err)
		for _, f := range firewalls {
			admitted, probeErr := f.Admits(ctx, at, ports)
			if probeErr != nil {
				err = probeErr
				continue
			}

			var refused []hostfirewall.Port
			for _, p := range ports {
				if a := admitted[p]; len(a.Named) > 0 {
					limited = append(limited, fmt.Sprintf("%s admits only %v to %s", f.Manager, a.Named, describe(p)))
				} else if !a.Network {
					refused = append(refused, p)
				}
			}
			if len(refused) > 0 {
				closed = append(closed, fmt.Sprintf("%s blocks %s on %s", f.Manager, describe(refused...), where))
				command, note := openPorts(f, at, refused)
				c.suggest(command, fmt.Sprintf("this admits %v: narrow that to your machines, or add their other networks", at.Network()), note)
			}
		}
	}

	if err != nil {
		closed = append(closed, fmt.Sprintf("cannot test whether the firewall admits %s: %v", strings.Join(all, ", "), err))
	}
	if len(closed) == 0 {
		c.Detail = strings.Join(append([]string{"no firewall on this machine blocks " + strings.Join(all, ", ")}, limited...), "; ")
		return c
	}

	c.Status, c.Detail = Warn, strings.Join(append(closed, limited...), "; ")
	switch {
	case missing(err) && strings.HasPrefix(err.Error(), "nft "):
		c.suggest(h.install(nftPackages))
	case c.Fix == "" && os.Geteuid() != 0:
		c.Fix = "run mica doctor as root"
	case c.Fix == "":
		c.Fix = "check in this machine's firewall that these ports are open"
	}
	return c
}

// anyInterface stands for the uplink of a machine that has no default route yet.
var anyInterface = hostfirewall.Interface{Device: "uplink", Address: netip.PrefixFrom(somewhere.Next(), 32)}

// neededPorts returns the purpose of each port, by the interface through which other machines reach it.
func (h *host) neededPorts(ctx context.Context, cfg Config) map[hostfirewall.Interface]map[hostfirewall.Port]string {
	encrypting, _ := filepath.Glob(h.path("/sys/class/net/" + plan.WireGuardPattern(cfg.Prefix) + "*"))
	needed := map[hostfirewall.Interface]map[hostfirewall.Port]string{}
	for _, p := range cfg.Incoming {
		name, port, _ := net.SplitHostPort(p.Address)
		number, _ := strconv.Atoi(port)
		if number == 0 || (p.WireGuard && len(encrypting) == 0) {
			continue
		}
		if name == "" || name == "::" {
			name = "0.0.0.0"
		}
		addresses, _ := net.DefaultResolver.LookupNetIP(ctx, "ip4", name) // the check of the listeners reports a wrong name
		if len(addresses) == 0 {
			addresses, _ = net.DefaultResolver.LookupNetIP(ctx, "ip6", name)
		}
		if len(addresses) == 0 || addresses[0].IsLoopback() || addresses[0].Zone() != "" {
			continue
		}

		at, found := hostfirewall.InterfaceWith(addresses[0].Unmap())
		switch {
		case !found && addresses[0].Unmap().Is6():
			continue // the check of the listeners reports an address that this machine lacks
		case !found:
			at = anyInterface
		}
		if needed[at] == nil {
			needed[at] = map[hostfirewall.Port]string{}
		}
		needed[at][hostfirewall.Port{Protocol: p.Protocol, Number: number}] = p.Purpose
	}
	return needed
}
