package e2e

import (
	"encoding/base64"
	"encoding/json"
	"io/fs"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// wasteSpace leaves 100 MiB of a deleted file on each of three volumes, and a file that must survive.
const wasteSpace = `#!/bin/sh
systemctl stop fstrim.timer
for d in d e f; do
	mkfs.ext4 -q -E lazy_itable_init=0,lazy_journal_init=0 /dev/xvd$d
	mkdir "/data $d"
	mount /dev/xvd$d "/data $d"
	echo kept > "/data $d/kept"
	dd if=/dev/urandom of="/data $d/waste" bs=1M count=100 conv=fsync
	rm "/data $d/waste"
done
echo TRIM ready > /dev/ttyS0

while sleep 3; do
	echo 1 > /proc/sys/vm/drop_caches
	echo TRIM files: $(cat /data\ ?/kept) at $(date +%s) > /dev/ttyS0
done
`

func TestTrim(t *testing.T) {
	testkit.Long(t, testkit.GroupDebian)
	snapshots := t.TempDir()
	trimsVolumes(t, real(t, "--snapshots", snapshots), snapshots)
}

func TestTrimInCeph(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	config, start := testkit.Ceph(t, "127.0.0.1")
	start()

	snapshots := t.TempDir()
	flags := []string{"--ceph-pool", "volumes", "--ceph-config", config, "--storage-name", "ceph", "--storage-dir", testkit.GuestDir(t, "mt-trim", func(string) {})}
	trimsVolumes(t, real(t, append(flags, "--snapshots", snapshots)...), snapshots)
}

// storedMiB returns the sizes that `mica volume list` shows, and the volumes' IDs, by device.
func (m *Mica) storedMiB(t *testing.T) (sizes map[string]int64, ids map[string]string) {
	var volumes []struct {
		ID          string
		Bytes       int64 `json:"stored_bytes"`
		Attachments []struct{ Device string }
	}
	require.NoError(t, json.Unmarshal([]byte(m.CLI("volume", "list", "--json")), &volumes))

	sizes, ids = map[string]int64{}, map[string]string{}
	for _, v := range volumes {
		device := v.Attachments[0].Device
		sizes[device], ids[device] = v.Bytes>>20, v.ID
	}
	return sizes, ids
}

func treeMiB(t *testing.T, dir string) int64 {
	var bytes int64
	require.NoError(t, filepath.WalkDir(dir, func(_ string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if info, err := entry.Info(); err == nil {
			bytes += info.Size()
		}
		return nil
	}))
	return bytes >> 20
}

func trimsVolumes(t *testing.T, m *Mica, repository string) {
	const plain, encrypted, untouched = "/dev/sdd", "/dev/sde", "/dev/sdf"
	const mapping = "BlockDeviceMapping."
	id := member(m.must("RunInstances", "ImageId", m.ImportDebian(), "InstanceType", "t3.micro", "MinCount", "1", "MaxCount", "1",
		"UserData", base64.StdEncoding.EncodeToString([]byte(wasteSpace)),
		"MaintenanceOptions.AutoRecovery", "disabled", // on shared storage, the guest would wait for a guardian
		mapping+"1.DeviceName", plain, mapping+"1.Ebs.VolumeSize", "4",
		mapping+"2.DeviceName", encrypted, mapping+"2.Ebs.VolumeSize", "4", mapping+"2.Ebs.Encrypted", "true",
		mapping+"3.DeviceName", untouched, mapping+"3.Ebs.VolumeSize", "1"), "instanceId")
	m.WaitConsole(id, "TRIM ready", 3*patience)

	before, ids := m.storedMiB(t)
	for _, device := range []string{plain, encrypted} {
		m.CLI("volume", "snapshot", "create", ids[device], "before-"+filepath.Base(device))
	}
	stored := treeMiB(t, repository)

	// A trim covers all free space. Backups and replicas are snapshots, and must not take that for new data.
	for _, device := range []string{plain, encrypted} {
		t.Log(m.CLI("volume", "trim", ids[device]))
		m.CLI("volume", "snapshot", "create", ids[device], "after-"+filepath.Base(device))
	}
	if grown := treeMiB(t, repository) - stored; stored < 200 || grown > 10 {
		t.Errorf("the snapshots had %d MiB, and have grown by %d MiB", stored, grown)
	}

	after, _ := m.storedMiB(t)
	t.Logf("MiB before: %v, and after: %v", before, after)
	for _, device := range []string{plain, encrypted} {
		if after[device] > before[device]-80 {
			t.Errorf("%s had %d MiB, and still has %d", device, before[device], after[device])
		}
	}
	if after[untouched] < max(before[untouched], 100) {
		t.Errorf("another volume had %d MiB, and now has %d", before[untouched], after[untouched])
	}

	const intact = "TRIM files: kept kept kept"
	seen := strings.Count(m.Console(id), intact)
	testkit.Wait(t, patience, "the guest to read its files again", func() bool { return strings.Count(m.Console(id), intact) > seen+1 })

	root := ids["/dev/xvda"]
	m.CLI("stop", id)
	if out, err := m.tryCLI("volume", "trim", root); err == nil || !strings.Contains(out+err.Error(), "start the instance") {
		t.Errorf("trimming the volume of a stopped instance: %v: %s", err, out)
	}
}
