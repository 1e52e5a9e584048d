package lifetime

import "github.com/micacloud/mica/internal/test/simqemu"

// UseFiles implements FileClients.
func (c *cloud) UseFiles(id string, use func(*Content, int)) (hosts int) {
	client := func(sectors simqemu.Sectors, size int64) {
		var content Content
		for slot := range content {
			content[slot] = sectors[slotAt(slot)]
		}
		use(&content, int(size>>30))
		for slot, text := range content {
			if text != "" {
				sectors[slotAt(slot)] = text
			}
		}
	}

	for _, h := range c.hosts {
		if m := h.machine(); m != nil && m.FileServers().Use(id, client) {
			hosts++
		}
	}
	return hosts
}
