package hosttest

import (
	"os"
	"os/exec"
	"strings"
	"testing"
)

// kernelNetwork runs some tests of netplane/kernel in the host. The host has no wireguard-go, so the encrypted tunnels use
// the kernel's WireGuard, which the machine that runs the other tests may lack.
func (h *host) kernelNetwork(t *testing.T) {
	build := exec.Command("go", "test", "-c", "-vet=off", "-ldflags=-s -w", "-o", h.path(sharedDir, "kernel.test"), "../../../netplane/kernel")
	build.Env = append(os.Environ(), "CGO_ENABLED=0")
	local(t, build)
	local(t, exec.Command("cp", "/bin/busybox", h.path(sharedDir)))
	h.run(t, "%s; mkdir -p /srv/tests; cp /mnt/kernel.test /mnt/busybox /srv/tests", mountShared)
	for _, name := range []string{
		"TestEncryptedTunnels", "TestMirroring", "TestIPv6BetweenGuests", "TestForgedIPv6ReachesNobody", "TestTargetsSeeTheClientsAddress",
		"TestKernelForwardsTCP",
	} {
		out, err := h.try("PATH=$PATH:/srv/tests MICA_TEST_GROUP=network kernel.test -test.v -test.run '^" + name + "$'")
		if err != nil || !strings.Contains(out, "--- PASS: "+name+" ") {
			t.Errorf("%s: %v\n%s", name, err, out)
		}
	}
}
