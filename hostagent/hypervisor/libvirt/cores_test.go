package libvirt

import (
	"errors"
	"log/slog"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"
	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/host/topology"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/guest/cpuset"
	"github.com/micacloud/mica/internal/test/require"
)

// driverOn has no connection. It knows which CPUs guests of an earlier setting hold.
func driverOn(host topology.Host, leftover ...int) *Driver {
	d := &Driver{opt: Options{Topology: host, Log: slog.New(slog.DiscardHandler)}}
	d.cores.known, d.cores.leftover = true, leftover
	return d
}

func TestTuningOf(t *testing.T) {
	plain, some := topology.Simulated(8, nil, 0), topology.Simulated(8, cpuset.Of(2, 3, 6, 7), 512)
	node1 := topology.Simulated(8, cpuset.Of(4, 5, 6, 7), 512)
	onNode1 := hypervisor.Spec{Pinning: &hypervisor.Pinning{Node: 1, VCPUs: []int{6, 7}}}
	for name, c := range map[string]struct {
		d    *Driver
		spec hypervisor.Spec
		want string
	}{
		"no setting":                  {driverOn(plain), hypervisor.Spec{}, ""},
		"ordinary guest":              {driverOn(some), hypervisor.Spec{}, "0-1,4-5"},
		"guest of an earlier setting": {driverOn(plain, 2, 3), hypervisor.Spec{}, "0-1,4-7"},
		"dedicated guest":             {driverOn(some), onNode1, "4-5"},
		"node without shared CPUs":    {driverOn(node1), onNode1, "0-3"},
	} {
		if got, err := c.d.tuningOf(t.Context(), c.spec); err != nil || got.SharedCPUs != c.want {
			t.Errorf("%s: the shared CPUs are %q, want %q: %v", name, got.SharedCPUs, c.want, err)
		}
	}
	if _, err := driverOn(node1, 0, 1, 2, 3).tuningOf(t.Context(), hypervisor.Spec{}); err == nil {
		t.Error("a guest may start although dedicated guests hold all shared CPUs")
	}
}

func TestWeightOfGuests(t *testing.T) {
	refusal := golibvirt.Error{Code: uint32(golibvirt.ErrConfigUnsupported), Message: "unsupported configuration: CPU tuning is not available on this host"}
	start := func(d *Driver, burstable bool, answer error) (tried []int, err error) {
		err = d.startTuned(t.Context(), hypervisor.Spec{Burstable: burstable}, func(spec hypervisor.Spec) error {
			tried = append(tried, spec.Tuning.Shares)
			if spec.Tuning.Shares > 0 {
				return answer
			}
			return nil
		})
		return tried, err
	}
	for standard, want := range map[int]int{100: 25, 1024: 256, 0: 0} {
		d := driverOn(topology.Host{DefaultShares: standard})
		if tried, _ := start(d, true, nil); len(tried) != 1 || tried[0] != want {
			t.Errorf("with the default %d, a burstable guest gets %v", standard, tried)
		}
		if tried, _ := start(d, false, nil); tried[0] != standard {
			t.Errorf("an ordinary guest gets %v", tried)
		}
		for vcpus, factor := range map[int]int{2: 2, 16: 16, 128: 100} {
			if got, _ := d.tuningOf(t.Context(), hypervisor.Spec{VCPUs: vcpus}); got.Shares != factor*standard {
				t.Errorf("with the default %d, %d vCPUs get %d", standard, vcpus, got.Shares)
			}
		}
	}
	d := driverOn(topology.Host{DefaultShares: 100})
	if tried, err := start(d, true, errors.New("no disk")); err == nil || len(tried) != 1 {
		t.Errorf("after another error: tried %v, %v", tried, err)
	}
	if tried, err := start(d, true, refusal); err != nil || len(tried) != 2 {
		t.Errorf("after a refusal: tried %v, %v", tried, err)
	}
	if tried, err := start(d, true, refusal); err != nil || len(tried) != 1 {
		t.Errorf("the next guest: tried %v, %v", tried, err)
	}
}

