package agent

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/micacloud/mica/hostagent/host/firmware"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/guest/uefivars"
	"github.com/micacloud/mica/proto/agentpb"
)

// firmwareOf returns a volume's current UEFI variables and TPM state, by file name, to be stored in its snapshot.
func (s *snapshots) firmwareOf(ctx context.Context, volume string) (map[string][]byte, error) {
	var flash []byte
	want := s.a.assignments.Volume(volume)
	path, _, err := s.a.cfg.Images.VariablesFile(volume)
	if err == nil {
		flash, err = os.ReadFile(path)
	} else if errors.Is(err, imagestore.ErrNotFound) {
		flash, err = s.inheritedVariables(ctx, want)
	}
	// Only the root volume of a UEFI guest has variables or TPM state.
	if err != nil || (flash == nil && len(want.GetTpm()) == 0) {
		return nil, err
	}

	files := map[string][]byte{}
	if flash != nil {
		files[imagestore.FileVariables] = flash
	}
	state, err := s.a.readTPM(volume)
	if state != nil {
		files[imagestore.FileTPM] = state
	}
	return files, err
}

// variablesForImage returns the UEFI variables of a snapshot's volume, in the format of EC2's UefiData attribute. It
// returns nil unless the snapshot is for an image that needs them. inherited is the variable store to use if the volume
// has none yet, and may be nil.
func (a *Agent) variablesForImage(want *agentpb.Snapshot, inherited []byte) ([]byte, error) {
	if !want.ReportVariables {
		return nil, nil
	}

	data, err := a.variablesOfVolume(want.VolumeId)
	if errors.Is(err, errNoVariables) { // no guest has booted from the volume
		if inherited == nil {
			return nil, nil
		}
		data, err = packVariables(inherited)
	}
	if err != nil {
		return nil, fmt.Errorf("cannot copy the instance's UEFI variables into the image: %w", err)
	}
	return data, nil
}

// restoreVariables writes the UEFI variables from a volume's source snapshot to the volume's variable store, and
// reports whether there were any.
func (s *snapshots) restoreVariables(ctx context.Context, want *agentpb.Volume) (found bool, err error) {
	flash, err := s.inheritedVariables(ctx, want)
	if flash == nil {
		return false, err
	}
	return true, s.a.cfg.Images.RestoreFirmware(want.Id, map[string][]byte{imagestore.FileVariables: flash})
}

// ensureVariables gives a volume the UEFI variables from its source snapshot, unless it already has a variable store.
// This is needed if the volume's file was created before it became a root volume. The copy cannot wait for the first
// boot, because the snapshot may be deleted by then.
func (s *snapshots) ensureVariables(ctx context.Context, want *agentpb.Volume) error {
	if _, _, err := s.a.cfg.Images.VariablesFile(want.Id); !errors.Is(err, imagestore.ErrNotFound) {
		return err
	}
	flash, err := s.inheritedVariables(ctx, want)
	if flash != nil {
		_, err = s.a.cfg.Images.AddVariables(ctx, want.Id, flash)
	}
	return err
}

// inheritedVariables returns the UEFI variables from the source snapshot of a volume that has replaced an instance's
// root volume. The variables include the boot entry that the volume's operating system may need to start. It returns
// nil if there are no variables that fit the guest's firmware.
func (s *snapshots) inheritedVariables(ctx context.Context, want *agentpb.Volume) ([]byte, error) {
	if !want.GetSnapshotVariables() || want.Incoming || s.place == nil {
		return nil, nil
	}
	files, err := s.extraFilesOf(ctx, want)
	if !want.Loading && (errors.Is(err, repository.ErrNotFound) || errors.Is(err, os.ErrNotExist)) { // the snapshot was deleted
		return nil, nil
	}
	if err != nil {
		return nil, err
	}

	// Servers of older releases do not set want.SecureBoot, so check the instance's firmware features too.
	secure := want.SecureBoot || slices.Contains(s.a.assignments.Boot(want.InstanceId).GetFirmware(), firmware.SecureBoot)
	flash := files[imagestore.FileVariables]
	all, err := uefivars.ReadFlash(flash)
	fits := err == nil && slices.ContainsFunc(s.a.firmwareBuilds.Builds(secure), func(f firmware.Build) bool { return f.Size == int64(len(flash)) })
	if !fits || (secure && !uefivars.HasPlatformKey(all)) { // variables without a platform key would turn Secure Boot off
		return nil, nil
	}
	return flash, nil
}
