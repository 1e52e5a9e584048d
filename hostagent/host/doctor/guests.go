package doctor

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"github.com/micacloud/mica/hostagent/hypervisor/accel"
)

func (h *host) privileges(context.Context, Config) Check {
	c := Check{Name: "privileges", Status: Pass, Detail: "running as root"}
	if os.Geteuid() != 0 {
		c.Status, c.Detail, c.Fix = Warn, "not running as root: some of the following results may be wrong", "run mica doctor as root"
	}
	return c
}

func (h *host) acceleration(ctx context.Context, cfg Config) Check {
	c := Check{Name: "acceleration"}
	measure := func() (accel.Result, error) { return accel.Measure(ctx, cfg.QEMU, cfg.Accel) }
	if cfg.AccelCache != "" {
		measure = func() (accel.Result, error) { return accel.MeasureCached(ctx, cfg.AccelCache, cfg.QEMU, cfg.Accel) }
	}
	r, err := measure()
	switch {
	case err != nil:
		c.Status, c.Detail, c.Fix = Fail, err.Error(), "start with --accel auto, or repair KVM"
	case !cfg.arch().IsNative():
		c.Status, c.Detail = Warn, "guests of another architecture are emulated, which is about ten times slower and does not isolate them from the host"
		c.Fix = fmt.Sprintf("use --guest-arch only for tests, and run other %s guests on an %[1]s machine", cfg.arch())
	case r.Degraded && r.Accel == accel.KVM:
		c.Status, c.Detail, c.Fix = Warn, r.Reason, "check the load of this host; if KVM stays slow, start with --accel tcg"
	case r.Degraded:
		c.Status, c.Detail = Fail, r.Reason
		c.Fix = loadKVM(cfg.arch()) + ", check the firmware settings, and restart Mica; or accept emulation with --accel tcg"
	case r.Accel == accel.KVM:
		missing, _ := accel.MissingHyperV() // the measurement has just used /dev/kvm
		c = withHyperV(Check{Name: c.Name, Status: Pass, Detail: r.Reason}, missing)
	default:
		c.Status, c.Detail = Warn, r.Reason+"; guests run correctly, but about ten times slower"
		c.Fix = "use a machine with hardware virtualization and enable it in the firmware " +
			"(for a virtual machine, enable nested virtualization on its host); then " + loadKVM(cfg.arch())
	}
	c.Detail += nestedNote(cfg)
	return c
}

func (h *host) kvmGroup(context.Context, Config) Check {
	c := Check{Name: "/dev/kvm group"}
	info, err := os.Stat(h.path("/dev/kvm"))
	if errors.Is(err, os.ErrNotExist) {
		c.Status, c.Detail = Pass, "/dev/kvm does not exist, so no access is required"
		return c
	}
	if err != nil {
		c.Status, c.Detail = Fail, err.Error()
		return c
	}
	u, err := h.qemuUser()
	if err != nil {
		c.Status, c.Detail = Warn, err.Error()
		c.suggest(h.install(libvirtPackages))
		return c
	}
	st := info.Sys().(*syscall.Stat_t)
	if mayWrite(u, st.Uid, st.Gid, info.Mode().Perm()) {
		c.Status, c.Detail = Pass, fmt.Sprintf("the QEMU user %s can open /dev/kvm (%v)", u.name, info.Mode().Perm())
		return c
	}
	c.Status = Fail
	c.Detail = fmt.Sprintf("the QEMU user %s cannot open /dev/kvm (group %d, %v), so libvirt probes QEMU's capabilities again at every start, "+
		"which takes about a minute", u.name, st.Gid, info.Mode().Perm())
	h.automate(&c, shareKVM)
	return c
}

func mayWrite(u user, uid, gid uint32, mode os.FileMode) bool {
	switch {
	case u.uid == 0:
		return true
	case u.uid == uid:
		return mode&0o600 == 0o600
	case slices.Contains(u.groups, gid):
		return mode&0o060 == 0o060
	}
	return mode&0o006 == 0o006
}

