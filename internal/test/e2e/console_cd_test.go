package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// An uploaded ISO is launched, ejected and inserted again, and the instance gets other hardware.
func TestConsoleHandlesCDs(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	testkit.NeedProgram(t, "qemu-img")
	iso := filepath.Join(t.TempDir(), "installer.iso")
	require.NoError(t, os.WriteFile(iso, []byte(strings.Repeat("\x00", 32768)+"\x01CD001"), 0o600))
	m := Start(t, Options{Sim: true})
	o := newOwner(t, m)
	o.open("AMIs")
	o.Click("Upload file…")
	o.Submit("Disk file", iso)
	o.Sees("1 GiB ISO")

	id := m.launch(t, m.awaitImage("installer").ID, "TagSpecification.1.ResourceType", "instance",
		"TagSpecification.1.Tag.1.Key", "Name", "TagSpecification.1.Tag.1.Value", "desktop")
	m.until("<name>running<", "DescribeInstances", "InstanceId.1", id)
	o.openInstance("desktop")
	o.Sees("Compatible (SATA, e1000e)")
	o.holds(`document.querySelector(".instance-head .main").pathname.endsWith("/screen")`)
	o.openTab("Storage")
	o.Sees("/dev/sr0, CD, installer")
	o.Click("Insert CD…")
	o.Submit("ISO", "installer")
	o.Sees("/dev/sr1, CD, installer")
	o.Inspect("instance with CDs")
	o.ClickInRow("/dev/sr0", "Eject…")
	o.Submit()
	testkit.Wait(t, patience, "the CD's volume to be deleted", func() bool { return strings.Count(m.must("DescribeVolumes"), "<size>") == 2 })

	o.openTab("Overview")
	o.Click("Change hardware…")
	o.Submit("Hardware", "virtio", "Boot from the CD first", "on")
	o.Sees("virtio at the next start, boots from the CD first")

	o.Click("Change hardware…")
	o.Submit("Hardware", "scsi", "Reset the guest if it hangs", "on")
	o.Sees("scsi at the next start, boots from the CD first, starts with a watchdog")
}
