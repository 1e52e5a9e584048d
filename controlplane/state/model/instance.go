package model

import (
	"fmt"
	"time"
)

// Desired is what an instance should be.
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

// Outcome is what the end of a boot makes of its instance: a guest that powered
// itself off is stopped or terminated, as its owner asked.
type Outcome struct {
	Epoch   int64
	Desired Desired
	Reason  Reason
	At      time.Time
}

// Placement is what an instance asks of the hosts it is to run on.
type Placement struct {
	Tenancy   string // default (or empty), dedicated or host
	Affinity  string // default (or empty) or host: only the Dedicated Host it is on
	HostID    string // h-...: the Dedicated Host that it must be on; empty is any
	GroupID   string // of a placement group
	Partition int    // of the group: what it is in, or is to be in; 0 is any
	// Chosen says that Partition was the scheduler's choice, which the next start
	// may make again.
	Chosen bool

	Accel string // kvm or tcg, as its type asks of the hosts; empty is any

	// Which capacity reservations it may run in: open (or empty), none, or a Target.
	Preference string
	Target     string // cr-...
}

// Instance is durable: what the user asked for.
type Instance struct {
	ID string
	Owned
	Zone           string
	ReservationID  string
	LaunchIndex    int
	ImageID        string
	Type           string
	Arch           string
	Platform       string `since:"10"` // of its image: PlatformWindows or empty
	KeyName        string
	PublicKey      string // of KeyName, as it was at launch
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
	LaunchTime     time.Time // of the latest start
	Created        time.Time
	Tags           Tags
	HostPrivateDNS string // private DNS name, without the domain
	// Hostname is how it is named: ip-name or resource-name. Empty, in rows of before there
	// were others, is ip-name, and ARecord the subnet's.
	Hostname string
	ARecord  bool // its resource name leads to its address
	// AAAARecord means that its resource name also resolves to the first IPv6 address of its primary interface.
	AAAARecord bool `since:"11"`
	Placement  Placement
	// CPUClass is what its type had at its latest start.
	CPUClass CPUClass `since:"10"`
	// Firmware is what its guests start by, for good; none is a BIOS.
	Firmware []string `since:"2"`
	// Profile is by what its guests have a role.
	Profile ProfileAssociation `since:"2"`
	// Hibernation says that it was launched so that it can be hibernated.
	Hibernation bool `since:"4"`
	// Devices are the host devices that its tag and its type asked for at its latest start, granted devices first.
	Devices []DeviceNeed `since:"10"`
	// Store is what its type had at its latest start.
	Store InstanceStore `since:"4"`
	// Memory names the saved memory that its next guest continues from: the boot that was hibernated, or a FastLaunch.
	// It is cleared when that guest runs. See lifecycle's memory.go.
	Memory string `since:"4"`
	Spot   Spot   `since:"5"`
	// Saved describes the hibernated guest that Memory names. It is zero if the guest was hibernated before schema 6.
	Saved SavedGuest `since:"6"`
	CPU   CPUOptions `since:"6"`
	// ImageHardware is the hardware set that its image had at launch. See HardwareSet.
	ImageHardware string `since:"10"`
	// CDDrives is set when the instance gets its first CD. From then on, all its guests have CD drives.
	CDDrives bool `since:"10"`

	// Desired, Epoch and what belongs to them are written by Run, Start, Stop, Reboot
	// and TerminateInstances. Epoch numbers the boots; it grows with each start. The
	// lifecycle package sets ForceStop too when a guest does not go down in time, and
	// Transition when its host is silent.
	Desired     Desired
	DesiredAt   time.Time
	Epoch       int64
	LastEpoch   int64 // the highest that a boot was given, those that it never moved to included; 0 is Epoch
	ForceStop   bool
	RebootCount int64 // grows with each RebootInstances; the host compares
	Reason      Reason
	Transition  string // StateTransitionReason

	// Outcome is written by the lifecycle package.
	Outcome Outcome
	// Password is written by the lifecycle package.
	Password Password `since:"10"`

	// Terminated is written by the lifecycle package when all is released; the row is
	// shown for an hour longer.
	Terminated time.Time
}

// Phase is how far a boot has come. It only moves forward.
type Phase int

// The phases of a boot. From PhaseAssigned to PhaseRunning they follow the host's
// work; PhaseEnded means that no process of the guest is left; PhaseReleased that
// nothing of it is left on the host.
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
	EndAsked    EndCause = "asked"    // stop or terminate
	EndPoweroff EndCause = "poweroff" // the guest shut itself down
	EndCrashed  EndCause = "crashed"  // QEMU died, or the guest's kernel did
	EndFailed   EndCause = "failed"   // it never ran
	EndFenced   EndCause = "fenced"   // its host lost touch; it is started again, elsewhere if need be
	// EndRestored: the guest ran when a backup was made, and the restored cloud has not yet found a host for it.
	EndRestored EndCause = "restored"
	EndMoved    EndCause = "moved" // another host has the guest, as the boot of a later epoch
	// EndHost: its host went down, or is going down. It runs again when the host is back. A
	// host that is going down starts nothing: a boot that it is given waits until it is back.
	EndHost EndCause = "host"
	// EndOutside: it was shut down on its host without Mica, such as by virsh, while the host
	// stays up; or it shut down and nobody can say who wanted that. It is stopped, and never
	// terminated.
	EndOutside EndCause = "outside"
)

// BootEvent is a moment of a boot's timeline.
type BootEvent struct {
	Name   string // accepted, committed, placed, image-ready, ...
	At     time.Time
	Detail string
}

// NetworkSize is what an instance type may have of the network. Zero is no bound, except
// Interfaces, where it says that none can be added while the guest runs.
type NetworkSize struct {
	Interfaces   int // at most
	BaselineMbps int // megabits a second, each way, that it always has
	BurstMbps    int // and that it has for a while
}

