package boot

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/hostagent/host/hostdev"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/proto/agentpb"
)

// AgainNow is the delay that Reconcile returns when the next step can run at once.
const AgainNow = time.Nanosecond

// Executor starts, changes and stops the guests on a host, by running the steps that PlanBoot returns.
//
// A boot is one run of an instance, and its epoch is its number. The assignment (agentpb.Boot) is the state of the boot
// that the control plane wants. The Record is what this host has saved on disk about the boot.
//
// Set the exported fields before the first call, and do not change them afterwards. Different instances may be
// reconciled concurrently, but each by only one goroutine at a time.
type Executor struct {
	Hypervisor hypervisor.Hypervisor
	Volumes    Volumes  // provides the guests' disks
	Network    Network  // provides the guests' network devices on the host
	Guardian   Guardian // kills guests when the host loses the control plane, so that they can restart elsewhere; may be nil
	Mover      Mover    // performs live migrations; nil if this host does not support them
	Memories   Memories // saves and restores guest memory; nil for simulated guests
	// Devices lists the host's hardware that can be passed through to guests. It is nil if there is none.
	Devices hostdev.Source
	// Hint requests an early Reconcile of an instance. If it is nil, the instance is reconciled when its delay expires.
	Hint func(instance string)
	// Ready is called before a guest executes its first instruction. It returns ErrNotYet to delay the guest while
	// other work, such as a snapshot, needs the disks unmodified. It may be nil.
	Ready func(b *agentpb.Boot) error
	// Fence makes shared storage reject all further writes to a volume from its earlier users, such as a failed host.
	// It first calls leased, which returns an error unless this host is still permitted to run the guest, and does
	// nothing in that case. Fence may be nil.
	Fence func(ctx context.Context, volume string, leased func() error) error
	// Exclusive means that nothing but this executor changes the guests, and that they do not survive its crash. That
	// is true only on simulated hosts. To save time, the executor then runs a plan up to its first wait without
	// observing between steps, and saves the record once.
	Exclusive bool
	// Records stores the boot records. If it is nil, they are files below DataDir.
	Records Records
	DataDir string           // records and console logs are in DataDir/instances/<id>
	RunDir  string           // console sockets are in RunDir/consoles
	Accel   hypervisor.Accel // how guests' CPUs run: with KVM, or in software emulation
	VNC     bool             // whether guests get a graphical display, served by the VNC protocol on a Unix socket
	// TapName returns the name of the tap, the virtual network device on the host, for the interface with the ID eni.
	// The default is the function TapName.
	TapName func(eni string) string
	Limits  Limits           // timeouts and retry limits; zero fields get defaults
	Log     *slog.Logger     // the default is slog.Default
	Now     func() time.Time // the default is time.Now
	// HostRun returns an ID that changes whenever the host restarts. If it is nil, the function HostRun is used.
	HostRun func() string
	// ShuttingDown reports whether the host is shutting down. If it is nil, the operating system is asked.
	ShuttingDown func(context.Context) bool
	// ShutdownOrdered reports whether Mica has begun to shut the host down, which the operating system learns only at the end.
	// It may be nil.
	ShutdownOrdered func() bool
	// OfflineRestart decides whether the host, after it has rebooted, may restart a guest without asking the control
	// plane. If it is nil, only the control plane restarts guests.
	OfflineRestart func(*agentpb.Boot) Offline
	// KilledForMemory reports whether the kernel has killed a guest for lack of memory. It may be nil.
	KilledForMemory func(instance string, epoch int64) bool
	// Uptime returns the time since the host started. If it is nil, the guests' run times are not measured.
	Uptime func() time.Duration

	runTimes     runTimeSamples // recent measurements of how long each guest has run
	openVolumes  openVolumes    // which volumes each guest may have open
	deviceClaims deviceClaims   // the host hardware that is reserved for starting guests

	mu     sync.Mutex
	caches map[string]*bootCache // by instance ID
}

