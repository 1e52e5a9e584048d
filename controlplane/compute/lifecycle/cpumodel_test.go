package lifecycle

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var haswell = model.CPUModel{Vendor: "Intel", Name: "Haswell", Features: "avx2 sse2"}

// withProcessor makes a host an Intel host in a zone whose model is haswell.
func withProcessor(signature string, models, features model.Words) func(*model.Host) {
	return func(h *model.Host) {
		h.CPU, h.Features = signature, []string{model.FeatureHardware, model.FeatureCPUModel, model.FeatureSavedMemory}
		h.Processor = model.Processor{Vendor: "Intel", Models: models, Features: features, NestedFeatures: "vmx"}
		h.CPUModel, h.CPUModelNested = haswell, "vmx"
	}
}

var (
	newHost = withProcessor("new", "Skylake Haswell", "avx2 avx512f sse2")
	oldHost = withProcessor("old", "Haswell", "avx2 sse2")
)

func (w *world) editHost(id string, changes ...func(*model.Host)) {
	w.update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, id)
		for _, change := range changes {
			change(&h)
		}
		return store.Hosts.Put(tx, &h)
	})
}

// bootAgain stops and starts the instance i on host-1.
func (w *world) bootAgain() {
	w.stop("i", true)
	w.reported("i", 1, model.PhaseReleased, model.EndAsked)
	w.start("i")
	w.reported("i", 2, model.PhaseRunning, "")
}

func TestCPUModelOn(t *testing.T) {
	for _, c := range []struct {
		reason, nested string
		change         func(*model.Host)
		want           model.Words
	}{
		{"the zone's model", "", func(*model.Host) {}, "avx2 sse2"},
		{"nesting is asked for", model.NestedEnabled, func(*model.Host) {}, "avx2 sse2 vmx"},
		{"nesting is the host's default", "", func(h *model.Host) { h.Processor.NestedByDefault = true }, "avx2 sse2 vmx"},
		{"nesting is refused", model.NestedDisabled, func(h *model.Host) { h.Processor.NestedByDefault = true }, "avx2 sse2"},
		{"the host returned to an older release", "", func(h *model.Host) { h.Features = nil }, ""},
		{"the host lost a feature", "", func(h *model.Host) { h.Processor.Features = "sse2" }, ""},
	} {
		var h model.Host
		newHost(&h)
		c.change(&h)
		if got := CPUModelOn(&h, c.nested); got.Features != c.want || (got.Name == "") != (c.want == "") {
			t.Errorf("%s: %+v", c.reason, got)
		}
	}
}

func TestGuestsThatNeedTheHostsProcessor(t *testing.T) {
	var h model.Host
	newHost(&h)
	plain, withDevice := new(model.Instance), &model.Instance{Devices: make([]model.DeviceNeed, 1)}
	if hardwareOn(plain, &h, 1024).CPUModel != haswell || hardwareOn(plain, &h, 1<<20).CPUModel.Name != "" ||
		hardwareOn(withDevice, &h, 1024).CPUModel.Name != "" {
		t.Error("only a guest with a device or with 1 TiB of memory must get the host's own processor")
	}
}

func TestMigrationAndCPUModels(t *testing.T) {
	same := func(*model.Host) {}
	for _, c := range []struct {
		reason       string
		hasModel     bool
		kind, change func(*model.Host)
		refusal      string
	}{
		{"a model moves to an older processor", true, oldHost, same, ""},
		{"the zone's model has changed since", true, oldHost, func(h *model.Host) { h.CPUModel = model.CPUModel{} }, ""},
		{"a feature is missing", true, oldHost, func(h *model.Host) { h.Processor.Features = "sse2" }, "its processor lacks avx2"},
		{"the model is missing", true, oldHost, func(h *model.Host) { h.Processor.Models = "Nehalem" }, "does not support the model Haswell"},
		{"another vendor", true, oldHost, func(h *model.Host) { h.Processor.Vendor = "AMD" }, "is not from Intel"},
		{"the previous release", true, newHost, func(h *model.Host) { h.Features = h.Features[:1] }, "older release"},
		{"the host's own processor moves to the same", false, newHost, same, ""},
		{"also on the previous release", false, newHost, func(h *model.Host) { h.Features, h.Processor = nil, model.Processor{} }, ""},
		{"and not to another", false, oldHost, same, "stop and start the instance to give it the zone's CPU model Haswell"},
		{"nor to one with other microcode", false, newHost, func(h *model.Host) { h.Processor.Features = "avx2 sse2" }, "lacks avx512f"},
	} {
		w := movers(t)
		w.editHost("host-1", newHost)
		w.editHost("host-2", c.kind, c.change)
		if c.hasModel {
			w.bootAgain()
		}
		b, err := w.migrate("host-2")
		switch {
		case c.refusal != "" && (err == nil || !strings.Contains(err.Error(), c.refusal)), c.refusal == "" && err != nil:
			t.Errorf("%s: %v", c.reason, err)
		case err == nil && (b.Hardware.CPUModel == haswell) != c.hasModel:
			t.Errorf("%s: the guest arrives with %+v", c.reason, b.Hardware.CPUModel)
		}
	}
}

