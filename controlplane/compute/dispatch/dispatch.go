// Package dispatch serves the agents that run on the hosts. It sends each host its assignments, which are the guests,
// volumes and networks that the host must provide, and writes the hosts' reports to the state. It makes no decisions:
// package lifecycle decides how a report changes an instance.
//
// The state is the cluster's replicated database. A boot is one run of an instance on a host, and its epoch numbers the
// instance's boots. Assignments consist of items, which are messages with keys such as "boot/i-123".
package dispatch

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/netip"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/monitor/load"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/proto/agentpb"
)

// Server is the gRPC service for agents.
type Server struct {
	agentpb.UnimplementedControlServer
	DB    store.DB // the state
	Log   *slog.Logger
	Name  string        // this server's name
	Lease time.Duration // a host that sends nothing for this long is marked as down
	// ConfirmLeadership returns nil if this server was the leader at some time after the call began. It must not rely
	// on replies to leadership checks that were sent before the call. If it is nil, hosts get no leases. A lease
	// permits a host, for the duration Lease, to run guests that another host would take over if it failed.
	ConfirmLeadership func(context.Context) error
	// Leader reports whether this server is the leader, which serves all agents. If it is not, leader is the leader's
	// address if that is known. changed is closed when the result may have changed. If Leader is nil, this server
	// always serves agents.
	Leader func() (here bool, leader string, changed <-chan struct{})
	// HostOf returns the authenticated host that made a call. If HostOf is nil or returns false, the caller is on this
	// machine, and the host ID that it claims is trusted.
	HostOf func(ctx context.Context) (host string, proven bool)

	// IssueRoleCredentials issues temporary credentials for an instance's IAM role. If it is nil, guests get no such
	// credentials.
	IssueRoleCredentials func(tx *store.Tx, i *model.Instance) (*agentpb.RoleCredentials, error)
	// InstanceConnectKeys returns the SSH keys that were sent to an instance with Instance Connect. If it is nil, the
	// server provides no such keys.
	InstanceConnectKeys func(r store.Reader, i *model.Instance) (*agentpb.ConnectKeysReply, error)
	// SnapshotQuota limits the snapshots that an account creates by importing disk images. If it is nil, there is no
	// limit.
	SnapshotQuota lifecycle.SnapshotQuota
	// Keys encrypts and decrypts the data keys of encrypted volumes. If it is nil, the server provides no data keys.
	Keys *seal.Keyring
	// Metrics stores the hosts' measurements. If it is nil, they are not stored.
	Metrics metric.Store
	// Loads has the latest measurements of the hosts and their guests.
	Loads load.Latest
	// OperatorAccount is the account that owns the metrics of the hosts themselves.
	OperatorAccount string
	// ChargeTransfer records the network traffic that a host has metered in the billing ledger. It may be nil.
	ChargeTransfer func(tx *store.Tx, host string, readings []model.MeterReading) error
	// AppendLogEvents appends events to a stream of a CloudWatch Logs group. If it is nil, the log lines that hosts
	// send for such groups are dropped.
	AppendLogEvents func(ctx context.Context, db store.DB, owner model.Owned, group, stream string, lines []model.LogEvent) error
	// Buckets stores the hosts' logs and exported images in S3 buckets, and reads imported disks from them. It is nil
	// if the server stores no objects.
	Buckets Buckets

	// GuestListener accepts guests' connections to the API. If it is nil, guests cannot reach the API.
	GuestListener *GuestListener
	// Authorities returns the CA certificates (PEM) with which guests verify the API's certificate.
	Authorities func() []byte

	serverList      serverListCache        // the list of the cluster's servers that is sent to hosts
	clusterID       atomic.Pointer[string] // identifies this cluster to hosts; nil until the method history has computed it
	inconsistencies atomic.Int64           // how often a host's cached assignments were found to be wrong

	mu             sync.Mutex
	cache          *runningCache           // the connected hosts' assignments; nil while no host is connected
	sessions       map[string]*session     // by host ID
	lastSeen       map[string]time.Time    // when each host last sent a message, by host ID
	tunnels        map[string]chan *Tunnel // byte streams, such as consoles, that hosts were asked to open, by random name
	trackingSince  time.Time               // when LeaseLoop began to watch for silent hosts; zero while it is not running
	leaseRequests  map[*session]uint64     // the sessions that await a lease, with the number of the heartbeat that asked for it
	grantingLeases bool                    // whether the goroutine that answers leaseRequests is running
}

