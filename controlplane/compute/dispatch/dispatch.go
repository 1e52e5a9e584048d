// Package dispatch serves the agents: it sends each host its assignments and writes
// what hosts report. It decides nothing: what a report makes of an instance is the
// lifecycle package's.
package dispatch

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/netip"
	"reflect"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/proto/agentpb"
)

// Server is the gRPC service for agents.
type Server struct {
	agentpb.UnimplementedControlServer
	DB    store.DB
	Log   *slog.Logger
	Name  string        // of this server
	Lease time.Duration // a host without a word for this long is down
	// Confirm returns nil if this server led after the call began. Hosts get no leases
	// without it. What it may not rest on: answers to questions of before the call.
	Confirm func(context.Context) error
	// Leader says whether this server serves agents, else which address does, if that is
	// known; changed is closed when the answer may be another. Nil: it always serves.
	Leader func() (here bool, leader string, changed <-chan struct{})
	// HostOf returns the host that a call is proven to come from. Nil, or false, is for
	// callers on this machine, whose word is good.
	HostOf func(ctx context.Context) (host string, proven bool)

	// Role gives out what the guests of an instance have by its profile. Nil: there are no roles.
	Role func(tx *store.Tx, i *model.Instance) (*agentpb.RoleCredentials, error)
	// SentKeys returns the SSH keys that were sent to an instance's guest. Nil: there are none.
	SentKeys func(r store.Reader, i *model.Instance) (*agentpb.ConnectKeysReply, error)
	// SnapshotQuota limits imports. Nil: there is no limit.
	SnapshotQuota lifecycle.SnapshotQuota
	// Keys seal the keys of encrypted volumes. Nil: there are none.
	Keys *seal.Keyring
	// Metrics keeps what hosts measure. Nil: nothing does.
	Metrics metric.Store
	// Operator is the account that owns the metrics of the hosts themselves.
	Operator string
	// Lines adds to a stream of a log group. Nil: what hosts send for those is dropped.
	Lines func(ctx context.Context, db store.DB, owner model.Owned, group, stream string, lines []model.LogEvent) error
	// Buckets serves hosts' logs, imports and exports. It is nil if the server stores no objects.
	Buckets Buckets

	// Visitors takes guests' connections to the API, and Authorities says whom its clients are to
	// trust (PEM). Nil: guests have no way there.
	Visitors    *Visitors
	Authorities func() []byte

	roll        roll
	cloud       atomic.Pointer[string] // the id in history, once there is one
	differences atomic.Int64

	mu       sync.Mutex
	follows  *following
	sessions map[string]*session // by host
	seen     map[string]time.Time
	tunnels  map[string]chan *Tunnel
	watching time.Time // since when Watch runs; zero while it does not
	asked    map[*session]uint64
	asking   bool
}

// Differences returns how often a full look at the state found that a host was sent something else:
// never, if the program has no mistake.
func (s *Server) Differences() int64 { return s.differences.Load() }

// session is one connected host.
type session struct {
	host    string
	program string                // the agent's version
	out     chan *agentpb.ToAgent // commands; updates go by the sender itself
	gone    <-chan struct{}
	// parts says that the host takes large updates in parts.
	parts bool
	// form is how the host takes the interfaces of VPCs.
	form form
	// replaced is closed when the host has a newer session.
	replaced chan struct{}

	mu      sync.Mutex
	last    uint64
	waiting map[uint64]chan *agentpb.Reply
	// sent is when this server first saw a boot committed: for its timeline, until the
	// host's first report of it is written.
	sent map[string]time.Time
	// kept are the guests that the host has and the state does not know, as last reported, and
	// whether that was written.
	kept        *agentpb.KeptGuests
	keptWritten bool
	devices     *agentpb.HostStatus // whose devices are not written yet; see reportDevices
}

func newSession(host string, gone <-chan struct{}) *session {
	return &session{
		host: host, out: make(chan *agentpb.ToAgent, 16), gone: gone, replaced: make(chan struct{}),
		waiting: map[uint64]chan *agentpb.Reply{}, sent: map[string]time.Time{},
	}
}

// errRemoved is the answer to a host that the operator took out of the cluster.
var errRemoved = errors.New("this host was removed from the cluster; it can join again with a new host ID")

// ErrNoHost says that a host is not connected.
var ErrNoHost = errors.New("the host is not connected")

