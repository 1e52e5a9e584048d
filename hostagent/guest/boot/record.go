package boot

import (
	"slices"
	"time"

	"github.com/micacloud/mica/proto/agentpb"
)

// Phases of a boot, as BootStatus.phase has them. They equal the control plane's
// model.Phase, which this side may not import.
const (
	PhaseAssigned int32 = iota
	PhasePreparing
	PhaseRunning
	PhaseStopping
	PhaseEnded
	PhaseReleased
)

// Causes of a boot's end, as BootStatus.cause has them. They equal model.EndCause.
const (
	CauseAsked    = "asked"
	CausePoweroff = "poweroff"
	CauseCrashed  = "crashed"
	CauseFailed   = "failed"
	CauseFenced   = "fenced"
	CauseMoved    = "moved"
	CauseHost     = "host"
	CauseOutside  = "outside"
)

// Names of the moments that a host adds to a boot's timeline.
const (
	StepImage   = "image-ready"
	StepVolume  = "volume-ready"
	StepNetwork = "network-ready"
	StepStarted = "domain-started"
	StepResumed = "resumed"
	StepReboot  = "rebooted"
	StepLost    = "interface-lost" // somebody deleted its tap: the guest is to let it go, and gets it again
	StepStopped = "stopped"
	StepReady   = "ready-to-receive"
	StepArrived = "arrived"
	StepLeft    = "sent"

	StepSaved       = "memory-saved"
	StepRestored    = "memory-restored"
	StepNotRestored = "memory-not-restored" // the guest boots instead

	StepWatchdog = "watchdog-reset" // equals model.StepWatchdogReset
)

// What became of a device of a running guest. In the timeline it follows what the device is:
// interface- or disk-.
const (
	devicePlugged = "plugged"
	deviceLetGo   = "unplugged"
	deviceStuck   = "not-released" // the guest was asked to let it go, and has not
	deviceCut     = "cut-off"      // nor had it when it was taken by force
)

// markDevice adds a moment of a device to the timeline.
func (r *Record) markDevice(d device, what string, at time.Time) {
	kind := "interface-"
	if _, disk := d.(Disk); disk {
		kind = "disk-"
	}
	r.mark(kind+what, at, d.id())
}

// Record is what must outlive this process: what was decided, and what nothing on
// the host would tell. All else is looked up each time. It is in boot.json in the
// instance's directory.
type Record struct {
	Instance string    `json:"instance"`
	Epoch    int64     `json:"epoch"`
	Accepted time.Time `json:"accepted"`
	NICs     []NIC     `json:"nics,omitempty"`
	Disks    []Disk    `json:"disks,omitempty"`  // besides the root
	Volume   string    `json:"volume,omitempty"` // its root volume; empty once its file here was dropped
	// HostRun is that of the host in which the boot was last seen to live; empty in records of
	// older programs.
	HostRun string `json:"host_run,omitempty"`

	// Resuming is saved before the guest is resumed. A guest that ended without it
	// never ran an instruction and may be started again; with it, never.
	Resuming bool `json:"resuming,omitempty"`
	// Stopwatch is saved with Resuming. It is zero for a guest that an older release started.
	Stopwatch Stopwatch `json:"stopwatch,omitzero"`
	// Resumed is saved once the guest was seen to run.
	Resumed bool `json:"resumed,omitempty"`
	// Guarded is saved once the guardian has the guest marked, and cleared once the mark is removed. GuardRound is the
	// round of the assignment's Guard that this follows.
	Guarded    bool  `json:"guarded,omitempty"`
	GuardRound int64 `json:"guard_round,omitempty"`
	// Starts counts failed starts, and Delays those that failed for a reason that passes;
	// StartTried and StartError are the last one's.
	Starts     int       `json:"starts,omitempty"`
	Delays     int       `json:"delays,omitempty"`
	StartTried time.Time `json:"start_tried,omitzero"`
	StartError string    `json:"start_error,omitempty"`

	// RebootsDone is the assignment's reboot count that is dealt with; RebootAsked is
	// when the guest was asked for the next.
	RebootsDone int64     `json:"reboots_done,omitempty"`
	RebootAsked time.Time `json:"reboot_asked,omitzero"`
	// Reboots counts all that were seen, the guest's own included.
	Reboots int `json:"reboots,omitempty"`
	// WatchdogResets counts the reboots that the watchdog was seen to cause.
	WatchdogResets int `json:"watchdog_resets,omitempty"`
	// Panics counts the kernel panics that were seen.
	Panics int `json:"panics,omitempty"`

	// StopAsked is when the power button was first pressed, and Button when last.
	StopAsked time.Time `json:"stop_asked,omitzero"`
	Button    time.Time `json:"button,omitzero"`

	// Restoring is set while a guest is started from saved memory: until it is cleared, a paused guest is not whole.
	Restoring bool `json:"restoring,omitempty"`
	// Saved says that the guest's memory is on disk, and SaveError why it never will be: then the guest is shut down.
	Saved     bool   `json:"saved,omitempty"`
	SaveError string `json:"save_error,omitempty"`

	// Incoming is set on a boot that another host's guest moves to. Until Arrived is, the
	// guest is that host's, and is not resumed here.
	Incoming *IncomingMigration `json:"coming,omitempty"`
	Arrived  time.Time          `json:"arrived,omitzero"`
	// Going is the epoch of the last attempt to move the guest to another host, saved
	// before it begins; Stays the last that failed or was not to be, after which the
	// guest runs here. An attempt is never repeated.
	Going       int64  `json:"going,omitempty"`
	GoingShared bool   `json:"going_shared,omitempty"`
	Stays       int64  `json:"stays,omitempty"`
	StaysWhy    string `json:"stays_why,omitempty"`

	// Interrupted says that the host's end has ended the guest, and that the boot may continue without a server.
	Interrupted bool `json:"interrupted,omitempty"`
	// Ended is saved before anything of the guest is cleared away.
	Ended    *Ending   `json:"ended,omitempty"`
	Released time.Time `json:"released,omitzero"`
	// Ran is saved with Interrupted and Ended: how long the guest ran, or 0 if that is not known.
	Ran time.Duration `json:"ran,omitempty"`

	Timeline []Moment `json:"timeline,omitempty"`
}

