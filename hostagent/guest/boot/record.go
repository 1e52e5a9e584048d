package boot

import (
	"slices"
	"time"

	"github.com/micacloud/mica/proto/agentpb"
)

// The phases of a boot, as reported in BootStatus.phase. They equal the control plane's model.Phase, which host code
// may not import.
const (
	PhaseAssigned int32 = iota
	PhasePreparing
	PhaseRunning
	PhaseStopping
	PhaseEnded
	PhaseReleased
)

// The causes of a boot's end, as reported in BootStatus.cause. They equal model.EndCause.
const (
	CauseAsked    = "asked"    // a stop was requested
	CausePoweroff = "poweroff" // the guest powered itself off
	CauseCrashed  = "crashed"  // the guest ended unexpectedly
	CauseFailed   = "failed"   // the guest could not be started
	CauseFenced   = "fenced"   // the guest was killed because its host lost contact with the control plane
	CauseMoved    = "moved"    // the guest migrated to another host
	CauseHost     = "host"     // the host shut down or lost power
	CauseOutside  = "outside"  // another program, such as virsh, shut the guest down
)

// The names of the events that a host adds to a boot's timeline.
const (
	StepImage          = "image-ready"
	StepVolume         = "volume-ready"
	StepNetwork        = "network-ready"
	StepStarted        = "domain-started"
	StepResumed        = "resumed"
	StepReboot         = "rebooted"
	StepInterfaceLost  = "interface-lost" // the interface's tap device was deleted, so the interface is unplugged and plugged in again
	StepStopped        = "stopped"
	StepReadyToReceive = "ready-to-receive"
	StepArrived        = "arrived"
	StepSent           = "sent"

	StepSaved       = "memory-saved"
	StepRestored    = "memory-restored"
	StepNotRestored = "memory-not-restored" // the guest boots instead

	StepWatchdog = "watchdog-reset" // equals model.StepWatchdogReset
)

// The hot-plug events of a device. In the timeline, they have the prefix "interface-" or "disk-".
const (
	devicePlugged   = "plugged"
	deviceUnplugged = "unplugged"
	deviceStuck     = "not-released" // the guest has not released the device within the time limit
	deviceCutOff    = "cut-off"      // the device was force-detached before the guest released it
)

// markDevice adds a device's hot-plug event to the timeline.
func (r *Record) markDevice(d device, what string, at time.Time) {
	kind := "interface-"
	if _, disk := d.(Disk); disk {
		kind = "disk-"
	}
	r.mark(kind+what, at, d.id())
}

