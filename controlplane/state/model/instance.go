package model

import (
	"crypto/sha256"
	"fmt"
	"time"
)

// Desired is the desired state of an instance.
type Desired string

// The desired states.
const (
	WantRunning    Desired = "running"
	WantStopped    Desired = "stopped"
	WantTerminated Desired = "terminated"
)

// MetadataOptions are EC2's settings of the metadata service.
type MetadataOptions struct {
	HTTPTokens   string // optional or required
	HopLimit     int    // 1 to 64
	HTTPEndpoint string // enabled or disabled
	InstanceTags string // enabled or disabled
	HTTPIPv6     string // disabled or, from schema 11, enabled
}

// Outcome is the desired state that results from the end of a boot. For example, an instance whose guest powered itself
// off is stopped or terminated, according to its shutdown behavior.
type Outcome struct {
	Epoch   int64
	Desired Desired
	Reason  Reason
	At      time.Time
}

// Placement has an instance's requirements for the hosts that it runs on.
type Placement struct {
	Tenancy   string // default (or empty), dedicated or host
	Affinity  string // default (or empty), or host: it stays on its current Dedicated Host
	HostID    string // h-...: the required Dedicated Host; empty means any
	GroupID   string // the placement group's ID
	Partition int    // its current or requested partition in the group; 0 means any
	// Chosen means that the scheduler chose Partition. The next start may choose a different partition.
	Chosen bool

	Accel string // kvm or tcg, as the instance type requires; empty means any

	// Preference selects the capacity reservations that the instance may run in: open (or empty), or none. Target names
	// a specific reservation instead.
	Preference string
	Target     string // cr-...
}

// Instance is an EC2 instance as the user requested it. The row persists across boots.
type Instance struct {
	ID string
	Owned
	Zone           string
	ReservationID  string
	LaunchIndex    int
	ImageID        string
	Type           string
	Arch           string
	Platform       string `since:"10,optional"` // from its image: PlatformWindows or empty
	KeyName        string
	PublicKey      string // the public key of KeyName at launch
	SubnetID       string
	VPCID          string
	Interfaces     []string // ids, primary first
	RootVolume     string
	RootDevice     string
	UserData       []byte `sealed:"alike"`
	Metadata       MetadataOptions
	ShutdownAction string // stop or terminate
	NoAPIStop      bool   // DisableApiStop
	NoAPITerminate bool   // DisableApiTermination
	EBSOptimized   bool
	Monitoring     bool
	CreditSpec     string // standard or unlimited, for burstable types
	AutoRecovery   string // default (or empty) or disabled
	ClientToken    string
	LaunchTime     time.Time // the time of the latest start
	Created        time.Time
	Tags           Tags
	HostPrivateDNS string // private DNS name, without the domain
	// Hostname is the hostname type: ip-name or resource-name. It is empty in rows from before resource names were
	// supported. Such an instance uses ip-name, and its subnet's ARecord setting.
	Hostname string
	ARecord  bool // its resource name resolves to its IPv4 address
	// AAAARecord means that its resource name also resolves to the first IPv6 address of its primary interface.
	AAAARecord bool `since:"11"`
	Placement  Placement
	// CPUClass is the instance type's CPU class at the latest start.
	CPUClass CPUClass `since:"10,optional"`
	// Firmware lists the firmware features that its guests boot with. It never changes. Empty means a BIOS.
	Firmware []string `since:"2,optional"`
	// Profile is the instance profile association that gives its guests a role.
	Profile ProfileAssociation `since:"2"`
	// Hibernation means that hibernation was enabled at launch.
	Hibernation bool `since:"4"`
	// Devices are the host devices that its tag and its instance type requested at the latest start, granted devices
	// first.
	Devices []DeviceNeed `since:"10"`
	// Store is the instance type's instance store at the latest start.
	Store InstanceStore `since:"4"`
	// StoreDevices are the device names that its launch has mapped the store's disks to, by their number. A name may be empty.
	StoreDevices []string `since:"23,optional" json:",omitempty"`
	// Memory names the saved memory that its next guest continues from: the boot that was hibernated, or a FastLaunch.
	// It is cleared when that guest runs. See lifecycle's memory.go.
	Memory string `since:"4,optional"`
	Spot   Spot   `since:"5"`
	// Saved describes the hibernated guest that Memory names. It is zero if the guest was hibernated before schema 6.
	Saved SavedGuest `since:"6,optional"`
	CPU   CPUOptions `since:"6,optional"`
	// ImageHardware is the hardware set that its image had at launch. See HardwareSet.
	ImageHardware string `since:"10,optional"`
	// ImageRequirements are the requirements that its image had at launch. TagRequirements overrides them.
	ImageRequirements string `since:"16,optional"`
	// CDDrives is set when the instance gets its first CD. From then on, all its guests have CD drives.
	CDDrives bool `since:"10,optional"`

	// RunInstances, StartInstances, StopInstances, RebootInstances and TerminateInstances write Desired, Epoch and the
	// related fields below. Epoch numbers the boots, and increases with each start. The lifecycle package also sets
	// ForceStop when a guest does not shut down in time, Transition when its host does not respond, and Reason when its
	// host has run out of memory.
	Desired     Desired
	DesiredAt   time.Time
	Epoch       int64
	LastEpoch   int64 // the highest epoch of any boot, including failed migrations; 0 means Epoch
	ForceStop   bool
	RebootCount int64 // increases with each RebootInstances; the host reboots the guest when it changes
	Reason      Reason
	Transition  string // StateTransitionReason

	// Outcome is written by the lifecycle package.
	Outcome Outcome
	// Password is written by the lifecycle package.
	Password Password `since:"10,optional"`

	// Terminated is when all of the instance's resources were released. The lifecycle package writes it. The instance
	// stays visible for another hour.
	Terminated time.Time

	// ReplicaLate says that the instance should be replicated, and has no recent replica. Package replication writes it.
	ReplicaLate bool `since:"17,optional"`
	// ReplicaPlan has the operator's choices for its replicas.
	ReplicaPlan ReplicaPlan `since:"23" json:",omitzero"`
	// IdentitySignatures are the signatures of its identity document. Package guestidentity writes them.
	IdentitySignatures []byte `since:"23,optional" sealed:"own" json:"-"`
}

