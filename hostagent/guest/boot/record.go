package boot

import (
	"slices"
	"time"

	"github.com/micacloud/mica/proto/agentpb"
)

// The phases of a boot, which is one run of an instance on one host, as reported in BootStatus.phase. They repeat the
// values of the control plane's model.Phase, because host code may not import that package.
const (
	PhaseAssigned  int32 = iota // the control plane has chosen the host, which has not reported on the boot yet
	PhasePreparing              // the host is preparing and starting the guest
	PhaseRunning                // the guest has been resumed
	PhaseStopping               // the guest was asked to stop
	PhaseEnded                  // the guest has ended or has failed to start; the cleanup remains
	PhaseReleased               // the host has cleaned up
)

// The causes of a boot's end, as reported in BootStatus.cause. They equal model.EndCause.
const (
	CauseAsked    = "asked"    // a stop was requested
	CausePoweroff = "poweroff" // the guest powered itself off
	CauseCrashed  = "crashed"  // the guest ended unexpectedly
	CauseFailed   = "failed"   // the guest could not be started
	// The host killed the guest after it lost contact with the control plane, which may restart the guest elsewhere.
	CauseFenced  = "fenced"
	CauseMoved   = "moved"   // the guest migrated to another host
	CauseHost    = "host"    // the host shut down or lost power
	CauseOutside = "outside" // another program, such as virsh, shut the guest down
)

// The names of the events that a host adds to a boot's timeline, the history that it reports in BootStatus.steps.
const (
	StepImage   = "image-ready"    // the root volume's image is on the host
	StepVolume  = "volume-ready"   // the volumes are on the host
	StepNetwork = "network-ready"  // the guest's network is set up on the host
	StepStarted = "domain-started" // the guest (a "domain" in libvirt) was created, and is still paused
	StepResumed = "resumed"        // the guest began to run
	StepReboot  = "rebooted"       // the guest rebooted
	// The host's end of a network interface was deleted, so the interface is unplugged and plugged in again.
	StepInterfaceLost  = "interface-lost"
	StepStopped        = "stopped"          // the boot ended, for any cause
	StepReadyToReceive = "ready-to-receive" // the destination of a live migration is ready for the guest
	StepArrived        = "arrived"          // a migrated guest was handed over to this host
	StepSent           = "sent"             // the guest migrated to another host

	StepSaved       = "memory-saved"        // the guest's memory was written to disk, for hibernation
	StepRestored    = "memory-restored"     // the guest was started from saved memory
	StepNotRestored = "memory-not-restored" // the saved memory could not be used, so the guest boots instead

	StepWatchdog = "watchdog-reset" // the virtual watchdog timer reset a hung guest; equals model.StepWatchdogReset
)

// The timeline events of adding a device to a running guest or removing it. They get the prefix "interface-" or
// "disk-".
const (
	devicePlugged   = "plugged"
	deviceUnplugged = "unplugged"
	deviceStuck     = "not-released" // the guest has not released the device within the time limit
	deviceCutOff    = "cut-off"      // the device was force-detached before the guest released it
)

// setDeviceEvent adds a device's hot-plug event to the timeline.
func (r *Record) setDeviceEvent(d device, what string, at time.Time) {
	kind := "interface-"
	if _, disk := d.(Disk); disk {
		kind = "disk-"
	}
	r.setEvent(kind+what, at, d.id())
}

