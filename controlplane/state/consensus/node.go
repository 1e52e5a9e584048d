package consensus

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"github.com/micacloud/mica/controlplane/state/store"
)

// Node is this server's replica of the state, and its member of the Raft cluster.
type Node struct {
	cfg     Config
	replica *store.Replica
	raft    *raft.Raft
	disk    *disk
	trans   raft.Transport
	begins  bool // this start created the log

	queue chan *call
	stop  chan struct{}
	wg    sync.WaitGroup
	once  sync.Once // for Close

	longest longest

	leads atomic.Bool           // this server has opened the current epoch
	dead  atomic.Pointer[error] // why this server cannot continue

	mu     sync.Mutex
	own    map[store.Version]*batch // batches sent by this server whose outcome is not known yet
	turned chan struct{}            // closed when leads changes; nil if nobody is waiting
	moved  chan struct{}            // closed when the known leader changes; nil if nobody is waiting
}

var _ store.DB = (*Node)(nil)

// Open starts a node from the state in Dir. It returns before there is a leader.
func Open(cfg Config) (*Node, error) {
	if cfg.ID == "" || (cfg.Dir == "" && cfg.disk == nil && cfg.Storage == nil) {
		return nil, errors.New("consensus: a server requires an ID and a directory")
	}
	cfg = cfg.withDefaults()
	n := &Node{cfg: cfg, replica: store.NewReplica(), queue: make(chan *call, 1024), stop: make(chan struct{}), own: map[store.Version]*batch{}}
	n.replica.UseClock(cfg.Clock)
	if cfg.Keys != nil {
		n.replica.SealWith(cfg.Keys)
	}
	rc := cfg.raftConfig()
	var err error
	if n.disk = cfg.disk; n.disk == nil {
		if n.disk, err = openDisk(cfg.Dir, rc.Logger, n.fail); err != nil {
			return nil, fmt.Errorf("consensus: %w", err)
		}
	}
	if err := n.startRaft(rc); err != nil {
		return nil, errors.Join(fmt.Errorf("consensus: %w", err), n.disk.close())
	}
	n.wg.Go(n.run)
	if cfg.Stream != nil {
		n.wg.Go(n.watchLeader)
	}
	if cfg.disk == nil { // the log is in Dir
		n.wg.Go(n.watchRoom)
	}
	return n, nil
}

func (n *Node) startRaft(rc *raft.Config) error {
	n.trans = n.cfg.trans
	switch {
	case n.trans != nil:
	case n.cfg.Stream != nil:
		n.trans = askingTwice{n.network(rc), n.cfg.Heartbeat / 3, n.stop}
	default:
		_, n.trans = raft.NewInmemTransport(raft.ServerAddress(n.cfg.ID))
	}
	chance := &oneChance{LogStore: n.disk.logs, StableStore: n.disk.stable, fatal: n.fail}
	if err := dropStaleLog(chance, n.disk.snaps); err != nil {
		return err
	}
	if n.cfg.Bootstrap {
		self := raft.Configuration{Servers: []raft.Server{{ID: rc.LocalID, Address: n.trans.LocalAddr()}}}
		err := raft.BootstrapCluster(rc, chance, chance, n.disk.snaps, n.trans, self)
		if err != nil && !errors.Is(err, raft.ErrCantBootstrap) { // ErrCantBootstrap means that the node already has state
			return err
		}
		n.begins = err == nil
	}
	// Raft checks its timer again only when the timeout gets shorter. A sole voter need not wait for a leader, so the
	// timeout is raised here and lowered again below.
	rc.HeartbeatTimeout += time.Millisecond
	rc.ElectionTimeout += time.Millisecond
	r, err := raft.NewRaft(rc, fsm{n}, chance, chance, n.disk.snaps, n.trans)
	if err != nil {
		return err
	}
	if err := n.dead.Load(); err != nil {
		return errors.Join(*err, r.Shutdown().Error())
	}
	n.raft = r
	r.RegisterObserver(raft.NewObserver(nil, false, n.observe))
	if n.soleVoter() {
		again := r.ReloadableConfig()
		again.HeartbeatTimeout -= time.Millisecond
		if err := r.ReloadConfig(again); err != nil {
			return errors.Join(err, r.Shutdown().Error())
		}
	}
	return nil
}

