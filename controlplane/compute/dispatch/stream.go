package dispatch

import (
	"iter"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/proto/agentpb"
)

// itemStream is a set of items to which many hosts subscribe, with a log of recent changes. A host can thus be sent one
// changed item without examining the other items.
type stream struct {
	now   map[string]place // by key
	log   []step           // oldest first
	first int              // the number of changes that were dropped from the start of the log
	hosts map[*hostSet]int // each host's position in the log, including the dropped changes
}

func newStream() stream { return stream{now: map[string]place{}, hosts: map[*hostSet]int{}} }

// locatedItem is an item that describes a resource, with the host that has the resource. That host does not receive the
// item.
type place struct {
	host string        // empty if all subscribers receive the item
	item *agentpb.Item // nil if the item does not exist
}

// visible reports whether a host receives the item.
func (p place) visible(host string) bool { return p.item != nil && p.host != host }

// itemChange is an entry in a stream's log.
type step struct {
	key     string
	was, is place
}

// nothingSent is the log position of a host that has not received any item yet.
const nothing = -1

// maxBacklog is how many changes a host may fall behind before it can need a new complete update.
const longest = 1 << 16

// set stores an item, and notifies the subscribers that can see the change. A nil item deletes the key.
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

	// Trim the log. A host that still needs the dropped changes must reconnect.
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

// subscribe subscribes a host to the stream. Its next update contains all items.
func (x *stream) join(h *hostSet) {
	x.hosts[h] = nothing
	h.hears[x] = struct{}{}
	h.hint()
}

// unsubscribe unsubscribes a host, and has it drop all items that it received from the stream.
func (x *stream) leave(h *hostSet) {
	for key := range x.told(h) {
		h.gone[key] = struct{}{}
	}
	delete(x.hosts, h)
	delete(h.hears, x)
	h.hint()
}

// sentKeys yields the keys of the items that a host has received and still has, as of its position in the log.
func (x *stream) told(h *hostSet) iter.Seq[string] {
	return func(yield func(string) bool) {
		if x.hosts[h] == nothing {
			return
		}

		// Find the value that each changed item had at the host's position.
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

	// Find the value that each changed item had at the host's position.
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
