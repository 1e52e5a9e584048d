package server

import (
	"context"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Use is a call by an access key or a role.
type Use struct {
	Who action.Identity
	At  time.Time
}

// usesEvery is how often the use of a key or role is recorded. A search for unused keys only needs the day, and a write
// for each call would cost more than the call.
const usesEvery = time.Hour

// uses holds the uses that this server has seen, until they are written to the state.
type uses struct {
	mu      sync.Mutex
	noted   map[string]time.Time
	waiting []Use
	busy    bool
}

// rememberedUses limits the map of recent uses, which is cleared when it is full.
const rememberedUses = 100000

// used notes a call. It costs one map lookup, and a background write once an hour.
func (s *Server) used(who action.Identity, at time.Time) {
	if s.cfg.Used == nil {
		return
	}
	of := who.AccessKey
	if who.Session != nil {
		if of = who.Session.Role; of == "" {
			return // its key was used when the session was made
		}
	}
	if of == "" {
		return // the request is unsigned
	}
	u := &s.uses
	u.mu.Lock()
	defer u.mu.Unlock()
	if at.Sub(u.noted[of]) < usesEvery {
		return
	}
	if u.noted == nil || len(u.noted) >= rememberedUses {
		u.noted = map[string]time.Time{}
	}
	u.noted[of] = at
	u.waiting = append(u.waiting, Use{who, at})
	if !u.busy {
		u.busy = true
		go s.writeUses()
	}
}

// writeUses stores the pending uses. If that fails, a call an hour later records the use again.
func (s *Server) writeUses() {
	for {
		s.uses.mu.Lock()
		all := s.uses.waiting
		s.uses.waiting, s.uses.busy = nil, len(all) > 0
		s.uses.mu.Unlock()
		if len(all) == 0 {
			return
		}
		if err := s.writeDown(all); err != nil {
			s.log.Debug("cannot record when access keys were last used", "keys", len(all), "err", err)
		}
	}
}

func (s *Server) writeDown(all []Use) error {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	peers := s.cfg.Cluster
	if peers == nil || peers.Leads() {
		return s.db.Update(ctx, store.Meta{Action: "KeysUsed", Actor: "control"}, func(tx *store.Tx) error { return s.cfg.Used(tx, all) })
	}
	sts := s.registry.Service("sts")
	if sts == nil {
		return nil
	}
	for _, u := range all { // the leader records the caller of a forwarded call, so send a harmless one
		if _, err := peers.Forward(ctx, Forwarded{Service: sts.Name, Request: wire.Request{Action: "GetCallerIdentity", Protocol: sts.Protocols[0]}, Who: u.Who, RequestID: newRequestID()}); err != nil {
			return err
		}
	}
	return nil
}
