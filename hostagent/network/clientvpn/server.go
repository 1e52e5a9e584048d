// Package clientvpn runs the server of a Client VPN endpoint, through which users' computers connect to a VPC. The
// server is OpenVPN in a separate network namespace. Other packages set up that namespace's devices and firewall. See
// DESIGN.md.
package clientvpn

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/child/systemd"
	"github.com/micacloud/mica/proto/agentpb"
)

// Config holds what a Server needs from the host agent.
type Config struct {
	ID  string // the ID of the endpoint's association with a subnet
	Dir string // for OpenVPN's files
	// Wanted returns the endpoint's current specification. It returns the same pointer until the specification changes.
	Wanted func() *agentpb.ClientVPN
	// InNamespace calls a function in the server's network namespace.
	InNamespace func(func() error) error
	Report      func(*agentpb.NodeStatus)  // sends the server's status to the control plane
	Measured    func(*agentpb.Measurement) // sends lines of the connection log to the control plane
	Log         *slog.Logger
}

const (
	// pollInterval is how often a server compares OpenVPN with its specification and reads the connections.
	pollInterval = 500 * time.Millisecond
	// retryDelay is the pause after OpenVPN failed to start.
	retryDelay = 10 * time.Second
	// restartGrace is how long OpenVPN may take to exit before a restart. It notifies its clients for two seconds
	// first.
	restartGrace = 3 * time.Second
)

// Server keeps one OpenVPN process running according to its specification.
type Server struct {
	cfg     Config
	process openvpn

	mu      sync.Mutex
	mgmt    *management // the connection to OpenVPN's management interface, or nil
	history history     // the clients' open and recently ended connections
}

// New returns a Server, with the connection history that was saved before the agent restarted. Nothing runs before Run.
func New(cfg Config) *Server {
	s := &Server{cfg: cfg, process: openvpnIn(cfg.Dir), history: history{serverID: cfg.ID}}
	var saved agentpb.VPNConnectionList
	if data, err := os.ReadFile(s.process.Path(connectionsFile)); err == nil && proto.Unmarshal(data, &saved) == nil {
		s.history.all = saved.Connections
	}
	return s
}

// Run supervises OpenVPN until ctx ends. OpenVPN keeps running after that, until Sweep stops it.
func (s *Server) Run(ctx context.Context) error {
	as, err := unprivilegedAccount()
	if err != nil {
		return err
	}
	defer s.closeManagement()

	var applied *agentpb.ClientVPN
	var failed time.Time
	for ; ctx.Err() == nil; backoff.Sleep(ctx, pollInterval) {
		v := s.cfg.Wanted()
		if v == nil {
			continue
		}

		if v != applied || (!s.isRunning() && time.Since(failed) > retryDelay) {
			status := &agentpb.NodeStatus{Id: s.cfg.ID}
			err := s.apply(ctx, v, as)
			if ctx.Err() != nil {
				return nil
			} else if err != nil {
				s.cfg.Log.Error("cannot run a Client VPN server", "endpoint", v.Id, "err", err)
				status.Failure, failed = strings.ToValidUTF8(fmt.Sprintf("%.500s", err.Error()), "?"), time.Now()
			}
			s.cfg.Report(status)
			applied = v
		}

		if _, err := s.Connections(nil); err != nil {
			s.cfg.Log.Debug("cannot read the connections of a Client VPN server", "endpoint", v.Id, "err", err)
		}
		s.process.trimLog()
	}
	return nil
}

// isRunning reports whether OpenVPN is running in the server's current network namespace. The namespace that OpenVPN
// started in may have been deleted and recreated.
func (s *Server) isRunning() bool {
	pid, same := s.process.PID(), true
	if pid == 0 {
		return false
	}

	_ = s.cfg.InNamespace(func() error { // an error means that the namespace is missing, so restarting OpenVPN would not help
		ours, _ := os.Readlink("/proc/thread-self/ns/net")
		its, err := os.Readlink(fmt.Sprintf("/proc/%d/ns/net", pid))
		same = err != nil || ours == its
		return nil
	})
	return same
}

