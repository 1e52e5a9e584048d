package daemon

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/client/operator"

	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/backoff"
)

// listen binds the API's ports, so that a port conflict ends this process before it has changed anything. Early clients
// wait until the API is served.
func (s *serverProcess) listen() error {
	for _, address := range []string{s.cfg.ListenHTTP, s.cfg.Listen} {
		if address == "" {
			continue
		}
		l, err := listen(address)
		if err != nil {
			s.closeListeners()
			return err
		}
		s.listeners = append(s.listeners, l)
	}
	return nil
}

// listen binds an address, and adds advice to the error if the address is in use.
func listen(address string) (net.Listener, error) {
	l, err := net.Listen("tcp", address)
	if err != nil {
		return nil, fmt.Errorf("%w; choose another address with --listen or --listen-http", err)
	}
	return l, nil
}

func (s *serverProcess) closeListeners() {
	for _, d := range s.listeners {
		_ = d.Close()
	}
}

// serve serves the admin socket at once, and the API's listeners when the state has caught up with the cluster. Before
// that, valid access keys could look unknown.
func (s *serverProcess) serve(ctx context.Context) error {
	names := append(s.certNames(), s.bucketCertNames()...)
	cert, err := s.ca.Server(names...)
	if err != nil {
		return err
	}
	own := s.withAPIAddress(cert, names)
	if s.cfg.Listen != "" {
		https := &s.listeners[len(s.listeners)-1]
		*https = s.certs.listener(*https, own)
	}
	listeners := append(slices.Clone(s.listeners), server.TLS(s.visitors, s.guestCertificate(cert)))
	if s.cluster != nil {
		listeners = append(listeners, s.certs.listener(s.apiNetwork, own))
	}
	admin, err := server.Listen(s.cfg.AdminSocket())
	if err != nil {
		return err
	}
	c, fronts := newGroup(ctx)
	s.fronts = fronts
	s.serveConsolePages(c)
	s.serveSites()
	s.serveRemoteAccess()
	if err := s.exportMetrics(c); err != nil {
		return err
	}
	if err := s.serveSerialConsoles(c); err != nil {
		return err
	}
	if err := operator.CheckRoutes(s.admin.Patterns); err != nil {
		return err
	}
	fronts.wg.Go(func() { s.end(s.admin.Serve(c, admin)) })
	fronts.wg.Go(func() {
		if s.catchUp(c) {
			s.sealer.Await(c)
			for _, name := range s.cfg.ACMEName {
				go s.certs.acme.obtain(c, name) // an order cannot be canceled, so the shutdown does not wait for it
			}
			s.end(s.front.Serve(c, listeners...))
		}
	})
	return nil
}

func (s *serverProcess) ready() error {
	switch leader := s.node.LeaderServer(); {
	case s.node.Leader():
	case leader.ID == "" || leader.ID == s.id:
		return errors.New("no leader is known yet")
	case !s.caughtUp.Load():
		return errors.New("this server is still catching up with the leader")
	}
	for range store.Accounts.List(s.node.Stale()) {
		return nil
	}
	return errors.New("the operator's account is still being created")
}

// catchUp waits until this server has what was committed before it started.
func (s *serverProcess) catchUp(ctx context.Context) bool {
	for ctx.Err() == nil {
		if _, err := s.node.Read(ctx); err == nil {
			s.caughtUp.Store(true)
			return true
		}
		backoff.Sleep(ctx, 20*time.Millisecond)
	}
	return false
}

// settled waits until the first API calls can succeed: a leader is elected, the account exists, and this host's agents
// are connected.
func (s *serverProcess) settled(ctx context.Context, hosts int) error {
	ctx, cancel := context.WithTimeoutCause(ctx, time.Minute, errors.New("the server did not become ready within a minute; check its log"))
	defer cancel()
	return wait(ctx, func() bool {
		v := s.node.Stale()
		up := 0
		for h := range store.Hosts.List(v) {
			if h.Up && (s.dispatch.Connected(h.ID) || (!s.node.Leader() && s.cluster != nil)) {
				up++
			}
		}
		if hosts == 0 && s.ready() != nil {
			return false
		}
		for range store.RemovedHosts.List(v) { // removed hosts try to connect, and are refused
			up++
		}
		return up >= hosts && len(slices.Collect(store.VPCsByAccount.All(v, s.cfg.AccountID))) >= len(s.cfg.Regions)
	})
}
