package machine

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/hypervisor/libvirt"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// The real virsh asks libvirt's test driver, which has a guest as Mica defines it, and one of the owner's with a similar name.
func TestAllLeavesOutMicasGuests(t *testing.T) {
	testkit.NeedProgram(t, "virsh")
	const domain = `<domain type="test"><name>%s</name><memory>65536</memory><os><type>hvm</type></os>%s</domain>`

	definition, err := libvirt.DomainXML("other", hypervisor.Spec{Instance: "i-0123456789abcdef0", Epoch: 1, VCPUs: 1, MemoryMiB: 64})
	require.NoError(t, err)
	metadata := regexp.MustCompile(`(?s)<metadata>.*</metadata>`).FindString(definition)

	node := filepath.Join(t.TempDir(), "node.xml")
	domains := fmt.Sprintf(domain, "other-i-0123456789abcdef0", metadata) + fmt.Sprintf(domain, "mica-notes", "")
	require.NoError(t, os.WriteFile(node, []byte("<node>"+domains+"</node>"), 0o600))

	names, err := (&libvirtSource{host: &sourceHost{}, uri: "test://" + node}).list(t.Context())
	if err != nil || !slices.Equal(names, []string{"mica-notes"}) {
		t.Errorf("got %q, %v", names, err)
	}
}
