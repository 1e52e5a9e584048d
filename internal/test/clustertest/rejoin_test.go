package clustertest

import (
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// startUp begins a cluster whose first machine runs `mica up`, and has an instance and the bucket "data".
func startUp(t *testing.T) (c *Cluster, machine *Process, instance string) {
	c = Start(t, 0, 0)
	machine = c.Server("up")
	machine.args = slices.Concat([]string{"up"}, machine.args[1:], []string{
		"--hypervisor", "sim", "--region", region, "--zones", "a,b",
		"--account-id", account, "--root-access-key", accessKey, "--root-secret-key", secretKey,
	})
	machine.Up()
	machine.Ready()
	c.Servers = append(c.Servers, machine)

	machine.awaitS3(http.StatusOK, "PUT", "/data", "")
	machine.awaitS3(http.StatusOK, "PUT", "/data/key", "the only copy")
	c.Wait("the server to announce its store", func(o *cluster.Overview) bool { return o.Servers[0].OnlyBuckets == 1 })
	return c, machine, c.launch()
}

// hostID returns the ID of the simulated host in `mica up`.
func (p *Process) hostID() string {
	id, err := os.ReadFile(filepath.Join(p.Data(), "sim", "sim-001", "agent", "host-id"))
	require.NoError(p.t, err)
	return strings.TrimSpace(string(id))
}

// initArgs returns a `mica init` that joins through a server, and writes only to the machine's own folder.
func (p *Process) initArgs(through *Process, token string) []string {
	dir := filepath.Dir(p.Data())
	return []string{
		"init", "--config", filepath.Join(dir, "mica.yaml"), "--unit-dir", dir, "--cluster-listen", p.Address,
		"--join", through.Address, "--token", token, "--server",
	}
}

// rejoin restarts a machine with the settings that `mica init` writes for a new token.
func (p *Process) rejoin(through *Process) {
	p.t.Helper()
	p.MustCLI(p.initArgs(through, through.MustCLI("token", "create", "--role", "server"))...)
	p.Stop()
	p.Up("--config", filepath.Join(filepath.Dir(p.Data()), "mica.yaml"))
}

func (c *Cluster) awaitWhole(machine *Process, servers int) {
	c.t.Helper()
	c.Wait("all servers and the host", func(o *cluster.Overview) bool {
		return len(o.Servers) == servers && o.Answer == o.Voters && o.Voters%2 == 1 && o.Voters >= servers-1 && o.Up == 1
	})
	machine.Ready()
}

func TestRepairedMachineReturns(t *testing.T) {
	testkit.Long(t, testkit.GroupThorough)
	t.Parallel()
	c, machine, instance := startUp(t)
	survivor := c.joinServer("s2")
	c.joinServer("w", "--witness")
	c.Settled()
	host, oldToken := machine.hostID(), c.Token("server")
	machine.refuses("is still a member", machine.initArgs(survivor, oldToken)...)
	c.prints("bucket data: stays", "bucket", "failover", "server-1", "--dry-run")

	// S3 works without the machine that has the buckets.
	machine.Kill()
	survivor.awaitS3(http.StatusOK, "PUT", "/today", "")
	survivor.awaitS3(http.StatusOK, "PUT", "/today/key", "text")
	if answer := survivor.awaitS3(http.StatusServiceUnavailable, "GET", "/data/key", ""); !strings.Contains(answer, "mica bucket failover") {
		t.Errorf("the answer does not name the remedy: %s", answer)
	}
	survivor.refuses("No bucket can fail over", "bucket", "failover", "server-1", "--yes")

	// Only the server is removed, so the host needs no command. A token from before the removal does not undo it.
	survivor.MustCLI("cluster", "remove", "server-1", "--lost", "--force")
	c.Wait("the host to be down", func(o *cluster.Overview) bool { return o.Up == 0 })
	machine.Up("--join", survivor.Address, "--token", oldToken)
	c.Wait("the host to be up", func(o *cluster.Overview) bool { return o.Up == 1 && len(o.Servers) == 2 })
	c.running(instance)
	machine.refuses("mica init --start --join", "cluster", "status")
	machine.refuses("created before this machine was removed", machine.initArgs(survivor, oldToken)...)

	machine.rejoin(survivor)
	c.awaitWhole(machine, 3)
	if machine.hostID() != host || !machine.Shows(instance, "running") {
		t.Errorf("the host %s has become %s, or has lost its instance", host, machine.hostID())
	}
	c.prints("not recovered", "bucket", "kept")
	survivor.MustCLI("bucket", "recover", "data")
	survivor.awaitS3(http.StatusOK, "GET", "/data/key", "")
	survivor.MustCLI("bucket", "discard", "data", "--yes")
	testkit.Wait(t, patience, "the kept copy to be deleted", func() bool {
		left, err := os.ReadDir(filepath.Join(machine.Data(), "buckets", "buckets"))
		return err == nil && len(left) == 0
	})
}

func TestMachineReturnsAfterItsHostWasRemoved(t *testing.T) {
	testkit.Long(t, testkit.GroupThorough)
	for name, serverToo := range map[string]bool{"host": false, "host and server": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c, machine, _ := startUp(t)
			survivor := c.joinServer("s2")
			c.joinServer("w", "--witness")
			c.Settled()
			host := machine.hostID()

			machine.Kill()
			c.Wait("the host to be down", func(o *cluster.Overview) bool { return o.Up == 0 && o.Leader == survivor.ID() })
			survivor.MustCLI("host", "remove", host, "--lost", "--yes")
			if serverToo {
				survivor.MustCLI("cluster", "remove", "server-1", "--lost", "--force")
			}
			machine.Up()
			testkit.Wait(t, patience, "the advice", func() bool { return strings.Contains(machine.LogTail(1<<20), "this host was removed") })

			machine.rejoin(survivor)
			c.awaitWhole(machine, 3)
			if machine.hostID() == host {
				t.Errorf("the host still has the removed ID %s", host)
			}
			if serverToo {
				survivor.MustCLI("bucket", "recover", "data")
			}
			survivor.awaitS3(http.StatusOK, "GET", "/data/key", "")
		})
	}
}

