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

// Again is Reconcile's answer when there is more to do at once.
const Again = time.Nanosecond

// Executor does the steps of PlanBoot. The exported fields are set before the first
// call and not changed. One instance is reconciled by one goroutine at a time;
// different ones side by side.
type Executor struct {
	Hypervisor hypervisor.Hypervisor
	Volumes    Volumes
	Network    Network
	Guardian   Guardian // nil: no guest here may be started elsewhere
	Mover      Mover    // nil: no guest moves from or to this host
	Memories   Memories // nil: guests are simulated, and have no memory to save
	// Devices is the hardware that guests can be given; nil: the host has none.
	Devices hostdev.Source
	// Hint has an instance reconciled soon; nil: it is when its wait is over.
	Hint func(instance string)
	// Ready is called before a guest's first instruction: ErrNotYet if somebody is still to see its
	// disks as they were before that. Nil: nobody is.
	Ready func(b *agentpb.Boot) error
	// Fence blocks a volume's earlier writers, unless leased fails. It may be nil.
	Fence func(ctx context.Context, volume string, leased func() error) error
	// Exclusive says that nobody else touches this host's guests, and that all of it ends at once: a plan
	// is done to its end without a look after each step, and the record saved once.
	Exclusive bool
	// Records are where the instances' are; nil: in files below DataDir.
	Records Records
	DataDir string // records and console logs are in instances/<id> below
	RunDir  string // console sockets are in consoles below
	Accel   hypervisor.Accel
	VNC     bool                    // give guests a display on a unix socket
	TapName func(eni string) string // names an interface's tap; nil: TapName
	Limits  Limits
	Log     *slog.Logger     // nil: slog.Default
	Now     func() time.Time // nil: time.Now
	// HostRun names the host's run, and GoingDown says whether it is about to end; nil: they
	// are looked up.
	HostRun   func() string
	GoingDown func(context.Context) bool
	// Offline decides about a guest that the host's restart has ended. If it is nil, only a server restarts guests.
	Offline func(*agentpb.Boot) Offline
	// Uptime is the time since the host started. If it is nil, run times are not measured.
	Uptime func() time.Duration

	sightings sightings
	held      held
	starting  starting

	mu   sync.Mutex
	live map[string]*live
}

// live is what this process saw to or saw for an instance. Losing it costs looking
// again.
type live struct {
	epoch         int64
	image, volume bool
	network       string // nicsKey of the interfaces that it was applied for; empty if it was not
	reboots       int    // of hypervisor.Guest.Reboots, those in the record
	// moments of the timeline that the next save of the record takes along: they are not
	// worth a wait for the disk, and work that is done again marks them again.
	moments []Moment
	resumed time.Time
	stalled bool                              // the guest, when it was last seen
	paused  bool                              // the same
	disks   map[string]hypervisor.DeviceState // that it had then, by serial
	shapes  map[string]hypervisor.Shape       // that the guest's volumes were given
	held    map[string]time.Time              // devices whose last step failed, and until when they wait
	fenced  map[string]bool                   // by volume
	copying *copying                          // of the guest's memory to or from its file; nil: none of this process
	going   *attempt                          // to move the guest elsewhere; nil: none of this process
}

// records returns Records, or those in files.
func (e *Executor) records() Records {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.Records == nil {
		e.Records = &files{dir: filepath.Join(e.DataDir, "instances"), log: e.log()}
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

// Instances returns the instances that this host knows of: those with a directory
// and those with a guest. With the assignments they are the keys to reconcile.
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

// Reconcile looks at an instance, does the next step towards its assignment, and
// says where the boot now is and when to look again unasked: Again when there is more
// to do at once, 0 when all is as it should be until a hint says otherwise. want is
// nil for an instance that is no longer assigned to this host.
//
// The status is nil when nothing may be said: the host knows nothing of the instance,
// or a newer boot of it than the assignment. It is worth reporting beside an error
// too.
func (e *Executor) Reconcile(ctx context.Context, want *agentpb.Boot, instance string) (*agentpb.BootStatus, time.Duration, error) {
	if (want != nil && want.GetInstanceId() != instance) || !validName(instance) {
		return nil, 0, fmt.Errorf("boot of %q: the assignment is for %q", instance, want.GetInstanceId())
	}

	// A full disk can fail the record of a release, and must not keep the guest from stopping.
	waits, guardErr := e.followGuard(want)
	status, again, err := e.nextStep(ctx, want, instance)
	if guardErr != nil {
		e.log().Warn("cannot mark or release a guest", "instance_id", instance, "boot", want.GetEpoch(), "err", guardErr)
	}

	if poll := e.Limits.withDefaults().Poll; (waits || guardErr != nil) && (again == 0 || again > poll) {
		again = poll
	}
	return status, again, err
}

// nextStep does the first step of the plan. Its results are those of Reconcile.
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
		return statusOf(o, want), max(step.After, Again), nil
	case OpRefuse:
		e.log().Warn("assignment refused", "instance_id", instance, "boot", step.Epoch, "why", step.Why)
		return nil, 0, nil
	}
	before := statusOf(o, want) // of what is saved: a step that fails may have got ahead of it
	t := &task{Executor: e, o: &o, at: o.Now, want: want, instance: instance}
	defer func() { err = errors.Join(err, t.write()) }()
	for n, step := range steps {
		if n > 0 && (!e.Exclusive || step.Op == OpWait || step.Op == OpRefuse) {
			break
		}
		over, err := t.step(ctx, step)
		switch {
		case err != nil && t.hold(step, err):
			return before, Again, nil
		case errors.Is(err, ErrNotYet):
			return before, o.Limits.Poll, nil
		case err != nil:
			return before, 0, fmt.Errorf("boot of %s: %s: %w", instance, step, err)
		}
		if over {
			break
		}
	}
	return statusOf(o, want), Again, nil
}

