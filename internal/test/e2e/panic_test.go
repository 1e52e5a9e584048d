package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// panicOnce writes to the instance store and panics. The next boot shows what is left, and tries the first boot's token.
const panicOnce = `if [ -e /disk/token ]; then
  id=$(wget -qO- --header "X-aws-ec2-metadata-token: $(cat /disk/token)" http://169.254.169.254/latest/meta-data/instance-id)
  echo "kept: $(head -c 5 /dev/vdb) $id." > /dev/console
else
  cp /run/imds-token /disk/token; printf shard > /dev/vdb; sync
  echo c > /proc/sysrq-trigger
fi
`

func TestAPanicCostsNoMoreThanAReboot(t *testing.T) {
	testkit.Long(t, testkit.GroupGuests)
	types := filepath.Join(t.TempDir(), "types.yaml")
	const withStore = "types: [{name: test.scratch, vcpus: 1, memory_mib: 256, instance_store: {disks: 1, size_gb: 1}}]"
	require.NoError(t, os.WriteFile(types, []byte(withStore), 0o600))
	m := real(t, "--instance-types", types)

	id := m.Run("--image-id", m.ImportTiny(), "--instance-type", "test.scratch", "--maintenance-options", "AutoRecovery=disabled",
		"--user-data", UserData(panicOnce))
	before := m.WaitState(id, "running")

	if got := m.WaitConsole(id, `kept: (.*)\.`, patience)[1]; got != "shard "+id {
		t.Errorf("after the panic, the guest has %q", got)
	}
	if !strings.Contains(m.Console(id), "Kernel panic") {
		t.Errorf("the console output lacks the panic:\n%s", m.Console(id))
	}
	if after := m.WaitState(id, "running"); after.PublicIP != before.PublicIP {
		t.Errorf("the public address has changed from %s to %s", before.PublicIP, after.PublicIP)
	}
	testkit.Wait(t, patience, "the panic in the timeline", func() bool { return strings.Contains(m.CLI("explain", "instance", id), "kernel-panic") })
}
