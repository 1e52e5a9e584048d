// Package hypervisor is the port to what runs guests: libvirt on a real host, a
// simulation in tests and under --hypervisor=sim. Package hypervisortest holds both
// to the same conduct.
//
// A guest is one boot of an instance, named by (instance, epoch). There is at most
// one guest an instance: whoever wants a newer epoch destroys and forgets the older
// first. A guest that ended stays known, with its cause, until it is forgotten, so
// that a restarted agent still learns why.
package hypervisor

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// Hypervisor runs the guests of one host. Every method may be called from many
// goroutines, and honours its context.
type Hypervisor interface {
	// Start makes the guest and starts it paused: its processes and sockets are there,
	// its taps are open, and no instruction of it has run. It is idempotent for one
	// (instance, epoch), and starts over a guest that ended before it was resumed. It
	// fails with ErrEpoch while a guest of another epoch is known.
	Start(ctx context.Context, spec Spec) error

	// Observe returns our guests, or, if instance is not empty, that instance's: one
	// or none.
	Observe(ctx context.Context, instance string) ([]Guest, error)

	// Signal does something to a guest. It fails with ErrNoGuest if there is no such
	// guest and with ErrEpoch if it is of another epoch: a signal never reaches a boot
	// that it was not meant for.
	Signal(ctx context.Context, instance string, epoch int64, s Signal) error

	// Events returns hints that a guest may have changed, until ctx ends. Events can be
	// lost: one without an instance says that any guest may have changed.
	Events(ctx context.Context) <-chan Event

	// Plug brings a device of a paused or running guest to a state, and a disk that it has to
	// the shape that is wanted: it may get larger, never smaller. It is idempotent, and
	// fails as Signal does, with ErrState once the guest has ended. An interface that is new
	// to the guest opens its tap in the host's namespace. Gone asks the guest to let the
	// device go, and does not wait for it: until then Observe has it. Asked again, the guest
	// is asked again.
	Plug(ctx context.Context, instance string, epoch int64, d Device, want DeviceState) error
}

// Describer is a hypervisor that can show its guests to people. All of ours are.
type Describer interface {
	// Describe says what an operator would look at for a guest.
	Describe(ctx context.Context, instance string) (Description, error)
}

// Machiner is a hypervisor that has several versions of the machine that guests see. A
// guest keeps its own while it runs, and can move only to where that is known.
type Machiner interface {
	// Machines returns the machine types that a guest can be started with, sorted.
	Machines(ctx context.Context, a Accel) ([]string, error)
}

// Grouped is a hypervisor whose guests' processes are of a group of their own.
type Grouped interface {
	// Group returns the group's number. Files that guests share are readable for it.
	Group(ctx context.Context) (gid int, err error)
}

// The errors that callers tell apart. All others are worth another try.
var (
	// ErrNoGuest: the hypervisor knows no guest of that instance.
	ErrNoGuest = errors.New("no such guest")
	// ErrEpoch: the instance's guest belongs to another boot.
	ErrEpoch = errors.New("the guest belongs to another epoch")
	// ErrState: the guest's state does not allow the signal, such as resuming one that
	// has ended.
	ErrState = errors.New("the operation is not allowed in the guest's current state")
	// ErrUnavailable: the hypervisor cannot be reached at present. Guests are not
	// affected.
	ErrUnavailable = errors.New("the hypervisor is unreachable")
	// ErrPassing: the guest could not be started now, for a reason that is not the guest's
	// and passes.
	ErrPassing = errors.New("temporarily unavailable")
)

