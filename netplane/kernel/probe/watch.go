package probe

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/netplane/plan"
)

// Watch describes the probe (a test packet) to watch for. The sender may be this host or another host.
type Watch struct {
	VPC          string       // the ID of the destination VPC
	ENI          string       // the ID of the receiving interface, which belongs to a guest or a NAT gateway
	Sources      []netip.Addr // the possible source addresses; nil means any
	Destinations []netip.Addr // the destination address on arrival, and also the address after NAT if that differs
	Protocol     int          // the IP protocol number
	Port         int          // the destination port
}

// WatchResult is what happened to a probe on this host.
type WatchResult struct {
	Arrived    string         // the name of the device on which the probe arrived, or "" if it did not arrive
	Passed     bool           // the VPC's firewall let the probe pass to the interface
	Delivered  bool           // the probe was handed to the guest or NAT gateway that has the interface
	Translated netip.AddrPort // only for a NAT gateway: the source after translation
	Left       string         // only for a NAT gateway: the name of the device through which the translated probe left
	Seen       []Sighting     // every observation of the probe, in chronological order
	// Increased lists the firewall counters that increased, in the order in which a packet passes their rules. For
	// rules in a NAT gateway's namespace, Counter.VPC is the ID of the gateway's interface.
	Increased []Counter
}

// Sighting is one observation of the probe on a network device in the VPC's namespace.
type Sighting struct {
	Link        string // the device's name
	Out         bool   // the device sent the packet instead of receiving it
	Source      netip.AddrPort
	Destination netip.AddrPort
}

// watchGrace is how long End waits for a probe that may still be on its way between the hosts.
const watchGrace = 500 * time.Millisecond

// maxObservations limits the recorded events and frames, because unrelated traffic can look like the probe.
const maxObservations = 512

// ActiveWatch is a running watch for a probe. Call End or Close to stop it.
type ActiveWatch struct {
	tap               string           // the name of the device that delivers frames to the receiving interface
	target            Watch            // the probe to look for
	vpc               plan.Namespace   // the configuration of the destination VPC
	natNamespace      watchedNamespace // the NAT gateway's namespace; zero if the interface is not a NAT gateway
	natAddresses      []netip.Addr     // the NAT gateway's addresses
	countedNamespaces []plan.Namespace // the namespaces whose rule counters are read: the VPC's and the NAT gateway's
	countersAtStart   [][]savedChain   // the counters of those namespaces when the watch started
	connections       *conntrackWatch  // reports new connections from the kernel's connection tracker (conntrack)
	links             *linkWatch       // captures frames on the VPC's devices
	closeOnce         sync.Once

	mu      sync.Mutex
	events  []conntrackEvent // the connections so far that could be the probe
	frames  []Sighting       // the captured frames so far that could be the probe
	updated chan struct{}    // signals that events or frames has grown
}

// Start starts watching for a probe in the VPC that is configured as n. A probe that is sent after Start returns cannot
// be missed. prefix begins the names of this installation's devices and namespaces.
func Start(ctx context.Context, of Watch, n plan.Namespace, prefix string) (*ActiveWatch, error) {
	i, ok := interfaceOf(n, of.ENI)
	if !ok {
		return nil, fmt.Errorf("watch for a probe to %s: %w", of.ENI, ErrNoInterface)
	}
	if len(of.Destinations) == 0 {
		return nil, fmt.Errorf("watch for a probe to %s: no destination", of.ENI)
	}

	of.Protocol = protocolTo(of.Destinations[0], of.Protocol)
	w := &ActiveWatch{tap: plan.TapName(prefix, of.ENI), target: of, vpc: n, countedNamespaces: []plan.Namespace{n}, updated: make(chan struct{}, 1)}
	places, from := watchedNamespaces([]plan.Namespace{n}), of.Sources

	// A NAT gateway forwards the probe with its own address as the source, so also watch its namespace and its
	// addresses.
	if i.NAT {
		w.natNamespace = watchedNamespace{namespace: plan.ServiceNamespaceName(prefix, i.ID)}
		w.natAddresses = []netip.Addr{i.PrivateIP}
		if i.PublicIP.IsValid() {
			w.natAddresses = append(w.natAddresses, i.PublicIP)
		}
		places = append(places, w.natNamespace)
		w.countedNamespaces = append(w.countedNamespaces, plan.Namespace{Name: w.natNamespace.namespace, VPCID: i.ID})
		if from != nil {
			from = append(slices.Clone(from), w.natAddresses...)
		}
	}

	var err error
	if w.countersAtStart, err = readCounters(ctx, w.family(), w.countedNamespaces); err != nil {
		return nil, err
	}
	if w.connections, err = watchConntrack(places, w.matches, w.recordEvent); err != nil {
		return nil, err
	}
	if w.links, err = watchLinks(n.Name, linkFilter{w.family(), of.Protocol, of.Port, from, of.Destinations}, w.recordFrame); err != nil {
		w.connections.close()
		return nil, fmt.Errorf("watch for a probe in %s: %w", n.Name, err)
	}
	return w, nil
}

