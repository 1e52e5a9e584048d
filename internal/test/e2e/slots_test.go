package e2e

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/netplane/plan"
)

// Tests find their devices on the host by the prefix. A search for leaks would find nothing if the names lacked it.
func TestDevicesBeginWithTheSlotsPrefix(t *testing.T) {
	for slot := range maxSlots {
		prefix := slotPrefix(slot)
		for _, name := range []string{plan.TapNamePrefix(prefix), plan.GatewayNamePrefix(prefix)} {
			if !strings.HasPrefix(name, prefix) {
				t.Errorf("with the prefix %s, names of devices begin with %s", prefix, name)
			}
		}
	}
}
