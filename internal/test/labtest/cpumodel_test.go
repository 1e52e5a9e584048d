package labtest

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestMigrateWithCPUModel moves a real guest with a CPU model to the other host and back. The guest keeps the model,
// although the zone's setting has changed since it booted.
func TestMigrateWithCPUModel(t *testing.T) {
	testkit.Long(t, testkit.GroupMigration)
	c := shared(t)
	set := func(args ...string) {
		t.Helper()
		out, err := c.Mica(t.Context(), c.lead(t), append([]string{"host", "cpu-model", "set", c.Spec.Region + "a"}, args...)...)
		require.NoError(t, err)
		t.Log(out)
	}
	set("Nehalem", "--feature", "aes")
	g := c.many(t, 1, c.group, "")[0]
	t.Cleanup(func() { c.terminate(t, g.ID) })
	set("auto")
	c.moves(t, g)
	definition := c.virsh(c.settled(t, g.ID).Host, "dumpxml", "mica-"+g.ID)
	for _, want := range []string{">Nehalem</model>", "check='full'", "policy='require' name='aes'"} {
		if !strings.Contains(definition, want) {
			t.Errorf("after two migrations, the guest lacks %s:\n%s", want, definition)
		}
	}
}
