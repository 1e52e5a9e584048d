package assigned

import (
	"strings"

	"github.com/micacloud/mica/proto/agentpb"
)

// kindIndex finds items without reading the whole set. Each launch asks several times whether its volume has snapshots
// or is about to be renamed, and that must not take longer on a host with many guests.
type kindIndex struct {
	// items holds the items by their kind, such as "boot/", and then by their key.
	items map[string]map[string]*agentpb.Item
	// renamed counts, for each volume ID, the volumes that will take over its file.
	renamed map[string]int
}

func newKindIndex() *kindIndex {
	return &kindIndex{items: map[string]map[string]*agentpb.Item{}, renamed: map[string]int{}}
}

// kindOf returns the beginning of a key, up to and including its first slash.
func kindOf(key string) string {
	return key[:strings.IndexByte(key, '/')+1]
}

// set replaces the item with the given key. A nil item removes it.
func (x *kindIndex) set(key string, item *agentpb.Item) {
	kind := kindOf(key)
	if x.items[kind] == nil {
		x.items[kind] = map[string]*agentpb.Item{}
	}
	items := x.items[kind]

	x.countRename(items[key], -1)
	x.countRename(item, 1)

	if item == nil {
		delete(items, key)
	} else {
		items[key] = item
	}
}

func (x *kindIndex) countRename(item *agentpb.Item, change int) {
	volume := item.GetVolume().GetRenames()
	if volume == "" {
		return
	}

	x.renamed[volume] += change
	if x.renamed[volume] == 0 {
		delete(x.renamed, volume)
	}
}

// AwaitsTakeOver reports whether an assigned volume will take over the file that has this volume's ID. Such a file is
// from before a failover, and must not be used or deleted as this volume's file.
func (a *Set) AwaitsTakeOver(volume string) bool {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.kinds != nil && a.kinds.renamed[volume] > 0
}
