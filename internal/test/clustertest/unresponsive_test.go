package clustertest

import (
	"net/http"
	"strings"
	"syscall"
	"testing"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestAnOperatorLooksAtTheCluster checks a follower's status while the leader is frozen, then while a majority is
// frozen, and then with a wrong clock.
func TestAnOperatorLooksAtTheCluster(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 0)
	first, asked := c.Leader()
	first.Signal(syscall.SIGSTOP)
	out, err := asked.CLI("cluster", "status") // on its way to the old leader when another is elected
	if err != nil || !strings.HasPrefix(out, "leader server-") || strings.HasPrefix(out, "leader "+first.ID()) {
		t.Fatalf("while the leader %s stands still: %v\n%s", first.ID(), err, out)
	}

	var second *Process
	for _, s := range c.Servers {
		if s != first && s != asked {
			second = s
		}
	}
	second.Signal(syscall.SIGSTOP)
	for _, args := range [][]string{{"cluster", "status"}, {"cluster", "status", "--json"}} {
		testkit.Wait(t, patience, "the quorum to be missed", func() bool { // the leader notices after a moment
			_, err = asked.CLI(args...)
			return err != nil
		})
		for _, want := range []string{first.ID(), second.ID(), first.Address, "no response", "mica server", "mica cluster recover"} {
			if !strings.Contains(err.Error(), want) {
				t.Errorf("%v does not name %q: %v", args, want, err)
			}
		}
	}

	first.Signal(syscall.SIGCONT)
	second.Signal(syscall.SIGCONT)
	c.Wait("all to answer again", func(o *cluster.Overview) bool { return o.Answer == 3 })

	// One of them comes back with a clock that is ten minutes ahead: status and doctor say so.
	first.Stop()
	first.Up("--clock-offset", "10m")
	first.Ready()
	testkit.Wait(t, patience, "the wrong clock to be noticed", func() bool {
		out, err = asked.CLI("cluster", "status")
		return err == nil && strings.Contains(out, "("+first.ID()+") is 10m0s ahead") && strings.Count(out, "(server-") == 1
	})
	out, _ = asked.CLI("doctor", "--hypervisor", "sim", "--json") // checks of the test machine itself may fail
	if !strings.Contains(out, "("+first.ID()+") is 10m0s ahead") {
		t.Errorf("the doctor does not see it: %s", out)
	}
}

// TestAnOperatorsRequestWaitsForAnElection asks a leader that has lost its followers, but has not noticed yet.
func TestAnOperatorsRequestWaitsForAnElection(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 0)
	leader, _ := c.Leader()
	signalFollowers := func(signal syscall.Signal) {
		for _, s := range c.Servers {
			if s != leader {
				s.Signal(signal)
			}
		}
	}

	signalFollowers(syscall.SIGSTOP)
	result := make(chan error, 1)
	go func() {
		result <- leader.Operator().Do(t.Context(), http.MethodGet, adminapi.PathReplication, nil, nil)
	}()
	testkit.Wait(t, patience, "the leader to step down", func() bool {
		return strings.Contains(leader.LogTail(1<<20), "failed to contact quorum")
	})
	signalFollowers(syscall.SIGCONT)

	require.NoError(t, <-result)
}