// fail stops this server permanently, and calls Config.Fatal to end the program.
func (n *Node) fail(err error) {
	if n.dead.CompareAndSwap(nil, &err) {
		n.cfg.Logger.Error("this server cannot continue", "error", err)
		n.cfg.Fatal(err)
	}
}

// Err returns the error that has stopped this server, or nil.
func (n *Node) Err() error {
	if err := n.dead.Load(); err != nil {
		return *err
	}
	return nil
}

// Close stops the node. Updates in progress fail with store.ErrUnknownOutcome, so stop their callers first.
func (n *Node) Close() error {
	var err error
	n.once.Do(func() {
		// This must come before Raft's shutdown, after which some of Raft's futures never return.
		close(n.stop)
		n.wg.Wait()
		err = n.raft.Shutdown().Error()
		if c, ok := n.trans.(raft.WithClose); ok {
			err = errors.Join(err, c.Close())
		}
		err = errors.Join(err, n.disk.close())
	})
	return err
}

// Leader reports whether this server serves updates.
func (n *Node) Leader() bool { return n.leads.Load() }

// LeaderChanged returns a channel that is closed when the result of Leader changes. Call it before Leader, or you may
// miss a change.
func (n *Node) LeaderChanged() <-chan struct{} {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.turned == nil {
		n.turned = make(chan struct{})
	}
	return n.turned
}

func (n *Node) setLeads(leads bool) {
	if n.leads.Swap(leads) == leads {
		return
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.turned != nil {
		close(n.turned)
		n.turned = nil
	}
}

// LeaderMoved returns a channel that is closed when the result of LeaderServer may have changed. Call it before
// LeaderServer, or you may miss a change.
func (n *Node) LeaderMoved() <-chan struct{} {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.moved == nil {
		n.moved = make(chan struct{})
	}
	return n.moved
}

// observe receives Raft's observations. It must not block.
func (n *Node) observe(o *raft.Observation) bool {
	if _, ok := o.Data.(raft.LeaderObservation); ok {
		n.mu.Lock()
		defer n.mu.Unlock()
		if n.moved != nil {
			close(n.moved)
			n.moved = nil
		}
	}
	return false // nothing is queued
}

// AwaitLeader waits until this server or another leads.
func (n *Node) AwaitLeader(ctx context.Context) error {
	for {
		moved, turned := n.LeaderMoved(), n.LeaderChanged()
		if leader := n.LeaderServer(); leader.ID != "" && (leader.ID != n.cfg.ID || n.Leader()) {
			return nil
		}
		select {
		case <-moved:
		case <-turned:
		case <-ctx.Done():
			return fmt.Errorf("no leader: %w", ctx.Err())
		case <-n.stop:
			return store.ErrNotLeader
		}
	}
}

// LeaderServer returns the leader that this server knows of. The ID is empty if it knows of no leader.
func (n *Node) LeaderServer() Server {
	addr, id := n.raft.LeaderWithID()
	return Server{ID: string(id), Address: n.address(string(id), string(addr)), Voter: true}
}

// address returns a server's current address. configured is its address in Raft's configuration.
func (n *Node) address(id, configured string) string {
	if n.cfg.Resolve != nil {
		if a, ok := n.cfg.Resolve(id); ok {
			return a
		}
	}
	return configured
}

func (n *Node) network(rc *raft.Config) inOrder {
	if n.cfg.Resolve == nil { // Raft logs every failed lookup
		return network(n.cfg.Stream, rc.Logger, nil)
	}
	return network(n.cfg.Stream, rc.Logger, resolver{n})
}

// network is Raft's transport over a stream; addresses may be nil.
func network(stream *Stream, logger hclog.Logger, addresses raft.ServerAddressProvider) inOrder {
	return inOrder{raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Stream: stream, MaxPool: 3, Timeout: 10 * time.Second, Logger: logger, ServerAddressProvider: addresses,
		// With more than one RPC in flight, Raft uses a pipeline. If a follower refuses pipelined entries, sending
		// requests and reading responses can deadlock. The follower then gets heartbeats but no more entries, and
		// Shutdown never returns.
		MaxRPCsInFlight: 1,
	})}
}

// inOrder disables the transport's fast path for heartbeats, so that Raft's main thread handles them like any other
// request. On the fast path, a slow write of an old leader's term could overwrite a newer term in which this server has
// since voted. The server would then accept entries from the old leader, which would report them as committed although
// the new leader never saw them.
type inOrder struct{ *raft.NetworkTransport }