// IncomingMigration is where a boot comes from.
type IncomingMigration struct {
	Host   string `json:"host"`
	Epoch  int64  `json:"epoch"`
	Shared bool   `json:"shared,omitempty"` // the volume is on storage that both hosts have
}

// Ending is why a boot ended.
type Ending struct {
	Cause   string    `json:"cause"`
	Code    string    `json:"code,omitempty"`
	Message string    `json:"message,omitempty"`
	At      time.Time `json:"at"`
}

// Moment is an entry of the timeline.
type Moment struct {
	Name   string    `json:"name"`
	At     time.Time `json:"at"`
	Detail string    `json:"detail,omitempty"`
}

// mark adds a moment to the timeline, or replaces the one of that name.
func (r *Record) mark(name string, at time.Time, detail string) {
	for i := range r.Timeline {
		if r.Timeline[i].Name == name {
			r.Timeline[i] = Moment{name, at, detail}
			return
		}
	}
	r.Timeline = append(r.Timeline, Moment{name, at, detail})
}

// markOnce adds a moment unless the timeline has it: work done again after a restart
// does not move it.
func (r *Record) markOnce(name string, at time.Time, detail string) {
	if !r.has(name) {
		r.mark(name, at, detail)
	}
}

// has reports whether the timeline has a moment of that name.
func (r *Record) has(name string) bool {
	return slices.ContainsFunc(r.Timeline, func(m Moment) bool { return m.Name == name })
}

// phase derives how far the boot has come.
func (r *Record) phase() int32 {
	switch {
	case !r.Released.IsZero():
		return PhaseReleased
	case r.Ended != nil:
		return PhaseEnded
	case !r.StopAsked.IsZero():
		return PhaseStopping
	case r.Resumed:
		return PhaseRunning
	default:
		return PhasePreparing
	}
}

// status returns the record as agents report it.
func (r *Record) status() *agentpb.BootStatus {
	s := &agentpb.BootStatus{InstanceId: r.Instance, Epoch: r.Epoch, Phase: r.phase(), Stays: r.Stays, StaysMessage: r.StaysWhy, Impaired: r.impaired()}
	s.Guarded, s.GuardRound = r.Guarded, r.GuardRound
	if r.Ended != nil {
		s.Cause, s.ReasonCode, s.ReasonMessage = r.Ended.Cause, r.Ended.Code, r.Ended.Message
		s.RanNs = int64(r.Ran)
	}
	for _, m := range r.Timeline {
		s.Steps = append(s.Steps, &agentpb.Step{Name: m.Name, AtUnixNano: m.At.UnixNano(), Detail: m.Detail})
	}
	return s
}
