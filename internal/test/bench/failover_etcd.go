package main

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

// failoverAgainstEtcd compares failover with three members of etcd that have the default timeouts.
func failoverAgainstEtcd(ctx context.Context, quick bool) (ours, baseline float64, err error) {
	if _, err := exec.LookPath("etcd"); err != nil {
		return 0, 0, fmt.Errorf("%w: etcd is not installed", errLeftOut)
	}
	if ours, err = failover(ctx, quick); err != nil {
		return 0, 0, err
	}

	var took []time.Duration
	err = withEtcd(func(members []*etcdMember) error {
		for range leaderKills {
			d, err := killEtcdLeader(ctx, members)
			if err != nil {
				return err
			}
			took = append(took, d)
		}
		return nil
	})
	if err != nil {
		return 0, 0, err
	}
	return ours, p99OfKills(took), nil
}

type etcdMember struct {
	url, log string
	args     []string
	process  *harness.Process
}

func (m *etcdMember) start() (err error) {
	m.process, err = harness.Start(exec.Command("etcd", m.args...), m.log)
	return err
}

func (m *etcdMember) kill() {
	if m.process != nil {
		_ = m.process.End(syscall.SIGKILL, time.Minute) // the error is the signal
	}
}

// post gives up early, because etcd holds a write for seven seconds if it has forwarded that write to a dead leader.
func (m *etcdMember) post(ctx context.Context, path, body string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, 100*time.Millisecond)
	defer cancel()
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, m.url+path, strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	return answerTo(r)
}

func (m *etcdMember) awaitWrite(ctx context.Context) error {
	for {
		_, err := m.post(ctx, "/v3/kv/put", `{"key": "aw==", "value": "dg=="}`)
		if err == nil || !backoff.Sleep(ctx, 5*time.Millisecond) {
			return err
		}
	}
}

func (m *etcdMember) leads(ctx context.Context) bool {
	var status struct {
		Leader string
		Header struct {
			Member string `json:"member_id"`
		}
	}
	text, err := m.post(ctx, "/v3/maintenance/status", "{}")
	return err == nil && json.Unmarshal(text, &status) == nil && status.Leader == status.Header.Member
}

func withEtcd(fn func([]*etcdMember) error) error {
	var urls [6]string // three for peers, and three for clients
	for n := range urls {
		port, err := testkit.FindPort()
		if err != nil {
			return err
		}
		urls[n] = fmt.Sprint("http://127.0.0.1:", port)
	}

	return scratch(func(dir string) error {
		var members []*etcdMember
		for n, name := range []string{"a", "b", "c"} {
			m := &etcdMember{url: urls[3+n], log: filepath.Join(dir, name+".log"), args: []string{
				"--name", name, "--data-dir", filepath.Join(dir, name), "--initial-cluster", "a=" + urls[0] + ",b=" + urls[1] + ",c=" + urls[2],
				"--listen-peer-urls", urls[n], "--initial-advertise-peer-urls", urls[n],
				"--listen-client-urls", urls[3+n], "--advertise-client-urls", urls[3+n],
			}}
			if err := m.start(); err != nil {
				return err
			}
			defer m.kill()
			members = append(members, m)
		}
		return fn(members)
	})
}

// killEtcdLeader returns the time from the kill to the first write, and starts the member again.
func killEtcdLeader(ctx context.Context, members []*etcdMember) (time.Duration, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	leader := -1
	for leader < 0 {
		for _, m := range members {
			if err := m.awaitWrite(ctx); err != nil {
				return 0, fmt.Errorf("etcd accepts no write: %w\n%s", err, harness.Tail(m.log, 1000))
			}
		}
		leader = slices.IndexFunc(members, func(m *etcdMember) bool { return m.leads(ctx) })
	}

	took, err := timed(func() error {
		members[leader].kill()
		return members[(leader+1)%len(members)].awaitWrite(ctx)
	})
	if err != nil {
		return 0, err
	}
	return took, members[leader].start()
}