// Session implements agentpb.ControlServer.
func (s *Server) Session(stream agentpb.Control_SessionServer) error {
	first, err := stream.Recv()
	if err != nil {
		return err
	}
	hello := first.GetHello()
	if hello == nil || !ids.Valid(ids.Host, hello.HostId) {
		return status.Error(codes.InvalidArgument, "the first message must be a Hello with a host ID")
	}
	if err := s.prove(stream.Context(), hello.HostId); err != nil {
		return err
	}
	if elsewhere, err := s.admit(stream.Context(), hello); errors.Is(err, errRemoved) {
		return status.Error(codes.PermissionDenied, errRemoved.Error())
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
	ses.program = hello.Version
	ses.parts, ses.form = hello.Parts, formOf(hello)
	s.enter(ses)
	defer s.leave(ses)
	welcome.History = s.history(s.DB.Stale())
	if err := stream.Send(&agentpb.ToAgent{Kind: &agentpb.ToAgent_Welcome{Welcome: welcome}}); err != nil {
		return err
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
	case err = <-sent: // the host is to hear it now, not with its next report
		return err
	case <-s.displaced(ctx):
		return status.Error(codes.Unavailable, "this server is not the leader")
	case <-ses.replaced:
		return status.Error(codes.Unavailable, "this host has a newer session")
	}
}

// removed reports whether the operator took a host out, with `mica host remove` or
// `mica cluster remove`.
func removed(r store.Reader, host string) bool {
	m := store.Memberships.Get(r, host)
	return store.RemovedHosts.Get(r, host) != nil || m != nil && !m.Removed.IsZero()
}

// register writes the host's row; it is up from now.
func (s *Server) register(ctx context.Context, h *agentpb.Hello) error {
	return s.DB.Update(ctx, store.Meta{Action: "RegisterHost", Actor: h.HostId}, func(tx *store.Tx) error {
		if removed(tx, h.HostId) {
			return errRemoved
		}
		if other := store.Hosts.First(tx, "name", h.Name); other != nil && other.ID != h.HostId {
			return fmt.Errorf("the name %s is already used by host %s; start this agent with a unique --host-name", h.Name, other.ID)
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
		if tx.Knows(4) {
			row.Features = h.Features
		}
		if tx.Knows(10) {
			row.Nodes, row.CoresProblem = topologyOf(h)
		}
		var fixed model.Claims
		if m := store.Memberships.Get(tx, h.HostId); m != nil {
			fixed = m.Fixed
		}
		lifecycle.Claim(&row, fixed, model.Claims{Zone: h.Zone, Storage: h.Storage, VCPUs: int(h.Vcpus), MemoryMiB: int(h.MemoryMib)}, tx.Now())
		row.Underlay, _ = netip.ParseAddr(h.Underlay)
		row.TunnelPort, row.Addresses = int(h.TunnelPort), addresses(h.Addresses)
		if old != nil && reflect.DeepEqual(row, *old) {
			return nil // it was here a moment ago, with another leader
		}
		return store.Hosts.Put(tx, &row)
	})
}

func (s *Server) enter(ses *session) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.sessions == nil {
		s.sessions, s.seen, s.tunnels = map[string]*session{}, map[string]time.Time{}, map[string]chan *Tunnel{}
	}
	if old := s.sessions[ses.host]; old != nil { // its connection may be dead and not show it
		close(old.replaced)
	}
	s.sessions[ses.host] = ses
	s.seen[ses.host] = time.Now()
	s.Log.Info("host connected", "host_id", ses.host)
}

// current reports whether the host has no newer session.
func (s *Server) current(ses *session) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.sessions[ses.host] == ses
}

func (s *Server) leave(ses *session) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.sessions[ses.host] == ses {
		delete(s.sessions, ses.host)
	}
	s.Log.Info("host disconnected", "host_id", ses.host)
}

