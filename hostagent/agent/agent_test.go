package agent

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/hypervisor/sim"
	"github.com/micacloud/mica/hostagent/storage/simdisk"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

const instance = "i-0123456789abcdef0"

func bootItem(epoch int64, want agentpb.Boot_Want) *agentpb.Item {
	return &agentpb.Item{Key: "boot/" + instance, Value: &agentpb.Item_Boot{Boot: &agentpb.Boot{
		InstanceId: instance, Epoch: epoch, Want: want, Vcpus: 1, MemoryMib: 128, RootVolume: "vol-1",
		Interfaces: []*agentpb.Interface{{Id: "eni-0123456789abcdef0", Mac: "02:00:00:00:00:01", VpcId: "vpc-1", SubnetId: "subnet-1", PrivateIp: "10.0.0.5"}},
		Metadata:   &agentpb.Metadata{},
	}}}
}

func volumeItem(deleted bool) *agentpb.Item {
	return &agentpb.Item{Key: "volume/vol-1", Value: &agentpb.Item_Volume{Volume: &agentpb.Volume{Id: "vol-1", SizeGib: 1, InstanceId: instance, Deleted: deleted}}}
}

// servers is a fake control plane. It sends a test's assignments, and records the agent's reports.
type servers struct {
	agentpb.UnimplementedControlServer
	mu       sync.Mutex
	stream   agentpb.Control_SessionServer
	sessions int
	boots    map[int64]*agentpb.BootStatus // by epoch, the newest
	volumes  map[string]agentpb.VolumeStatus_State
	replies  []*agentpb.Reply
	kept     *agentpb.KeptGuests
}

func (s *servers) Session(stream agentpb.Control_SessionServer) error {
	if _, err := stream.Recv(); err != nil {
		return err
	}
	if err := stream.Send(&agentpb.ToAgent{Kind: &agentpb.ToAgent_Welcome{Welcome: &agentpb.Welcome{HeartbeatMs: 50}}}); err != nil {
		return err
	}
	s.mu.Lock()
	s.stream, s.sessions = stream, s.sessions+1
	s.mu.Unlock()
	for {
		m, err := stream.Recv()
		if err != nil {
			return err
		}
		s.mu.Lock()
		for _, b := range m.GetReport().GetBoots() {
			s.boots[b.Epoch] = b
		}
		for _, v := range m.GetReport().GetVolumes() {
			s.volumes[v.Id] = v.State
		}
		if k := m.GetReport().GetKept(); k != nil {
			s.kept = k
		}
		if r := m.GetReply(); r != nil {
			s.replies = append(s.replies, r)
		}
		s.mu.Unlock()
	}
}

func (s *servers) send(t *testing.T, seq uint64, complete bool, del []string, items ...*agentpb.Item) {
	t.Helper()
	testkit.Wait(t, 5*time.Second, "a session", func() bool {
		s.mu.Lock()
		defer s.mu.Unlock()
		return s.stream != nil
	})
	s.mu.Lock()
	defer s.mu.Unlock()
	require.NoError(t, s.stream.Send(&agentpb.ToAgent{Kind: &agentpb.ToAgent_Update{Update: &agentpb.Update{Complete: complete, Seq: seq, Put: items, Del: del}}}))
}

// forget drops the recorded reports.
func (s *servers) forget() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.stream, s.boots, s.kept = nil, map[int64]*agentpb.BootStatus{}, nil
}

func (s *servers) command(t *testing.T, c *agentpb.Command) {
	t.Helper()
	s.mu.Lock()
	defer s.mu.Unlock()
	require.NoError(t, s.stream.Send(&agentpb.ToAgent{Kind: &agentpb.ToAgent_Command{Command: c}}))
}

func (s *servers) waitPhase(t *testing.T, epoch int64, phase int32) {
	t.Helper()
	testkit.Wait(t, 10*time.Second, "the boot's phase", func() bool {
		s.mu.Lock()
		defer s.mu.Unlock()
		return s.boots[epoch].GetPhase() == phase
	})
}

// world is a simulated host with its agent, which can be stopped and started.
type world struct {
	t       *testing.T
	dir     string
	servers *servers
	disk    *simdisk.Disk
	hyper   *sim.Hypervisor
	socket  string
	stop    func()
	prepare func(*Agent) // if set, changes each agent before it runs
}

func newWorld(t *testing.T) *world {
	t.Helper()
	dir := t.TempDir()
	disk, err := simdisk.OpenHost(dir)
	require.NoError(t, err)
	h, err := sim.New(sim.Options{Disk: disk})
	require.NoError(t, err)
	w := &world{t: t, dir: dir, disk: disk, hyper: h, servers: &servers{boots: map[int64]*agentpb.BootStatus{}, volumes: map[string]agentpb.VolumeStatus_State{}}, socket: filepath.Join(dir, "s")}
	l, err := net.Listen("unix", w.socket)
	require.NoError(t, err)
	g := grpc.NewServer()
	agentpb.RegisterControlServer(g, w.servers)
	go g.Serve(l)
	t.Cleanup(g.Stop)
	w.start()
	t.Cleanup(func() { w.stop() })
	return w
}

// volumes are those that are on the simulated host's disk.
func (w *world) volumes(t *testing.T) []string {
	t.Helper()
	disk, err := simdisk.Open(filepath.Join(w.dir, "disk"))
	require.NoError(t, err)
	return disk.Names(simdisk.Volumes)
}

