package doctor

import (
	"errors"
	"testing"

	"github.com/micacloud/mica/hostagent/host/kernellog"
)

func TestKernelLog(t *testing.T) {
	h := sick(t, nil, nil)
	ctx, cfg := t.Context(), Config{}

	h.log = &kernelLog{}
	expect(t, h.denials(ctx, cfg), Pass, "no denials", "")
	expect(t, h.diskErrors(ctx, cfg), Pass, "no I/O errors", "")
	expect(t, h.hungCards(ctx, cfg), Pass, "no hangs", "")

	// A log that cannot be read proves nothing, but the events of the other logs still count.
	h.log.err = errors.New("open /dev/kmsg: operation not permitted")
	h.log.events = []kernellog.Event{
		{Kind: kernellog.IOError, Subject: "sda", Line: "first"},
		{Kind: kernellog.IOError, Subject: "sdb", Line: "second"},
		{Kind: kernellog.IOError, Subject: "sdb", Line: "third"},
		{Kind: kernellog.HungNIC, Subject: "enp1s0", Line: "r8169 0000:01:00.0 enp1s0: NETDEV WATCHDOG"},
	}
	expect(t, h.denials(ctx, cfg), Warn, "not permitted", "as root")
	expect(t, h.diskErrors(ctx, cfg), Warn, "3, for sdb, sda. The last was at 0001-01-01T00:00:00Z: third", "back up")
	expect(t, h.hungCards(ctx, cfg), Warn, "enp1s0", "firmware")

	h.log.events = []kernellog.Event{
		{Kind: kernellog.HungNIC, Subject: "eth0", Line: "e1000e 0000:00:19.0 eth0: Detected Hardware Unit Hang:"},
		{Kind: kernellog.Denial, Subject: "swtpm", Line: `apparmor="DENIED"`},
	}
	expect(t, h.hungCards(ctx, cfg), Warn, "eth0", "tso and gso")
	expect(t, h.denials(ctx, cfg), Warn, "swtpm", "Do not turn confinement off")
}
