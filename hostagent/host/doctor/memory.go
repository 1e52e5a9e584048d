package doctor

import (
	"context"
	"os"
	"path/filepath"
	"strings"
)

// sharingFile exists while the agent runs with memory-sharing, for the same reason as nestedFile.
func sharingFile(dataDir string) string { return filepath.Join(dataDir, "agent", "memory-sharing") }

// RecordMemorySharing notes the setting that the agent runs with, for later checks. The agent's folder must exist.
func RecordMemorySharing(dataDir string, on bool) error {
	return recordSwitch(sharingFile(dataDir), on)
}

// memorySharing compares the setting memory-sharing with the kernel's KSM and with the running guests.
func (h *host) memorySharing(ctx context.Context, cfg Config) Check {
	const restart = "stop and start these instances, or migrate them"
	c := Check{Name: "memory sharing", Status: Pass}
	_, err := os.Stat(sharingFile(cfg.DataDir))
	on, ksm := err == nil, h.read("/sys/kernel/mm/ksm/run")
	mergeable, private := h.guestsByMerging(cfg.Prefix)

	switch {
	case !on && (ksm == "" || len(mergeable) == 0):
		c.Detail = "off: the memory of guests is not merged"
	case !on:
		c.Detail = "off, but KSM can merge the memory of guests that started earlier: " + strings.Join(mergeable, ", ")
		if h.ksmRuns(ctx) || h.read("/sys/kernel/mm/ksm/pages_sharing") != "0" { // stopping KSM does not separate merged pages
			c.Status, c.Fix = Warn, restart
		} else {
			c.Detail += "; KSM is not running"
		}
	case ksm == "":
		c.Status, c.Detail = Warn, "memory-sharing has no effect, because this kernel lacks KSM"
		c.Fix = "use a kernel with CONFIG_KSM, or remove the setting"
	case !h.ksmRuns(ctx):
		c.Status, c.Detail = Warn, "memory-sharing has no effect, because KSM is not running"
		c.Fix = "use the package ksmtuned, which starts KSM when memory gets scarce, or remove the setting"
	case len(private) > 0:
		c.Status, c.Fix = Warn, restart
		c.Detail = "memory-sharing has no effect on guests that started earlier: " + strings.Join(private, ", ")
	default:
		c.Detail = "on: KSM can merge identical pages of guests, also across accounts"
	}
	return c
}

// ksmRuns reports whether KSM merges pages now, or ksmtuned would start it.
func (h *host) ksmRuns(ctx context.Context) bool {
	if h.read("/sys/kernel/mm/ksm/run") == "1" {
		return true
	}
	state, _ := h.run(ctx, "systemctl", "is-active", "ksmtuned.service") // it fails for an inactive unit
	return state == "active"
}

// guestsByMerging returns the running instances whose QEMU offers its memory to KSM, and the others.
func (h *host) guestsByMerging(prefix string) (mergeable, private []string) {
	const dir = "/run/libvirt/qemu/"
	files, _ := filepath.Glob(h.path(dir + prefix + "-i-*.pid")) // the pattern is valid
	for _, file := range files {
		domain := strings.TrimSuffix(filepath.Base(file), ".pid")
		instance := strings.TrimPrefix(domain, prefix+"-")

		switch command := h.read("/proc/" + h.read(dir+domain+".pid") + "/cmdline"); {
		case !strings.Contains(command, "guest="+domain+","): // the guest has ended
		case strings.Contains(command, "mem-merge=off"):
			private = append(private, instance)
		default:
			mergeable = append(mergeable, instance)
		}
	}
	return mergeable, private
}
