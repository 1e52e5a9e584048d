package agent

import (
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/hostagent/guest/console"
	"github.com/micacloud/mica/hostagent/host/firmware"
	"github.com/micacloud/mica/proto/agentpb"
)

// unbootableGuests tracks the running guests whose firmware has found nothing to boot. The information is not saved,
// because it can be read again from their console logs.
type unbootableGuests struct {
	mu   sync.Mutex
	seen map[string]consoleCheck // the latest check, by instance
}

// consoleCheck is the result of searching a console log for the firmware's message that there is nothing to boot.
type consoleCheck struct {
	epoch       int64     // the number of the instance's run that was checked
	logModified time.Time // the log's modification time
	reason      string    // the message for the user; empty if the firmware did not complain
}

// reason returns why a guest's firmware could not boot, or "".
func (u *unbootableGuests) reason(instance string, epoch int64) string {
	u.mu.Lock()
	defer u.mu.Unlock()
	if s := u.seen[instance]; s.epoch == epoch {
		return s.reason
	}
	return ""
}

// forget drops the result for an instance.
func (u *unbootableGuests) forget(instance string) {
	u.mu.Lock()
	defer u.mu.Unlock()
	delete(u.seen, instance)
}

// checkUnbootable reads a running guest's console if it has changed since the last check, and reports whether the
// guest's firmware has found nothing to boot.
func (a *Agent) checkUnbootable(b *agentpb.Boot) bool {
	u, now := &a.unbootable, consoleCheck{epoch: b.Epoch}
	u.mu.Lock()
	was := u.seen[b.InstanceId]
	u.mu.Unlock()

	// Ignore a log that has not changed since this run of the instance began, because it covers only earlier runs.
	if said := a.lastOutputTime(b.InstanceId); !said.IsZero() && said.UnixNano() >= b.AcceptedUnixNano {
		if now.logModified = said; was.epoch == now.epoch && was.logModified.Equal(now.logModified) {
			return was.reason != ""
		}
		out, _, err := a.consoleOutput(b.InstanceId)
		if said := console.NoBootDeviceMessage(out); err == nil && said != "" {
			now.reason = unbootableMessage(b, said)
		}
	}

	u.mu.Lock()
	if u.seen == nil {
		u.seen = map[string]consoleCheck{}
	}
	u.seen[b.InstanceId] = now
	u.mu.Unlock()

	if now.reason != was.reason {
		a.bootLoop.Hint(b.InstanceId)
	}
	return now.reason != ""
}

// unbootableMessage builds the message for the instance's user from the firmware's console output.
func unbootableMessage(b *agentpb.Boot, output string) string {
	by := "a BIOS"
	if slices.Contains(b.Firmware, firmware.UEFI) {
		by = "UEFI"
	}
	return fmt.Sprintf("the guest's firmware (%s) found nothing to boot and reported %q: "+
		"check that the image is bootable and that its boot mode is correct", by, output)
}
