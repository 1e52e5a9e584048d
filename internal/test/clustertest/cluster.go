// Package clustertest runs a cluster's servers and agents as local processes with simulated hosts, and injects machine
// failures. Its tests verify the promises of docs/how-to/cluster.md.
package clustertest

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// The operator's keys in tests, and where the tests' cloud says it is.
const (
	accessKey = "AKIAMICATESTMICATEST"
	secretKey = "mica/test/secret/mica/test/secret/mica00"
	account   = "123456789012"
	region    = "eu-central-1"
)

// patience bounds every wait: a machine may be slow, and busy with other tests.
const patience = 5 * time.Minute

// Cluster is a set of servers and agents, each with its own directories.
type Cluster struct {
	t       testing.TB
	dir     string
	bin     string
	Servers []*Process
	Agents  []*Process
	all     []*Process // includes processes that were removed from both lists
}

// Process is a server or an agent; its directories outlive it.
type Process struct {
	t       testing.TB
	c       *Cluster
	Name    string
	HTTP    string // address of the API, of servers
	Address string // of the cluster's port, of servers
	bin     string // its program
	args    []string
	service string           // replaces bin for the process itself, but not for its commands
	env     []string         // further variables of the process
	running *harness.Process // nil while it is not started
}

// Start starts a cluster and waits until it is ready. With no servers, it only creates the directory.
func Start(t testing.TB, servers, agents int, flags ...string) *Cluster {
	t.Helper()
	bin, err := harness.Shared()
	require.NoError(t, err)
	return startWith(t, bin, servers, agents, flags...)
}

// startWith is Start with a program of another version.
func startWith(t testing.TB, bin string, servers, agents int, flags ...string) *Cluster {
	t.Helper()
	dir, err := os.MkdirTemp("", "mc") // not t.TempDir: socket paths are short
	require.NoError(t, err)
	c := &Cluster{t: t, dir: dir, bin: bin}
	t.Cleanup(c.end)
	if servers == 0 {
		return c
	}
	c.Servers = append(c.Servers, c.Server("s1", append(flags, "--bootstrap", "--region", region, "--zones", "a,b",
		"--account-id", account, "--root-access-key", accessKey, "--root-secret-key", secretKey)...))
	c.Servers[0].Up()
	c.Servers[0].Ready()
	first := c.Servers[0]
	for i := 1; i < servers; i++ {
		token := first.MustCLI("token", "create", "--role", "server")
		s := c.Server(fmt.Sprint("s", i+1), append(flags, "--join", first.Address, "--token", token)...)
		s.Up()
		c.Servers = append(c.Servers, s)
	}
	for _, s := range c.Servers {
		s.Ready()
	}
	for i := range agents {
		a := c.Agent(fmt.Sprint("a", i+1), "--join", c.Servers[i%servers].Address, "--token", c.Token("agent"), "--zone", string("ab"[i%2]))
		a.Up()
		c.Agents = append(c.Agents, a)
	}
	c.Wait("all servers to vote and all hosts to be up", func(o *cluster.Overview) bool {
		return o.Voters == servers && o.Answer == servers && o.Up == agents
	})
	return c
}

// Settled waits until all servers vote and answer.
func (c *Cluster) Settled() {
	c.t.Helper()
	c.Wait("all servers to vote", func(o *cluster.Overview) bool {
		return o.Voters == len(c.Servers) && o.Answer == len(c.Servers)
	})
}

func (c *Cluster) end() {
	for _, p := range c.all {
		if p.running != nil {
			p.Signal(syscall.SIGCONT)
			p.Kill()
		}
		if c.t.Failed() {
			c.t.Logf("the end of %s's log:\n%s", p.Name, p.LogTail(2500))
		}
	}
	os.RemoveAll(c.dir)
}

// Server describes a server that is not started yet.
func (c *Cluster) Server(name string, flags ...string) *Process {
	p := &Process{t: c.t, c: c, bin: c.bin, Name: name, HTTP: testkit.FreeAddress(c.t), Address: testkit.FreeAddress(c.t)}
	c.all = append(c.all, p)
	p.args = append([]string{"server", "--listen", "", "--listen-http", p.HTTP, "--cluster-listen", p.Address, "--throttle=false"}, flags...)
	return p
}

// Agent describes an agent, with a simulated host, that is not started yet.
func (c *Cluster) Agent(name string, flags ...string) *Process {
	p := &Process{t: c.t, c: c, bin: c.bin, Name: name, args: append([]string{"agent", "--hypervisor", "sim"}, flags...)}
	c.all = append(c.all, p)
	return p
}

// Data is the process's data directory.
func (p *Process) Data() string { return filepath.Join(p.c.dir, p.Name, "data") }

func (p *Process) command(ctx context.Context, args ...string) *exec.Cmd {
	flags := []string{"--data-dir", p.Data(), "--run-dir", filepath.Join(p.c.dir, p.Name, "run")}
	cmd := exec.CommandContext(ctx, p.bin, append(args, flags...)...)
	cmd.Env = append(os.Environ(), "HOME="+p.c.dir)
	return cmd
}