func TestOnlyWholeDedicatedCoresAreGiven(t *testing.T) {
	d := driverOn(topology.Simulated(8, cpuset.Of(2, 3, 6, 7), 512))
	for name, p := range map[string]hypervisor.Pinning{
		"shared core": {VCPUs: []int{0, 1}}, "half a core": {VCPUs: []int{2}}, "other node": {VCPUs: []int{6, 7}}, "no such CPU": {VCPUs: []int{9}},
	} {
		err := d.startTuned(t.Context(), hypervisor.Spec{Instance: "i-1", Pinning: &p}, func(hypervisor.Spec) error { return nil })
		if err == nil || !strings.Contains(err.Error(), "no longer whole dedicated cores") {
			t.Errorf("%s: %v", name, err)
		}
	}
	require.NoError(t, d.cores.claim("i-1", cpuset.Of(2, 3)))
	if err := d.cores.claim("i-2", cpuset.Of(2, 3)); !errors.Is(err, hypervisor.ErrTransient) {
		t.Errorf("two guests start on one core at once: %v", err)
	}
}

// A guest gets the cores that its new host has chosen, and not those of the host that it comes from.
func TestPinsAfterAMigration(t *testing.T) {
	host, spec := topology.Simulated(16, cpuset.Of(12, 13, 14, 15), 512), goldenSpecs()["dedicated"]
	theirs := mustXML(t, spec)
	spec.Pinning = &hypervisor.Pinning{Node: 1, VCPUs: []int{12, 14}, Idle: []int{13, 15}, PageKiB: 2048}
	spec.Tuning.SharedCPUs = "8-9"
	moved, err := destinationXML("mica", theirs, spec)
	require.NoError(t, err)
	for text, want := range map[string][2]string{
		moved:                                  {"12-15", "8-9,12-15"},
		mustXML(t, goldenSpecs()["burstable"]): {"", "0-1,4-5"},
		mustXML(t, goldenSpecs()["tcg"]):       {"", "0-15"},
	} {
		var d libvirtxml.Domain
		require.NoError(t, d.Unmarshal(text))
		g, err := affinityOf(&d)
		if got := [2]string{g.dedicatedCPUs(host).String(), g.usableCPUs(host).String()}; err != nil || got != want {
			t.Errorf("the guest holds and reaches %q, want %q: %v", got, want, err)
		}
	}
}

func TestLoadOfTheSharedCPUs(t *testing.T) {
	const busy, idle = " 90 0 10 0 0 0 0 0 0 0\n", " 0 0 0 100 0 0 0 0 0 0\n"
	root := fstest.MapFS{"proc/stat": {Data: []byte("cpu  180 0 20 200 0 0 0 0 0 0\ncpu0" + busy + "cpu1" + busy + "cpu2" + idle + "cpu3" + idle)}}
	whole := hypervisor.LoadCounters{CPUs: 4, Busy: 2 * time.Second, Idle: 2 * time.Second, MemoryKiB: 4 << 20, AvailableKiB: 1 << 20}
	got, err := sharedLoad(root, whole, topology.Simulated(4, cpuset.Of(2, 3), 1024))
	if err != nil || got.CPUs != 2 || got.Busy != 2*time.Second || got.Idle != 0 || got.MemoryKiB != 2<<20 {
		t.Errorf("the load is %+v: %v", got, err)
	}
	got, err = sharedLoad(root, whole, topology.Simulated(4, nil, 0).Only(cpuset.Of(0, 1)))
	if err != nil || got.CPUs != 2 || got.Idle != 0 {
		t.Errorf("the load of one kind of core is %+v: %v", got, err)
	}
}

func TestOrdinaryHostDoesNotNeedThePinsOfOtherGuests(t *testing.T) {
	for _, dedicated := range []cpuset.Set{nil, cpuset.Of(2, 3)} {
		d := Open(Options{
			Sockets: []string{t.TempDir() + "/missing"}, ConnectWait: time.Millisecond,
			Topology: topology.Simulated(4, dedicated, 512), Log: slog.New(slog.DiscardHandler),
		})
		got, err := d.tuningOf(t.Context(), hypervisor.Spec{})
		d.Close()
		if (err != nil) != (dedicated != nil) || got.SharedCPUs != "" {
			t.Errorf("with the dedicated CPUs %q: %+v, %v", dedicated, got, err)
		}
	}
}
