package labtest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// aHostIsDestroyed destroys a host together with its disks. One command restores its running instance on another host,
// with the root volume and the data volume as of the last backup.
func (c *cluster) aHostIsDestroyed(t *testing.T) {
	g := c.settled(t, c.Guests[0].ID)
	v := c.volume(t, g)
	if out, err := g.sh("echo kept >/disk/kept && sync; sync"); err != nil || out != "" {
		t.Fatalf("writing to the root volume: %q, %v", out, err)
	}
	place := filepath.Join(c.Dir, "backups")
	require.NoError(t, os.Mkdir(place, 0o700))
	if out, err := c.Mica(t.Context(), "s1", "backup", "on", place); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	said, err := c.Mica(t.Context(), "s1", "backup", "now")
	if err != nil || !strings.Contains(said, "is complete: 3 volumes and 1 image ") { // both roots and the volume
		t.Fatalf("mica backup now: %q, %v", said, err)
	}
	kept := v.written
	v.write(t, g) // this write will be lost
	v.written = kept

	host := c.hostID(t, g.Host)
	require.NoError(t, c.PowerOff(t.Context(), g.Host))
	require.NoError(t, os.RemoveAll(filepath.Join(c.Dir, g.Host, "data")))
	testkit.Wait(t, deadline, "the host to be given up", func() bool {
		out, err := c.Mica(t.Context(), "s1", "host", "remove", host, "--lost", "--yes")
		said = out
		return err == nil
	})
	t.Log(said)
	back := c.settled(t, g.ID)
	if back.Host == g.Host || back.Address != g.Address {
		t.Errorf("it was %+v and is %+v", g, back)
	}
	v.read(t, back)
	if out, err := back.sh("cat /disk/kept"); err != nil || out != "kept" {
		t.Errorf("the root volume has %q, %v", out, err)
	}
}
