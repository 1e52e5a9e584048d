package labtest

import (
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/controlplane/compute/cephcluster"
	"github.com/micacloud/mica/internal/test/e2e"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleSetsUpCeph gives a real Ceph its disks in a browser. It starts no guest.
//
//testrun:takes 5m
//testrun:covers controlplane/console/web/src/forms/ceph.tsx controlplane/console/web/src/pages/ceph.tsx
func TestConsoleSetsUpCeph(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	w := newCephLab(t, 1, 3)
	used, spare := w.NewDisk(), w.NewDisk()
	w.output(t, "h1", "mkfs.ext4 -q -L photos "+used)

	endpoint := w.Spec.Endpoint(w.Spec.Nodes()[0])
	b := e2e.BrowserAt(t, strings.TrimPrefix(endpoint, "http://"), e2e.Keys{})
	b.FollowLink(w.mica("console-login"))
	addPoolInConsole(t, w, b)
	b.Do(chromedp.Navigate(b.At("/ceph")))

	// The host reads the disk for the review, and changes nothing before the confirmation.
	b.Click("Set up Ceph…")
	b.RefusedAndKept("/dev/missing", "Device", "/dev/missing")
	b.Submit("Host", "h1", "Device", used)
	b.Sees(`ext4 with the label "photos"`)
	b.Inspect("dialog review of the first disk")
	w.output(t, "h1", "e2fsck -fn "+used)
	b.Submit("Type "+used, used)
	w.await(t, "the first disk", hasDisk(used))
	b.Sees("osd.0")
	b.Sees("Not ready")
	b.Inspect("page ceph with one disk")

	// The monitors keep their data on this machine's disk, whose free space must not decide the test.
	w.output(t, "h1", "ceph config set mon mon_data_avail_warn 5")
	for _, host := range []string{"h2", "h3"} {
		disk := w.NewDisk()
		b.Click("Add disk…")
		b.Submit("Host", host, "Device", disk)
		b.Sees("Mica found no data on it")
		b.Submit("Type "+disk, disk)
	}
	b.Sees("Pending:")
	b.Inspect("page ceph during the setup")

	w.awaitRedundancy(t)
	b.Sees("HEALTH_OK")
	b.Sees("osd.2")
	b.Inspect("page ceph when it is healthy")

	b.ClickInRow(used, "Remove…")
	b.Refused("three hosts")

	b.ClickInRow("h1", "Add disk…")
	b.Submit("Device", spare)
	b.Submit("Type "+spare, spare)
	w.await(t, "the fourth disk", hasDisk(spare))
	b.Sees("osd.3")
	if got := w.output(t, "h2", "ceph osd ls-tree h1 | wc -l"); got != "2" {
		t.Errorf("Ceph has %s disks on h1, want 2", got)
	}
	b.Inspect("page ceph with four disks")

	b.Do(chromedp.Navigate(b.At("/pools")))
	b.Sees("shared: ceph-")
	b.Inspect("page pools with ceph")
	b.Click("Add pool…")
	b.Refused("because it uses Ceph", "Host", "h1", "Name", "bulk", "Directory", "/run")

	for _, s := range b.Trouble {
		t.Error(s)
	}
}

// addPoolInConsole gives h3 a pool while its volumes are still local. Only the host can refuse the directory.
func addPoolInConsole(t *testing.T, w *cephLab, b *e2e.Browser) {
	b.Do(chromedp.Navigate(b.At("/pools")))
	b.Click("Add pool…")
	b.Set("Host", "h3")
	b.RefusedAndKept("mount the disk first", "Name", "bulk", "Directory", "/run/bulk")
	b.Inspect("dialog with a refused directory")

	w.output(t, "h3", "mkdir /run/bulk; mount -t tmpfs -o mode=755 none /run/bulk")
	b.Submit()
	b.Sees("bulk on h3")
}

// hasDisk returns the condition that a disk of h1 is up.
func hasDisk(device string) func(cephcluster.Status) bool {
	return func(s cephcluster.Status) bool {
		return slices.ContainsFunc(s.Member("h1").Disks, func(d cephcluster.DiskStatus) bool { return d.Device == device && d.State == "up" })
	}
}
