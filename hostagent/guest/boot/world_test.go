package boot

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/hypervisor/sim"
	"github.com/micacloud/mica/hostagent/storage/simdisk"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

const testInstance = "i-0123456789abcdef0"

// world is the host state that outlives the agent. It can crash the agent before or after any side effect, and checks
// that no boot runs twice.
type world struct {
	dropped   bool // the volume was dropped
	abandoned bool // the volume was dropped without ever being used
	dir       string
	hyp       *sim.Hypervisor
	now       time.Time
	taps      map[string]TapState
	exec      *Executor

	// crashIn counts down at each point around an effect, and ends the agent at 0.
	crashIn int
	crashed int
	// hookRestart, if set, is called after the agent was ended and restarted.
	hookRestart func()

	media map[string]string // the volume that was last put into each CD drive

	simulated bool // its records are a simulated host's

	run     int  // of the host
	down    bool // it is being shut down
	offline Offline

	volumeErr, imageErr, networkErr, firmwareErr error
	shapes                                       map[string]hypervisor.Shape
	diskErrs                                     map[string]error // by volume
	served                                       map[string]bool  // interfaces that the network was last applied with

	memory              string // the name of what is saved
	saveErr, restoreErr error

	ran     map[int64]bool // epochs whose guest was resumed
	highest int64          // the highest epoch that was started
	resumes int
	breach  error // a violated invariant
}

type crash struct{}

func newWorld(dir string) *world {
	w := &world{dir: dir, now: time.Unix(1e9, 0), taps: map[string]TapState{}, media: map[string]string{}, ran: map[int64]bool{}, crashIn: -1}
	w.hyp, _ = sim.New(sim.Options{Now: func() time.Time { return w.now }})
	w.restart()
	return w
}

// restart is a new agent process on the same host.
func (w *world) restart() {
	w.exec = &Executor{
		Hypervisor: watchedHyp{w.hyp, w}, Memories: memories{w}, Volumes: w, Network: w, DataDir: w.dir, RunDir: w.dir,
		Accel: hypervisor.TCG, Now: func() time.Time { return w.now }, Log: slog.New(slog.DiscardHandler),
		HostRun: func() string { return fmt.Sprint(w.run) }, ShuttingDown: func(context.Context) bool { return w.down },
		OfflineRestart: func(*agentpb.Boot) Offline { return w.offline },
	}
	// Only the agent crashes here, never the machine.
	w.exec.Records = &fileRecords{dir: filepath.Join(w.dir, "instances"), volatile: true, log: w.exec.Log}
	if w.simulated {
		disk, err := simdisk.Open(filepath.Join(w.dir, "disk"))
		if err != nil {
			panic(err)
		}
		w.exec.Records = SimulatedRecords(disk)
	}
}

// reboot is the host's: guests and taps are gone, and libvirt knows no causes.
func (w *world) reboot() {
	w.hyp.Crash(testInstance)
	w.hyp.ForgetEndReasons()
	clearTaps(w)
	w.run, w.down = w.run+1, false
	w.restart()
}

// effect calls f, with a crash point before and after it.
func (w *world) effect(f func() error) error {
	w.point()
	err := f()
	w.point()
	return err
}

func (w *world) point() {
	if w.crashIn == 0 {
		w.crashIn = -1
		panic(crash{})
	}
	if w.crashIn > 0 {
		w.crashIn--
	}
}

// step reconciles once, and restarts the agent when it ends on the way.
func (w *world) step(want *agentpb.Boot) (s *agentpb.BootStatus, next time.Duration, err error) {
	defer func() {
		switch r := recover(); r.(type) {
		case nil:
		case crash:
			w.crashed++
			w.restart()
			if w.hookRestart != nil {
				w.hookRestart()
			}
			next = AgainNow
		default:
			panic(r)
		}
	}()
	return w.exec.Reconcile(context.Background(), want, testInstance)
}

