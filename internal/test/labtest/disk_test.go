package labtest

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// data returns a node's data directory as this machine sees it. The mounts on it are visible only inside the node.
func (c *cluster) data(node string) string {
	init, _ := os.ReadFile(filepath.Join(c.Dir, node, "init.pid"))
	return fmt.Sprintf("/proc/%s/root%s", strings.TrimSpace(string(init)), filepath.Join(c.Dir, node, "data"))
}

// fill fills a node's disk, and returns a function that frees the space.
func (c *cluster) fill(t *testing.T, node string) (free func()) {
	t.Helper()
	free = func() { _ = os.Remove(filepath.Join(c.data(node), "fill")) }
	t.Cleanup(free)
	c.fillUp(t, node)
	return free
}

// fillUp uses up any space that has become free.
func (c *cluster) fillUp(t *testing.T, node string) {
	t.Helper()
	f, err := os.OpenFile(filepath.Join(c.data(node), "fill"), os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	require.NoError(t, err)
	defer f.Close()
	for chunk := 1 << 20; chunk > 0; {
		_, err := f.Write(make([]byte, chunk))
		switch {
		case errors.Is(err, syscall.ENOSPC):
			chunk /= 2
		case err != nil:
			t.Fatal(err)
		}
	}
	if err := f.Sync(); err != nil && !errors.Is(err, syscall.ENOSPC) {
		t.Fatal(err)
	}
}

// stuff writes until ok returns true, because the log preallocates some tens of MiB. Each call is too small for the log
// to compress it.
func (c *cluster) stuff(t *testing.T, what string, ok func() bool) {
	t.Helper()
	const keys, tags = 5, 45
	var params []string
	for n := range keys {
		name := fmt.Sprintf("stuff-%d-%d", time.Now().UnixNano(), n)
		c.askOthers(t, "", "CreateKeyPair", "KeyName", name, "KeyType", "ed25519")
		params = append(params, fmt.Sprint("ResourceId.", n+1), member(c.ask(t, "DescribeKeyPairs", "KeyName.1", name), "keyPairId"))
	}
	begun, size := time.Now(), 0
	for round := 0; !ok(); round++ {
		if time.Since(begun) > deadline {
			t.Fatalf("waited in vain for %s while %d MiB were written", what, size>>20)
		}
		these := params
		for n := range tags {
			these = append(these, fmt.Sprintf("Tag.%d.Key", n+1), fmt.Sprint("k", n), fmt.Sprintf("Tag.%d.Value", n+1), strings.Repeat(fmt.Sprint(round%10), 250))
		}
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
		if _, err := c.call(ctx, c.servers()[round%3], "CreateTags", these...); err == nil {
			size += keys * tags * 250
		}
		cancel()
	}
	t.Logf("%s after %d MiB", what, size>>20)
}

// pid returns the process ID of a node's unit, or 0 if the unit does not run.
func (c *cluster) pid(node, unit string) int {
	found, err := c.Find(node, unit)
	if err != nil {
		return 0
	}
	return found[0].Pid
}

// TestFullDiskUnderTheLog fills the disk of the leader, and of a follower. The server exits when its log needs space,
// and the others continue. It returns when there is space again, and nothing is lost.
func TestFullDiskUnderTheLog(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	for _, which := range []string{"leader", "follower"} {
		t.Run(which, func(t *testing.T) {
			c := shared(t)
			r := c.record(t)
			server := c.lead(t)
			if which == "follower" {
				server = c.follower(t)
			}
			old := c.pid(server, "server")
			free := c.fill(t, server)
			c.stuff(t, server+" ended", func() bool {
				c.fillUp(t, server) // a server that may drop old parts of its log has room for new ones, and goes on
				return c.pid(server, "server") != old
			})
			r.again(t)
			free()
			freed := time.Now()
			c.whole(t)
			t.Logf("whole %v after there was space", time.Since(freed).Round(100*time.Millisecond))
			r.stop(t)
			c.untouched(t)
		})
	}
}

// TestFullImageStore checks that an import onto a full disk fails with a reason and leaves nothing behind. The same
// import works when there is space again.
func TestFullImageStore(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	c := shared(t)
	store := func(server string) string {
		files, _ := filepath.Glob(filepath.Join(c.data(server), "images", "*"))
		return strings.Join(files, "\n")
	}
	server, before := "s2", store("s2")
	image := filepath.Join(c.Dir, "other.qcow2") // its digest differs from the existing image's
	b, err := os.ReadFile(guestimg.Tiny(t))
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(image, append(b, make([]byte, 64<<10)...), 0o644))
	free := c.fill(t, server)
	if out, err := c.Mica(t.Context(), server, "image", "import", image, "--name", "full"); err == nil || !strings.Contains(err.Error(), "no space") {
		t.Errorf("an import onto a full disk: %q, %v", out, err)
	}
	if after := store(server); after != before {
		t.Errorf("the store had\n%s\nand has\n%s", before, after)
	}
	free()
	if out, err := c.Mica(t.Context(), server, "image", "import", image, "--name", "full"); err != nil || !strings.HasPrefix(out, "ami-") {
		t.Errorf("an import with space again: %q, %v", out, err)
	}
	c.whole(t)
	c.untouched(t)
}

// TestBrokenDisk checks that one failed write or sync ends the server immediately, because the data may be lost even if
// a retry succeeds. The server restarts, and no acknowledged write is lost.
func TestBrokenDisk(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	testkit.NeedProgram(t, "strace")
	for _, broken := range []struct{ which, inject string }{
		{"leader", "fsync,fdatasync:error=EIO:when=1"},
		{"follower", "fsync,fdatasync:error=EIO:when=1"},
		{"leader", "pwrite64:error=EIO:when=1"},
		{"follower", "pwrite64:error=ENOSPC:when=1"},
	} {
		t.Run(broken.which+" "+broken.inject, func(t *testing.T) {
			c := shared(t)
			r := c.record(t)
			server := c.lead(t)
			if broken.which == "follower" {
				server = c.follower(t)
			}
			old := c.pid(server, "server")
			said := c.inject(t, old, broken.inject)
			testkit.Wait(t, deadline, server+" to end", func() bool { return dead(old) })
			// strace counts for each thread, so a call on another file can fail too.
			out := said()
			var files []string
			for _, call := range regexp.MustCompile(`\((\d+).*\(INJECTED\)`).FindAllStringSubmatch(out, -1) {
				files = append(files, call[1])
			}
			slices.Sort(files)
			if !strings.Contains(out, "(INJECTED)") || len(slices.Compact(files)) < len(files) {
				t.Errorf("no call failed, or a failed call was repeated:\n%s", out)
			}
			testkit.Wait(t, deadline, server+" to be started again", func() bool { pid := c.pid(server, "server"); return pid != 0 && pid != old })
			c.whole(t)
			r.stop(t)
			c.untouched(t)
		})
	}
}
