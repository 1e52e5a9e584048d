package clustertest

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestServersShareTheKeyFile: whoever leads encrypts under the keys that another leader made, a server that lost its key file
// gets it back, and a backup has none of it.
func TestServersShareTheKeyFile(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 0)
	volume := func(p *Process) string {
		return p.Must("CreateVolume", "AvailabilityZone", region+"a", "Size", "1", "Encrypted", "true")
	}
	leader, follower := c.Leader()
	first := volume(leader)
	everywhere := func() bool {
		out := follower.MustCLI("cluster", "keys")
		return strings.Contains(out, "\tseals\t") && !strings.Contains(out, "server-") && !strings.Contains(out, "being distributed")
	}
	testkit.Wait(t, patience, "all servers to have the key", everywhere)
	follower.MustCLI("cluster", "keys", "rotate")
	testkit.Wait(t, patience, "all servers to have the next key", everywhere)
	file := filepath.Join(c.dir, "backup")
	leader.MustCLI("cluster", "backup", file)
	keys, _ := os.ReadFile(leader.Data() + ".key")
	backup, _ := os.ReadFile(file)
	for _, line := range regexp.MustCompile(`(?m)^[0-9a-f]{16} (.+)$`).FindAllSubmatch(keys, -1) {
		if len(backup) == 0 || bytes.Contains(backup, line[1]) {
			t.Error("the backup has a key of the key file, or is empty")
		}
	}

	leader.Kill()
	require.NoError(t, os.Remove(leader.Data()+".key"))
	second := volume(follower)
	key := regexp.MustCompile(`<kmsKeyId>(.*)</kmsKeyId>`)
	if key.FindString(second) == "" || key.FindString(second) != key.FindString(first) {
		t.Errorf("another leader: %s; was %s", second, first)
	}
	leader.Up()
	leader.Ready()
	testkit.Wait(t, patience, "the lost key file to be back", func() bool {
		now, _ := os.ReadFile(leader.Data() + ".key")
		return len(now) == len(keys)
	})
}