// bootCache is the in-memory state of one boot. Losing it in an agent restart only causes some steps to be repeated.
type bootCache struct {
	epoch                    int64
	imageReady, volumesReady bool // whether the image and the volumes are ready
	// network is a fingerprint (nicsKey) of the interfaces for which the host's network was last set up, or "".
	network string
	reboots int // how many of the reboots that the hypervisor reports are already counted in the record
	// pendingEvents are events for the boot's timeline that are written with the next save of the record. They are not
	// worth a write to disk themselves, because after a crash their steps are repeated and add them again.
	pendingEvents []TimelineEvent
	resumedAt     time.Time                         // when this process last resumed the guest
	stalled       bool                              // whether a disk error had paused the guest at the last observation
	paused        bool                              // whether the guest was paused at the last observation
	disks         map[string]hypervisor.DeviceState // the guest's disks at the last observation, by serial number
	shapes        map[string]hypervisor.Shape       // the size and I/O limits that were applied, by volume ID
	retryAt       map[string]time.Time              // when to retry each device whose last step failed
	fenced        map[string]bool                   // the volumes for which Executor.Fence has been called successfully
	memoryCopy    *memoryCopy                       // the save or restore of guest memory in progress, or nil
	migration     *migrationAttempt                 // this process's outgoing migration, or nil
}

// records returns e.Records, after setting it to the file-based default if it is nil.
func (e *Executor) records() Records {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.Records == nil {
		e.Records = &fileRecords{dir: filepath.Join(e.DataDir, "instances"), log: e.log()}
	}
	return e.Records
}

// Dir returns the directory of an instance's record and console.
func (e *Executor) Dir(instance string) string {
	return filepath.Join(e.DataDir, "instances", instance)
}

// ConsoleLog returns the path of an instance's console log.
func (e *Executor) ConsoleLog(instance string) string {
	return filepath.Join(e.Dir(instance), "console.log")
}

// ConsoleSocket returns the path of an instance's serial console.
func (e *Executor) ConsoleSocket(instance string) string {
	return filepath.Join(e.RunDir, "consoles", instance+".sock")
}

// Instances returns the IDs of the instances that have a directory or a guest on this host. The caller must reconcile
// these even if they are no longer assigned to the host, so that they are cleaned up.
func (e *Executor) Instances(ctx context.Context) ([]string, error) {
	here, err := e.records().Instances()
	if err != nil {
		return nil, err
	}

	known := map[string]bool{}
	for _, id := range here {
		known[id] = true
	}
	guests, err := e.Hypervisor.Observe(ctx, "")
	for _, g := range guests {
		known[g.Instance] = true
	}

	return slices.Sorted(maps.Keys(known)), err
}

// Reconcile observes an instance and runs the next step towards its assignment. want is nil for an instance that is no
// longer assigned to this host.
//
// It returns the boot's status and the delay until the next call. The delay is AgainNow if more steps can run at once, and
// 0 if no call is needed until something changes.
//
// The status is nil if there is nothing to report: the host does not know the instance, or has a newer epoch than the
// assignment. A status that is returned with an error should still be reported.
func (e *Executor) Reconcile(ctx context.Context, want *agentpb.Boot, instance string) (*agentpb.BootStatus, time.Duration, error) {
	if (want != nil && want.GetInstanceId() != instance) || !isSafePathElement(instance) {
		return nil, 0, fmt.Errorf("boot of %q: the assignment is for %q", instance, want.GetInstanceId())
	}

	// Update whether the Guardian may kill this guest. An error here is only logged. A full disk can keep the record
	// from being saved, and that must not keep the guest from stopping.
	waits, guardErr := e.syncGuard(want)
	status, again, err := e.nextStep(ctx, want, instance)
	if guardErr != nil {
		e.log().Warn("cannot mark or release a guest", "instance_id", instance, "boot", want.GetEpoch(), "err", guardErr)
	}

	if poll := e.Limits.withDefaults().Poll; (waits || guardErr != nil) && (again == 0 || again > poll) {
		again = poll
	}
	return status, again, err
}