// Up starts the process.
func (p *Process) Up(flags ...string) {
	p.t.Helper()
	require.NoError(p.t, os.MkdirAll(filepath.Join(p.c.dir, p.Name), 0o755))
	cmd := p.command(context.Background(), slices.Concat(p.args, flags)...)
	cmd.Path, cmd.Env = cmp.Or(p.service, cmd.Path), append(cmd.Env, p.env...)
	var err error
	p.running, err = harness.Start(cmd, p.log())
	require.NoError(p.t, err)
}

// Ready waits until a server takes calls.
func (p *Process) Ready() {
	p.t.Helper()
	if err := p.running.Ready(p.HTTP, patience); err != nil {
		p.t.Fatalf("%s: %v", p.Name, err)
	}
}

// Signal sends a signal to the process.
func (p *Process) Signal(sig syscall.Signal) { p.running.Signal(sig) }

// Kill ends the process as a power cut would.
func (p *Process) Kill() { p.end(syscall.SIGKILL) }

// Stop asks it to end.
func (p *Process) Stop() { p.end(syscall.SIGTERM) }

func (p *Process) end(sig syscall.Signal) {
	p.Signal(sig)
	p.Ended()
}

// Ended waits until the process is gone.
func (p *Process) Ended() {
	if err := p.running.Wait(patience); err != nil {
		p.t.Errorf("%s: %v", p.Name, err)
	}
	p.running = nil
}

func (p *Process) log() string { return filepath.Join(p.c.dir, p.Name, "log") }

// LogTail returns the end of the process's log.
func (p *Process) LogTail(n int) string { return harness.Tail(p.log(), n) }

// ID returns a server's ID.
func (p *Process) ID() string {
	for _, name := range []string{"server-id", "agent/host-id"} {
		if b, err := os.ReadFile(filepath.Join(p.Data(), name)); err == nil {
			return strings.TrimSpace(string(b))
		}
	}
	p.t.Fatalf("%s has no id", p.Name)
	return ""
}

// CLI runs a mica subcommand for this process and returns what it printed.
func (p *Process) CLI(args ...string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	var stderr bytes.Buffer
	cmd := p.command(ctx, args...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		err = fmt.Errorf("mica %s: %w: %s", strings.Join(args, " "), err, stderr.String())
	}
	return strings.TrimSpace(string(out)), err
}

// MustCLI is like CLI, but fails the test on an error.
func (p *Process) MustCLI(args ...string) string {
	p.t.Helper()
	out, err := p.CLI(args...)
	require.NoError(p.t, err)
	return out
}

// Token makes a token to join with, on the newest server that runs.
func (c *Cluster) Token(role string, flags ...string) string {
	c.t.Helper()
	return c.live().MustCLI(append([]string{"token", "create", "--role", role}, flags...)...)
}

func (c *Cluster) live() *Process {
	for i := len(c.Servers) - 1; i >= 0; i-- {
		if c.Servers[i].running != nil {
			return c.Servers[i]
		}
	}
	c.t.Fatal("no server runs")
	return nil
}

// Operator returns a client of the server's socket.
func (p *Process) Operator() *operator.Client {
	return &operator.Client{Socket: filepath.Join(p.c.dir, p.Name, "run", "mica.sock"), Advice: error.Error}
}

// Overview returns a server's view of the cluster, or nil if it knows no leader. It uses the socket, which is cheap
// enough for polling.
func (p *Process) Overview() *cluster.Overview {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	api := p.Operator()
	o := new(cluster.Overview)
	if err := api.Do(ctx, http.MethodGet, "/v1/cluster", nil, o); err != nil || o.Leader == "" {
		return nil
	}
	return o
}

// Wait waits until ok accepts the cluster's overview.
func (c *Cluster) Wait(what string, ok func(*cluster.Overview) bool) {
	c.t.Helper()
	testkit.Wait(c.t, patience, what, func() bool {
		o := c.live().Overview()
		return o != nil && ok(o)
	})
}

// Leader returns the server that leads, and one that does not.
func (c *Cluster) Leader() (leader, follower *Process) {
	c.t.Helper()
	c.Wait("a leader", func(o *cluster.Overview) bool {
		for _, s := range c.Servers {
			if s.running == nil {
				continue
			}
			if s.ID() == o.Leader {
				leader = s
			} else {
				follower = s
			}
		}
		return leader != nil && (follower != nil || len(c.Servers) == 1)
	})
	return leader, follower
}

// Says fails the test unless the process's log contains all the texts.
func (p *Process) Says(all ...string) {
	p.t.Helper()
	log := p.LogTail(1 << 20)
	for _, s := range all {
		if !strings.Contains(strings.ToLower(log), strings.ToLower(s)) {
			p.t.Errorf("%s does not say %q:\n%s", p.Name, s, p.LogTail(2500))
		}
	}
}
