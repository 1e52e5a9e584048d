package dispatch

import (
	"slices"
	"sync"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// assignmentCache keeps each connected host's assignments, the items that tell it what to run, up to date with the
// state (the cluster's database). Like a spreadsheet, it consists of cells, which are values computed from rows. A cell
// is, for example, the items that a host receives because of one instance, or a security group that many hosts receive.
//
// Each cell records which rows it read, and the store reports which rows a commit wrote. A commit therefore recomputes
// only the cells that it affects, and its cost does not depend on the size of the state.
type assignmentCache struct {
	mu      sync.Mutex
	feed    *store.Follower             // delivers the commits; nil if the cache is computed for one fixed view
	view    store.View                  // the version of the state that the cells reflect
	readers map[store.Mark]cellSet      // the cells that have read each row or index key
	dirty   []cell                      // the cells that must be recomputed
	hosts   map[string]*hostAssignments // by host ID
	shared  map[string]*sharedItem      // the items that many hosts receive, by a name such as "vpc vpc-123"
	vpcs    map[string]*vpcInterfaces   // each VPC's network interfaces, by VPC ID
	zones   map[string]*zoneRecords     // each Route 53 hosted zone's DNS records, by zone ID
	// needsChanged contains the hosts whose list of required shared items may have changed.
	needsChanged map[*hostAssignments]struct{}
	invalid      bool // changes were missed, so all hosts need a new complete update
}

func newAssignmentCache(v store.View) *assignmentCache {
	return &assignmentCache{
		view: v, readers: map[store.Mark]cellSet{}, needsChanged: map[*hostAssignments]struct{}{},
		hosts: map[string]*hostAssignments{}, shared: map[string]*sharedItem{}, vpcs: map[string]*vpcInterfaces{}, zones: map[string]*zoneRecords{},
	}
}

// Assignments returns all items that are assigned to a host, by key. A VPC's network interfaces appear only inside the
// items of the VPC and its security groups. The result depends only on v.
func Assignments(v store.View, host string) map[string]*agentpb.Item {
	return computeAssignments(v, host, formMerged)
}

// FlatAssignments is like Assignments, but returns each network interface of the host's VPCs as a separate item.
func FlatAssignments(v store.View, host string) map[string]*agentpb.Item {
	return computeAssignments(v, host, formFlat)
}

// computeAssignments computes a host's assignments from scratch, in a temporary cache.
func computeAssignments(v store.View, host string, as interfaceForm) map[string]*agentpb.Item {
	s := newAssignmentCache(v)
	out, _, _ := s.allItems(s.addHost(host, as))
	return out
}

// cell is a value that is computed from rows, and is recomputed when a row that it read is written.
type cell interface {
	// dependencies returns the record of what the cell has read.
	dependencies() *readSet
	// recompute computes the cell's value from the cache's current view.
	recompute(s *assignmentCache)
}

// readSet records the rows and index keys that a cell has read.
type readSet struct {
	marks []store.Mark // identifiers of the rows and index keys, sorted
	dirty bool         // the cell must be recomputed
}

// dependencies implements cell for the types that embed a readSet.
func (n *readSet) dependencies() *readSet { return n }

// cellSet contains the cells that have read one row or index key. There are usually few, so it starts as a slice. It
// becomes a map for a row with many readers, such as a VPC's row, which all its interfaces read.
type cellSet struct {
	few  []cell            // used up to maxCellsInSlice cells
	many map[cell]struct{} // used instead of few above that size
}

// maxCellsInSlice is the size above which a cellSet becomes a map.
const maxCellsInSlice = 16

// with returns the set with c added. Like append, it may modify the original.
func (r cellSet) with(c cell) cellSet {
	switch {
	case r.many != nil:
		r.many[c] = struct{}{}
	case len(r.few) < maxCellsInSlice:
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

// without returns the set with c removed. It may modify the original.
func (r cellSet) without(c cell) cellSet {
	delete(r.many, c)
	if i := slices.Index(r.few, c); i >= 0 {
		r.few = slices.Delete(r.few, i, i+1)
	}
	return r
}

// trackReads runs fn with an assigner, which builds a host's items from the cache's view of the state. It records the
// rows that fn reads as the dependencies of c. host is empty for a cell that belongs to no host.
func (s *assignmentCache) trackReads(c cell, host string, fn func(a *assigner)) {
	var read store.Notes
	fn(&assigner{r: s.view.Noting(&read), host: host, items: map[string]*agentpb.Item{}, needs: map[string]bool{}})
	s.setDependencies(c, read.Marks())
}

// setDependencies records that a cell has read the rows and index keys in now, which must be sorted, and marks the cell
// as up to date. If now is nil, no write affects the cell any more.
func (s *assignmentCache) setDependencies(c cell, now []store.Mark) {
	n := c.dependencies()
	before := n.marks
	n.dirty = false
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
func (s *assignmentCache) markDirty(c cell) {
	if n := c.dependencies(); !n.dirty {
		n.dirty = true
		s.dirty = append(s.dirty, c)
	}
}

// run updates the cache after commits until stop is closed.
func (s *assignmentCache) run(db store.DB, stop <-chan struct{}) {
	for range store.Commits(db, stop) {
		s.advance()
	}
}

// advance updates the cache to the latest state, and wakes the sessions of the affected hosts.
func (s *assignmentCache) advance() {
	s.mu.Lock()
	defer s.mu.Unlock()

	schema := s.view.Schema()
	wrote, known := s.feed.Next()
	s.view, s.invalid = s.feed.View(), s.invalid || !known
	all := s.invalid || s.view.Schema() != schema

	for _, x := range wrote {
		if affectsAssignments(x) {
			s.invalidate(x)
		}
	}
	s.recomputeDirty()

	if all {
		for _, h := range s.hosts {
			h.notify()
		}
	}
}

// invalidate marks as dirty all cells that a write may change. If the write adds a row that needs its own cell,
// invalidate also creates that cell.
func (s *assignmentCache) invalidate(x store.Write) {
	for host, of := range sourcesOf(x) {
		if h := s.hosts[host]; h != nil {
			s.markDirty(h.cellFor(of))
		}
	}
	for vpc, id := range interfacesOf(x) {
		if v := s.vpcs[vpc]; v != nil {
			s.markDirty(v.cellFor(id))
		}
	}
	s.invalidateRecord(x)

	for m := range x.Marks {
		r := s.readers[m]
		for _, c := range r.few {
			s.markDirty(c)
		}
		for c := range r.many {
			s.markDirty(c)
		}
	}
}

// recomputeDirty recomputes dirty cells until none is left. If a host's cells then need different shared items, such as
// another VPC, it also updates which shared items that host receives.
func (s *assignmentCache) recomputeDirty() {
	for len(s.dirty)+len(s.needsChanged) > 0 {
		if last := len(s.dirty) - 1; last >= 0 {
			c := s.dirty[last]
			s.dirty[last] = nil
			s.dirty = s.dirty[:last]
			if c.dependencies().dirty { // a queued cell may have been dropped or recomputed meanwhile
				c.recompute(s)
			}
			continue
		}

		for h := range s.needsChanged {
			delete(s.needsChanged, h)
			h.updateSharedItems(s)
		}
	}
}

// runningCache is an assignmentCache whose goroutines keep it up to date. It exists while at least one host is
// connected.
type runningCache struct {
	*assignmentCache
	users int           // the number of host sessions that use the cache
	stop  chan struct{} // closed to end the goroutines
}

// acquireCache returns the cache of this server's assignments, and starts a new cache if there is no valid one. The
// caller must call done when it no longer uses the cache.
func (s *Server) acquireCache() (all *assignmentCache, done func()) {
	s.mu.Lock()
	defer s.mu.Unlock()

	f := s.cache
	if f == nil || f.isInvalid() {
		feed := s.DB.Follow()
		f = &runningCache{assignmentCache: newAssignmentCache(feed.View()), stop: make(chan struct{})}
		f.feed = feed
		f.markDirty(new(membershipCell))
		f.recomputeDirty()
		s.cache = f
		go f.run(s.DB, f.stop)
		go f.checkConsistency(s.Log, func() { s.inconsistencies.Add(1) }, f.stop)
	}

	f.users++
	return f.assignmentCache, func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		f.users--
		if f.users == 0 {
			close(f.stop)
			if s.cache == f {
				s.cache = nil
			}
		}
	}
}

// isInvalid reports whether the cache has missed changes and must be replaced.
func (s *assignmentCache) isInvalid() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.invalid
}
