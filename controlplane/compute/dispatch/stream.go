package dispatch

import (
	"iter"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/proto/agentpb"
)

// itemStream is a set of items to which many hosts subscribe, with a log of recent changes. An item is one piece of the
// configuration that hosts receive, such as a DNS record. The log lets a host be sent only the changed items, without
// examining the others.
type itemStream struct {
	items     map[string]locatedItem // by key
	log       []itemChange           // oldest first
	logOffset int                    // the number of changes that were dropped from the start of the log
	// For each subscribed host, the number of changes it has been sent; subtract logOffset to index log.
	positions map[*hostAssignments]int
}

func newItemStream() itemStream {
	return itemStream{items: map[string]locatedItem{}, positions: map[*hostAssignments]int{}}
}

// locatedItem is an item together with the host on which the described resource is. That host knows its own resources,
// and so does not receive the item.
type locatedItem struct {
	host string        // empty if all subscribers receive the item
	item *agentpb.Item // nil if the item does not exist
}

// visibleTo reports whether a host receives the item.
func (p locatedItem) visibleTo(host string) bool { return p.item != nil && p.host != host }

// itemChange is an entry in a stream's log.
type itemChange struct {
	key           string
	before, after locatedItem
}

// nothingSent is the log position of a host that has not received any item yet.
const nothingSent = -1

// maxBacklog is how many past changes the log always keeps. A host that falls further behind may have to reconnect and
// receive all items again.
const maxBacklog = 1 << 16

// set stores an item, and notifies the subscribers that can see the change. A nil item deletes the key.
func (x *itemStream) set(key string, is locatedItem) {
	was := x.items[key]
	if was.host == is.host && proto.Equal(was.item, is.item) {
		return
	}

	x.items[key] = is
	if is.item == nil {
		delete(x.items, key)
	}
	x.log = append(x.log, itemChange{key, was, is})
	for h := range x.positions {
		if was.visibleTo(h.id) || is.visibleTo(h.id) {
			h.notifyLater()
		}
	}

	// Trim the log. A host that still needs the dropped changes must reconnect.
	if len(x.log) > 2*maxBacklog {
		x.logOffset, x.log = x.logOffset+maxBacklog, slices.Clone(x.log[maxBacklog:])
		for h, at := range x.positions {
			if at != nothingSent && at < x.logOffset {
				h.missedChanges = true
				h.notify()
			}
		}
	}
}

// subscribe subscribes a host to the stream. Its next update contains all items.
func (x *itemStream) subscribe(h *hostAssignments) {
	x.positions[h] = nothingSent
	h.subscriptions[x] = struct{}{}
	h.notify()
}

// unsubscribe unsubscribes a host, and has it drop all items that it received from the stream.
func (x *itemStream) unsubscribe(h *hostAssignments) {
	for key := range x.sentKeys(h) {
		h.droppedKeys[key] = struct{}{}
	}
	delete(x.positions, h)
	delete(h.subscriptions, x)
	h.notify()
}

// sentKeys yields the keys of the items that a host has received and still has, as of its position in the log.
func (x *itemStream) sentKeys(h *hostAssignments) iter.Seq[string] {
	return func(yield func(string) bool) {
		if x.positions[h] == nothingSent {
			return
		}

		// Find the value that each changed item had at the host's position.
		then := map[string]locatedItem{}
		for _, s := range x.log[max(x.positions[h]-x.logOffset, 0):] {
			if _, ok := then[s.key]; !ok {
				then[s.key] = s.before
			}
		}

		for key, p := range x.items {
			if _, ok := then[key]; !ok && p.visibleTo(h.id) && !yield(key) {
				return
			}
		}
		for key, p := range then {
			if p.visibleTo(h.id) && !yield(key) {
				return
			}
		}
	}
}

// addUnsent adds to an update the changes that a host has not received yet: new and changed items go into put, and the
// keys of removed items into del. It advances the host's position to the end of the log.
func (x *itemStream) addUnsent(h *hostAssignments, put map[string]*agentpb.Item, del map[string]struct{}) {
	at := x.positions[h]
	x.positions[h] = x.logOffset + len(x.log)
	if at == nothingSent {
		for key, p := range x.items {
			if p.visibleTo(h.id) {
				put[key] = p.item
			}
		}
		return
	}

	// Find the value that each changed item had at the host's position.
	then := map[string]locatedItem{}
	for _, s := range x.log[max(at-x.logOffset, 0):] {
		if _, ok := then[s.key]; !ok {
			then[s.key] = s.before
		}
	}

	for key, was := range then {
		if is := x.items[key]; is.visibleTo(h.id) {
			put[key] = is.item
		} else if was.visibleTo(h.id) {
			del[key] = struct{}{}
		}
	}
}
