package libvirt

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestNamedCPU(t *testing.T) {
	m := hypervisor.CPUModel{Name: "EPYC", Features: []string{"avx2", "topoext", "npt", "svm"}}
	host := hypervisor.Host{CPU: "AuthenticAMD 25-1-1"}
	for _, c := range []struct {
		reason string
		spec   hypervisor.Spec
		want   string
	}{
		{"nested features are hidden", hypervisor.Spec{Threads: 1}, "require avx2, disable svm, disable vmx"},
		{"nested features are passed", hypervisor.Spec{Threads: 1, Nesting: hypervisor.NestingOn}, "require avx2, require npt, require svm"},
		{"threads need topoext once", hypervisor.Spec{Threads: 2}, "require avx2, require topoext, disable svm, disable vmx"},
	} {
		c.spec.VCPUs, c.spec.Accel, c.spec.Host, c.spec.CPUModel = 2, hypervisor.KVM, host, m
		var d libvirtxml.Domain
		setCPU(&d, c.spec)
		var got []string
		for _, f := range d.CPU.Features {
			got = append(got, f.Policy+" "+f.Name)
		}
		if !hasNamedModel(d.CPU) || d.CPU.Model.Value != "EPYC" || d.CPU.Topology == nil || strings.Join(got, ", ") != c.want {
			t.Errorf("%s: %+v", c.reason, d.CPU)
		}
	}
}

// TestProcessorOfLibvirt reads the emulator's models from the real libvirtd, and has it compare some models.
func TestProcessorOfLibvirt(t *testing.T) {
	r := newRig(t, Options{})
	p, err := r.Processor(t.Context(), hypervisor.TCG)
	require.NoError(t, err)
	t.Logf("%+v", p)
	if p.Vendor != "AMD" || !slices.Contains(p.Models, "Westmere") || slices.Contains(p.Models, "pentium3") ||
		slices.Index(p.Models, "Westmere") > slices.Index(p.Models, "Nehalem") || slices.Contains(p.Models, "Icelake-Server") {
		t.Errorf("vendor %q, models %v", p.Vendor, p.Models)
	}
	if !slices.Contains(p.Features, "sse2") || !slices.Contains(p.Features, "popcnt") || slices.Contains(p.Features, "svm") ||
		!slices.Contains(p.NestedFeatures, "svm") {
		t.Errorf("features %v, nested %v", p.Features, p.NestedFeatures)
	}
	compare := func(m hypervisor.CPUModel) error {
		spec := hypervisor.Spec{Accel: hypervisor.TCG, CPUModel: m, Nesting: hypervisor.NestingOn}
		text, err := comparableCPUXML(namedCPU(spec))
		require.NoError(t, err)
		return r.compareCPU(t.Context(), spec, text)
	}
	for _, name := range []string{"Westmere", "qemu64"} {
		if err := compare(hypervisor.CPUModel{Name: name, Features: slices.Concat(p.Features, p.NestedFeatures)}); err != nil {
			t.Errorf("%s with all features: %v", name, err)
		}
	}
	for name, want := range map[string]string{"Skylake-Server": "avx512f", "NoSuchLake": "upgrade libvirt"} {
		if err := compare(hypervisor.CPUModel{Name: name}); !errors.Is(err, hypervisor.ErrCPU) || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v; want %q", name, err, want)
		}
	}
}

// refusingReceiver keeps the offer of a migration, and ends the migration there.
type refusingReceiver struct{ offer hypervisor.Offer }

func (r *refusingReceiver) Prepare(_ context.Context, o hypervisor.Offer) (hypervisor.Answer, error) {
	r.offer = o
	return hypervisor.Answer{}, errors.New("refused by the test")
}

func (*refusingReceiver) Finish(context.Context, []byte, bool) error { return nil }

// offer returns what the rig's running guest would send to another host.
func (r *rig) offer(t *testing.T, s hypervisor.Spec) hypervisor.Offer {
	t.Helper()
	var to refusingReceiver
	_, err := r.Send(t.Context(), s.Instance, s.Epoch, hypervisor.Route{Memory: r.dir + "/memory"}, &to)
	if to.offer.CPU == "" {
		t.Fatalf("the offer has no CPU: %v", err)
	}
	return to.offer
}

// TestOwnProcessorIsCompared: libvirt accepts the processor that a guest without a model has on this very host.
func TestOwnProcessorIsCompared(t *testing.T) {
	r := newRig(t, Options{})
	s := r.run(t, 1)
	offer := r.offer(t, s)
	if err := r.compareCPU(t.Context(), s, offer.CPU); err != nil || !strings.Contains(offer.CPU, `policy="require" name="sse2"`) ||
		strings.Contains(offer.CPU, `policy="require" name="svm"`) {
		t.Errorf("%v\n%s", err, offer.CPU)
	}
}