// Record is the persistent state of a boot: the decisions that were made, and the facts that cannot be observed on the
// host later. Everything else is observed again before each step. The record is stored as boot.json in the instance's
// directory.
type Record struct {
	Instance string    `json:"instance"`
	Epoch    int64     `json:"epoch"`            // the boot's number, which grows with each boot of the instance
	Accepted time.Time `json:"accepted"`         // when this host accepted the assignment, the control plane's order to run the boot
	NICs     []NIC     `json:"nics,omitempty"`   // the guest's network interfaces
	Disks    []Disk    `json:"disks,omitempty"`  // all disks except the root disk
	Volume   string    `json:"volume,omitempty"` // the root volume's ID; empty once its file was removed from this host
	// HostRun identifies the host's uptime period in which the boot was last seen alive. If the current ID differs, the
	// host has restarted since. It is empty in the records of older releases.
	HostRun string `json:"host_run,omitempty"`

	// Resuming means that the guest may have run. A guest is created paused, and Resuming is saved just before it is
	// first resumed. A guest that ends before then has run no instruction, and may be started again. A guest that ends
	// later must not be.
	Resuming bool `json:"resuming,omitempty"`
	// Stopwatch measures the guest's run time, and is saved with Resuming. It is zero for a guest that an older release
	// started.
	Stopwatch Stopwatch `json:"stopwatch,omitzero"`
	// Resumed is saved once the guest was seen running.
	Resumed bool `json:"resumed,omitempty"`
	// Guarded means that the guest is registered with the guardian, the process that kills registered guests if the
	// host loses contact with the control plane. The control plane can turn that on and off, and numbers each change.
	// GuardRound is the number of the last change that this host has applied.
	Guarded    bool  `json:"guarded,omitempty"`
	GuardRound int64 `json:"guard_round,omitempty"`
	// Starts counts the failed attempts to start the guest, except those that failed for a temporary reason, which
	// Delays counts. StartTried and StartError are the time and the error of the last failure.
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
	// WatchdogResets counts how often the guest's virtual watchdog timer was seen to reset it because it hung.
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
	// would have on the destination, and is never repeated. An attempt is unresolved while Going > Stays.
	Going       int64  `json:"going,omitempty"`        // the last attempt; saved before the attempt begins
	GoingShared bool   `json:"going_shared,omitempty"` // in that attempt, both hosts share the volumes' storage
	Stays       int64  `json:"stays,omitempty"`        // the last attempt that failed or was cancelled, so that the guest stayed here
	StaysWhy    string `json:"stays_why,omitempty"`    // why that attempt failed

	// Interrupted means that a shutdown or power failure of the host ended the guest, and that the host may restart the
	// guest without the control plane.
	Interrupted bool `json:"interrupted,omitempty"`
	// Ended is why the boot ended, and is saved before any cleanup begins. Released is when the cleanup was complete.
	Ended    *Ending   `json:"ended,omitempty"`
	Released time.Time `json:"released,omitzero"`
	// Ran is how long the guest ran, or 0 if that is unknown. It is saved with Interrupted and Ended.
	Ran time.Duration `json:"ran,omitempty"`

	Timeline []TimelineEvent `json:"timeline,omitempty"` // the boot's history, for the user; one event per name
}

// IncomingMigration identifies the source of a live migration: the host, and the guest's epoch there.
type IncomingMigration struct {
	Host   string `json:"host"`
	Epoch  int64  `json:"epoch"`
	Shared bool   `json:"shared,omitempty"` // the volume is on storage that both hosts have
}

// Ending is why a boot ended.
type Ending struct {
	Cause   string    `json:"cause"`             // one of the Cause constants
	Code    string    `json:"code,omitempty"`    // EC2's reason code, such as Server.InternalError
	Message string    `json:"message,omitempty"` // an explanation for the user
	At      time.Time `json:"at"`
}

// TimelineEvent is an entry in a boot's timeline.
type TimelineEvent struct {
	Name   string    `json:"name"`
	At     time.Time `json:"at"`
	Detail string    `json:"detail,omitempty"`
}

// setEvent adds an event to the timeline, or replaces the event with the same name.
func (r *Record) setEvent(name string, at time.Time, detail string) {
	for i := range r.Timeline {
		if r.Timeline[i].Name == name {
			r.Timeline[i] = TimelineEvent{name, at, detail}
			return
		}
	}

	r.Timeline = append(r.Timeline, TimelineEvent{name, at, detail})
}

// setEventOnce adds an event unless the timeline already has it, so a step that is repeated after an agent restart
// keeps its first time.
func (r *Record) setEventOnce(name string, at time.Time, detail string) {
	if !r.hasEvent(name) {
		r.setEvent(name, at, detail)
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
	s := &agentpb.BootStatus{InstanceId: r.Instance, Epoch: r.Epoch, Phase: r.phase(), Stays: r.Stays, StaysMessage: r.StaysWhy, Impaired: r.impairment()}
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
