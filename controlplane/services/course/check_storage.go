package course

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/gen/ebs"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// dataVolumes returns the volumes with the exercise's name.
func (s *student) dataVolumes() (found []*model.Volume, err error) {
	if err := s.may("ec2:DescribeVolumes"); err != nil {
		return nil, err
	}
	for v := range store.VolumesByAccount.All(s, s.Account) {
		if s.named(v.Owned, v.Tags, volumeName) && v.State != model.VolumeDeleting && !v.Bin.Holds() {
			found = append(found, v)
		}
	}
	if len(found) == 0 {
		return nil, missing("You have no volume named %s in %s.", volumeName, s.Region)
	}
	return found, nil
}

// dataSnapshots returns the snapshots of those volumes, oldest first.
func (s *student) dataSnapshots() (found []*model.Snapshot, err error) {
	volumes, err := s.dataVolumes()
	if err = cmp.Or(err, s.may("ec2:DescribeSnapshots")); err != nil {
		return nil, err
	}
	for _, v := range volumes {
		for snap := range store.SnapshotsByVolume.All(s, v.ID) {
			if snap.Owned == s.Owner() && snap.State != model.SnapshotDeleted && snap.Backup == "" && !snap.Bin.Holds() {
				found = append(found, snap)
			}
		}
	}
	if len(found) == 0 {
		return nil, missing("The volume %s has no snapshot.", volumeName)
	}
	slices.SortFunc(found, func(a, b *model.Snapshot) int { return a.Created.Compare(b.Created) })
	return found, nil
}

// attached returns an error unless the host has plugged a volume into the first exercise's instance.
func (s *student) attached(v *model.Volume) error {
	i, err := s.instance(firstName)
	switch {
	case err != nil:
		return err
	case v.ID == i.RootVolume:
		return missing("%s is the root volume. Create a second volume.", v.ID)
	case v.Zone != i.Zone:
		return missing("The volume %s is in %s, but %s is in %s. Create the volume in that zone.", v.ID, v.Zone, firstName, i.Zone)
	case v.Instance != i.ID || v.Leaving != "":
		return missing("The volume %s is not attached to %s.", v.ID, firstName)
	case v.Arriving:
		return missing("The host is still attaching %s. Check again in a moment.", v.ID)
	}
	return nil
}

func checkVolume(s *student) error {
	volumes, err := s.dataVolumes()
	return anyPasses(volumes, err, s.attached)
}

func checkSnapshot(s *student) error {
	snapshots, err := s.dataSnapshots()
	if err != nil {
		return err
	}
	newest := snapshots[len(snapshots)-1]
	if newest.State != model.SnapshotCompleted {
		return missing("The state of the snapshot %s is %s. It must be completed.", newest.ID, newest.State)
	}
	block, err := s.firstBlock(newest.ID)
	if err != nil {
		return err
	}
	return checkSuperblock(block)
}

// firstBlock reads the beginning of a snapshot. It returns nil if nothing was written there.
func (s *student) firstBlock(snapshot string) ([]byte, error) {
	list, err := kit.Do[ebs.ListSnapshotBlocksResponse](s.env, s.Call, "ebs:ListSnapshotBlocks",
		&ebs.ListSnapshotBlocksRequest{SnapshotId: &snapshot, MaxResults: new(int64(100))})
	if err != nil || len(list.Blocks) == 0 || *list.Blocks[0].BlockIndex != 0 {
		return nil, err
	}
	first := list.Blocks[0]
	block, err := kit.Do[ebs.GetSnapshotBlockResponse](s.env, s.Call, "ebs:GetSnapshotBlock",
		&ebs.GetSnapshotBlockRequest{SnapshotId: &snapshot, BlockIndex: first.BlockIndex, BlockToken: first.BlockToken})
	return ptr.Val(block).BlockData, err
}

// checkSuperblock requires an ext4 file system that was mounted and then unmounted or frozen. The offsets are from the
// kernel's Documentation/filesystems/ext4/super.rst.
func checkSuperblock(disk []byte) error {
	const (
		mountCount    = 1024 + 0x34
		magic         = 1024 + 0x38
		features      = 1024 + 0x60
		needsRecovery = 0x4
	)
	switch {
	case len(disk) <= features || disk[magic] != 0x53 || disk[magic+1] != 0xef:
		return missing("The newest snapshot contains no ext4 file system. Run the commands in the instance, then take another snapshot.")
	case disk[mountCount] == 0 && disk[mountCount+1] == 0:
		return missing("The file system in the newest snapshot was never mounted. Write the file, then take another snapshot.")
	case disk[features]&needsRecovery != 0:
		return missing("The file system was still mounted, so the snapshot may lack your file. Unmount it, then take another snapshot.")
	}
	return nil
}

func checkRestore(s *student) error {
	snapshots, err := s.dataSnapshots()
	if err != nil {
		return err
	}
	var restored []*model.Volume
	for v := range store.VolumesByAccount.All(s, s.Account) {
		if slices.ContainsFunc(snapshots, func(snap *model.Snapshot) bool { return snap.ID == v.SnapshotID }) {
			restored = append(restored, v)
		}
	}
	return anyPasses(restored, missing("No volume was created from a snapshot of %s.", volumeName), s.attached)
}

var repository = panel{"Snapshot repository", func(s *student) (string, error) {
	snapshots, err := s.dataSnapshots()
	lines := []string{"SNAPSHOT\tSTATE\tVOLUME SIZE\tSTORED"}
	for _, snap := range snapshots {
		lines = append(lines, fmt.Sprintf("%s\t%s\t%d GiB\t%d bytes", snap.ID, snap.State, snap.SizeGiB, snap.Stored))
	}
	return columns(lines), err
}}
