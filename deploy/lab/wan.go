package lab

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/netip"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// WAN is the name of the link between two labs, and of its device in both switches.
const WAN = "wan"

// Offsets of the NAT router's two addresses in the labs' underlays.
const (
	routerInsideIndex  = 2
	routerOutsideIndex = 3
)

// Site describes the other lab at the end of a link.
type Site struct {
	Dir   string
	Range netip.Prefix
	// BehindNAT means that the other lab can connect to this one, but not the reverse.
	BehindNAT bool
}

// route returns the arguments of `ip` that give a node of this lab its route to the other lab.
func (s Spec) route() string {
	if s.Site.BehindNAT {
		// The default route leads to the machine, which may forward packets around the NAT router.
		return fmt.Sprintf("route replace unreachable %s", s.Site.Range)
	}
	return fmt.Sprintf("route replace %s via %s", s.Site.Range, s.addr(routerInsideIndex))
}

// NATAddress returns the source address with which the packets of a lab behind NAT arrive in this lab.
func (s Spec) NATAddress() netip.Addr { return s.addr(routerOutsideIndex) }

// LinkTo connects this lab to another like a home to an office: this lab's switch becomes a NAT router with a port in
// the other lab's switch. It replaces an earlier link of either lab.
func (l *Lab) LinkTo(outside *Lab) error {
	switch {
	case l.Dir == outside.Dir:
		return errors.New("a lab cannot be linked to itself")
	case l.init(Switch) == 0 || outside.init(Switch) == 0:
		return errors.New("both labs must be up; run `mica lab up` for each")
	}

	for _, side := range []*Lab{l, outside} {
		_ = side.enter(Switch, "ip", "link", "del", WAN).Run() // fails if the lab was not linked before
	}
	err := l.run("ip", "link", "add", WAN, "netns", strconv.Itoa(l.init(Switch)),
		"type", "veth", "peer", "name", WAN, "netns", strconv.Itoa(outside.init(Switch)))
	if err != nil {
		return err
	}
	if err := outside.plug(WAN); err != nil {
		return err
	}
	if err := l.becomeRouter(outside.Spec); err != nil {
		return err
	}

	if err := l.setSite(Site{Dir: outside.Dir, Range: outside.Spec.Range}); err != nil {
		return err
	}
	return outside.setSite(Site{Dir: l.Dir, Range: l.Spec.Range, BehindNAT: true})
}

// becomeRouter makes the switch forward between the two labs, and translate the addresses of its own lab.
func (l *Lab) becomeRouter(outside Spec) error {
	inner := netip.PrefixFrom(l.Spec.addr(routerInsideIndex), l.Spec.Range.Bits())
	outer := netip.PrefixFrom(outside.NATAddress(), outside.Range.Bits())
	for _, command := range []string{
		fmt.Sprintf("ip addr replace %s dev br0", inner),
		fmt.Sprintf("ip addr replace %s dev %s", outer, WAN),
		fmt.Sprintf("ip link set %s up", WAN),
		"sysctl -qw net.ipv4.ip_forward=1",
		// Public addresses move between hosts without an announcement; see quickNeighbours.
		fmt.Sprintf("sysctl -qw net.ipv4.neigh.%[1]s.base_reachable_time_ms=1000 net.ipv4.neigh.%[1]s.delay_first_probe_time=1", WAN),
		"iptables -t nat -F POSTROUTING",
		fmt.Sprintf("iptables -t nat -A POSTROUTING -o %s -j MASQUERADE", WAN),
		"iptables -F FORWARD",
		fmt.Sprintf("iptables -A FORWARD -i %s -m conntrack --ctstate NEW -j DROP", WAN),
	} {
		if err := l.do(l.enter(Switch, strings.Fields(command)...)); err != nil {
			return err
		}
	}
	return nil
}

// setSite records the other lab, and gives the running nodes their route to it. Other nodes get the route when they boot.
func (l *Lab) setSite(other Site) error {
	l.Spec.Site = &other
	b, err := json.MarshalIndent(l.Spec, "", "  ")
	if err != nil {
		return err
	}
	if err := atomicfile.Write(filepath.Join(l.Dir, "lab.json"), b, 0o600); err != nil {
		return err
	}

	for _, n := range l.Spec.Nodes() {
		if l.init(n.Name) == 0 {
			continue
		}
		if err := l.do(l.enter(n.Name, strings.Fields("ip "+l.Spec.route())...)); err != nil {
			return err
		}
	}
	return nil
}

// wanEnds returns the two labs of a link, this lab first.
func (l *Lab) wanEnds() ([]*Lab, error) {
	if l.Spec.Site == nil {
		return nil, errors.New("this lab has no link to another lab; create one with `mica lab link`")
	}
	other, err := Open(l.Spec.Site.Dir, l.Log)
	if err != nil {
		return nil, fmt.Errorf("the linked lab in %s: %w", l.Spec.Site.Dir, err)
	}
	return []*Lab{l, other}, nil
}

// slowWAN limits the link to a rate in both directions, or removes the limit if the rate is "off".
func (l *Lab) slowWAN(rate string) error {
	ends, err := l.wanEnds()
	if err != nil {
		return err
	}
	for _, end := range ends {
		if err := end.limit(Switch, WAN, rate); err != nil {
			return err
		}
	}
	return nil
}

// CutWAN drops all packets between the two labs until one of them is healed. Neither side gets a notification.
func (l *Lab) CutWAN() error {
	ends, err := l.wanEnds()
	if err != nil {
		return err
	}
	outside := ends[1]
	if l.Spec.Site.BehindNAT {
		outside = l
	}

	// Only the outer switch bridges the link's frames.
	for _, direction := range []string{"-i", "-o"} {
		if err := outside.do(outside.enter(Switch, "ebtables", "-A", "FORWARD", direction, WAN, "-j", "DROP")); err != nil {
			return err
		}
	}
	return nil
}

// healWAN undoes CutWAN and a limit of the link's rate. A lab without a link needs nothing.
func (l *Lab) healWAN() error {
	ends, err := l.wanEnds()
	if err != nil {
		return nil
	}
	for _, end := range ends {
		for _, direction := range []string{"-i", "-o"} {
			// The command fails when no such rule is left.
			for end.enter(Switch, "ebtables", "-D", "FORWARD", direction, WAN, "-j", "DROP").Run() == nil {
			}
		}
	}
	return l.slowWAN("off")
}

// WANBytes returns how many bytes this lab has sent and received over its link, with their Ethernet headers.
func (l *Lab) WANBytes() (sent, received int64, err error) {
	out, err := l.enter(Switch, "ip", "-j", "-s", "link", "show", WAN).Output()
	if err != nil {
		return 0, 0, fmt.Errorf("read the counters of the link between the labs: %w", err)
	}

	var links []struct {
		Stats64 struct{ Rx, Tx struct{ Bytes int64 } }
	}
	if err := json.Unmarshal(out, &links); err != nil || len(links) != 1 {
		return 0, 0, fmt.Errorf("unexpected output of ip link: %q", out)
	}
	return links[0].Stats64.Tx.Bytes, links[0].Stats64.Rx.Bytes, nil
}