// send brings the host's assignments up to date, again whenever a change concerns it.
func (s *Server) send(ctx context.Context, stream agentpb.Control_SessionServer, ses *session) error {
	var known *agentpb.Servers
	schema := s.DB.Stale().Schema()
	all, done := s.follow()
	defer done()
	if !s.DB.Stale().Knows(2) { // the program before this one may come back to the host
		ses.form = whole
	}
	host := all.enter(ses.host, ses.form)
	defer all.leave(host)
	var gathered <-chan time.Time // when what others did has waited long enough
	var last time.Time            // that an update was sent
	for {
		if s.DB.Stale().Schema() > schema { // what it said that could not be written can be now
			return status.Error(codes.Unavailable, "all servers have been upgraded; reconnect and send a full report")
		}
		if removed(s.DB.Stale(), ses.host) {
			return status.Error(codes.PermissionDenied, errRemoved.Error())
		}
		update, from, err := all.next(host)
		if err != nil {
			return status.Error(codes.Unavailable, err.Error())
		}
		if update != nil {
			update.History = s.history(from)
			ses.note(update, time.Now())
			if err := sendUpdate(stream, update, ses.parts); err != nil {
				return err
			}
			last = time.Now()
		}
		if now := s.servers(s.DB.Stale()); len(now.Servers) > 0 && now != known && !proto.Equal(now, known) {
			known = now
			if err := stream.Send(&agentpb.ToAgent{Kind: &agentpb.ToAgent_Servers{Servers: now}}); err != nil {
				return err
			}
		}
		for looks := false; !looks; {
			select {
			case <-host.wake:
				looks = true
			case <-host.soon:
				if gathered == nil {
					gathered = time.After(gather - time.Since(last))
				}
			case <-gathered:
				gathered, looks = nil, true
			case msg := <-ses.out:
				if err := stream.Send(msg); err != nil {
					return err
				}
			case <-ctx.Done():
				return nil
			}
		}
	}
}

// gather is how long a host waits, after an update, for the next one that has only what others
// did: of many launches in a VPC all its hosts hear together.
const gather = 50 * time.Millisecond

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
		s.seen[ses.host] = time.Now()
		s.mu.Unlock()
		switch k := msg.Kind.(type) {
		case *agentpb.FromAgent_Report:
			if err := s.report(ctx, ses, k.Report); err != nil {
				// The agent tells it all again when it is back.
				return status.Errorf(codes.Unavailable, "report: %v", err)
			}
		case *agentpb.FromAgent_Reply:
			ses.answer(k.Reply)
		case *agentpb.FromAgent_Heartbeat:
			if k.Heartbeat.Number != 0 {
				s.askLease(ses, k.Heartbeat.Number)
			}
			if err := errors.Join(s.strays(ctx, ses, nil), s.reportDevices(ctx, ses, nil)); err != nil {
				return status.Errorf(codes.Unavailable, "report: %v", err)
			}
		default:
			return status.Errorf(codes.InvalidArgument, "unexpected %T", k)
		}
	}
}

// note remembers when boots that are new to the host were there, committed.
func (s *session) note(u *agentpb.Update, now time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, item := range u.Put {
		if b := item.GetBoot(); b != nil && !u.Complete && b.Want == agentpb.Boot_WANT_RUNNING {
			if id := model.BootID(b.InstanceId, b.Epoch); s.sent[id].IsZero() {
				s.sent[id] = now
			}
		}
	}
}

// committed returns when a boot was first seen committed, until it runs or is over.
func (s *session) committed(r lifecycle.BootReport) (time.Time, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	id := model.BootID(r.Instance, r.Epoch)
	at, ok := s.sent[id]
	if r.Phase >= model.PhaseRunning {
		delete(s.sent, id)
	}
	return at, ok
}

// Watch marks hosts up and down as their leases run, until ctx ends. A host gets a full
// lease from the moment this server began to watch.
func (s *Server) Watch(ctx context.Context) {
	begun := s.watch()
	defer s.unwatch()
	tick := time.NewTicker(max(s.Lease/10, 10*time.Millisecond))
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
		for h := range store.Hosts.List(s.DB.Stale()) {
			s.mu.Lock()
			last := s.seen[h.ID]
			s.mu.Unlock()
			if last.Before(begun) {
				last = begun
			}
			if up := time.Since(last) < s.Lease; up != h.Up {
				s.mark(ctx, h.ID, up)
			}
		}
	}
}

func (s *Server) mark(ctx context.Context, host string, up bool) {
	err := s.DB.Update(ctx, store.Meta{Action: "HostLease", Actor: s.Name}, func(tx *store.Tx) error {
		h := store.Hosts.Get(tx, host)
		if h == nil || h.Up == up {
			return nil
		}
		row := *h
		row.Up, row.UpChanged = up, tx.Now()
		return store.Hosts.Put(tx, &row)
	})
	if err != nil && ctx.Err() == nil {
		s.Log.Error("cannot write a host's lease", "host_id", host, "err", err)
	}
}
