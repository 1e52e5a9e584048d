package eventbus

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

const operator = "000000000001"

var owned = model.Owned{Account: operator, Region: "us-east-1"}

func put(t *testing.T, db store.DB, fn func(*store.Tx) error) {
	t.Helper()
	require.NoError(t, db.Update(t.Context(), store.Meta{}, fn))
}

func rule(name, pattern string, targets ...string) *model.EventRule {
	r := &model.EventRule{ID: store.Key(owned.Account, owned.Region, name), Owned: owned, Name: name, Pattern: pattern, Enabled: true}
	for i, arn := range targets {
		r.Targets = append(r.Targets, model.EventTarget{ID: fmt.Sprint(i), ARN: arn, Retries: 3, MaxAge: time.Hour})
	}
	return r
}

// Each change of an instance's state causes one event, whichever row it came from. Other changes cause no event.
func TestStatesOfInstances(t *testing.T) {
	db := Wrap(store.NewMemory())
	seen, stop := db.Watch()
	defer stop()
	i := model.Instance{ID: "i-1", Owned: owned, Epoch: 1, Desired: model.WantRunning}
	b := model.Boot{ID: model.BootID("i-1", 1), Instance: "i-1", Epoch: 1}
	var got []string
	step := func(change func()) {
		change()
		put(t, db, func(tx *store.Tx) error {
			if err := store.Boots.Put(tx, &b); err != nil {
				return err
			}
			return store.Instances.Put(tx, &i)
		})
		select {
		case all := <-seen:
			for _, e := range all {
				got = append(got, e.Detail)
			}
		default:
		}
	}
	step(func() {})
	step(func() { b.Phase = model.PhasePreparing })
	step(func() { b.Phase = model.PhaseRunning })
	step(func() { i.Tags = model.Tags{"a": "b"} })
	step(func() { i.Desired = model.WantStopped })
	step(func() { b.Phase = model.PhaseEnded })
	step(func() {
		i.Desired, i.Epoch = model.WantRunning, 2
		b = model.Boot{ID: model.BootID("i-1", 2), Instance: "i-1", Epoch: 2}
	})
	step(func() { i.Desired, b.Phase = model.WantTerminated, model.PhaseReleased })
	want := "pending running stopping stopped pending terminated"
	for n, state := range strings.Fields(want) {
		if n >= len(got) || !strings.Contains(got[n], `"`+state+`"`) {
			t.Fatalf("events %v, want %s", got, want)
		}
	}
	if len(got) != 6 {
		t.Errorf("events %v", got)
	}
	if n := len(slices.Collect(store.Events.List(db.Stale()))); n != 0 {
		t.Errorf("%d events are kept for nobody", n)
	}
}

// An event that one leader accepted is delivered by the next leader. A failing target does not cause duplicates for the
// other targets.
func TestAtLeastOnceOverLeaders(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db, dir := Wrap(store.NewMemory()), t.TempDir()
		program := filepath.Join(dir, "fails-once")
		script := "#!/bin/sh\nif [ -e " + dir + "/tried ]; then cat > " + dir + "/$MICA_EVENT_RULE; else touch " + dir + "/tried; exit 1; fi\n"
		require.NoError(t, os.WriteFile(program, []byte(script), 0o700))
		put(t, db, func(tx *store.Tx) error {
			return store.EventRules.Put(tx, rule("r", `{"detail": {"n": [1]}}`, fileARN+"out", commandARN+"once"))
		})
		put(t, db, func(tx *store.Tx) error {
			return Keep(tx, New(owned, tx.Now(), "a", "b", nil, map[string]int{"n": 1}), New(owned, tx.Now(), "a", "b", nil, map[string]int{"n": 2}))
		})
		leader := func() *Bus {
			return &Bus{DB: db, Targets: &Targets{Operator: operator, Commands: map[string]string{"once": program}, Dir: dir}, Log: slog.New(slog.DiscardHandler)}
		}
		ctx, lost := context.WithCancel(t.Context())
		if _, err := leader().match(ctx, db.Stale()); err != nil { // the leader then fails
			t.Fatal(err)
		}
		lost()
		if n := len(slices.Collect(store.Deliveries.List(db.Stale()))); n != 2 {
			t.Fatalf("%d deliveries wait", n)
		}
		next := leader()
		next.work(t.Context())
		if n := len(slices.Collect(store.Deliveries.List(db.Stale()))); n != 1 {
			t.Errorf("%d deliveries wait for the target that failed", n)
		}
		time.Sleep(2 * time.Second)
		next.work(t.Context())
		for _, name := range []string{"out", "r"} {
			if b, err := os.ReadFile(filepath.Join(dir, name)); err != nil || strings.Count(string(b), `"n":1`) != 1 || strings.Contains(string(b), `"n":2`) {
				t.Errorf("%s has %q, %v", name, b, err)
			}
		}
		if n := len(slices.Collect(store.Deliveries.List(db.Stale()))); n != 0 {
			t.Errorf("%d deliveries are left", n)
		}
	})
}