// step does a step. A failure that trying again cannot cure ends a boot that has not run: then the
// rest of the plan is over.
func (t *task) step(ctx context.Context, step Step) (over bool, err error) {
	if log := t.log(); log.Enabled(ctx, slog.LevelDebug) {
		log.Debug("boot step", "instance_id", t.instance, "boot", step.Epoch, "step", step.String())
	}
	failpoint.Hit("boot.before." + string(step.Op))
	err = t.do(ctx, step)
	failpoint.Hit("boot.after." + string(step.Op))
	if failure, ok := errors.AsType[*Failure](err); ok && t.o.Record != nil && !t.o.Record.Resuming && t.o.Record.Ended == nil {
		return true, t.end(Ending{Cause: CauseFailed, Code: failure.Code, Message: failure.Error()})
	}
	return false, err
}

// Runs reports whether a boot has run on this host, as far as its record says, and has not ended.
func (e *Executor) Runs(instance string, epoch int64) bool {
	r, err := e.load(instance)
	return err == nil && r != nil && r.Epoch == epoch && r.Resuming && r.Ended == nil
}

// Root returns the root volume of an instance's last boot here, empty if none is known.
func (e *Executor) Root(instance string) string {
	if instance == "" {
		return ""
	}
	r, err := e.load(instance)
	if err != nil || r == nil {
		return ""
	}
	return r.Volume
}

// Stalled reports whether an instance's guest was last seen to stand still because a disk of it is
// full or fails, and Has whether it had a volume besides its root.
func (e *Executor) Stalled(instance string) bool {
	l := e.seen(instance, 0)
	e.mu.Lock()
	defer e.mu.Unlock()
	return l.stalled
}

// Paused reports whether an instance's guest was paused, for any reason, when it was last seen.
func (e *Executor) Paused(instance string) bool {
	e.mu.Lock()
	defer e.mu.Unlock()

	l := e.live[instance]
	return l != nil && l.paused
}

// Has is beside Stalled.
func (e *Executor) Has(instance, volume string) bool {
	l := e.seen(instance, 0)
	e.mu.Lock()
	defer e.mu.Unlock()
	return l.disks[Serial(volume)] != hypervisor.Gone
}

// Plan returns what Reconcile would do, step by step, for people.
func (e *Executor) Plan(ctx context.Context, want *agentpb.Boot, instance string) ([]Step, error) {
	o, err := e.observe(ctx, want, instance)
	if err != nil {
		return nil, fmt.Errorf("boot of %s: %w", instance, err)
	}
	return PlanBoot(want, o), nil
}

