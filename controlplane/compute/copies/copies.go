// Package copies knows where every copy of data is. Without answers "what is lost without this machine?" for every command
// that removes, empties, restores or checks a machine. All functions only read the state.
package copies

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Kind is a kind of data.
type Kind string

// The kinds of data.
const (
	Instance   Kind = "instance"
	Volume     Kind = "volume"
	Snapshot   Kind = "snapshot"
	Image      Kind = "image"
	Bucket     Kind = "bucket"
	FileSystem Kind = "file system"
	// SiteStore is the backups that this cloud keeps for another site. Its ID is the site's name.
	SiteStore Kind = "site store"
	// BucketCopy is the copy that a bucket's failover has kept. Its ID is the bucket's name.
	BucketCopy Kind = "kept copy of the bucket"
)

// Item is data whose only current copy is on one machine.
type Item struct {
	Kind    Kind   `json:"kind"`
	ID      string `json:"id"`
	Name    string `json:"name,omitempty"`
	Account string `json:"account"`
	// Instance is the instance that a volume is attached to.
	Instance string `json:"instance,omitempty"`

	// Volume has the data of a file system.
	Volume string `json:"volume,omitempty"`
	// Saved is the time of the earlier copy that it can return to. It is zero if there is none, and the item is lost.
	Saved time.Time `json:"saved,omitzero"`
	// Snapshot identifies the earlier copy of a volume. Backup identifies the earlier copy of a bucket or an imported
	// image.
	Snapshot string `json:"snapshot,omitempty"`
	Backup   string `json:"backup,omitempty"`
	// Peer is set instead of Backup if the copy is on that host.
	Peer string `json:"peer,omitempty"`

	// Kept says that it is an old disk or a bucket copy that a failover has kept for its last writes.
	Kept bool `json:"kept,omitempty"`

	// The following fields are the outcome of a command, or of its rehearsal.

	// StartsOn is the name of the host on which an instance starts again.
	StartsOn string `json:"starts_on,omitempty"`
	// Stopped says why an instance that was running does not start again.
	Stopped string `json:"stopped,omitempty"`
	// Left says why a failover leaves the item on its host.
	Left string `json:"left,omitempty"`
	// Note names what else an instance loses, such as its saved memory.
	Note string `json:"note,omitempty"`
}

// ItemOf returns the item for a volume, or for the file system whose data it is.
func ItemOf(v *model.Volume) Item {
	item := Item{Kind: Volume, ID: v.ID, Name: v.Tags["Name"], Account: v.Account, Instance: v.Instance}
	item.Kept = v.Tags[model.TagKeptFrom] != "" && v.Instance == ""
	if v.FileSystem != "" {
		item.Kind, item.ID, item.Volume = FileSystem, v.FileSystem, v.ID
	}
	return item
}

// InstanceItem returns the item for an instance.
func InstanceItem(i *model.Instance) Item {
	return Item{Kind: Instance, ID: i.ID, Name: i.Tags["Name"], Account: i.Account}
}

// VolumeID returns the volume that has the item's data, or "".
func (i Item) VolumeID() string {
	if i.Kind == Volume {
		return i.ID
	}
	return i.Volume
}

// Lost reports whether no copy of the item would remain.
func (i Item) Lost() bool { return i.Saved.IsZero() }

// Machine is a host, a server, or the machine of `mica up`, which is both. The fields are IDs.
type Machine struct{ Host, Server string }

// Without returns the data that has no current copy besides the one on a machine. A machine that is merely down still counts
// as having its copies.
func Without(r store.Reader, m Machine) (items []Item) {
	if h := store.Hosts.Get(r, m.Host); h != nil {
		survives := Repositories(r, h.ID)
		if h.Storage == "" {
			elsewhere := slices.DeleteFunc(unread(r, survives), func(v *model.Volume) bool {
				s := store.Snapshots.Get(r, v.SnapshotID)
				return v.Holder() == h.ID || (!slices.Contains(h.Repositories(), s.Repository) && s.AtSite.Host != h.ID)
			})
			items = volumeItems(r, append(volumesOn(r, h.ID), elsewhere...), survives)
		}
		items = append(items, snapshotItems(r, repositoryOf(h), survives)...)
		items = append(items, siteItems(r, h.ID)...)
	}
	if m.Host == "" && m.HasBackups(r) {
		backups := store.BackupPlans.Get(r, model.BackupPlanID).Repository
		items = append(items, snapshotItems(r, backups, Repositories(r, m.Server))...)
	}
	if s := store.Servers.Get(r, m.Server); s != nil {
		items = append(items, serverItems(r, s, m)...)
	}
	return items
}

