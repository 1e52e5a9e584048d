package consensus_test

import (
	"fmt"
	"log/slog"
	"net"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/consensus/simdisk"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/simnet"
)

// trio is the servers s0 to s2 in simulated time, with the default timeouts. s0 leads.
type trio struct {
	*simnet.Network
	nodes []*consensus.Node
	// rejects makes every new connection to s0 fail as a firewall's REJECT does.
	rejects atomic.Bool
	fsync   atomic.Int64 // a time.Duration
}

func withTrio(t *testing.T, test func(*testing.T, *trio)) {
	synctest.Test(t, func(t *testing.T) {
		c := &trio{Network: simnet.New(1)}
		defer func() {
			c.Close()
			for _, n := range c.nodes {
				n.Close()
			}
			c.Close() // Raft has connected again meanwhile
			time.Sleep(time.Minute)
		}()

		for i := range 3 {
			name := fmt.Sprint("s", i)
			c.nodes = append(c.nodes, c.open(t, name))
			require.NoError(t, c.nodes[0].AwaitLeader(t.Context()))
			require.NoError(t, c.nodes[0].AddServer(consensus.Server{ID: name, Address: name + ":raft", Voter: true}))
		}
		time.Sleep(3 * time.Second)
		test(t, c)
	})
}

func (c *trio) open(t *testing.T, name string) *consensus.Node {
	l, err := c.Listen(name + ":raft")
	require.NoError(t, err)
	dial := func(address string, limit time.Duration) (net.Conn, error) {
		if address == "s0:raft" && c.rejects.Load() {
			return nil, syscall.ECONNREFUSED
		}
		return stream{l, c.Network, name}.Dial(raft.ServerAddress(address), limit)
	}

	disk := &simdisk.Disk{Delay: func() time.Duration { return time.Duration(c.fsync.Load()) }}
	n, err := consensus.Open(consensus.Config{
		ID: name, Bootstrap: name == "s0", Storage: disk.Open(), Stream: &consensus.Stream{Listener: l, DialPeer: dial},
		Logger: slog.New(slog.DiscardHandler), Fatal: func(err error) { t.Error(err) },
	})
	require.NoError(t, err)
	return n
}

// commit adds an entry to the log, as every read does.
func (c *trio) commit(t *testing.T) {
	_, err := c.nodes[0].Read(t.Context())
	require.NoError(t, err)
}

func (c *trio) silenceLeader() {
	c.Cut("s0", "s1")
	c.Cut("s0", "s2")
}

func TestADeadLeaderIsReplacedBeforeTheTimeout(t *testing.T) {
	for lagging, successor := range map[string]int{"nobody": 1, "s1": 2, "s2": 1} {
		withTrio(t, func(t *testing.T, c *trio) {
			c.Cut("s0", lagging)
			c.commit(t)
			time.Sleep(10 * time.Millisecond)
			c.silenceLeader()
			c.rejects.Store(true)

			time.Sleep(900 * time.Millisecond)
			if !c.nodes[successor].Leader() {
				t.Errorf("%s lags, and s%d does not lead: %+v", lagging, successor, c.nodes[successor].Status())
			}
		})
	}
}

func TestASilentLeaderGetsTheWholeTimeout(t *testing.T) {
	withTrio(t, func(t *testing.T, c *trio) {
		c.commit(t)
		c.silenceLeader()
		time.Sleep(890 * time.Millisecond)
		for _, n := range c.nodes[1:] {
			if s := n.Status(); s.Leader.ID != "s0" {
				t.Errorf("%s has given up on the leader: %+v", s.ID, s)
			}
		}
	})
}

func TestALivingLeaderKeepsItsTerm(t *testing.T) {
	for name, fault := range map[string]func(*trio){
		"slow disks": func(c *trio) { c.fsync.Store(int64(250 * time.Millisecond)) },
		"a firewall rejects a follower": func(c *trio) {
			c.Cut("s0", "s2")
			c.rejects.Store(true)
		},
	} {
		withTrio(t, func(t *testing.T, c *trio) {
			term := c.nodes[0].Status().Term
			fault(c)
			for range 20 {
				time.Sleep(3 * time.Second)
				c.commit(t)
			}
			for _, n := range c.nodes {
				if s := n.Status(); s.Term != term {
					t.Errorf("%s: %s went from term %d to %d", name, s.ID, term, s.Term)
				}
			}
		})
	}
}