// settle reconciles until nothing is left to do. It advances time when the executor waits, and retries errors.
func (w *world) settle(want *agentpb.Boot) (*agentpb.BootStatus, error) {
	var last error
	for range 500 {
		s, next, err := w.step(want)
		if w.breach != nil {
			return s, w.breach
		}
		if err != nil {
			last = err
			w.now = w.now.Add(time.Second)
			continue
		}
		if next == 0 {
			return s, nil
		}
		if next > AgainNow {
			w.now = w.now.Add(next)
		}
	}
	return nil, fmt.Errorf("never settled; last error: %w", last)
}

func (w *world) guest() *hypervisor.Guest {
	g, err := w.hyp.Observe(context.Background(), testInstance)
	if err != nil || len(g) == 0 {
		return nil
	}
	return &g[0]
}

// cd returns the state of a volume as the CD in one of the guest's drives.
func (w *world) cd(drive, volume string) hypervisor.DeviceState {
	if g := w.guest(); g != nil && w.media[drive] == volume {
		return g.Disks[drive]
	}
	return hypervisor.Gone
}

// disk returns a volume's device state in the guest.
func (w *world) disk(volume string) hypervisor.DeviceState {
	if g := w.guest(); g != nil {
		return g.Disks[Serial(volume)]
	}
	return hypervisor.Gone
}

// leftovers returns an error if anything of the instance, except its directory, remains on the host.
func (w *world) leftovers() error {
	if g := w.guest(); g != nil {
		return fmt.Errorf("left: guest %+v", *g)
	}
	for id, t := range w.taps {
		if t != TapAbsent {
			return fmt.Errorf("left: tap of %s", id)
		}
	}
	return nil
}

func (w *world) Image(context.Context, string) error {
	return w.effect(func() error { return w.imageErr })
}

func (w *world) Volume(_ context.Context, volume string) (hypervisor.Disk, error) {
	// The simulated hypervisor checks that a Path exists, so the passphrase tells which volume a CD is.
	return hypervisor.Disk{Format: "qcow2", Passphrase: hypervisor.Passphrase(volume)}, w.effect(func() error { return errors.Join(w.volumeErr, w.diskErrs[volume]) })
}

func (w *world) Shape(volume string) hypervisor.Shape { return w.shapes[volume] }

func (w *world) UEFI(_ context.Context, b *agentpb.Boot) (*hypervisor.UEFI, error) {
	if !slices.Equal(b.Firmware, []string{"uefi"}) {
		w.violated("an assignment lost its firmware: %v", b)
	}
	return &hypervisor.UEFI{Code: "code", Variables: "variables"}, w.effect(func() error { return w.firmwareErr })
}

func (w *world) Drop(context.Context, string) error {
	return w.effect(func() error { w.dropped = true; return nil })
}

func (w *world) Abandon(string) error {
	return w.effect(func() error {
		if len(w.ran) > 0 {
			w.violated("the volume of a guest that ran was given up")
		}
		w.abandoned = true
		return nil
	})
}

func (w *world) Apply(_ context.Context, b *agentpb.Boot) error {
	return w.effect(func() error {
		if w.networkErr == nil {
			w.served = map[string]bool{}
			for _, i := range b.Interfaces {
				w.served[i.Id] = CarriesTraffic(i)
			}
		}
		return w.networkErr
	})
}

func (w *world) Tap(_ context.Context, n NIC) (TapState, error) { return w.taps[n.ID], nil }

func (w *world) CreateTap(_ context.Context, n NIC) error {
	return w.effect(func() error { w.taps[n.ID] = max(w.taps[n.ID], TapInHost); return nil })
}

func (w *world) AttachTap(_ context.Context, n NIC) error {
	return w.effect(func() error {
		if w.taps[n.ID] == TapAbsent {
			return errors.New("no such tap")
		}
		w.taps[n.ID] = TapAttached
		return nil
	})
}

func (w *world) RemoveTap(_ context.Context, n NIC) error {
	return w.effect(func() error {
		if g := w.guest(); g != nil && g.NICs[n.MAC] != hypervisor.Gone {
			w.violated("the tap of %s was removed while the guest has it open", n.ID)
		}
		w.taps[n.ID] = TapAbsent
		return nil
	})
}

