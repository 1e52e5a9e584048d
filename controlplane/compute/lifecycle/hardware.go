package lifecycle

import (
	"slices"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// hardwareOn returns the virtual hardware for an instance's next guest on a host. h may be nil. A hibernated guest gets
// the hardware that it had, because its saved memory includes the state of those devices.
func hardwareOn(i *model.Instance, h *model.Host, memoryMiB int) model.Hardware {
	switch {
	case i.HasSavedGuest():
		return i.Saved.Hardware
	case h == nil || !slices.Contains(h.Features, model.FeatureHardware):
		return model.Hardware{}
	}
	hardware := WithPeripherals(i.CPU.Hardware(), i, h)
	if !needsHostCPU(i, memoryMiB) {
		hardware.CPUModel = CPUModelFor(h, i.CPU.Nested, Requirements(i).CPULevel)
	}
	return hardware
}

// savedGuest returns the virtual hardware and the host processor of the running guest b. They are stored when the guest
// hibernates, because it can resume only on the same hardware. The result is zero if b is nil.
func savedGuest(r store.Reader, b *model.Boot) model.SavedGuest {
	if b == nil {
		return model.SavedGuest{}
	}
	saved := model.SavedGuest{Hardware: b.Hardware}
	if h := store.Hosts.Get(r, b.Host); h != nil {
		saved.Accel, saved.CPU = h.Accel, h.CPU
	}
	return saved
}

// ProcessorToResume returns the processor that a hibernated guest needs, because its kernel still relies on the CPU
// features that it found at boot. It is zero if any host can start the instance.
func ProcessorToResume(r store.Reader, i *model.Instance) scheduler.Processor {
	if !i.HasSavedGuest() {
		return scheduler.Processor{}
	}
	saved := i.Saved
	// An older release did not store the hardware: take it from the run that hibernated, and that host's present
	// processor.
	if saved == (model.SavedGuest{}) {
		saved = savedGuest(r, store.Boots.Get(r, i.Memory))
	}
	if m := saved.Hardware.CPUModel; m.Name != "" {
		return scheduler.Processor{Accel: saved.Accel, Common: m}
	}
	return scheduler.Processor{Accel: saved.Accel, Model: saved.CPU}
}
