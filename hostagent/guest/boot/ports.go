package boot

import (
	"context"
	"errors"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// Volumes provides the volumes (virtual disks) of a boot, which is one run of an instance on this host. The methods are
// idempotent. They return ErrNotYet while background work is in progress, and a *Failure if retrying cannot help.
type Volumes interface {
	// Image makes sure that the image from which a volume was created is on this host.
	Image(ctx context.Context, volume string) error
	// Volume makes sure that the volume's file is on this host, and returns its location.
	Volume(ctx context.Context, volume string) (hypervisor.Disk, error)
	// Shape returns the volume's desired size and I/O limits, or zero if the volume is unknown.
	Shape(volume string) hypervisor.Shape
	// UEFI makes sure that the guest's UEFI variables (its firmware settings) exist, and returns its firmware
	// configuration. It returns nil if the guest boots with a BIOS.
	UEFI(ctx context.Context, b *agentpb.Boot) (*hypervisor.UEFI, error)
	// Drop removes the volume's file, unless the control plane wants the volume on this host.
	Drop(ctx context.Context, volume string) error
	// Abandon removes a volume's file after its guest has failed to start here, so that the start can be retried on
	// another host. It keeps a file that contains written data.
	Abandon(volume string) error
}

// Memories saves and restores the RAM of guests. It serves hibernation, and fast launch, which starts a guest from
// saved memory instead of booting it. The memory is stored next to the root volume. Save and Restore take time in
// proportion to the memory's size.
type Memories interface {
	// Save pauses the boot's guest and stores its memory durably, under the name that b gives.
	Save(ctx context.Context, b *agentpb.Boot) error
	// Has reports whether the saved memory that b names is on this host.
	Has(b *agentpb.Boot) (bool, error)
	// Restore starts a paused guest from the saved memory that b names.
	Restore(ctx context.Context, b *agentpb.Boot, spec hypervisor.Spec) error
	// Forget durably removes all saved memory that is stored with the boot's volumes.
	Forget(b *agentpb.Boot) error
	// OnResume is called when a restored guest has been resumed.
	OnResume(b *agentpb.Boot)
}

// Mover performs live migrations between hosts.
type Mover interface {
	// Expect allows the given source host to send a guest to this host. The arriving guest is created from spec.
	Expect(spec hypervisor.Spec, from *agentpb.From)
	// Expects reports whether Expect was called for the instance's boot with the number epoch. It stays true after the
	// guest has arrived.
	Expects(instance string, epoch int64) bool
	// Forget undoes Expect.
	Forget(instance string)
	// RestoreConnections tells this host's firewall about a migrated guest's open network connections, so that it does
	// not drop their packets. It is called before the guest resumes.
	RestoreConnections(ctx context.Context, b *agentpb.Boot) error
	// Send migrates a guest to the destination that b names. On success, the destination has the guest's complete
	// state, and the guest is paused here. After an error, the guest remains on this host.
	Send(ctx context.Context, b *agentpb.Boot) (hypervisor.SentGuest, error)
}

// Network connects a boot's interfaces. Each interface has a tap: a virtual Ethernet device on the host, through which
// QEMU passes the guest's frames. The methods that make changes are idempotent, and may return ErrNotYet or a *Failure.
type Network interface {
	// Apply sets up the boot's VPC on this host: the network namespace, bridges, firewall rules, DHCP and the metadata
	// service. It must finish before the guest can send a packet.
	Apply(ctx context.Context, b *agentpb.Boot) error
	// Tap returns the location of an interface's tap.
	Tap(ctx context.Context, nic NIC) (TapState, error)
	// CreateTap creates the tap in the host's network namespace, with as many packet queues as the interface has.
	CreateTap(ctx context.Context, nic NIC) error
	// AttachTap moves the tap into its VPC's namespace, adds it to its bridge, and brings it up.
	AttachTap(ctx context.Context, nic NIC) error
	// RemoveTap deletes the tap, wherever it is.
	RemoveTap(ctx context.Context, nic NIC) error
}

// Guardian kills guests that the control plane may restart on another host, so that an instance never runs twice. The
// host holds a lease: a permission to run these guests, which expires unless contact with the control plane renews it.
// When the lease expires, the guardian kills the guests that were registered with Mark.
type Guardian interface {
	// Mark registers a guest to be killed when the lease expires. The mark is in effect when Mark returns.
	Mark(instance string, epoch int64) error
	// Unmark removes an instance's mark.
	Unmark(instance string) error
	// CheckLease returns nil if a marked guest may start now.
	CheckLease() error
	// MayMarkRunning reports whether Mark is safe for a guest that already runs: the guardian would not kill it at
	// once.
	MayMarkRunning() bool
	// Ended reports whether the guardian has killed a boot's guest.
	Ended(instance string, epoch int64) bool
}

// TapState is the location of a tap device.
type TapState int

// The locations of a tap.
const (
	TapAbsent   TapState = iota // the tap does not exist
	TapInHost                   // in the host's namespace, for QEMU to open
	TapAttached                 // in its VPC's namespace
)

// TapName returns the name of an interface's tap: "tap" and the last 11 digits of the interface's ID. Linux limits a
// link name to 15 bytes.
func TapName(eni string) string { return "tap" + eni[max(0, len(eni)-11):] }

// ErrNotYet means that the requested resource is still being prepared. The executor tries again later, and does not
// count a failure.
var ErrNotYet = errors.New("not ready yet")

// Failure is a permanent error, which fails a boot that has not run yet. Code is an EC2 error code, such as
// Server.InternalError. Message is shown to the user.
type Failure struct {
	Code    string
	Message string
}

// Error returns the code and the message.
func (f *Failure) Error() string { return f.Code + ": " + f.Message }
