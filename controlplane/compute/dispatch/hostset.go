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

// hostAssignments contains one host's assignments, which are the items (keyed messages) that tell it what to run, and
// tracks which items its session has sent. The items have three origins:
//   - A cell computes items for this host only, from one database row.
//   - A shared item, such as a VPC, is computed once for many hosts.
//   - A stream is a large set of items, such as a VPC's interfaces, with a log of changes that hosts subscribe to.
type hostAssignments struct {
	id            string                   // the host's ID
	wake          chan struct{}            // signaled when there may be something to send
	cells         map[source]*sourceCell   // one cell for each row that concerns the host
	ownItems      map[string]*agentpb.Item // the items of those cells, by key
	needs         map[string]int           // how many of those cells need each shared item, by name
	sharedItems   map[string]*sharedItem   // the shared items that the host receives, by key
	subscriptions map[*itemStream]struct{} // the streams to which the host subscribes
	form          interfaceForm            // the form in which the host receives interfaces
	wakeLater     chan struct{}            // like wake, for changes caused by other hosts, which can be batched
	removed       bool                     // the host was removed from the cache
	missedChanges bool                     // the host fell too far behind a stream, and must receive all its items again

	changed     map[string]struct{}      // keys whose items may have to be sent again
	droppedKeys map[string]struct{}      // keys of items from streams that the host no longer subscribes to; it must delete them
	sent        map[string]*agentpb.Item // the last item sent under each key, except the items of streams
	seq         uint64                   // the number of the last update; 0 before the first update
}

// interfaceForm is the form in which a host learns about the network interfaces of its VPCs.
type interfaceForm byte

const (
	formMerged interfaceForm = iota // merged into the items of their VPCs and security groups
	formFlat                        // as individual items
	formNone                        // not at all, because the host's guests are simulated and have no network
)

// interfaceFormOf returns the form that an agent asks for in its first message.
func interfaceFormOf(h *agentpb.Hello) interfaceForm {
	switch {
	case h.Flat && h.Alone:
		return formNone
	case h.Flat:
		return formFlat
	}
	return formMerged
}

// addHost computes a host's assignments, and keeps them up to date from now on. If the cache already has the host from
// an earlier session, that entry is replaced.
func (s *assignmentCache) addHost(host string, as interfaceForm) *hostAssignments {
	s.mu.Lock()
	defer s.mu.Unlock()

	if old := s.hosts[host]; old != nil {
		old.remove(s)
	}

	h := &hostAssignments{
		id: host, form: as, wake: make(chan struct{}, 1), wakeLater: make(chan struct{}, 1), cells: map[source]*sourceCell{}, ownItems: map[string]*agentpb.Item{}, needs: map[string]int{}, sharedItems: map[string]*sharedItem{},
		subscriptions: map[*itemStream]struct{}{}, changed: map[string]struct{}{}, droppedKeys: map[string]struct{}{}, sent: map[string]*agentpb.Item{},
	}
	s.hosts[host] = h

	// Create a cell for each existing row that concerns the host.
	s.markDirty(h.cellFor(source{sourceHost, host}))
	for b := range store.BootsByHost.All(s.view, host) {
		s.markDirty(h.cellFor(source{sourceBoots, b.Instance}))
	}
	for v := range store.VolumesByHost.All(s.view, host) {
		s.markDirty(h.cellFor(source{sourceVolume, v.ID}))
	}
	for _, byHost := range lifecycle.NodesByHost {
		for g := range byHost.All(s.view, host) {
			s.markDirty(h.cellFor(source{sourceNetworkNode, g.ID}))
		}
	}
	for b := range store.RouterBoxesByHost.All(s.view, host) {
		s.markDirty(h.cellFor(source{sourceRouterBox, b.ID}))
	}
	for x := range store.StraysByHost.All(s.view, host) {
		s.markDirty(h.cellFor(source{sourceStray, x.ID}))
	}
	for x := range store.SnapshotsByBusy.All(s.view, host) {
		s.markDirty(h.cellFor(source{sourceSnapshot, x.ID}))
		s.markDirty(h.cellFor(source{sourceSnapshotLine, x.Line}))
	}
	for x := range store.ImageTasksByBusy.All(s.view, host) {
		s.markDirty(h.cellFor(source{sourceExport, x.ID}))
	}

	s.recomputeDirty()
	return h
}

