package daemon

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"sync"
	"time"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/internal/base/backoff"
)

func logTo(cfg *settings.Config) (*slog.Logger, error) {
	log, err := newLogger(&cfg.Common)
	if err == nil {
		slog.SetDefault(log)
	}
	return log, err
}

func newLogger(cfg *settings.Common) (*slog.Logger, error) {
	var level slog.Level
	if err := level.UnmarshalText([]byte(cfg.LogLevel)); err != nil {
		return nil, fmt.Errorf("log-level: %w", err)
	}
	opts := &slog.HandlerOptions{Level: level}
	switch cfg.LogFormat {
	case "text":
		return slog.New(slog.NewTextHandler(os.Stderr, opts)), nil
	case "json":
		return slog.New(slog.NewJSONHandler(os.Stderr, opts)), nil
	}
	return nil, fmt.Errorf("log-format %q: must be text or json", cfg.LogFormat)
}

// group runs goroutines that end with their context.
type group struct {
	cancel context.CancelFunc
	wg     sync.WaitGroup
}

func newGroup(ctx context.Context) (context.Context, *group) {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	return ctx, &group{cancel: cancel}
}

func (g *group) stop() {
	g.cancel()
	g.wg.Wait()
}

// wait polls until ok or ctx ends.
func wait(ctx context.Context, ok func() bool) error {
	return backoff.Between(5*time.Millisecond, 5*time.Millisecond).Poll(ctx, func() (bool, error) { return ok(), nil })
}
