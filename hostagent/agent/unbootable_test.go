package agent

import (
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

// A guest whose firmware finds nothing to boot is reported as impaired until its console shows further output.
func TestAGuestWithNothingToStartIsImpaired(t *testing.T) {
	w := newWorld(t)
	item := bootItem(1, agentpb.Boot_WANT_RUNNING)
	item.GetBoot().AcceptedUnixNano = time.Now().UnixNano()
	w.servers.send(t, 1, true, nil, item, volumeItem(false))
	w.servers.waitPhase(t, 1, boot.PhaseRunning)
	for _, c := range []struct{ say, impaired string }{
		{"Booting from Hard Disk...\r\nNo bootable device.\r\n", `"No bootable device."`},
		{"SeaBIOS (version 1.16)\r\n", ""},
	} {
		if !w.hyper.WriteConsole(instance, c.say) {
			t.Fatal("the guest does not run")
		}
		testkit.Wait(t, 20*time.Second, "the impairment to be "+c.impaired, func() bool {
			w.servers.mu.Lock()
			defer w.servers.mu.Unlock()
			got := w.servers.boots[1].GetImpaired()
			return (got == "") == (c.impaired == "") && strings.Contains(got, c.impaired)
		})
	}
}
