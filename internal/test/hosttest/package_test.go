package hosttest

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/internal/test/harness"
)

// The two versions of the package. They contain the same binary: internal/test/clustertest tests upgrades from old releases.
const (
	firstVersion  = "0.1"
	secondVersion = "0.2"
)

// Quoted patterns for pgrep -f. The second does not match the distribution's haproxy.service, which also runs.
const (
	blockServerCommand = "'^/usr/bin/mica blocks'"
	haproxyCommand     = "'^[a-z/]*haproxy -W -D'"
)

const packagedDoctor = "mica doctor --json --config /etc/mica/mica.yaml"

const mountShared = "mountpoint -q /mnt || mount -t 9p -o ro,trans=virtio,msize=512000 shared /mnt"

// boot starts a new machine and builds Mica while it boots.
func (h *host) boot(t *testing.T) {
	if h.Image != "" {
		t.Fatalf("%s already has a host: select later steps with -run, or end the host and remove the directory", h.dir)
	}
	h.create(t)
	h.start(t)
	t.Logf("the host runs under hardware KVM: %t", h.Nested)
	local(t, exec.Command("cp", local(t, exec.Command("../../../deploy/guests/cached-guest.sh", "tiny")), h.path(sharedDir, "tiny.qcow2")))
	h.awaitBoot(t)
	if !h.seLinux {
		h.provokeDenial(t)
	}
	h.run(t, "udevadm settle --timeout=600 --exit-if-exists=/dev/kvm") // sshd does not wait for udev to load the module

	// libvirt inspects QEMU at its first use. Under emulation that takes longer than Mica waits for an answer.
	t.Log(h.run(t, "test -c /dev/kvm; cat /etc/debian_version; uname -r; virsh version"))
}

// installPackage packages the current source and installs it. A kept host therefore gets a developer's latest changes.
func (h *host) installPackage(t *testing.T, version string) {
	t.Helper()
	h.buildPackage(t, version)
	h.run(t, "%s; dpkg -i /mnt/mica_%s_amd64.deb", mountShared, version)
	expect(t, "the package", h.run(t, "dpkg-query -W -f '${Version} ${Status}' mica"), version+" install ok installed")
}

func (h *host) buildPackage(t *testing.T, version string) {
	check(t, harness.Install(t.Context(), h.path("mica")))
	pack := exec.Command("../../../deploy/packaging/build-deb.sh", h.path("mica"), h.path(sharedDir), version)
	pack.Env = append(os.Environ(), "MICA_DEB_COMPRESSION=none")
	local(t, pack)
}

func (h *host) install(t *testing.T) {
	h.installPackage(t, firstVersion)
	expect(t, "the service after a fresh install", h.unitProperty(t, "ActiveState"), "inactive")
	// Mica's measurement would reject the emulated KVM as too slow. Two sparse 200 GiB volumes use up the default disk overcommit.
	h.run(t, `mkdir -p /srv/snapshots
		echo '/dev/vdb /srv/snapshots ext4 defaults 0 0' >> /etc/fstab
		mount /srv/snapshots
		printf '%%s\n' 'accel: kvm' 'region: [%s]' 'zones: [a]' 'root-access-key: %s' 'root-secret-key: %s' \
			'snapshots: /srv/snapshots' 'instance-types: /srv/types.yaml' 'disk-overcommit: 20' >> /etc/mica/mica.yaml
		echo '%s' > /srv/types.yaml`, region, accessKey, secretKey, instanceTypes)
}

func (h *host) unitProperty(t *testing.T, name string) string {
	t.Helper()
	return h.run(t, "systemctl show --value -p %s mica.service", name)
}

