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

// A volume that is attached on another host is copied there in full, in four steps that are driven by assignments.
// First, the source host allows the copy (Volume.to). Second, the destination host copies the file (Volume.from), and
// reports when the copy is on disk. Third, the servers assign the volume to the destination host. Only then is the old
// file deleted. A host or server that crashes repeats its step.

// bring copies a volume's file to this host in the background, without a time limit.
func (a *Agent) bring(ctx context.Context, want *agentpb.Volume) (time.Duration, error) {
	from := want.From
	if a.cfg.Images == nil { // a simulated volume has no content
		a.reports.volume(&agentpb.VolumeStatus{Id: want.Id, State: agentpb.VolumeStatus_CREATED, SizeGib: want.SizeGib, Arrived: from.Move})
		return 0, nil
	}
	if err := a.snapshots.held.setAside(want.Id); err != nil { // the copy would replace the file of its last stay
		return 0, err
	}
	have, err := a.cfg.Images.Arrived(want.Id)
	if err != nil {
		return 0, err
	}
	if have == from.Move {
		a.tellVolume(want, "")
		return 0, nil
	}
	if a.mover == nil {
		return 0, errors.New("this host does not accept volumes from other hosts")
	}
	ctx, cancel := context.WithTimeout(ctx, time.Second) // the copy sends a hint when it ends
	defer cancel()
	copied := a.fetches.wait(ctx, fmt.Sprintf("%s/%d", want.Id, from.Move), func(ctx context.Context, _ string) error {
		err := a.takeAll(ctx, want)
		if err == nil { // a hint after a failure would defeat the backoff
			a.volumes.Hint(want.Id)
			return nil
		}
		a.reports.volume(&agentpb.VolumeStatus{Id: want.Id, Impaired: "cannot copy the volume to its new host: " + err.Error()})
		return err
	})
	switch {
	case copied == nil:
		return 15 * time.Second, nil
	case copied.err != nil:
		return 0, fmt.Errorf("volume %s: %w", want.Id, copied.err)
	}
	a.tellVolume(want, "")
	return 0, nil
}

// takeAll copies a volume's image, then its companion files, and then the volume itself. The volume is last, so its
// arrival means that everything has been copied.
func (a *Agent) takeAll(ctx context.Context, want *agentpb.Volume) error {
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
			err = a.mover.TakeCompanion(ctx, from.Host, from.Address, want.Id, name, receive)
		} else {
			err = receive(nil) // removes a file left from an earlier stay on this host
		}
		if err != nil {
			return err
		}
	}
	return a.take(ctx, want, from)
}

// take copies a volume's file from another host. The image that it overlays must be here.
func (a *Agent) take(ctx context.Context, want *agentpb.Volume, from *agentpb.VolumeFrom) error {
	receive := a.cfg.Images.Receive
	if want.Encrypted {
		passphrase, err := a.passphrase(ctx, want)
		if err != nil {
			return err
		}
		receive = a.cfg.Images.Encrypted(string(passphrase)).Receive
	}
	failpoint.Hit("volume.before.take")
	err := a.mover.Take(ctx, from.Host, from.Address, want.Id, from.Move, func(in io.Reader) error {
		return receive(ctx, want.Id, want.ImageDigest, from.Move, in)
	})
	failpoint.Hit("volume.after.take")
	return err
}

// volumeFiles implements migrate.Files.
type volumeFiles struct{ a *Agent }

// Open implements migrate.Files.
func (v volumeFiles) Open(volume, companion, host string) (*os.File, error) {
	want := v.a.set.Volume(volume)
	switch {
	case v.a.cfg.Images == nil || want == nil || want.Deleted:
		return nil, errors.New("the volume is not on this host")
	case want.Cd && want.CdTo == host: // its guest cannot write to it
	case want.To != host:
		return nil, fmt.Errorf("the volume is not being moved to host %s", host)
	}
	if guest, err := v.a.holder(volume); err != nil || (guest != "" && want.CdTo != host) {
		return nil, errors.Join(err, fmt.Errorf("the volume is in use by %s", guest))
	}
	have, err := v.a.cfg.Images.Volume(volume)
	if err == nil && have.Source != "" {
		v.a.loading.loop.Hint(volume)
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