// watchedHyp is a hypervisor that checks the executor's invariants.
type watchedHyp struct {
	*sim.Hypervisor
	w *world
}

func (h watchedHyp) Start(ctx context.Context, s hypervisor.Spec) error {
	return h.w.effect(func() error {
		g := h.w.guest()
		active := g != nil && g.State != hypervisor.Ended
		switch {
		case h.w.ran[s.Epoch] && !active:
			h.w.violated("epoch %d was started again after it had run", s.Epoch)
		case s.UEFI == nil:
			h.w.violated("epoch %d was started by a BIOS", s.Epoch)
		case s.Epoch < h.w.highest:
			h.w.violated("epoch %d was started after epoch %d", s.Epoch, h.w.highest)
		}
		for _, n := range s.NICs {
			if !active && h.w.taps["eni-"+n.Tap[3:]] != TapInHost {
				h.w.violated("started without tap %s in the host's namespace", n.Tap)
			}
		}
		for _, d := range s.Disks {
			if d.IsCD() && !active {
				h.w.media[d.Serial] = string(d.Passphrase)
			}
		}
		err := h.Hypervisor.Start(ctx, s)
		h.w.highest = max(h.w.highest, s.Epoch)
		return err
	})
}

func (h watchedHyp) Signal(ctx context.Context, id string, epoch int64, s hypervisor.Signal) error {
	return h.w.effect(func() error {
		err := h.Hypervisor.Signal(ctx, id, epoch, s)
		if s == hypervisor.Resume && err == nil {
			h.w.ran[epoch] = true
			h.w.resumes++
			if h.w.memory != "" {
				h.w.violated("a guest runs beside the saved memory %s", h.w.memory)
			}
			for nic, t := range h.w.taps {
				if t == TapInHost {
					h.w.violated("resumed while %s was not attached", nic)
				}
			}
		}
		return err
	})
}

func (h watchedHyp) Plug(ctx context.Context, id string, epoch int64, d hypervisor.Device, want hypervisor.DeviceState) error {
	if _, usb := d.(hypervisor.HostDevice); usb {
		return h.w.effect(func() error { return h.Hypervisor.Plug(ctx, id, epoch, d, want) })
	}
	return h.w.effect(func() error {
		n, nic := d.(hypervisor.NIC)
		if !nic {
			return h.plugDisk(ctx, id, epoch, d.(hypervisor.Disk), want)
		}
		have, tap := hypervisor.Gone, h.w.taps["eni-"+n.Tap[3:]]
		if g := h.w.guest(); g != nil {
			have = g.NICs[n.MAC]
		}
		switch {
		case have == hypervisor.Gone && want != hypervisor.Gone && tap != TapInHost:
			h.w.violated("%s was plugged while its tap was %v", n.Tap, tap)
		case have == hypervisor.Gone && want == hypervisor.Up, have == hypervisor.Down && want == hypervisor.Up && tap != TapAttached:
			h.w.violated("the guest saw a link of %s while its tap was %v", n.Tap, tap)
		}
		return h.Hypervisor.Plug(ctx, id, epoch, n, want)
	})
}

// plugDisk checks that a guest never gets a file that another guest may have open.
func (h watchedHyp) plugDisk(ctx context.Context, id string, epoch int64, d hypervisor.Disk, want hypervisor.DeviceState) error {
	if g := h.w.guest(); want == hypervisor.Up && d.Format == "" && (g == nil || g.Disks[d.Serial] == hypervisor.Gone) {
		h.w.violated("%s was plugged without its file", d.Serial)
	}
	if g := h.w.guest(); d.IsCD() && want == hypervisor.Up && g != nil && g.Disks[d.Serial] == hypervisor.Gone {
		h.w.media[d.Serial] = string(d.Passphrase)
	}
	return h.Hypervisor.Plug(ctx, id, epoch, d, want)
}

func (w *world) violated(format string, args ...any) {
	if w.breach == nil {
		w.breach = fmt.Errorf(format, args...)
	}
}

