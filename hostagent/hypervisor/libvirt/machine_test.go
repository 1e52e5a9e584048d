package libvirt

import (
	"slices"
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/guest/cpuarch"
	"github.com/micacloud/mica/internal/test/require"
)

func TestMachinesOf(t *testing.T) {
	const caps = `<capabilities><host/>
<guest><os_type>hvm</os_type><arch name='i686'><machine>pc-q35-3.0</machine></arch></guest>
<guest><os_type>hvm</os_type><arch name='x86_64'>
  <machine maxCpus='255'>pc-i440fx-7.2</machine><machine maxCpus='288'>pc-q35-7.2</machine>
  <machine canonical='pc-q35-7.2' maxCpus='288'>q35</machine><machine>pc-q35-6.1</machine>
  <domain type='qemu'/><domain type='kvm'><machine>pc-q35-7.2</machine></domain>
</arch></guest></capabilities>`
	for virtType, want := range map[string][]string{"qemu": {"pc-q35-6.1", "pc-q35-7.2"}, "kvm": {"pc-q35-7.2"}} {
		if got, err := machinesOf(caps, virtType, cpuarch.X86); err != nil || !slices.Equal(got, want) {
			t.Errorf("%s: %v, %v", virtType, got, err)
		}
	}
}

// TestMachineOfAGuest: a guest is started with the machine type that was asked for, and says
// which one it has.
func TestMachineOfAGuest(t *testing.T) {
	r := newRig(t, Options{})
	all, err := r.Machines(t.Context(), hypervisor.TCG)
	if err != nil || len(all) < 2 {
		t.Fatalf("%v, %v", all, err)
	}
	s := r.spec(1)
	s.Machine = all[len(all)-2]
	require.NoError(t, r.Start(t.Context(), s))
	if g, err := r.Observe(t.Context(), s.Instance); err != nil || len(g) != 1 || g[0].Machine != s.Machine {
		t.Errorf("%+v, %v; want %s", g, err, s.Machine)
	}
}
