package snapshot

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/prometheus/procfs"
	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// mountTable has the format of proc_pid_mountinfo(5).
const mountTable = `25 1 259:2 / / rw,relatime shared:1 - ext4 /dev/nvme0n1p2 rw
40 25 0:40 / /mnt/nas rw,relatime shared:20 - autofs systemd-1 rw,fd=50
41 40 0:52 / /mnt/nas rw,relatime shared:21 - nfs4 h1:/srv/backups rw,vers=4.2,clientaddr=10.0.0.2,addr=10.0.0.1
42 25 0:53 / /mnt/my\040share rw,relatime shared:22 - cifs //nas/backups rw,vers=3.1.1,addr=10.0.0.9
43 25 0:54 / /mnt/cloud rw,relatime shared:23 - fuse.rclone remote: rw,user_id=0
44 25 0:55 / /var/lib/mica/nas rw,relatime shared:24 - nfs4 nas:/mica rw,addr=10.0.0.9
`

func TestFolderDisk(t *testing.T) {
	proc := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(proc, "self"), 0o700))
	require.NoError(t, os.WriteFile(filepath.Join(proc, "self", "mountinfo"), []byte(mountTable), 0o600))
	fs, err := procfs.NewFS(proc)
	require.NoError(t, err)
	mounts, err := fs.GetMounts()
	require.NoError(t, err)

	for folder, want := range map[string]*agentpb.FolderDisk{
		"/srv/backups":          {Local: true},
		"/var/lib/mica/backups": {Local: true, InDataDir: true},
		"/var/lib/mica-backups": {Local: true},
		"/var/lib/mica/nas":     {ServerAddress: "10.0.0.9"},
		"/mnt/nas/mica":         {ServerAddress: "10.0.0.1"},
		"/mnt/nas2":             {Local: true},
		"/mnt/my share/mica":    {ServerAddress: "10.0.0.9"},
		"/mnt/cloud/mica":       {},
	} {
		if got := folderDisk(folder, "/var/lib/mica", mounts); !proto.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", folder, got, want)
		}
	}
}
