package dispatch

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// addTemplates assigns the host a template for each image that it could run and that has fast launch enabled. A
// template is a guest that the host boots once in order to save its memory. Later launches of the image resume from
// that memory instead of booting.
func (a *assigner) addTemplates(h *model.Host) {
	for f := range store.FastLaunchesByRegion.All(a.r, h.Region) {
		image := store.Images.Get(a.r, f.Image)
		if image == nil || f.State == model.FastLaunchFailed || image.Arch != h.Arch || !h.RunsGuests() || f.MemoryMiB > h.MemoryMiB ||
			store.Accounts.Get(a.r, f.Account).Locked() {
			continue
		}
		level := lifecycle.ImageRequirements(image).CPULevel
		if h.HasCPUModels() && h.Processor.Features.X86Level() < level {
			continue
		}

		t := &agentpb.Template{
			Id:    f.ID,
			Guest: &agentpb.Boot{Vcpus: int32(f.VCPUs), MemoryMib: int64(f.MemoryMiB), MaxInterfaces: int32(f.Interfaces), Firmware: f.Firmware, UefiData: image.UefiData},
			Root:  &agentpb.Volume{ImageDigest: image.Digest, SizeGib: int32(f.RootGiB)},
		}

		// Saved memory works only on the same virtual hardware, so choose the hardware as a launch does.
		if a.r.Knows(schema.GuestHardware) && slices.Contains(h.Features, model.FeatureHardware) {
			threads := cmp.Or(f.Threads, model.DefaultThreads(f.VCPUs))
			t.Guest.Hardware = toHardware(model.CPUOptions{Cores: f.VCPUs / threads, Threads: threads}.Hardware())
			t.Guest.Hardware.CpuModel = toCPUModel(lifecycle.CPUModelFor(h, "", level))
		}
		if t.Guest.Hardware != nil && a.r.Knows(schema.Peripherals) && slices.Contains(h.Features, model.FeaturePeripherals) {
			t.Guest.Hardware.Peripherals = toPeripherals((&model.Instance{Arch: image.Arch}).Peripherals())
		}

		a.setSourceSnapshot(&model.Volume{ImageDigest: image.Digest, SnapshotID: image.SnapshotID}, t.Root)
		a.put("template/"+f.ID, &agentpb.Item{Value: &agentpb.Item_Template{Template: t}})
	}
}
