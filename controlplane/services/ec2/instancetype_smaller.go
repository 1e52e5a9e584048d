package ec2

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/customtype"
)

// Smaller returns the smaller types of an instance's family that have the same devices and instance store, and allow its
// network interfaces. For a custom type, they have half of its vCPUs, half of its memory, or both.
func (t *TypeTable) Smaller(r store.Reader, i *model.Instance) []*InstanceType {
	now := t.Get(i.Type)
	if now == nil {
		return nil
	}
	all := t.All()
	if whole, ok := customtype.Parse(i.Type); ok {
		for _, divisors := range [][2]int{{2, 2}, {1, 2}, {2, 1}} {
			part := whole
			part.VCPUs, part.MemoryMiB = max(whole.VCPUs/divisors[0], 1), whole.MemoryMiB/divisors[1]
			if custom := t.Get(part.Name()); custom != nil {
				all = append(all, custom)
			}
		}
	}
	addresses := 0
	for _, id := range i.Interfaces {
		if eni := store.Interfaces.Get(r, id); eni != nil {
			addresses = max(addresses, 1+len(eni.Secondary), len(eni.IPv6))
		}
	}
	return slices.DeleteFunc(all, func(x *InstanceType) bool {
		alike := x.family() == now.family() && x.Arch == now.Arch && x.Store == now.Store && maps.Equal(x.Devices, now.Devices)
		smaller := x.Name != now.Name && x.VCPUs <= now.VCPUs && x.MemoryMiB <= now.MemoryMiB
		return !alike || !smaller || x.Interfaces < len(i.Interfaces) || x.Addresses < addresses
	})
}
