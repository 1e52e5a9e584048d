package cpumodel

import (
	"encoding/xml"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const (
	v1 = "cx16 lm pni sse2"
	v2 = v1 + " lahf_lm popcnt sse4.1 sse4.2 ssse3"
	v3 = v2 + " abm avx avx2 bmi1 bmi2 f16c fma movbe xsave"
	v4 = v3 + " avx512bw avx512cd avx512dq avx512f avx512vl"
)

var processors = map[string]model.Processor{
	"generic":   {Vendor: "Intel", Models: "qemu64", Features: v3},
	"core2":     {Vendor: "Intel", Models: "Conroe qemu64", Features: v1},
	"nehalem":   {Vendor: "Intel", Models: "Nehalem Conroe qemu64", Features: v2},
	"haswell":   {Vendor: "Intel", Models: "Haswell Nehalem Conroe qemu64", Features: v3, NestedFeatures: "vmx vmx-ept"},
	"broadwell": {Vendor: "Intel", Models: "Broadwell Haswell Nehalem Conroe qemu64", Features: v3 + " adx"},
	"skylake":   {Vendor: "Intel", Models: "Skylake Broadwell Haswell Nehalem Conroe qemu64", Features: v4 + " adx", NestedFeatures: "vmx vmx-ept vmx-pml"},
	"epyc":      {Vendor: "AMD", Models: "EPYC Nehalem qemu64", Features: v3 + " sse4a"},
	"previous":  {},
}

// hostsOf makes the hosts h1, h2 and so on.
func hostsOf(kinds string) (out []*model.Host) {
	for n, kind := range strings.Fields(kinds) {
		name := fmt.Sprint("h", n+1)
		out = append(out, &model.Host{
			ID: name, Name: name, Zone: "a", Accel: "kvm", CPU: kind, Processor: processors[kind], Features: []string{model.FeatureCPUModel},
		})
	}
	return out
}

func storeOf(t *testing.T, hosts []*model.Host) *store.Memory {
	db := store.NewMemory()
	for _, h := range hosts {
		require.NoError(t, db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error { return store.Hosts.Put(tx, h) }))
	}
	return db
}

// modelsIn lists the hosts' stored models, with "own" for the host's own processor.
func modelsIn(db *store.Memory) string {
	var out []string
	for h := range store.Hosts.List(db.Stale()) {
		out = append(out, h.CPUModel.Name)
		if h.CPUModel.Name == "" {
			out[len(out)-1] = "own"
		}
	}
	return strings.Join(out, " ")
}

func TestChoose(t *testing.T) {
	for _, c := range []struct{ reason, hosts, setting, want, warning string }{
		{"one host", "skylake", "", "own", ""},
		{"one weak host is no problem", "generic", "", "own", ""},
		{"identical hosts", "skylake skylake", "", "own own", ""},
		{"a small difference", "broadwell haswell", "", "Haswell Haswell", ""},
		{"a lost level", "skylake skylake haswell", "", "Haswell Haswell Haswell", "Host h3 limits guests to x86-64-v3, while h1 has x86-64-v4. It lacks avx512bw"},
		{"two weak hosts are both named", "skylake nehalem nehalem", "", "Nehalem Nehalem Nehalem", "Each of the hosts h2, h3 limits guests to x86-64-v2"},
		{"vendors are apart", "skylake epyc", "", "own own", ""},
		{"each vendor has its model", "broadwell epyc haswell", "", "Haswell own Haswell", ""},
		{"only qemu64", "skylake skylake generic", "", "own own own", "Host h3 is left out of the common model: the processor runs only generic"},
		{"below x86-64-v2", "broadwell haswell core2", "", "Haswell Haswell own", "Host h3 is left out of the common model: the processor lacks lahf_lm"},
		{"only weak hosts", "generic core2", "", "qemu64 qemu64", "Host h2 limits guests to x86-64-v1"},
		{"a host of the previous release", "skylake previous skylake", "", "own own own", ""},
		{"the operator names a model", "skylake epyc", "Nehalem", "Nehalem Nehalem", ""},
		{"a host cannot run it", "skylake haswell", "Broadwell", "Broadwell own", "Host h2 cannot run Broadwell"},
		{"the operator wants the host's own", "skylake haswell", "host", "own own", ""},
		{"the operator accepts the choice", "skylake haswell", "current", "Haswell Haswell", ""},
	} {
		db := storeOf(t, hostsOf(c.hosts))
		err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
			if c.setting == "" {
				return Apply(tx)
			}
			return Set(tx, "a", "", c.setting, nil)
		})
		warnings := ""
		for _, g := range Groups(db.Stale()) {
			for _, n := range g.Notes {
				if n.Warning {
					warnings += n.Text
				}
			}
		}
		if got := modelsIn(db); err != nil || got != c.want || !strings.HasPrefix(warnings, c.warning) || (warnings == "") != (c.warning == "") {
			t.Errorf("%s: %s, %v, with the warnings %q", c.reason, got, err, warnings)
		}
		if len(outdated(db.Stale())) > 0 {
			t.Errorf("%s: the choice is not stable", c.reason)
		}
	}
}

func TestSameProcessorWithOtherMicrocode(t *testing.T) {
	hosts := hostsOf("skylake skylake")
	hosts[0].Processor.Features += " md-clear"
	g := Choose(hosts, nil)[0]
	if g.Model.Name != "Skylake" || g.Model.Features.Has("md-clear") || !strings.Contains(g.Notes[0].Text, "h2 lacks md-clear") {
		t.Errorf("%+v", g)
	}
}

