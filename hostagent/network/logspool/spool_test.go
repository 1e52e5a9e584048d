package logspool

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

var (
	busy, quiet = Destination{Source: "fl-1", Token: "a"}, Destination{Source: "fl-2", Token: "b"}
	discard     = slog.New(slog.DiscardHandler)
)

// run sends for some simulated minutes, and returns the batches of each destination that does not fail.
func run(t *testing.T, s *Spool, failing ...Destination) map[Destination][]string {
	ctx, cancel := context.WithTimeout(t.Context(), 3*batchAge)
	defer cancel()
	got := map[Destination][]string{}
	s.Run(ctx, func(_ context.Context, to Destination, _ int64, lines []byte) error {
		if len(lines) > agentpb.MaxLogBatch {
			t.Errorf("a batch has %d bytes", len(lines))
		}
		if slices.Contains(failing, to) {
			return errors.New("access denied")
		}
		got[to] = append(got[to], string(lines))
		return nil
	})
	return got
}

func TestLinesSurviveFailuresAndRestarts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir := t.TempDir()
		s := Open(dir, discard)
		s.Add(busy, []string{"1"})
		s.Add(quiet, []string{"other"})
		s.Add(busy, []string{"2"})
		if got := run(t, s, busy); !slices.Equal(got[quiet], []string{"other\n"}) {
			t.Errorf("beside a failing destination: %q", got)
		}
		s.Add(busy, []string{"3", "torn"})
		last := s.queues[busy].batches[1]
		require.NoError(t, os.Truncate(s.path(last), int64(last.size-2)))

		s = Open(dir, discard)
		s.Add(busy, []string{"4"})
		if got := run(t, s); len(got) != 1 || !slices.Equal(got[busy], []string{"1\n2\n", "3\n", "4\n"}) {
			t.Errorf("after a restart: %q", got)
		}
		if files, _ := os.ReadDir(dir); len(files) > 0 || s.size != 0 {
			t.Errorf("%d files and %d bytes are left", len(files), s.size)
		}
	})
}

func TestFullSpoolDropsFromTheLargestDestination(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := Open(t.TempDir(), discard)
		s.limit = 2 * agentpb.MaxLogBatch
		s.Add(quiet, []string{"oldest"})
		s.Add(busy, append(slices.Repeat([]string{strings.Repeat("x", 1000)}, 12_000), "newest"))
		got := run(t, s)
		if kept := strings.Join(got[busy], ""); len(kept) > s.limit || !strings.HasSuffix(kept, "newest\n") || len(got[quiet]) != 1 {
			t.Errorf("kept %d bytes, and %q", len(kept), got[quiet])
		}
	})
}
