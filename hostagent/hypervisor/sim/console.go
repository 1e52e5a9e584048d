package sim

import (
	"fmt"

	"github.com/micacloud/mica/hostagent/storage/simdisk"
)

// maxLog is the most bytes that a simulated console's log keeps. Users are never shown more than this of a real log
// either.
const maxLog = 64 << 10

// bootText returns the text that a simulated guest prints on its console when it boots.
func (h *Hypervisor) bootText(g *guest) string {
	if h.opt.BootText != "" {
		return h.opt.BootText
	}
	return fmt.Sprintf("Mica: simulated guest %s, boot %d: %d vCPUs, %d MiB\r\nlogin: \n",
		g.Guest.Instance, g.Guest.Epoch, g.Spec.VCPUs, g.Spec.MemoryMiB)
}

// writeConsole appends text to the guest's console log. It ignores errors, because a failed log does not affect a real
// guest either.
func (h *Hypervisor) writeConsole(g *guest, text string) {
	name := simdisk.Consoles + g.Guest.Instance
	log, _ := h.opt.Disk.Read(name)
	all := append(log.Content[:len(log.Content):len(log.Content)], text...)
	_ = h.opt.Disk.Write(name, all[max(0, len(all)-maxLog):])
}
