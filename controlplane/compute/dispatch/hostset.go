package dispatch

import (
	"errors"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// hostAssignments contains one host's assignments, and tracks which items its session has sent.
type hostSet struct {
	id    string
	wake  chan struct{}            // signaled when there may be something to send
	parts map[source]*part         // one cell for each row that concerns the host
	own   map[string]*agentpb.Item // the items of those cells, by key
	needs map[string]int           // how many of those cells need each shared item, by name
	has   map[string]*shared       // the host's shared items and their dependencies, by key
	hears map[*stream]struct{}     // the streams to which the host subscribes
	form  form                     // the form in which the host receives interfaces
	soon  chan struct{}            // like wake, for changes caused by other hosts, which can be batched
	ended bool                     // the host was removed from the cache
	late  bool                     // the host has missed changes, and needs a new complete update

	changed map[string]struct{}      // keys whose items may have to be sent again
	gone    map[string]struct{}      // keys of the items from cancelled subscriptions, which the host must drop
	sent    map[string]*agentpb.Item // the last item sent under each key, except the items of streams
	seq     uint64                   // the number of the last update; 0 before the first update
}

// interfaceForm is the form in which a host learns about the network interfaces of its VPCs.
type form byte

const (
	whole form = iota // merged into the items of their VPCs and security groups
	flat              // as individual items
	alone             // not at all, because the host's guests are simulated and have no network
)

func formOf(h *agentpb.Hello) form {
	switch {
	case h.Flat && h.Alone:
		return alone
	case h.Flat:
		return flat
	}
	return whole
}

// addHost computes a host's assignments, and keeps them up to date from now on. It replaces any earlier entry of that
// host.
func (s *sets) enter(host string, as form) *hostSet {
	s.mu.Lock()
	defer s.mu.Unlock()

	if old := s.hosts[host]; old != nil {
		old.end(s)
	}

	h := &hostSet{
		id: host, form: as, wake: make(chan struct{}, 1), soon: make(chan struct{}, 1), parts: map[source]*part{}, own: map[string]*agentpb.Item{}, needs: map[string]int{}, has: map[string]*shared{},
		hears: map[*stream]struct{}{}, changed: map[string]struct{}{}, gone: map[string]struct{}{}, sent: map[string]*agentpb.Item{},
	}
	s.hosts[host] = h

	// Create a cell for each existing row that concerns the host.
	s.soil(h.part(source{ofHost, host}))
	for b := range store.BootsByHost.All(s.view, host) {
		s.soil(h.part(source{ofBoots, b.Instance}))
	}
	for v := range store.VolumesByHost.All(s.view, host) {
		s.soil(h.part(source{ofVolume, v.ID}))
	}
	for _, byHost := range lifecycle.NodesByHost {
		for g := range byHost.All(s.view, host) {
			s.soil(h.part(source{ofNAT, g.ID}))
		}
	}
	for x := range store.StraysByHost.All(s.view, host) {
		s.soil(h.part(source{ofStray, x.ID}))
	}
	for x := range store.SnapshotsByBusy.All(s.view, host) {
		s.soil(h.part(source{ofSnapshot, x.ID}))
		s.soil(h.part(source{ofLine, x.Line}))
	}
	for x := range store.ImageTasksByBusy.All(s.view, host) {
		s.soil(h.part(source{ofExport, x.ID}))
	}

	s.renew()
	return h
}

// removeHost stops updating a host's assignments.
func (s *sets) leave(h *hostSet) {
	s.mu.Lock()
	defer s.mu.Unlock()
	h.end(s)
}

// remove removes the host, its cells and its subscriptions from the cache.
func (h *hostSet) end(s *sets) {
	if h.ended {
		return
	}

	h.ended = true
	delete(s.hosts, h.id)
	delete(s.unsettled, h)

	for _, p := range h.parts {
		s.relate(p, nil)
	}
	for x := range h.hears {
		delete(x.hosts, h)
	}
	for _, x := range h.has {
		x.leave(s, h)
	}
}

// notify wakes the host's session.
func (h *hostSet) hint() {
	select {
	case h.wake <- struct{}{}:
	default:
	}
}

// notifyLater wakes the host's session once batchDelay has passed since its last update.
func (h *hostSet) hintLater() {
	select {
	case h.soon <- struct{}{}:
	default:
	}
}

// markChanged records that the item with a key may have changed, and wakes the host's session.
func (h *hostSet) differs(key string) {
	h.changed[key] = struct{}{}
	h.hint()
}

// sourceCell is a cache cell with the items that a host receives because of one row, such as an instance or a volume.
type part struct {
	notes
	host  *hostSet
	of    source
	items []*agentpb.Item
	needs []string // the names of the shared items that these items require
}

// cellFor returns the host's cell for a row. A new cell is empty until it is computed.
func (h *hostSet) part(of source) *part {
	p := h.parts[of]
	if p == nil {
		p = &part{host: h, of: of}
		h.parts[of] = p
	}
	return p
}

// recompute implements cell.
func (p *part) make(s *sets) {
	h, there := p.host, false
	var a *assigner
	s.look(p, h.id, func(x *assigner) { a, there = x, x.because(p.of) })

	// An unchanged item keeps its pointer, so that it is not sent again.
	before := p.items
	p.items = nil
	for key, item := range a.items {
		i := slices.IndexFunc(before, func(had *agentpb.Item) bool { return had.Key == key })
		if i >= 0 && proto.Equal(before[i], item) {
			item = before[i]
		}
		p.items = append(p.items, item)
		if h.own[key] != item {
			h.own[key] = item
			h.differs(key)
		}
	}

	for _, had := range before {
		if a.items[had.Key] == nil && h.own[had.Key] == had { // otherwise another cell has taken over the key
			delete(h.own, had.Key)
			h.differs(had.Key)
		}
	}

	needed := p.needs
	p.needs = slices.Sorted(maps.Keys(a.needs))
	if !slices.Equal(needed, p.needs) {
		h.need(s, p.needs, 1)
		h.need(s, needed, -1)
	}

	if !there {
		s.relate(p, nil)
		delete(h.parts, p.of)
	}
}

// addNeeds adds delta to the host's reference count of each named shared item.
func (h *hostSet) need(s *sets, names []string, more int) {
	for _, name := range names {
		had := h.needs[name]
		if h.needs[name] += more; h.needs[name] == 0 {
			delete(h.needs, name)
		}
		if had == 0 || had+more == 0 {
			s.unsettled[h] = struct{}{}
		}
	}
}

// updateSharedItems gives the host the shared items that its cells need, and the dependencies of those items. It
// removes the host's other shared items.
func (h *hostSet) settle(s *sets) {
	// A security group has two names with one key. A direct need ("rules ID") takes precedence over a dependency
	// ("members ID").
	want := map[string]string{} // names by key
	for name := range h.needs {
		want[keyOf(name)] = name
	}
	for name := range h.needs {
		for _, more := range s.get(name).needs {
			if key := keyOf(more); want[key] == "" {
				want[key] = more
			}
		}
	}

	var left []*shared
	for key, x := range h.has {
		if want[key] != x.name {
			left = append(left, x)
			delete(h.has, key)
			h.differs(key)
		}
	}

	for key, name := range want {
		if h.has[key] == nil {
			x := s.get(name)
			x.hosts[h] = struct{}{}
			h.has[key] = x
			h.differs(key)
		}
	}

	h.listen(s)
	for _, x := range left {
		x.leave(s, h)
	}
}

// updateSubscriptions subscribes the host to the item streams of its VPCs, and cancels its other subscriptions. The
// streams carry DNS records, interfaces and, if the host has tunnels to other hosts, the location of each interface.
func (h *hostSet) listen(s *sets) {
	want := map[*stream]bool{}
	for _, x := range h.has {
		if records := s.zoneStream(h, x.name); records != nil {
			want[records] = true
		}
		if len(x.in) == 0 {
			continue
		}
		v := s.vpcs[x.in[0]]
		want[&v.all] = h.form == flat
		if x.core.GetGroup() == nil && h.needs[machines] > 0 && h.form != alone {
			want[&v.remotes] = true
		}
	}

	for x := range h.hears {
		if !want[x] {
			x.leave(h)
		}
	}
	for x, hear := range want {
		if _, hears := h.hears[x]; hear && !hears {
			x.join(h)
		}
	}
}

// item returns the item that is assigned to the host under a key, or nil. It does not cover the items of streams, such
// as other hosts' interfaces.
func (h *hostSet) item(s *sets, key string) *agentpb.Item {
	if item := h.own[key]; item != nil {
		return item
	}
	if x := h.has[key]; x != nil {
		return x.item(s, h)
	}
	return nil
}

// allItems returns all items that are assigned to a host, by key, and the state from which they were computed. It
// returns false if the host was removed from the cache.
func (s *sets) all(h *hostSet) (map[string]*agentpb.Item, store.View, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()

	out := maps.Clone(h.own)
	for key, x := range h.has {
		if item := x.item(s, h); item != nil {
			out[key] = item
		}
	}

	for x := range h.hears {
		for key, p := range x.now {
			if p.visible(h.id) {
				out[key] = p.item
			}
		}
	}
	return out, s.view, !h.ended
}

// errMissedChanges means that a host must reconnect to receive a complete update.
var errBehind = errors.New("this session has missed changes; reconnect to resynchronize")

// nextUpdate returns the differences between the items last sent to a host and its current assignments, or nil if
// nothing has changed. It also returns the state from which the update was computed.
func (s *sets) next(h *hostSet) (*agentpb.Update, store.View, error) {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.lost || h.late || h.ended {
		return nil, s.view, errBehind
	}

	put, del := map[string]*agentpb.Item{}, h.gone
	h.gone = map[string]struct{}{}
	for key := range h.changed {
		switch had, now := h.sent[key], h.item(s, key); {
		case now == nil && had != nil:
			del[key] = struct{}{}
			delete(h.sent, key)
		case now != nil && had != now:
			h.sent[key] = now
			if !proto.Equal(had, now) {
				put[key] = now
			}
		}
	}
	clear(h.changed)

	for x := range h.hears {
		x.addUnsent(h, put, del)
	}
	if h.seq > 0 && len(put)+len(del) == 0 {
		return nil, s.view, nil
	}

	u := &agentpb.Update{Complete: h.seq == 0}
	for _, key := range slices.Sorted(maps.Keys(put)) {
		u.Put = append(u.Put, put[key])
	}
	for _, key := range slices.Sorted(maps.Keys(del)) {
		if put[key] == nil { // an item that has only moved to another stream is not deleted
			u.Del = append(u.Del, key)
		}
	}

	h.seq++
	u.Seq = h.seq
	return u, s.view, nil
}
