package cluster

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/test/require"
)

// wantError checks that an error contains a text. An empty text stands for no error.
func wantError(t *testing.T, reason string, err error, want string) {
	t.Helper()
	if (err == nil) != (want == "") || !strings.Contains(fmt.Sprint(err), want) {
		t.Errorf("%s: got the error %v, want %q", reason, err, want)
	}
}

func TestSuccessor(t *testing.T) {
	leader := Seen{ID: "leader", Leader: true, Voter: true, Healthy: true, CaughtUp: true, Last: 9}
	for reason, c := range map[string]struct {
		others []Seen
		want   string
	}{
		"the newest log wins": {[]Seen{
			{ID: "a", Voter: true, Healthy: true, CaughtUp: true, Last: 7}, {ID: "b", Voter: true, Healthy: true, CaughtUp: true, Last: 8},
		}, "b"},
		"a witness is no successor": {[]Seen{{ID: "a", Voter: true, Healthy: true, CaughtUp: true, Witness: true}}, ""},
		"a standby cannot lead":     {[]Seen{{ID: "a", Healthy: true, CaughtUp: true}}, ""},
		"a voter is unreachable":    {[]Seen{{ID: "a", Voter: true, CaughtUp: true}}, ""},
		"a voter must catch up":     {[]Seen{{ID: "a", Voter: true, Healthy: true}}, ""},
	} {
		if got, found := successor(append(c.others, leader)); got.ID != c.want || found != (c.want != "") {
			t.Errorf("%s: got %q, want %q", reason, got.ID, c.want)
		}
	}
}

func TestHandoversSlowDown(t *testing.T) {
	var h handover
	var attempts []int
	start := time.Now()
	for second := range 300 {
		if second > 70 && second < 200 { // another server leads
			continue
		}
		next, allowed := h.next(start.Add(time.Duration(second) * time.Second))
		h = next
		if allowed && second < 205 {
			attempts = append(attempts, second)
		}
	}
	if got, want := fmt.Sprint(attempts), "[0 1 3 7 15 31 47 63 200 201 203]"; got != want {
		t.Errorf("attempts at the seconds %s, want %s", got, want)
	}
}

func TestCheckWitness(t *testing.T) {
	db := store.NewMemory()
	require.NoError(t, db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		return errors.Join(store.Instances.Put(tx, &model.Instance{ID: "i-own"}),
			store.Servers.Put(tx, &model.Server{ID: "first", Address: "a", Witness: true}))
	}))

	for reason, c := range map[string]struct {
		in   join.Request
		want string
	}{
		"the witness repeats its request": {join.Request{ID: "first"}, ""},
		"a guest of another cloud":        {join.Request{ID: "first", Instance: "i-other"}, ""},
		"a guest of this cluster":         {join.Request{ID: "first", Instance: "i-own"}, "i-own of the same cluster"},
		"a second witness":                {join.Request{ID: "second"}, "already has the witness"},
	} {
		wantError(t, reason, checkWitness(db.Stale(), &c.in), c.want)
	}
}

func TestRemovalLeavesAServer(t *testing.T) {
	a, b, witness := Seen{ID: "a", Voter: true}, Seen{ID: "b", Voter: true}, Seen{ID: "w", Voter: true, Witness: true}
	wantError(t, "one of two servers", checkLeavesServer([]Seen{a, b, witness}, "a"), "")
	wantError(t, "the witness", checkLeavesServer([]Seen{a, witness}, "w"), "")
	wantError(t, "the last server", checkLeavesServer([]Seen{a, witness}, "a"), "only the witness would remain")
}
