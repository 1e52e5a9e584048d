package agent

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/host/firmware"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/guest/uefivars"
	"github.com/micacloud/mica/proto/agentpb"
)

// firmwareFeatures returns the firmware features that this host offers to guests, in addition to a BIOS.
func (a *Agent) firmwareFeatures() []string {
	if a.cfg.Images == nil { // simulated guests boot with any firmware
		return []string{firmware.SecureBoot, firmware.TPM, firmware.UEFI, firmware.Variables}
	}
	return a.firmwareBuilds.Kinds()
}

// UEFI implements boot.Volumes. It returns the files that a UEFI guest needs: the shared firmware code, the guest's own
// variable store (boot entries and Secure Boot keys), and its TPM state. It returns nil for a BIOS guest.
func (v localVolumes) UEFI(ctx context.Context, b *agentpb.Boot) (*hypervisor.UEFI, error) {
	if !slices.Contains(b.GetFirmware(), firmware.UEFI) {
		return nil, nil
	}

	volume, builds := b.GetRootVolume(), v.a.firmwareBuilds.Builds(slices.Contains(b.GetFirmware(), firmware.SecureBoot))
	if len(builds) == 0 {
		debian, fedora := v.a.firmwareBuilds.Arch.FirmwarePackages()
		return nil, firmwareFailure(fmt.Sprintf("UEFI firmware is not installed: install the %s package (%s on Fedora)", debian, fedora))
	}

	path, size, err := v.a.cfg.Images.VariablesFile(volume)
	if errors.Is(err, imagestore.ErrNotFound) {
		path, size, err = v.createVariables(ctx, b, builds)
	}
	if errors.Is(err, imagestore.ErrNoSpace) {
		return nil, &boot.Failure{Code: "Server.InsufficientVolumeCapacity", Message: fmt.Sprintf("the host's disk is full: %v", err)}
	}
	if err != nil {
		return nil, err
	}

	// Choose a firmware build that uses a variable store of this size. The store may have been created on another host,
	// or with another version of the firmware package.
	at := slices.IndexFunc(builds, func(f firmware.Build) bool { return f.Size == size })
	if at < 0 {
		return nil, firmwareFailure(fmt.Sprintf("%s has %d bytes, and no installed UEFI firmware uses a variable store of that size", path, size))
	}
	if slices.Contains(b.GetFirmware(), firmware.Variables) && hasPlatformKey(path) {
		if at = slices.IndexFunc(builds, func(f firmware.Build) bool { return f.Size == size && f.Secure }); at < 0 {
			return nil, firmwareFailure("its UEFI variables contain Secure Boot keys, but no installed UEFI firmware supports Secure Boot")
		}
	}

	out := &hypervisor.UEFI{Code: builds[at].Code, Variables: path, SMM: builds[at].SMM}
	if slices.Contains(b.GetFirmware(), firmware.TPM) {
		if err := v.a.inheritTPM(v.a.assignments.Volume(volume)); err != nil {
			return nil, err
		}
		out.TPM, err = v.a.cfg.Images.TPMPath(volume)
	}
	return out, err
}

// createVariables creates a guest's initial UEFI variable store from the variables in its snapshot, the image's
// variables, or the firmware's defaults. Microsoft's newer Secure Boot certificates are added only to the defaults. A
// TPM releases a disk encryption key only while the trusted certificates are unchanged, so adding to existing variables
// would lock the guest's encrypted disks.
func (v localVolumes) createVariables(ctx context.Context, b *agentpb.Boot, builds []firmware.Build) (path string, size int64, err error) {
	if found, err := v.a.snapshots.restoreVariables(ctx, v.a.assignments.Volume(b.GetRootVolume())); err != nil {
		return "", 0, err
	} else if found {
		return v.a.cfg.Images.VariablesFile(b.GetRootVolume())
	}

	template, size := builds[0].Variables, builds[0].Size
	if slices.Contains(b.GetFirmware(), firmware.Variables) {
		all, err := uefivars.UnpackAnySize(b.GetUefiData())
		if err != nil {
			return "", 0, firmwareFailure(fmt.Sprintf("the image's UefiData cannot be used: %v", err))
		}
		if at := slices.IndexFunc(builds, func(f firmware.Build) bool { return f.Secure }); at >= 0 && uefivars.HasPlatformKey(all) {
			template, size = builds[at].Variables, builds[at].Size
		}
		if template, err = writeTempVariables(v.a.firmwareBuilds.Formatted(template), all); err != nil {
			return "", 0, firmwareFailure(fmt.Sprintf("the image's UefiData cannot be used: %v", err))
		}
		defer os.Remove(template)
	} else if all, differ := builds[0].Defaults(); differ {
		if template, err = writeTempVariables(template, all); err != nil {
			return "", 0, fmt.Errorf("add Microsoft's CAs to the UEFI variables: %w", err)
		}
		defer os.Remove(template)
	}

	path, err = v.a.cfg.Images.CreateVariables(ctx, b.GetRootVolume(), template)
	return path, size, err
}