// Missing returns the volumes whose files a host does not find, and their instances. It includes the volumes that can no longer
// be created there, or from there, because the repository with their snapshot is gone.
func Missing(r store.Reader, host string) []Item {
	exist := Repositories(r, "")
	missing := slices.DeleteFunc(volumesOn(r, host), func(v *model.Volume) bool { return !v.Missing })
	for _, v := range unread(r, exist) {
		if !v.Missing && cmp.Or(v.Holder(), store.Snapshots.Get(r, v.SnapshotID).Host) == host {
			missing = append(missing, v)
		}
	}
	return volumeItems(r, missing, exist)
}

// unread returns the volumes whose only content is a snapshot outside some repositories.
func unread(r store.Reader, repositories map[string]bool) (out []*model.Volume) {
	for v := range store.VolumesByLoading.Prefix(r, "") {
		if v.State == model.VolumeDeleting || Written(r, v) {
			continue
		}
		if s := store.Snapshots.Get(r, v.SnapshotID); s != nil && s.Repository != "" && !isInAny(s, repositories) {
			out = append(out, v)
		}
	}
	return out
}

// Written reports whether a volume's file may hold something that cannot be created again from its image or snapshot. A host
// that lacks the file of such a volume must not create one.
func Written(r store.Reader, v *model.Volume) bool {
	if v.Made || v.Attachment != "" {
		return v.Made
	}

	// Releases before schema 13 do not set Made on the root volume of a launch.
	i := store.Instances.Get(r, v.Instance)
	if v.State == model.VolumeCreating || i == nil {
		return false
	}
	b := store.Boots.Get(r, model.BootID(i.ID, i.Epoch))
	return b == nil || !b.IsFirst() || (b.Phase >= model.PhaseRunning && b.Cause != model.EndFailed)
}

// Replaceable reports whether any host can create a volume again, because it is still empty or equal to an imported image.
func Replaceable(r store.Reader, v *model.Volume) bool {
	return !Written(r, v) && (v.SnapshotID == "" || v.ImageDigest != "")
}

// repositoryOf returns the repository that a host has, even if it is not mounted now.
func repositoryOf(h *model.Host) string { return cmp.Or(h.Repository, h.LastRepository) }

// volumesOn returns the volumes whose data is on a host.
func volumesOn(r store.Reader, host string) (out []*model.Volume) {
	for v := range store.VolumesByHost.All(r, host) {
		if v.Holder() == host && v.State != model.VolumeDeleting {
			out = append(out, v)
		}
	}
	return out
}

// volumeItems lists volumes whose files are gone, each instance before its volumes.
func volumeItems(r store.Reader, gone []*model.Volume, repositories map[string]bool) (items []Item) {
	groups := map[string][]*model.Volume{}
	for _, v := range gone {
		groups[cmp.Or(v.Instance, v.ID)] = append(groups[cmp.Or(v.Instance, v.ID)], v)
	}

	for _, name := range slices.Sorted(maps.Keys(groups)) {
		chosen := Choose(r, groups[name], func(s *model.Snapshot) bool { return s.Protects() && isInAny(s, repositories) })
		i, first := store.Instances.Get(r, name), len(items)
		for _, v := range groups[name] {
			isRoot, s := i != nil && i.RootVolume == v.ID, chosen[v.ID]
			if s == nil && !isRoot && Replaceable(r, v) {
				continue
			}
			item := ItemOf(v)
			if s == nil {
				s = importedData(r, v, repositories)
			}
			if s != nil {
				item.Snapshot, item.Saved = s.ID, s.Created
			}
			items = append(items, item)
			if isRoot && i.Effective() != model.WantTerminated {
				items = slices.Insert(items, first, Item{Kind: Instance, ID: i.ID, Name: i.Tags["Name"], Account: i.Account, Saved: item.Saved})
			}
		}
	}
	return items
}