// Inconsistencies returns how often a periodic check found that a host's cached assignments differed from those
// computed from scratch. A value other than zero indicates a bug.
func (s *Server) Inconsistencies() int64 { return s.inconsistencies.Load() }

// session is the server's side of one agent's connection.
type session struct {
	host         string // the host's ID
	hostName     string // the host's name
	agentVersion string
	// Commands and leases for Server.send to write; updates of the assignments bypass this queue.
	outbox chan *agentpb.ToAgent
	done   <-chan struct{} // closed when the session ends
	// acceptsParts is true if the host can reassemble a large update from several messages.
	acceptsParts bool
	// form says whether the host receives its VPCs' network interfaces as separate items, inside the items of VPCs and
	// security groups, or not at all.
	form interfaceForm
	// replaced is closed when the host has a newer session.
	replaced chan struct{}
	// flush makes Server.send send any changed assignments and the list of servers before the next command.
	flush chan struct{}
	// guardCheck wakes maintainGuards, which updates the set of guests that the host must end if it loses its lease.
	guardCheck chan struct{}
	// stopping is set when the agent has announced that it is about to exit.
	stopping atomic.Bool
	// clockOffset is the time.Duration by which the host's wall clock is ahead of the cluster's clock.
	clockOffset atomic.Int64

	mu             sync.Mutex
	lastCommandID  uint64
	pendingReplies map[uint64]chan *agentpb.Reply // the commands that await a reply, by ID
	// committedAt records when this server first saw each new boot in the state, by boot ID. That time becomes the step
	// "committed" in the boot's list of startup steps. An entry is kept until the host reports that the boot runs or
	// has ended.
	committedAt map[string]time.Time
	// strays is the host's latest list of the guests that it has but the state does not know. straysWritten is set once
	// that list has been written to the state.
	strays         *agentpb.KeptGuests
	straysWritten  bool
	pendingDevices *agentpb.HostStatus // the host's report of its devices, such as GPUs, until the state can store it
}

func newSession(host string, gone <-chan struct{}) *session {
	return &session{
		host: host, outbox: make(chan *agentpb.ToAgent, 16), done: gone, replaced: make(chan struct{}),
		pendingReplies: map[uint64]chan *agentpb.Reply{}, committedAt: map[string]time.Time{}, flush: make(chan struct{}), guardCheck: make(chan struct{}, 1),
	}
}

// errRemoved is returned to a host that the operator has removed from the cluster.
var errRemoved = &agentpb.Error{
	Code: agentpb.CodeHostRemoved, Message: "this host was removed from the cluster; it can join again with a new host ID",
}

// ErrNoHost means that a host is not connected.
var ErrNoHost = errors.New("the host is not connected")

