package agent

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/micacloud/mica/hostagent/boot"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/proto/agentpb"
)

// firmwareOf returns the UEFI variables and the TPM state that belong to a volume now, for its snapshot.
func (s *snapshots) firmwareOf(volume string) (map[string][]byte, error) {
	images, files := s.a.cfg.Images, map[string][]byte{}
	path, _, err := images.Variables(volume)
	if errors.Is(err, imagestore.ErrNotFound) { // only the root volumes of UEFI guests have either
		return nil, nil
	}
	if err == nil {
		files[imagestore.FileVariables], err = os.ReadFile(path)
	}
	tpms, ok := s.a.cfg.Hypervisor.(hypervisor.TPMReader)
	if err != nil || !ok {
		return files, err
	}
	instance := s.a.set.Volume(volume).GetInstanceId()
	if s.a.set.Boot(instance).GetRootVolume() != volume {
		instance = ""
	}
	if path, err = images.TPM(volume); err != nil {
		return nil, err
	}
	state, err := tpms.TPMState(instance, path)
	if state != nil {
		files[imagestore.FileTPM] = state
	}
	return files, err
}

// restoreFirmware gives a volume that is being restored the files that its snapshot carries. They are written before
// the volume's disk exists, so they never replace what a guest has written.
func (s *snapshots) restoreFirmware(ctx context.Context, want *agentpb.Volume) error {
	if done, _ := s.firmware.Load(want.Id); !want.Restored || want.Exists || done == want.Snapshot {
		return nil
	}
	if _, err := s.a.describe(ctx, want); !errors.Is(err, imagestore.ErrNotFound) {
		return err
	}
	files, err := s.filesOf(ctx, want)
	if err == nil {
		err = s.a.cfg.Images.RestoreFirmware(want.Id, files)
	}
	if err == nil {
		s.firmware.Store(want.Id, want.Snapshot)
	}
	return s.unusable(want, err)
}

// filesOf returns the files that the snapshot of a volume carries.
func (s *snapshots) filesOf(ctx context.Context, want *agentpb.Volume) (map[string][]byte, error) {
	r, err := s.place.Repository(ctx)
	if err == nil {
		err = r.Reach(ctx)
	}
	if err != nil {
		return nil, err
	}
	key, err := s.a.lineKey(ctx, want.Snapshot, want.SnapshotKey)
	if err != nil {
		return nil, err
	}
	line, err := r.Line(key)
	if err != nil {
		return nil, err
	}
	return line.Files(ctx, want.Snapshot)
}

// completes reports whether the rest of a restored volume or a CD is being fetched, because its guest ended while it loaded.
// No guest can have the volume meanwhile.
func (a *Agent) completes(want *agentpb.Volume) bool {
	if !want.Fetch && !want.Cd {
		return false
	}
	have, err := a.cfg.Images.Volume(want.Id)
	return err == nil && have.Source != ""
}

// restoresAtOnce is how many volumes without a guest a host fetches at the same time.
const restoresAtOnce = 2

// fetchRestored fetches all of a restored volume that has no guest, and reports how that goes.
func (a *Agent) fetchRestored(ctx context.Context, want *agentpb.Volume) (time.Duration, error) {
	if a.completes(want) {
		a.loading.loop.Hint(want.Id)
		return 0, nil
	}
	ctx, cancel := context.WithTimeout(ctx, time.Millisecond) // the fetch itself goes on
	defer cancel()
	a.fetches.wait(ctx, "restore "+want.Id, func(ctx context.Context, _ string) error {
		a.restoring <- struct{}{}
		defer func() { <-a.restoring }()
		if !a.set.Volume(want.Id).GetFetch() { // it was deleted or has moved while it waited
			return nil
		}
		_, err := localVolumes{a}.disk(ctx, want)
		if err == nil {
			a.status.hint()
			a.tellVolume(want, "")
		} else if !errors.Is(err, boot.ErrNotYet) && ctx.Err() == nil {
			a.cfg.Log.Warn("cannot restore a volume; will retry", "volume", want.Id, "err", err)
			a.reports.volume(&agentpb.VolumeStatus{Id: want.Id, State: agentpb.VolumeStatus_CREATED, Loading: true, Impaired: err.Error()})
		}
		return nil
	})
	return 15 * time.Second, nil
}

// setAside renames what this host's storage still holds of volumes that are about to be restored.
func (a *Agent) setAside(ctx context.Context, c *agentpb.SetAside) ([]byte, error) {
	if a.cfg.Images == nil {
		return nil, errNoRepository
	}
	var found []string
	for _, id := range c.Volumes {
		if a.set.Volume(id) != nil {
			return nil, fmt.Errorf("volume %s is still in use on this host: stop its old guest with `mica down`", id)
		}
		had, err := a.cfg.Images.SetAside(ctx, id, time.Now())
		if err = errors.Join(err, a.snapshots.forgetVolume(id)); err != nil {
			return nil, err
		}
		if had {
			found = append(found, id)
		}
	}
	return []byte(strings.Join(found, " ")), nil
}