// Phase is the progress of a boot. It only moves forward.
type Phase int

// The phases of a boot. PhaseAssigned to PhaseRunning follow the host's progress. PhaseEnded means that none of the
// guest's processes is left. PhaseReleased means that nothing of the boot is left on the host.
const (
	PhaseAssigned Phase = iota
	PhasePreparing
	PhaseRunning
	PhaseStopping
	PhaseEnded
	PhaseReleased
)

var phaseNames = [...]string{"assigned", "preparing", "running", "stopping", "ended", "released"}

// String returns the phase's name.
func (p Phase) String() string {
	if p < 0 || int(p) >= len(phaseNames) {
		return fmt.Sprintf("phase(%d)", int(p))
	}
	return phaseNames[p]
}

// EndCause says why a boot ended.
type EndCause string

// The causes of a boot's end.
const (
	EndNone     EndCause = ""
	EndAsked    EndCause = "asked"    // the instance was stopped or terminated
	EndPoweroff EndCause = "poweroff" // the guest shut itself down
	EndCrashed  EndCause = "crashed"  // QEMU died; on a host of an earlier release, also a kernel panic
	EndFailed   EndCause = "failed"   // the guest never ran
	EndFenced   EndCause = "fenced"   // its host lost contact; it is restarted, on another host if necessary
	// EndRestored: the guest ran when a backup was made, and the restored cloud has not yet found a host for it.
	EndRestored EndCause = "restored"
	EndMoved    EndCause = "moved" // the guest migrated to another host, as a boot with a later epoch
	// EndHost: the host went down, or is shutting down. The guest runs again when the host is back. A host that is
	// shutting down starts no guests, so a boot that is assigned to it waits until then.
	EndHost EndCause = "host"
	// EndOutside: the guest was shut down outside Mica, such as with virsh, while its host stayed up. It is also the
	// cause if the origin of a shutdown is unknown. The instance is stopped, and never terminated.
	EndOutside EndCause = "outside"
)

// BootEvent is an entry in a boot's timeline.
type BootEvent struct {
	Name   string // accepted, committed, placed, image-ready, ...
	At     time.Time
	Detail string
}

// NetworkSize has the network limits of an instance type. A zero bandwidth means no limit. Zero Interfaces means that
// no interface can be attached while the guest runs.
type NetworkSize struct {
	Interfaces   int // the maximum number of network interfaces
	BaselineMbps int // the baseline bandwidth in each direction, in megabits per second
	BurstMbps    int // the burst bandwidth, which is available for a limited time
}