// version compares dotted numbers.
type version []int

var dotted = regexp.MustCompile(`\d+(\.\d+)+`)

func parseVersion(s string) version {
	var v version
	for part := range strings.SplitSeq(dotted.FindString(s), ".") {
		n, _ := strconv.Atoi(part)
		v = append(v, n)
	}
	return v
}

// The versions that Mica was tested with. Older versions may work.
var (
	wantQEMU    = version{7, 2}
	wantLibvirt = version{9, 0}
)

// upgradeAdvice is for a program that is too old. The distribution's own package is no newer.
const upgradeAdvice = "upgrade the host to a newer release of its distribution"

func (h *host) qemu(ctx context.Context, cfg Config) Check {
	return h.program(ctx, "qemu", qemuPackages(cfg.arch()), wantQEMU, accel.Program(cfg.arch(), cfg.QEMU))
}

func (h *host) qemuImg(ctx context.Context, _ Config) Check {
	return h.program(ctx, "qemu-img", qemuImgPackages, wantQEMU, "qemu-img")
}

// program checks that a program is installed and new enough.
func (h *host) program(ctx context.Context, check string, packages software, want version, name string) Check {
	c := Check{Name: check, Status: Fail}
	out, err := h.run(ctx, name, "--version")
	first, _, _ := strings.Cut(out, "\n")
	switch {
	case missing(err):
		c.Detail = name + " is not installed"
		c.suggest(h.install(packages))
	case err != nil:
		c.Detail, c.Fix = fmt.Sprintf("%s: %v: %s", name, err, out), "repair or reinstall "+name
	case slices.Compare(parseVersion(first), want) < 0:
		c.Status, c.Detail, c.Fix = Warn, first+": older than the versions that Mica is tested with", upgradeAdvice
	default:
		c.Status, c.Detail = Pass, first
	}
	return c
}

var libvirtSockets = []string{"/run/libvirt/libvirt-sock", "/run/libvirt/virtqemud-sock"}

func (h *host) libvirtSocket(ctx context.Context, _ Config) Check {
	c := Check{Name: "libvirt socket", Status: Fail, Detail: "libvirt is not listening on " + strings.Join(libvirtSockets, " or ")}
	switch {
	case !h.exists("/run/systemd/system"):
		h.automate(&c, startLibvirt)
	case h.exists("/usr/lib/systemd/system/virtqemud.socket"): // distributions that ship the modular daemons use them
		h.automate(&c, enableSocket("virtqemud"))
	default:
		h.automate(&c, enableSocket("libvirtd"))
	}

	for _, path := range libvirtSockets {
		var d net.Dialer
		conn, err := d.DialContext(ctx, "unix", h.path(path))
		if err == nil {
			conn.Close()
			return Check{Name: c.Name, Status: Pass, Detail: path}
		}
		if !errors.Is(err, os.ErrNotExist) {
			c.Detail = err.Error()
		}
	}
	return c
}

func (h *host) libvirtVersion(ctx context.Context, _ Config) Check {
	c := Check{Name: "libvirt version"}
	out, err := h.run(ctx, "virsh", "-c", "qemu:///system", "version", "--daemon")
	var daemon string
	for line := range strings.Lines(out) {
		if strings.HasPrefix(line, "Running against daemon:") {
			daemon = strings.TrimSpace(line)
		}
	}
	switch {
	case missing(err):
		c.Status, c.Detail = Fail, "virsh is not installed"
		c.suggest(h.install(libvirtPackages))
	case err != nil:
		c.Status, c.Detail, c.Fix = Fail, "libvirt is not responding: "+out, "fix the libvirt socket first, or see libvirt's log"
	case slices.Compare(parseVersion(daemon), wantLibvirt) < 0:
		c.Status, c.Detail, c.Fix = Warn, daemon+": older than the versions that Mica is tested with", upgradeAdvice
	default:
		c.Status, c.Detail = Pass, daemon
	}
	return c
}
