package libvirt

import (
	"bytes"
	"errors"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/require"
)

// testdata/versions has what these versions of libvirt, from Debian 12, 13 and testing, wrote about a running t3.nano with
// the model Opteron_G2 and the feature aes: its definition, and the cookie that began its migration.
var libvirtVersions = []string{"9.0", "11.3", "12.8"}

func writtenBy(t *testing.T, version, kind string) string {
	t.Helper()

	text, err := os.ReadFile("testdata/versions/libvirt-" + version + "-" + kind + ".xml")
	require.NoError(t, err)

	return string(text)
}

// wantPortable checks that a CPU asks for what the guest of the fixtures has, in words that every version accepts.
func wantPortable(t *testing.T, c *libvirtxml.DomainCPU) {
	t.Helper()

	var features []string
	for _, f := range c.Features {
		features = append(features, f.Policy+" "+f.Name)
	}
	slices.Sort(features)

	const want = "disable rdtscp, disable svm, disable vmx, require aes, require hypervisor"
	if got := strings.Join(features, ", "); got != want {
		t.Errorf("the features are %q, want %q", got, want)
	}
	if c.Check != "none" || c.Model.Value != "Opteron_G2" || c.Topology.Threads != 2 {
		t.Errorf("got check %q, model %+v and topology %+v", c.Check, c.Model, c.Topology)
	}
}

// Earlier releases of Mica saved the running guest's CPU with its memory, exactly as libvirt had recorded it.
func TestSavedMemoryOfEveryLibvirtGetsTheSameCPU(t *testing.T) {
	for _, version := range libvirtVersions {
		t.Run(version, func(t *testing.T) {
			saved := writtenBy(t, version, "domain")
			var was libvirtxml.Domain
			require.NoError(t, was.Unmarshal(saved))

			nic := was.Devices.Interfaces[0]
			def, _, err := definitionForRestore("mica", saved, hypervisor.Spec{
				Instance: strings.TrimPrefix(was.Name, "mica-"), Epoch: 2, Accel: hypervisor.TCG,
				VCPUs: 2, Threads: 2, MemoryMiB: 512,
				Disks:         []hypervisor.Disk{{Path: "/b/root.qcow2", Format: "qcow2"}},
				NICs:          []hypervisor.NIC{{Tap: "btap", MAC: nic.MAC.Address, Queues: 2}},
				ConsoleSocket: "/b/console.sock", ConsoleLog: "/b/console.log",
			})
			require.NoError(t, err)

			wantPortable(t, def.CPU)
		})
	}
}

func TestMigrationFromEveryLibvirtGetsTheSameCPU(t *testing.T) {
	element := regexp.MustCompile(`(?s)<cpu .*</cpu>`)

	for _, version := range libvirtVersions {
		t.Run(version, func(t *testing.T) {
			offered := []byte(writtenBy(t, version, "cookie") + "\x00")

			cookie, requested, err := incomingCPU(offered, "")
			require.NoError(t, err)
			wantPortable(t, requested)

			var inCookie libvirtxml.DomainCPU
			require.NoError(t, inCookie.Unmarshal(string(element.Find(cookie))))
			wantPortable(t, &inCookie)

			if !bytes.Equal(element.ReplaceAll(cookie, nil), element.ReplaceAll(offered, nil)) {
				t.Errorf("more than the CPU has changed:\n%s", cookie)
			}
		})
	}
}

// The source could not describe the guest's processor, so only the destination's own QEMU can show that a feature is missing.
func TestArrivingGuestLosesNoFeature(t *testing.T) {
	r := newRig(t, Options{})
	r.accel = hypervisor.TCG // the test needs a host that certainly lacks AVX-512
	s := r.spec(1)
	s.CPUModel = hypervisor.CPUModel{Name: "Nehalem", Features: []string{"aes"}}
	require.NoError(t, r.Start(t.Context(), s))
	require.NoError(t, r.Signal(t.Context(), s.Instance, 1, hypervisor.Resume))

	offer := r.offer(t, s)
	r.remove(t)

	// libvirt refuses a cookie from its own host.
	fromElsewhere := regexp.MustCompile(`<hostuuid>.*</hostuuid>`)
	offer.Cookie = fromElsewhere.ReplaceAll(offer.Cookie, []byte("<hostuuid>6f1c2a9e-4b7d-4e35-9a10-c3d58e7f0b24</hostuuid>"))
	offer.Cookie = bytes.Replace(offer.Cookie, []byte("<hostname>"), []byte("<hostname>not-"), 1)
	offer.Cookie = bytes.Replace(offer.Cookie, []byte("name='aes'"), []byte("name='avx512f'"), 1)
	offer.CPU = ""

	s.Epoch = 2
	socket, err := r.prepareMemorySocket(t.Context(), s.Instance)
	require.NoError(t, err)

	arriving, err := r.Receive(t.Context(), s, hypervisor.Route{Memory: socket}, offer)
	if err == nil {
		arriving.Close()
	}
	if !errors.Is(err, hypervisor.ErrCPU) || !strings.Contains(err.Error(), "does not provide avx512f") {
		t.Errorf("a guest with AVX-512: %v", err)
	}
}