// Session implements agentpb.ControlServer. It serves one agent's connection: it registers and welcomes the host, and
// then sends assignments and receives reports until the connection ends or this server stops being the leader.
func (s *Server) Session(stream agentpb.Control_SessionServer) error {
	first, err := stream.Recv()
	if err != nil {
		return err
	}
	hello := first.GetHello()
	if hello == nil || !ids.Valid(ids.Host, hello.HostId) {
		return status.Error(codes.InvalidArgument, "the first message must be a Hello with a host ID")
	}

	if err := s.authenticateHost(stream.Context(), hello.HostId); err != nil {
		return err
	}

	// A newly elected leader may need other machines' times to check its own clock.
	s.observeHostClock(stream.Context(), hello.Name, hello.ClockUnixNano)
	if elsewhere, err := s.registerOrRedirect(stream.Context(), hello); errors.Is(err, errRemoved) {
		return errRemoved.Denial()
	} else if err != nil {
		return status.Errorf(codes.Unavailable, "register: %v", err)
	} else if elsewhere != nil {
		return stream.Send(&agentpb.ToAgent{Kind: &agentpb.ToAgent_Redirect{Redirect: elsewhere}})
	}

	welcome := &agentpb.Welcome{ServerId: s.Name, HeartbeatMs: s.Lease.Milliseconds() / 4}
	if s.needsInventory(hello) {
		if welcome.SetAside, err = s.takeInventory(stream, hello); err != nil {
			return status.Errorf(codes.Unavailable, "take the host's inventory: %v", err)
		}
	}

	ctx, cancel := context.WithCancel(stream.Context())
	defer cancel()
	ses := newSession(hello.HostId, ctx.Done())
	ses.hostName, ses.agentVersion = hello.Name, hello.Version
	ses.recordClockOffset(hello.ClockUnixNano, s.DB.Stale().Now())
	ses.acceptsParts, ses.form = hello.Parts, interfaceFormOf(hello)
	s.addSession(ses)
	defer s.removeSession(ses)

	welcome.History, welcome.ClockUnixNano = s.history(s.DB.Stale()), s.DB.Stale().Now().UnixNano()
	if err := stream.Send(&agentpb.ToAgent{Kind: &agentpb.ToAgent_Welcome{Welcome: welcome}}); err != nil {
		return err
	}

	if slices.Contains(hello.Features, model.FeatureGuardRelease) {
		go s.maintainGuards(ctx, ses)
	}

	sent := make(chan error, 1)
	go func() {
		defer cancel()
		sent <- s.send(ctx, stream, ses)
	}()
	received := make(chan error, 1)
	go func() { received <- s.receive(ctx, stream, ses) }()

	select {
	case err = <-received:
		cancel()
		return errors.Join(err, <-sent)
	case err = <-sent: // sending failed: end the session now, so that the host notices at once
		return err
	case <-s.leadershipLost(ctx):
		return status.Error(codes.Unavailable, "this server is not the leader")
	case <-ses.replaced:
		return status.Error(codes.Unavailable, "this host has a newer session")
	}
}

// isHostRemoved reports whether the operator has removed a host with `mica host remove` or `mica cluster remove`.
func isHostRemoved(r store.Reader, host string) bool {
	m := store.Memberships.Get(r, host)
	return store.RemovedHosts.Get(r, host) != nil || (m != nil && !m.Removed.IsZero())
}

// register writes the host's row, and marks the host as up.
func (s *Server) register(ctx context.Context, h *agentpb.Hello) error {
	return s.DB.Update(ctx, store.Meta{Action: "RegisterHost", Actor: h.HostId}, func(tx *store.Tx) error {
		if isHostRemoved(tx, h.HostId) {
			return errRemoved
		}
		if other := store.HostsByName.First(tx, h.Name); other != nil && other.ID != h.HostId {
			return fmt.Errorf("the name %s is already used by host %s; start this agent with a unique --host-name, "+
				"or run `mica host remove %[1]s --lost` if this machine replaces that host", h.Name, other.ID)
		}

		if err := lifecycle.HandleStorageChange(tx, h.HostId, h.Storage); err != nil {
			return err
		}

		row := model.Host{ID: h.HostId, Registered: tx.Now()}
		old := store.Hosts.Get(tx, h.HostId)
		if old != nil {
			row = *old
		}
		if !row.Up {
			row.Up, row.UpChanged = true, tx.Now()
		}
		row.Name, row.Arch, row.Hypervisor, row.Accel, row.Migration = h.Name, h.Arch, h.Hypervisor, h.Accel, h.Migration
		row.Disks, row.Transfers = int(h.Disks), h.Transfers
		if tx.Knows(schema.HostFeatures) {
			row.Features = h.Features
		}
		if tx.Knows(schema.DedicatedCores) {
			row.Nodes, row.CoresProblem = topologyOf(h)
		}

		// If the host's zone, storage or size was fixed when it joined the cluster, that limits what the host may claim
		// about itself.
		var fixed model.Claims
		if m := store.Memberships.Get(tx, h.HostId); m != nil {
			fixed = m.Fixed
		}
		lifecycle.ApplyClaims(&row, fixed, model.Claims{Zone: h.Zone, Storage: h.Storage, VCPUs: int(h.Vcpus), MemoryMiB: int(h.MemoryMib)}, tx.Now())
		row.Underlay, _ = netip.ParseAddr(h.Underlay)
		row.TunnelPort, row.Addresses = int(h.TunnelPort), parseAddrs(h.Addresses)

		if err := updateRestoreCount(tx, &row); err != nil {
			return err
		}
		if old != nil && reflect.DeepEqual(row, *old) {
			return nil // unchanged, for example because the host has only reconnected to a new leader
		}
		return store.Hosts.Put(tx, &row)
	})
}

