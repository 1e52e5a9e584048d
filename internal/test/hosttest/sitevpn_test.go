package hosttest

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestSiteVPNUnderSystemd runs tunnels with the kernel's WireGuard and IPsec, which the machine that runs the other tests
// may lack.
//
//testrun:takes 5m
//testrun:covers hostagent/network/sitevpn netplane/kernel/vpn_device.go netplane/kernel/batching.go
func TestSiteVPNUnderSystemd(t *testing.T) {
	testkit.Long(t, testkit.GroupHost)
	h := openHost(t, "vpn-host")

	h.runSteps(t, []step{
		{"boot", h.boot},
		{"install", h.install},
		{"start", h.startService},
		{"tunnels", h.vpnTunnels},
		{"kernel_vpn", h.kernelVPN},
	})
}

// vpnTunnels makes the service start both engines, beside the strongSwan that Debian starts by itself.
func (h *host) vpnTunnels(t *testing.T) {
	// Debian's profile only logs violations, unless the owner enforces it.
	h.run(t, "sed 's/flags=(complain,/flags=(/' /etc/apparmor.d/usr.sbin.charon-systemd | apparmor_parser --replace")

	h.run(t, "mica vpn link a --tunnel wireguard --network 192.168.1.0/24; mica vpn link b --tunnel ipsec --network 192.168.2.0/24")
	h.run(t, "until mica vpn links | grep -q 'waits for the customer gateway'; do sleep 3; done")

	const devices = `ip -d -o -n $(ip netns list | grep -o '^mica-vgw-[^ ]*') link | grep -Eo ' (wireguard|xfrm|tun) ' | sort | xargs`
	expect(t, "the gateway's devices", h.run(t, "%s", devices), "wireguard xfrm xfrm")

	const profiles = `for pid in $(pgrep -u nobody charon-systemd); do echo $pid $(cat /proc/$pid/attr/current); done`
	before := h.run(t, "%s", profiles)
	if strings.Count(before, "charon-systemd (enforce)") != 2 {
		t.Errorf("the tunnels' processes and profiles: %s", before)
	}
	expect(t, "the processes after a restart", h.run(t, "systemctl restart mica; %s", profiles), before)

	h.run(t, "mica vpn unlink a --yes; mica vpn unlink b --yes")
	h.run(t, "while pgrep -u nobody charon-systemd || ip netns list | grep -E -- '-(vgw|vpn)-'; do sleep 3; done")
}

// kernelVPN runs the VPN tests of vpctest in the host.
func (h *host) kernelVPN(t *testing.T) {
	build := exec.Command("go", "test", "-c", "-vet=off", "-ldflags=-s -w", "-o", h.path(sharedDir, "vpc.test"), "../vpctest")
	build.Env = append(os.Environ(), "CGO_ENABLED=0")
	local(t, build)
	h.run(t, "%s; systemctl stop mica; mkdir -p /srv/tests; cp /mnt/vpc.test /srv/tests", mountShared)

	for _, name := range []string{"TestVPNToPlainWireGuard", "TestVPNToPlainStrongSwan", "TestVPNTunnelOptions", "TestVPNWithBGP"} {
		out, err := h.try("MICA_TEST_GROUP=sites /srv/tests/vpc.test -test.v -test.run '^" + name + "$'")
		if err != nil || !strings.Contains(out, "--- PASS: "+name+" ") {
			t.Errorf("%s: %v\n%s", name, err, out)
		}
	}
}