// A schedule fires repeatedly, but only once for a period without a leader.
func TestSchedules(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db, dir := Wrap(store.NewMemory()), t.TempDir()
		r := rule("tick", "", fileARN+"ticks")
		r.Schedule, r.Next = "rate(5 minutes)", time.Now().Add(5*time.Minute)
		put(t, db, func(tx *store.Tx) error { return store.EventRules.Put(tx, r) })
		b := &Bus{DB: db, Targets: &Targets{Operator: operator, Dir: dir}, Log: slog.New(slog.DiscardHandler)}
		ticks := func() int {
			b.work(t.Context())
			b.work(t.Context())
			out, _ := os.ReadFile(filepath.Join(dir, "ticks"))
			return strings.Count(string(out), `"Scheduled Event"`)
		}
		for _, s := range []struct {
			pass time.Duration
			want int
		}{{4 * time.Minute, 0}, {time.Minute + time.Second, 1}, {time.Minute, 1}, {4 * time.Minute, 2}, {time.Hour, 3}, {5 * time.Minute, 4}} {
			time.Sleep(s.pass)
			if got := ticks(); got != s.want {
				t.Errorf("after %s more there were %d events, want %d", s.pass, got, s.want)
			}
		}
	})
}

// Webhook targets are URLs. Only the operator can use files and commands.
func TestTargets(t *testing.T) {
	targets := &Targets{}
	for arn, fine := range map[string]bool{
		"https://example.org/x": true, webhookARN + "https://example.org/x": true, "ftp://example.org": false, "https://a:b@example.org": false, "https:///x": false,
		fileARN + "x": false, fileARN + "../x": false, commandARN + "sh": false, "arn:aws:sns:::x": false,
		"arn:aws:sns:us-east-1:111111111111:t": true, "arn:aws:sns:us-east-1:222222222222:t": false,
		"arn:aws:sns:us-east-1:111111111111:t:subscription": false, "arn:aws:sns:us-east-1:111111111111:": false, "arn:aws:sns:": false,
	} {
		if err := targets.Check("111111111111", arn); (err == nil) != fine {
			t.Errorf("%s: %v", arn, err)
		}
	}
}

// A webhook on this machine receives events only if the operator allows its address.
func TestWebhooksNeedTheReach(t *testing.T) {
	var calls atomic.Int32
	hook := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { calls.Add(1) }))
	defer hook.Close()
	err := new(Targets).Post(t.Context(), hook.URL, []byte("{}"))
	if !errors.Is(err, ErrFinal) || !strings.Contains(err.Error(), "add 127.0.0.1 to --event-reach") || calls.Load() != 0 {
		t.Errorf("without an exception: %d calls, %v", calls.Load(), err)
	}
	allowed := &Targets{Reach: []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}}
	if err := allowed.Post(t.Context(), hook.URL, []byte("{}")); err != nil || calls.Load() != 1 {
		t.Errorf("with an exception: %d calls, %v", calls.Load(), err)
	}
}
