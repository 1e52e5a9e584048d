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

// ovaDiskCache holds the unpacked disks of OVAs until their own imports take them.
type spareDisks struct {
	mu    sync.Mutex
	files map[spareKey]*imagestore.Disk
}

type spareKey struct {
	root string // the ID of the root disk's snapshot
	disk int32  // the disk's position in the OVA; the root disk is 0
}

// put caches the disks that follow an OVA's root disk, and becomes responsible for closing them.
func (s *spareDisks) put(root string, disks []*imagestore.Disk) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.files == nil {
		s.files = map[spareKey]*imagestore.Disk{}
	}
	for n, d := range disks {
		key := spareKey{root, int32(n + 1)}
		if old := s.files[key]; old != nil {
			old.Close()
		}
		s.files[key] = d
	}
}

// take removes a disk from the cache and returns it, or returns nil. The caller must close the disk.
func (s *spareDisks) take(key spareKey) *imagestore.Disk {
	s.mu.Lock()
	defer s.mu.Unlock()
	d := s.files[key]
	delete(s.files, key)
	return d
}

// pruneOVACache deletes the cached disks that no assigned import can need.
func (t *transfers) dropSpareDisks() {
	t.spare.mu.Lock()
	defer t.spare.mu.Unlock()
	if len(t.spare.files) == 0 {
		return
	}

	wanted := map[spareKey]bool{}
	t.a.set.Each("snapshot/", func(i *agentpb.Item) {
		s := i.GetSnapshot()
		wanted[spareKey{root: s.GetId()}], wanted[spareKey{s.GetImport().GetRoot(), s.GetImport().GetDisk()}] = true, true
	})

	for key, d := range t.spare.files {
		if !wanted[key] && !wanted[spareKey{root: key.root}] {
			d.Close()
			delete(t.spare.files, key)
		}
	}
}

// examineDisk returns the validated disk that an import asks for, from the cache or by reading the import's file. It
// caches the other disks of an OVA. The caller must close the disk.
func (t *transfers) examineDisk(ctx context.Context, images *imagestore.Store, from *agentpb.Import, status *agentpb.SnapshotStatus) (*imagestore.Disk, error) {
	key := spareKey{from.Root, from.Disk}
	if d := t.spare.take(key); d != nil {
		status.Bytes = d.FileSize
		return d, nil
	}

	root, err := t.examine(ctx, images, from, status)
	if err != nil {
		return nil, err
	}

	data := root.Data
	root.Data = nil
	if from.Disk == 0 {
		t.spare.put(status.Id, data)
		if a := root.Appliance; a != nil {
			status.Appliance = &agentpb.Appliance{
				Disks: int32(1 + len(data)), Windows: a.Windows, SecureBoot: a.SecureBoot, Tpm: a.TPM, Virtio: a.Virtio, Source: "sha256:" + root.Source,
			}
		}
		return root, nil
	}

	root.Close()
	t.spare.put(from.Root, data)
	d := t.spare.take(key)
	if d == nil {
		return nil, fmt.Errorf("%w: the archive has no disk %d", errSource, from.Disk+1)
	}
	status.Bytes = d.FileSize
	return d, nil
}

// describeAgain reads an import's file once more if its snapshot is complete but the servers have not received its description.
// Without that, they would create an image that lacks the other disks of an OVA.
func (t *transfers) describeAgain(ctx context.Context, from *agentpb.Import, status *agentpb.SnapshotStatus) error {
	if !from.AllDisks || from.Described {
		return nil
	}
	_, _, drop, err := t.disk(ctx, from, status)
	if err == nil {
		drop()
	}
	return err
}
