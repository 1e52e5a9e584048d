// Package hypervisor defines the interface through which Mica runs virtual machines. Package libvirt implements it on a
// real host, and package sim in tests and under --hypervisor=sim. Package hypervisortest checks that both behave the
// same.
//
// A guest is one boot of an instance. It is identified by the instance's ID and an epoch, a number that grows with each
// boot. An instance has at most one guest on a host, so a caller must destroy and forget the old guest before it starts
// a newer epoch. A guest that has ended stays listed until it is forgotten, so that a restarted host agent can still
// learn why it ended.
package hypervisor

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// Hypervisor runs the guests of one host. All methods are safe for concurrent use, and return when their context ends.
type Hypervisor interface {
	// Start creates the guest and leaves it paused: its process and sockets exist and its tap devices (see NIC) are
	// open, but it has not executed any instruction. Start is idempotent for the same instance and epoch, and starts
	// the guest again if it ended before it was resumed. It fails with ErrEpoch while the instance has a guest of
	// another epoch.
	Start(ctx context.Context, spec Spec) error

	// Observe returns all of Mica's guests on this host. If instance is not empty, it returns only that instance's
	// guest, if there is one.
	Observe(ctx context.Context, instance string) ([]Guest, error)

	// Signal changes a guest's power state. It fails with ErrNoGuest if the instance has no guest, and with ErrEpoch if
	// the guest has another epoch, so a signal never reaches the wrong boot.
	Signal(ctx context.Context, instance string, epoch int64, s Signal) error

	// Events delivers hints that a guest may have changed, until ctx ends. Events can be lost. An event without an
	// instance means that any guest may have changed.
	Events(ctx context.Context) <-chan Event

	// Plug attaches, changes or detaches a device of a paused or running guest. For an attached disk, it also applies
	// the size and I/O limits; a disk can only grow. Plug is idempotent. It returns the same errors as Signal, and
	// ErrState if the guest has ended.
	//
	// The tap device of a new NIC must be in the host's network namespace. Detaching (Gone) needs the cooperation of
	// the guest's kernel, and Plug does not wait for it: Observe lists the device until the guest releases it. Each
	// call repeats the request.
	Plug(ctx context.Context, instance string, epoch int64, d Device, want DeviceState) error
}

// Describer is a hypervisor that can describe a guest for debugging.
type Describer interface {
	// Describe returns the guest's definition, and commands to inspect it.
	Describe(ctx context.Context, instance string) (Description, error)
}

// MachineTypeLister is a hypervisor that has versioned machine types, such as QEMU's pc-q35-7.2. A machine type fixes
// the virtual chipset. A guest keeps its machine type while it runs, so it can migrate only to a host that supports
// that type.
type MachineTypeLister interface {
	// Machines returns the machine types that a guest can be started with, sorted.
	Machines(ctx context.Context, a Accel) ([]string, error)
}

// GroupProvider is a hypervisor whose guests' processes run under a particular Unix group.
type GroupProvider interface {
	// Group returns the ID of that group. Files that guests share, such as images, must be readable by it.
	Group(ctx context.Context) (gid int, err error)
}

// The errors that callers handle specially. Callers retry after any other error.
var (
	// ErrNoGuest means that the instance has no guest on this host.
	ErrNoGuest = errors.New("no such guest")
	// ErrEpoch means that the instance's guest belongs to another boot.
	ErrEpoch = errors.New("the guest belongs to another epoch")
	// ErrState means that the guest's state does not allow the operation. For example, a guest that has ended cannot be
	// resumed.
	ErrState = errors.New("the operation is not allowed in the guest's current state")
	// ErrUnavailable means that the hypervisor cannot be reached at present. Guests keep running.
	ErrUnavailable = errors.New("the hypervisor is unreachable")
	// ErrTransient means that the guest could not be started because of a temporary problem on the host.
	ErrTransient = errors.New("temporarily unavailable")
)