// Boot is one run of an instance on a host. Its epoch is the fencing token.
type Boot struct {
	ID        string // BootID(instance, epoch)
	Instance  string
	Epoch     int64
	Host      string
	VCPUs     int
	MemoryMiB int
	Network   NetworkSize
	Created   time.Time
	Placement string // the scheduler's reason for choosing this host

	// The following fields are what the boot holds besides host capacity. They are released when the boot ends.
	Account     string // the instance's owner
	Dedicated   bool   // it shares its host only with its account's dedicated boots
	Group       string // placement group
	Partition   int
	Reservation string // the capacity reservation whose slot it uses
	// Devices are the host devices that the guest has. They are released when the host confirms that the boot has
	// ended.
	Devices []DeviceRef `since:"10"`

	// Package dispatch writes the following fields from the host's reports. It refuses a report from an old epoch.
	Phase      Phase
	Cause      EndCause
	Reason     Reason
	Steps      []BootEvent // in the order they were reported; each name appears once
	LastChange time.Time

	// Guarded means that the host's guardian stops the guest when the host's lease expires. It is cleared before the
	// host may remove the guest's mark.
	Guarded bool
	Guard   Guard `since:"23,optional" json:",omitzero"`
	// Impaired describes what the host fails to provide to the running guest, and how to fix that. It is empty if there
	// is no problem.
	Impaired      string    `since:"2,optional"`
	ImpairedSince time.Time `since:"2,optional"`
	// StatusCheck is zero if the host does not probe its guests.
	StatusCheck StatusCheck `since:"23,optional" json:",omitzero"`

	// Pinning is set if the guest is dedicated. The boot holds those cores and huge pages until it has ended.
	Pinning Pinning `since:"10"`

	// Move is set on a boot that is, or was, the destination of a live migration. See lifecycle's migrate.go, which
	// writes it.
	Move Move

	// Lifecycle's reschedule.go writes the following fields. Attempts are the earlier hosts that could not start the
	// guest, oldest first. First means that no earlier boot has run, so the root volume is created again. Elsewhere
	// means that this boot failed, and that the next boot must be placed on another host.
	Attempts  []Attempt `since:"2,optional"`
	First     bool      `since:"2,optional"`
	Elsewhere bool      `since:"2,optional"`

	// Restart is set on an automatic restart: the previous boot ended while the instance's desired state was running.
	// See lifecycle's restart.go, which writes it.
	Restart Restart `since:"2,optional"`

	// Machine is the machine type to start the guest with. Empty means the host's default. MachineSeen is the machine
	// type that the host reports for the guest, if that differs.
	Machine     string `since:"2,optional"`
	MachineSeen string `since:"2,optional"`
	// GuestAgent means that the guest has a channel for qemu-guest-agent. Such a guest cannot migrate to a host that
	// does not support the channel.
	GuestAgent bool `since:"4,optional"`
	// Spot means that the boot's capacity can be reclaimed. AwaitsRoom means that Spot guests on its host must end
	// before this boot can start.
	Spot       bool `since:"5"`
	AwaitsRoom bool `since:"5"`

	Hardware Hardware `since:"6,optional"`
	RunTime  RunTime  `since:"12,optional"`

	// ScheduledStop is the earliest time at which its host's maintenance stops the guest. It is zero if no stop is planned.
	ScheduledStop time.Time `since:"19" json:",omitzero"`
}

// Attempt is a host that could not start a guest, and why.
type Attempt struct {
	Host   string
	Reason Reason
}

// Restart records why a boot was created automatically, and when it is sent to its host.
type Restart struct {
	Why    string    // a description of what ended the previous boot; empty if a user started this boot
	ByHost bool      // the host went down, not the guest
	Count  int       // consecutive earlier boots that failed or ended early; 0 after a host went down
	After  time.Time // the earliest start time
	Begun  time.Time // when the boot was first sent to its host; zero while it is queued
}

// Waits reports whether the boot is queued, and has not been sent to its host yet.
func (b *Boot) Waits() bool { return (b.Restart.Why != "" || b.AwaitsRoom) && b.Restart.Begun.IsZero() }

// Move describes the live migration that brings a running guest to a boot's host.
type Move struct {
	From   string // the source host; empty if the boot was started normally
	Epoch  int64  // the epoch of the source boot
	By     string // who requested the migration
	Ready  bool   // the destination host is ready to receive the guest
	Cancel string // why the migration was cancelled; the source host decides whether that is too late
	Done   bool   // the guest now belongs to this boot

	// GuestStarted is the source boot's GuestStarted.
	GuestStarted time.Time `since:"25,optional" json:",omitzero"`
}

