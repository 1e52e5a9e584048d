package cores

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor/cores/corestest"
)

func TestChoose(t *testing.T) {
	type cluster struct {
		midr     uint32
		capacity int
		cpus     []int
	}
	for name, c := range map[string]struct {
		clusters          []cluster
		auto, big, little string
	}{
		"one kind": {[]cluster{{corestest.CortexA76, 1024, []int{0, 1, 2, 3}}}, "0-3", "0-3", "0-3"},
		"two clusters of the same fast core": {[]cluster{
			{corestest.CortexA55, 414, []int{0, 1, 2, 3}}, {corestest.CortexA76, 1024, []int{4, 5}}, {corestest.CortexA76, 1002, []int{6, 7}},
		}, "4-7", "4-7", "0-3"},
		"many efficient cores": {[]cluster{
			{corestest.CortexA72, 1024, []int{0, 11}}, {corestest.CortexA53, 485, []int{1, 2, 3, 4, 5, 6, 7, 8, 9, 10}},
		}, "1-10", "0,11", "1-10"},
		"no capacities": {[]cluster{{corestest.CortexA53, 0, []int{0, 1}}, {corestest.CortexA72, 0, []int{2, 3}}}, "2-3", "2-3", "0-1"},
	} {
		root := t.TempDir()
		for _, k := range c.clusters {
			corestest.Add(t, root, k.midr, k.capacity, k.cpus...)
		}
		if err := os.Mkdir(filepath.Join(root, "sys/devices/system/cpu/cpu12"), 0o755); err != nil { // an offline core
			t.Fatal(err)
		}
		for setting, want := range map[string]string{Auto: c.auto, Big: c.big, Little: c.little} {
			if got := Choose(Kinds(root), setting).List(); got != want {
				t.Errorf("%s: %s chooses CPUs %s, want %s", name, setting, got, want)
			}
		}
	}
}

func TestName(t *testing.T) {
	root := t.TempDir()
	if kinds := Kinds(root); len(kinds) != 0 {
		t.Errorf("a machine of another architecture has %v", kinds)
	}
	corestest.Add(t, root, corestest.CortexA76, 1024, 0)
	if got := Kinds(root)[0].Name; got != "arm64 0x41-0xd0b-r4p0" {
		t.Errorf("the name is %q", got)
	}
}