// Spec describes the guest to start.
type Spec struct {
	Instance  string // the instance's ID
	Epoch     int64  // the boot's number, which grows with each boot of the instance
	VCPUs     int
	MemoryMiB int64
	Accel     Accel
	Machine   string // the virtual chipset, one of MachineTypeLister.Machines; empty for the default
	UEFI      *UEFI  // nil boots with a BIOS
	Disks     []Disk // the guest boots from the first disk
	NICs      []NIC
	MaxNICs   int // the most NICs at a time, including hot-plugged NICs
	MaxDisks  int // the most disks at a time, including hot-plugged disks
	// HostDevices are the host's devices that are passed through to the guest for as long as it runs.
	HostDevices []HostDevice
	// ConsoleSocket is the Unix socket of the serial console, which accepts one client at a time. The console's output
	// is also appended to the file ConsoleLog. Both directories must exist.
	ConsoleSocket string
	ConsoleLog    string
	VNC           bool // add a screen, served on a Unix socket; ignored if QEMU lacks VNC
	GuestAgent    bool // add a channel to qemu-guest-agent, a daemon in the guest
	Peripherals
	HyperV bool // imitate Hyper-V's interfaces ("enlightenments"), which speed up Windows; ignored without KVM
	// Template means that the guest boots only to have its memory saved, so that later instances can start from that
	// memory. The serial number in its firmware's tables (SMBIOS) tells the software in the guest so.
	Template bool

	Pinning   *Pinning // host cores for this guest only; nil runs it on the CPUs that guests share
	Burstable bool     // the guest gets less CPU time than others when they compete, if the host supports that

	// Threads is the number of threads per core, and must divide VCPUs. All cores are in one socket. 0 gives each vCPU
	// its own socket.
	Threads int
	Nesting Nesting // whether the guest can run virtual machines itself
	// CPUModel is the guest's processor. The zero value passes the host's processor through.
	CPUModel CPUModel
	// IOThreads is the number of QEMU's threads that serve the disks, including disks that are plugged in later. With
	// 0, QEMU's main thread serves the disks.
	IOThreads int

	// The remaining fields are set by the hypervisor, not by the caller.
	Host   Host   // the settings that all guests of this host share
	Tuning Tuning // the guest's host CPUs and scheduling weight
	// IdleIOThreads has QEMU's main thread serve the disks although the guest has I/O threads. Those threads must still
	// exist, because a migration cannot change their number.
	IdleIOThreads bool
}

// Accel is how QEMU runs guest code: directly on the processor (KVM), or by emulation in software (TCG).
type Accel string

// QEMU's accelerators.
const (
	KVM Accel = "kvm"
	TCG Accel = "tcg"
)

// Disk is a volume attached to a guest. Its format is always stated. If QEMU detected the format, a guest could write a
// qcow2 header to a raw disk, and read any file of the host by naming it as the backing file.
type Disk struct {
	Path    string // the file, or the name of a Ceph image as POOL/IMAGE
	Ceph    *Ceph  // nil for a file
	Format  string // qcow2 or raw
	Socket  string // for a backing disk without a Path: the Unix socket of the Network Block Device server with its data
	Backing *Disk  // the disk that supplies the blocks that this disk has not written; nil if there is none
	Serial  string // shown to the guest, at most 20 bytes; empty for none
	// Passphrase opens an encrypted qcow2 file. It is empty if the file is not encrypted.
	Passphrase Passphrase
	Shape
	// Hotplugged makes this a virtio disk even in a guest whose other disks are emulated SATA (Compatible), because
	// SATA disks cannot be unplugged.
	Hotplugged bool
	// Name is the preferred device name, such as vdb. It only orders the disks, because the guest names them in the
	// order in which it finds them. If Name is empty or taken, the disk gets the first free name.
	Name string
}

// Ceph says how QEMU connects to the Ceph cluster that stores a disk.
type Ceph struct {
	Config string     // path of ceph.conf
	User   string     // the Ceph user to authenticate as
	Key    Passphrase // that user's secret key, as raw bytes
}

// Passphrase opens an encrypted disk. Formatting it with fmt hides its value.
type Passphrase string

// String hides the passphrase from the verbs %s and %v.
func (p Passphrase) String() string {
	if p == "" {
		return ""
	}
	return "(hidden)"
}

// GoString hides the passphrase from the verb %#v.
func (p Passphrase) GoString() string { return p.String() }

// Shape is a disk's size and I/O limits, which can change while the disk is attached.
type Shape struct {
	SizeGiB int // the size to grow an attached disk to; 0 keeps the size of its file
	// The limit of operations per second; as in EC2, each 256 KiB of a larger request counts as one; 0 is unlimited.
	IOPS          int
	ThroughputMiB int // the limit of MiB per second; 0 is unlimited
}

// NIC is a guest's network interface. On the host, its frames enter and leave through a tap, a virtual network device
// that QEMU reads and writes. The tap must be in the host's network namespace when Start is called. After Start, QEMU
// has the tap open, and the tap may move to another namespace.
type NIC struct {
	Tap string // the name of the tap device
	MAC string
	// Queues is the number of pairs of receive and transmit queues; 0 means 1. The tap must be a multiqueue tap if and
	// only if there are several.
	Queues int
}

