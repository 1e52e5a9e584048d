package plan

import (
	"fmt"
	"net/netip"
	"slices"
)

// State records which interfaces' security groups have admitted a connection, and therefore let its replies pass. EC2
// tracks connections separately for each interface. Linux's connection tracker (conntrack) has only one entry for a
// connection in a namespace, however many interfaces the connection crosses. So Mica records the interfaces in the
// entry's 128 flag bits, which are called labels.
//
// The bits are in the kernel's order. An entry that an earlier release of Mica created has no labels.
type State [16]byte

// The labels of a connection, as bit numbers in State. A router is a guest that forwards packets for others.
const (
	// labelPartial means that the source or destination interface may be on this host without having admitted the
	// connection. Without this label, the connection's packets need no further check, except at routers.
	labelPartial     = iota
	labelSource      // the interface with the source address has sent the first packet
	labelDestination // the interface with the destination address has admitted the first packet
	labelBridged     // the source sent the packet directly to a MAC in its subnet, so no route applies
	// The next two labels mean that the source or destination has admitted only a segment from the middle of a TCP
	// connection. That lets a reset from the other end return, but no other reply.
	labelSourceMidstream
	labelDestinationMidstream
	firstRouterLabel // the routers' labels start here; even, so that a router's two differ only in the last bit
)

// routerSlots is the number of routers that the labels can tell apart.
const routerSlots = (len(State{})*8 - firstRouterLabel) / 2

// routerLabels are the two labels of one router. They mean that the router has received, or sent, a packet in the
// direction of the connection's first packet.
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

// unlabelled reports whether no label is set, which means that an earlier release of Mica admitted the connection.
// Every interface lets such a connection pass.
func (s State) unlabelled() bool { return s == State{} }

// admittedBy reports whether one end has admitted the connection. end is labelSource or labelDestination.
func (s State) admittedBy(end int) bool { return s.has(end) || s.unlabelled() }

// AdmittedByEitherEnd reports whether the source or the destination has admitted the connection. Such a conntrack entry
// has seen both directions, whereas an entry that only a router has admitted may have seen only one.
func (s State) AdmittedByEitherEnd() bool {
	return s.admittedBy(labelSource) || s.admittedBy(labelDestination)
}

// Union merges two hosts' states of the same connection, as is needed when a guest migrates.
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

// Reversed returns the state for a conntrack entry of the same connection with source and destination swapped.
func (s State) Reversed() State {
	var out State
	for label := range len(s) * 8 {
		switch {
		// These labels are unset, or apply only in the original direction.
		case !s.has(label), label == labelBridged, label == labelSourceMidstream, label == labelDestinationMidstream:
		case label == labelPartial:
			out = out.with(label)
		case label == labelSource:
			out = out.with(labelDestination)
		case label == labelDestination:
			out = out.with(labelSource)
		default: // swap the router's received and sent labels
			out = out.with(label ^ 1)
		}
	}
	return out
}

// ExportState returns the labels of connection f that a migrating guest takes to its new host. owns reports whether an
// address is the guest's. The bool is false if the guest has not admitted the connection.
func (v VPC) ExportState(f Flow, owns func(netip.Addr) bool) (State, bool) {
	_, admitted := v.guestLabels(f, owns)
	return f.State, admitted
}

// ImportState returns the labels of connection f that this host accepts from a guest that migrates here. owns reports
// whether an address is the guest's. The bool is false if the guest has not admitted the connection.
func (v VPC) ImportState(f Flow, owns func(netip.Addr) bool) (State, bool) {
	share, admitted := v.guestLabels(f, owns)

	// If the other end is on this host, only this host knows whether that end has admitted the connection. So accept
	// only the guest's own labels.
	other := f.Src
	if owns(f.Src) {
		other = f.Dst
	}
	if _, otherHere := (evaluator{vpc: v}).byAddress(other); otherHere || f.State.has(labelPartial) {
		return share, admitted
	}

	return f.State, admitted
}

// guestLabels returns the labels of a connection that belong to one guest, plus labelPartial. owns reports whether an
// address is the guest's. admitted is false if the guest has no label.
func (v VPC) guestLabels(f Flow, owns func(netip.Addr) bool) (share State, admitted bool) {
	if owns(f.Src) && f.State.admittedBy(labelSource) {
		share = share.with(labelSource)
	}
	if owns(f.Src) && f.State.has(labelBridged) {
		share = share.with(labelBridged)
	}
	if owns(f.Dst) && f.State.admittedBy(labelDestination) {
		share = share.with(labelDestination)
	}

	for _, i := range v.Interfaces {
		if i.isRouter() && owns(i.PrivateIP) {
			share = share.with(f.State.presentLabels(labelsOf(i))...)
		}
	}

	return share.with(labelPartial), !share.unlabelled()
}

// presentLabels returns the labels of a router that are set in s.
func (s State) presentLabels(r routerLabels) []int {
	return slices.DeleteFunc([]int{r.received, r.sent}, func(label int) bool { return !s.has(label) })
}

// matchLabel returns the iptables match for connections that have a label, as iptables-save prints it.
func matchLabel(label int) string { return fmt.Sprintf(`-m connlabel --label "%d"`, label) }

// matchNoLabel returns the iptables match for connections that lack a label.
func matchNoLabel(label int) string { return fmt.Sprintf(`-m connlabel ! --label "%d"`, label) }

// setLabel returns the iptables match that sets a label on the packet's connection.
func setLabel(label int) string { return matchLabel(label) + " --set" }