// Boot is one incarnation of an instance on a host. Its epoch is the fencing token.
type Boot struct {
	ID        string // BootID(instance, epoch)
	Instance  string
	Epoch     int64
	Host      string
	VCPUs     int
	MemoryMiB int
	Network   NetworkSize
	Created   time.Time
	Placement string // why this host, as the scheduler said

	// What it holds besides the host's capacity; given back when it ends.
	Account     string // whose it is
	Dedicated   bool   // it shares its host with its account's dedicated boots alone
	Group       string // placement group
	Partition   int
	Reservation string // the capacity reservation with the slot that it has
	// Devices are the parts of the host that the guest has. They are given back when the host confirms the end.
	Devices []DeviceRef `since:"10"`

	// What follows is written by dispatch, from the host's reports. A report of an old
	// epoch is refused.
	Phase      Phase
	Cause      EndCause
	Reason     Reason
	Steps      []BootEvent // in the order they were reported, one a name
	LastChange time.Time

	// Guarded says that the host's guardian ends the guest when the host's lease has run
	// out. It never goes back to false.
	Guarded bool
	// Impaired says what the running guest lacks of its host, and what to do; empty if nothing.
	Impaired      string    `since:"2"`
	ImpairedSince time.Time `since:"2"`

	// Pinning is set if the guest is dedicated. The boot holds those cores and huge pages until it has ended.
	Pinning Pinning `since:"10"`

	// Move is set on a boot that another host's guest moves to, or did. See lifecycle's
	// migrate.go, which writes it.
	Move Move

	// What follows is written by lifecycle's reschedule.go. Attempts are the hosts that could
	// not start the guest, for which this boot was placed, oldest first. First says that no
	// boot before has run: the root volume is made again. Elsewhere says that the boot failed
	// and the next is to be placed on another host.
	Attempts  []Attempt `since:"2"`
	First     bool      `since:"2"`
	Elsewhere bool      `since:"2"`

	// Restart is set on a boot that nobody asked for: its instance was to run, and the boot
	// before it ended. See lifecycle's restart.go, which writes it.
	Restart Restart `since:"2"`

	// Machine is the machine type that the guest is to be started with, empty for its host's
	// default; MachineSeen is what it has, if that is another.
	Machine     string `since:"2"`
	MachineSeen string `since:"2"`
	// GuestAgent says that the guest has a channel for qemu-guest-agent. It cannot move to a host that knows none.
	GuestAgent bool `since:"4"`
	// Spot says that its room can be taken back. AwaitsRoom says that Spot guests of its host have to end before it begins.
	Spot       bool `since:"5"`
	AwaitsRoom bool `since:"5"`

	Hardware Hardware `since:"6"`
	RunTime  RunTime  `since:"12"`
}

// Attempt is a host that could not start a guest, and why.
type Attempt struct {
	Host   string
	Reason Reason
}

// Restart is why a boot was begun without a user's start, and when its host is given it.
type Restart struct {
	Why    string    // what ended the boot before it, for people; empty: a user started it
	ByHost bool      // it was the host that ended, not the guest
	Count  int       // how many boots in a row ended soon, or failed, before it; 0 after a host's end
	After  time.Time // it does not begin before
	Begun  time.Time // when its host was first sent it; zero: it waits for its turn
}

// Waits reports whether a boot was never sent to its host, as others go first.
func (b *Boot) Waits() bool { return (b.Restart.Why != "" || b.AwaitsRoom) && b.Restart.Begun.IsZero() }

// Move is how a boot came to its host with a running guest.
type Move struct {
	From   string // host; empty: it was started
	Epoch  int64  // of the boot that moves
	By     string // who asked
	Ready  bool   // the host waits for the guest
	Cancel string // why it is not wanted any more: the source decides whether it is too late
	Done   bool   // the guest is this boot now
}

// Incoming reports whether a guest may still move to this boot.
func (b *Boot) Incoming() bool { return b.Migrating() && b.Phase < PhaseEnded }

// Migrating reports whether it is of a migration that is not done: its guest never was here.
func (b *Boot) Migrating() bool { return b.Move.From != "" && !b.Move.Done }

// IsFirst reports whether no boot before this one has run; nil is before the first.
func (b *Boot) IsFirst() bool { return b == nil || b.Epoch <= 1 || b.First }

// NextEpoch is what the instance's next boot is numbered.
func (i *Instance) NextEpoch() int64 { return max(i.Epoch, i.LastEpoch) + 1 }

// BootID names the boot of an epoch.
func BootID(instance string, epoch int64) string { return fmt.Sprintf("%s/%d", instance, epoch) }

// ARN names the instance.
func (i *Instance) ARN() string {
	return i.ARNOf("ec2", "instance/"+i.ID)
}

// Effective returns what the instance should be once the end of its present boot is
// taken into account. Terminated wins over all.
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

// StateOf derives an instance's state from what is wanted of it and from its present
// boot, which is nil when there never was one.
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
		return StateRunning // one that its host lost is about to run elsewhere: nobody stops it
	case i.ShutdownAction == "terminate" && b.Cause != EndCrashed && b.Cause != EndFailed:
		return StateShuttingDown // the guest is going down by itself; control writes the outcome soon
	default:
		return StateStopping
	}
}

// StateReasonOf returns the reason to show beside the state, zero if there is none.
func StateReasonOf(i *Instance) Reason {
	if i.Desired != WantTerminated && i.Outcome.Epoch == i.Epoch && i.Outcome.Desired != "" {
		return i.Outcome.Reason
	}
	if i.Desired == WantTerminated && i.Outcome.Desired == WantTerminated {
		return i.Outcome.Reason
	}
	return i.Reason
}
