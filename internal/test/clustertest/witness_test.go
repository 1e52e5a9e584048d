package clustertest

import (
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudwatch"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// joinServer starts another server, and waits until it takes calls.
func (c *Cluster) joinServer(name string, flags ...string) *Process {
	c.t.Helper()
	s := c.Server(name)
	s.Up(append(flags, "--join", c.Servers[0].Address, "--token", c.Token("server"))...)
	s.Ready()
	c.Servers = append(c.Servers, s)
	return s
}

// refuses checks that a command fails with a text.
func (p *Process) refuses(text string, args ...string) {
	p.t.Helper()
	if _, err := p.CLI(args...); err == nil || !strings.Contains(err.Error(), text) {
		p.t.Errorf("mica %s: got %v, want an error with %q", strings.Join(args, " "), err, text)
	}
}

func TestWitness(t *testing.T) {
	t.Parallel()
	c := Start(t, 1, 1)
	first, second, witness := c.Servers[0], c.joinServer("s2"), c.joinServer("w", "--witness")
	c.Settled()
	c.prints("("+witness.ID()+") is the witness", "cluster", "status")

	// Only the witness has this change when the first server is lost, so it must lead. It remembers its role without the flag.
	second.Stop()
	witness.Must("CreateKeyPair", "KeyName", "newest", "KeyType", "ed25519")
	first.Kill()
	witness.Stop()
	witness.refuses("a witness runs no instances", "up", "--hypervisor", "sim")
	witness.refuses("a witness runs no instances", "agent", "--hypervisor", "sim")
	witness.refuses("Recover on another server", "cluster", "recover", "--yes", "--cluster-listen", witness.Address)
	second.refuses("must join as a new server", slices.Concat(second.args, []string{"--witness"})...)
	witness.Up()
	second.Up()
	c.Wait("the second server to take over", func(o *cluster.Overview) bool { return o.Leader == second.ID() })
	witness.Says("this witness is transferring leadership")
	if !second.KeyNames()["newest"] {
		t.Error("the change that only the witness had is lost")
	}

	// The witness serves every call, but keeps no data.
	ami := c.image(second)
	c.running(witness.Launch(ami, "ClientToken", ami)[0])
	witness.awaitS3(http.StatusOK, "PUT", "/data", "")
	witness.awaitS3(http.StatusOK, "PUT", "/data/key", "value")
	witness.putAndGetMetric()
	file := filepath.Join(c.dir, "disk.raw")
	require.NoError(t, os.WriteFile(file, make([]byte, 1<<20), 0o600))
	witness.refuses("stores no images", "image", "import", file, "--name", "refused")
	for _, pattern := range []string{"buckets/*", "metrics/*", "images/*.qcow2"} {
		if files, _ := filepath.Glob(filepath.Join(witness.Data(), pattern)); len(files) > 0 {
			t.Errorf("the witness has %v", files)
		}
	}

	second.MustCLI("cluster", "remove", first.ID())
	second.refuses("only the witness would remain", "cluster", "remove", second.ID(), "--force", "--lost")
}

func (p *Process) putAndGetMetric() {
	namespace, metric, now := new("Lab"), new("heat"), time.Now()
	put := &cloudwatch.PutMetricDataInput{Namespace: namespace, MetricData: []*cloudwatch.MetricDatum{{MetricName: metric, Value: new(1.0)}}}
	get := &cloudwatch.GetMetricStatisticsInput{Namespace: namespace, MetricName: metric, Statistics: []string{"Sum"},
		Period: new(int64(7200)), StartTime: new(now.Add(-time.Hour)), EndTime: new(now.Add(time.Hour))}

	p.insist("PutMetricData", func() error { return client.Call(p.t.Context(), p.API(), put) })
	testkit.Wait(p.t, patience, p.Name+" to return the sample", func() bool {
		out, _ := client.Do(p.t.Context(), p.API(), get) // an error is tried again
		return len(out.Datapoints) > 0
	})
}

// TestRecoverOnTheSurvivorOfTwo loses the only voter of two servers. The standby recovers while it runs.
func TestRecoverOnTheSurvivorOfTwo(t *testing.T) {
	t.Parallel()
	c := Start(t, 1, 1)
	first, survivor := c.Servers[0], c.joinServer("s2")
	id := c.launch()
	if out, _ := survivor.CLI("doctor"); !strings.Contains(out, "two servers and no witness") { // other checks may fail
		t.Errorf("doctor printed:\n%s", out)
	}

	// A refused recovery must leave nothing that makes the server remove the others later.
	survivor.refuses("the cluster has a quorum", "cluster", "recover", "--yes")
	if _, err := os.Stat(filepath.Join(survivor.Data(), "alone")); err == nil {
		t.Error("the refused recovery has marked the server")
	}

	survivor.awaitS3(http.StatusOK, "PUT", "/data", "")
	survivor.KeyNames() // it has the bucket's row after any read
	first.Kill()
	if out := survivor.MustCLI("cluster", "recover", "--yes"); !strings.Contains(out, "no server has the objects of 1 S3 bucket") {
		t.Errorf("the recovery printed %q", out)
	}
	c.Wait("one server and the host", func(o *cluster.Overview) bool { return o.Voters == 1 && len(o.Servers) == 1 && o.Up == 1 })
	survivor.Must("CreateKeyPair", "KeyName", "afterwards", "KeyType", "ed25519")
	c.running(id)

	if out := survivor.MustCLI("cluster", "remove", first.ID(), "--lost"); !strings.Contains(out, "bucket data: lost") {
		t.Errorf("the removal printed %q", out)
	}
	survivor.awaitS3(http.StatusOK, "PUT", "/data/new", "the bucket is empty, and works")
}
