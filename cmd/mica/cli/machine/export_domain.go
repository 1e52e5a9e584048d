package machine

import (
	"bytes"
	"context"
	_ "embed"
	"encoding/base64"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"text/template"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/host/firmware"
	"github.com/micacloud/mica/hostagent/hypervisor/accel"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/guest/cpuarch"
	"github.com/micacloud/mica/internal/guest/uefivars"
)

// exportTemplate is the definition. Its function html also escapes text for XML.
//
//go:embed export_domain.xml
var exportTemplate string

// usesKVM decides the type of the domain.
func (e *exporter) usesKVM(ctx context.Context) (bool, error) {
	switch mode := accel.Mode(e.flags.accel); mode {
	case accel.KVM, accel.TCG:
		return mode == accel.KVM, nil
	case accel.Auto:
	default:
		return false, fmt.Errorf("--accel: %q is not auto, kvm or tcg", e.flags.accel)
	}

	// Without QEMU, the guest will run on another machine. libvirt may also use KVM where this user may not.
	arch := e.state.Plan.Arch
	_, noQEMU := exec.LookPath(accel.Program(arch, ""))
	if noQEMU != nil {
		return true, nil
	}
	if arch.IsNative() {
		measured, err := accel.Measure(ctx, "", accel.Auto)
		if err != nil {
			return false, err
		}
		if measured.Accel == accel.KVM || measured.Denied() {
			return true, nil
		}
	}
	e.Progress("KVM is unavailable or too slow for this guest here, so the definition uses emulation. For another machine, add --accel kvm.")
	return false, nil
}

// exportFirmware returns this machine's best build of UEFI.
func exportFirmware(arch cpuarch.Arch, secureBoot bool) (firmware.Build, error) {
	if builds := (firmware.Host{Arch: arch}).Builds(secureBoot); len(builds) > 0 {
		return builds[0], nil
	}
	debian, fedora := arch.FirmwarePackages()
	return firmware.Build{}, fmt.Errorf("this machine lacks the UEFI firmware that the instance needs; install the package %s (%s on Fedora)",
		debian, fedora)
}

// writeVariables writes the snapshot's UEFI variables in the layout of this machine's firmware, and returns that firmware.
func (e *exporter) writeVariables(ctx context.Context) (build firmware.Build, _ error) {
	out, err := client.Do(ctx, e.API, &gen.DescribeImageAttributeRequest{ImageId: &e.snapshot.ID, Attribute: new("uefiData")})
	if err != nil {
		return build, err
	}
	var all []uefivars.Variable
	data, err := base64.StdEncoding.DecodeString(ptr.Val(ptr.Val(out.UefiData).Value))
	if err == nil && len(data) > 0 { // a guest that has never started may have none
		all, err = uefivars.UnpackAnySize(data)
	}
	if err != nil {
		return build, err
	}

	arch := e.state.Plan.Arch
	if build, err = exportFirmware(arch, uefivars.HasPlatformKey(all)); err != nil {
		return build, err
	}
	flash, err := os.ReadFile(firmware.Host{Arch: arch}.Formatted(build.Variables))
	if err == nil {
		flash, err = uefivars.WriteFlash(flash, all)
	}
	if err != nil {
		return build, err
	}
	return build, atomicfile.Write(e.work(exportVariables), flash, 0o600)
}

// writeDefinition writes all files but the disks.
func (e *exporter) writeDefinition(ctx context.Context) (err error) {
	var build firmware.Build
	if e.state.Plan.UEFI {
		if build, err = e.writeVariables(ctx); err != nil {
			return fmt.Errorf("write the UEFI variables: %w", err)
		}
	}

	text, err := e.definition(build)
	if err != nil {
		return err
	}
	return atomicfile.Write(e.work(exportDefinition), text, 0o644)
}

// definition returns the XML of the domain.
func (e *exporter) definition(build firmware.Build) ([]byte, error) {
	p := e.state.Plan
	bus, prefix, nic := "virtio", "vd", "virtio"
	switch p.Hardware {
	case model.HardwareSCSI:
		bus, prefix = "scsi", "sd"
	case model.HardwareCompatible:
		bus, prefix, nic = "sata", "sd", "e1000e"
	}

	// The serial numbers keep the guest's names in /dev/disk/by-id. An instance has fewer disks than there are letters.
	type disk struct{ Path, Target, Serial string }
	var disks []disk
	for n, d := range p.Disks {
		disks = append(disks, disk{filepath.Join(e.dir, exportDiskFile(n)), prefix + string(rune('a'+n)), boot.Serial(d.Volume)})
	}

	var out bytes.Buffer
	err := template.Must(template.New("").Option("missingkey=error").Parse(exportTemplate)).Execute(&out, map[string]any{
		"Plan": p, "KVM": e.kvm, "X86": p.Arch != cpuarch.ARM64, "Firmware": build, "Variables": filepath.Join(e.dir, exportVariables),
		"Disks": disks, "Bus": bus, "NIC": nic, "Network": e.flags.network, "Bridge": e.flags.bridge,
	})
	return out.Bytes(), err
}
