package lifetime

import (
	"fmt"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestHostIsLostAtAnyStepOfMaintenance loses either of two hosts at moments that cover the maintenance of both.
func TestHostIsLostAtAnyStepOfMaintenance(t *testing.T) {
	testkit.NeedRoot(t)
	for delay := time.Duration(0); delay <= 8*time.Second; delay += 400 * time.Millisecond {
		for _, host := range []string{"h1", "h2"} {
			t.Run(fmt.Sprint(host, "-after-", delay), func(t *testing.T) {
				t.Parallel()
				script, err := Parse(fmt.Sprintf(`
					launch a data uefi
					launch b encrypted
					write a
					replicate a daily
					replicate b daily
					write a
					write b
					lose-in-maintenance %s %v`, host, delay))
				require.NoError(t, err)

				if out := simulate(t, 1, 2, func(o *Owner) error { return o.PlayWhole(script) }); out.err != nil {
					out.report(t, 2)
				}
			})
		}
	}
}
