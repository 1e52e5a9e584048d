package boot

import (
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// TestHolder checks that a volume's holder is known from the acceptance of its boot until its release, also after a
// restart of the agent.
func TestHolder(t *testing.T) {
	w := newWorld(t.TempDir())
	want := &agentpb.Boot{InstanceId: testInstance, Epoch: 1, RootVolume: "vol-1", Vcpus: 1, MemoryMib: 64}
	holder := func(when, instance string) {
		t.Helper()
		for _, who := range []string{"this process", "the next one"} {
			if got, err := w.exec.Holder("vol-1"); err != nil || got != instance {
				t.Errorf("%s, %s says that %q holds it, want %q, %v", when, who, got, instance, err)
			}
			w.restart()
		}
		_, _ = w.exec.Holder("") // so that what follows is noted
	}
	run := func() {
		for {
			if _, again, err := w.exec.Reconcile(t.Context(), want, testInstance); err != nil || again != AgainNow {
				require.NoError(t, err)
				return
			}
		}
	}
	holder("before", "")
	run()
	holder("while it runs", testInstance)
	want.Want = agentpb.Boot_WANT_DESTROYED
	run()
	holder("after its end", "")
	want = nil
	run()
	holder("once it is forgotten", "")
}
