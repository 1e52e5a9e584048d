package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// QEMU can crash when a volume finishes loading: see hostagent/hypervisor/libvirt/pull.go.
//
//testrun:takes 8m
func TestLaunchesWithFourVolumesCrashNoQEMU(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	const launches, atOnce, volumes = 50, 10, 4
	m := real(t, "--cpu-overcommit", "16")
	image := m.haltingImage(t, volumes)
	for range launches / atOnce {
		var ids []string
		for range atOnce {
			ids = append(ids, m.launch(t, image))
		}
		for _, id := range ids {
			m.until("<name>running<", "DescribeInstances", "InstanceId.1", id)
		}
		testkit.Wait(t, 2*patience, "all volumes to be loaded", func() bool {
			return strings.Count(m.must("DescribeVolumeStatus"), "<status>completed<") == atOnce*volumes
		})
		for _, id := range ids {
			m.stopped(id, "Force", "true") // the guest ignores the power button
			m.must("TerminateInstances", "InstanceId.1", id)
		}
		testkit.Wait(t, patience, "the volumes to be deleted", func() bool { return !strings.Contains(m.must("DescribeVolumes"), "<volumeId>") })
	}

	log, err := os.ReadFile(filepath.Join(m.Dir, "mica.log"))
	require.NoError(t, err)
	// Mica restarts a guest that crashed, which adds a boot. One more boot is that of the image's source.
	boots, crashes := strings.Count(string(log), "boot ended"), strings.Count(string(log), "cause=crashed")
	if crashes > 0 || boots != launches+1 {
		t.Errorf("%d launches had %d boots and %d crashes", launches, boots-1, crashes)
	}
}

// haltingImage creates an image with several volumes of 1 GiB. Its boot sector halts the processor, so its guests need little CPU.
func (m *Mica) haltingImage(t *testing.T, volumes int) string {
	t.Helper()
	disk, path := make([]byte, 1<<20), filepath.Join(t.TempDir(), "halt.raw")
	copy(disk, "\xfa\xf4\xeb\xfd") // cli; hlt; jump back to hlt
	copy(disk[510:], "\x55\xaa")
	require.NoError(t, os.WriteFile(path, disk, 0o644))
	ami := strings.TrimSpace(m.CLI("image", "import", path, "--name", "halt", "--root-size", "1"))
	var params []string
	for i := range volumes {
		device := "/dev/sd" + string(rune('e'+i))
		if i == 0 {
			device = member(m.must("DescribeImages", "ImageId.1", ami), "rootDeviceName")
		}
		mapping := fmt.Sprint("BlockDeviceMapping.", i+1)
		params = append(params, mapping+".DeviceName", device, mapping+".Ebs.VolumeSize", "1", mapping+".Ebs.DeleteOnTermination", "true")
	}
	source := m.launch(t, ami, params...)
	m.until("<name>running<", "DescribeInstances", "InstanceId.1", source)
	m.stopped(source, "Force", "true")
	image := member(m.must("CreateImage", "InstanceId", source, "Name", "several"), "imageId")
	m.until("<imageState>available<", "DescribeImages", "ImageId.1", image)
	m.must("TerminateInstances", "InstanceId.1", source)
	return image
}