// removeHost stops updating a host's assignments.
func (s *assignmentCache) removeHost(h *hostAssignments) {
	s.mu.Lock()
	defer s.mu.Unlock()
	h.remove(s)
}

// remove removes the host, its cells and its subscriptions from the cache.
func (h *hostAssignments) remove(s *assignmentCache) {
	if h.removed {
		return
	}

	h.removed = true
	delete(s.hosts, h.id)
	delete(s.needsChanged, h)

	for _, p := range h.cells {
		s.setDependencies(p, nil)
	}
	for x := range h.subscriptions {
		delete(x.positions, h)
	}
	for _, x := range h.sharedItems {
		x.removeHost(s, h)
	}
}

// notify wakes the host's session.
func (h *hostAssignments) notify() {
	select {
	case h.wake <- struct{}{}:
	default:
	}
}

// notifyLater wakes the host's session after a delay of at most batchDelay, so that several changes share one update.
func (h *hostAssignments) notifyLater() {
	select {
	case h.wakeLater <- struct{}{}:
	default:
	}
}

// markChanged records that the item with a key may have changed, and wakes the host's session.
func (h *hostAssignments) markChanged(key string) {
	h.changed[key] = struct{}{}
	h.notify()
}

// sourceCell caches the items that a host receives because of one database row, such as an instance or a volume. It is
// recomputed when any row that it has read changes.
type sourceCell struct {
	readSet
	host   *hostAssignments
	source source // identifies the row
	items  []*agentpb.Item
	needs  []string // the names of the shared items that these items require
}

// cellFor returns the host's cell for a row. A new cell is empty until it is computed.
func (h *hostAssignments) cellFor(of source) *sourceCell {
	p := h.cells[of]
	if p == nil {
		p = &sourceCell{host: h, source: of}
		h.cells[of] = p
	}
	return p
}

// recompute implements cell. It rebuilds the cell's items, and marks those that differ as changed. It deletes the cell
// if its row no longer concerns the host.
func (p *sourceCell) recompute(s *assignmentCache) {
	h, there := p.host, false
	var a *assigner
	s.trackReads(p, h.id, func(x *assigner) { a, there = x, x.addSource(p.source) })

	// An unchanged item keeps its pointer, so that it is not sent again.
	before := p.items
	p.items = nil
	for key, item := range a.items {
		i := slices.IndexFunc(before, func(had *agentpb.Item) bool { return had.Key == key })
		if i >= 0 && proto.Equal(before[i], item) {
			item = before[i]
		}
		p.items = append(p.items, item)
		if h.ownItems[key] != item {
			h.ownItems[key] = item
			h.markChanged(key)
		}
	}

	for _, had := range before {
		if a.items[had.Key] == nil && h.ownItems[had.Key] == had { // keep the key if another cell now provides its item
			delete(h.ownItems, had.Key)
			h.markChanged(had.Key)
		}
	}

	needed := p.needs
	p.needs = slices.Sorted(maps.Keys(a.needs))
	if !slices.Equal(needed, p.needs) {
		h.addNeeds(s, p.needs, 1)
		h.addNeeds(s, needed, -1)
	}

	if !there {
		s.setDependencies(p, nil)
		delete(h.cells, p.source)
	}
}

// addNeeds adds delta to the host's reference count of each named shared item.
func (h *hostAssignments) addNeeds(s *assignmentCache, names []string, delta int) {
	for _, name := range names {
		had := h.needs[name]
		if h.needs[name] += delta; h.needs[name] == 0 {
			delete(h.needs, name)
		}
		if had == 0 || had+delta == 0 {
			s.needsChanged[h] = struct{}{}
		}
	}
}

