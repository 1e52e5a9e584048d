package conformance

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"io"
	"log/slog"
	"net"
	"path/filepath"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// cluster is a set of servers with on-disk logs, and an API in front of the leader.
type cluster struct {
	dir     string
	streams []*consensus.Stream
	nodes   []*consensus.Node
	leader  *consensus.Node
	front   *server.Server
}

func newCluster(t *testing.T, servers int) *cluster {
	t.Helper()
	c := &cluster{dir: t.TempDir()}
	t.Cleanup(func() { c.stop(t) })
	for i := range servers {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		require.NoError(t, err)
		c.streams = append(c.streams, streamOf(l))
		c.open(t, i)
		if i == 0 {
			c.lead(t)
		} else if err := c.leader.AddServer(consensus.Server{ID: fmt.Sprint("s", i), Address: l.Addr().String(), Voter: true}); err != nil {
			t.Fatal(err)
		}
	}
	return c
}

func streamOf(l net.Listener) *consensus.Stream {
	return &consensus.Stream{Listener: l, DialPeer: func(address string, timeout time.Duration) (net.Conn, error) {
		return net.DialTimeout("tcp", address, timeout)
	}}
}

func (c *cluster) open(t *testing.T, i int) {
	t.Helper()
	n, err := consensus.Open(consensus.Config{
		ID: fmt.Sprint("s", i), Dir: filepath.Join(c.dir, fmt.Sprint(i)), Bootstrap: i == 0, Stream: c.streams[i], Logger: slog.New(slog.DiscardHandler),
		Heartbeat: 10 * time.Second, // so that a busy machine does not cause an election
		Fatal:     func(err error) { t.Errorf("server %d cannot go on: %v", i, err) },
	})
	require.NoError(t, err)
	c.nodes = append(c.nodes, n)
}

// lead waits until a leader is elected, and connects the API to it.
func (c *cluster) lead(t *testing.T) {
	t.Helper()
	testkit.Wait(t, 3*time.Minute, "a leader", func() bool {
		for _, n := range c.nodes {
			if n.Leader() {
				c.leader = n
				return true
			}
		}
		return false
	})
	var err error
	c.front, err = server.New(server.Config{Regions: []string{region}, Timeout: 10 * time.Minute, Log: slog.New(slog.DiscardHandler)}, c.leader, registry(), server.Signed(&auth.Verifier{Lookup: Subject{Account: account}.lookup}))
	require.NoError(t, err)
}

func (c *cluster) stop(t *testing.T) {
	for _, n := range c.nodes {
		if err := n.Close(); err != nil {
			t.Error(err)
		}
	}
	c.nodes = nil
}

// restart stops all servers and starts them again from their disks.
func (c *cluster) restart(t *testing.T) {
	t.Helper()
	c.stop(t)
	for i, s := range c.streams {
		l, err := net.Listen("tcp", s.Addr().String())
		require.NoError(t, err)
		c.streams[i] = streamOf(l)
		c.open(t, i)
	}
	c.lead(t)
}

// digests returns a hash of each server's state. It omits the version, which a new leader changes.
func (c *cluster) digests(t *testing.T) (out [][sha256.Size]byte) {
	t.Helper()
	v, err := c.leader.Read(t.Context())
	require.NoError(t, err)
	for _, n := range c.nodes {
		testkit.Wait(t, 3*time.Minute, "all servers to have it all", func() bool { return n.Stale().Version().Rev >= v.Version().Rev })
		r, w := io.Pipe()
		go func() {
			_, err := n.WriteState(w)
			w.CloseWithError(err)
		}()
		var frame [8]byte // the first frame has the version, and begins with its length
		if _, err := io.ReadFull(r, frame[:]); err != nil {
			t.Fatal(err)
		}
		if _, err := io.CopyN(io.Discard, r, int64(binary.LittleEndian.Uint32(frame[:]))); err != nil {
			t.Fatal(err)
		}
		h := sha256.New()
		if _, err := io.Copy(h, r); err != nil {
			t.Fatal(err)
		}
		out = append(out, [sha256.Size]byte(h.Sum(nil)))
	}
	return out
}