// nextStep runs the first step of the plan. Its results are the same as Reconcile's.
func (e *Executor) nextStep(ctx context.Context, want *agentpb.Boot, instance string) (status *agentpb.BootStatus, again time.Duration, err error) {
	o, err := e.observe(ctx, want, instance)
	if err != nil {
		return statusOf(o, want), 0, fmt.Errorf("boot of %s: %w", instance, err)
	}

	steps := PlanBoot(want, o)
	if len(steps) == 0 {
		return statusOf(o, want), 0, nil
	}
	switch step := steps[0]; step.Op {
	case OpWait:
		return statusOf(o, want), max(step.After, AgainNow), nil
	case OpRefuse:
		e.log().Warn("assignment refused", "instance_id", instance, "boot", step.Epoch, "why", step.Why)
		return nil, 0, nil
	}

	before := statusOf(o, want) // reported after a failure, because a failed step may have changed the record without saving it
	t := &task{Executor: e, observed: &o, at: o.Now, want: want, instance: instance}
	defer func() { err = errors.Join(err, t.flush()) }()

	for n, step := range steps {
		if n > 0 && (!e.Exclusive || step.Op == OpWait || step.Op == OpRefuse) {
			break
		}
		over, err := t.runStep(ctx, step)
		switch {
		case err != nil && t.deferRetry(step, err):
			return before, AgainNow, nil
		case errors.Is(err, ErrNotYet):
			return before, o.Limits.Poll, nil
		case err != nil:
			return before, 0, fmt.Errorf("boot of %s: %s: %w", instance, step, err)
		}
		if over {
			break
		}
	}

	return statusOf(o, want), AgainNow, nil
}

// runStep runs one step. If the step fails permanently before the guest has run, runStep ends the boot and returns
// true, and the rest of the plan must be skipped.
func (t *task) runStep(ctx context.Context, step Step) (over bool, err error) {
	if log := t.log(); log.Enabled(ctx, slog.LevelDebug) {
		log.Debug("boot step", "instance_id", t.instance, "boot", step.Epoch, "step", step.String())
	}

	failpoint.Hit("boot.before." + string(step.Op))
	err = t.do(ctx, step)
	failpoint.Hit("boot.after." + string(step.Op))

	if failure, ok := errors.AsType[*Failure](err); ok && t.observed.Record != nil && !t.observed.Record.Resuming && t.observed.Record.Ended == nil {
		return true, t.recordEnd(Ending{Cause: CauseFailed, Code: failure.Code, Message: failure.Error()})
	}
	return false, err
}

// Runs reports whether, according to its saved record, the boot with the given number (epoch) has started running on
// this host and has not ended.
func (e *Executor) Runs(instance string, epoch int64) bool {
	r, err := e.load(instance)
	return err == nil && r != nil && r.Epoch == epoch && r.Resuming && r.Ended == nil
}

// RootVolume returns the root volume of an instance's last boot on this host, or "" if it is unknown.
func (e *Executor) RootVolume(instance string) string {
	if instance == "" {
		return ""
	}
	r, err := e.load(instance)
	if err != nil || r == nil {
		return ""
	}
	return r.Volume
}

// Stalled reports whether an instance's guest was paused by a full or failing disk when it was last observed.
func (e *Executor) Stalled(instance string) bool {
	l := e.cacheFor(instance, 0)
	e.mu.Lock()
	defer e.mu.Unlock()
	return l.stalled
}

// Paused reports whether an instance's guest was paused, for any reason, when it was last seen.
func (e *Executor) Paused(instance string) bool {
	e.mu.Lock()
	defer e.mu.Unlock()

	l := e.caches[instance]
	return l != nil && l.paused
}

// HasVolume reports whether a volume was plugged into an instance's guest when the guest was last observed.
func (e *Executor) HasVolume(instance, volume string) bool {
	l := e.cacheFor(instance, 0)
	e.mu.Lock()
	defer e.mu.Unlock()
	return l.disks[Serial(volume)] != hypervisor.Gone
}

