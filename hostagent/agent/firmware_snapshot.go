package agent

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/micacloud/mica/hostagent/firmware"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/uefivars"
	"github.com/micacloud/mica/proto/agentpb"
)

// firmwareOf returns the UEFI variables and the TPM state that belong to a volume now, for its snapshot.
func (s *snapshots) firmwareOf(volume string) (map[string][]byte, error) {
	files := map[string][]byte{}
	path, _, err := s.a.cfg.Images.Variables(volume)
	if err == nil {
		files[imagestore.FileVariables], err = os.ReadFile(path)
	}
	switch {
	case err != nil && !errors.Is(err, imagestore.ErrNotFound):
		return nil, err
	case err != nil && len(s.a.set.Volume(volume).GetTpm()) == 0: // only the root volumes of UEFI guests have either
		return nil, nil
	}

	state, err := s.a.readTPM(volume)
	if state != nil {
		files[imagestore.FileTPM] = state
	}
	return files, err
}

// variablesForImage returns the UEFI variables of a snapshot's volume in EC2's form, if an image waits for them.
func (a *Agent) variablesForImage(want *agentpb.Snapshot) ([]byte, error) {
	if !want.ReportVariables {
		return nil, nil
	}
	data, err := a.variablesBeside(want.VolumeId)
	if errors.Is(err, errNoVariables) { // no guest has booted from the volume
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("cannot copy the instance's UEFI variables into the image: %w", err)
	}
	return data, nil
}

// takeVariables gives a root volume that has replaced another the UEFI variables that its snapshot carries, because the
// system on it may need its boot entry. It reports false if there are none that fit the guest's firmware.
func (s *snapshots) takeVariables(ctx context.Context, want *agentpb.Volume) (found bool, err error) {
	if !want.GetSnapshotVariables() || want.Incoming || s.place == nil {
		return false, nil
	}
	files, err := s.filesOf(ctx, want)
	if !want.Loading && (errors.Is(err, repository.ErrNotFound) || errors.Is(err, os.ErrNotExist)) { // the snapshot was deleted
		return false, nil
	}
	if err != nil {
		return false, err
	}

	secure := want.SecureBoot || slices.Contains(s.a.set.Boot(want.InstanceId).GetFirmware(), firmware.SecureBoot) // older servers say only the latter
	flash := files[imagestore.FileVariables]
	all, err := uefivars.ReadFlash(flash)
	fits := err == nil && slices.ContainsFunc(s.a.builds.Builds(secure), func(f firmware.Build) bool { return f.Size == int64(len(flash)) })
	if !fits || secure && !uefivars.HasPlatformKey(all) { // Secure Boot stays on
		return false, nil
	}
	return true, s.a.cfg.Images.RestoreFirmware(want.Id, map[string][]byte{imagestore.FileVariables: flash})
}
