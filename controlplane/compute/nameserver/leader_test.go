package nameserver_test

import (
	"context"
	"errors"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/controlplane/compute/nameserver"
	ns "github.com/micacloud/mica/controlplane/compute/nameserver/nameservertest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// election is a cluster whose leader a test controls.
type election struct {
	mu     sync.Mutex
	leader bool
	moved  chan struct{}
	// behind makes reads fail, as while the server applies its log.
	behind atomic.Bool
}

func (e *election) Read(context.Context) (store.View, error) {
	if e.behind.Load() {
		return store.View{}, context.DeadlineExceeded
	}
	return store.View{}, nil
}

func (e *election) HasLeader() bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.leader
}

func (e *election) LeaderMoved() <-chan struct{} {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.moved
}

func (e *election) set(leader bool) {
	e.mu.Lock()
	defer e.mu.Unlock()
	close(e.moved)
	e.leader, e.moved = leader, make(chan struct{})
}

func TestHealthExpiresWithoutALeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		cluster, watch := &election{moved: make(chan struct{})}, new(nameserver.LeaderWatch)
		go watch.Run(t.Context(), cluster)

		for i, step := range []struct {
			reason string
			leader bool
			lasts  time.Duration
			stale  bool
		}{
			{"a server that has just started", false, 0, true},
			{"the first leader", true, 0, false},
			{"a leader that stays", true, time.Hour, false},
			{"an election", false, 50 * time.Second, false},
			{"a new leader", true, time.Second, false},
			{"the next election has its own minute", false, 59 * time.Second, false},
			{"a failed election does not extend it", false, time.Second, true},
			{"a long outage", false, time.Hour, true},
			{"the majority is back", true, 0, false},
		} {
			cluster.set(step.leader)
			synctest.Sleep(step.lasts)
			if watch.StaleHealth() != step.stale {
				t.Errorf("%s: stale is %v", step.reason, !step.stale)
			}
			if watch.Incomplete() != (i == 0) {
				t.Errorf("%s: incomplete is %v", step.reason, watch.Incomplete())
			}
		}
	})
}

func TestKnowingTheLeaderIsNotEnough(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		cluster, watch := &election{leader: true, moved: make(chan struct{})}, new(nameserver.LeaderWatch)
		cluster.behind.Store(true)
		go watch.Run(t.Context(), cluster)

		synctest.Sleep(time.Minute)
		if !watch.Incomplete() || !watch.StaleHealth() {
			t.Error("the state is trusted before the server has caught up")
		}

		cluster.behind.Store(false)
		synctest.Sleep(time.Second)
		if watch.Incomplete() || watch.StaleHealth() {
			t.Error("the state is not trusted after the server has caught up")
		}
	})
}

func TestIncompleteStateDeniesNothing(t *testing.T) {
	_, server := cloud(t)
	server.Watch = new(nameserver.LeaderWatch)

	for _, c := range answers {
		want := c.want
		if strings.Contains(want, "; SOA") || want == "REFUSED" {
			want = "SERVFAIL"
		}
		if got := summary(server.Answer(question(c.question), nowhere)); got != want {
			t.Errorf("%s: got %s, want %s", c.question, got, want)
		}
	}
}

func setHealth(t *testing.T, db store.DB, id string, healthy bool) {
	t.Helper()
	ns.Update(t, db, func(tx *store.Tx) error {
		return errors.Join(
			store.DNSHealthChecks.Put(tx, &model.DNSHealthCheck{ID: id, CallerReference: id, Type: model.CheckTCP}),
			store.DNSHealth.Put(tx, &model.DNSHealth{ID: id, Healthy: healthy}),
		)
	})
}

func TestStaleHealthDecidesNothing(t *testing.T) {
	db, server := cloud(t)
	setHealth(t, db, "check", true)
	ns.Update(t, db, func(tx *store.Tx) error {
		return store.DNSHealthChecks.Put(tx, &model.DNSHealthCheck{ID: "off", CallerReference: "off", Type: model.CheckTCP, Disabled: true})
	})

	a := func(label, address string) model.RecordSet { return ns.Set(label+".example.test.", "A", address) }
	pair := func(policy string, first model.RecordSet, firstCheck, secondCheck string) {
		second := ns.Set(first.Name, first.Type, "10.0.0.2")
		if first.Type == "CNAME" {
			second.Values = []string{"example.test."}
		}

		first.Policy, first.SetIdentifier, first.HealthCheck = policy, "1", firstCheck
		second.Policy, second.SetIdentifier, second.HealthCheck = policy, "2", secondCheck
		if policy == model.RoutingFailover {
			first.Failover, second.Failover = model.FailoverPrimary, model.FailoverSecondary
		}
		first.Weight = 1
		ns.Put(t, db, "Z1", first, second)
	}
	pair(model.RoutingFailover, a("failover", "10.0.0.1"), "check", "")
	pair(model.RoutingFailover, a("unchecked", "10.0.0.1"), "", "check")
	pair(model.RoutingFailover, a("disabled", "10.0.0.1"), "off", "")
	pair(model.RoutingFailover, a("deleted", "10.0.0.1"), "gone", "")
	pair(model.RoutingFailover, ns.Set("cname.example.test.", "CNAME", "www.example.test."), "check", "")
	pair(model.RoutingFailover, alias("tree.example.test.", "A", "Z1", "single.example.test.", true), "", "")
	pair(model.RoutingFailover, alias("site.example.test.", "A", model.BalancerHostedZone, balancerName+"amazonaws.com.", true), "", "")
	pair(model.RoutingWeighted, a("weighted", "10.0.0.1"), "", "check")
	pair(model.RoutingWeighted, a("spread", "10.0.0.1"), "", "")
	pair(model.RoutingMultivalue, a("multivalue", "10.0.0.1"), "", "check")

	single := a("single", "10.0.0.1")
	single.HealthCheck = "check"
	ns.Put(t, db, "Z1", single, alias("alias.example.test.", "A", "Z1", "failover.example.test.", false),
		ns.Set("chain.example.test.", "CNAME", "failover.example.test."))

	const failing = "failover cname tree site weighted multivalue alias chain"
	const answering = "www lb unchecked disabled deleted spread single"
	ask := func(label string) *dns.Msg {
		return server.Answer(question(label+".example.test A").SetEdns0(1232, false), nowhere)
	}
	for label := range strings.FieldsSeq(failing + " " + answering) {
		if m := ask(label); m.Rcode != dns.RcodeSuccess || len(m.Answer) == 0 {
			t.Errorf("with a leader, %s: %s", label, summary(m))
		}
	}

	server.Watch = new(nameserver.LeaderWatch) // it has never seen a leader
	for label := range strings.FieldsSeq(failing) {
		if got := choice(ask(label)); !strings.HasPrefix(got, "SERVFAIL 14 (Not Ready)") {
			t.Errorf("without a leader, %s: %s", label, got)
		}
	}
	for label := range strings.FieldsSeq(answering) {
		if m := ask(label); m.Rcode != dns.RcodeSuccess || len(m.Answer) == 0 {
			t.Errorf("without a leader, %s: %s", label, summary(m))
		}
	}
}
