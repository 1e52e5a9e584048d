package agent

import (
	"context"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// bases implements migrate.Bases.
type bases struct{ a *Agent }

// Base implements migrate.Bases.
func (b bases) Base(volume string) string { return b.a.set.Volume(volume).GetSnapshot() }

// Bitmap implements migrate.Bases.
func (b bases) Bitmap(volume, snapshot string) string {
	if b.a.snapshots.maker == nil {
		return ""
	}
	return b.a.snapshots.maker.ReplicaBitmap(volume, snapshot)
}

// usesBases reports whether this host can be either end of a migration that sends only the changes since a replica.
func (a *Agent) usesBases(ctx context.Context) bool {
	h, is := a.cfg.Hypervisor.(hypervisor.ChangeSender)
	return is && a.loading.can() && a.cfg.VolumesAtOnce && h.SendsChanges(ctx)
}

// arrivesOnBase reports whether an incoming volume's file is to overlay its snapshot, so that it needs only the changes since then.
func arrivesOnBase(want *agentpb.Volume) bool { return want.Incoming && want.Loading }

// beginsAsSnapshot reports whether a volume's file is created from its snapshot. Other incoming volumes are copied with their guests.
func beginsAsSnapshot(want *agentpb.Volume) bool {
	return want.Snapshot != "" && (!want.Incoming || arrivesOnBase(want))
}

// redirectKept prepares an incomplete file for its renaming. Such a file names its export, and the old name may soon serve other data.
func (a *Agent) redirectKept(ctx context.Context, want *agentpb.Volume) error {
	have, err := a.cfg.Images.Volume(want.Renames)
	if err != nil || have.Source == "" || want.Deleted || !a.loading.can() {
		return nil //nolint:nilerr // the renaming reports a file that cannot be read
	}

	passphrase, err := a.passphrase(ctx, want)
	if err != nil {
		return err
	}
	return a.cfg.Images.Redirect(ctx, want.Renames, a.cfg.Blocks.URL(want.Id), string(passphrase))
}