// Plan returns the steps that Reconcile would run, for display.
func (e *Executor) Plan(ctx context.Context, want *agentpb.Boot, instance string) ([]Step, error) {
	o, err := e.observe(ctx, want, instance)
	if err != nil {
		return nil, fmt.Errorf("boot of %s: %w", instance, err)
	}
	return PlanBoot(want, o), nil
}

// observe collects the current state of an instance, which is the input of PlanBoot. It reads the saved record, the
// hypervisor, the network and the in-memory cache.
func (e *Executor) observe(ctx context.Context, want *agentpb.Boot, instance string) (Observed, error) {
	o := Observed{Now: e.now(), Limits: e.Limits.withDefaults(), TapName: e.TapName, Taps: map[string]TapState{}}
	var err error
	if o.Record, err = e.load(instance); err != nil {
		return o, err
	}

	guests, err := e.Hypervisor.Observe(ctx, instance)
	if err != nil {
		return o, err
	}
	if len(guests) > 0 {
		o.Guest = &guests[0]
	}

	if err := e.observeHost(ctx, &o, want); err != nil {
		return o, err
	}
	if r, g := o.Record, o.Guest; r != nil && r.Ended == nil && g != nil && g.Epoch == r.Epoch && g.State != hypervisor.Ended {
		e.sampleRunTime(r)
	}
	e.observeUSB(want, &o)

	// Look up the host-side network device (tap) of every interface that is in the assignment or still in the record.
	nics, taps := map[string]NIC{}, e.TapName
	if taps == nil {
		taps = TapName
	}
	if want != nil {
		for _, i := range want.GetInterfaces() {
			nics[i.GetId()] = nicOf(i, taps)
		}
	}
	if o.Record != nil && o.Record.Released.IsZero() {
		for _, n := range o.Record.NICs {
			nics[n.ID] = n
		}
	}
	for id, n := range nics {
		if o.Taps[id], err = e.Network.Tap(ctx, n); err != nil {
			return o, err
		}
	}

	// Add the state that is kept only in memory.
	l := e.cacheFor(instance, want.GetEpoch())
	if o.Record != nil && o.Record.Epoch == l.epoch {
		for _, m := range l.pendingEvents {
			o.Record.setEventOnce(m.Name, m.At, m.Detail)
		}
	}
	o.ImageReady, o.VolumeReady, o.LastResume = l.imageReady, l.volumesReady, l.resumedAt
	o.RetryAt = maps.Clone(l.retryAt)

	e.mu.Lock()
	l.stalled, l.disks = false, nil
	if o.Guest != nil {
		l.stalled, l.disks = o.Guest.Stalled, o.Guest.Disks
	}
	l.paused = o.Guest != nil && o.Guest.State == hypervisor.Paused
	e.mu.Unlock()

	// Find the disks whose size or I/O limits differ from those last applied.
	if o.Guest != nil && o.Guest.State == hypervisor.Running {
		o.NeedsShape = map[string]bool{}
		for _, a := range append(assignedDevices(want), assignedDevice{id: want.GetRootVolume(), key: Serial(want.GetRootVolume())}) {
			if o.Guest.Disks[a.key] == hypervisor.Up && e.Volumes.Shape(a.id) != l.shapes[a.id] {
				o.NeedsShape[a.id] = true
			}
		}
	}

	o.NetworkReady = l.network != "" && l.network == nicsKey(want)
	o.Migration, o.MigrationCancelled, o.MigrationError = l.migration.state()
	o.ExpectsIncoming = want != nil && e.Mover != nil && e.Mover.Expects(instance, want.GetEpoch())
	if r := o.Record; r != nil && r.Epoch == want.GetEpoch() { // images and volumes are files, so they survive an agent restart
		o.ImageReady, o.VolumeReady = o.ImageReady || r.hasEvent(StepImage), o.VolumeReady || r.hasEvent(StepVolume)
	}

	return o, errors.Join(e.countReboots(&o, l), e.noteWatchdog(o.Record, o.Guest), e.notePanic(o.Record, o.Guest))
}

