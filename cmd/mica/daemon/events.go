package daemon

import (
	"context"
	"encoding/json"
	"net/http"
	"path/filepath"
	"strings"

	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/state/store"
)

func (s *serverProcess) newTargets() *eventbus.Targets {
	return &eventbus.Targets{Operator: s.cfg.AccountID, Commands: s.cfg.EventCommands, Dir: filepath.Join(s.cfg.DataDir, "events"), Reach: s.cfg.EventNetworks, Mail: s.cfg.Mailer}
}

// events streams what happens, as JSON lines, or lists what waits for its targets. The stream ends
// with ctx, and when another server leads: that one has what follows.
func (s *serverProcess) events(ctx context.Context, w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/x-ndjson")
	if r.FormValue("follow") == "" {
		for d := range store.DeliveriesByDue.Prefix(s.node.Stale(), "") {
			row := map[string]any{
				"account": d.Account, "rule": strings.TrimPrefix(d.Rule, store.Key(d.Account, d.Region, "")), "target": d.Target,
				"tries": d.Tries, "next": d.Next, "event": json.RawMessage(d.Event),
			}
			if reason := s.bus.LastError(d.ID); reason != "" {
				row["error"] = reason
			}
			_ = json.NewEncoder(w).Encode(row)
		}
		return
	}
	moved := s.leadership()
	all, stop := s.bus.Watch()
	defer stop()
	flush := http.NewResponseController(w)
	_ = flush.Flush() // who asked knows that nothing is missed from here on
	for {
		select {
		case <-r.Context().Done():
			return
		case <-ctx.Done():
			return
		case <-moved:
			return
		case some := <-all:
			for _, e := range some {
				if a := r.FormValue("account"); a == "" || a == e.Account {
					_, _ = w.Write(append(eventbus.JSON(e), '\n')) // a caller who left ends the context
				}
			}
			_ = flush.Flush()
		}
	}
}