// Record is the persistent state of a boot: the decisions that were made, and the facts that cannot be observed on the
// host later. Everything else is observed again before each step. The record is stored as boot.json in the instance's
// directory.
type Record struct {
	Instance string    `json:"instance"`
	Epoch    int64     `json:"epoch"`    // numbers the boots of an instance
	Accepted time.Time `json:"accepted"` // when this host accepted the assignment
	NICs     []NIC     `json:"nics,omitempty"`
	Disks    []Disk    `json:"disks,omitempty"`  // all disks except the root disk
	Volume   string    `json:"volume,omitempty"` // the root volume's ID; empty once its file was removed from this host
	// HostRun is the value of the function HostRun when the boot was last seen alive. A different value means that the
	// host has restarted since. It is empty in the records of older releases.
	HostRun string `json:"host_run,omitempty"`

	// Resuming is saved before the guest, which starts paused, is first resumed. If it is not set, an ended guest never
	// ran an instruction and may be started again. If it is set, the guest must not be started again.
	Resuming bool `json:"resuming,omitempty"`
	// Stopwatch measures the guest's run time, and is saved with Resuming. It is zero for a guest that an older release
	// started.
	Stopwatch Stopwatch `json:"stopwatch,omitzero"`
	// Resumed is saved once the guest was seen running.
	Resumed bool `json:"resumed,omitempty"`
	// Guarded means that the guest is marked for the guardian, the process that kills marked guests if the host loses
	// contact with the control plane. GuardRound is the version of the assignment's Guard setting that Guarded
	// reflects.
	Guarded    bool  `json:"guarded,omitempty"`
	GuardRound int64 `json:"guard_round,omitempty"`
	// Delays counts the starts that failed for a temporary reason, and Starts counts the other failed starts.
	// StartTried and StartError are the time and the error of the last failure.
	Starts     int       `json:"starts,omitempty"`
	Delays     int       `json:"delays,omitempty"`
	StartTried time.Time `json:"start_tried,omitzero"`
	StartError string    `json:"start_error,omitempty"`

	// RebootsDone is how many of the assignment's requested reboots are complete. RebootAsked is when the guest was
	// asked for the pending reboot, if there is one.
	RebootsDone int64     `json:"reboots_done,omitempty"`
	RebootAsked time.Time `json:"reboot_asked,omitzero"`
	// Reboots counts all observed reboots, including those that the guest initiated.
	Reboots int `json:"reboots,omitempty"`
	// WatchdogResets counts the reboots that the watchdog was seen to cause.
	WatchdogResets int `json:"watchdog_resets,omitempty"`
	// Panics counts the kernel panics that were seen.
	Panics int `json:"panics,omitempty"`

	// StopAsked is when the stop began, and Button is when the power button was last pressed.
	StopAsked time.Time `json:"stop_asked,omitzero"`
	Button    time.Time `json:"button,omitzero"`

	// Restoring is set while the guest is started from saved memory. Until it is cleared, a paused guest may be only
	// partly restored.
	Restoring bool `json:"restoring,omitempty"`
	// Saved means that hibernation has written the guest's memory to disk. SaveError is why hibernation failed, in
	// which case the guest is shut down instead.
	Saved     bool   `json:"saved,omitempty"`
	SaveError string `json:"save_error,omitempty"`

	// Incoming is set on the destination of a live migration. Arrived is when the guest was handed over to this host.
	// Until then, the guest belongs to the source host and must not be resumed here.
	Incoming *IncomingMigration `json:"coming,omitempty"`
	Arrived  time.Time          `json:"arrived,omitzero"`
	// These fields describe migrations away from this host. Each attempt is identified by the epoch that the guest
	// would have on the destination, and is never repeated. Going is the last attempt, and is saved before the attempt
	// begins. GoingShared means that both hosts share the volumes' storage. Stays is the last attempt that failed or
	// was cancelled, and StaysWhy is the reason. An attempt is unresolved while Going > Stays.
	Going       int64  `json:"going,omitempty"`
	GoingShared bool   `json:"going_shared,omitempty"`
	Stays       int64  `json:"stays,omitempty"`
	StaysWhy    string `json:"stays_why,omitempty"`

	// Interrupted means that a shutdown or power failure of the host ended the guest, and that the host may restart the
	// guest without the control plane.
	Interrupted bool `json:"interrupted,omitempty"`
	// Ended is saved before any cleanup begins, and Released when the cleanup is complete.
	Ended    *Ending   `json:"ended,omitempty"`
	Released time.Time `json:"released,omitzero"`
	// Ran is how long the guest ran, or 0 if that is unknown. It is saved with Interrupted and Ended.
	Ran time.Duration `json:"ran,omitempty"`

	Timeline []TimelineEvent `json:"timeline,omitempty"`
}

// IncomingMigration identifies the source of a live migration: the host, and the guest's epoch there.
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

// TimelineEvent is an entry in a boot's timeline.
type TimelineEvent struct {
	Name   string    `json:"name"`
	At     time.Time `json:"at"`
	Detail string    `json:"detail,omitempty"`
}

// mark adds an event to the timeline, or replaces the event with the same name.
func (r *Record) mark(name string, at time.Time, detail string) {
	for i := range r.Timeline {
		if r.Timeline[i].Name == name {
			r.Timeline[i] = TimelineEvent{name, at, detail}
			return
		}
	}

	r.Timeline = append(r.Timeline, TimelineEvent{name, at, detail})
}

// markOnce adds an event unless the timeline already has it, so a step that is repeated after an agent restart keeps
// its first time.
func (r *Record) markOnce(name string, at time.Time, detail string) {
	if !r.hasEvent(name) {
		r.mark(name, at, detail)
	}
}

// hasEvent reports whether the timeline has an event with the given name.
func (r *Record) hasEvent(name string) bool {
	return slices.ContainsFunc(r.Timeline, func(m TimelineEvent) bool { return m.Name == name })
}

// phase derives the boot's phase from the record.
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

// status converts the record to the status that the host reports to the control plane.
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