// Device is something that can be hot-plugged into a running guest: a NIC, a Disk, or a USB HostDevice.
type Device interface {
	// Key identifies the device among the guest's devices of the same kind: a MAC address, a serial number or an ID.
	Key() string
}

// Key implements Device.
func (n NIC) Key() string { return n.MAC }

// Key implements Device.
func (d Disk) Key() string { return d.Serial }

// DeviceState says whether a device is attached to a guest, and whether it works.
type DeviceState int

// The states of a device.
const (
	Gone DeviceState = iota // not attached
	Down                    // attached but disconnected: a NIC without a link, or a disk whose file was closed
	Up                      // attached and working
)

var deviceStateNames = [...]string{"gone", "down", "up"}

// String returns the state's name.
func (s DeviceState) String() string {
	if s < 0 || int(s) >= len(deviceStateNames) {
		return fmt.Sprintf("device(%d)", int(s))
	}
	return deviceStateNames[s]
}

// State is a guest's run state.
type State int

// The states of a guest.
const (
	// Paused means that the guest's process exists, but executes no guest code.
	Paused State = iota
	// Running means that the guest executes code.
	Running
	// Ended means that the guest's process has exited. Guest.End says why.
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

// End says why a guest ended.
type End string

// The reasons for a guest's end.
const (
	EndNone         End = ""          // the guest has not ended
	EndPoweroff     End = "poweroff"  // the guest powered off, by itself or after the signal Shutdown
	EndHostShutdown End = "outside"   // something on the host other than Mica shut it down, such as `virsh shutdown`
	EndUnattributed End = "unseen"    // the guest shut down, and it is unknown who asked for that
	EndCrashed      End = "crashed"   // its process died
	EndDestroyed    End = "destroyed" // the signal Destroy killed it
	EndFailed       End = "failed"    // it could not be started
	// EndUnknown means that the guest never started, or that the reason was lost in a restart of libvirtd or the host.
	EndUnknown End = "unknown"
)

// Guest is the observed state of one boot of an instance.
type Guest struct {
	Instance string // the instance's ID
	Epoch    int64  // the boot's number, which grows with each boot of the instance
	State    State
	End      End // when State is Ended
	// Stalled is set if the hypervisor paused the guest because a disk failed or its storage is full. Resume retries
	// the I/O.
	Stalled bool
	// Reboots counts the guest's reboots, whatever their cause, since Mica's host agent started. LastReboot is the time
	// of the latest.
	Reboots    int
	LastReboot time.Time
	// LastWatchdog is when the host agent last saw the guest hang and be reset by its watchdog timer.
	LastWatchdog time.Time
	// LastPanic is when the host agent last saw the guest's kernel panic. The hypervisor then resets the guest.
	LastPanic time.Time `json:",omitzero"`
	// NICs has the state of each interface by MAC address, and Disks of each disk by serial number. Both are empty if
	// the guest has ended.
	NICs, Disks map[string]DeviceState
	// HostDevices are the passed-through devices, sorted by ID. There are none if the guest has ended.
	HostDevices []AssignedDevice
	// Machine is QEMU's machine type, such as pc-q35-7.2. It is empty if the guest has ended or is simulated.
	Machine string
	// Owner is the installation of Mica that started the guest. It is zero if an old release, before database schema
	// 23, started it.
	Owner Owner
}

// Signal is a command that changes a guest's power state.
type Signal string

// The signals. All are idempotent.
const (
	Resume   Signal = "resume"   // run a paused guest
	Shutdown Signal = "shutdown" // press the ACPI power button, which asks the guest to shut down
	Reboot   Signal = "reboot"   // press the power button, and boot again when the guest has shut down
	Reset    Signal = "reset"    // reset the machine without warning the guest
	Destroy  Signal = "destroy"  // kill the guest at once, even if it is paused
	Forget   Signal = "forget"   // remove a guest that has ended, so that Observe no longer lists it
)

// Event is a hint that a guest may have changed.
type Event struct {
	Instance string // empty if any guest may have changed
	What     string // the hypervisor's name for the event; only for the log
}

// Description helps an operator to inspect a guest.
type Description struct {
	Definition string   // the guest's definition, such as libvirt's domain XML
	Commands   []string // shell commands that inspect the guest
	Screen     string   // the Unix socket of the guest's VNC server; empty if it has no screen
}