func TestHibernationKeepsTheCPUModel(t *testing.T) {
	w := movers(t)
	w.editHost("host-1", newHost)
	w.editHost("host-2", oldHost, func(h *model.Host) { h.CPUModel = model.CPUModel{} })
	w.editHost("host-3", withProcessor("older", "Nehalem", "sse2"))
	w.bootAgain()
	w.update(func(tx *store.Tx) error { return Hibernate(tx, store.Instances.Get(tx, "i")) })
	for host, fits := range map[string]bool{"host-2": true, "host-3": false} {
		request := scheduler.Request{
			Hosts: []string{host}, Arch: "x86_64", VCPUs: 1, MemoryMiB: 1, Min: 1, Max: 1, Processor: ProcessorToResume(w.view(), w.instance("i")),
		}
		if place, why := scheduler.Place(View(w.view(), "r", scheduler.Policy{}), request); (len(place.Assignments) == 1) != fits || why.NoProcessor() == fits {
			t.Errorf("%s: %v", host, why)
		}
	}
	if got := hardwareOn(w.instance("i"), store.Hosts.Get(w.view(), "host-2"), 1024).CPUModel; got != haswell {
		t.Errorf("the guest resumes with %+v", got)
	}
}

func TestAGuestKeepsItsCPULevel(t *testing.T) {
	v2, v3 := model.X86Levels[0], model.X86Levels[0]+" "+model.X86Levels[1]
	inOldZone := func(h *model.Host) { h.CPUModel = model.CPUModel{Vendor: "Intel", Name: "Nehalem", Features: v2} }
	w := movers(t)
	w.editHost("host-1", withProcessor("new", "Haswell Nehalem", v3), inOldZone)
	w.editHost("host-2", withProcessor("old", "Nehalem", v2), inOldZone)
	w.update(func(tx *store.Tx) error {
		i := *store.Instances.Get(tx, "i")
		i.ImageRequirements = "cpu=x86-64-v3"
		return store.Instances.Put(tx, &i)
	})
	w.bootAgain()

	if _, err := w.migrate("host-2"); err == nil || strings.Contains(err.Error(), "stop and start") {
		t.Errorf("a migration to the old host must fail, and a restart would not help: %v", err)
	}
	w.update(func(tx *store.Tx) error {
		i := store.Instances.Get(tx, "i")
		request := requestOf(tx, i, Boot(tx, i)) // as for a recovery
		request.Hosts = []string{"host-2"}
		if _, why := scheduler.Place(View(tx, i.Region, scheduler.Policy{}), request); !why.NoCPULevel() {
			t.Errorf("a recovery on the old host: %s", why)
		}
		return nil
	})

	w.editHost("host-2", withProcessor("new", "Haswell Nehalem", v3), inOldZone)
	if _, err := w.migrate("host-2"); err != nil {
		t.Errorf("a migration to an identical host: %v", err)
	}
}

func TestLevelOfANamedModel(t *testing.T) {
	for name, want := range map[string]int{"qemu64-v1": 1, "Opteron_G3": 1, "IvyBridge-IBRS": 2, "Opteron_G5": 2, "Haswell-noTSX": 3, "EPYC-Rome": 3} {
		if got := levelOfModel(model.CPUModel{Name: name}); got != want {
			t.Errorf("%s has the level %d, want %d", name, got, want)
		}
	}
}
