package lifecycle

import (
	"slices"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// hardwareOn returns the virtual hardware of an instance's next boot on a host, which may be nil.
func hardwareOn(i *model.Instance, h *model.Host, memoryMiB int) model.Hardware {
	switch {
	case i.HasSavedGuest():
		return i.Saved.Hardware
	case h == nil || !slices.Contains(h.Features, model.FeatureHardware):
		return model.Hardware{}
	}
	hardware := WithPeripherals(i.CPU.Hardware(), i, h)
	if !needsOwnProcessor(i, memoryMiB) {
		hardware.CPUModel = CPUModelFor(h, i.CPU.Nested, Requirements(i).CPULevel)
	}
	return hardware
}

// savedGuest describes the machine that a boot runs on. It is zero if b is nil.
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

// ProcessorToWake returns the processor that a hibernated guest needs. It is zero if any host can start the instance.
func ProcessorToWake(r store.Reader, i *model.Instance) scheduler.Processor {
	if !i.HasSavedGuest() {
		return scheduler.Processor{}
	}
	saved := i.Saved
	if saved == (model.SavedGuest{}) { // hibernated before schema 6: assume that its host is unchanged
		saved = savedGuest(r, store.Boots.Get(r, i.Memory))
	}
	if m := saved.Hardware.CPUModel; m.Name != "" {
		return scheduler.Processor{Accel: saved.Accel, Common: m}
	}
	return scheduler.Processor{Accel: saved.Accel, Model: saved.CPU}
}