// snapshotItems lists the snapshots of a repository that does not survive, and the images that need them.
func snapshotItems(r store.Reader, repository string, survives map[string]bool) (items []Item) {
	if repository == "" || survives[repository] {
		return nil
	}
	lost := map[string]bool{}
	for s := range store.Snapshots.List(r) {
		if s.Usable() && s.Repository == repository && s.Replica == "" && !survives[s.PeerCopy] {
			lost[s.ID] = true
			items = append(items, Item{Kind: Snapshot, ID: s.ID, Name: s.Tags["Name"], Account: s.Account})
		}
	}

	for i := range store.Images.List(r) {
		if i.Deregistered.IsZero() && slices.ContainsFunc(i.Snapshots(), func(id string) bool { return lost[id] }) {
			items = append(items, Item{Kind: Image, ID: i.ID, Name: cmp.Or(i.Tags["Name"], i.Name), Account: i.Account})
		}
	}
	return items
}

// OnSoleServer returns the buckets and imported images of a server that is in no cluster, and therefore has no row.
func OnSoleServer(r store.Reader) []Item {
	var s model.Server
	for b := range store.Buckets.List(r) {
		s.OtherStores = append(s.OtherStores, b.Store)
	}
	for i := range store.Images.List(r) {
		s.Images = append(s.Images, i.Digest)
	}
	slices.Sort(s.OtherStores)
	s.OtherStores = slices.Compact(s.OtherStores)
	return serverItems(r, &s, Machine{})
}

// serverItems lists the buckets and imported images that no other server has. Peer copies on the host do not count.
func serverItems(r store.Reader, gone *model.Server, lost Machine) (items []Item) {
	elsewhere := map[string]bool{"": true} // stores and digests
	for s := range store.Servers.List(r) {
		if s.ID != gone.ID {
			for _, id := range append(s.Stores(), s.Images...) {
				elsewhere[id] = true
			}
		}
	}

	for b := range store.Buckets.List(r) {
		if slices.Contains(gone.Stores(), b.Store) && !elsewhere[b.Store] {
			items = append(items, bucketItem(r, b, lost))
		}
	}
	for i := range store.Images.List(r) {
		if i.Deregistered.IsZero() && slices.Contains(gone.Images, i.Digest) && !elsewhere[i.Digest] {
			item := Item{Kind: Image, ID: i.ID, Name: i.Name, Account: i.Account}
			backup := newestBackup(r, func(x *model.Backup) bool { return slices.Contains(x.Images, i.Digest) })
			items = append(items, withNewest(r, item, backup, model.PeerImage, i.Digest, lost))
		}
	}
	return items
}

// BucketBackup returns the newest backup that holds a bucket undamaged, or nil.
func BucketBackup(r store.Reader, b *model.Bucket) *model.Backup {
	return newestBackup(r, func(x *model.Backup) bool {
		archive, ok := x.Buckets[b.StableID()]
		return ok && archive.Damage == ""
	})
}

func newestBackup(r store.Reader, holds func(*model.Backup) bool) (newest *model.Backup) {
	plan := store.BackupPlans.Get(r, model.BackupPlanID)
	for b := range store.Backups.List(r) {
		ended := b.State == model.BackupComplete || b.State == model.BackupIncomplete
		if ended && plan != nil && b.Repository == plan.Repository && (newest == nil || b.Begun.After(newest.Begun)) && holds(b) {
			newest = b
		}
	}
	return newest
}

// importedData returns the snapshot in some repositories from which an imported disk still loads, or nil. The import has deleted
// that snapshot, but its blocks stay while the volume needs them.
func importedData(r store.Reader, v *model.Volume, repositories map[string]bool) *model.Snapshot {
	s := store.Snapshots.Get(r, v.Source())
	if s == nil || !s.Upload.Temporary || !v.Loading || s.Damage != "" || !isInAny(s, repositories) {
		return nil
	}
	return s
}
