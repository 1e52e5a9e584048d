package labtest

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	sites "github.com/micacloud/mica/controlplane/site"
	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// cutUntil keeps the link cut until a command's output shows that Mica has given its connections up.
func (c *cluster) cutUntil(t *testing.T, text string, command ...string) {
	t.Helper()
	require.NoError(t, c.CutWAN())
	testkit.Wait(t, deadline, text, func() bool {
		out, err := c.Mica(t.Context(), "s1", command...)
		return strings.Contains(fmt.Sprint(out, err), text)
	})
	require.NoError(t, c.Heal())
}

func (c *cluster) sentBytes(t *testing.T) int64 {
	sent, _, err := c.WANBytes()
	require.NoError(t, err)
	return sent
}

// damageABlock changes one block of a site's copies on the first host.
func (c *cluster) damageABlock(t *testing.T, site string) {
	t.Helper()
	damaged := false
	require.NoError(t, filepath.WalkDir(filepath.Join(c.Dir, "h1", "data", "sites", site), func(path string, e fs.DirEntry, err error) error {
		if info, _ := os.Stat(path); err != nil || e.IsDir() || info.Size() < 256<<10 {
			return err
		}
		damaged = true
		require.NoError(t, os.WriteFile(path, []byte("rot"), 0o600))
		return filepath.SkipAll
	}))
	if !damaged {
		t.Fatal("the store has no block")
	}
}

// TestSecondSiteUnderFire cuts the link while the sites connect, copy and move. In between, the source's own keys delete everything.
//
//testrun:takes 6m
//testrun:covers controlplane/site/link controlplane/site/handler.go cmd/mica/daemon/sites.go
func TestSecondSiteUnderFire(t *testing.T) {
	testkit.Long(t, testkit.GroupSites)
	home, office := site(t, 1), site(t, 1, func(s *lab.Spec) { s.Servers = 3 })
	require.NoError(t, home.LinkTo(office.Lab))
	home.openShop(t, "web")
	books := home.tradeAll(t, 24, "web")
	home.run(t, "backup", "on", home.backupPlace(), "--keep", "1")

	// The forwarded port leads to a server that does not lead.
	var door string
	for _, n := range office.Spec.Nodes() {
		if n.Name == office.follower(t) {
			door = n.Address.String() + ":8443"
		}
	}
	add := []string{"site", "add", "office", "--rate", "20mbit", "--token", office.save(t, "site", "invite", "home", "--storage", "1G", "--url", door)}
	home.cutUntil(t, "cannot reach", add...)
	home.run(t, add...)

	testkit.Wait(t, deadline, "half of the copy", func() bool { return home.sentBytes(t) > 20<<20 })
	home.cutUntil(t, "cannot reach", "site", "copy", "office")
	home.run(t, "site", "set", "office", "--rate", "off")
	home.run(t, "site", "copy", "office")
	kept := runJSON[sites.Status](t, office, "site", "show", "home").Keeps.Storage
	if sent := home.sentBytes(t); sent > kept.Used+12<<20 {
		t.Errorf("%d bytes were sent for a copy of %d, so it has not continued where it stopped", sent, kept.Used)
	}
	office.damageABlock(t, "home")
	says(t, home.run(t, "site", "verify", "office"), "has been repaired")
	key, before := home.save(t, "site", "key"), time.Now().UTC().Format(time.RFC3339)
	testkit.Wait(t, deadline, "the next second", func() bool { return time.Now().UTC().Format(time.RFC3339) != before })

	home.terminate(t, home.named(t, "web").ID)
	for range 2 {
		home.run(t, "backup", "now")
	}
	says(t, home.run(t, "site", "copy", "office"), "can recover 0 instances")
	require.NoError(t, os.RemoveAll(home.backupPlace()))

	require.NoError(t, home.CutWAN())
	says(t, office.run(t, "site", "recover", "home", "--key", key, "--at", before, "--yes"), `web\s+running`)
	office.audit(t, books)
	require.NoError(t, home.Heal())

	// The link fails when the guest has been stopped, and its last writes are not at home yet.
	home.run(t, "backup", "on", home.backupPlace(), "--replace")
	office.run(t, "site", "move", "home", "--yes", "--wait=false")
	testkit.Wait(t, deadline, "the offer", func() bool {
		_, err := home.Mica(t.Context(), "s1", "site", "recover", "office", "--dry-run")
		return err == nil
	})
	books, moving := office.tradeAll(t, 2, "web"), office.named(t, "web").ID
	home.run(t, "site", "recover", "office", "--yes", "--wait=false")
	testkit.Wait(t, deadline, "the guest to stop", func() bool {
		return !strings.Contains(office.ask(t, "DescribeInstances", "InstanceId.1", moving), "<name>running</name>")
	})
	home.cutUntil(t, "cannot reach", "site", "show", "office")
	says(t, home.run(t, "site", "job", "office"), `web\s+running`)
	says(t, office.run(t, "site", "job", "home"), `web\s+moved`)
	home.audit(t, books)
}