func TestAHostWithoutNestingDoesNotTakeItFromOthers(t *testing.T) {
	hosts := hostsOf("skylake broadwell haswell")
	g := Choose(hosts, nil)[0]
	for n, want := range []model.Words{"vmx vmx-ept", "", "vmx vmx-ept"} {
		if _, got := g.modelOn(hosts[n]); got != want {
			t.Errorf("%s has %q", hosts[n].CPU, got)
		}
	}
}

func TestSet(t *testing.T) {
	db := storeOf(t, hostsOf("skylake broadwell epyc"))
	for _, c := range []struct{ zone, vendor, name, features, want string }{
		{"b", "", "Haswell", "", "no x86-64 host with zone"},
		{"a", "VIA", "Haswell", "", "no x86-64 host with zone"},
		{"a", "", "", "", "can run the CPU model"},
		{"a", "", "<Haswell/>", "", "host h3 runs EPYC, Nehalem"},
		{"a", "Intel", "Haswell", "bogus", `lacks "bogus"`},
		{"a", "Intel", "Haswell", "vmx", `lacks "vmx"`},
		{"a", "", "host", "adx", "only to a named CPU model"},
		{"a", "", "Nehalem", "", "Nehalem Nehalem Nehalem"},
		{"a", "Intel", "Haswell", "adx", "Haswell Haswell Nehalem"},
		{"a", "AMD", "auto", "", "Haswell Haswell own"},
		{"a", "", "auto", "", "Broadwell Broadwell own"},
	} {
		err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error { return Set(tx, c.zone, c.vendor, c.name, strings.Fields(c.features)) })
		if (err != nil && !strings.Contains(err.Error(), c.want)) || (err == nil && modelsIn(db) != c.want) {
			t.Errorf("%+v: %s, %v", c, modelsIn(db), err)
		}
	}
}

// cpuMap reads libvirt's definitions of the x86 models of a vendor, as sorted features by name.
func cpuMap(t *testing.T, vendor string) map[string][]string {
	files, _ := filepath.Glob("/usr/share/libvirt/cpu_map/x86_*.xml")
	if len(files) == 0 {
		testkit.Skip(t, "needs libvirt's CPU map")
	}
	out := map[string][]string{}
	for _, file := range files {
		var m struct {
			Model struct {
				Name     string    `xml:"name,attr"`
				Parent   *struct{} `xml:"model"`
				Vendor   named     `xml:"vendor"`
				Features []named   `xml:"feature"`
			} `xml:"model"`
		}
		text, err := os.ReadFile(file)
		if err != nil || xml.Unmarshal(text, &m) != nil {
			t.Fatalf("cannot read %s: %v", file, err)
		}
		if m.Model.Vendor.Name == vendor && m.Model.Parent == nil {
			out[m.Model.Name] = required(m.Model.Features)
		}
	}
	return out
}

type named struct {
	Name    string `xml:"name,attr"`
	Policy  string `xml:"policy,attr"`
	Removed string `xml:"removed,attr"`
}

func required(features []named) (names []string) {
	for _, f := range features {
		if f.Policy != "disable" && f.Removed == "" {
			names = append(names, f.Name)
		}
	}
	return slices.Sorted(slices.Values(names))
}

// TestChoiceEqualsLibvirtsBaseline gives hosts the processors of libvirt's CPU map. Their common features must be those of
// `virsh cpu-baseline`.
func TestChoiceEqualsLibvirtsBaseline(t *testing.T) {
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "virsh")
	if out, err := exec.Command("virsh", "-c", "qemu:///system", "version").CombinedOutput(); err != nil {
		testkit.Skip(t, "needs a running libvirtd: "+string(out))
	}
	for _, c := range []struct{ vendor, hosts, want string }{
		{"Intel", "Haswell Icelake-Server", "Haswell"},
		{"Intel", "Skylake-Server-IBRS Cascadelake-Server-noTSX Broadwell-IBRS", "Broadwell-noTSX-IBRS"},
		{"Intel", "Snowridge Skylake-Client-IBRS", "Westmere-IBRS"},
		{"AMD", "EPYC-Milan EPYC-IBPB", "EPYC-IBPB"},
	} {
		all := cpuMap(t, c.vendor)
		best := slices.SortedFunc(maps.Keys(all), func(a, b string) int { return len(all[b]) - len(all[a]) })
		var hosts []*model.Host
		cpus := ""
		for name := range strings.FieldsSeq(c.hosts) {
			has := model.WordsOf(all[name])
			usable := slices.DeleteFunc(slices.Clone(best), func(m string) bool { return len(model.WordsOf(all[m]).Without(has)) > 0 })
			hosts = append(hosts, &model.Host{ID: name, Name: name, CPU: name, Features: []string{model.FeatureCPUModel},
				Processor: model.Processor{Vendor: c.vendor, Models: model.WordsOf(usable), Features: has}})
			cpus += fmt.Sprintf("<cpu><arch>x86_64</arch><model>%s</model><vendor>%s</vendor></cpu>", name, c.vendor)
		}
		cmd := exec.Command("virsh", "-c", "qemu:///system", "cpu-baseline", "--features", "/dev/stdin")
		cmd.Stdin = strings.NewReader(cpus)
		text, err := cmd.CombinedOutput()
		var baseline struct {
			Features []named `xml:"feature"`
		}
		if err != nil || xml.Unmarshal(text, &baseline) != nil {
			t.Fatalf("virsh: %v\n%s", err, text)
		}
		if got := Choose(hosts, nil)[0].Model; got.Name != c.want || !slices.Equal(got.Features.List(), required(baseline.Features)) {
			t.Errorf("%s: got %+v, want %s with the features of\n%s", c.hosts, got, c.want, text)
		}
	}
}
