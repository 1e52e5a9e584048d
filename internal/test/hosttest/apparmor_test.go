package hosttest

import (
	"bytes"
	"strings"
	"testing"
)

// canary is the name of a profile that the test violates on purpose.
const canary = "hosttest-canary"

// denials returns the lines of a console log that report an AppArmor denial.
func denials(console []byte) (lines []string) {
	for line := range bytes.Lines(console) {
		if bytes.Contains(line, []byte(`apparmor="DENIED"`)) {
			lines = append(lines, string(bytes.TrimSpace(line)))
		}
	}
	return lines
}

// newDenials returns the denials since the previous call, except for the canary's. It reads the serial console, because
// the journal misses the end of a shutdown and loses its last entries in a power cut.
func (h *host) newDenials() (lines []string) {
	console := h.console()
	complete := bytes.LastIndexByte(console, '\n') + 1
	for _, line := range denials(console[h.Checked:complete]) {
		if !strings.Contains(line, `profile="`+canary+`"`) {
			lines = append(lines, line)
		}
	}
	h.Checked = complete
	return lines
}

// provokeDenial proves that AppArmor is enforced in this boot and that its denials reach the console. The kernel logs
// in order, so all earlier denials are on the console afterwards.
func (h *host) provokeDenial(t *testing.T) {
	t.Helper()
	from := len(h.console())
	h.run(t, `echo 'profile %[1]s { /usr/** mr, /etc/ld.so.cache r, }' | apparmor_parser --replace --skip-cache
		if aa-exec -p %[1]s cat /etc/hostname; then echo "AppArmor is not enforced"; exit 1; fi`, canary)
	wait(t, "the canary's denial to reach the console", func() bool {
		return strings.Contains(strings.Join(denials(h.console()[from:]), "\n"), `name="/etc/hostname"`)
	})
}

// confinement checks that the guest runs under KVM, in its own enforced AppArmor profile.
func (h *host) confinement(t *testing.T) {
	pid := h.qemuPID(t)
	uuid := h.run(t, "virsh domuuid %s", h.domain())
	expect(t, "QEMU's AppArmor profile", h.run(t, "cat /proc/%s/attr/apparmor/current", pid), "libvirt-"+uuid+" (enforce)")
	if files := h.run(t, "ls -l /proc/%s/fd", pid); !strings.Contains(files, "anon_inode:kvm-vcpu:0") {
		t.Errorf("QEMU has no KVM vCPU. Its files are:\n%s", files)
	}
}

// instanceProfiles lists the files that libvirt has generated for guests.
func (h *host) instanceProfiles(t *testing.T) string {
	t.Helper()
	return h.run(t, "find /etc/apparmor.d/libvirt -name 'libvirt-*'")
}
