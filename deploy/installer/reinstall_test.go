package installer

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// oldSystem returns the directories of a system partition and a data partition. A path that ends with a slash is a directory.
func oldSystem(t *testing.T, more map[string]string) (root, data string) {
	root, data = t.TempDir(), t.TempDir()
	files := map[string]string{
		"etc/mica/mica.yaml":  "data-dir: /var/lib/mica\n",
		"etc/hostname":        "h1\n",
		"var/lib/mica.key":    "key",
		"var/lib/dpkg/status": "Package: mica-system\nVersion: 9\n\nPackage: mica\nStatus: install ok installed\nVersion: 1.2.0\nDepends: x\n",
	}
	for _, set := range []map[string]string{files, more} {
		for name, text := range set {
			require.NoError(t, os.MkdirAll(filepath.Dir(root+"/"+name), 0o755))
			if !strings.HasSuffix(name, "/") {
				require.NoError(t, os.WriteFile(root+"/"+name, []byte(text), 0o600))
			}
		}
	}
	return root, data
}

func TestReinstallKeepsWhatTheSettingsName(t *testing.T) {
	root, data := oldSystem(t, map[string]string{
		"etc/mica/mica.yaml": "key-file: /srv/cloud.key\ntls-cert: /etc/ssl/cloud.pem\nsnapshots: /mnt/snapshots\nqemu: /usr/bin/qemu\n",
		"srv/cloud.key":      "key", "etc/ssl/cloud.pem": "certificate", "mnt/snapshots/": "", "usr/bin/qemu": "program",
		"etc/fstab": "UUID=1 / ext4 defaults 0 1\n# comment\nUUID=2 /var/lib/mica ext4 noatime 0 2\n/swapfile none swap sw 0 0\n" +
			"UUID=3 /mnt/snapshots xfs noatime 0 2\nnas:/backup /mnt/backup nfs\n",
	})
	files, err := filesToSave(root, data)
	if want := []string{"etc", "mnt/snapshots", "srv/cloud.key", "var/lib/dpkg/status", "var/lib/mica.key"}; err != nil || !slices.Equal(files, want) {
		t.Errorf("saves %q, want %q: %v", files, want, err)
	}

	var old OldSystem
	require.NoError(t, old.read(root, "1.2.0"))
	for _, want := range []string{"etc/mica", "var/lib/mica.key", "etc/hostname", "srv/cloud.key", "etc/ssl/cloud.pem"} {
		if !slices.Contains(old.Files, want) {
			t.Errorf("%s is not restored: %q", want, old.Files)
		}
	}
	if want := "UUID=3 /mnt/snapshots xfs noatime,nofail 0 2\nnas:/backup /mnt/backup nfs defaults,nofail\n"; old.OtherMounts != want {
		t.Errorf("the mounts are %q", old.OtherMounts)
	}
}

func TestReinstallRefusesToLoseData(t *testing.T) {
	for want, files := range map[string]map[string]string{
		"member of Ceph":         {"var/lib/ceph/mon/ceph-h1/keyring": ""},
		"data of Mica in /srv/s": {"etc/mica/mica.yaml": "snapshots: /srv/snapshots", "srv/snapshots/blocks": ""},
		"data of Mica in /srv/p": {"srv/pool/mica-pool-1/vol-1.qcow2": ""},
	} {
		root, data := oldSystem(t, files)
		require.NoError(t, os.Mkdir(data+"/pools", 0o700))
		require.NoError(t, os.Symlink("/srv/pool/mica-pool-1", data+"/pools/fast"))
		if _, err := filesToSave(root, data); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}

	root, _ := oldSystem(t, nil)
	if err := new(OldSystem).read(root, "1.1.9"); err == nil || !strings.Contains(err.Error(), "data of Mica 1.2.0") {
		t.Errorf("an older image: %v", err)
	}
}
