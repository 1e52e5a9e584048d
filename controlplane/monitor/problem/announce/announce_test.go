package announce

import (
	"encoding/json"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

var testKind = problem.Define(problem.Kind{Name: "test", Severity: problem.Warning, Title: "{name} is down", Many: "are down"})

func TestAnnouncements(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := store.NewMemory()
		update := func(change func(*store.Tx) error) {
			require.NoError(t, db.Update(t.Context(), store.Meta{Action: "test"}, change))
		}
		update(func(tx *store.Tx) error {
			return store.ProblemTargets.Put(tx, &model.ProblemTarget{Target: "https://hook.invalid/", Severity: "warning"})
		})

		// Each look has a new announcer, as after a change of the leader.
		during := func(period time.Duration, want string, current ...problem.Problem) {
			t.Helper()
			source := func(store.View, problem.Scope) []problem.Problem { return current }
			for range period / pause {
				a := Announcer{DB: db, Board: problem.NewBoard(problem.Cloud{}, nil, source), Console: func() string { return "" }}
				a.Owner = model.Owned{Account: "op", Region: "r"}
				require.NoError(t, a.Step(t.Context()))
				time.Sleep(pause)
			}

			var subjects []string
			for d := range store.Deliveries.List(db.Stale()) {
				var m Message
				require.NoError(t, json.Unmarshal([]byte(d.Event), &m))
				subjects = append(subjects, m.Subject)
				update(func(tx *store.Tx) error { return store.Deliveries.Delete(tx, d.ID) })
			}
			if got := strings.Join(subjects, " | "); got != want {
				t.Errorf("sent %q, want %q", got, want)
			}
		}
		a, b := testKind.OfMachine("a", "", ""), testKind.OfMachine("b", "", "")
		worse, advice := a, testKind.OfMachine("c", "", "")
		worse.Severity, advice.Severity = problem.Critical, problem.Notice

		during(pause, "", a) // too short
		during(time.Minute, "")
		during(time.Hour, "Mica: warning: a is down, and 1 more", a, b, advice)
		during(2*time.Minute, "", b) // flapping
		during(time.Hour, "", a, b)
		during(time.Hour, "Mica: critical: a is down", worse, b)
		during(time.Hour, "", a, b)

		// A summary is sent again when it has doubled, or an hour after its last message if it has grown less.
		several := func(n int) []problem.Problem {
			all := []problem.Problem{a, b}
			for len(all) < n {
				all = append(all, testKind.OfMachine(strconv.Itoa(len(all)), "", ""))
			}
			return all
		}
		during(10*time.Minute, "Mica: warning: 4 are down", several(4)...)
		during(30*time.Minute, "", several(5)...)
		during(30*time.Minute, "Mica: warning: 5 are down", several(5)...)
		during(pause, "Mica: warning: 10 are down", several(10)...)
		during(2*time.Hour, "", several(6)...)
		during(2*time.Hour, "", several(10)...)

		during(time.Hour, "Mica: resolved: b is down", a)
		during(time.Hour, "Mica: resolved: 10 are down, and 1 more")
		if n := store.SeenProblems.Len(db.Stale()); n > 0 {
			t.Errorf("%d rows remain", n)
		}

		update(func(tx *store.Tx) error {
			return store.SeenProblems.Put(tx, &model.SeenProblem{ID: "test///a", MutedUntil: tx.Now().Add(time.Hour)})
		})
		during(30*time.Minute, "", a)
		during(time.Hour, "Mica: warning: a is down", a)
	})
}
