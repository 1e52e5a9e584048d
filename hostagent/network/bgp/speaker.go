package bgp

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/internal/child/systemd"
)

// Config holds what a Speaker needs from the host agent.
type Config struct {
	Settings
	RunDir string // the agent's runtime directory, below which BIRD's files are kept
	// Routes returns the prefixes to announce.
	Routes func() ([]netip.Prefix, error)
	// RouterID returns an IPv4 address that identifies this host. The first result is kept as long as BIRD's
	// configuration file exists, because a new ID would restart all sessions.
	RouterID func() netip.Addr
	// InNamespace calls a function in the host's network namespace. If it is nil, the process's own namespace is used.
	InNamespace func(func() error) error
	// Changed is called when the result of Speaker.Status has changed.
	Changed func()
	Log     *slog.Logger
}

// Status is the state of BGP on a host, as shown to the operator.
type Status struct {
	Sessions []Session // each is Established or "Down"
	Problem  string    // why BIRD does not run, or does not have the current configuration
}

const (
	// pollInterval is how often BIRD is asked for the state of its BGP sessions. This also detects that BIRD has
	// exited.
	pollInterval = time.Second
	// resyncInterval is how often the routes are read even if Hint was not called.
	resyncInterval = 10 * time.Second
)

// Speaker announces the host's routes by BGP. It keeps the routing daemon BIRD running and configured with them.
type Speaker struct {
	cfg  Config
	bird bird
	wake chan struct{} // Hint signals Run through this channel

	// Only Run's goroutine uses the next two fields, so they need no lock.
	want   *configuration // the configuration that BIRD should have
	loaded string         // the configuration text that BIRD is known to have loaded

	mu     sync.Mutex
	status Status
}

// New prepares a Speaker. Nothing runs before Run.
func New(cfg Config) *Speaker {
	if cfg.InNamespace == nil {
		cfg.InNamespace = func(fn func() error) error { return fn() }
	}
	return &Speaker{cfg: cfg, bird: birdOf(cfg.RunDir), wake: make(chan struct{}, 1)}
}

// Hint tells Run that the routes may have changed.
func (s *Speaker) Hint() {
	select {
	case s.wake <- struct{}{}:
	default:
	}
}

// Status returns the last observed state, which is at most a second old.
func (s *Speaker) Status() Status {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.status
}

// Run keeps BIRD configured until ctx ends. BIRD keeps running after that. If there are no peers, Run stops any BIRD
// that was started under earlier settings, and returns.
func (s *Speaker) Run(ctx context.Context) {
	if len(s.cfg.Peers) == 0 {
		s.report(nil, Stop(s.cfg.RunDir))
		return
	}

	text, _ := os.ReadFile(filepath.Join(s.bird.Dir, configFile)) // the file does not exist at the first start
	s.want = recoverConfiguration(string(text), s.cfg.Settings)

	ticker := time.NewTicker(pollInterval)
	defer ticker.Stop()
	var applied time.Time
	var failure error
	for due := true; ; {
		if due || failure != nil || time.Since(applied) > resyncInterval {
			failure, applied = s.apply(ctx), time.Now()
		}

		sessions, err := Sessions(s.cfg.RunDir)
		if ctx.Err() != nil {
			return
		}
		if err != nil {
			s.loaded, failure = "", cmp.Or(failure, err)
		}
		s.report(sessions, failure)

		select {
		case <-ctx.Done():
			return
		case <-s.wake:
			due = true
		case <-ticker.C:
			due = false
		}
	}
}

// apply gives BIRD the current routes. If the password file has become unreadable, the sessions keep their password.
func (s *Speaker) apply(ctx context.Context) error {
	password, passwordErr := s.cfg.password()
	if passwordErr == nil {
		s.want.secret = password
	} else if s.want.secret == "" {
		return passwordErr
	}

	routes, err := s.cfg.Routes()
	if err != nil {
		return fmt.Errorf("cannot read the host's routes: %w", err)
	}
	s.want.setRoutes(routes, time.Now())
	if !s.want.routerID.Is4() {
		s.want.routerID = s.cfg.RouterID()
	}

	return errors.Join(passwordErr, s.load(ctx, s.want.text()))
}

// load reconfigures BIRD, or starts it. BIRD restarts only the sessions whose own settings have changed.
func (s *Speaker) load(ctx context.Context, text string) error {
	if text == s.loaded {
		return nil
	}
	s.loaded = ""
	if err := s.bird.write(text); err != nil {
		return err
	}

	_, err := s.bird.query("configure")
	if errors.Is(err, ErrNotRunning) {
		err = s.cfg.InNamespace(func() error { return s.bird.start(ctx, systemd.Host{}) })
	}
	if err == nil {
		s.loaded = text
	}
	return err
}

// report stores the new status. If the status has changed, report logs the change and calls Config.Changed.
func (s *Speaker) report(sessions []Session, failure error) {
	now := Status{Sessions: sessions}
	if failure != nil {
		now.Problem = failure.Error()
	}

	s.mu.Lock()
	was := s.status
	for i, session := range sessions {
		// A failing session keeps cycling through states such as Connect and Active. They are all reported as "Down",
		// because each change would cause a write to the control plane's database.
		if session.State != Established {
			sessions[i].State = "Down"
			if at := slices.IndexFunc(was.Sessions, func(o Session) bool { return o.Peer == session.Peer }); at >= 0 {
				sessions[i].Error = cmp.Or(session.Error, was.Sessions[at].Error)
			}
		}
	}
	s.status = now
	s.mu.Unlock()

	if now.Problem == was.Problem && slices.Equal(now.Sessions, was.Sessions) {
		return
	}
	if now.Problem != "" && now.Problem != was.Problem {
		s.cfg.Log.Error("cannot announce routes by BGP", "err", failure)
	}
	for _, session := range sessions {
		if !slices.Contains(was.Sessions, session) {
			s.cfg.Log.Info("BGP session changed", "peer", session.Peer, "state", session.State, "why", session.Error)
		}
	}
	s.cfg.Changed()
}
