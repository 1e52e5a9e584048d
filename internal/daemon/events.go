package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/state/store"
)

// parseCommands returns the programs that events may be sent to, by their names.
func parseCommands(all []string) (map[string]string, error) {
	out := map[string]string{}
	for _, s := range all {
		name, program, _ := strings.Cut(s, "=")
		info, err := os.Stat(program)
		if name == "" || !filepath.IsAbs(program) || err != nil || info.Mode()&0o111 == 0 || info.IsDir() {
			return nil, fmt.Errorf("event-command %q: NAME=PROGRAM is wanted, with the absolute path of a program that can be run", s)
		}
		out[name] = program
	}
	return out, nil
}

func (s *serverProcess) newTargets() *eventbus.Targets {
	return &eventbus.Targets{Operator: s.cfg.AccountID, Commands: s.cfg.eventCommands, Dir: filepath.Join(s.cfg.DataDir, "events"), Reach: s.cfg.eventReach, Mail: s.cfg.mailer}
}

// events streams what happens, as JSON lines, or lists what waits for its targets. The stream ends
// with ctx, and when another server leads: that one has what follows.
func (s *serverProcess) events(ctx context.Context, w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/x-ndjson")
	if r.FormValue("follow") == "" {
		for d := range store.Deliveries.Prefix(s.node.Stale(), "due", "") {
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

// print copies an answer to the command's output.
func (c *adminClient) print(cmd *cobra.Command, path string) error {
	resp, err := c.open(cmd.Context(), http.MethodGet, path, nil)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	_, err = io.Copy(cmd.OutOrStdout(), resp.Body)
	return err
}

func eventsCommand() *cobra.Command {
	var follow bool
	var account string
	c := &cobra.Command{
		Use: "events", Short: "Show events that wait for their targets and why, or with --follow what happens from now on", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			path := "/v1/events?account=" + account
			if follow {
				path += "&follow=1"
			}
			for again := false; ; again = true {
				err := c.print(cmd, path)
				switch {
				case cmd.Context().Err() != nil:
					return nil // ^C is how it ends
				case !follow, !again && err != nil:
					return err
				case !again:
					fmt.Fprintln(cmd.ErrOrStderr(), "the server that led is gone: what happens until another leads may be missing here")
				}
				select {
				case <-cmd.Context().Done():
				case <-time.After(time.Second):
				}
			}
		},
	}
	c.Flags().BoolVarP(&follow, "follow", "f", false, "print events as they happen")
	c.Flags().StringVar(&account, "account", "", "of one `account` alone, by its id")
	return c
}