// addSession makes a session the host's current session, and ends the host's previous session.
func (s *Server) addSession(ses *session) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.sessions == nil {
		s.sessions, s.lastSeen, s.tunnels = map[string]*session{}, map[string]time.Time{}, map[string]chan *Tunnel{}
	}

	if old := s.sessions[ses.host]; old != nil { // a broken connection can still look open
		close(old.replaced)
	}
	s.sessions[ses.host] = ses
	s.lastSeen[ses.host] = time.Now()
	s.Log.Info("host connected", "host_id", ses.host)
}

// isCurrentSession reports whether the host has no newer session.
func (s *Server) isCurrentSession(ses *session) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.sessions[ses.host] == ses
}

// removeSession forgets a session that has ended.
func (s *Server) removeSession(ses *session) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.sessions[ses.host] == ses {
		delete(s.sessions, ses.host)
	}
	s.Log.Info("host disconnected", "host_id", ses.host)
}

// send sends the host its assignments, and then an update whenever a change affects the host.
func (s *Server) send(ctx context.Context, stream agentpb.Control_SessionServer, ses *session) error {
	var known *agentpb.Servers
	initialSchema := s.DB.Stale().Schema()
	cache, done := s.acquireCache()
	defer done()
	// Separate items for interfaces are used only once all servers are upgraded. Until then, the host may be rolled
	// back to a release that cannot read such items.
	if !s.DB.Stale().Knows(schema.HostJournal) {
		ses.form = formMerged
	}

	host := cache.addHost(ses.host, ses.form)
	defer cache.removeHost(host)

	var batchTimer <-chan time.Time // fires after batchDelay, to send the changes caused by other hosts
	var last time.Time              // when the last update was sent
	for {
		// The new schema can store parts of the host's reports that were dropped until now.
		if s.DB.Stale().Schema() > initialSchema {
			return status.Error(codes.Unavailable, "all servers have been upgraded; reconnect and send a full report")
		}
		if isHostRemoved(s.DB.Stale(), ses.host) {
			return errRemoved.Denial()
		}

		update, from, err := cache.nextUpdate(host)
		if err != nil {
			return status.Error(codes.Unavailable, err.Error())
		}
		if update != nil {
			update.History = s.history(from)
			ses.recordCommitTimes(update, time.Now())
			if err := sendUpdate(stream, update, ses.acceptsParts); err != nil {
				return err
			}
			last = time.Now()
			ses.checkGuards()
		}

		if now := s.servers(s.DB.Stale()); len(now.Servers) > 0 && now != known && !proto.Equal(now, known) {
			known = now
			if err := stream.Send(&agentpb.ToAgent{Kind: &agentpb.ToAgent_Servers{Servers: now}}); err != nil {
				return err
			}
		}

		// Forward commands and leases until there is a reason to compute the next update.
		for woken := false; !woken; {
			select {
			case <-host.wake:
				woken = true
			case <-ses.flush:
				woken = true
			case <-host.wakeLater:
				if batchTimer == nil {
					batchTimer = time.After(batchDelay - time.Since(last))
				}
			case <-batchTimer:
				batchTimer, woken = nil, true
			case msg := <-ses.outbox:
				if err := stream.Send(msg); err != nil {
					return err
				}
			case <-ctx.Done():
				return nil
			}
		}
	}
}

// batchDelay is the minimum delay between an update and the next update, if the next update contains only changes
// caused by other hosts. Many launches in a VPC thus reach each of its hosts as one update.
const batchDelay = 50 * time.Millisecond

