package hypervisor

import "context"

// Migrator is a hypervisor that can move running guests between hosts (live migration). Each host talks only to its
// local hypervisor. The messages between the hosts go through a Receiver. An epoch is the number of an instance's boot.
//
// The two copies of a guest never run at the same time. The source pauses its guest for the last part of the transfer.
// The destination's guest stays paused until that host resumes it.
type Migrator interface {
	// Send transfers a guest to the destination, and leaves it paused on both hosts. After an error, the guest stays on
	// this host and keeps running, unless the hypervisor became unreachable meanwhile. Cancel ctx to abort the
	// migration.
	Send(ctx context.Context, instance string, epoch int64, route Route, to Receiver) (SentGuest, error)

	// Receive prepares this host for the offered guest, which will run here with the given spec.
	Receive(ctx context.Context, spec Spec, route Route, offer Offer) (IncomingGuest, error)
}

// ChangeSender is a Migrator that can send only a disk's changed blocks, if the destination has an older copy of the
// disk. The destination lists such disks in Answer.Bitmaps.
type ChangeSender interface {
	// SendsChanges reports whether the installed QEMU is recent enough to send only the changes.
	SendsChanges(ctx context.Context) bool
	// EndSending removes the disk copy jobs that a failed or interrupted Send has left in a guest's QEMU. Until then,
	// the guest's disks may refuse other operations. It is not an error if nothing is left, or if the guest has ended.
	EndSending(ctx context.Context, instance string, epoch int64) error
}

// SocketMigrator is a Migrator that transfers data through Unix sockets. It chooses their paths, because the host's
// security policy restricts which paths QEMU may use.
type SocketMigrator interface {
	// MigrationSocket returns the socket path for one data stream of a migration. epoch is the guest's epoch on this
	// host.
	MigrationSocket(instance string, epoch int64, stream string) string
}

// Route names the local Unix sockets of a migration. The source's QEMU connects to its sockets, and the destination's
// QEMU listens on its sockets. The caller forwards the data between the hosts.
type Route struct {
	Memory string // path of the socket for the guest's memory
	Disks  string // path of the socket for its disks; empty if the hosts share the disks' storage
}

// Offer is the source's description of a guest, and the first message of a migration.
type Offer struct {
	Definition string `json:"definition"` // the guest's definition on the source, such as libvirt's XML
	Cookie     []byte `json:"cookie"`     // opaque data for the destination's libvirt
	// CPU describes the processor that the guest sees, so that the destination can check its compatibility. Older
	// releases omit it.
	CPU string `json:"cpu,omitempty"`
}

// Answer is the destination's reply to an Offer.
type Answer struct {
	Definition string `json:"definition"` // the guest's definition on the destination
	Cookie     []byte `json:"cookie"`     // opaque data for the source's libvirt
	// Bitmaps lists, by serial number, the disks of which the destination has an older copy. Each value names the dirty
	// bitmap in which the source's QEMU has marked the blocks changed since that copy. If the name is empty or the
	// bitmap is unusable, the whole disk is sent, including the image that it is based on.
	Bitmaps map[string]string `json:"-"`
}

// Receiver is the source's interface to the destination host.
type Receiver interface {
	// Prepare sends the offer to the destination, and returns its answer.
	Prepare(ctx context.Context, o Offer) (Answer, error)
	// Finish tells the destination that the transfer is complete or cancelled, and passes on libvirt's opaque cookie.
	// If cancelled is false and Finish returns nil, the destination has the whole guest, paused.
	Finish(ctx context.Context, cookie []byte, cancelled bool) error
}

// SentGuest is a guest that has been transferred to the destination, and is still paused on this host.
type SentGuest interface {
	// Release ends the guest on this host.
	Release(ctx context.Context) error
}

// IncomingGuest is a guest that is migrating to this host.
type IncomingGuest interface {
	// Answer returns the reply to send to the source.
	Answer() Answer
	// Finish waits until the guest has arrived completely, or discards it if cancelled is set.
	Finish(ctx context.Context, cookie []byte, cancelled bool) error
	// Close discards the guest unless Finish has succeeded.
	Close()
}
