package dispatch

import (
	"slices"
	"sync"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// assignmentCache keeps the assignments of this server's hosts up to date with the state. Like a spreadsheet, it
// consists of cells. A cell is, for example, the items that a host receives because of one instance, or a security
// group that many hosts receive.
//
// Each cell records which rows it read, and the store reports which rows a commit wrote. A commit therefore recomputes
// only the cells that it affects, and its cost does not depend on the size of the state.
type sets struct {
	mu      sync.Mutex
	feed    *store.Follower        // delivers the commits; nil if the cache is computed for one fixed view
	view    store.View             // the version of the state that the cells reflect
	readers map[store.Mark]readers // the cells that have read each row or index key
	stale   []cell                 // the cells that must be recomputed
	hosts   map[string]*hostSet    // by host ID
	shared  map[string]*shared     // by name; see sharedItemKey
	vpcs    map[string]*vpcSet     // by VPC ID
	zones   map[string]*zoneSet    // by the ID of the Route 53 hosted zone
	// needsChanged contains the hosts whose list of required shared items may have changed.
	unsettled map[*hostSet]struct{}
	lost      bool // changes were missed, so all hosts need a new complete update
}

func newSets(v store.View) *sets {
	return &sets{
		view: v, readers: map[store.Mark]readers{}, unsettled: map[*hostSet]struct{}{},
		hosts: map[string]*hostSet{}, shared: map[string]*shared{}, vpcs: map[string]*vpcSet{}, zones: map[string]*zoneSet{},
	}
}

// Assignments returns all items that are assigned to a host, by key. The result depends only on the state.
func Assignments(v store.View, host string) map[string]*agentpb.Item {
	return assignments(v, host, whole)
}

// FlatAssignments is like Assignments, for a host that receives the interfaces of its VPCs as individual items.
func FlatAssignments(v store.View, host string) map[string]*agentpb.Item {
	return assignments(v, host, flat)
}

// computeAssignments computes a host's assignments from scratch, in a temporary cache.
func assignments(v store.View, host string, as form) map[string]*agentpb.Item {
	s := newSets(v)
	out, _, _ := s.all(s.enter(host, as))
	return out
}

// cell is a value that is computed from rows, and is recomputed when a row that it read is written.
type cell interface {
	// dependencies returns the record of what the cell has read.
	seen() *notes
	// recompute computes the cell's value from the cache's current view.
	make(s *sets)
}

// readSet records the rows and index keys that a cell has read.
type notes struct {
	marks []store.Mark // sorted
	stale bool         // the cell must be recomputed
}

func (n *notes) seen() *notes { return n }

// cellSet contains the cells that have read one row or index key. There are usually few, so it starts as a slice. It
// becomes a map for a row with many readers, such as a VPC's row, which all its interfaces read.
type readers struct {
	few  []cell
	many map[cell]struct{}
}

// maxCellsInSlice is the size above which a cellSet becomes a map.
const fewReaders = 16

func (r readers) with(c cell) readers {
	switch {
	case r.many != nil:
		r.many[c] = struct{}{}
	case len(r.few) < fewReaders:
		r.few = append(r.few, c)
	default:
		r.many = map[cell]struct{}{c: {}}
		for _, c := range r.few {
			r.many[c] = struct{}{}
		}
		r.few = nil
	}
	return r
}

func (r readers) without(c cell) readers {
	delete(r.many, c)
	if i := slices.Index(r.few, c); i >= 0 {
		r.few = slices.Delete(r.few, i, i+1)
	}
	return r
}

// trackReads runs fn on the cache's view of the state, and records the rows that fn reads as the dependencies of c.
// host is empty for a cell that belongs to no host.
func (s *sets) look(c cell, host string, fn func(a *assigner)) {
	var read store.Notes
	fn(&assigner{r: s.view.Noting(&read), host: host, items: map[string]*agentpb.Item{}, needs: map[string]bool{}})
	s.relate(c, read.Marks())
}

// setDependencies replaces the record of what a cell has read, and marks the cell as up to date. now must be sorted.
// With nil, no write affects the cell any more.
func (s *sets) relate(c cell, now []store.Mark) {
	n := c.seen()
	before := n.marks
	n.stale = false
	if slices.Equal(before, now) {
		return
	}

	n.marks = slices.Clone(now)
	for _, m := range before {
		if _, still := slices.BinarySearch(now, m); still {
			continue
		}
		if left := s.readers[m].without(c); len(left.few)+len(left.many) > 0 {
			s.readers[m] = left
		} else {
			delete(s.readers, m)
		}
	}

	for _, m := range now {
		if _, had := slices.BinarySearch(before, m); !had {
			s.readers[m] = s.readers[m].with(c)
		}
	}
}

// markDirty queues a cell for recomputation.
func (s *sets) soil(c cell) {
	if n := c.seen(); !n.stale {
		n.stale = true
		s.stale = append(s.stale, c)
	}
}

// run updates the cache after commits until stop is closed.
func (s *sets) run(db store.DB, stop <-chan struct{}) {
	for range store.Commits(db, stop) {
		s.turn()
	}
}

// advance updates the cache to the latest state, and wakes the sessions of the affected hosts.
func (s *sets) turn() {
	s.mu.Lock()
	defer s.mu.Unlock()

	schema := s.view.Schema()
	wrote, known := s.feed.Next()
	s.view, s.lost = s.feed.View(), s.lost || !known
	all := s.lost || s.view.Schema() != schema

	for _, x := range wrote {
		if matters(x) {
			s.touch(x)
		}
	}
	s.renew()

	if all {
		for _, h := range s.hosts {
			h.hint()
		}
	}
}

// invalidate marks as dirty all cells that a write may change. It creates the cells of new rows.
func (s *sets) touch(x store.Write) {
	for host, of := range sources(x) {
		if h := s.hosts[host]; h != nil {
			s.soil(h.part(of))
		}
	}
	for vpc, id := range interfacesOf(x) {
		if v := s.vpcs[vpc]; v != nil {
			s.soil(v.nic(id))
		}
	}
	s.touchRecords(x)

	for m := range x.Marks {
		r := s.readers[m]
		for _, c := range r.few {
			s.soil(c)
		}
		for c := range r.many {
			s.soil(c)
		}
	}
}

// recomputeDirty recomputes dirty cells until none is left. It also updates the hosts' shared items, whenever those
// cells need other shared items than before.
func (s *sets) renew() {
	for len(s.stale)+len(s.unsettled) > 0 {
		if last := len(s.stale) - 1; last >= 0 {
			c := s.stale[last]
			s.stale[last] = nil
			s.stale = s.stale[:last]
			if c.seen().stale { // otherwise the cell was dropped or is already recomputed
				c.make(s)
			}
			continue
		}

		for h := range s.unsettled {
			delete(s.unsettled, h)
			h.settle(s)
		}
	}
}

// runningCache is an assignmentCache whose goroutines keep it up to date. It exists while at least one host is
// connected.
type following struct {
	*sets
	users int // the sessions that use the cache
	stop  chan struct{}
}

// acquireCache returns the cache of this server's assignments, and starts a new cache if there is no valid one. The
// caller must call done when it no longer uses the cache.
func (s *Server) follow() (all *sets, done func()) {
	s.mu.Lock()
	defer s.mu.Unlock()

	f := s.follows
	if f == nil || f.isLost() {
		feed := s.DB.Follow()
		f = &following{sets: newSets(feed.View()), stop: make(chan struct{})}
		f.feed = feed
		f.soil(new(everybody))
		f.renew()
		s.follows = f
		go f.run(s.DB, f.stop)
		go f.judge(s.Log, func() { s.differences.Add(1) }, f.stop)
	}

	f.users++
	return f.sets, func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		f.users--
		if f.users == 0 {
			close(f.stop)
			if s.follows == f {
				s.follows = nil
			}
		}
	}
}

func (s *sets) isLost() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.lost
}
