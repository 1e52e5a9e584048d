// Package assigned stores what the servers have assigned to a host: boots (runs of instances), volumes, VPCs, security
// groups and more. Each item has a key, such as "boot/ID" or "volume/ID". An update is saved to disk before anything
// acts on it, and its cost does not grow with the number of network interfaces in the set.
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

// ErrGap means that an update was missed. The agent must start a new session, which begins with a complete update.
var ErrGap = errors.New("gap in the sequence of assignments")

// Options configures where and how a set is stored.
type Options struct {
	Path string // the file in which the set is saved
	Keys Keys   // encrypts secrets on disk; if it is nil, they are saved unencrypted
	// IsRunning reports whether a guest is running on this host. Such a guest stays in the set, marked as kept, if the
	// servers stop assigning it. If IsRunning is nil, no guest counts as running.
	IsRunning func(*agentpb.Boot) bool
	// Volatile skips fsync. It is for simulated hosts, whose set need not survive a power cut.
	Volatile bool
	// InPlace lets updates change the map of items instead of copying it. That is safe only on a simulated host: the
	// code that configures a real network keeps reading the map from before an update.
	InPlace bool
}

// Set is the host's assignments, as last sent by the servers. It is saved to disk before anything acts on it, so that a
// restarted agent can continue without a server.
type Set struct {
	opts Options

	writeMu sync.Mutex   // serializes changes
	journal journal      // the updates on disk since the whole set was last written
	mu      sync.RWMutex // guards the contents of the set, in the fields below
	seq     uint64       // the sequence number of the session's last update
	rev     uint64       // increases with every change to the set
	// All items except interfaces and DNS records, by key; copied on change unless Options.InPlace is set.
	items map[string]*agentpb.Item
	kinds *kindIndex // an index of items; nil in the partial sets from which the network is planned
	// nics holds the items of network interfaces. There may be thousands, so this map is changed in place.
	nics         map[string]*agentpb.Item
	separateNICs bool    // the servers send each interface as its own item, instead of inside its VPC
	anyKept      bool    // some item is kept although the servers no longer assign it
	nameLog      nameLog // the recent changes to interfaces, for DNS
	records      records // the items of DNS records
	// history is the cluster's ID and the version of the servers' database at the latest update, or nil if unknown.
	history  *agentpb.History
	index    *Index        // finds guests by address; built on demand, and reset to nil when a guest's item changes
	tracker  *deltaTracker // the changes to interfaces since the host's network was last configured, or nil
	nicsRead atomic.Int64  // how many interface items have been read so far, for tests of efficiency
}

// isNIC reports whether a key belongs to a network interface: "nic/" for its addresses, names and groups, or "remote/"
// for its location on another host.
func isNIC(key string) bool {
	return strings.HasPrefix(key, "nic/") || strings.HasPrefix(key, "remote/")
}

// Open reads the saved set, which is empty if the file does not exist. A damaged file is an error, because acting on a
// partial set could end guests that should run.
func Open(opts Options) (*Set, error) {
	a := &Set{opts: opts}
	return a, a.load()
}

// FromItems returns a read-only set of the given items, by key. It exists only in memory.
func FromItems(items map[string]*agentpb.Item) *Set {
	a := new(Set)
	a.replaceAll(items)
	return a
}

// Cost returns how many interface items have been read so far, and the size of the journal in bytes. Tests use it to
// check that the cost of an update does not grow with the size of a VPC.
func (a *Set) Cost() (read, appended int64) {
	a.writeMu.Lock()
	defer a.writeMu.Unlock()
	return a.nicsRead.Load(), a.journal.size
}

