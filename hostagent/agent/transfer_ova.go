package agent

import (
	"context"
	"fmt"
	"sync"

	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/proto/agentpb"
)

// An OVA's disks become one snapshot each. The servers learn how many there are from the root disk's import, and then assign
// the others. Each of those imports can read the whole archive again, so the files in between are only a cache.

// spareDisks are the unpacked disks of OVAs that wait for their own imports.
type spareDisks struct {
	mu    sync.Mutex
	files map[spareKey]*imagestore.Disk
}

type spareKey struct {
	root string // the snapshot of the root disk
	disk int32  // from 1
}

// put takes over the disks after an OVA's root.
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

// take hands a disk to the caller, who closes it. It returns nil if the disk is not here.
func (s *spareDisks) take(key spareKey) *imagestore.Disk {
	s.mu.Lock()
	defer s.mu.Unlock()
	d := s.files[key]
	delete(s.files, key)
	return d
}

// dropSpareDisks deletes the disks that no assigned import can need.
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

// examineDisk is like examine, for one disk of the file. The caller closes the disk.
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