// writeTempVariables copies the variable store file at the path template to a temporary file, and replaces the copy's
// variables with all.
func writeTempVariables(template string, all []uefivars.Variable) (path string, err error) {
	flash, err := os.ReadFile(template)
	if err == nil {
		flash, err = uefivars.WriteFlash(flash, all)
	}
	if err != nil {
		return "", err
	}

	f, err := os.CreateTemp("", "mica-uefi-")
	if err != nil {
		return "", err
	}
	_, err = f.Write(flash)
	return f.Name(), errors.Join(err, f.Close())
}

// hasPlatformKey reports whether a variable store contains a platform key, which turns Secure Boot on.
func hasPlatformKey(path string) bool {
	flash, err := os.ReadFile(path)
	if err != nil {
		return false
	}
	all, err := uefivars.ReadFlash(flash)
	return err == nil && uefivars.HasPlatformKey(all)
}

// errNoVariables is returned for a guest that boots with a BIOS, or has never booted.
var errNoVariables = errors.New("the guest has no UEFI variables")

// readVariables returns an instance's current UEFI variables, in the format of EC2's UefiData attribute.
func (a *Agent) readVariables(instance string) ([]byte, error) {
	volume := a.executor.RootVolume(instance)
	if volume == "" {
		return nil, errNoVariables
	}
	return a.variablesOfVolume(volume)
}

// variablesOfVolume returns the UEFI variables that are stored with a root volume, in EC2's format.
func (a *Agent) variablesOfVolume(volume string) ([]byte, error) {
	if a.cfg.Images == nil {
		b, err := os.ReadFile(filepath.Join(a.volumeDir(), volume+simVariablesSuffix))
		if errors.Is(err, os.ErrNotExist) {
			return nil, errNoVariables
		}
		if err != nil || len(b) > 0 {
			return b, err
		}
		return uefivars.Pack(nil)
	}

	path, _, err := a.cfg.Images.VariablesFile(volume)
	if errors.Is(err, imagestore.ErrNotFound) {
		return nil, errNoVariables
	}
	if err != nil {
		return nil, err
	}

	flash, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	return packVariables(flash)
}

// packVariables converts a variable store from the firmware's flash format to EC2's format.
func packVariables(flash []byte) ([]byte, error) {
	all, err := uefivars.ReadFlash(flash)
	if err != nil {
		return nil, err
	}
	return uefivars.Pack(all)
}

// firmwareFailure returns the permanent error for a guest whose firmware cannot be set up.
func firmwareFailure(why string) error {
	return &boot.Failure{Code: "Server.InternalError", Message: "the guest cannot be started on this host: " + why}
}

// UEFI implements boot.Volumes for a simulated host. It creates a file that stands in for the guest's variable store,
// and is deleted together with the volume.
func (v simVolumes) UEFI(_ context.Context, b *agentpb.Boot) (*hypervisor.UEFI, error) {
	if len(b.GetFirmware()) == 0 {
		return nil, nil
	}
	if err := os.MkdirAll(v.dir, 0o711); err != nil {
		return nil, err
	}
	path := filepath.Join(v.dir, b.GetRootVolume()+simVariablesSuffix)
	if _, err := os.Stat(path); err == nil {
		return &hypervisor.UEFI{Variables: path}, nil
	}
	return &hypervisor.UEFI{Variables: path}, os.WriteFile(path, b.GetUefiData(), 0o600)
}

// simVariablesSuffix is the file name suffix of a simulated volume's UEFI variables.
const simVariablesSuffix = ".vars"
