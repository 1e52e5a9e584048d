package main

import (
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/netplane/plan"
)

// errDisagree is how `mica explain path --live` ends when the kernel does not do what the
// model says.
var errDisagree = errors.New("the model and the kernel disagree")

// printLive prints what the kernel did with a path's packet, and errs if that is not what
// the model says.
func printLive(w io.Writer, p *adminapi.Path, prefix string) error {
	l := p.Live
	if l == nil {
		return nil
	}
	h := l.Header
	packet := h.Protocol + " " + packetText(h)
	if l.Unsent != "" {
		fmt.Fprintf(w, "\nLive, on %s: no packet was sent\n", l.Host)
	} else {
		fmt.Fprintf(w, "\nLive, on %s: sent %s\n", l.Host, packet)
	}
	if l.Reached != "" && len(l.Passed) > 0 {
		fmt.Fprintf(w, "  went to %s\n", l.Reached)
	}
	printCounters(w, l.Host, l.Counters, prefix, h)
	printFar(w, l, prefix)
	fmt.Fprintf(w, "\n%s: %s\n", l.Verdict, l.Why)
	predicted := "reachable"
	if !p.Result.Found {
		predicted = "not reachable"
	}
	switch {
	case l.Disagrees:
		fmt.Fprintf(w, "\nMODEL AND KERNEL DISAGREE: the model says %s, the kernel's verdict is %s\n", predicted, l.Verdict)
		return fmt.Errorf("%w: the model says %s, the packet was %s", errDisagree, predicted, l.Verdict)
	case l.Verdict == adminapi.VerdictUnknown:
		fmt.Fprintf(w, "\nThe model says %s; the probe is inconclusive but does not contradict it\n", predicted)
	default:
		fmt.Fprintln(w, "\nModel and kernel agree")
	}
	return nil
}

// printCounters prints the rules that counted packets on a host, and what shows them there.
func printCounters(w io.Writer, host string, counters []adminapi.Counter, prefix string, h model.Header) {
	if len(counters) > 0 {
		fmt.Fprintln(w, "  counters that increased during the probe (other traffic also counts):")
	}
	var looked []string
	for _, c := range counters {
		fmt.Fprintf(w, "     %-6s %s\n", c.Table, c.Rule)
		command := fmt.Sprintf("ip netns exec %s %s -t %s -vnxL", plan.NamespaceName(prefix, c.VPC), iptablesFor(h), c.Table)
		if !slices.Contains(looked, command) {
			looked = append(looked, command)
		}
	}
	look(w, host+"# ", looked...)
}

// printFar prints what the host saw of a packet to whom it was to come first.
func printFar(w io.Writer, l *adminapi.Live, prefix string) {
	f := l.Far
	switch {
	case f == nil:
		return
	case f.Unasked != "":
		fmt.Fprintf(w, "\nOn %s, at %s: not observed: %s\n", f.Host, f.Interface, f.Unasked)
		return
	case len(f.Seen) == 0:
		fmt.Fprintf(w, "\nOn %s, at %s: the packet did not arrive\n", f.Host, f.Interface)
	default:
		fmt.Fprintf(w, "\nOn %s, at %s:\n", f.Host, f.Interface)
	}
	for _, s := range f.Seen {
		way := "in on"
		if s.Out {
			way = "out on"
		}
		fmt.Fprintf(w, "  %-6s %-15s %s > %s\n", way, s.Link, s.Source, s.Destination)
	}
	if f.Host != l.Host { // else they were printed above
		printCounters(w, f.Host, f.Counters, prefix, l.Header)
	}
}
