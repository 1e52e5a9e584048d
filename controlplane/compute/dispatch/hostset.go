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

// hostSet contains one host's assignments, and tracks which of them its session has sent.
type hostSet struct {
	id    string
	wake  chan struct{} // signaled when there may be something to send
	parts map[source]*part
	own   map[string]*agentpb.Item // the items of the parts, by key
	needs map[string]int           // shared items by name, and how many parts need them
	has   map[string]*shared       // shared items by key, including their dependencies
	hears map[*stream]struct{}     // the streams to which the host subscribes
	form  form                     // the form in which the host receives interfaces
	soon  chan struct{}            // like wake, for other hosts' changes, which can be batched
	ended bool
	late  bool // the host is too far behind, and must start over

	changed map[string]struct{} // keys whose items may have to be sent again
	gone    map[string]struct{} // keys of the stream items that the host must drop
	sent    map[string]*agentpb.Item
	seq     uint64
}

// form is the form in which a host receives the interfaces of its VPCs.
type form byte

const (
	whole form = iota // merged into their VPCs and groups
	flat              // as individual items
	alone             // not at all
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

// enter creates the set of a host. It ends any earlier set of the same host.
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

// leave ends the set of a host.
func (s *sets) leave(h *hostSet) {
	s.mu.Lock()
	defer s.mu.Unlock()
	h.end(s)
}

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

// hint wakes the host's session.
func (h *hostSet) hint() {
	select {
	case h.wake <- struct{}{}:
	default:
	}
}

// hintLater wakes the host's session once the session has sent nothing for the duration gather.
func (h *hostSet) hintLater() {
	select {
	case h.soon <- struct{}{}:
	default:
	}
}

// differs records that the item with a key may have changed.
func (h *hostSet) differs(key string) {
	h.changed[key] = struct{}{}
	h.hint()
}

// part is a cell with the items that a host receives because of one row.
type part struct {
	notes
	host  *hostSet
	of    source
	items []*agentpb.Item
	needs []string
}

// part returns the host's part for a row. A new part is empty until it is computed.
func (h *hostSet) part(of source) *part {
	p := h.parts[of]
	if p == nil {
		p = &part{host: h, of: of}
		h.parts[of] = p
	}
	return p
}

// make implements cell.
func (p *part) make(s *sets) {
	h, there := p.host, false
	var a *assigner
	s.look(p, h.id, func(x *assigner) { a, there = x, x.because(p.of) })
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
		if a.items[had.Key] == nil && h.own[had.Key] == had { // otherwise another part has set it since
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

// need adjusts the number of the host's parts that need each of the named shared items.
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

// settle gives the host the shared items that its parts need, and the dependencies of those items.
func (h *hostSet) settle(s *sets) {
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

// listen subscribes the host to the streams of its VPCs: record sets, interfaces and, if other hosts can reach this
// host, the interfaces' locations.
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

// all returns all items that are assigned to a host, by key, and the state from which they were computed. It returns
// false if the host's set has ended.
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

// errBehind means that a host must start over with a complete update.
var errBehind = errors.New("this session has missed changes; reconnect to resynchronize")

// next returns the update from the items last sent to a host to its current assignments, or nil if nothing has changed.
// It also returns the state from which the update was computed.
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
		if put[key] == nil { // it may only have moved
			u.Del = append(u.Del, key)
		}
	}
	h.seq++
	u.Seq = h.seq
	return u, s.view, nil
}
