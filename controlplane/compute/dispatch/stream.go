package dispatch

import (
	"iter"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/proto/agentpb"
)

// stream is a set of items that many hosts receive, with a log of recent changes. A host can thus be sent one changed
// item without examining the other items.
type stream struct {
	now   map[string]place
	log   []step
	first int              // the number of steps that were dropped from the start of the log
	hosts map[*hostSet]int // each host's position in the log
}

func newStream() stream { return stream{now: map[string]place{}, hosts: map[*hostSet]int{}} }

// place is an item and the host on which it is located. That host does not receive the item.
type place struct {
	host string
	item *agentpb.Item // nil if the item does not exist
}

// visible reports whether a host receives the item.
func (p place) visible(host string) bool { return p.item != nil && p.host != host }

// step is a change of an item.
type step struct {
	key     string
	was, is place
}

// nothing is the log position of a host that has not received any item yet.
const nothing = -1

// longest is how many changes a host may fall behind before it has to start over.
const longest = 1 << 16

// set changes an item.
func (x *stream) set(key string, is place) {
	was := x.now[key]
	if was.host == is.host && proto.Equal(was.item, is.item) {
		return
	}
	x.now[key] = is
	if is.item == nil {
		delete(x.now, key)
	}
	x.log = append(x.log, step{key, was, is})
	for h := range x.hosts {
		if was.visible(h.id) || is.visible(h.id) {
			h.hintLater()
		}
	}
	if len(x.log) > 2*longest {
		x.first, x.log = x.first+longest, slices.Clone(x.log[longest:])
		for h, at := range x.hosts {
			if at != nothing && at < x.first {
				h.late = true
				h.hint()
			}
		}
	}
}

// join subscribes a host to the stream. Its next update contains all items.
func (x *stream) join(h *hostSet) {
	x.hosts[h] = nothing
	h.hears[x] = struct{}{}
	h.hint()
}

// leave unsubscribes a host, and has it drop all items that it received from the stream.
func (x *stream) leave(h *hostSet) {
	for key := range x.told(h) {
		h.gone[key] = struct{}{}
	}
	delete(x.hosts, h)
	delete(h.hears, x)
	h.hint()
}

// told yields the keys of the items that a host has, as of its position in the log.
func (x *stream) told(h *hostSet) iter.Seq[string] {
	return func(yield func(string) bool) {
		if x.hosts[h] == nothing {
			return
		}
		then := map[string]place{}
		for _, s := range x.log[max(x.hosts[h]-x.first, 0):] {
			if _, ok := then[s.key]; !ok {
				then[s.key] = s.was
			}
		}
		for key, p := range x.now {
			if _, ok := then[key]; !ok && p.visible(h.id) && !yield(key) {
				return
			}
		}
		for key, p := range then {
			if p.visible(h.id) && !yield(key) {
				return
			}
		}
	}
}

// addUnsent adds to an update the changes that a host has not received yet.
func (x *stream) addUnsent(h *hostSet, put map[string]*agentpb.Item, del map[string]struct{}) {
	at := x.hosts[h]
	x.hosts[h] = x.first + len(x.log)
	if at == nothing {
		for key, p := range x.now {
			if p.visible(h.id) {
				put[key] = p.item
			}
		}
		return
	}
	then := map[string]place{}
	for _, s := range x.log[max(at-x.first, 0):] {
		if _, ok := then[s.key]; !ok {
			then[s.key] = s.was
		}
	}
	for key, was := range then {
		if is := x.now[key]; is.visible(h.id) {
			put[key] = is.item
		} else if was.visible(h.id) {
			del[key] = struct{}{}
		}
	}
}