// load reads the set's file, which is a SHA-256 checksum followed by one complete update, and replays the journal.
func (a *Set) load() error {
	all := map[string]*agentpb.Item{}
	a.rev = 1
	defer func() { a.replaceAll(all) }()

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
			if err := a.unsealSecrets(item); err != nil {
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

// replaceAll replaces the set's contents in memory. The caller holds mu, or is the only user of the set.
func (a *Set) replaceAll(all map[string]*agentpb.Item) {
	a.items, a.nics, a.separateNICs, a.anyKept = map[string]*agentpb.Item{}, map[string]*agentpb.Item{}, false, false
	a.records, a.kinds = records{}, newKindIndex()

	for key, item := range all {
		switch {
		case isRecord(key):
			a.records.set(key, item)
		case isNIC(key):
			a.nics[key] = item
		default:
			a.items[key] = item
			a.kinds.set(key, item)
		}
		a.separateNICs, a.anyKept = a.separateNICs || item.GetVpc().GetFlat(), a.anyKept || item.Kept
	}

	a.index, a.tracker = nil, nil
	a.nameLog.invalidate()
}

// All returns a new map with all items of the set, by key.
func (a *Set) All() map[string]*agentpb.Item {
	a.mu.RLock()
	defer a.mu.RUnlock()
	out := maps.Clone(a.items)
	maps.Copy(out, a.nics)
	maps.Copy(out, a.records.items)
	return out
}

// Close closes the journal's file. A later update opens it again.
func (a *Set) Close() {
	a.writeMu.Lock()
	defer a.writeMu.Unlock()
	a.journal.close()
}

// Item returns the item with the given key, or nil.
func (a *Set) Item(key string) *agentpb.Item {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return cmp.Or(a.items[key], a.nics[key], a.records.items[key])
}

// Apply applies an update from the servers, and returns the keys of the items that have changed. The update is on disk
// when Apply returns.
func (a *Set) Apply(u *agentpb.Update) ([]string, error) {
	a.writeMu.Lock()
	defer a.writeMu.Unlock()

	a.mu.RLock()
	if !u.Complete && u.Seq != a.seq+1 {
		defer a.mu.RUnlock()
		return nil, fmt.Errorf("%w: %d after %d", ErrGap, u.Seq, a.seq)
	}
	a.mu.RUnlock()

	if changed, ok, err := a.applyIncremental(u); ok || err != nil {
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

	a.keepRunning(next, had)
	return a.install(next, u.Seq, u.History)
}

// applyIncremental applies an update by appending it to the journal, without reading the rest of the set. It returns
// the keys of the changed items. If ok is false, nothing has changed and the caller must rebuild the whole set. That is
// the case for an update that replaces the whole set, when a running guest is no longer assigned, when the servers send
// interfaces inside their VPCs, and when the journal is full.
func (a *Set) applyIncremental(u *agentpb.Update) (changed []string, ok bool, err error) {
	if u.Complete || !a.separateNICs || a.anyKept {
		return nil, false, nil
	}
	for _, key := range u.Del {
		if b := a.items[key].GetBoot(); b != nil && a.opts.IsRunning != nil && a.opts.IsRunning(b) {
			return nil, false, nil
		}
	}

	h := u.History
	if h.GetCluster() == "" {
		h = a.history
	}
	if ok, err = a.journal.add(&agentpb.Update{Put: a.sealSecrets(u.Put), Del: u.Del, History: h}, !a.opts.Volatile); !ok {
		return nil, false, err
	}

	a.mu.Lock()
	defer a.mu.Unlock()
	next, copied, boots := a.items, a.opts.InPlace, false
	set := func(key string, item *agentpb.Item) {
		had := cmp.Or(next[key], a.nics[key], a.records.items[key])
		if (had == nil && item == nil) || (item != nil && proto.Equal(had, item)) {
			return // keep the old pointer of an unchanged item, because callers cache derived data by pointer
		}
		changed = append(changed, key)
		if isRecord(key) {
			a.records.set(key, item)
			return
		}

		in := a.nics
		if isNIC(key) {
			a.tracker.record(key, had, item)
			a.nameLog.record(had, item)
		} else {
			if !copied {
				next, copied = maps.Clone(next), true
			}
			in, boots = next, boots || strings.HasPrefix(key, "boot/")
			a.kinds.set(key, item)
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
		a.index = nil
	}
	a.rev++
	slices.Sort(changed)
	return changed, true, nil
}

// edit makes a change to the set that did not come from the servers, and saves it. fn changes next, which starts as a
// copy of the current items, had.
func (a *Set) edit(fn func(next, had map[string]*agentpb.Item) error) error {
	a.writeMu.Lock()
	defer a.writeMu.Unlock()
	had := a.All()
	next := maps.Clone(had)
	if err := fn(next, had); err != nil {
		return err
	}
	_, err := a.install(next, a.seq, nil)
	return err
}

// install saves next as the whole set, makes it current, and returns the keys that have changed. seq is the update's
// sequence number, and h identifies the version of the servers' database. If h is empty, the previous version is kept.
func (a *Set) install(next map[string]*agentpb.Item, seq uint64, h *agentpb.History) ([]string, error) {
	if h.GetCluster() == "" { // the server is an older release, or its database is still empty
		h = a.history
	}
	if err := a.save(next, h); err != nil {
		return nil, err
	}

	had := a.All()
	changed := map[string]bool{}
	for k, v := range next {
		if proto.Equal(v, had[k]) {
			next[k] = had[k] // an unchanged item keeps its pointer, because callers cache derived data by pointer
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
	a.replaceAll(next)
	a.seq, a.history = seq, h
	a.rev++
	return slices.Sorted(maps.Keys(changed)), nil
}

// save writes the whole set to its file, and empties the journal.
func (a *Set) save(items map[string]*agentpb.Item, h *agentpb.History) error {
	u := &agentpb.Update{History: h}
	for _, k := range slices.Sorted(maps.Keys(items)) {
		u.Put = append(u.Put, items[k])
	}
	u.Put = a.sealSecrets(u.Put)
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
	return a.journal.reset(a.opts.Path, sum, len(b))
}

// Boot returns an instance's assignment on this host, or nil. A guest that is only kept, because it was running when
// the servers stopped assigning it, counts as unassigned until it is marked for destruction.
func (a *Set) Boot(instance string) *agentpb.Boot {
	a.mu.RLock()
	defer a.mu.RUnlock()
	item := a.items["boot/"+instance]
	if item.GetKept() && item.GetBoot().GetWant() == agentpb.Boot_WANT_RUNNING {
		return nil
	}
	return item.GetBoot()
}

// Each calls fn for every item whose key has the given prefix, in the order of the keys. The prefix begins with a kind,
// such as "boot/".
func (a *Set) Each(prefix string, fn func(*agentpb.Item)) {
	var found []*agentpb.Item

	a.mu.RLock()
	in := a.items
	switch {
	case isNIC(prefix):
		in = a.nics
	case a.kinds != nil:
		in = a.kinds.items[kindOf(prefix)]
	}
	for k, item := range in {
		if strings.HasPrefix(k, prefix) {
			found = append(found, item)
		}
	}
	a.mu.RUnlock()

	if isNIC(prefix) {
		a.nicsRead.Add(int64(len(found)))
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

// InterfaceCount returns the number of items that describe network interfaces.
func (a *Set) InterfaceCount() int {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return len(a.nics)
}

// Revision returns a number that increases with every change to the set. It starts again when the process restarts.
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

// NATs returns the assigned NAT gateways, including those that are marked as deleted.
func (a *Set) NATs() (out []*agentpb.NATGateway) {
	a.Each("nat/", func(i *agentpb.Item) { out = append(out, i.GetNat()) })
	return out
}
