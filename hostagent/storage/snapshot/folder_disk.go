package snapshot

import (
	"path/filepath"
	"slices"
	"strings"

	"github.com/prometheus/procfs"

	"github.com/micacloud/mica/proto/agentpb"
)

// localFileSystems are the types of file system whose data is on a disk or in the memory of the machine that mounts them.
var localFileSystems = []string{
	"bcachefs", "btrfs", "exfat", "ext2", "ext3", "ext4", "f2fs", "fuseblk", "ntfs3", "overlay", "tmpfs", "vfat", "xfs", "zfs",
}

// describeFolder says what this host knows about the machine that stores a folder. dataDir is the host's data directory. It returns
// nil for a bucket.
func describeFolder(folder, dataDir string) *agentpb.FolderDisk {
	folder, err := filepath.EvalSymlinks(folder)
	if err != nil || !filepath.IsAbs(folder) {
		return nil
	}
	mounts, err := procfs.GetMounts()
	if err != nil {
		return nil
	}
	if resolved, err := filepath.EvalSymlinks(dataDir); err == nil {
		dataDir = resolved
	}
	return folderDisk(folder, dataDir, mounts)
}

func folderDisk(folder, dataDir string, mounts []*procfs.MountInfo) *agentpb.FolderDisk {
	var under *procfs.MountInfo
	for _, m := range mounts { // a later mount hides an earlier one at the same point
		if isWithin(folder, unescapeMount(m.MountPoint)) && (under == nil || len(m.MountPoint) >= len(under.MountPoint)) {
			under = m
		}
	}
	if under == nil {
		return nil
	}

	// NFS and SMB both record the address at which they reach their server.
	disk := &agentpb.FolderDisk{ServerAddress: under.SuperOptions["addr"]}
	disk.Local = slices.Contains(localFileSystems, under.FSType)
	disk.InDataDir = disk.Local && isWithin(folder, dataDir)
	return disk
}

// unescapeMount decodes the characters that the kernel escapes in its table of mounts.
var unescapeMount = strings.NewReplacer(`\040`, " ", `\011`, "\t", `\012`, "\n", `\134`, `\`).Replace

func isWithin(path, dir string) bool {
	rel, err := filepath.Rel(dir, path)
	return err == nil && filepath.IsLocal(rel)
}
