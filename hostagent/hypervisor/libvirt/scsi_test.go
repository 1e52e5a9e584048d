package libvirt

import (
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/require"
)

func TestSCSIDisksLeaveRoomForCDDrives(t *testing.T) {
	spec := withPeripherals(goldenSpecs()["arm64-tcg"], 5)
	spec.Compatible, spec.SCSI = false, true
	for n, name := range []string{"vdba", "vdz", "vdc", "vdf", "vdb"} {
		spec.Disks[n+1].Name = name
	}

	var got []string
	for _, disk := range parsedDomain(t, spec).Devices.Disks[1:] {
		got = append(got, fmt.Sprint(disk.Serial, "@", *disk.Address.Drive.Target))
	}
	if want := "vol4@1 vol2@2 vol3@3 vol1@6 vol0@7 cd0@4 cd1@5"; strings.Join(got, " ") != want {
		t.Errorf("the targets are %s, want %s", got, want)
	}
}

// QEMU takes a watchdog beside the most SATA controllers and PCIe ports, and SCSI disks beside CD drives.
func TestQEMUTakesKeptHardware(t *testing.T) {
	for _, scsi := range []bool{false, true} {
		r := newRig(t, Options{})
		s := withPeripherals(r.spec(1), 13)
		s.MaxDisks, s.MaxNICs, s.Watchdog, s.SCSI, s.Compatible = 16, 15, true, scsi, !scsi
		newDisk := r.newDisk()
		for n := range s.Disks[1:] {
			s.Disks[n+1].Path = newDisk(t).Path
		}
		require.NoError(t, r.Start(t.Context(), s))

		last := newDisk(t)
		require.NoError(t, r.Plug(t.Context(), s.Instance, 1, last, hypervisor.Up))
		require.NoError(t, r.Plug(t.Context(), s.Instance, 1, last, hypervisor.Down))
		sh(t, "qemu-io", "-f", "qcow2", "-c", "write 0 64k", last.Path) // fails while QEMU has the file

		dom, devices, err := r.activeDevices(t.Context(), s.Instance, 1)
		require.NoError(t, err)
		require.NoError(t, r.flush(t.Context(), s.Instance, dom, devices.Disks[0]))
		if m := r.ReadMemory(); m.ResidentKiB == 0 || m.AvailableKiB == 0 {
			t.Errorf("with a guest, the host's memory is %+v", m)
		}
	}
}
