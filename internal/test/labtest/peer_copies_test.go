package labtest

import (
	"testing"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/lifetime"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestPeerCopies loses a host and then the only server of a new cloud, which has neither backups nor shared storage.
//
//testrun:takes 4m
func TestPeerCopies(t *testing.T) {
	testkit.Long(t, testkit.GroupBackup)
	need(t)
	w := newLabWorld(t, oneServer)
	w.awaitOutput(`(?s)image ami-\S+\th\d\tcomplete.*mica backup key`, "peer-copies", "status")
	w.says(`state\th\d, h\d\tcomplete`, "peer-copies", "verify")
	w.says(`restore it from its copy on h\d`, "status")
	mica := harness.CLI(func(args ...string) (string, error) { return w.Mica(t.Context(), "s1", args...) })
	mica.FollowAdvice(t, "backup key", "backup key")

	w.play(w, func(o *lifetime.Owner) error { return o.PlayWhole(readScript(t, "testdata/peer-copies.txt")) })
}
