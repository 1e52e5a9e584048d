package doctor

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/hostagent/host/kernellog"
)

// logPeriod is how far doctor looks back in the kernel's log. A fault that was repaired is no longer reported after a day.
const logPeriod = 24 * time.Hour

// mostSubjects limits the profiles, disks or interfaces that one finding names.
const mostSubjects = 5

// kernelLog is what one run of doctor has read from the kernel's log.
type kernelLog struct {
	events []kernellog.Event
	err    error
}

// logCheck reports the events of one kind. An unreadable log is a warning, because it may hide such events.
func (h *host) logCheck(ctx context.Context, name string, kind kernellog.Kind, what string) (Check, []kernellog.Event) {
	if h.log == nil {
		h.log = &kernelLog{}
		h.log.events, h.log.err = kernellog.ReadContext(ctx, time.Now().Add(-logPeriod))
	}

	var events []kernellog.Event
	var subjects []string
	for _, event := range slices.Backward(h.log.events) {
		if event.Kind == kind {
			events = append(events, event)
			subjects = appendNew(subjects, event.Subject)
		}
	}

	c := Check{Name: name, Status: Warn}
	switch {
	case len(events) > 0:
		if more := len(subjects) - mostSubjects; more > 0 {
			subjects = append(subjects[:mostSubjects], fmt.Sprintf("and %d more", more))
		}
		last := events[0]
		c.Detail = fmt.Sprintf("%s in the last 24 hours: %d, for %s. The last was at %s: %s",
			what, len(events), strings.Join(subjects, ", "), last.Time.UTC().Format(time.RFC3339), last.Line)
	case h.log.err != nil:
		c.Detail = "cannot read the kernel's log: " + strings.ReplaceAll(h.log.err.Error(), "\n", "; ")
		c.Fix = "run mica doctor, as root and outside any container"
	default:
		c.Status = Pass
		c.Detail = "the kernel logged no " + what + " in the last 24 hours"
	}
	return c, events
}

// denials reports what AppArmor or SELinux refused to guests, libvirt and Mica's programs.
func (h *host) denials(ctx context.Context, _ Config) Check {
	c, events := h.logCheck(ctx, "denials", kernellog.Denial, "denials of guests or their programs")
	if len(events) > 0 {
		c.Fix = "apply the fixes of the checks AppArmor, SELinux and OpenVPN, and look for your own changes to the policy. " +
			"If the denials continue, report them as a bug. Do not turn confinement off: a denial can also be a guest's attempt to escape"
	}
	return c
}

// diskErrors reports failed requests to the host's disks.
func (h *host) diskErrors(ctx context.Context, _ Config) Check {
	c, events := h.logCheck(ctx, "disk errors", kernellog.IOError, "I/O errors")
	if len(events) > 0 {
		c.Fix = "back up the data on these disks now. Then check their SMART data with smartctl, and their cables and power. " +
			"Replace a disk whose errors continue"
	}
	return c
}

// hungCards reports network cards that stopped sending. The host is cut off until the driver has reset the card.
func (h *host) hungCards(ctx context.Context, _ Config) Check {
	c, events := h.logCheck(ctx, "network cards", kernellog.HungNIC, "hangs of network cards")
	if len(events) == 0 {
		return c
	}

	c.Fix = "update the kernel and the card's firmware. If the hangs continue, turn off the card's power saving (ASPM and EEE), or use another card"
	if slices.ContainsFunc(events, func(e kernellog.Event) bool { return strings.Contains(e.Line, "e1000e") }) {
		c.Fix = "cards with the driver e1000e often hang while they segment TCP packets. Turn off the offloads tso and gso with ethtool, " +
			"and in the host's network configuration so that they stay off after a reboot"
	}
	return c
}
