package agent

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/proto/agentpb"
)

// restoresBegunBy returns the volumes that an update from the servers newly asks this host to restore from a snapshot.
// Any existing file of such a volume is stale, for example left by a failed migration, and must not be mistaken for the
// restored volume.
func (a *Agent) restoresBegunBy(update *agentpb.Update) (volumes []string) {
	for _, item := range update.Put {
		v := item.GetVolume()
		if !v.GetRestored() || v.Exists || v.Deleted || v.Incoming || v.From != nil || v.Label == nil || a.assignments.AwaitsTakeOver(v.Id) {
			continue
		}
		had := a.assignments.Volume(v.Id)
		if had == nil || had.Deleted || had.Incoming || (had.Label != nil && had.Label.Filled != v.Label.Filled) {
			volumes = append(volumes, v.Id)
		}
	}
	return volumes
}

// restoreFirmware copies the guest's firmware settings (UEFI variables) and the state of its TPM security chip from a
// snapshot to a volume that is being restored. A volume that replaces an instance's root volume gets only the UEFI
// variables. Nothing is copied once the volume's file exists, so a guest's own changes are never overwritten.
func (s *snapshots) restoreFirmware(ctx context.Context, want *agentpb.Volume) error {
	if (!want.Restored && !want.SnapshotVariables) || want.Exists {
		return nil
	}
	if _, err := s.a.describeVolume(ctx, want); !errors.Is(err, imagestore.ErrNotFound) {
		return err
	}
	if !want.Restored {
		_, err := s.restoreVariables(ctx, want)
		return s.asBootFailure(want, err)
	}

	files, err := s.extraFilesOf(ctx, want)
	if err == nil {
		err = s.a.cfg.Images.RestoreFirmware(want.Id, files)
	}
	if err == nil {
		err = s.a.inheritTPM(want)
	}
	return s.asBootFailure(want, err)
}

// extraFilesOf returns the extra files, such as UEFI variables, that are stored in a volume's source snapshot.
func (s *snapshots) extraFilesOf(ctx context.Context, want *agentpb.Volume) (files map[string][]byte, err error) {
	err = s.readLineage(ctx, want, func(line *repository.Lineage) error {
		files, err = line.Files(ctx, folderOf(want))
		return err
	})
	return files, err
}

// mustFinishLoading reports whether a restored volume or a CD has a file that is only partly filled from its snapshot,
// for example because its guest ended early. No guest can use the volume until the rest has been fetched.
func (a *Agent) mustFinishLoading(want *agentpb.Volume) bool {
	if !want.Fetch && !want.Cd {
		return false
	}
	have, err := a.cfg.Images.Volume(want.Id)
	return err == nil && have.Source != ""
}

// maxConcurrentRestores is how many volumes fetchRestored copies at the same time.
const maxConcurrentRestores = 2

// fetchRestored copies all data of a restored volume that has no guest, in the background, and reports the result. It
// returns the delay until it must be called again, or zero.
func (a *Agent) fetchRestored(ctx context.Context, want *agentpb.Volume) (time.Duration, error) {
	if a.mustFinishLoading(want) {
		a.loader.loop.Hint(want.Id)
		return 0, nil
	}

	ctx, cancel := context.WithTimeout(ctx, time.Millisecond) // only the wait times out; the fetch continues in the background
	defer cancel()
	a.fetches.wait(ctx, "restore "+want.Id, func(ctx context.Context, _ string) error {
		a.restoreSlots <- struct{}{}
		defer func() { <-a.restoreSlots }()
		if !a.assignments.Volume(want.Id).GetFetch() { // the volume was deleted or moved during the wait for a slot
			return nil
		}
		_, err := localVolumes{a}.ensureDisk(ctx, want)
		if err == nil {
			a.status.hint()
			a.reportVolume(want, "")
		} else if !errors.Is(err, boot.ErrNotYet) && ctx.Err() == nil {
			a.cfg.Log.Warn("cannot restore a volume; will retry", "volume", want.Id, "err", err)
			a.reports.setVolume(&agentpb.VolumeStatus{Id: want.Id, State: agentpb.VolumeStatus_CREATED, Loading: true, Impaired: err.Error()})
		}
		return nil
	})
	return 15 * time.Second, nil
}

// prepareRestore prepares this host for the restore of a cloud from a backup. It renames the existing files of the
// volumes that will be restored, and replies with the IDs of those volumes. It also makes the host forget the guests
// that have ended here. The restored servers may reuse the numbers (epochs) of an instance's later runs, and the host
// would reject those as outdated.
func (a *Agent) prepareRestore(ctx context.Context, c *agentpb.SetAside) ([]byte, error) {
	if a.cfg.Images == nil {
		return nil, errNoRepository
	}
	if err := a.executor.DiscardEnded(func(instance string) bool {
		return a.assignments.Boot(instance) == nil && !ids.Valid(ids.Template, instance)
	}); err != nil {
		return nil, err
	}

	var found []string
	for _, id := range c.Volumes {
		if a.assignments.Volume(id) != nil {
			return nil, fmt.Errorf("volume %s is still in use on this host: stop its old guest with `mica down`", id)
		}
		had, err := a.setVolumeAside(ctx, id)
		if err != nil {
			return nil, err
		}
		if had {
			found = append(found, id)
		}
	}
	return []byte(strings.Join(found, " ")), nil
}

// setVolumeAside renames a volume's file out of the way, and reports whether there was a file.
func (a *Agent) setVolumeAside(ctx context.Context, id string) (found bool, err error) {
	found, err = a.cfg.Images.SetAside(ctx, id, time.Now())
	return found, errors.Join(err, a.snapshots.forgetVolume(id))
}
