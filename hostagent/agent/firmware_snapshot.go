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

// variablesOfSnapshot gives a root volume that has replaced another the UEFI variables that its snapshot carries, because the
// system on it may need its boot entry. It reports false if there are none that fit the guest's firmware.
func (v localVolumes) variablesOfSnapshot(ctx context.Context, b *agentpb.Boot, builds []firmware.Build) (found bool, err error) {
	want := v.a.set.Volume(b.GetRootVolume())
	if !want.GetSnapshotVariables() || want.Incoming || v.a.snapshots.place == nil {
		return false, nil
	}
	files, err := v.a.snapshots.filesOf(ctx, want)
	if !want.Loading && (errors.Is(err, repository.ErrNotFound) || errors.Is(err, os.ErrNotExist)) { // the snapshot was deleted
		return false, nil
	}
	if err != nil {
		return false, err
	}
	flash := files[imagestore.FileVariables]
	all, err := uefivars.ReadFlash(flash)
	fits := err == nil && slices.ContainsFunc(builds, func(f firmware.Build) bool { return f.Size == int64(len(flash)) })
	if !fits || slices.Contains(b.GetFirmware(), firmware.SecureBoot) && !uefivars.HasPlatformKey(all) { // Secure Boot stays on
		return false, nil
	}
	return true, v.a.cfg.Images.RestoreFirmware(want.Id, map[string][]byte{imagestore.FileVariables: flash})
}
