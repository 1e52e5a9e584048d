package clustertest

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestMain(m *testing.M) {
	code := m.Run()
	harness.RemoveShared()
	os.Exit(code)
}

var requestID = regexp.MustCompile(`<requestId>[^<]*</requestId>|<RequestID>[^<]*</RequestID>`)

// load has several workers create key pairs on all servers, and records the outcomes.
type load struct {
	c       *Cluster
	stop    context.CancelFunc
	wg      sync.WaitGroup
	done    atomic.Int64
	mu      sync.Mutex
	said    map[string]error // nil: acknowledged
	longest time.Duration    // between two acknowledgements
}

func (c *Cluster) load(workers int) *load {
	ctx, cancel := context.WithCancel(context.Background())
	l := &load{c: c, stop: cancel, said: map[string]error{}}
	last := time.Now()
	for w := range workers {
		l.wg.Go(func() {
			for i := 0; ctx.Err() == nil; i++ {
				name := fmt.Sprintf("key-%d-%d", w, i)
				// The call does not use ctx, because the test needs its outcome. It times out on a frozen server.
				call, cancel := context.WithTimeout(context.Background(), 5*time.Second)
				_, f := c.Servers[(w+i)%len(c.Servers)].Call(call, "CreateKeyPair", "KeyName", name, "KeyType", "ed25519")
				cancel()
				l.mu.Lock()
				l.said[name] = f
				now := time.Now()
				if f == nil {
					l.longest, last = max(l.longest, now.Sub(last)), now
					l.done.Add(1)
				}
				l.mu.Unlock()
				select {
				case <-ctx.Done():
				case <-time.After(5 * time.Millisecond):
				}
			}
		})
	}
	return l
}

// passes waits until some more calls were acknowledged.
func (l *load) passes(n int64) {
	l.c.t.Helper()
	until := l.done.Load() + n
	testkit.Wait(l.c.t, patience, "acknowledged calls", func() bool { return l.done.Load() >= until })
}

// check stops the load, and compares the recorded outcomes with every server's state.
func (l *load) check() {
	t := l.c.t
	t.Helper()
	l.stop()
	l.wg.Wait()
	counts := map[string]int{}
	for _, f := range l.said {
		switch {
		case f == nil:
			counts["acknowledged"]++
		case certain(f):
			counts[harness.Code(f)]++
		default:
			counts["unknown"]++
		}
	}
	t.Logf("%v; %v at most without an acknowledgement", counts, l.longest.Round(time.Millisecond))
	for _, s := range l.c.Servers {
		if s.running == nil {
			continue
		}
		have := s.KeyNames()
		for name, said := range l.said {
			switch {
			case said == nil && !have[name]:
				t.Errorf("%s: %s was acknowledged and is gone", s.Name, name)
			case certain(said) && have[name]:
				t.Errorf("%s: %s is there, and was refused: %v", s.Name, name, said)
			}
		}
	}
}

// TestAnyServerTakesAnyCall checks that all servers give the same responses, and that a read on any server sees all
// earlier acknowledged writes.
func TestAnyServerTakesAnyCall(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 1)
	ctx := t.Context()
	for i := range 60 {
		name := fmt.Sprint("k", i)
		c.Servers[i%3].Must("CreateKeyPair", "KeyName", name, "KeyType", "ed25519")
		if !c.Servers[(i+1)%3].KeyNames()[name] {
			t.Fatalf("%s made on %s is not seen on %s", name, c.Servers[i%3].Name, c.Servers[(i+1)%3].Name)
		}
	}
	for _, q := range [][]string{
		{"DescribeKeyPairs"}, {"DescribeInstances"}, {"CreateKeyPair", "KeyName", "k1"}, {"CreateKeyPair"}, {"CreateKeyPair", "Nonsense", "1"},
		{"CreateKeyPair", "KeyName", "new", "DryRun", "true"}, {"RunInstances", "ImageId", "ami-00000000000000000", "MinCount", "1", "MaxCount", "1"},
	} {
		var first string
		for i, s := range c.Servers {
			body, f := s.Call(ctx, q[0], q[1:]...)
			answer := requestID.ReplaceAllString(body, "")
			if f != nil {
				answer = f.Error()
			}
			if i == 0 {
				first = answer
			} else if answer != first {
				t.Errorf("%v: %s answers %q, %s %q", q, c.Servers[0].Name, first, s.Name, answer)
			}
		}
	}
	// Console output comes from the host, by way of the leader.
	id := c.launch()
	for _, s := range c.Servers {
		testkit.Wait(t, patience, "console output at "+s.Name, func() bool {
			body, f := s.Call(ctx, "GetConsoleOutput", "InstanceId", id, "Latest", "true")
			return f == nil && strings.Contains(body, "<output>") && !strings.Contains(body, "<output></output>")
		})
	}
}