// Spec is all that a hypervisor needs to know to start a guest.
type Spec struct {
	Instance  string
	Epoch     int64
	VCPUs     int
	MemoryMiB int64
	Accel     Accel
	Machine   string // one of Machiner's; empty: the hypervisor's default
	UEFI      *UEFI  // nil: a BIOS
	Disks     []Disk // the first is the one to boot from
	NICs      []NIC
	MaxNICs   int // that it can have at a time, those plugged later included
	MaxDisks  int // the same
	// HostDevices are the parts of the host that the guest has from its start to its end.
	HostDevices []HostDevice
	// ConsoleSocket is where the serial console listens (one client at a time), and
	// ConsoleLog the file that everything it says is added to. Both directories exist.
	ConsoleSocket string
	ConsoleLog    string
	VNC           bool // a display on a unix socket; left out where QEMU has none
	GuestAgent    bool // a channel for qemu-guest-agent
	Peripherals
	HyperV bool // Hyper-V enlightenments, for Windows; left out without KVM
	// Template says that the guest is booted to be saved for fast launches. Its firmware tells it so, and not that it is on EC2.
	Template bool

	Pinning   *Pinning // nil: the guest runs on the host's shared CPUs
	Burstable bool     // it gets a lower CPU weight, if the host can set one

	// Threads per core, in one socket. It divides VCPUs. 0 gives each vCPU its own socket.
	Threads int
	Nesting Nesting
	// CPUModel is the guest's processor. The zero value is the host's own.
	CPUModel CPUModel
	// IOThreads is the number of threads that serve the disks, including those plugged later. 0 leaves them to QEMU's main loop.
	IOThreads int

	// The rest is set by the hypervisor, not by the caller.
	Host   Host
	Tuning Tuning
	// IdleIOThreads keeps the disks in the main loop. The threads still exist, because a migration cannot change their number.
	IdleIOThreads bool
}

// Accel is how guest instructions run.
type Accel string

// The accelerations.
const (
	KVM Accel = "kvm"
	TCG Accel = "tcg"
)

// Disk is a volume given to a guest. Formats are always said, never found out: the
// guest writes the file's content.
type Disk struct {
	Path    string // of a file; with Ceph, POOL/IMAGE
	Ceph    *Ceph  // nil for a file
	Format  string // qcow2 or raw
	Socket  string // where a disk without a Path is served by NBD: it backs one that a Loader brings over
	Backing *Disk  // what an overlay rests on, down to the last; nil where nothing is
	Serial  string // shown to the guest, at most 20 bytes; empty for none
	// Passphrase is that of an encrypted qcow2 file; empty: it is not encrypted.
	Passphrase Passphrase
	Shape
	// Hotplugged keeps the disk on virtio in a guest with Compatible hardware, so that it can be unplugged.
	Hotplugged bool
	// Name orders a guest's disks, which get their names in the order in which it finds them:
	// vdb, vdc and so on, vda being the first. Empty, or another's: the next that is free.
	Name string
}

// Ceph is how a guest's QEMU reaches the cluster that has a disk.
type Ceph struct {
	Config string // path of ceph.conf
	User   string
	Key    Passphrase // the user's secret, as bytes
}

// Passphrase opens an encrypted disk. It is not printed.
type Passphrase string

// String implements fmt.Stringer.
func (p Passphrase) String() string {
	if p == "" {
		return ""
	}
	return "(hidden)"
}

// GoString implements fmt.GoStringer.
func (p Passphrase) GoString() string { return p.String() }

// Shape is what can change of a disk while a guest has it.
type Shape struct {
	SizeGiB       int // of one that the guest has already; the file says what it begins with. 0: as it is
	IOPS          int // at most, of up to 256 KiB each, as EC2 counts them; 0: no bound
	ThroughputMiB int // a second, at most; 0: no bound
}

// NIC is a network interface. Its tap exists in the host's namespace when Start is
// called; once the guest is paused, the tap may be moved to another.
type NIC struct {
	Tap string
	MAC string
	// Queues is the number of queue pairs; 0 is 1. The tap must be a multiqueue tap if and only if there are several.
	Queues int
}

// Device is what a guest can be given and let go of while it runs: a NIC, a Disk, or a HostDevice that is on USB.
type Device interface {
	// Key is what the guest's devices of its kind differ by: a MAC or a serial.
	Key() string
}

