package announce

import (
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestABrokenTargetIsAProblem(t *testing.T) {
	const target = "https://hook.invalid/secret"
	db := store.NewMemory()
	source := Undelivered(func(string) string { return "404 Not Found" })
	after := func(change func(*store.Tx) error) []problem.Problem {
		require.NoError(t, db.Update(t.Context(), store.Meta{Action: "test"}, change))
		return source(db.Stale(), problem.Scope{})
	}

	got := after(func(tx *store.Tx) error {
		return eventbus.Announce(tx, model.Owned{Account: "op", Region: "r"}, target, eventbus.Message{}, Test())
	})
	if len(got) > 0 {
		t.Errorf("before the first try: %+v", got)
	}

	got = after(func(tx *store.Tx) error {
		d := *eventbus.Announcements(tx)[0]
		d.Tries = 3
		return store.Deliveries.Put(tx, &d)
	})
	text := fmt.Sprint(got)
	if len(got) != 1 || !strings.Contains(text, "hook.invalid") || !strings.Contains(text, "404") || strings.Contains(text, "secret") {
		t.Errorf("after three tries: %s", text)
	}

	got = after(func(tx *store.Tx) error { return eventbus.RemoveProblemTarget(tx, target) })
	if len(got) > 0 {
		t.Errorf("without the target: %+v", got)
	}
}
