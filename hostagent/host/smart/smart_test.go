package smart

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
)

// The files in testdata are the output of smartctl 7.3 for the disks of QEMU 7.2. QEMU cannot wear a disk out, so some
// cases change one value.
func TestParse(t *testing.T) {
	for _, c := range []struct{ file, old, changed, health, detail string }{
		{"ata", "", "", OK, ""},
		{"ata", `"passed": true`, `"passed": false`, Failing, "the drive predicts its failure"},
		{"ata", `(?s)(Reallocated_Sector_Ct.*?"string": )"0"`, `$1"8 (0 1)"`, Warning, "8 reallocated sectors"},
		{"ata", `(?s)(Spin_Up_Time.*?"when_failed": )""`, `$1"now"`, Warning, "Spin_Up_Time has reached its threshold"},
		{"ata", `(?s)(Spin_Up_Time.*?"when_failed": )""`, `$1"past"`, OK, ""},
		{"ata-disabled", "", "", Unknown, "SMART is unavailable or disabled"},
		{"nvme-good", "", "", OK, ""},
		{"nvme-good", `"media_errors": 0`, `"media_errors": 2`, Warning, "2 media errors"},
		{"nvme-good", `"percentage_used": 0`, `"percentage_used": 93`, Warning, "93% of the rated endurance is used"},
		{"nvme-hot", "", "", Warning, "the temperature is out of range"},
		{"nvme-degraded", "", "", Failing, "reliability is degraded"},
		{"scsi", "", "", Unknown, "SMART is unavailable or disabled"},
		{"virtio", "", "", Unknown, "/dev/vda: Unable to detect device type"},
		{"gone", "", "", Unknown, "Smartctl open device: /dev/sdz failed: No such device"},
		{"ata", `(?s).*`, "", Unknown, "smartctl printed no valid report; version 7.0 or later is required"},
	} {
		out, err := os.ReadFile("testdata/" + c.file + ".json")
		require.NoError(t, err)
		if c.old != "" {
			out = regexp.MustCompile(c.old).ReplaceAll(out, []byte(c.changed))
		}
		if d := parse(out); d.Health != c.health || d.Detail != c.detail {
			t.Errorf("%+v: got %+v", c, d)
		}
	}
}

func writeFile(t *testing.T, path, content string) {
	require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
	require.NoError(t, os.WriteFile(path, []byte(content+"\n"), 0o755))
}

func TestDevices(t *testing.T) {
	r := &Reader{dir: t.TempDir()}
	for _, name := range []string{"sda", "sdb", "sr0", "vda", "nvme0n1", "nvme0c0n1"} {
		writeFile(t, filepath.Join(r.dir, name, "device"), "")
	}
	writeFile(t, r.dir+"/loop0/size", "8")
	writeFile(t, r.dir+"/sdb/size", "0")
	writeFile(t, r.dir+"/nvme0c0n1/hidden", "1")

	if got := r.devices(); !slices.Equal(got, []string{"/dev/nvme0n1", "/dev/sda", "/dev/vda"}) {
		t.Errorf("got %v", got)
	}
}

func TestReadOverTime(t *testing.T) {
	r := &Reader{dir: t.TempDir(), program: "smartctl-that-is-missing", limit: time.Hour}
	writeFile(t, r.dir+"/sda/device", "")
	expect := func(health, detail string) {
		t.Helper()
		if got := r.Read(t.Context()); len(got) != 1 || got[0].Device != "/dev/sda" || got[0].Health != health || got[0].Detail != detail {
			t.Fatalf("got %+v, want %s: %s", got, health, detail)
		}
	}
	expect(Unknown, "smartmontools is not installed")

	r.program, r.last = filepath.Join(t.TempDir(), "smartctl"), nil
	for _, step := range []struct{ script, health, detail string }{
		{"exit 3", Unknown, "the drive is in standby"},
		{"cat testdata/ata.json", OK, ""},
		{"exit 3", OK, ""},
		{"cat testdata/nvme-degraded.json; exit 8", Failing, "reliability is degraded"},
		{"cat testdata/gone.json; exit 2", Failing, "reliability is degraded"},
		{"cat testdata/ata.json", OK, ""},
	} {
		writeFile(t, r.program, "#!/bin/sh\n"+step.script)
		expect(step.health, step.detail)
	}

	writeFile(t, r.program, "#!/bin/sh\nexec sleep 3600")
	r.limit = time.Millisecond
	expect(Unknown, "smartctl did not answer in time")
}
