package dispatch

import (
	"iter"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/proto/agentpb"
)

// stream is a set of items that many hosts have, with what changed of it of late: so a host
// hears of one without a look at the others.
type stream struct {
	now   map[string]place
	log   []step
	first int              // how many steps were before the log
	hosts map[*hostSet]int // how far each has heard
}

func newStream() stream { return stream{now: map[string]place{}, hosts: map[*hostSet]int{}} }

// place is an item, and the host that is not told of it because it is there.
type place struct {
	host string
	item *agentpb.Item // nil: there is none
}

// visible reports whether a host receives it.
func (p place) visible(host string) bool { return p.item != nil && p.host != host }

// step is a change of an item.
type step struct {
	key     string
	was, is place
}

// nothing is how far a host has heard that has received nothing yet.
const nothing = -1

// longest is how many changes a host may be behind. It begins again then.
const longest = 1 << 16

// set changes an item.
func (x *stream) set(key string, is place) {
	was := x.now[key]
	if was.host == is.host && proto.Equal(was.item, is.item) {
		return
	}
	if x.now[key] = is; is.item == nil {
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

// join has a host hear of everything from now on.
func (x *stream) join(h *hostSet) {
	x.hosts[h] = nothing
	h.hears[x] = struct{}{}
	h.hint()
}

// leave has a host forget everything.
func (x *stream) leave(h *hostSet) {
	for key := range x.told(h) {
		h.gone[key] = struct{}{}
	}
	delete(x.hosts, h)
	delete(h.hears, x)
	h.hint()
}

// told yields the keys of what a host has received if it has heard so far.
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

// tell adds to an update what a host has not heard.
func (x *stream) tell(h *hostSet, put map[string]*agentpb.Item, del map[string]struct{}) {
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