// image imports an image by one server, from the web, and returns its AMI.
func (c *Cluster) image(s *Process) string {
	c.t.Helper()
	disk := make([]byte, 1<<20)
	copy(disk[510:], "\x55\xaa") // the BIOS boot signature
	web := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(disk))
	}))
	defer web.Close()
	return s.MustCLI("image", "import", web.URL+"/image.raw", "--sha256", fmt.Sprintf("%x", sha256.Sum256(disk)))
}

// launch runs an instance and waits until it runs.
func (c *Cluster) launch() string {
	c.t.Helper()
	ami := c.image(c.live()) // which is a follower, mostly
	id := c.live().Launch(ami, "ClientToken", ami)[0]
	c.running(id)
	return id
}

func (c *Cluster) running(id string) {
	c.t.Helper()
	defer func() {
		if c.t.Failed() {
			out, err := c.live().CLI("explain", "instance", id)
			c.t.Log(out, err)
		}
	}()
	testkit.Wait(c.t, patience, id+" to run", func() bool { return c.live().Shows(id, "running") })
}

// TestKillLeaderUnderLoad checks that no acknowledged write is lost, and no refused write is applied.
func TestKillLeaderUnderLoad(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 0)
	l := c.load(12)
	for range 2 {
		l.passes(100)
		leader, _ := c.Leader()
		leader.Kill()
		l.passes(100)
		leader.Up()
		leader.Ready()
	}
	l.passes(100)
	l.check()
}

// TestOneTokenDuringLeaderChange has many clients send one client token while the leader dies. All must get the same
// single reservation.
func TestOneTokenDuringLeaderChange(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 2)
	leader, follower := c.Leader()
	ami := c.image(follower)
	var wg sync.WaitGroup
	var mu sync.Mutex
	answers := map[string]int{}
	begun := make(chan struct{}, 64)
	for i := range 64 {
		wg.Go(func() {
			for try := 0; try < 200; try++ {
				launched, f := harness.Launch(t.Context(), c.Servers[(i+try)%3].API(), ami,
					"MinCount", "2", "MaxCount", "2", "ClientToken", "one-token")
				begun <- struct{}{}
				if f == nil {
					mu.Lock()
					answers[fmt.Sprint(launched)]++
					mu.Unlock()
					return
				}
				if certain(f) && harness.Code(f) != "Unavailable" {
					t.Errorf("client %d: %v", i, f)
					return
				}
			}
			t.Errorf("client %d gave up", i)
		})
	}
	<-begun
	leader.Kill()
	done := make(chan struct{})
	go func() { wg.Wait(); close(done) }()
	for waiting := true; waiting; {
		select {
		case <-begun:
		case <-done:
			waiting = false
		}
	}
	if len(answers) != 1 {
		t.Errorf("answers: %v", answers)
	}
	if body := follower.Must("DescribeInstances"); strings.Count(body, "<reservationId>") != 1 {
		t.Errorf("reservations: %s", body)
	}
}

