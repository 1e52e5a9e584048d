package sim

import (
	"fmt"

	"github.com/micacloud/mica/hostagent/storage/simdisk"
)

// maxLog bounds a simulated console's log, as virtlogd bounds a real one: nobody is shown more.
const maxLog = 64 << 10

func (h *Hypervisor) bootText(g *guest) string {
	if h.opt.BootText != "" {
		return h.opt.BootText
	}
	return fmt.Sprintf("Mica: simulated guest %s, boot %d: %d vCPUs, %d MiB\r\nlogin: \n",
		g.Guest.Instance, g.Guest.Epoch, g.Spec.VCPUs, g.Spec.MemoryMiB)
}

// say adds text to the console's log, which is on the host's disk. A console that cannot be written
// is not the guest's trouble, on real hardware neither.
func (h *Hypervisor) say(g *guest, text string) {
	name := simdisk.Consoles + g.Guest.Instance
	log, _ := h.opt.Disk.Read(name)
	all := append(log.Content[:len(log.Content):len(log.Content)], text...)
	_ = h.opt.Disk.Write(name, all[max(0, len(all)-maxLog):])
}
