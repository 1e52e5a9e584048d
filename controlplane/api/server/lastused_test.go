package server

import (
	"log/slog"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/store"
)

// A key's last use is recorded once an hour, however many calls it signs.
func TestUsesAreWrittenOnceAnHour(t *testing.T) {
	written := make(chan Use, 100)
	s := &Server{db: store.NewMemory(), log: slog.New(slog.DiscardHandler), cfg: Config{Used: func(_ *store.Tx, all []Use) error {
		for _, u := range all {
			written <- u
		}
		return nil
	}}}
	begin := time.Date(2026, 11, 21, 12, 0, 0, 0, time.UTC)
	key := action.Identity{AccessKey: "AKIA1"}
	session := func(accessKey, role string) action.Identity {
		return action.Identity{AccessKey: accessKey, Session: &action.Session{Role: role}}
	}
	for _, c := range []struct {
		who   action.Identity
		after time.Duration
		notes bool
	}{
		{key, 0, true},
		{key, time.Minute, false},
		{session("ASIA1", "AROA1"), time.Minute, true},
		{session("ASIA2", "AROA1"), 2 * time.Minute, false}, // the use is recorded for the role
		{session("ASIA3", ""), 2 * time.Minute, false},
		{key, usesEvery, true},
	} {
		s.used(c.who, begin.Add(c.after))
		if c.notes {
			if u := <-written; u.Who.AccessKey != c.who.AccessKey || !u.At.Equal(begin.Add(c.after)) {
				t.Errorf("%+v was written, not %+v", u, c)
			}
		}
	}
	s.uses.mu.Lock()
	defer s.uses.mu.Unlock()
	if len(written) > 0 || len(s.uses.waiting) > 0 {
		t.Errorf("%d more are written, %d wait", len(written), len(s.uses.waiting))
	}
}
