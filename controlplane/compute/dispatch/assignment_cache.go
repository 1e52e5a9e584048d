package dispatch

import (
	"slices"
	"sync"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// sets keeps what this server's hosts are to have up to date with the state. It is made of
// cells: what a host has because of one instance, what an interface is to the rest of its VPC,
// a group that many hosts have. The store tells which rows a commit wrote, and each cell knows
// which it has read. So a commit costs what it concerns, however much there is besides.
type sets struct {
	mu      sync.Mutex
	feed    *store.Follower // nil: the state stands still
	view    store.View
	readers map[store.Mark]readers
	stale   []cell
	hosts   map[string]*hostSet
	shared  map[string]*shared
	vpcs    map[string]*vpcSet
	zones   map[string]*zoneSet
	// unsettled are hosts that may need other shared items now.
	unsettled map[*hostSet]struct{}
	lost      bool // what was written is not known: all hosts begin again
}

func newSets(v store.View) *sets {
	return &sets{
		view: v, readers: map[store.Mark]readers{}, unsettled: map[*hostSet]struct{}{},
		hosts: map[string]*hostSet{}, shared: map[string]*shared{}, vpcs: map[string]*vpcSet{}, zones: map[string]*zoneSet{},
	}
}

// Assignments returns everything a host is to have, by key. It is a function of the
// state alone.
func Assignments(v store.View, host string) map[string]*agentpb.Item {
	return assignments(v, host, whole)
}

// FlatAssignments is Assignments for a host that takes the interfaces of its VPCs one by one.
func FlatAssignments(v store.View, host string) map[string]*agentpb.Item {
	return assignments(v, host, flat)
}

func assignments(v store.View, host string, as form) map[string]*agentpb.Item {
	s := newSets(v)
	out, _, _ := s.all(s.enter(host, as))
	return out
}

// cell is something that is made of rows, and made again when one that it read was written.
type cell interface {
	seen() *notes
	make(s *sets)
}

// notes are what a cell has read.
type notes struct {
	marks []store.Mark
	stale bool
}

func (n *notes) seen() *notes { return n }

// readers are the cells that have read one thing: mostly few, but all interfaces of a VPC read
// its row.
type readers struct {
	few  []cell
	many map[cell]struct{}
}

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

// look runs fn on the newest state, for a host or for none, and notes what the cell reads.
func (s *sets) look(c cell, host string, fn func(a *assigner)) {
	var read store.Notes
	fn(&assigner{r: s.view.Noting(&read), host: host, items: map[string]*agentpb.Item{}, needs: map[string]bool{}})
	s.relate(c, read.Marks())
}

// relate remembers what a cell has read, instead of what it read before.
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

// soil has a cell made again.
func (s *sets) soil(c cell) {
	if n := c.seen(); !n.stale {
		n.stale = true
		s.stale = append(s.stale, c)
	}
}

// run follows the state until stop is closed.
func (s *sets) run(db store.DB, stop <-chan struct{}) {
	for range store.Commits(db, stop) {
		s.turn()
	}
}

// turn goes to the newest state, and wakes the hosts that it concerns.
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

// touch marks all cells that a write may change.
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

// renew makes again what is stale, until nothing is.
func (s *sets) renew() {
	for len(s.stale)+len(s.unsettled) > 0 {
		if last := len(s.stale) - 1; last >= 0 {
			c := s.stale[last]
			s.stale[last] = nil
			if s.stale = s.stale[:last]; c.seen().stale { // else it was dropped, or made meanwhile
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

// following are the sets of this server's hosts while it has any.
type following struct {
	*sets
	users int
	stop  chan struct{}
}

// follow returns the sets of this server's hosts. done ends the caller's use of them.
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
		if f.users--; f.users == 0 {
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
