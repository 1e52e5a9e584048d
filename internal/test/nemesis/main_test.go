package nemesis

import (
	"fmt"
	"os"
	"runtime"
	"runtime/metrics"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/guest/guardian"
)

// maxMemory ends a run whose memory grows without bound. In a bubble, time stands still during a busy loop, so no
// deadline would end the run.
const maxMemory = 3 << 30

func TestMain(m *testing.M) {
	go guard()
	guardian.Clock = func() time.Duration { return time.Duration(time.Now().UnixNano()) } // the bubble's
	os.Exit(m.Run())
}

// guard runs outside all bubbles, in real time.
func guard() {
	sample := []metrics.Sample{{Name: "/memory/classes/total:bytes"}}
	for range time.Tick(100 * time.Millisecond) {
		metrics.Read(sample)
		if sample[0].Value.Uint64() > maxMemory {
			stacks := make([]byte, 16<<20)
			stacks = stacks[:runtime.Stack(stacks, true)]
			fmt.Fprintf(os.Stderr, "more than %d MiB are in use: ending\n%s\n", maxMemory>>20, stacks)
			os.Exit(3)
		}
	}
}
