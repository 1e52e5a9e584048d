package fileserver

import (
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// After a takeover, Linux sends a renewal on its dead connection within two thirds of a lease, and gives up a whole lease later.
func TestGracePeriodOutlastsADeadConnection(t *testing.T) {
	var lease, grace int
	_, settings, _ := strings.Cut(Export{}.config(), "Lease_Lifetime")
	_, err := fmt.Sscanf(settings, " = %d; Grace_Period = %d;", &lease, &grace)
	require.NoError(t, err)

	const reclaim = 15 // seconds for late timers, the new connection and the requests
	if need := lease*2/3 + lease + reclaim; grace < need {
		t.Errorf("the grace period lasts %d seconds, but a client may need %d", grace, need)
	}
}
