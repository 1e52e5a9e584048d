package hosttest

import (
	"strings"
	"testing"
)

// supportBundle checks the parts of the bundle that need systemd or the package.
func (h *host) supportBundle(t *testing.T) {
	t.Log(h.run(t, "cd $(mktemp -d); mica support-bundle; tar -C /root -xf mica-support-*.tar.gz"))

	for file, want := range map[string]string{
		"logs/mica.log":      `msg="mica is up"`,
		"logs/libvirt.log":   "libvirtd",
		"settings.txt":       "root-secret-key: (omitted)",
		"versions.txt":       "apparmor ",
		"network.txt":        "driver=virtio_net",
		"cluster/hosts.json": "hosttest",
	} {
		if text := h.run(t, "cat /root/mica-support/%s", file); !strings.Contains(text, want) {
			t.Errorf("%s lacks %q:\n%.3000s", file, want, text)
		}
	}
}
