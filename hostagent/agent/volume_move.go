package agent

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"time"

	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/proto/agentpb"
)

// When a volume is attached to an instance on another host, its file is copied there in full. The servers drive four
// steps through the volume's assignment, the desired state that they send to each host. First, the source host allows
// the copy (Volume.To). Second, the destination host copies the file (Volume.From), and reports when the copy is on
// disk. Third, the servers assign the volume to the destination host. Fourth, the source host deletes its file. A host
// or server that crashes repeats its step.

// receiveVolume copies a volume's file to this host in the background, without a time limit, and reports its arrival.
// It returns the delay until it must be called again, or zero.
func (a *Agent) receiveVolume(ctx context.Context, want *agentpb.Volume) (time.Duration, error) {
	from := want.From
	if a.cfg.Images == nil { // a simulated volume has no content
		a.reports.setVolume(&agentpb.VolumeStatus{Id: want.Id, State: agentpb.VolumeStatus_CREATED, SizeGib: want.SizeGib, Arrived: from.Move})
		return 0, nil
	}

	// This host may have an old file of the volume that is to be kept as a copy for failover. Rename that file first,
	// so that it is not overwritten.
	if err := a.snapshots.held.holdIfAssigned(want.Id); err != nil {
		return 0, err
	}
	have, err := a.cfg.Images.ReceivedMove(want.Id)
	if err != nil {
		return 0, err
	}
	if have == from.Move {
		a.reportVolume(want, "")
		return 0, nil
	}

	if a.mover == nil {
		return 0, errors.New("this host does not accept volumes from other hosts")
	}

	// Stop waiting after a second. The copy continues, and has the volume reconciled again when it succeeds.
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	copied := a.fetches.wait(ctx, fmt.Sprintf("%s/%d", want.Id, from.Move), func(ctx context.Context, _ string) error {
		err := a.copyVolumeFiles(ctx, want)
		if err == nil { // doing this after a failure too would retry at once, without a backoff
			a.volumeLoop.Hint(want.Id)
			return nil
		}
		a.reports.setVolume(&agentpb.VolumeStatus{Id: want.Id, Impaired: "cannot copy the volume to its new host: " + err.Error()})
		return err
	})

	switch {
	case copied == nil:
		return 15 * time.Second, nil
	case copied.err != nil:
		return 0, fmt.Errorf("volume %s: %w", want.Id, copied.err)
	}
	a.reportVolume(want, "")
	return 0, nil
}

// copyVolumeFiles copies the image that a volume was created from, then the volume's companion files (the state of the
// guest's firmware and TPM chip, for example), and then the volume itself. The volume is last, so its arrival means
// that everything has been copied.
func (a *Agent) copyVolumeFiles(ctx context.Context, want *agentpb.Volume) error {
	if want.ImageDigest != "" {
		if err := (localVolumes{a}).Image(ctx, want.Id); err != nil {
			return err
		}
	}

	from := want.From
	for _, name := range imagestore.Companions {
		receive := func(in io.Reader) error { return a.cfg.Images.ReceiveCompanion(ctx, want.Id, name, in) }
		var err error
		if from.Files {
			err = a.mover.FetchCompanion(ctx, from.Host, from.Address, want.Id, name, receive)
		} else {
			err = receive(nil) // removes any file left from when the volume was last on this host
		}
		if err != nil {
			return err
		}
	}
	return a.copyVolumeFile(ctx, want, from)
}

// copyVolumeFile copies a volume's file from another host. If the file holds only the changes to an image, this host
// must already have that image.
func (a *Agent) copyVolumeFile(ctx context.Context, want *agentpb.Volume, from *agentpb.VolumeFrom) error {
	receive := a.cfg.Images.Receive
	if want.Encrypted {
		passphrase, err := a.passphrase(ctx, want)
		if err != nil {
			return err
		}
		receive = a.cfg.Images.Encrypted(string(passphrase)).Receive
	}

	failpoint.Hit("volume.before.take")
	err := a.mover.FetchVolume(ctx, from.Host, from.Address, want.Id, from.Move, func(in io.Reader) error {
		return receive(ctx, want.Id, want.ImageDigest, from.Move, in)
	})
	failpoint.Hit("volume.after.take")
	return err
}

// volumeFiles opens this host's volume files for other hosts that copy them. It implements migrate.Files.
type volumeFiles struct{ a *Agent }

// Open opens a volume's file, or its companion file of the given name, for the given host to copy. It fails unless the
// servers have named that host as the destination. It returns nil, nil if the companion file does not exist.
func (v volumeFiles) Open(volume, companion, host string) (*os.File, error) {
	want := v.a.assignments.Volume(volume)
	switch {
	case v.a.cfg.Images == nil || want == nil || want.Deleted:
		return nil, errors.New("the volume is not on this host")
	case want.Cd && want.CdTo == host: // a CD may be copied while it is in use, because it is read-only
	case want.To != host:
		return nil, fmt.Errorf("the volume is not being moved to host %s", host)
	}

	if guest, err := v.a.openedBy(volume); err != nil || (guest != "" && want.CdTo != host) {
		return nil, errors.Join(err, fmt.Errorf("the volume is in use by %s", guest))
	}

	have, err := v.a.cfg.Images.Volume(volume)
	if err == nil && have.Source != "" {
		v.a.loader.loop.Hint(volume)
		err = errors.New("the volume must finish loading from its snapshot on the source host first")
	}
	if err != nil {
		return nil, err
	}

	if companion == "" {
		return os.Open(have.Path)
	}
	f, err := v.a.cfg.Images.OpenCompanion(volume, companion)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return f, err
}
