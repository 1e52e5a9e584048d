package probe

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/netip"
	"os"
	"slices"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/conntrack"
	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// tuple identifies the connection of a probe (a test packet) in conntrack, the kernel's table of connections.
type tuple struct {
	protocol uint8          // the IP protocol number
	src, dst netip.AddrPort // for ICMP, the source port is the echo request's ID
}

// tuple returns the key under which conntrack records the probe.
func (p Packet) tuple() tuple {
	t := tuple{uint8(p.Protocol), netip.AddrPortFrom(p.Source, uint16(p.SourcePort)), netip.AddrPortFrom(p.Destination, uint16(p.Port))}
	if isEcho(p.Protocol) {
		t.dst = netip.AddrPortFrom(p.Destination, 0)
	}
	return t
}

// tupleOf converts a tuple from package conntrack, so that it can be compared with Packet.tuple.
func tupleOf(t conntrack.Tuple) tuple {
	if isEcho(int(t.Protocol)) {
		t.Src = netip.AddrPortFrom(t.Src.Addr(), t.ICMPID)
	}
	return tuple{t.Protocol, t.Src, t.Dst}
}

// watchedNamespace is a network namespace whose connections are watched. vpc is the ID of its VPC, or empty for a NAT
// gateway's namespace.
type watchedNamespace struct{ vpc, namespace string }

func watchedNamespaces(list []plan.Namespace) (out []watchedNamespace) {
	for _, n := range list {
		out = append(out, watchedNamespace{n.VPCID, n.Name})
	}
	return out
}

// conntrackEvent is a connection tracking event about the probe. The kernel reports a new connection only after its
// first packet has passed all firewall rules, so an event proves that the probe passed.
type conntrackEvent struct {
	place       watchedNamespace // where the event occurred
	tuple       tuple            // the connection, before NAT
	answered    bool             // a reply or a refusal came back
	to, replyTo netip.AddrPort   // the destinations of the probe and of its replies, after NAT
	entry       conntrack.Entry  // the kernel's entry, kept so that it can be deleted
}

// conntrackWatch subscribes to connection tracking events. Reading the table afterwards would miss a refused
// connection, because a TCP reset deletes the entry at once.
type conntrackWatch struct {
	match   func(tuple) bool     // selects the connections to report
	onEvent func(conntrackEvent) // called from one goroutine for each namespace
	sockets []*os.File           // one for each namespace
	readers sync.WaitGroup       // the goroutines that read the sockets
}

// watchConntrack watches the namespaces in places, and calls onEvent for each event about a connection that satisfies
// match.
func watchConntrack(places []watchedNamespace, match func(tuple) bool, onEvent func(conntrackEvent)) (*conntrackWatch, error) {
	w := &conntrackWatch{match: match, onEvent: onEvent}
	const groups = 1<<(unix.NFNLGRP_CONNTRACK_NEW-1) | 1<<(unix.NFNLGRP_CONNTRACK_UPDATE-1) | 1<<(unix.NFNLGRP_CONNTRACK_DESTROY-1)
	for _, at := range places {
		var f *os.File
		err := netns.In(at.namespace, func() (err error) {
			f, err = nlmsg.NetfilterSocket(groups)
			return err
		})
		if err != nil {
			w.close()
			return nil, fmt.Errorf("watch connections in %s: %w", at.namespace, err)
		}
		w.sockets = append(w.sockets, f)
		w.readers.Go(func() { w.readEvents(f, at) })
	}
	return w, nil
}

func (w *conntrackWatch) close() {
	for _, f := range w.sockets {
		nlmsg.Interrupt(f)
	}
	w.readers.Wait()
	for _, f := range w.sockets {
		f.Close()
	}
}

// readEvents passes the matching events from the socket f of the namespace at to onEvent, until the watch is closed.
func (w *conntrackWatch) readEvents(f *os.File, at watchedNamespace) {
	buf := make([]byte, 1<<17)
	for {
		got, err := f.Read(buf)
		if errors.Is(err, unix.ENOBUFS) { // events were lost, but the socket still works
			continue
		}
		if err != nil {
			return
		}
		nlmsg.EachMessage(buf[:got], func(kind uint16, body []byte) {
			if s, ok := parseEvent(kind, body, w.match); ok {
				s.place = at
				w.onEvent(s)
			}
		})
	}
}

// parseEvent parses a netlink message, and reports whether it is an event about the probe. A deleted entry counts as
// answered, because only a refusal deletes an entry so soon.
func parseEvent(kind uint16, body []byte, match func(tuple) bool) (s conntrackEvent, ok bool) {
	e, ended, ok := conntrack.ParseEvent(kind, body)
	if !ok || !match(tupleOf(e.Orig)) {
		return s, false
	}
	return conntrackEvent{tuple: tupleOf(e.Orig), answered: ended || e.Answered(), to: e.Reply.Src, replyTo: e.Reply.Dst, entry: e}, true
}

// awaitOutcome reads events until the probe has passed all firewalls and got a reply, or a timeout expires, and records
// the outcome in out. own is the ID of the sender's VPC, and places is the number of watched namespaces. If no reply
// comes, it deletes the probe's conntrack entries.
func awaitOutcome(ctx context.Context, events <-chan conntrackEvent, own string, places int, out *Result) error {
	seen := map[string]conntrackEvent{}
	timer := time.NewTimer(verdictTimeout)
	defer timer.Stop()
	for len(seen) < places || !out.Answered {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-timer.C:
			if out.Answered {
				return nil
			}
			return deleteEntries(slices.Collect(maps.Values(seen)))
		case s := <-events:
			id := s.place.vpc
			if _, known := seen[id]; !known {
				seen[id] = s
				out.Passed = append(out.Passed, id)
				timer.Reset(replyTimeout)
			}
			if id == own {
				out.DestinationAfterNAT, out.Answered = s.to, out.Answered || s.answered
			}
		}
	}
	return nil
}

// deleteEntries deletes the conntrack entries that the events refer to.
func deleteEntries(list []conntrackEvent) error {
	var errs []error
	for _, s := range list {
		errs = append(errs, netns.In(s.place.namespace, s.entry.Delete))
	}
	return errors.Join(errs...)
}
