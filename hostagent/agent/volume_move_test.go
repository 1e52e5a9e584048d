package agent

import (
	"context"
	"log/slog"
	"net"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor/sim"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

// pipes are a network of agents by their hosts' ids.
type pipes struct {
	host  string
	all   map[string]chan net.Conn // by host
	spoil func([]byte)             // corrupts data in transit between hosts
}

// Serve implements migrate.Peers. The tests have one caller.
func (p *pipes) Serve(ctx context.Context, accept func(host string, c net.Conn)) error {
	for {
		select {
		case c := <-p.all[p.host]:
			go accept("host-b", c)
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// Dial implements migrate.Peers.
func (p *pipes) Dial(_ context.Context, host, _ string) (net.Conn, error) {
	here, there := net.Pipe()
	p.all[host] <- there
	return spoiling{here, p}, nil
}

type spoiling struct {
	net.Conn
	p *pipes
}

func (s spoiling) Read(b []byte) (int, error) {
	n, err := s.Conn.Read(b)
	if s.p.spoil != nil {
		s.p.spoil(b[:n])
	}
	return n, err
}

// A volume's file moves intact to the host where it is attached, and only if its current host permits that destination.
// No guest can use it during the move, and a copy left by an earlier move is replaced.
func TestAVolumesFileGoesToAnotherHost(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img", "qemu-io")
	const id = "vol-0123456789abcdef0"
	all := map[string]chan net.Conn{"host-a": make(chan net.Conn, 4), "host-b": make(chan net.Conn, 4)}
	open := func(host string) (*Agent, *pipes) {
		dir := t.TempDir()
		store, err := imagestore.Open(dir)
		require.NoError(t, err)
		t.Cleanup(func() { _ = store.Close() })
		h, err := sim.New(sim.Options{})
		require.NoError(t, err)
		p := &pipes{host: host, all: all}
		a, err := New(Config{HostID: host, DataDir: dir, RunDir: t.TempDir(), Images: store, Hypervisor: h, Peers: p, PeerAddress: "here:1", Log: slog.New(slog.DiscardHandler)})
		require.NoError(t, err)
		a.fetches.setUp(t.Context())
		return a, p
	}
	a, _ := open("host-a")
	b, wire := open("host-b")
	go func() { _ = a.mover.Serve(t.Context()) }()
	seq := uint64(0)
	assign := func(to *Agent, v *agentpb.Volume) {
		t.Helper()
		seq++
		v.Id, v.SizeGib = id, 1
		if _, err := to.assignments.Apply(&agentpb.Update{Complete: true, Seq: seq, Put: []*agentpb.Item{{Key: "volume/" + id, Value: &agentpb.Item_Volume{Volume: v}}}}); err != nil {
			t.Fatal(err)
		}
	}
	io := func(of *Agent, command string) string {
		t.Helper()
		have, err := of.cfg.Images.Volume(id)
		require.NoError(t, err)
		out, err := exec.Command("qemu-io", "-f", "qcow2", "-c", command, have.Path).CombinedOutput()
		if err != nil {
			t.Fatalf("%v: %s", err, out)
		}
		return string(out)
	}
	status := func() *agentpb.VolumeStatus {
		b.reports.mu.Lock()
		defer b.reports.mu.Unlock()
		return b.reports.volumes["volume/"+id]
	}
	comes := func(move int64) {
		t.Helper()
		assign(b, &agentpb.Volume{Exists: true, From: &agentpb.VolumeFrom{Host: "host-a", Address: "there", Move: move}})
	}

	assign(a, &agentpb.Volume{})
	if _, err := a.executor.Volumes.Volume(t.Context(), id); err != nil {
		t.Fatal(err)
	}
	io(a, "write -P 7 1M 1M")
	comes(1)
	if _, err := b.reconcileVolume(t.Context(), id); err == nil || !strings.Contains(err.Error(), "not being moved to host") {
		t.Errorf("a volume that is not to go: %v", err)
	}
	assign(a, &agentpb.Volume{Exists: true, To: "host-b"})
	if _, err := a.executor.Volumes.Volume(t.Context(), id); err == nil {
		t.Error("a guest got a volume that goes away")
	}
	wire.spoil = func(b []byte) {
		if len(b) > 1<<10 {
			b[len(b)/2] ^= 1
		}
	}
	if _, err := b.reconcileVolume(t.Context(), id); err == nil || status().Arrived != 0 {
		t.Errorf("a file that was changed on its way: %v, %v", err, status())
	}
	wire.spoil = nil
	for move := int64(1); move <= 2; move++ {
		comes(move)
		testkit.Wait(t, time.Minute, "the volume to arrive", func() bool {
			if _, err := b.reconcileVolume(t.Context(), id); err != nil {
				t.Fatal(err)
			}
			return status().GetArrived() == move
		})
		if out := io(b, "read -P 7 1M 1M"); strings.Contains(out, "failed") {
			t.Errorf("move %d: %s", move, out)
		}
		if _, err := b.executor.Volumes.Volume(t.Context(), id); err == nil {
			t.Error("a guest got a volume that the servers have not given to its host")
		}
		io(b, "write -P 9 1M 1M") // stale, once it has moved back and comes again
	}
	assign(b, &agentpb.Volume{Exists: true})
	disk, err := b.executor.Volumes.Volume(t.Context(), id)
	require.NoError(t, err)
	assign(b, &agentpb.Volume{Deleted: true})
	if _, err := b.reconcileVolume(t.Context(), id); err != nil {
		t.Fatal(err)
	}
	if left, err := os.ReadDir(strings.TrimSuffix(disk.Path, "/"+id+".qcow2")); err != nil || len(left) != 0 {
		t.Errorf("left of a deleted volume: %v, %v", left, err)
	}
}
