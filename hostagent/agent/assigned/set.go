// Package assigned keeps what the servers have assigned to a host: boots, volumes, VPCs, groups and
// the rest, by key. The set is on disk before anything acts on it, and takes an update at a
// cost that does not depend on how much else it holds.
package assigned

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/proto/agentpb"
)

// ErrGap says that an update was missed: only a new session's complete one helps.
var ErrGap = errors.New("gap in the sequence of assignments")

// Options say where and how a set is kept.
type Options struct {
	Path string
	Keys Keys // nil: user data is saved as it is
	// Runs reports whether a boot runs on this host; nil: none does.
	Runs func(*agentpb.Boot) bool
	// Volatile says that the set need not outlive a power cut: the host is simulated.
	Volatile bool
	// InPlace says that nobody goes on with a set that was replaced, as there is no network to make of it.
	InPlace bool
}

// Set is the host's assignments, as last sent by the servers. It is on disk before
// anything acts on it, so that a restarted agent goes on without them.
type Set struct {
	opts Options

	writing sync.Mutex // one change at a time
	journal journal
	mu      sync.RWMutex
	seq     uint64
	rev     uint64
	items   map[string]*agentpb.Item // replaced, never changed, but with inPlace
	// nics are the items of interfaces, of which there may be thousands: they are changed in place.
	nics    map[string]*agentpb.Item
	flat    bool // the servers send interfaces one by one
	keeps   bool // something is kept
	renamed renamed
	records records
	// history is what the servers knew when they sent the newest update, nil if none said so.
	history *agentpb.History
	found   *Index // nil: nobody has asked since a boot was another
	shares  *shares
	read    atomic.Int64 // items of interfaces that were gone through so far
}

// isNIC says of which items there may be thousands: neighbours, and where they are.
func isNIC(key string) bool {
	return strings.HasPrefix(key, "nic/") || strings.HasPrefix(key, "remote/")
}

// Open reads the saved set; without a file it is empty. A damaged file is an error: acting on half a
// set could end guests that should run.
func Open(opts Options) (*Set, error) {
	a := &Set{opts: opts}
	return a, a.load()
}

// Of returns a set of these items, by key, that is in memory only and takes no updates.
func Of(items map[string]*agentpb.Item) *Set {
	a := new(Set)
	a.hold(items)
	return a
}

// Cost returns how many interfaces' items were read so far, and the bytes of updates that were appended
// since the whole set was written. Neither is to grow with the size of a VPC.
func (a *Set) Cost() (read, appended int64) {
	a.writing.Lock()
	defer a.writing.Unlock()
	return a.read.Load(), a.journal.size
}

