package lifecycle

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

func (w *world) hostSays(host string, r HostReport) {
	w.update(func(tx *store.Tx) error {
		if err := ReportHost(tx, host, r); err != nil {
			return err
		}
		return UpdateIndex(tx, scheduler.Policy{}, host)
	})
}

// TestFullDiskTakesNothing: a host reports its disk space, and gets no volumes that do not fit. A host that cannot
// start a boot gets no boots. The index omits both.
func TestFullDiskTakesNothing(t *testing.T) {
	w := several(t, nil)
	for _, c := range []struct {
		name string
		said HostReport
		disk int
		want string
		open bool
	}{
		{"nothing said", HostReport{}, 1 << 30, "host-2", true},
		{"room for it", HostReport{DiskMiB: 10000, FreeMiB: 1500, GrowthMiB: 5000}, 5000, "host-2", true},
		{"no room for so large a one", HostReport{DiskMiB: 10000, FreeMiB: 1500, GrowthMiB: 5000}, 5001, "host-3", true},
		{"nor for any, as a twentieth is kept", HostReport{DiskMiB: 10000, FreeMiB: 500}, 1, "host-3", false},
		{"a volume that is there needs none", HostReport{DiskMiB: 10000, FreeMiB: 500}, 0, "host-2", false},
		{"no hypervisor", HostReport{Unready: "libvirt is away"}, 0, "host-3", false},
	} {
		w.hostSays("host-2", c.said)
		p, e := scheduler.Place(View(w.view(), "r", scheduler.Policy{}), scheduler.Request{
			Zones: []string{"ra"}, Avoid: []string{"host-1", "host-4"}, VCPUs: 1, MemoryMiB: 512, DiskMiB: c.disk, Min: 1, Max: 1,
		})
		if len(p.Assignments) != 1 || p.Assignments[0].Host != c.want {
			t.Errorf("%s: %+v: %s", c.name, p, e)
		}
		if u := usage(w.view(), "host-2"); u.Room.Open != c.open {
			t.Errorf("%s: the index has it open: %v", c.name, u.Room.Open)
		}
	}
}

// TestRoomAgain: a host whose launches failed because its disk was full is used again as soon as it reports free space.
func TestRoomAgain(t *testing.T) {
	w := several(t, nil)
	w.hostSays("host-1", HostReport{DiskMiB: 10000, FreeMiB: 100})
	for range failureThreshold {
		w.update(func(tx *store.Tx) error { return recordLaunchFailure(tx, "host-1", diskFull) })
	}
	trust := func() scheduler.LaunchHealth { return launchHealthOf(w.view(), store.Hosts.Get(w.view(), "host-1")) }
	w.hostSays("host-1", HostReport{DiskMiB: 10000, FreeMiB: 50})
	if trust() != scheduler.Failing {
		t.Error("trusted with a disk that is still full")
	}
	w.hostSays("host-1", HostReport{DiskMiB: 10000, FreeMiB: 5000})
	if trust() != scheduler.Healthy {
		t.Error("not trusted although there is room")
	}
}

// TestMachines: new guests get the newest machine type that all hosts of the zone support. A guest migrates only to a
// host that supports its machine type and processor.
func TestMachines(t *testing.T) {
	w := several(t, func(h *model.Host) { h.Migration = "10.0.0.1:7446" })
	choose := func(want string) {
		t.Helper()
		if MachineTypesChosen(w.view()) == (want != store.Hosts.Get(w.view(), "host-1").Machine) {
			t.Error("MachinesChosen does not know")
		}
		w.update(ChooseMachineTypes)
		if got := store.Hosts.Get(w.view(), "host-1").Machine; got != want {
			t.Errorf("new guests get %q, want %q", got, want)
		}
	}
	say := func(host, cpu string, machines ...string) { w.hostSays(host, HostReport{CPU: cpu, Machines: machines}) }
	say("host-1", "", "pc-q35-10.0", "pc-q35-7.2", "pc-q35-9.1", "pc-q35-noble")
	choose("")
	say("host-2", "", "pc-q35-10.0", "pc-q35-7.2", "pc-q35-9.1")
	choose("pc-q35-10.0")
	say("host-3", "", "pc-q35-7.2", "pc-q35-9.1")
	choose("pc-q35-9.1")

	w.update(func(tx *store.Tx) error { // i was started before a machine type was chosen
		return ReportBoot(tx, "host-1", BootReport{Instance: "i", Epoch: 1, Phase: model.PhaseRunning, Machine: "pc-q35-10.0"})
	})
	w.launch("j", inZone)
	w.runs("j")
	if b := Boot(w.view(), w.instance("j")); b.Machine != "pc-q35-9.1" {
		t.Errorf("j is started with %q", b.Machine)
	}
	move := func(id, to string) string {
		err := w.try(func(tx *store.Tx) error {
			if _, err := Migrate(tx, id, to, "test", scheduler.Policy{}); err != nil {
				return err
			}
			return apierr.New("Undone", "it would")
		})
		return err.Error()
	}
	if got := move("i", "host-3"); !strings.Contains(got, "too old to support the machine type pc-q35-10.0") {
		t.Errorf("i to an older hypervisor: %s", got)
	}
	for _, c := range [][2]string{{"i", "host-2"}, {"j", "host-3"}, {"i", ""}} {
		if got := move(c[0], c[1]); !strings.Contains(got, "it would") {
			t.Errorf("%s to %q: %s", c[0], c[1], got)
		}
	}
	say("host-1", "Intel 6-85-7")
	say("host-3", "Intel 6-106-6")
	if got := move("j", "host-3"); !strings.Contains(got, "its processor is Intel 6-106-6") {
		t.Errorf("j to another processor: %s", got)
	}
}

func TestNewerMachine(t *testing.T) {
	order := []string{"pc-q35-jammy", "pc-q35-rhel9.2.0", "pc-q35-rhel9.10.0", "pc-q35-2.12", "pc-q35-7.2", "pc-q35-10.0"}
	for n := 1; n < len(order); n++ {
		if compareMachineTypes(order[n-1], order[n]) >= 0 || compareMachineTypes(order[n], order[n-1]) <= 0 {
			t.Errorf("%s is not newer than %s", order[n], order[n-1])
		}
	}
}

func TestMachinesOfTwoArchitectures(t *testing.T) {
	w := several(t, func(h *model.Host) {
		if h.ID != "host-1" {
			h.Arch = "arm64"
		}
	})
	w.hostSays("host-1", HostReport{Machines: []string{"pc-q35-7.2"}})
	w.hostSays("host-2", HostReport{Machines: []string{"virt-10.0", "virt-7.2", "virt-9.1", "virt-rhel9.4.0"}})
	w.hostSays("host-3", HostReport{Machines: []string{"virt-7.2", "virt-9.1", "virt-rhel9.4.0"}})
	w.update(ChooseMachineTypes)
	for host, want := range map[string]string{"host-1": "", "host-2": "virt-9.1", "host-3": "virt-9.1"} {
		if got := store.Hosts.Get(w.view(), host).Machine; got != want {
			t.Errorf("new guests on %s get %q, want %q", host, got, want)
		}
	}
}
