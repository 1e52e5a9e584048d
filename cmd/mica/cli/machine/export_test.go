package machine

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/hostagent/host/firmware"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/guest/cpuarch"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func planWithTags(tags model.Tags) *exportPlan {
	i := &gen.Instance{InstanceId: new("i-1"), RootDeviceName: new("/dev/xvda"), Tags: client.Tags(tags), TpmSupport: new("v2.0")}
	for n, mac := range []string{"02:00:00:00:00:01", "02:00:00:00:00:00"} {
		at := &gen.InstanceNetworkInterfaceAttachment{DeviceIndex: new(int64(1 - n))}
		i.NetworkInterfaces = append(i.NetworkInterfaces, &gen.InstanceNetworkInterface{MacAddress: &mac, Attachment: at})
	}

	var volumes []*gen.Volume
	for _, name := range []string{"xvdba", "sdz", "sr0", "xvda", "xvdc"} {
		at := &gen.VolumeAttachment{InstanceId: i.InstanceId, Device: new("/dev/" + name)}
		volumes = append(volumes, &gen.Volume{VolumeId: &name, Attachments: []*gen.VolumeAttachment{at}})
	}
	return planExport(i, &gen.InstanceTypeInfo{MemoryInfo: &gen.MemoryInfo{SizeInMiB: new(int64(512))}}, volumes)
}

func TestExportPlan(t *testing.T) {
	p := planWithTags(model.Tags{"Name": "../$(/)"})
	var order []string
	for _, d := range p.Disks {
		order = append(order, d.Volume)
	}
	if strings.Join(order, " ") != "xvda xvdc sdz xvdba" || p.MACs[0] != "02:00:00:00:00:00" || p.Name != "i-1" || p.UUID == hypervisor.UUID("i-1") {
		t.Errorf("the plan is %+v", p)
	}
	for _, lost := range []string{"/dev/sr0", "TPM", "UUID"} {
		if !strings.Contains(strings.Join(p.Lost, " "), lost) {
			t.Errorf("%s is not among %q", lost, p.Lost)
		}
	}

	const chosen = "6f1c2a9e-4b7d-4e35-9a10-c3d58e7f0b24"
	for uuid, tags := range map[string]model.Tags{chosen: {model.TagUUID: chosen}, hypervisor.PlainUUID("i-1"): {model.TagEC2Identity: "off"}} {
		if p := planWithTags(tags); p.UUID != uuid || strings.Contains(strings.Join(p.Lost, " "), "UUID") {
			t.Errorf("with %v, the plan is %+v", tags, p)
		}
	}
}

// libvirt's schema and parser accept each variant of the definition.
func TestExportedDefinitionsAreValid(t *testing.T) {
	testkit.NeedProgram(t, "virsh")
	for hardware, bus := range map[string]string{"virtio": "virtio", "scsi": "scsi", "compatible": "sata"} {
		for _, kvm := range []bool{false, true} {
			p := planWithTags(model.Tags{model.TagWatchdog: "reset"})
			p.Hardware, p.UEFI, p.Windows = hardware, kvm, kvm
			if hardware == "scsi" {
				p.Arch = cpuarch.ARM64
			}
			e := &exporter{dir: `/a "b" <&>`, kvm: kvm, flags: exportFlags{network: "default"}, state: exportState{Plan: p}}
			text, err := e.definition(firmware.Build{Code: "/code.fd", Variables: "/vars.fd", SMM: kvm})
			require.NoError(t, err)

			file := filepath.Join(t.TempDir(), exportDefinition)
			require.NoError(t, os.WriteFile(file, text, 0o600))
			out, err := exec.Command("virsh", "-c", "test:///default", "define", "--validate", file).CombinedOutput()
			if err != nil || strings.Count(string(text), `bus="`+bus+`"`) != len(p.Disks) {
				t.Errorf("%s: %v: %s\n%s", hardware, err, out, text)
			}
		}
	}
}
