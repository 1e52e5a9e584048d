package lab

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// Partition blocks traffic between each node of a and each node of b, in both directions or only from a to b. The
// switch drops the frames, so the nodes get no notification. Machine can be used like a node's name.
func (l *Lab) Partition(a, b []string, oneWay bool) error {
	for _, name := range slices.Concat(a, b) {
		if _, err := l.node(name); err != nil && name != Machine {
			return err
		}
	}
	for _, from := range a {
		for _, to := range b {
			if from == to {
				return fmt.Errorf("%s is on both sides of the partition", from)
			}
			if err := l.cut(from, to); err != nil {
				return err
			}
			if !oneWay {
				if err := l.cut(to, from); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

func (l *Lab) cut(from, to string) error {
	cuts, err := l.Cuts()
	if err != nil || slices.Contains(cuts, Cut{from, to}) {
		return err
	}
	return l.do(l.enter(Switch, "ebtables", "-A", "FORWARD", "-i", from, "-o", to, "-j", "DROP"))
}

// Cut is a blocked direction between two ports.
type Cut struct{ From, To string }

var cutRule = regexp.MustCompile(`-i (\S+) -o (\S+) -j DROP`)

// Cuts lists the blocked directions.
func (l *Lab) Cuts() ([]Cut, error) {
	if l.init(Switch) == 0 {
		return nil, nil
	}
	out, err := l.enter(Switch, "ebtables-save").Output()
	if err != nil {
		return nil, fmt.Errorf("ebtables-save: %w", err)
	}
	var cuts []Cut
	for _, m := range cutRule.FindAllStringSubmatch(string(out), -1) {
		cuts = append(cuts, Cut{m[1], m[2]})
	}
	return cuts, nil
}

// Slow limits the bandwidth of a node, or of the link WAN, in both directions to a rate such as "1mbit". The rate "off"
// removes the limit. Up to half a second of traffic is queued, and the rest is dropped.
func (l *Lab) Slow(node, rate string) error {
	if node == WAN {
		return l.slowWAN(rate)
	}
	if _, err := l.node(node); err != nil {
		return err
	}
	if err := l.limit(node, "eth0", rate); err != nil {
		return err
	}
	return l.limit(Switch, node, rate)
}

// limit sets the rate at which a node sends through one of its devices.
func (l *Lab) limit(node, device, rate string) error {
	if rate == "off" {
		_ = l.enter(node, "tc", "qdisc", "del", "dev", device, "root").Run() // fails if the device has no qdisc
		return nil
	}
	return l.do(l.enter(node, "tc", "qdisc", "replace", "dev", device, "root", "tbf", "rate", rate, "burst", "16kb", "latency", "500ms"))
}

// slowness returns a node's rate limit, or "" if it has none.
func (l *Lab) slowness(node string) string {
	out, _ := l.enter(Switch, "tc", "qdisc", "show", "dev", node).Output()
	f := strings.Fields(string(out))
	if i := slices.Index(f, "rate"); i >= 0 && i+1 < len(f) {
		return f[i+1]
	}
	return ""
}

// Heal removes all partitions and rate limits. It does not restart or resume processes.
func (l *Lab) Heal() error {
	errs := []error{l.do(l.enter(Switch, "ebtables", "-F", "FORWARD")), l.healWAN()}
	for _, n := range l.Spec.Nodes() {
		if l.init(n.Name) != 0 && l.slowness(n.Name) != "" {
			errs = append(errs, l.Slow(n.Name, "off"))
		}
	}
	return errors.Join(errs...)
}