// updateSharedItems gives the host the shared items that its cells need, and the further shared items that those
// require, such as a VPC's peered VPCs. It removes the host's other shared items.
func (h *hostAssignments) updateSharedItems(s *assignmentCache) {
	// A security group has one key but two names: "rules ID" for its rules and members, and "members ID" for only its
	// members. If both are needed, the first must win, so the cells' own needs are entered first.
	want := map[string]string{} // names by key
	for name := range h.needs {
		want[sharedItemKey(name)] = name
	}
	for name := range h.needs {
		for _, more := range s.getShared(name).needs {
			if key := sharedItemKey(more); want[key] == "" {
				want[key] = more
			}
		}
	}

	var left []*sharedItem
	for key, x := range h.sharedItems {
		if want[key] != x.name {
			left = append(left, x)
			delete(h.sharedItems, key)
			h.markChanged(key)
		}
	}

	for key, name := range want {
		if h.sharedItems[key] == nil {
			x := s.getShared(name)
			x.hosts[h] = struct{}{}
			h.sharedItems[key] = x
			h.markChanged(key)
		}
	}

	h.updateSubscriptions(s)
	for _, x := range left {
		x.removeHost(s, h)
	}
}

// updateSubscriptions subscribes the host to the item streams of its VPCs, and cancels its other subscriptions. The
// streams carry DNS records, interfaces and, if the host has tunnels to other hosts, which host each interface is on.
func (h *hostAssignments) updateSubscriptions(s *assignmentCache) {
	want := map[*itemStream]bool{}
	for _, x := range h.sharedItems {
		if records := s.zoneStream(h, x.name); records != nil {
			want[records] = true
		}
		if len(x.vpcIDs) == 0 {
			continue
		}

		// A host also needs the names of the VPCs at a transit gateway, although it does not have those VPCs.
		for _, id := range x.vpcIDs {
			want[&s.vpcs[id].details] = h.form == formFlat
		}
		if x.base.GetGroup() == nil && h.needs[machineAddressesName] > 0 && h.form != formNone {
			want[&s.vpcs[x.vpcIDs[0]].locations] = true
		}
	}

	for x := range h.subscriptions {
		if !want[x] {
			x.unsubscribe(h)
		}
	}
	for x, hear := range want {
		if _, hears := h.subscriptions[x]; hear && !hears {
			x.subscribe(h)
		}
	}
}

// item returns the item that is assigned to the host under a key, or nil. It does not cover the items of streams, such
// as other hosts' interfaces.
func (h *hostAssignments) item(s *assignmentCache, key string) *agentpb.Item {
	if item := h.ownItems[key]; item != nil {
		return item
	}
	if x := h.sharedItems[key]; x != nil {
		return x.item(s, h)
	}
	return nil
}

// allItems returns all items that are assigned to a host, by key, and the version of the database from which they were
// computed. It returns false if the host was removed from the cache.
func (s *assignmentCache) allItems(h *hostAssignments) (map[string]*agentpb.Item, store.View, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()

	out := maps.Clone(h.ownItems)
	for key, x := range h.sharedItems {
		if item := x.item(s, h); item != nil {
			out[key] = item
		}
	}

	for x := range h.subscriptions {
		for key, p := range x.items {
			if p.visibleTo(h.id) {
				out[key] = p.item
			}
		}
	}
	return out, s.view, !h.removed
}

// errMissedChanges means that a host must reconnect to receive all its items again.
var errMissedChanges = errors.New("this session has missed changes; reconnect to resynchronize")

// nextUpdate returns the differences between the items last sent to a host and its current assignments, or nil if
// nothing has changed. It also returns the version of the database from which the update was computed.
func (s *assignmentCache) nextUpdate(h *hostAssignments) (*agentpb.Update, store.View, error) {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.invalid || h.missedChanges || h.removed {
		return nil, s.view, errMissedChanges
	}

	put, del := map[string]*agentpb.Item{}, h.droppedKeys
	h.droppedKeys = map[string]struct{}{}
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

	for x := range h.subscriptions {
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
