package labtest

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/replication"
	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/e2e"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleFailsOver turns replication on in a browser, loses the instance's host, and fails over with the button.
//
//testrun:takes 2m
func TestConsoleFailsOver(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	need(t)
	c := new(cluster)
	t.Cleanup(func() {
		if err := c.end(); err != nil {
			t.Error(err)
		}
	})
	err := c.raiseEmpty(t, 2, 30*time.Second, func(s *lab.Spec) { s.Servers, s.Shared, s.HostDiskMiB = 1, false, 100<<10 })
	c.logsOf(t)
	require.NoError(t, err)

	mica := func(args ...string) string {
		t.Helper()
		out, err := c.Mica(t.Context(), "s1", args...)
		if err != nil {
			t.Fatalf("mica %v: %v: %s", args, err, out)
		}
		return out
	}
	replica := func() replication.Status {
		t.Helper()
		var view adminapi.ReplicationView
		require.NoError(t, json.Unmarshal([]byte(mica("replication", "status", "--json")), &view))
		if len(view.Instances) != 1 {
			t.Fatalf("the replicated instances are %+v", view.Instances)
		}
		return view.Instances[0]
	}
	mica("image", "import", haltingDisk(t, c.tmp), "--name", "halt")
	mica("launch", "halt", "shop", "--memory", "256M")

	endpoint := c.Spec.Endpoint(c.Spec.Nodes()[0])
	b := e2e.BrowserAt(t, strings.TrimPrefix(endpoint, "http://"), e2e.Keys{Access: accessKey, Secret: secretKey})
	b.SignIn()
	b.Do(chromedp.Navigate(b.At("/replication")))
	b.Click("Replication settings…")
	b.Submit("Replicate all instances", "on", "Interval", "1")
	testkit.Wait(t, deadline, "the first replica", func() bool { return !replica().At.IsZero() })
	b.Sees("shop")
	b.Inspect("page replication with a replica")
	before := replica()

	require.NoError(t, c.PowerOff(t.Context(), before.Host))
	b.ClickInRow("shop", before.Host)
	b.Sees("down for")
	b.Sees("Returns by a command")
	b.Inspect("page of a host that is down")

	// No guardian runs, so only the operator can say that the guest has stopped.
	const primary = `.head .btn.main`
	b.Do(chromedp.Click(primary))
	b.Sees("It starts on " + before.On)
	b.Inspect("dialog failover")
	b.Refused("Make sure that the machine is off")
	if now := replica(); now.Host != before.Host {
		t.Fatalf("the instance has moved to %s without a confirmation", now.Host)
	}

	b.Do(chromedp.Click(primary))
	b.Submit("The machine is off", "on")
	testkit.Wait(t, deadline, "the guest to run on its peer", func() bool { return len(c.processes(t, before.Instance)[before.On]) > 0 })
	b.Do(chromedp.Navigate(b.At("/hosts/" + before.On + "/instances")))
	b.Sees("shop")

	// The instance's page tells of the failover, and offers the old disks when their host is back.
	b.Do(chromedp.Navigate(b.At("/instances/" + before.Instance + "/activity")))
	b.Sees("Mica restarted the instance, because its host was lost.")
	require.NoError(t, c.PowerOn(t.Context(), before.Host))
	b.Click("Overview")
	b.Click("Return to the kept disks…")
	b.Submit()
	testkit.Wait(t, deadline, "the guest to run on its old host", func() bool { return len(c.processes(t, before.Instance)[before.Host]) > 0 })

	for _, s := range b.Trouble {
		t.Error(s)
	}
}

// haltingDisk writes a disk whose boot sector only halts the processor, and returns its path.
func haltingDisk(t *testing.T, dir string) string {
	disk := make([]byte, 8<<20)
	copy(disk, "\xfa\xf4\xeb\xfd") // cli; hlt; jump back to hlt
	copy(disk[510:], "\x55\xaa")

	path := filepath.Join(dir, "halt.raw")
	require.NoError(t, os.WriteFile(path, disk, 0o644))
	return path
}