// The only voter of two servers needs nobody's vote, so it would go on as a second cloud.
func TestFormerVoterStepsDownAfterARecovery(t *testing.T) {
	testkit.Long(t, testkit.GroupThorough)
	t.Parallel()
	c, machine, instance := startUp(t)
	survivor := c.joinServer("s2")
	survivor.KeyNames() // it has all rows after any read

	machine.Kill()
	survivor.MustCLI("cluster", "recover", "--yes")
	c.Wait("the host to be down", func(o *cluster.Overview) bool { return len(o.Servers) == 1 && o.Up == 0 })

	// The machine starts while it cannot ask the survivor.
	survivor.Stop()
	machine.Up()
	machine.Ready()
	survivor.Up()
	testkit.Wait(t, patience, "the former voter to step down", func() bool {
		return strings.Contains(machine.LogTail(1<<20), "runs only as a host")
	})
	c.Wait("the host to be up", func(o *cluster.Overview) bool { return o.Up == 1 })
	c.running(instance)

	machine.rejoin(survivor)
	c.awaitWhole(machine, 2)
	survivor.awaitS3(http.StatusOK, "GET", "/data/key", "")
}

func TestRemovedWitnessReturns(t *testing.T) {
	t.Parallel()
	c := Start(t, 1, 0)
	first, _, witness := c.Servers[0], c.joinServer("s2"), c.joinServer("w", "--witness")
	c.Settled()
	was := witness.ID()

	witness.Stop()
	first.MustCLI("cluster", "remove", was)
	witness.Up("--join", first.Address, "--token", c.Token("server"))
	witness.Ready()
	c.Settled()
	c.prints("("+witness.ID()+") is the witness", "cluster", "status")

	if _, err := os.Stat(filepath.Join(witness.Data(), "before-"+witness.ID(), "raft")); err != nil || witness.ID() == was {
		t.Errorf("the server %s has become %s, and its old log is not kept: %v", was, witness.ID(), err)
	}
}
