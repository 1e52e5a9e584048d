package consensus

import (
	"cmp"
	"context"
	"log/slog"
	"net"
	"os"
	"time"

	"github.com/hashicorp/raft"

	"github.com/micacloud/mica/controlplane/state/clock"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Config configures a Node. Zero values are replaced by defaults.
type Config struct {
	// ID names this server among the voters; it never changes. Required.
	ID string
	// Dir is the folder of the log, the snapshots and the lock. Required without a Storage.
	Dir string
	// Storage is used instead of files in Dir, for simulations.
	Storage *Storage
	// Clock provides the time of updates. The default uses only time.Now.
	Clock *clock.Clock
	// Bootstrap starts a new cluster with only this server if Dir has no state yet. Without Bootstrap, the server waits
	// to be added to a cluster.
	Bootstrap bool
	// Stream connects this server to the others. If it is nil, the cluster can have only this server.
	Stream *Stream
	// Resolve returns the current address of a server, which may have moved. If Resolve is nil or does not know the
	// server, the address in Raft's configuration is used.
	Resolve func(id string) (address string, ok bool)
	// Keys seal the secrets of the state; nil leaves them readable.
	Keys store.Keys
	// Logger also receives Raft's messages. Default: slog.Default().
	Logger *slog.Logger
	// Fatal ends the program when this server cannot continue: a write to disk failed, or the log has an entry that
	// this release does not understand. It must not return. Default: exit 1.
	Fatal func(error)
	// AskLeader returns the leader's ReadIndex, over the network, for Reads on a follower.
	AskLeader func(ctx context.Context, leader Server) (rev int64, err error)

	// Heartbeat is how long a follower waits for the leader before it stands for
	// election. Default: one second.
	Heartbeat time.Duration
	// Depth is how many entries are in flight at once. Default: 4.
	Depth int
	// MaxSets and MaxBytes bound one entry. Default: 512 updates, 1 MiB.
	MaxSets, MaxBytes int
	// Verdict is how long callers wait for the outcome of their updates after leadership is lost. They then get
	// store.ErrUnknownOutcome. The next election decides the outcome, and takes a few seconds on a busy machine.
	// Default: 10 seconds.
	Verdict time.Duration
	// SnapshotEvery is the number of entries between snapshots. KeepEntries is the number of older entries that stay in
	// the log, for followers and for the audit trail. Default: 16,384 and 32,768.
	SnapshotEvery, KeepEntries uint64

	disk  *disk          // replaces the disk in Dir, for tests
	trans raft.Transport // replaces the transport over Stream, for tests
	tune  func(*raft.Config)
}

// Storage is a server's persistent data: its log, its vote and its snapshots.
type Storage struct {
	Logs   raft.LogStore
	Stable raft.StableStore
	Snaps  raft.SnapshotStore
}

// Server is a member of the cluster.
type Server struct {
	ID, Address string
	// Voter means that the server takes part in elections and counts toward the quorum for commits. A non-voter only
	// receives the log.
	Voter bool
}

// Stream connects servers; its connections must be authenticated both ways.
type Stream struct {
	net.Listener
	// DialPeer connects to another server's Listener.
	DialPeer func(address string, timeout time.Duration) (net.Conn, error)
}

// Dial implements raft.StreamLayer.
func (s *Stream) Dial(to raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	return s.DialPeer(string(to), timeout)
}

func (c Config) withDefaults() Config {
	c.Logger = cmp.Or(c.Logger, slog.Default())
	c.Heartbeat = cmp.Or(c.Heartbeat, time.Second)
	c.Depth = cmp.Or(c.Depth, 4)
	c.MaxSets = cmp.Or(c.MaxSets, 512)
	c.MaxBytes = cmp.Or(c.MaxBytes, 1<<20)
	c.Verdict = cmp.Or(c.Verdict, 10*time.Second)
	c.SnapshotEvery = cmp.Or(c.SnapshotEvery, 1<<14)
	c.KeepEntries = cmp.Or(c.KeepEntries, 1<<15)
	if c.Clock == nil {
		c.Clock = clock.New(clock.Machine{})
	}
	if c.Storage != nil {
		c.disk = &disk{logs: c.Storage.Logs, stable: c.Storage.Stable, snaps: c.Storage.Snaps, close: func() error { return nil }}
	}
	if c.Fatal == nil {
		c.Fatal = func(error) { os.Exit(1) }
	}
	return c
}

// lease is how long a leader goes on without hearing from a quorum. Raft allows no shorter heartbeat timeout.
func (c Config) lease() time.Duration { return c.Heartbeat / 2 }

// raftConfig is Raft's own configuration.
func (c Config) raftConfig() *raft.Config {
	rc := raft.DefaultConfig()
	rc.LocalID = raft.ServerID(c.ID)
	rc.Logger = newRaftLogger(c.Logger)
	rc.HeartbeatTimeout, rc.ElectionTimeout = c.Heartbeat, c.Heartbeat
	rc.LeaderLeaseTimeout = c.lease()
	rc.CommitTimeout = min(rc.CommitTimeout, c.Heartbeat/10)
	rc.SnapshotThreshold, rc.TrailingLogs = c.SnapshotEvery, c.KeepEntries
	rc.BatchApplyCh = true // otherwise submitting an entry to Raft waits for the disk
	rc.MaxAppendEntries = 64
	rc.NoLegacyTelemetry = true
	if c.tune != nil {
		c.tune(rc)
	}
	return rc
}
