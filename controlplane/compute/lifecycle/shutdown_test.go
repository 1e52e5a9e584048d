package lifecycle

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func (w *world) markShutdown(host, job string) {
	w.update(func(tx *store.Tx) error { return MarkShutdown(tx, host, job) })
}

func TestNothingIsRecoveredDuringAShutdown(t *testing.T) {
	w := shared(t, nil)
	w.markShutdown("host-1", "job-1")
	w.hostUp("host-1", false)
	if b := w.recover(true); b.Epoch != 1 || !ImpairedSince(w.view(), w.instance("i")).IsZero() {
		t.Fatalf("the instance is recovered or impaired: %+v", b)
	}

	// The guardian kills the guest if the quorum is lost before the guest is released.
	w.hostUp("host-1", true)
	w.reported("i", 1, model.PhaseEnded, model.EndFenced)
	if b := w.recover(false); b.Epoch != 1 {
		t.Fatalf("the fenced guest is recovered: %+v", b)
	}

	w.markShutdown("host-1", "")
	if b := w.recover(false); b.Epoch != 2 {
		t.Errorf("the fenced guest is not recovered after the shutdown: %+v", b)
	}
}

// ordered is an instance in TestStartOrder.
type ordered struct {
	id, host, order, account string
	router                   bool
}

// afterOutage returns a world whose instances wait for their restart, on two hosts that start one guest at a time.
func afterOutage(t *testing.T, instances []ordered) *world {
	w := newWorld(t)
	for _, o := range instances {
		w.running(o.id, func(i *model.Instance, eni *model.Interface, _ *model.Volume) {
			i.Account += o.account
			eni.SourceDestCheck = !o.router
			if o.order != "" {
				i.Tags = model.Tags{model.TagStartOrder: o.order}
			}
		})
		w.died(o.id, true)
		w.update(func(tx *store.Tx) error {
			b := *Boot(tx, store.Instances.Get(tx, o.id))
			b.Host = o.host
			return store.Boots.Put(tx, &b)
		})
		time.Sleep(hostReportWindow)
	}

	for _, id := range []string{"host-1", "host-2"} {
		w.update(func(tx *store.Tx) error {
			return store.Hosts.Put(tx, &model.Host{ID: id, Name: id, Region: "r", Zone: "ra", VCPUs: 1, Up: true})
		})
	}
	return w
}

// wantStarts checks which instances start next, and lets their guests ask for an address.
func (w *world) wantStarts(want ...string) {
	w.reconcile()
	if got := w.begun(); !slices.Equal(got, want) {
		w.t.Fatalf("%v start, want %v", got, want)
	}

	for _, id := range want {
		w.update(func(tx *store.Tx) error {
			b := Boot(tx, store.Instances.Get(tx, id))
			steps := []model.BootEvent{{Name: bootedStep, At: tx.Now()}}
			return ReportBoot(tx, b.Host, BootReport{Instance: id, Epoch: b.Epoch, Phase: model.PhaseRunning, Steps: steps})
		})
	}
}

func TestStartOrder(t *testing.T) {
	for name, test := range map[string]struct {
		instances []ordered // the oldest first
		starts    [][]string
	}{
		"across hosts, by number, and untagged instances last": {
			[]ordered{{id: "plain", host: "host-1"}, {id: "web", host: "host-1", order: "10"}, {id: "db", host: "host-2", order: "9"}},
			[][]string{{"db"}, {"web"}, {"plain"}},
		},
		"equal numbers together": {
			[]ordered{{id: "a", host: "host-1", order: "0"}, {id: "b", host: "host-2", order: "0"}},
			[][]string{{"a", "b"}},
		},
		"another account does not wait": {
			[]ordered{{id: "db", host: "host-1", order: "1"}, {id: "other", host: "host-2", account: "2"}},
			[][]string{{"db", "other"}},
		},
		"the hosts' queues have the opposite order": {
			[]ordered{
				{id: "a2", host: "host-1", order: "2"}, {id: "b2", host: "host-2", order: "2", account: "2"},
				{id: "a1", host: "host-2", order: "1"}, {id: "b1", host: "host-1", order: "1", account: "2"},
			},
			[][]string{{"a1", "b1"}, {"a2", "b2"}},
		},
		"an untagged router is first, and a tagged router waits": {
			[]ordered{
				{id: "db", host: "host-1", order: "1"}, {id: "vpn", host: "host-1", order: "2", router: true},
				{id: "nat", host: "host-1", router: true},
			},
			[][]string{{"nat"}, {"db"}, {"vpn"}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := afterOutage(t, test.instances)
				for _, next := range test.starts {
					w.wantStarts(next...)
				}
			})
		})
	}
}

func TestWhatTheStartOrderWaitsFor(t *testing.T) {
	for name, release := range map[string]func(*world){
		"a host, until it counts as failed":   func(w *world) { w.markShutdown("host-2", "") },
		"an instance, until it is terminated": func(w *world) { w.terminate("db") },
		"a guest without DHCP, for a minute": func(w *world) {
			w.hostUp("host-2", true)
			w.markShutdown("host-2", "")
			w.reconcile()
			w.update(func(tx *store.Tx) error {
				return ReportBoot(tx, "host-2", BootReport{Instance: "db", Epoch: 2, Phase: model.PhaseRunning})
			})
			w.wantStarts()
			time.Sleep(maxStartingTime)
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := afterOutage(t, []ordered{{id: "web", host: "host-1"}, {id: "db", host: "host-2", order: "1"}})
				w.markShutdown("host-2", "job-1")
				w.hostUp("host-2", false)
				w.wantStarts()

				release(w)
				w.wantStarts("web")
			})
		})
	}
}
