package labtest

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

//testrun:takes 5m
func TestMigrateByUEFIOnSharedStorage(t *testing.T) {
	testkit.Long(t, testkit.GroupMigration)
	shared(t).movesByUEFI(t)
}

// movesByUEFI migrates a guest with UEFI and a TPM to the other host and back, and boots it again. Its UEFI variables
// and its TPM must follow its disk.
func (c *cluster) movesByUEFI(t *testing.T) {
	testkit.NeedProgram(t, "swtpm", "swtpm_setup")
	ami, err := c.Mica(t.Context(), "s1", "image", "import", guestimg.Tiny(t), "--name", "uefi", "--root-size", "1", "--boot-mode", "uefi", "--tpm", "v2.0")
	require.NoError(t, err)
	byBIOS := c.ami
	c.ami = strings.TrimSpace(ami)
	id := c.launch(t, c.group, "")
	c.ami = byBIOS
	defer c.terminate(t, id)
	g := c.settled(t, id)
	c.moves(t, g)
	require.NoError(t, c.stopAndStart(t, id))
	if again := c.settled(t, id); again.Pid == g.Pid {
		t.Errorf("it was not booted again: %+v", again)
	}
	volume := member(c.ask(t, "DescribeInstances", "InstanceId.1", id), "volumeId")
	for _, kept := range []string{".vars", ".tpm"} {
		own, _ := filepath.Glob(filepath.Join(c.Dir, "*", "data", "volumes", volume+kept))
		common, _ := filepath.Glob(filepath.Join(c.Dir, "shared", "volumes", volume+kept))
		if len(own)+len(common) != 1 {
			t.Errorf("%s%s is kept as %q and %q", volume, kept, own, common)
		}
	}
}
