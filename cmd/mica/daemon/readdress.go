package daemon

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"time"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/internal/base/ptr"
)

const pathContactHosts = "/v1/peer/contact-hosts"

// serveReaddress lets other servers contact the hosts through this server, and continues a pending move.
func (s *serverProcess) serveReaddress(ctx context.Context) {
	s.cluster.HandleLeader("GET "+pathContactHosts, adminapi.ContactHandler(s.dispatch.ContactHosts))

	record, _ := s.cfg.ReadAddress() // settleAddress has just read it
	for _, r := range record.Replaced {
		s.log.Info("`mica cluster readdress` has replaced a setting", "setting", r.Setting, "old", r.Old, "new", r.New)
	}

	s.setPendingMove(record.Pending)
	s.bg.wg.Go(func() {
		for backoff.Sleep(ctx, time.Second) {
			s.continueMove(ctx)
		}
	})
}

func (s *serverProcess) setPendingMove(m settings.AddressMove) {
	next := ""
	if m.To.IsValid() {
		next = m.To.String()
	}
	s.stored.move, s.stored.moveProblem = m, ""
	s.cluster.SetNextAddress(next)
}

func (s *serverProcess) contactHosts(ctx context.Context, try string) (hosts []dispatch.HostContact, err error) {
	ctx, cancel := context.WithTimeout(ctx, 15*time.Second)
	defer cancel()
	if s.cluster.Leads() {
		return s.dispatch.ContactHosts(ctx, try), nil
	}
	err = s.cluster.Ask(ctx, pathContactHosts+"?try="+url.QueryEscape(try), &hosts)
	return hosts, err
}

// beginMove records a move, which replaces a pending one. continueMove carries it out.
func (s *serverProcess) beginMove(ctx context.Context, in adminapi.Readdress) (plan adminapi.ReaddressPlan, err error) {
	s.stored.Lock()
	defer s.stored.Unlock()
	if s.stored.moved {
		return plan, errors.New("the server is restarting for an earlier change; try again")
	}

	m, err := parseMove(s.cfg, s.cluster.Address(), in)
	if err == nil {
		plan, err = s.planMove(ctx, m)
	}
	if err != nil || in.DryRun {
		return plan, err
	}

	if plan.From == plan.To {
		m = settings.AddressMove{}
	}
	if err := s.cfg.SavePending(m); err != nil {
		return plan, err
	}
	failpoint.Hit("readdress.requested")
	s.setPendingMove(m)
	return plan, nil
}

// continueMove restarts the server at its next address, once the machine has that address and the hosts know it.
func (s *serverProcess) continueMove(ctx context.Context) {
	s.stored.Lock()
	defer s.stored.Unlock()
	m := s.stored.move
	if !m.To.IsValid() || s.stored.moved || !hasIP(m.To.Addr()) {
		return
	}
	if row := ptr.Val(store.Servers.Get(s.node.Stale(), s.id)); row.NextAddress != m.To.String() && !renumbered(&s.cfg.Server, m) {
		return
	}

	if err := s.storeMove(ctx, m); err != nil {
		if err.Error() != s.stored.moveProblem && ctx.Err() == nil {
			s.log.Warn("cannot move to the new address yet", "address", m.To, "err", err)
		}
		s.stored.moveProblem = err.Error()
		return
	}
	failpoint.Hit("readdress.stored")
	s.stored.moved, s.stored.moveProblem = true, ""
	s.log.Info("restarting at the new address; guests keep running", "address", m.To)
	s.fail(ErrRestart)
}

func (s *serverProcess) storeMove(ctx context.Context, m settings.AddressMove) error {
	// The state now has the next address, so each host that answers this check has saved it.
	if _, err := s.planMove(ctx, m); err != nil || ctx.Err() != nil {
		return cmp.Or(err, ctx.Err())
	}
	failpoint.Hit("readdress.announced")

	next, err := settings.Load(s.cfg.Flags)
	if err != nil {
		return err
	}
	return next.CompleteMove(m)
}

func (s *serverProcess) moveStatus(ctx context.Context) (status adminapi.ReaddressStatus, err error) {
	v, err := s.node.Read(ctx)
	if err != nil {
		return status, err
	}
	hosts, err := s.contactHosts(ctx, "")
	if err != nil {
		return status, err
	}

	s.stored.Lock()
	defer s.stored.Unlock()
	row := ptr.Val(store.Servers.Get(v, s.id))
	return adminapi.ReaddressStatus{
		Address: row.Address, Next: row.NextAddress, Problem: s.stored.moveProblem, Hosts: len(hosts), Silent: silentHosts(hosts),
	}, nil
}