// TestOwnProcessorIsComparedByItsFeatures: the name that the source's libvirt gave to its processor does not decide.
func TestOwnProcessorIsComparedByItsFeatures(t *testing.T) {
	r := newRig(t, Options{})
	for feature, want := range map[string]error{"sse2": nil, "avx512f": hypervisor.ErrCPU} {
		c := customCPU("Skylake-Server") // which the emulator cannot run
		c.Features = []libvirtxml.DomainCPUFeature{{Policy: "require", Name: feature}}
		text, err := comparableCPUXML(c)
		if err == nil {
			err = r.compareCPU(t.Context(), hypervisor.Spec{Accel: hypervisor.TCG}, text)
		}
		if !errors.Is(err, want) {
			t.Errorf("a guest with %s: %v, want %v", feature, err, want)
		}
	}
}

// TestWhatTheGuestGotIsCompared: libvirt's definition of core2duo has vme, which the emulator lacks. The guest never had
// that feature, so it must not block a migration.
func TestWhatTheGuestGotIsCompared(t *testing.T) {
	r := newRig(t, Options{})
	r.accel = hypervisor.TCG
	s := r.spec(1)
	s.CPUModel.Name = "core2duo"
	require.NoError(t, errors.Join(r.Start(t.Context(), s), r.Signal(t.Context(), s.Instance, 1, hypervisor.Resume)))
	if err := r.compareCPU(t.Context(), s, r.offer(t, s).CPU); err != nil {
		t.Error(err)
	}
}

// TestGuestWithCPUModel boots a real guest with a CPU model, and saves and restores it. A destination that lacks one of
// its features refuses both a migration and the saved memory.
func TestGuestWithCPUModel(t *testing.T) {
	testkit.Long(t, testkit.GroupHardware)
	r := newRig(t, Options{})
	r.accel = hypervisor.TCG // the test needs a host that certainly lacks AVX-512
	ctx := t.Context()
	must := func(err error) {
		t.Helper()
		require.NoError(t, err)
	}
	s := r.spec(1)
	s.CPUModel = hypervisor.CPUModel{Name: "Nehalem", Features: []string{"aes"}}
	asked := 0
	hasModel := func() {
		t.Helper()
		asked++
		r.shell(t, s, fmt.Sprintf("echo %d=$(grep -o -w -e Nehalem -e aes -e avx2 -e svm /proc/cpuinfo).", asked))
		answer := regexp.MustCompile(fmt.Sprintf(`\n%d=(.*)\.\r`, asked))
		testkit.Wait(t, 2*time.Minute, "the guest's answer", func() bool { return answer.MatchString(r.log(t)) })
		if got := answer.FindStringSubmatch(r.log(t))[1]; got != "Nehalem aes" {
			t.Errorf("the guest's /proc/cpuinfo has %q", got)
		}
	}
	must(r.Start(ctx, s))
	must(r.Signal(ctx, s.Instance, 1, hypervisor.Resume))
	r.ready(t, s)
	hasModel()

	offer := r.offer(t, s)
	must(r.compareCPU(ctx, s, offer.CPU))
	var memory bytes.Buffer
	must(r.Save(ctx, s.Instance, 1, &memory))
	r.remove(t)
	must(os.Truncate(s.ConsoleLog, 0))

	s.Epoch = 2
	newer := strings.NewReplacer(`name="aes"`, `name="avx512f"`) // as if the guest came from a better host
	offer.CPU = newer.Replace(offer.CPU)
	_, migration := r.Receive(ctx, s, hypervisor.Route{Memory: r.dir + "/memory"}, offer)
	definition, _, _ := bytes.Cut(memory.Bytes(), []byte{0})
	restore := r.Restore(ctx, s, strings.NewReader(newer.Replace(string(definition))+"\x00"))
	for _, err := range []error{migration, restore} {
		if !errors.Is(err, hypervisor.ErrCPU) || !strings.Contains(err.Error(), "avx512f") {
			t.Errorf("a guest with AVX-512: %v", err)
		}
	}
	t.Log(migration)

	r.opt.Host.CPU = "GenuineIntel 6-106-6" // a guest with a model does not depend on the host's own processor
	must(r.Restore(ctx, s, &memory))
	must(r.Signal(ctx, s.Instance, 2, hypervisor.Resume))
	hasModel()
}

// TestGuestWithCommonModel boots a guest with what a zone of mixed hosts would choose: the best model and all features.
func TestGuestWithCommonModel(t *testing.T) {
	testkit.Long(t, testkit.GroupHardware)
	r := newRig(t, Options{})
	p, err := r.Processor(t.Context(), r.accel)
	require.NoError(t, err)
	s := r.spec(1)
	s.CPUModel, s.Nesting = hypervisor.CPUModel{Name: p.Models[0], Features: slices.Concat(p.Features, p.NestedFeatures)}, hypervisor.NestingOn
	require.NoError(t, errors.Join(r.Start(t.Context(), s), r.Signal(t.Context(), s.Instance, 1, hypervisor.Resume)))
	r.ready(t, s)
	if err := r.compareCPU(t.Context(), s, r.offer(t, s).CPU); err != nil {
		t.Errorf("the host refuses its own guest: %v", err)
	}
}