func (a *Set) load() error {
	all := map[string]*agentpb.Item{}
	a.rev = 1
	defer func() { a.hold(all) }()
	b, err := os.ReadFile(a.opts.Path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	if len(b) < sha256.Size || sha256.Sum256(b[sha256.Size:]) != [sha256.Size]byte(b) {
		return fmt.Errorf("%s is damaged: move it away, and the servers will resend its contents", a.opts.Path)
	}
	var whole agentpb.Update
	if err := proto.Unmarshal(b[sha256.Size:], &whole); err != nil {
		return fmt.Errorf("%s: %w", a.opts.Path, err)
	}
	later, err := a.journal.load(a.opts.Path, [sha256.Size]byte(b), len(b))
	if err != nil {
		return err
	}
	for _, u := range append([]*agentpb.Update{&whole}, later...) {
		for _, item := range u.Put {
			if err := a.fromDisk(item); err != nil {
				return err
			}
			all[item.Key] = item
		}
		for _, key := range u.Del {
			delete(all, key)
		}
		a.history = u.History
	}
	return nil
}

// hold makes items the set; the caller holds mu, or is alone.
func (a *Set) hold(all map[string]*agentpb.Item) {
	a.items, a.nics, a.flat, a.keeps = map[string]*agentpb.Item{}, map[string]*agentpb.Item{}, false, false
	a.records = records{}
	for key, item := range all {
		switch {
		case isRecord(key):
			a.records.set(key, item)
		case isNIC(key):
			a.nics[key] = item
		default:
			a.items[key] = item
		}
		a.flat, a.keeps = a.flat || item.GetVpc().GetFlat(), a.keeps || item.Kept
	}
	a.found, a.shares = nil, nil
	a.renamed.forget()
}

// All returns a copy of the set.
func (a *Set) All() map[string]*agentpb.Item {
	a.mu.RLock()
	defer a.mu.RUnlock()
	out := maps.Clone(a.items)
	maps.Copy(out, a.nics)
	maps.Copy(out, a.records.items)
	return out
}

// Close lets go of files. What comes after it opens them again.
func (a *Set) Close() {
	a.writing.Lock()
	defer a.writing.Unlock()
	a.journal.close()
}

// Item returns what is under a key, nil if there is nothing.
func (a *Set) Item(key string) *agentpb.Item {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return cmp.Or(a.items[key], a.nics[key], a.records.items[key])
}

// Apply takes an update and returns the keys that differ now. The new set is on disk
// when it returns.
func (a *Set) Apply(u *agentpb.Update) ([]string, error) {
	a.writing.Lock()
	defer a.writing.Unlock()
	a.mu.RLock()
	if !u.Complete && u.Seq != a.seq+1 {
		defer a.mu.RUnlock()
		return nil, fmt.Errorf("%w: %d after %d", ErrGap, u.Seq, a.seq)
	}
	a.mu.RUnlock()
	if changed, ok, err := a.advance(u); ok || err != nil {
		return changed, err
	}
	had := a.All()
	next := map[string]*agentpb.Item{}
	if !u.Complete {
		next = maps.Clone(had)
	}
	for _, item := range u.Put {
		next[item.Key] = item
	}
	for _, key := range u.Del {
		delete(next, key)
	}
	a.keep(next, had)
	return a.install(next, u.Seq, u.History)
}

// advance takes an update without a look at the rest of the set: that costs what is in it, however
// much there is besides. ok is false, and nothing was done, where more is to be looked at: after a
// complete one, where a guest is kept, and while servers send whole VPCs.
func (a *Set) advance(u *agentpb.Update) (changed []string, ok bool, err error) {
	if u.Complete || !a.flat || a.keeps {
		return nil, false, nil
	}
	for _, key := range u.Del {
		if b := a.items[key].GetBoot(); b != nil && a.opts.Runs != nil && a.opts.Runs(b) {
			return nil, false, nil
		}
	}
	h := u.History
	if h.GetCluster() == "" {
		h = a.history
	}
	if ok, err = a.journal.add(&agentpb.Update{Put: a.onDisk(u.Put), Del: u.Del, History: h}, !a.opts.Volatile); !ok {
		return nil, false, err
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	next, copied, boots := a.items, a.opts.InPlace, false
	set := func(key string, item *agentpb.Item) {
		had := cmp.Or(next[key], a.nics[key], a.records.items[key])
		if (had == nil && item == nil) || (item != nil && proto.Equal(had, item)) {
			return // the same pointer as long as nothing changes
		}
		changed = append(changed, key)
		if isRecord(key) {
			a.records.set(key, item)
			return
		}
		in := a.nics
		if isNIC(key) {
			a.shares.changed(key, had, item)
			a.renamed.changed(had, item)
		} else {
			if !copied {
				next, copied = maps.Clone(next), true
			}
			in, boots = next, boots || strings.HasPrefix(key, "boot/")
		}
		if item == nil {
			delete(in, key)
		} else {
			in[key] = item
		}
	}
	for _, item := range u.Put {
		set(item.Key, item)
	}
	for _, key := range u.Del {
		set(key, nil)
	}
	a.items, a.seq, a.history = next, u.Seq, h
	if boots {
		a.found = nil
	}
	a.rev++
	slices.Sort(changed)
	return changed, true, nil
}

// edit changes the set by a word that did not come as an update.
func (a *Set) edit(fn func(next, had map[string]*agentpb.Item) error) error {
	a.writing.Lock()
	defer a.writing.Unlock()
	had := a.All()
	next := maps.Clone(had)
	if err := fn(next, had); err != nil {
		return err
	}
	_, err := a.install(next, a.seq, nil)
	return err
}

// install makes the next set the present one, and returns the keys that differ. Without a
// history the last one stays.
func (a *Set) install(next map[string]*agentpb.Item, seq uint64, h *agentpb.History) ([]string, error) {
	if h.GetCluster() == "" { // of a server that does not say, or that has nothing yet
		h = a.history
	}
	if err := a.save(next, h); err != nil {
		return nil, err
	}
	had := a.All()
	changed := map[string]bool{}
	for k, v := range next {
		if proto.Equal(v, had[k]) {
			next[k] = had[k] // the same pointer as long as nothing changed: others keep what they made of it
		} else {
			changed[k] = true
		}
	}
	for k := range had {
		if next[k] == nil {
			changed[k] = true
		}
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.hold(next)
	a.seq, a.history = seq, h
	a.rev++
	return slices.Sorted(maps.Keys(changed)), nil
}

func (a *Set) save(items map[string]*agentpb.Item, h *agentpb.History) error {
	u := &agentpb.Update{History: h}
	for _, k := range slices.Sorted(maps.Keys(items)) {
		u.Put = append(u.Put, items[k])
	}
	u.Put = a.onDisk(u.Put)
	b, err := proto.MarshalOptions{Deterministic: true}.Marshal(u)
	if err != nil {
		return err
	}
	sum := sha256.Sum256(b)
	if err := os.MkdirAll(filepath.Dir(a.opts.Path), 0o700); err != nil {
		return err
	}
	write := atomicfile.Write
	if a.opts.Volatile {
		write = atomicfile.Replace
	}
	if err := write(a.opts.Path, append(sum[:], b...), 0o600); err != nil {
		return err
	}
	return a.journal.begin(a.opts.Path, sum, len(b))
}

// Boot returns what is wanted of an instance here, nil for nothing. Of a kept guest nothing is
// wanted but an end that was asked for.
func (a *Set) Boot(instance string) *agentpb.Boot {
	a.mu.RLock()
	defer a.mu.RUnlock()
	item := a.items["boot/"+instance]
	if item.GetKept() && item.GetBoot().GetWant() == agentpb.Boot_WANT_RUNNING {
		return nil
	}
	return item.GetBoot()
}

// Each calls fn for every item under a prefix, in the order of keys.
func (a *Set) Each(prefix string, fn func(*agentpb.Item)) {
	var found []*agentpb.Item
	a.mu.RLock()
	in := a.items
	if isNIC(prefix) {
		in = a.nics
	}
	for k, item := range in {
		if strings.HasPrefix(k, prefix) {
			found = append(found, item)
		}
	}
	a.mu.RUnlock()
	if isNIC(prefix) {
		a.read.Add(int64(len(found)))
	}
	slices.SortFunc(found, func(x, y *agentpb.Item) int { return cmp.Compare(x.Key, y.Key) })
	for _, item := range found {
		fn(item)
	}
}

// VPC returns an assigned VPC, or nil.
func (a *Set) VPC(id string) *agentpb.VPC {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.items["vpc/"+id].GetVpc()
}

// Interfaces counts the items of those that are sent one by one.
func (a *Set) Interfaces() int {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return len(a.nics)
}

// Revision numbers the sets that this process has had.
func (a *Set) Revision() uint64 {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.rev
}

// Volume returns an assigned volume, or nil.
func (a *Set) Volume(id string) *agentpb.Volume {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.items["volume/"+id].GetVolume()
}

// NATs are the assigned NAT gateways, those that are to go included.
func (a *Set) NATs() (out []*agentpb.NATGateway) {
	a.Each("nat/", func(i *agentpb.Item) { out = append(out, i.GetNat()) })
	return out
}
