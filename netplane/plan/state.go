package plan

import (
	"fmt"
	"net/netip"
	"slices"
)

// State says which interfaces have admitted a connection, and therefore let its replies pass. EC2 tracks connections for
// each interface. A namespace has only one conntrack entry for a connection, however many of its interfaces that crosses,
// so the entry's labels name the interfaces. DESIGN.md explains them.
//
// The bits are in the order of the kernel's labels. A connection that an earlier release tracked has none.
type State [16]byte

// The labels of a connection.
const (
	// labelPartial means that the owner of one of the two addresses may be on this host without having admitted the
	// connection. Without it, the packets of ordinary interfaces need no further check.
	labelPartial     = iota
	labelSource      // the owner of the source address has sent the first packet
	labelDestination // the owner of the destination address has admitted it
	labelBridged     // the source has sent it to a neighbour's MAC, so no route applies
	// The next two labels say that an end has admitted only a segment from the middle of a TCP connection. That lets
	// the other end's reset return, and nothing else.
	labelSourceMidstream
	labelDestinationMidstream
	firstRouterLabel // even, so that the two labels of a router differ in their last bit
)

// routerSlots is the number of routers that the labels can tell apart.
const routerSlots = (len(State{})*8 - firstRouterLabel) / 2

// routerLabels say that a router has received, or sent, a packet in the direction of the connection's first packet.
type routerLabels struct{ received, sent int }

// labelsOf derives a router's labels from its primary address, so they are the same on every host.
func labelsOf(router Interface) routerLabels {
	slot := int(router.primary().As16()[15]) % routerSlots
	return routerLabels{received: firstRouterLabel + 2*slot, sent: firstRouterLabel + 2*slot + 1}
}

func (s State) has(label int) bool { return s[label/8]&(1<<(label%8)) != 0 }

func (s State) with(labels ...int) State {
	for _, label := range labels {
		s[label/8] |= 1 << (label % 8)
	}
	return s
}

// unlabelled reports whether an earlier release tracked the connection. Every interface lets such a connection pass.
func (s State) unlabelled() bool { return s == State{} }

// holds reports whether the owner of an address has admitted the connection. end is labelSource or labelDestination.
func (s State) holds(end int) bool { return s.has(end) || s.unlabelled() }

// HasEnd reports whether the owner of one of the two addresses has admitted the connection. Such an entry has seen both
// directions, whereas a router may see only one.
func (s State) HasEnd() bool { return s.holds(labelSource) || s.holds(labelDestination) }

// Union returns the state of a connection of which two hosts knew different interfaces.
func (s State) Union(other State) State {
	if s.unlabelled() || other.unlabelled() {
		return State{}
	}

	complete := !s.has(labelPartial) || !other.has(labelPartial)
	for n := range s {
		s[n] |= other[n]
	}
	if complete {
		s[0] &^= 1 << labelPartial
	}
	return s
}

// Reversed returns the state for an entry in which the other direction counts as the original one.
func (s State) Reversed() State {
	var out State
	for label := range len(s) * 8 {
		switch {
		case !s.has(label), label == labelBridged, label == labelSourceMidstream, label == labelDestinationMidstream:
		case label == labelPartial:
			out = out.with(label)
		case label == labelSource:
			out = out.with(labelDestination)
		case label == labelDestination:
			out = out.with(labelSource)
		default: // a router has received what it would have sent, and the reverse
			out = out.with(label ^ 1)
		}
	}
	return out
}

// Leaving returns the state that a guest takes along to another host. owns recognizes the guest's addresses. The result
// is false if the guest has not admitted the connection.
func (v VPC) Leaving(f Flow, owns func(netip.Addr) bool) (State, bool) {
	_, admitted := v.share(f, owns)
	return f.State, admitted
}

// Arriving returns the part of a connection's state that a host accepts from a guest that moves there.
func (v VPC) Arriving(f Flow, owns func(netip.Addr) bool) (State, bool) {
	share, admitted := v.share(f, owns)

	// If the other end is on this host, only this host knows whether that end has admitted the connection.
	other := f.Src
	if owns(f.Src) {
		other = f.Dst
	}
	if _, otherHere := (judge{v: v}).byAddress(other); otherHere || f.State.has(labelPartial) {
		return share, admitted
	}

	return f.State, admitted
}

// share returns the labels of a connection that belong to one guest.
func (v VPC) share(f Flow, owns func(netip.Addr) bool) (share State, admitted bool) {
	if owns(f.Src) && f.State.holds(labelSource) {
		share = share.with(labelSource)
	}
	if owns(f.Src) && f.State.has(labelBridged) {
		share = share.with(labelBridged)
	}
	if owns(f.Dst) && f.State.holds(labelDestination) {
		share = share.with(labelDestination)
	}
	for _, i := range v.Interfaces {
		if i.isRouter() && owns(i.PrivateIP) {
			share = share.with(f.State.among(labelsOf(i))...)
		}
	}

	return share.with(labelPartial), !share.unlabelled()
}

// among returns those of a router's labels that are set.
func (s State) among(r routerLabels) []int {
	return slices.DeleteFunc([]int{r.received, r.sent}, func(label int) bool { return !s.has(label) })
}

// The matches for labels, as iptables-save prints them.

func hasLabel(label int) string { return fmt.Sprintf(`-m connlabel --label "%d"`, label) }

func lacksLabel(label int) string { return fmt.Sprintf(`-m connlabel ! --label "%d"`, label) }

func setLabel(label int) string { return hasLabel(label) + " --set" }