// GuestStarted returns when the guest was started, possibly on another host. It is zero after a migration by an older release.
func (b *Boot) GuestStarted() time.Time {
	switch {
	case b.Move.From != "":
		return b.Move.GuestStarted
	case !b.Restart.Begun.IsZero():
		return b.Restart.Begun
	}
	return b.Created
}

// Incoming reports whether a guest may still migrate to this boot.
func (b *Boot) Incoming() bool { return b.Migrating() && b.Phase < PhaseEnded }

// Migrating reports whether the boot is the destination of an unfinished migration. Its guest has never run on this
// host.
func (b *Boot) Migrating() bool { return b.Move.From != "" && !b.Move.Done }

// IsFirst reports whether no earlier boot of the instance has run. It returns true for nil.
func (b *Boot) IsFirst() bool { return b == nil || b.Epoch <= 1 || b.First }

// NextEpoch returns the epoch of the instance's next boot.
func (i *Instance) NextEpoch() int64 { return max(i.Epoch, i.LastEpoch) + 1 }

// BootID returns the ID of an instance's boot with the given epoch.
func BootID(instance string, epoch int64) string { return fmt.Sprintf("%s/%d", instance, epoch) }

// ARN returns the instance's ARN.
func (i *Instance) ARN() string {
	return i.ARNOf("ec2", "instance/"+i.ID)
}

// Effective returns the instance's desired state after applying the Outcome of its current boot. A request to terminate
// overrides the Outcome.
func (i *Instance) Effective() Desired {
	if i.Outcome.Epoch == i.Epoch && i.Outcome.Desired != "" && i.Desired != WantTerminated {
		return i.Outcome.Desired
	}
	return i.Desired
}

// State is an instance's state as EC2 names it.
type State struct {
	Code int64
	Name string
}

// EC2's instance states.
var (
	StatePending      = State{0, "pending"}
	StateRunning      = State{16, "running"}
	StateShuttingDown = State{32, "shutting-down"}
	StateTerminated   = State{48, "terminated"}
	StateStopping     = State{64, "stopping"}
	StateStopped      = State{80, "stopped"}
)

// StateOf derives an instance's EC2 state from its desired state and its current boot. The boot is nil if the instance
// never had one.
func StateOf(i *Instance, b *Boot) State {
	gone := b == nil || b.Phase >= PhaseEnded
	switch i.Effective() {
	case WantTerminated:
		if gone {
			return StateTerminated
		}
		return StateShuttingDown
	case WantStopped:
		if gone {
			return StateStopped
		}
		return StateStopping
	}
	switch {
	case b != nil && b.Phase < PhaseRunning && b.Restart.Why != "":
		return StateRunning // as during a reboot
	case b == nil || b.Phase < PhaseRunning || b.Elsewhere || b.Cause == EndRestored:
		return StatePending
	case b.Phase == PhaseRunning, b.Phase >= PhaseEnded && b.Cause == EndFenced:
		return StateRunning // a fenced guest is about to restart on another host, so it is not stopping
	case i.ShutdownAction == "terminate" && b.Cause != EndCrashed && b.Cause != EndFailed:
		return StateShuttingDown // the guest is shutting itself down; package control writes the outcome soon
	default:
		return StateStopping
	}
}

// StateReasonOf returns the instance's state reason, or the zero value if there is none.
func StateReasonOf(i *Instance) Reason {
	if i.Desired != WantTerminated && i.Outcome.Epoch == i.Epoch && i.Outcome.Desired != "" {
		return i.Outcome.Reason
	}
	if i.Desired == WantTerminated && i.Outcome.Desired == WantTerminated {
		return i.Outcome.Reason
	}
	return i.Reason
}

// The code and the description of the scheduled event of a boot with a ScheduledStop.
const (
	StopEventCode        = "instance-stop"
	StopEventDescription = "The instance will be stopped for the maintenance of its host, and started again afterwards"
)

// StopEventID returns the ID of that event, which the API and the metadata service show.
func (b *Boot) StopEventID() string {
	sum := sha256.Sum256(fmt.Append(nil, b.ID, b.ScheduledStop.Unix()))
	return fmt.Sprintf("instance-event-0%x", sum[:8])
}