// apply restarts OpenVPN unless it is running with the wanted files. The old process is stopped even if the new
// specification is invalid, because it might accept a certificate that has been revoked.
func (s *Server) apply(ctx context.Context, v *agentpb.ClientVPN, as account) error {
	want, err := configure(v, as)
	if err == nil && s.isRunning() && s.process.Read(versionFile) == want.version() {
		return nil
	}

	err = errors.Join(err, s.process.Stop(restartGrace))
	s.closeManagement()
	if err != nil {
		return err
	}

	if err := s.process.write(want); err != nil {
		return err
	}
	if err := s.cfg.InNamespace(func() error { return s.process.start(ctx, systemd.Host{}) }); err != nil {
		return err
	}
	if err := s.process.waitUntilReady(ctx); err != nil {
		return errors.Join(err, s.process.Stop(0))
	}

	return os.WriteFile(s.process.Path(versionFile), []byte(want.version()), 0o600)
}

// closeManagement closes the connection to OpenVPN's management interface.
func (s *Server) closeManagement() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closeManagementLocked()
}

// closeManagementLocked is closeManagement for callers that hold mu.
func (s *Server) closeManagementLocked() {
	if s.mgmt != nil {
		s.mgmt.conn.Close()
		s.mgmt = nil
	}
}

// Connections ends the client connections whose IDs are in terminate. It returns all connections that are open or that
// ended in the last hour.
func (s *Server) Connections(terminate []string) (*agentpb.VPNConnectionList, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	v := s.cfg.Wanted()
	if v == nil {
		return nil, errors.New("the VPN server is no longer on this host")
	}
	if err := s.poll(v, terminate, time.Now()); err != nil {
		s.closeManagementLocked()
		return nil, err
	}
	return proto.CloneOf(&agentpb.VPNConnectionList{Connections: s.history.all}), nil
}

// poll reads OpenVPN's clients into the history. It then ends the connections that have timed out or whose IDs are in
// terminate. The caller holds mu.
func (s *Server) poll(v *agentpb.ClientVPN, terminate []string, now time.Time) (err error) {
	if s.process.PID() == 0 {
		return s.record(v, nil, nil, nil, now)
	}

	if s.mgmt == nil {
		if s.mgmt, err = dialManagement(s.cfg.Dir); err != nil {
			return err
		}
	}

	m := s.mgmt
	clients, err := m.clients()
	if err != nil {
		return err
	}
	arrived, refused := m.arrived, m.refused
	m.arrived, m.refused = nil, nil
	err = s.record(v, refused, arrived, clients, now)

	numbers := map[string]int64{}
	for _, c := range clients {
		numbers[s.history.idOf(c)] = c.clientID
	}
	for _, c := range s.history.all {
		asked := slices.Contains(terminate, c.Id)
		timedOut := v.SessionSeconds > 0 && now.Unix()-c.EstablishedUnix >= int64(v.SessionSeconds) && !c.Terminating
		if number, open := numbers[c.Id]; open && (asked || timedOut) {
			if err := m.disconnect(number, !asked && !v.DisconnectOnTimeout); err != nil {
				return err
			}
			c.Terminating = true
		}
	}
	return err
}

// record updates the history, and logs the refused, new and ended connections. It saves the history to a file, so that
// a restarted agent does not log the same connections again.
func (s *Server) record(v *agentpb.ClientVPN, refused []refusal, arrived, connected []client, now time.Time) error {
	began, ended := s.history.update(arrived, connected, now)
	if lines := logLines(v, refused, began, ended, now); v.LogConnections && len(lines) > 0 {
		s.cfg.Measured(&agentpb.Measurement{Of: s.cfg.ID, AtUnixMilli: now.UnixMilli(), Lines: lines})
	}

	if len(began)+len(ended) == 0 {
		return nil
	}
	data, err := proto.Marshal(&agentpb.VPNConnectionList{Connections: s.history.all})
	if err != nil {
		return err
	}
	return os.WriteFile(s.process.Path(connectionsFile), data, 0o600)
}