// Key implements Device.
func (n NIC) Key() string { return n.MAC }

// Key implements Device.
func (d Disk) Key() string { return d.Serial }

// DeviceState is how far a guest has a device.
type DeviceState int

// The states of a device.
const (
	Gone DeviceState = iota // the guest has none with that key
	Down                    // it is there and leads nowhere: an interface without a link, a disk whose file was closed
	Up
)

var deviceStateNames = [...]string{"gone", "down", "up"}

// String returns the state's name.
func (s DeviceState) String() string {
	if s < 0 || int(s) >= len(deviceStateNames) {
		return fmt.Sprintf("device(%d)", int(s))
	}
	return deviceStateNames[s]
}

// State is what a guest does.
type State int

// The states of a guest.
const (
	// Paused: its processes are there and no instruction runs.
	Paused State = iota
	// Running: its instructions run.
	Running
	// Ended: none of its processes is there. End says why.
	Ended
)

var stateNames = [...]string{"paused", "running", "ended"}

// String returns the state's name.
func (s State) String() string {
	if s < 0 || int(s) >= len(stateNames) {
		return fmt.Sprintf("state(%d)", int(s))
	}
	return stateNames[s]
}

// End is why a guest ended.
type End string

// The ends of a guest.
const (
	EndNone      End = ""
	EndPoweroff  End = "poweroff"  // it powered itself off, by itself or as Signal asked
	EndOutside   End = "outside"   // it was shut down on its host, by somebody else than Signal
	EndUnseen    End = "unseen"    // it shut down, and it is not known whether by itself
	EndCrashed   End = "crashed"   // its process died
	EndDestroyed End = "destroyed" // Destroy
	EndFailed    End = "failed"    // it could not be started
	// EndUnknown: the guest never started, or the hypervisor no longer knows, as it or
	// the host was restarted.
	EndUnknown End = "unknown"
)

// Guest is one boot as the hypervisor sees it.
type Guest struct {
	Instance string
	Epoch    int64
	State    State
	End      End // when State is Ended
	// Stalled is set on a paused guest that the hypervisor paused itself because its
	// disk failed or is full. Resume tries again.
	Stalled bool
	// Reboots counts how often the guest has rebooted, for whatever reason, since this
	// process began to watch, and LastReboot is when it last did.
	Reboots    int
	LastReboot time.Time
	// LastWatchdog is when this process last saw the guest's watchdog reset it.
	LastWatchdog time.Time
	// LastPanic is when this process last saw the guest's kernel panic. The hypervisor then resets the guest.
	LastPanic time.Time `json:",omitzero"`
	// NICs are the interfaces of a guest that is not ended, by MAC, and Disks its disks, by
	// serial.
	NICs, Disks map[string]DeviceState
	// HostDevices are the parts of the host that a guest that is not ended has, sorted by ID.
	HostDevices []HeldDevice
	// Machine is the machine type of one that is not ended, if the hypervisor has such.
	Machine string
	// Owner is zero for a guest that a release before schema 23 has started.
	Owner Owner
}

// Signal is something to do to a guest.
type Signal string

// The signals. All are idempotent.
const (
	Resume   Signal = "resume"   // run a paused guest
	Shutdown Signal = "shutdown" // press the ACPI power button
	Reboot   Signal = "reboot"   // press the button, and start again once it is off
	Reset    Signal = "reset"    // the reset button
	Destroy  Signal = "destroy"  // end it at once; also ends one that is paused
	Forget   Signal = "forget"   // drop what is known of an ended guest
)

// Event is a hint that a guest may have changed.
type Event struct {
	Instance string // empty: look at all of them
	What     string // in the hypervisor's own words, for the log
}

// Description is what an operator would look at.
type Description struct {
	Definition string   // of the guest, such as its domain XML
	Commands   []string // shell commands that show or reach the same
	Screen     string   // unix socket of the guest's VNC server; empty: it has no screen
}
