package ec2

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// GPU describes the GPUs among a type's devices, for GpuInfo. The json names are those of a types file.
type GPU struct {
	Name         string `json:"name"`         // T4
	Manufacturer string `json:"manufacturer"` // NVIDIA
	Count        int    `json:"count"`        // if zero, the number of devices of the type's only class
	MemoryMiB    int    `json:"memory_mib"`   // of each
}

// deviceCount is the number of host devices that each instance of the type has.
func (t *InstanceType) deviceCount() (n int) {
	for _, count := range t.Devices {
		n += count
	}
	return n
}

// deviceNeeds returns the type's devices, sorted by class.
func (t *InstanceType) deviceNeeds() (needs []model.DeviceNeed) {
	for _, class := range slices.Sorted(maps.Keys(t.Devices)) {
		needs = append(needs, model.DeviceNeed{Class: class, Count: t.Devices[class]})
	}
	return needs
}

// deviceLocations returns where in the caller's region one host has all devices of a type: the region, and the names and
// IDs of zones. Devices that are in use count too, so the result reveals nothing about other accounts.
func (a *API) deviceLocations(c *action.Call, t *InstanceType) map[string]bool {
	found := map[string]int{} // by host, how many of the type's devices it has
	for class, need := range t.Devices {
		ofClass := map[string]int{}
		for d := range store.DevicesByClass.All(c, class) {
			if d.Grant == "" && ofClass[d.Host] < need {
				ofClass[d.Host]++
				found[d.Host]++
			}
		}
	}
	locations := map[string]bool{}
	for id, n := range found {
		h := store.Hosts.Get(c, id)
		if n == t.deviceCount() && h != nil && h.Region == c.Region && (h.Arch == archARM) == (t.Arch == archARM) {
			locations[h.Region], locations[h.Zone] = true, true
		}
	}
	for _, z := range ptr.Val(a.cloud.Region(c.Region)).Zones {
		locations[z.ID] = locations[z.Name]
	}
	return locations
}

// gpus is the number of GPUs that the type describes.
func (t *InstanceType) gpus() int {
	if t.GPU != (GPU{}) && t.GPU.Count == 0 {
		return t.deviceCount()
	}
	return t.GPU.Count
}

func (t *InstanceType) gpuMemoryMiB() int { return t.gpus() * t.GPU.MemoryMiB }

// checkDevices validates the fields devices and gpu of a types file.
func (t *InstanceType) checkDevices() error {
	for _, need := range t.deviceNeeds() {
		if !model.ValidDeviceClass(need.Class) {
			return fmt.Errorf("invalid device class %q: expected %s", need.Class, model.DeviceClassRule)
		}
		if need.Count < 1 || need.Count > model.MaxDevices {
			return fmt.Errorf("%d devices of the class %s: expected 1 to %d", need.Count, need.Class, model.MaxDevices)
		}
	}
	switch g, n := t.GPU, t.deviceCount(); {
	case n > model.MaxDevices:
		return fmt.Errorf("%d devices: a guest can have at most %d", n, model.MaxDevices)
	case g == GPU{}:
	case n == 0:
		return errors.New("gpu only describes the type's devices; add devices, such as {gpu-12g: 1}")
	case g.Name == "" || g.Manufacturer == "" || g.MemoryMiB < 1:
		return errors.New("gpu needs a name, a manufacturer and a positive memory_mib")
	case g.Count < 0 || g.Count > n:
		return fmt.Errorf("gpu has the count %d: expected 1 to %d, the number of devices", g.Count, n)
	case g.Count == 0 && len(t.Devices) > 1:
		return errors.New("gpu needs a count, because the type has devices of several classes")
	}
	return nil
}

func toGPU(t *InstanceType) *gen.GpuInfo {
	if t.gpus() == 0 {
		return nil
	}
	return &gen.GpuInfo{TotalGpuMemoryInMiB: new(int64(t.gpuMemoryMiB())), Gpus: []*gen.GpuDeviceInfo{{
		Name: &t.GPU.Name, Manufacturer: &t.GPU.Manufacturer, Count: new(int64(t.gpus())),
		MemoryInfo: &gen.GpuDeviceMemoryInfo{SizeInMiB: new(int64(t.GPU.MemoryMiB))},
	}}}
}

// withGPU is a filter field that only types with GPUs have.
func withGPU(field typeField) typeField {
	return resource.When(func(t *InstanceType) bool { return t.gpus() > 0 }, field)
}

// usageClasses leaves out Spot for a type with devices: see checkDeviceUse.
func usageClasses(t *InstanceType) []string {
	if len(t.Devices) > 0 || t.Dedicated {
		return []string{"on-demand"}
	}
	return []string{"on-demand", "spot"}
}

// meetsAccelerators reports whether a type has the accelerators that are required. GPUs are the only accelerators.
// Requirements spell names in lowercase and with hyphens, such as radeon-pro-v520.
func (t *InstanceType) meetsAccelerators(q *gen.InstanceRequirementsRequest) bool {
	among := func(wanted []string, have string) bool {
		return len(wanted) == 0 || (t.gpus() > 0 && slices.Contains(wanted, strings.ToLower(strings.ReplaceAll(have, " ", "-"))))
	}
	count, memory := ptr.Val(q.AcceleratorCount), ptr.Val(q.AcceleratorTotalMemoryMiB)
	return inBounds(int64(t.gpus()), count.Min, count.Max) && inBounds(int64(t.gpuMemoryMiB()), memory.Min, memory.Max) &&
		among(q.AcceleratorTypes, "gpu") && among(q.AcceleratorManufacturers, t.GPU.Manufacturer) && among(q.AcceleratorNames, t.GPU.Name)
}

// wastesDevices reports whether a type has devices that the requirements do not ask for. Prices here follow from vCPUs and
// memory, so without this rule a group or fleet could take every GPU as its cheapest choice.
func (t *InstanceType) wastesDevices(q *gen.InstanceRequirementsRequest) bool {
	return len(t.Devices) > 0 && len(q.AllowedInstanceTypes) == 0 && new(InstanceType).meetsAccelerators(q)
}
