// Package site connects this cloud to clouds at other sites. It sends backups there, keeps theirs, recovers their instances, and
// moves instances between sites. See DESIGN.md.
package site

import (
	"context"
	"log/slog"
	"net/http"
	"reflect"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/longlock"
	"github.com/micacloud/mica/proto/agentpb"
)

// Hosts reaches the hosts from the leader.
type Hosts interface {
	Command(ctx context.Context, host string, c *agentpb.Command) (*agentpb.Reply, error)
	Console(ctx context.Context, host, instance string, latest bool) ([]byte, time.Time, error)
}

// Config connects the service to a server.
type Config struct {
	DB      store.DB
	Env     *kit.Env
	Hosts   Hosts
	Backups *backup.Service
	Log     *slog.Logger
	// Regions are the names of this cloud's regions, the first region first.
	Regions []string

	// Address returns the URL of this cloud's API, and whether other machines can reach it.
	Address func() (url string, reachable bool)
	// CA returns this cloud's CA certificates as PEM.
	CA func() []byte
	// Transport returns the way to another site. Nil means link.NewTransport.
	Transport func(ca []byte, bitsPerSecond int64) http.RoundTripper
}

// Service is the sites of one cloud. All its methods run on the leader.
type Service struct {
	Config
	recovery, drill, move *job.Kind
	engine                job.Engine
	tasks                 tasks

	mu     sync.Mutex
	memory map[string]*memory // by the site's name
}

// memory is what the leader remembers about a site. Losing it costs only time.
type memory struct {
	// exchanging keeps old news from overwriting newer news.
	exchanging longlock.Mutex
	// sending is held while a backup is sent or written to a disk.
	sending longlock.Mutex
	// refreshing is held while the row is brought up to date with the store.
	refreshing longlock.Mutex
	// expiring keeps a recovery from beginning with a copy that is being deleted.
	expiring longlock.Mutex

	// Service.mu guards the other fields.
	client    *cachedClient
	interrupt context.CancelFunc // ends the sending of a backup; may be nil
	prepared  *preparedBackup
	opened    *openedCopy
	progress  Progress
	admission *admission
}

// New returns the service.
func New(c Config) *Service {
	s := &Service{Config: c, memory: map[string]*memory{}}
	s.recovery = defineJob(s, KindRecovery, s.recoverySteps())
	s.drill = defineJob(s, KindDrill, s.recoverySteps())
	s.move = defineJob(s, KindMove, s.moveSteps())
	s.engine = job.Engine{Env: c.Env, Kinds: s.Kinds(), OfOperator: true}
	return s
}

// Kinds returns the kinds of job, which the engine of the operator's jobs runs.
func (s *Service) Kinds() []*job.Kind { return []*job.Kind{s.recovery, s.drill, s.move} }

// of returns what the leader remembers about a site.
func (s *Service) of(name string) *memory {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.memory[name] == nil {
		s.memory[name] = new(memory)
	}
	return s.memory[name]
}

// locked runs a function that uses the guarded fields of a site's memory.
func (s *Service) locked(name string, use func(*memory)) {
	m := s.of(name)
	s.mu.Lock()
	defer s.mu.Unlock()
	use(m)
}

// workers is how many sites each loop serves at once, so that a dead link does not hold up the others.
const workers = 8

// Loops returns the leader's loops.
func (s *Service) Loops() []reconcile.Loop {
	forSites := func(name string, wanted func(*model.Site) bool, do func(context.Context, *model.Site) (time.Duration, error)) reconcile.Loop {
		return reconcile.Loop{
			Name: name, Keys: reconcile.Rows(store.Sites, wanted), Workers: workers,
			Interval: time.Hour, Timeout: reconcile.NoTimeout, Backoff: backoff.Between(time.Second, 30*time.Second),
			Account: func(store.Reader, string) string { return "" },
			Hint:    hintSites,
			Do: func(ctx context.Context, db store.DB, name string, _ time.Time) (time.Duration, error) {
				site := store.Sites.Get(db.Stale(), name)
				if site == nil || (wanted != nil && !wanted(site)) || isTrial(db.Stale()) {
					return 0, nil
				}
				return do(ctx, site)
			},
		}
	}

	upkeep := forSites("site upkeep", nil, s.tend)
	upkeep.End = s.tasks.cancelAll
	return []reconcile.Loop{
		forSites("site news", (*model.Site).SendsBackups, s.exchangeDue),
		forSites("site copies", (*model.Site).SendsBackups, s.sendDue),
		upkeep,
	}
}

// hintSites wakes a site's loops for a new site, for a request to verify, and when one of its jobs makes progress. Other changes of
// the row are the loops' own.
func hintSites(_ store.View, w store.Write, hint func(string)) {
	if before, site, ok := store.Sites.In(w); ok && site != nil {
		if before == nil || before.Secret != site.Secret || before.Host != site.Host || before.Held.Verifying != site.Held.Verifying {
			hint(site.Name)
		}
	}
	if _, j, ok := store.Jobs.In(w); ok && j != nil && isSiteJob(j) {
		hint(j.Subject)
	}
}

// isTrial reports whether this cloud is a trial restore. It has the original's secrets, and must not speak for the original.
func isTrial(r store.Reader) bool {
	p := backup.Plan(r)
	return p != nil && p.Access == model.AccessTrial
}

func (s *Service) update(ctx context.Context, action string, fn func(*store.Tx) error) error {
	return s.DB.Update(ctx, store.Meta{Action: action, Actor: "operator"}, fn)
}

// edit changes a site's row if it exists. It writes nothing if nothing has changed.
func edit(tx *store.Tx, name string, change func(*model.Site)) error {
	old := store.Sites.Get(tx, name)
	if old == nil {
		return nil
	}
	next := *old
	change(&next)
	if reflect.DeepEqual(old, &next) {
		return nil
	}
	return store.Sites.Put(tx, &next)
}

func (s *Service) edit(ctx context.Context, action, name string, change func(*model.Site)) error {
	return s.update(ctx, action, func(tx *store.Tx) error { return edit(tx, name, change) })
}

// find returns a site by the name that the operator has typed.
func find(r store.Reader, name string) (*model.Site, error) {
	if site := store.Sites.Get(r, name); site != nil {
		return site, nil
	}
	return nil, apierr.WithStatus(http.StatusNotFound, "ResourceNotFoundException",
		"the site %q does not exist; `mica site list` shows the sites", apierr.Clip(name))
}

func invalid(format string, args ...any) error { return apierr.New("InvalidRequest", format, args...) }

func conflict(format string, args ...any) error {
	return apierr.WithStatus(http.StatusConflict, "IncorrectState", format, args...)
}
