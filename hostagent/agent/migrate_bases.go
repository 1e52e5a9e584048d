package agent

import (
	"context"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// migrationBases implements migrate.Bases. A base is a snapshot of a volume that was copied to the destination host
// earlier, for failover. A migration then needs to send only the blocks that changed since that snapshot.
type migrationBases struct{ a *Agent }

// Base returns the ID of the snapshot from which this host creates the file of an incoming volume.
func (b migrationBases) Base(volume string) string {
	return b.a.assignments.Volume(volume).GetSnapshot()
}

// Bitmap returns the name of the bitmap in which QEMU tracks the blocks of a volume that have changed since a snapshot,
// or "" if there is none.
func (b migrationBases) Bitmap(volume, snapshot string) string {
	if b.a.snapshots.maker == nil {
		return ""
	}
	return b.a.snapshots.maker.ReplicaBitmap(volume, snapshot)
}

// supportsBases reports whether this host can be the source or destination of a migration that sends only the changes
// since a replicated snapshot.
func (a *Agent) supportsBases(ctx context.Context) bool {
	h, is := a.cfg.Hypervisor.(hypervisor.ChangeSender)
	return is && a.loader.supported() && a.cfg.UseVolumesWhileLoading && h.SendsChanges(ctx)
}

// arrivesAsOverlay reports whether a migrating volume's new file is an overlay: it stores only the changes since a
// snapshot that this host already has, so only those changes are transferred.
func arrivesAsOverlay(want *agentpb.Volume) bool { return want.Incoming && want.Loading }

// createdFromSnapshot reports whether a volume's file is created from its snapshot. That is false for a volume that is
// copied in full with its migrating guest.
func createdFromSnapshot(want *agentpb.Volume) bool {
	return want.Snapshot != "" && (!want.Incoming || arrivesAsOverlay(want))
}

// redirectBeforeRename prepares the file of the volume want.Renames for being renamed to want.Id. If the file is still
// being filled from a snapshot, it stores the URL from which it reads missing blocks. That URL contains the old volume
// ID and may soon serve other data, so it is replaced with the URL for want.Id.
func (a *Agent) redirectBeforeRename(ctx context.Context, want *agentpb.Volume) error {
	have, err := a.cfg.Images.Volume(want.Renames)
	if err != nil || have.Source == "" || want.Deleted || !a.loader.supported() {
		return nil //nolint:nilerr // the rename that follows reports a file that cannot be read
	}

	passphrase, err := a.passphrase(ctx, want)
	if err != nil {
		return err
	}
	return a.cfg.Images.Redirect(ctx, want.Renames, a.cfg.Blocks.URL(want.Id), string(passphrase))
}
