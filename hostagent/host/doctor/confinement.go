package doctor

import (
	"context"
	"regexp"
	"strings"
)

var (
	secModel   = regexp.MustCompile(`<model>(apparmor|selinux)</model>`)
	seccompOff = regexp.MustCompile(`(?m)^\s*seccomp_sandbox\s*=\s*0\b`)
)

// confinement reports what confines a guest that escapes from QEMU. It asks libvirt for its security driver, which can
// differ from what the kernel supports.
func (h *host) confinement(ctx context.Context, _ Config) Check {
	c := Check{Name: "confinement"}
	out, err := h.run(ctx, "virsh", "-c", "qemu:///system", "capabilities")
	if err != nil {
		c.Status, c.Detail, c.Fix = Warn, "cannot determine whether libvirt confines guests: "+out, "see the libvirt checks above"
		return c
	}
	var open, fixes []string
	model := secModel.FindStringSubmatch(out)
	if model == nil {
		open = append(open, "neither AppArmor nor SELinux")
		fixes = append(fixes, "enable AppArmor or SELinux in the kernel, and check that security_driver in /etc/libvirt/qemu.conf is not \"none\"")
	}
	if seccompOff.MatchString(h.read("/etc/libvirt/qemu.conf")) {
		open = append(open, "no seccomp filter")
		fixes = append(fixes, "set seccomp_sandbox = 1 in /etc/libvirt/qemu.conf")
	}
	if len(open) > 0 {
		c.Status = Warn
		c.Detail = "guests are not confined (" + strings.Join(open, ", ") +
			"): a guest that escapes from QEMU gets all permissions of the QEMU user, including access to other guests' disks"
		c.Fix = strings.Join(fixes, "; ") + "; then restart libvirtd. Running guests are confined after their next stop and start"
		return c
	}
	c.Status, c.Detail = Pass, "guests are confined by "+model[1]+" and seccomp"
	return c
}
