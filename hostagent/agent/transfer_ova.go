package agent

import (
	"context"
	"fmt"
	"sync"

	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/proto/agentpb"
)

// An OVA is an archive of a virtual machine, and each of its disks becomes one snapshot. The servers learn the number
// of disks from the import of the root disk, and then assign an import for each other disk. The disks that were
// unpacked with the root disk are cached for those imports. If the cache is lost, an import reads the whole archive
// again.

// ovaDiskCache holds the unpacked disks of OVAs (archives of virtual machines) until each disk's import takes it.
type ovaDiskCache struct {
	mu    sync.Mutex
	files map[ovaDiskKey]*imagestore.Disk
}

// ovaDiskKey identifies one disk of an OVA that is being imported.
type ovaDiskKey struct {
	root string // the ID of the root disk's snapshot
	disk int32  // the disk's position in the OVA; the root disk is 0
}

// put caches the disks that follow an OVA's root disk, and becomes responsible for closing them.
func (s *ovaDiskCache) put(root string, disks []*imagestore.Disk) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.files == nil {
		s.files = map[ovaDiskKey]*imagestore.Disk{}
	}
	for n, d := range disks {
		key := ovaDiskKey{root, int32(n + 1)}
		if old := s.files[key]; old != nil {
			old.Close()
		}
		s.files[key] = d
	}
}

// take removes a disk from the cache and returns it, or returns nil. The caller must close the disk.
func (s *ovaDiskCache) take(key ovaDiskKey) *imagestore.Disk {
	s.mu.Lock()
	defer s.mu.Unlock()
	d := s.files[key]
	delete(s.files, key)
	return d
}

// pruneOVACache deletes each cached disk for which this host has neither the disk's own import nor that of its root
// disk.
func (t *transfers) pruneOVACache() {
	t.ovaCache.mu.Lock()
	defer t.ovaCache.mu.Unlock()
	if len(t.ovaCache.files) == 0 {
		return
	}

	wanted := map[ovaDiskKey]bool{}
	t.a.assignments.Each("snapshot/", func(i *agentpb.Item) {
		s := i.GetSnapshot()
		wanted[ovaDiskKey{root: s.GetId()}], wanted[ovaDiskKey{s.GetImport().GetRoot(), s.GetImport().GetDisk()}] = true, true
	})

	for key, d := range t.ovaCache.files {
		if !wanted[key] && !wanted[ovaDiskKey{root: key.root}] {
			d.Close()
			delete(t.ovaCache.files, key)
		}
	}
}

// examineDisk returns the validated disk that an import asks for, from the cache or by reading the import's file. It
// caches the other disks of an OVA. The caller must close the disk.
func (t *transfers) examineDisk(ctx context.Context, images *imagestore.Store, from *agentpb.Import, status *agentpb.SnapshotStatus) (*imagestore.Disk, error) {
	key := ovaDiskKey{from.Root, from.Disk}
	if d := t.ovaCache.take(key); d != nil {
		status.Bytes = d.FileSize
		return d, nil
	}

	root, err := t.fetchAndValidate(ctx, images, from, status)
	if err != nil {
		return nil, err
	}

	data := root.Data
	root.Data = nil
	if from.Disk == 0 {
		t.ovaCache.put(status.Id, data)
		if a := root.Appliance; a != nil {
			status.Appliance = &agentpb.Appliance{
				Disks: int32(1 + len(data)), Windows: a.Windows, SecureBoot: a.SecureBoot, Tpm: a.TPM, Virtio: a.Virtio, Source: "sha256:" + root.Source,
			}
		}
		return root, nil
	}

	root.Close()
	t.ovaCache.put(from.Root, data)
	d := t.ovaCache.take(key)
	if d == nil {
		return nil, fmt.Errorf("%w: the archive has no disk %d", errSource, from.Disk+1)
	}
	status.Bytes = d.FileSize
	return d, nil
}

// describeAgain reads an import's file once more to fill in status, if the snapshot is complete but the servers have
// not received the OVA's description. The description has the number of disks, and without it the servers would import
// only the root disk.
func (t *transfers) describeAgain(ctx context.Context, from *agentpb.Import, status *agentpb.SnapshotStatus) error {
	if !from.AllDisks || from.Described {
		return nil
	}
	_, _, drop, err := t.fetchDisk(ctx, from, status)
	if err == nil {
		drop()
	}
	return err
}