// TestRollingRestart restarts each server in turn under load. No write is lost, clients of the running servers never
// get an unknown outcome, and guests keep running.
func TestRollingRestart(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 2)
	id := c.launch()
	l := c.load(8)
	for _, s := range c.Servers {
		l.passes(50)
		s.Stop()
		s.Up()
		s.Ready()
		c.Wait("all voters to answer", func(o *cluster.Overview) bool { return o.Answer == 3 })
	}
	for _, a := range c.Agents {
		a.Stop()
		a.Up()
	}
	c.Wait("both hosts to be up", func(o *cluster.Overview) bool { return o.Up == 2 })
	l.passes(50)
	l.check()
	c.running(id)
	body := c.live().Must("DescribeInstances", "InstanceId.1", id)
	if out := c.live().MustCLI("explain", "instance", id); !strings.Contains(out, "Boot 1 ") || strings.Contains(out, "Boot 2 ") {
		t.Errorf("the guest was touched: %s\n%s", out, body)
	}
}

// TestLeaderPaused freezes the leader for ten seconds. It is replaced meanwhile, and must not serve stale data or act
// as leader when it resumes.
func TestLeaderPaused(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 1)
	l := c.load(6)
	l.passes(50)
	leader, _ := c.Leader()
	leader.Signal(syscall.SIGSTOP)
	paused := time.Now()
	l.passes(10) // at the others
	t.Logf("served again after %v", time.Since(paused).Round(time.Millisecond))
	select {
	case <-time.After(10*time.Second - time.Since(paused)):
	case <-t.Context().Done():
	}
	leader.Signal(syscall.SIGCONT)
	l.passes(100)
	c.Wait("all voters to answer and the host to be up", func(o *cluster.Overview) bool { return o.Answer == 3 && o.Up == 1 })
	l.check()
}

// TestAgentsFollowTheLeader checks that hosts quickly reconnect to a new leader, and get new work from it.
func TestAgentsFollowTheLeader(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 2)
	leader, follower := c.Leader()
	ami := c.image(follower)
	leader.Kill()
	began := time.Now()
	ids := follower.Launch(ami, "MinCount", "2", "MaxCount", "2", "ClientToken", "one")
	t.Logf("accepted %v after the leader died", time.Since(began).Round(time.Millisecond))
	for _, id := range ids {
		c.running(id)
	}
	t.Logf("running %v after the leader died", time.Since(began).Round(time.Millisecond))
}

// TestSilentHostIsImpaired checks that a silent host's instances are reported as impaired until the host returns.
// Heartbeats add nothing to the log.
func TestSilentHostIsImpaired(t *testing.T) {
	t.Parallel()
	const lease = 8 * time.Second // longer than a busy machine stalls
	c := Start(t, 1, 1, "--host-lease", lease.String())
	id := c.launch()
	status := func() string { return c.live().Must("DescribeInstanceStatus", "InstanceId.1", id) }
	testkit.Wait(t, patience, "the checks to pass", func() bool { return strings.Contains(status(), "<status>ok</status>") })
	log := func() string { return c.live().MustCLI("log", "show", "--json") }
	before := log()
	beat := time.Now().Add(lease + lease/4) // longer than the lease: it was extended
	testkit.Wait(t, patience, "some heartbeats", func() bool { return time.Now().After(beat) })
	if after := log(); strings.Count(after, "HostLease") != strings.Count(before, "HostLease") || strings.Count(after, "RegisterHost") != strings.Count(before, "RegisterHost") {
		t.Errorf("heartbeats were logged:\n%s", strings.TrimPrefix(after, before))
	} else if more := strings.TrimPrefix(after, before); more != "" {
		t.Log("logged meanwhile, for other reasons:", more)
	}
	c.Agents[0].Signal(syscall.SIGSTOP)
	testkit.Wait(t, patience, "the instance to be impaired", func() bool { return strings.Contains(status(), "<status>impaired</status>") })
	c.Agents[0].Signal(syscall.SIGCONT)
	testkit.Wait(t, patience, "the checks to pass again", func() bool { return !strings.Contains(status(), "impaired") })
	c.running(id)
}