// receive handles the host's reports, replies and heartbeats until the stream ends.
func (s *Server) receive(ctx context.Context, stream agentpb.Control_SessionServer, ses *session) error {
	for {
		msg, err := stream.Recv()
		switch {
		case errors.Is(err, io.EOF), err != nil && ctx.Err() != nil:
			return nil
		case err != nil:
			return err
		}

		s.mu.Lock()
		s.lastSeen[ses.host] = time.Now()
		s.mu.Unlock()
		switch k := msg.Kind.(type) {
		case *agentpb.FromAgent_Report:
			if err := s.writeReport(ctx, ses, k.Report); err != nil {
				// The agent reports everything again when it reconnects.
				return status.Errorf(codes.Unavailable, "report: %v", err)
			}
		case *agentpb.FromAgent_Reply:
			ses.deliverReply(k.Reply)
		case *agentpb.FromAgent_Heartbeat:
			s.observeHostClock(ctx, ses.hostName, k.Heartbeat.ClockUnixNano)
			ses.recordClockOffset(k.Heartbeat.ClockUnixNano, s.DB.Stale().Now())
			ses.stopping.Store(k.Heartbeat.Stopping)
			ses.checkGuards()
			if k.Heartbeat.Number != 0 {
				s.requestLease(ses, k.Heartbeat.Number)
			}
			if err := errors.Join(s.reportStrays(ctx, ses, nil), s.reportDevices(ctx, ses, nil)); err != nil {
				return status.Errorf(codes.Unavailable, "report: %v", err)
			}
		default:
			return status.Errorf(codes.InvalidArgument, "unexpected %T", k)
		}
	}
}

// recordCommitTimes records now as the time when each boot that an update asks to run was committed to the state,
// unless the boot already has such a time. It ignores a complete update, the first of a session, whose boots may be
// old.
func (s *session) recordCommitTimes(u *agentpb.Update, now time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, item := range u.Put {
		if b := item.GetBoot(); b != nil && !u.Complete && b.Want == agentpb.Boot_WANT_RUNNING {
			if id := model.BootID(b.InstanceId, b.Epoch); s.committedAt[id].IsZero() {
				s.committedAt[id] = now
			}
		}
	}
}

// commitTime returns the time that recordCommitTimes recorded for a reported boot, and whether there is one. It forgets
// the time once the boot runs or has ended.
func (s *session) commitTime(r lifecycle.BootReport) (time.Time, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	id := model.BootID(r.Instance, r.Epoch)
	at, ok := s.committedAt[id]
	if r.Phase >= model.PhaseRunning {
		delete(s.committedAt, id)
	}
	return at, ok
}

// LeaseLoop returns the leader's loop that marks a host as down when the host has been silent for the duration Lease,
// and as up when it sends messages again. A new leader counts the silence only from when the loop starts, because it
// does not know when the hosts last contacted the previous leader.
func (s *Server) LeaseLoop() reconcile.Loop {
	var begun time.Time
	pause := max(s.Lease/10, 10*time.Millisecond)

	l := reconcile.Every("host leases", pause, pause, func(ctx context.Context) (err error) {
		if time.Since(begun) < pause { // wait for one pause before the first check too
			return nil
		}
		for h := range store.Hosts.List(s.DB.Stale()) {
			s.mu.Lock()
			last := s.lastSeen[h.ID]
			s.mu.Unlock()

			if last.Before(begun) && !h.Up { // the host was already down, and has not contacted this leader
				continue
			}

			if last.Before(begun) {
				last = begun
			}
			if up := time.Since(last) < s.Lease; up != h.Up {
				err = errors.Join(err, s.setHostUp(ctx, h.ID, up))
			}
		}
		return err
	})
	l.Begin, l.End = func() { begun = s.startLeaseTracking() }, s.stopLeaseTracking
	return l
}

// setHostUp records in the state whether a host is up.
func (s *Server) setHostUp(ctx context.Context, host string, up bool) error {
	return s.DB.Update(ctx, store.Meta{Action: "HostLease", Actor: s.Name}, func(tx *store.Tx) error {
		h := store.Hosts.Get(tx, host)
		if h == nil || h.Up == up {
			return nil
		}
		row := *h
		row.Up, row.UpChanged = up, tx.Now()
		return store.Hosts.Put(tx, &row)
	})
}