// noteWatchdog adds the guest's latest watchdog reset to the record. A watchdog is a virtual timer that the guest must
// restart regularly. If the guest hangs, the timer expires and reboots it.
func (e *Executor) noteWatchdog(r *Record, g *hypervisor.Guest) error {
	if r == nil || g == nil || g.Epoch != r.Epoch || g.LastWatchdog.IsZero() {
		return nil
	}
	if slices.ContainsFunc(r.Timeline, func(m TimelineEvent) bool { return m.Name == StepWatchdog && m.At.Equal(g.LastWatchdog) }) {
		return nil
	}

	r.WatchdogResets++
	r.setEvent(StepWatchdog, g.LastWatchdog, fmt.Sprintf("the guest stopped responding (reset %d)", r.WatchdogResets))
	e.log().Warn("a watchdog has reset its guest", "instance_id", r.Instance, "boot", r.Epoch, "resets", r.WatchdogResets)
	return e.save(r)
}

// countReboots adds the guest's reboots since the last observation to the record.
func (e *Executor) countReboots(o *Observed, l *bootCache) error {
	r, g := o.Record, o.Guest
	if r == nil || g == nil || g.Epoch != r.Epoch || r.Ended != nil || g.Reboots <= l.reboots {
		return nil
	}

	r.Reboots += g.Reboots - l.reboots
	r.setEvent(StepReboot, g.LastReboot, fmt.Sprintf("%d times", r.Reboots))
	if err := e.save(r); err != nil {
		return err
	}
	l.reboots = g.Reboots
	return nil
}

// load returns an instance's record, or nil if it has none.
func (e *Executor) load(instance string) (*Record, error) { return e.records().Load(instance) }

// save replaces an instance's record.
func (e *Executor) save(r *Record) error {
	if err := e.records().Save(r); err != nil {
		e.openVolumes.invalidate()
		return err
	}
	e.openVolumes.update(r.Instance, r)
	return nil
}

// cacheFor returns the in-memory state of an instance's boot. It starts an empty cache if the existing one is for
// another epoch (boot number). Pass epoch 0 to get the existing cache whatever its epoch.
func (e *Executor) cacheFor(instance string, epoch int64) *bootCache {
	e.mu.Lock()
	defer e.mu.Unlock()
	l := e.caches[instance]
	if l == nil || (epoch != 0 && l.epoch != epoch) {
		l = &bootCache{epoch: epoch}
		if e.caches == nil {
			e.caches = map[string]*bootCache{}
		}
		e.caches[instance] = l
	}
	return l
}

// statusOf returns the status to report to the control plane. That is the saved record's status if the record is for
// the boot in want, or if want is nil. A boot that has no record yet is reported as PhaseAssigned. The result is nil if
// this host already knows a newer boot than want.
func statusOf(o Observed, want *agentpb.Boot) *agentpb.BootStatus {
	switch r := o.Record; {
	case r != nil && (want == nil || r.Epoch == want.GetEpoch()):
		s := r.status()
		s.Ready = o.ExpectsIncoming && r.Incoming != nil && r.Ended == nil
		s.Attachments = o.attachments(want)
		if o.Guest != nil && o.Guest.Epoch == r.Epoch {
			s.Machine = o.Guest.Machine
		}
		return s
	case want != nil && o.newestEpoch() <= want.GetEpoch():
		return &agentpb.BootStatus{InstanceId: want.GetInstanceId(), Epoch: want.GetEpoch(), Phase: PhaseAssigned}
	}
	return nil
}

// isSafePathElement reports whether an ID is safe to use as a single path element.
func isSafePathElement(id string) bool {
	return id != "" && id != "." && id != ".." && !strings.ContainsAny(id, "/\x00")
}

func (e *Executor) now() time.Time {
	if e.Now != nil {
		return e.Now()
	}
	return time.Now()
}

func (e *Executor) log() *slog.Logger {
	if e.Log != nil {
		return e.Log
	}
	return slog.Default()
}
