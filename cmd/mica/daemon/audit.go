package daemon

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/trail"
	"github.com/micacloud/mica/controlplane/services/logs"
	"github.com/micacloud/mica/controlplane/services/s3/delivery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/imagestore/repository"
)

// pathCalls is where servers ask each other for the calls that they answered.
const pathCalls = "/v1/calls"

// lookupLimit is how long a lookup waits for another server.
const lookupLimit = 10 * time.Second

func (s *serverProcess) newJournal() *trail.Journal {
	return trail.New(&trail.Journal{Dir: filepath.Join(s.cfg.DataDir, "calls"), What: s.cfg.AuditedCalls, Keep: s.cfg.AuditKeep, Log: s.log, Now: s.cloudNow})
}

// journals returns a function for each server that looks up its recorded API calls.
func (s *serverProcess) journals() map[string]trail.LookupFunc {
	out := map[string]trail.LookupFunc{s.id: s.journal.Lookup}
	if s.cluster == nil {
		return out
	}
	for id, ask := range s.cluster.Others() {
		out[id] = func(ctx context.Context, q trail.Query) (found trail.Found, err error) {
			ctx, cancel := context.WithTimeout(ctx, lookupLimit)
			defer cancel()
			return found, ask(ctx, pathCalls, q, &found)
		}
	}
	return out
}

// lookupCalls searches the recorded API calls on all servers. The calls of an unreachable server are missing from the
// result.
func (s *serverProcess) lookupCalls(ctx context.Context, q trail.Query) (trail.Found, error) {
	var (
		mu  sync.Mutex
		wg  sync.WaitGroup
		all []trail.Found
		own error
	)
	for id, ask := range s.journals() {
		wg.Go(func() {
			found, err := ask(ctx, q)
			mu.Lock()
			defer mu.Unlock()
			switch {
			case err == nil:
				all = append(all, found)
			case id == s.id:
				own = err
			default:
				s.log.Warn("an audit log lookup is missing the entries of one server", "server_id", id, "err", err)
			}
		})
	}
	wg.Wait()
	return trail.Merge(q.Max, all...), own
}

// keepCalls records API calls, and delivers them to the accounts' trails.
func (s *serverProcess) keepCalls(ctx context.Context, lines *logs.Writer) {
	s.bg.wg.Go(func() { s.journal.Run(ctx) })
	if s.cluster != nil {
		s.cluster.HandleServers("POST "+pathCalls, adminapi.PeerHandler(s.journal.Lookup))
	}
	s.leaderParts.Trails = &trail.Deliverer{DB: s.node, Servers: s.journals, Put: s.putTrail, Lines: lines.Write, Every: 5 * time.Minute, Log: s.log, Now: s.cloudNow}
}

// putTrail writes an object of an account's trail.
func (s *serverProcess) putTrail(ctx context.Context, t *model.Trail, name string, b []byte) error {
	if t.Grant.Is() {
		return delivery.Service{Env: s.services, DB: s.node}.PutTrail(ctx, t, name, b)
	}
	at := s.cfg.Trails
	if at == "" {
		at = filepath.Join(s.cfg.DataDir, "trails")
		if err := os.MkdirAll(at, 0o700); err != nil {
			return err
		}
	}
	blobs, err := repository.At(at)
	if err != nil {
		return err
	}
	return blobs.Put(ctx, strings.Join([]string{t.Bucket, name}, "/"), b)
}