// SetHeartbeatHandler implements raft.Transport.
func (inOrder) SetHeartbeatHandler(func(raft.RPC)) {}

// errUnplaced makes the transport use the configuration's address.
var errUnplaced = errors.New("not resolved")

// resolver tells Raft's transport where servers are.
type resolver struct{ *Node }

// ServerAddr implements raft.ServerAddressProvider.
func (r resolver) ServerAddr(id raft.ServerID) (raft.ServerAddress, error) {
	if r.cfg.Resolve != nil {
		if a, ok := r.cfg.Resolve(string(id)); ok {
			return raft.ServerAddress(a), nil
		}
	}
	return "", errUnplaced
}

// Status is this server's view of itself and the cluster.
type Status struct {
	ID      string
	State   string // Leader, Follower, Candidate or Shutdown
	Leader  Server
	Servers []Server // of the latest configuration, committed or not
	Term    uint64
	Last    uint64 // index of this server's newest entry
	Commit  uint64
	Applied uint64
	Version store.Version
	// Contact is when the leader was last heard; zero on the leader.
	Contact time.Time
	// Waiting is how many updates wait to be run.
	Waiting int
}

// Status returns what this server knows now.
func (n *Node) Status() Status {
	return Status{
		ID: n.cfg.ID, State: n.raft.State().String(), Leader: n.LeaderServer(), Servers: n.Servers(),
		Term: n.raft.CurrentTerm(), Last: n.raft.LastIndex(), Commit: n.raft.CommitIndex(), Applied: n.raft.AppliedIndex(),
		Version: n.replica.Version(), Contact: n.raft.LastContact(), Waiting: len(n.queue),
	}
}

// Servers returns the servers of the latest configuration, whether or not it is committed.
func (n *Node) Servers() []Server {
	var out []Server
	for _, s := range n.raft.GetConfiguration().Configuration().Servers {
		out = append(out, Server{ID: string(s.ID), Address: n.address(string(s.ID), string(s.Address)), Voter: s.Suffrage == raft.Voter})
	}
	return out
}

// soleVoter reports whether only this server can be elected. When another voter joins, the result becomes false before
// that voter learns that it has joined.
func (n *Node) soleVoter() bool {
	voters, self := 0, false
	for _, s := range n.raft.GetConfiguration().Configuration().Servers {
		if s.Suffrage == raft.Voter {
			voters, self = voters+1, self || s.ID == raft.ServerID(n.cfg.ID)
		}
	}
	return voters == 1 && self
}

// AddServer adds a server to the cluster as a voter or a non-voter, or updates an existing member. This server must be
// the leader.
func (n *Node) AddServer(s Server) error {
	add := n.raft.AddNonvoter
	if s.Voter {
		add = n.raft.AddVoter
	}
	return notLeader(add(raft.ServerID(s.ID), raft.ServerAddress(s.Address), 0, 10*time.Second).Error())
}

// RemoveServer takes a server out of the cluster. This server must lead.
func (n *Node) RemoveServer(id string) error {
	return notLeader(n.raft.RemoveServer(raft.ServerID(id), 0, 10*time.Second).Error())
}

func notLeader(err error) error {
	if errors.Is(err, raft.ErrNotLeader) || errors.Is(err, raft.ErrLeadershipTransferInProgress) {
		return errors.Join(store.ErrNotLeader, err)
	}
	return err
}

// TransferLeadership asks another server to lead, for a shutdown without a gap.
func (n *Node) TransferLeadership() error { return n.awaitTransfer(n.raft.LeadershipTransfer()) }

// TransferLeadershipTo transfers leadership to the given voter.
func (n *Node) TransferLeadershipTo(s Server) error {
	return n.awaitTransfer(n.raft.LeadershipTransferToServer(raft.ServerID(s.ID), raft.ServerAddress(s.Address)))
}

func (n *Node) awaitTransfer(f raft.Future) error {
	told := make(chan error, 1)
	go func() { told <- f.Error() }()
	select {
	case err := <-told:
		return err
	case <-n.stop: // Raft does not answer any more once it is shut down
		return store.ErrNotLeader
	}
}

// Snapshot writes a snapshot now.
func (n *Node) Snapshot() error {
	if err := n.raft.Snapshot().Error(); err != nil && !errors.Is(err, raft.ErrNothingNewToSnapshot) {
		return err
	}
	return nil
}