// observe looks at all that a plan is made from.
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
	if err := e.host(ctx, &o, want); err != nil {
		return o, err
	}
	if r, g := o.Record, o.Guest; r != nil && r.Ended == nil && g != nil && g.Epoch == r.Epoch && g.State != hypervisor.Ended {
		e.sight(r)
	}
	e.observeUSB(want, &o)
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
	l := e.seen(instance, want.GetEpoch())
	if o.Record != nil && o.Record.Epoch == l.epoch {
		for _, m := range l.moments {
			o.Record.markOnce(m.Name, m.At, m.Detail)
		}
	}
	o.ImageReady, o.VolumeReady, o.LastResume = l.image, l.volume, l.resumed
	o.Held = maps.Clone(l.held)
	e.mu.Lock()
	l.stalled, l.disks = false, nil
	if o.Guest != nil {
		l.stalled, l.disks = o.Guest.Stalled, o.Guest.Disks
	}
	l.paused = o.Guest != nil && o.Guest.State == hypervisor.Paused
	e.mu.Unlock()
	if o.Guest != nil && o.Guest.State == hypervisor.Running {
		o.Shapeless = map[string]bool{}
		for _, a := range append(assignedTo(want), assigned{id: want.GetRootVolume(), key: Serial(want.GetRootVolume())}) {
			if o.Guest.Disks[a.key] == hypervisor.Up && e.Volumes.Shape(a.id) != l.shapes[a.id] {
				o.Shapeless[a.id] = true
			}
		}
	}
	o.NetworkReady = l.network != "" && l.network == nicsKey(want)
	o.Going, o.GivenUp, o.GoingError = l.going.state()
	o.Expected = want != nil && e.Mover != nil && e.Mover.Expects(instance, want.GetEpoch())
	if r := o.Record; r != nil && r.Epoch == want.GetEpoch() { // files outlive this process
		o.ImageReady, o.VolumeReady = o.ImageReady || r.has(StepImage), o.VolumeReady || r.has(StepVolume)
	}
	return o, errors.Join(e.countReboots(&o, l), e.noteWatchdog(o.Record, o.Guest), e.notePanic(o.Record, o.Guest))
}

// noteWatchdog adds the guest's latest reset by its watchdog to the record.
func (e *Executor) noteWatchdog(r *Record, g *hypervisor.Guest) error {
	if r == nil || g == nil || g.Epoch != r.Epoch || g.LastWatchdog.IsZero() {
		return nil
	}
	if slices.ContainsFunc(r.Timeline, func(m Moment) bool { return m.Name == StepWatchdog && m.At.Equal(g.LastWatchdog) }) {
		return nil
	}

	r.WatchdogResets++
	r.mark(StepWatchdog, g.LastWatchdog, fmt.Sprintf("the guest stopped responding (reset %d)", r.WatchdogResets))
	e.log().Warn("a watchdog has reset its guest", "instance_id", r.Instance, "boot", r.Epoch, "resets", r.WatchdogResets)
	return e.save(r)
}

// countReboots adds the guest's reboots since the last look to the record.
func (e *Executor) countReboots(o *Observed, l *live) error {
	r, g := o.Record, o.Guest
	if r == nil || g == nil || g.Epoch != r.Epoch || r.Ended != nil || g.Reboots <= l.reboots {
		return nil
	}
	r.Reboots += g.Reboots - l.reboots
	r.mark(StepReboot, g.LastReboot, fmt.Sprintf("%d times", r.Reboots))
	if err := e.save(r); err != nil {
		return err
	}
	l.reboots = g.Reboots
	return nil
}

// load reads an instance's record; nil if there is none.
func (e *Executor) load(instance string) (*Record, error) { return e.records().Load(instance) }

// save replaces an instance's record.
func (e *Executor) save(r *Record) error {
	if err := e.records().Save(r); err != nil {
		e.held.unknown()
		return err
	}
	e.held.saved(r.Instance, r)
	return nil
}

// seen returns what this process knows of an instance's boot. A new epoch starts
// with nothing; epoch 0 (no assignment) asks for whatever there is.
func (e *Executor) seen(instance string, epoch int64) *live {
	e.mu.Lock()
	defer e.mu.Unlock()
	l := e.live[instance]
	if l == nil || (epoch != 0 && l.epoch != epoch) {
		l = &live{epoch: epoch}
		if e.live == nil {
			e.live = map[string]*live{}
		}
		e.live[instance] = l
	}
	return l
}

// statusOf reports the record, if it is the assignment's or nobody's; else the
// assignment's boot has only been taken note of.
func statusOf(o Observed, want *agentpb.Boot) *agentpb.BootStatus {
	switch r := o.Record; {
	case r != nil && (want == nil || r.Epoch == want.GetEpoch()):
		s := r.status()
		s.Ready = o.Expected && r.Incoming != nil && r.Ended == nil
		s.Attachments = o.attachments(want)
		if o.Guest != nil && o.Guest.Epoch == r.Epoch {
			s.Machine = o.Guest.Machine
		}
		return s
	case want != nil && o.newest() <= want.GetEpoch():
		return &agentpb.BootStatus{InstanceId: want.GetInstanceId(), Epoch: want.GetEpoch(), Phase: PhaseAssigned}
	}
	return nil
}

// validName keeps an id that goes into paths to one path element.
func validName(id string) bool {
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