// doctor checks that mica doctor accepts an unmodified Debian host.
func (h *host) doctor(t *testing.T) {
	// These warnings are true of the test's machine: it can be slow, and it reaches no time server.
	mayWarn := []string{"acceleration", "fsync time", "clock"}
	details := map[string]string{}
	for _, c := range diagnose(t, h, packagedDoctor) {
		details[c.Name] = c.Detail
		t.Logf("%s %s: %s", c.Status, c.Name, c.Detail)
		if c.Status == doctor.Fail || (c.Status == doctor.Warn && !slices.Contains(mayWarn, c.Name)) {
			t.Errorf("doctor reports %s for %q, with the fix: %s", c.Status, c.Name, c.Fix)
		}
	}
	// These checks also pass on a host without AppArmor or systemd, so look at what they found.
	for name, want := range map[string]string{"confinement": "apparmor", "libvirt-guests": "shuts guests down"} {
		if !strings.Contains(details[name], want) {
			t.Errorf("doctor's check %q says %q, want %q in it", name, details[name], want)
		}
	}
	if detail := details["AppArmor"]; detail == "" || detail == "not enabled" {
		t.Errorf("doctor did not check the AppArmor policy: %q", detail)
	}
}

// startService checks that the API answers as soon as systemctl returns, and opens the default security group.
func (h *host) startService(t *testing.T) {
	h.run(t, "systemctl enable --now mica")
	h.ec2(t, "AuthorizeSecurityGroupIngress", "GroupName", "default", "IpProtocol", "-1", "CidrIp", "0.0.0.0/0")
}

func (h *host) restart(t *testing.T) {
	h.replaceService(t, "restart", func() { h.run(t, "systemctl restart mica") })
}

func (h *host) upgrade(t *testing.T) {
	h.replaceService(t, "upgrade", func() { h.installPackage(t, secondVersion) })
	expect(t, "the service's program", h.run(t, "readlink /proc/%s/exe", h.unitProperty(t, "MainPID")), "/usr/bin/mica")
}

// replaceService checks that replace gives the service a new process, and that the processes which serve the guest
// keep running: QEMU, the block server and HAProxy.
func (h *host) replaceService(t *testing.T, marker string, replace func()) {
	t.Helper()
	survivors := func() string {
		return h.run(t, "pgrep -l -f %s; pgrep -l -o -f %s; pgrep -l qemu-system", blockServerCommand, haproxyCommand)
	}
	service, before := h.unitProperty(t, "MainPID"), survivors()
	replace()
	if now := h.unitProperty(t, "MainPID"); now == service || now == "0" {
		t.Errorf("the service's process was %s and is %s, want a new process", service, now)
	}
	expect(t, "the processes that serve the guest", survivors(), before)
	expect(t, "the instance", h.instance(t).State, "running")
	h.awaitBalancer(t)
	h.expectLoading(t, marker)
}

// purge follows "Remove Mica" in docs/install.md, while the load balancer still exists.
func (h *host) purge(t *testing.T) {
	h.removeMica(t)
	expect(t, "domains after the purge", h.run(t, "virsh list --all --name"), "")
	h.run(t, "ls /var/lib/mica/volumes/%s.qcow2", h.Data) // a purge keeps the data
	h.provokeDenial(t)
}

// removeMica purges the package, and checks that nothing of Mica remains in the kernel or among the system's files.
func (h *host) removeMica(t *testing.T) {
	t.Helper()
	h.run(t, "systemctl disable --now mica; mica down; dpkg --purge mica")
	for what, command := range map[string]string{
		"network namespaces": "ip netns list | sed -n /^mica/p",
		"links":              "ls /sys/class/net | sed -n /^mica/p",
		"firewall rules":     "iptables-save | sed -n /mica/Ip",
		"IP sets":            "ipset list -name",
		"HAProxy processes":  "pgrep -a -f " + haproxyCommand + " || test $? = 1",
		"files":              "find /usr/bin /etc/mica* /etc/systemd /usr/lib/systemd/system -ignore_readdir_race -name 'mica*'",
	} {
		expect(t, what+" after the purge", h.run(t, "shopt -s nullglob; %s", command), "")
	}
	wait(t, "Mica's processes to end", func() bool { return h.run(t, "pgrep -x mica || test $? = 1") == "" })
}
