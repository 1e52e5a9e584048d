package labtest

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// labCluster is a labWorld with three servers.
type labCluster struct{ *labWorld }

func (c labCluster) serverID(node string) string {
	id, _ := os.ReadFile(filepath.Join(c.data(node), "server-id")) // a wiped server has none
	return strings.TrimSpace(string(id))
}

// Servers implements lifetime.Cluster.
func (c labCluster) Servers() (ids []string) {
	for _, s := range c.servers() {
		ids = append(ids, c.serverID(s))
	}
	return ids
}

// WipeServer implements lifetime.Cluster.
func (c labCluster) WipeServer(id string) {
	if at := slices.Index(c.Servers(), id); at >= 0 {
		c.must(c.Lab.Wipe(c.t.Context(), c.servers()[at]))
	}
}

// JoinServer implements lifetime.Cluster.
func (c labCluster) JoinServer() {
	at := slices.Index(c.Servers(), "")
	node, other := c.servers()[at], c.Spec.Nodes()[(at+1)%c.Spec.Servers]
	token := c.giveToken(node, "--role", "server")
	c.Spec.NodeFlags[node] = []string{"--bootstrap=false", "--join", "https://" + other.Address.String() + ":7443", "--token", "@" + token}
	c.must(c.PowerOn(c.t.Context(), node))
	c.whole(c.t)
}

// upgradableLab is a labWorld whose program is a symbolic link to an earlier release.
type upgradableLab struct {
	*labWorld
	upgraded bool
}

// RollBackAsBefore implements lifetime.Upgradable.
func (u *upgradableLab) RollBackAsBefore(instance, snapshot string) (done bool, err error) {
	if !u.upgraded {
		_, err = u.Mica(u.t.Context(), "s1", "rollback", instance, snapshot, "--yes")
	}
	return !u.upgraded, err
}

// Upgrade implements lifetime.Upgradable.
func (u *upgradableLab) Upgrade() {
	today, err := harness.Shared()
	require.NoError(u.t, errors.Join(err, os.Remove(u.Spec.Binary), os.Symlink(today, u.Spec.Binary), u.Restart(u.t.Context(), "s1", "server")))
	for _, h := range u.hosts() {
		require.NoError(u.t, u.Restart(u.t.Context(), h, "agent"))
	}
	connections := func() int {
		log, _ := os.ReadFile(filepath.Join(u.Dir, "s1", "log", "server.log")) // the next look may find it
		return strings.Count(string(log), "host connected")
	}
	before := connections()
	testkit.Wait(u.t, deadline, "the upgrade to finish", func() bool {
		return strings.Contains(u.mica("cluster", "upgrade", "--finish"), "finished: schema")
	})
	u.upgraded = true
	testkit.Wait(u.t, deadline, "the hosts to reconnect", func() bool { return connections() >= before+len(u.hosts()) })
}