func (w *world) start() {
	w.t.Helper()
	a, err := New(Config{
		HostID: "host-0123456789abcdef0", Name: "h", Zone: "z", Region: "r", VCPUs: 4, MemoryMiB: 1024, DataDir: w.dir, RunDir: w.dir, Prefix: "t", SimDisk: w.disk,
		HypervisorName: "sim", Hypervisor: w.hyper, Accel: "sim", Log: slog.New(slog.DiscardHandler),
		Dial: func(string) (*grpc.ClientConn, error) {
			return grpc.NewClient("unix:"+w.socket, grpc.WithTransportCredentials(insecure.NewCredentials()))
		},
	})
	require.NoError(w.t, err)
	if w.prepare != nil {
		w.prepare(a)
	}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() { defer close(done); a.Run(ctx) }()
	w.stop = func() { cancel(); <-done }
}

// TestAgentFollowsItsAssignments checks that a boot runs, ends and is released, that its volume is deleted only
// afterwards, and that a restarted agent resumes from its saved state.
func TestAgentFollowsItsAssignments(t *testing.T) {
	w := newWorld(t)
	w.servers.send(t, 1, true, nil, bootItem(1, agentpb.Boot_WANT_RUNNING), volumeItem(false))
	w.servers.waitPhase(t, 1, boot.PhaseRunning)

	w.stop()
	w.servers.mu.Lock()
	w.servers.stream, w.servers.boots = nil, map[int64]*agentpb.BootStatus{}
	w.servers.mu.Unlock()
	w.start()
	// The servers have sent nothing yet, so the report comes from the agent's saved state.
	w.servers.waitPhase(t, 1, boot.PhaseRunning)
	if guests, err := w.hyper.Observe(t.Context(), ""); err != nil || len(guests) != 1 {
		t.Fatalf("guests after the restart: %v %v", guests, err)
	}
	if have := w.volumes(t); !slices.Equal(have, []string{"vol-1"}) {
		t.Fatalf("volumes after the restart: %v", have)
	}

	w.servers.send(t, 1, true, nil, bootItem(1, agentpb.Boot_WANT_DESTROYED), volumeItem(true))
	w.servers.waitPhase(t, 1, boot.PhaseReleased)
	testkit.Wait(t, 10*time.Second, "the volume to go", func() bool {
		left := w.volumes(t)
		w.servers.mu.Lock()
		defer w.servers.mu.Unlock()
		return len(left) == 0 && w.servers.volumes["vol-1"] == agentpb.VolumeStatus_DELETED
	})
	w.servers.send(t, 2, false, []string{"boot/" + instance, "volume/vol-1"})
	testkit.Wait(t, 10*time.Second, "the guest to be forgotten", func() bool {
		guests, err := w.hyper.Observe(t.Context(), "")
		return err == nil && len(guests) == 0
	})
}

// TestGapAsksForEverything: an agent that missed an update begins a new session.
func TestGapAsksForEverything(t *testing.T) {
	w := newWorld(t)
	w.servers.send(t, 1, true, nil)
	w.servers.send(t, 3, false, nil, bootItem(1, agentpb.Boot_WANT_RUNNING))
	testkit.Wait(t, 10*time.Second, "a second session", func() bool {
		w.servers.mu.Lock()
		defer w.servers.mu.Unlock()
		return w.servers.sessions == 2
	})
	if guests, _ := w.hyper.Observe(t.Context(), ""); len(guests) != 0 {
		t.Errorf("it acted on an update after a gap: %v", guests)
	}
}

// TestAnUnassignedGuestIsLeftAlone checks that only an explicit instruction stops a guest. Losing its assignment does
// not.
func TestAnUnassignedGuestIsLeftAlone(t *testing.T) {
	w := newWorld(t)
	w.servers.send(t, 1, true, nil, bootItem(1, agentpb.Boot_WANT_RUNNING), volumeItem(false))
	w.servers.waitPhase(t, 1, boot.PhaseRunning)
	w.servers.send(t, 2, false, []string{"boot/" + instance, "volume/vol-1"})
	w.servers.send(t, 3, false, nil, bootItem(1, agentpb.Boot_WANT_RUNNING), volumeItem(false))
	w.servers.waitPhase(t, 1, boot.PhaseRunning)
	guests, err := w.hyper.Observe(t.Context(), instance)
	if err != nil || len(guests) != 1 || guests[0].Epoch != 1 {
		t.Errorf("guests: %v %v", guests, err)
	}
}

// TestAHostThatCannotWriteRefuses checks that a boot whose assignment cannot be saved is reported as failed and never
// runs. A boot that was accepted earlier keeps running.
func TestAHostThatCannotWriteRefuses(t *testing.T) {
	w := newWorld(t)
	w.servers.send(t, 1, true, nil, bootItem(1, agentpb.Boot_WANT_RUNNING), volumeItem(false))
	w.servers.waitPhase(t, 1, boot.PhaseRunning)
	// An obstacle at the target of the rename makes every save fail, even as root.
	path := filepath.Join(w.dir, "agent", "assignments")
	require.NoError(t, errors.Join(os.Remove(path), os.MkdirAll(filepath.Join(path, "in the way"), 0o700)))
	other := bootItem(1, agentpb.Boot_WANT_RUNNING)
	other.Key, other.GetBoot().InstanceId, other.GetBoot().Epoch = "boot/i-00000000000000002", "i-00000000000000002", 7
	w.servers.send(t, 2, false, nil, other)
	w.servers.waitPhase(t, 7, boot.PhaseReleased)
	w.servers.mu.Lock()
	s := w.servers.boots[7]
	w.servers.mu.Unlock()
	if s.Cause != boot.CauseFailed || s.ReasonMessage == "" {
		t.Errorf("reported %v", s)
	}
	guests, err := w.hyper.Observe(t.Context(), "")
	if err != nil || len(guests) != 1 || guests[0].Instance != instance {
		t.Errorf("guests %v %v", guests, err)
	}
}