// rewired gives an assignment the interfaces of these numbers.
func rewired(b *agentpb.Boot, ids ...int) *agentpb.Boot {
	b.Interfaces = nil
	for _, n := range ids {
		b.Interfaces = append(b.Interfaces, &agentpb.Interface{Id: fmt.Sprintf("eni-%011d", n), VpcId: "vpc-1", Mac: fmt.Sprintf("02:00:00:00:00:%02x", n), Attachment: fmt.Sprintf("a%d", n)})
	}
	return b
}

func volumeID(n int) string { return fmt.Sprintf("vol-%017d", n) }

// disked gives an assignment the volumes of these numbers besides its root.
func disked(b *agentpb.Boot, numbers ...int) *agentpb.Boot {
	b.Disks = nil
	for _, n := range numbers {
		b.Disks = append(b.Disks, &agentpb.Disk{VolumeId: volumeID(n), Device: "/dev/sd" + string(rune('e'+n)), Attachment: fmt.Sprintf("d%d", n)})
	}
	return b
}

// detaching makes an assignment request the detachment of the interface at an index.
func detaching(b *agentpb.Boot, at int, how agentpb.Interface_Detach) *agentpb.Boot {
	b.Interfaces[at].Detach = how
	return b
}

// attachments formats the attachments in a status.
func attachments(s *agentpb.BootStatus) string {
	var out []string
	for _, a := range s.GetAttachments() {
		out = append(out, a.Id+" "+strings.ToLower(a.State.String()))
	}
	return strings.Join(out, ", ")
}

// falselyTold returns an error if a status misreports an attachment.
func (w *world) falselyTold(b *agentpb.Boot, s *agentpb.BootStatus) error {
	for _, a := range s.GetAttachments() {
		for _, i := range b.Interfaces {
			if i.Attachment != a.Id {
				continue
			}
			at := hypervisor.Gone
			if g := w.guest(); g != nil {
				at = g.NICs[i.Mac]
			}
			open := (at != hypervisor.Gone && w.served[i.Id]) || (w.taps[i.Id] != TapAbsent && at == hypervisor.Gone)
			if a.State == agentpb.AttachmentStatus_DETACHED && open {
				return fmt.Errorf("%s is reported as detached: the guest has it %v, its tap is %v, served %v", i.Id, at, w.taps[i.Id], w.served[i.Id])
			}
		}
		for _, d := range b.Disks {
			at := w.disk(d.VolumeId)
			if drive := cdDrives[d.Device]; drive != "" {
				at = w.cd(drive, d.VolumeId)
			}
			if d.Attachment == a.Id && (at == hypervisor.Up) != (a.State == agentpb.AttachmentStatus_ATTACHED) {
				return fmt.Errorf("%s is reported as %v: the guest has it %v", d.VolumeId, a.State, at)
			}
		}
	}
	return nil
}

// boot returns an assignment of the test's instance.
func boot(epoch int64, want agentpb.Boot_Want) *agentpb.Boot {
	return &agentpb.Boot{
		InstanceId: testInstance, Epoch: epoch, Want: want, Vcpus: 1, MemoryMib: 256, RootVolume: "vol-0123456789abcdef0", MaxInterfaces: 3,
		Firmware: []string{"uefi"},
		Interfaces: []*agentpb.Interface{
			{Id: "eni-00000000001", VpcId: "vpc-1", Mac: "02:00:00:00:00:01"},
			{Id: "eni-00000000002", VpcId: "vpc-1", Mac: "02:00:00:00:00:02"},
		},
	}
}

func tempDir(t require.T) (string, func()) {
	dir, err := os.MkdirTemp("", "mt-boot")
	require.NoError(t, err)
	return dir, func() { _ = os.RemoveAll(dir) }
}

func awayOrNot(away bool) error {
	if away {
		return hypervisor.ErrUnavailable
	}
	return nil
}

func clearTaps(w *world) {
	for id := range w.taps {
		w.taps[id] = TapAbsent
	}
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
