package e2e

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsolePoolsAndDrives fills a pool and unmounts it on a host with a failing drive, and follows doctor's advice.
//
//testrun:covers hostagent/host/smart
func TestConsolePoolsAndDrives(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	report, err := filepath.Abs("../../../hostagent/host/smart/testdata/nvme-degraded.json")
	require.NoError(t, err)
	bin := t.TempDir()
	require.NoError(t, os.WriteFile(bin+"/smartctl", []byte("#!/bin/sh\ncat '"+report+"'\nexit 8\n"), 0o755))
	c := newPoolCloud(t)
	c.Stop()
	c.Extra["PATH"] = bin + ":" + os.Getenv("PATH")
	c.Up()

	mica := harness.CLI(func(args ...string) (string, error) {
		out, err := c.tryCLI(args...)
		if args[0] == "doctor" { // it fails because of the drive, and says so after the JSON
			return out[strings.Index(out, "[") : strings.LastIndex(out, "]")+1], nil
		}
		return out, err
	})
	o := newOwner(t, c.Mica)
	home := func() { o.Do(chromedp.Navigate(o.At("/"))) }
	o.Sees("has an unhealthy drive")
	for _, command := range [][]string{{"storage", "list"}, {"host", "show", c.host}, {"doctor"}} {
		if out, _ := c.tryCLI(command...); !strings.Contains(out, "reliability is degraded") {
			t.Errorf("mica %v:\n%s", command, out)
		}
	}

	o.Click("Show host")
	o.Click("Overview")
	o.Sees("Lost: 1 instance")
	c.until("true", "CreateTags", "ResourceId.1", c.guest, "Tag.1.Key", "mica:replicate", "Tag.1.Value", "5m")
	o.Do(chromedp.Navigate(o.At("/instances/" + c.guest)))
	o.Sees("no other host in its zone")
	o.Inspect("instance without a replica")

	// Another type moves the volume to the pool. The first move fails, because the pool's folder cannot take a file.
	c.ask("dd if=/dev/urandom of=/dev/vdb bs=1M count=60 conv=fsync; y=ok")
	changeType := func() {
		o.open("Volumes")
		o.ClickInRow(c.data, "Resize…")
		o.Submit("Type", "standard")
	}
	remount := func(options string) { require.NoError(t, syscall.Mount("", c.mount, "", syscall.MS_REMOUNT, options)) }
	var fs syscall.Statfs_t
	require.NoError(t, syscall.Statfs(c.mount, &fs))
	remount("nr_inodes=" + strconv.FormatUint(fs.Files-fs.Ffree, 10))
	changeType()
	o.Sees("Modification failed")
	o.Inspect("storage with a failed modification")
	o.Do(chromedp.Navigate(o.At("/instances/" + c.guest + "/storage")))
	o.Sees("Modification failed")

	remount("nr_inodes=1000")
	changeType()
	c.until("<modificationState>completed<", "DescribeVolumesModifications", "VolumeId.1", c.data)
	c.onlyIn(c.data, c.mount)

	fill := func() {
		require.NoError(t, syscall.Statfs(c.mount, &fs))
		remount("size=" + strconv.FormatUint((fs.Blocks-fs.Bfree)*uint64(fs.Bsize)+2<<20, 10))
	}
	fill()

	// A write that does not fit pauses the guest until the pool has room again.
	o.open("Instances")
	c.ask("(sleep 2; dd if=/dev/urandom of=/dev/vdb bs=1M seek=100 count=8 conv=fsync) & y=ok")
	o.seesCell("State", "^paused$")
	o.Inspect("instances with a paused guest")
	remount("size=1G")
	o.seesCell("State", "^running$")
	c.ask("wait; y=ok")

	fill()
	home()
	o.Sees("bulk has")
	o.Do(chromedp.Navigate(o.At("/hosts/" + c.host + "/storage")))
	o.Sees("nearly full")
	o.Sees("QEMU NVMe Ctrl")
	o.Inspect("hosts with pools and drives")
	mica.FollowAdvice(t, "pool bulk on", "volume move", c.data, "--pool", "default")

	require.NoError(t, syscall.Unmount(c.mount, 0))
	home()
	o.Sees("is unavailable")
	mica.FollowAdvice(t, "pools", "storage remove", c.host, "bulk", "--lost")
}