func (w *ActiveWatch) family() plan.Family { return plan.FamilyOf(w.target.Destinations[0]) }

// matches reports whether a connection could be the probe. It ignores the source port, which is not known until the
// probe is sent.
func (w *ActiveWatch) matches(t tuple) bool {
	port := w.target.Port
	if isEcho(w.target.Protocol) {
		port = 0
	}
	return int(t.protocol) == w.target.Protocol && int(t.dst.Port()) == port && slices.Contains(w.target.Destinations, t.dst.Addr()) &&
		(w.target.Sources == nil || slices.Contains(w.target.Sources, t.src.Addr()) || slices.Contains(w.natAddresses, t.src.Addr()))
}

func (w *ActiveWatch) recordEvent(s conntrackEvent) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.events) < maxObservations {
		w.events = append(w.events, s)
	}
	w.notify()
}

func (w *ActiveWatch) recordFrame(s Sighting) {
	w.mu.Lock()
	defer w.mu.Unlock()
	// GuestEnd is the temporary device that injects the probe, not part of its path.
	if len(w.frames) < maxObservations && s.Link != guestEnd {
		w.frames = append(w.frames, s)
	}
	w.notify()
}

// notify wakes End, if it is waiting. It never blocks.
func (w *ActiveWatch) notify() {
	select {
	case w.updated <- struct{}{}:
	default:
	}
}

// Close ends the watch.
func (w *ActiveWatch) Close() {
	w.closeOnce.Do(func() {
		w.links.close()
		w.connections.close()
	})
}

// End stops the watch, and reports what happened to the probe that has the given source port. If the probe got no
// reply, its conntrack entries are deleted.
func (w *ActiveWatch) End(ctx context.Context, port int) (WatchResult, error) {
	defer w.Close()

	timer := time.NewTimer(watchGrace)
	defer timer.Stop()
	out, of, over := w.result(port)
	for waiting := true; waiting && !over; out, of, over = w.result(port) {
		select {
		case <-ctx.Done():
			return out, ctx.Err()
		case <-timer.C:
			waiting = false
		case <-w.updated:
		}
	}

	after, err := readCounters(ctx, w.family(), w.countedNamespaces)
	if err != nil {
		return out, errors.Join(err, deleteEntries(of))
	}
	for n, c := range w.countedNamespaces {
		out.Increased = append(out.Increased, increasedCounters(c.VPCID, w.countersAtStart[n], after[n])...)
	}

	if slices.ContainsFunc(of, func(s conntrackEvent) bool { return s.answered }) {
		return out, nil
	}
	return out, deleteEntries(of)
}

// result returns what has been observed so far of the probe with the given source port, and its conntrack events.
// finished is true if the probe has completed its path, so waiting longer would add nothing.
func (w *ActiveWatch) result(port int) (out WatchResult, of []conntrackEvent, finished bool) {
	w.mu.Lock()
	defer w.mu.Unlock()

	for _, s := range w.events {
		// True for the packet that the NAT gateway forwarded.
		switch again := slices.Contains(w.natAddresses, s.tuple.src.Addr()); {
		case again && s.tuple.src == out.Translated:
		case again || int(s.tuple.src.Port()) != port:
			continue
		case s.place == w.natNamespace:
			out.Translated = s.replyTo
		default:
			out.Passed = true
		}
		of = append(of, s)
	}

	for _, f := range w.frames {
		again := slices.Contains(w.natAddresses, f.Source.Addr())
		if !again && int(f.Source.Port()) != port {
			continue
		}
		out.Seen = append(out.Seen, f)
		switch {
		case again && f.Out && out.Delivered && !slices.ContainsFunc(w.vpc.Links, func(l plan.Link) bool { return l.Name == f.Link && l.Kind == plan.KindBridge }):
			out.Left = f.Link
		case !again && f.Out && f.Link == w.tap:
			out.Delivered, out.Passed = true, true
		case !again && !f.Out:
			out.Arrived = cmp.Or(out.Arrived, f.Link)
		}
	}

	return out, of, (out.Delivered && w.natNamespace.namespace == "") || out.Left != ""
}
