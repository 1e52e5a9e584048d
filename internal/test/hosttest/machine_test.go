package hosttest

import (
	"bytes"
	"crypto/ed25519"
	"encoding/base64"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/crypto/ssh"

	"github.com/micacloud/mica/hostagent/hypervisor/accel"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

const qemu = "qemu-system-x86_64"

// niceness gives the machine a whole core while other tests run. With much less, a guest under emulated KVM reports soft
// lockups and does not boot in time.
const niceness = "-10"

// The files of a machine, in its directory.
const (
	rootDisk     = "root.qcow2"
	snapshotDisk = "snapshots.raw" // holds the snapshot repository, so that a test can freeze it
	sharedDir    = "shared"        // mounted read-only in the machine
	consoleLog   = "console.log"   // of all boots
	qemuLog      = "qemu.log"
)

// machine is the virtual machine that plays the host. Its exported fields are saved between runs that keep it.
type machine struct {
	Image     string // the cached image below the root disk
	Address   string // of its sshd, on loopback
	Key       ed25519.PrivateKey
	Nested    bool // it runs under hardware KVM
	PID       int  // of its QEMU
	BootStart int  // the offset of the current boot in the console log

	disk    string // the name of the cached image
	seLinux bool   // it boots with SELinux, in permissive mode, instead of AppArmor
	twoCPUs bool   // it has two CPUs also under emulation

	dir  string
	keep bool // QEMU outlives the test
	ssh  *ssh.Client
}

func (m *machine) path(name ...string) string { return filepath.Join(m.dir, filepath.Join(name...)) }

// create prepares the disks and the login of a new machine.
func (m *machine) create(t *testing.T) {
	t.Helper()
	m.Image = local(t, exec.Command("../../../deploy/guests/cached-guest.sh", m.disk))
	local(t, exec.Command("qemu-img", "create", "-q", "-f", "qcow2", "-F", "qcow2", "-b", m.Image, m.path(rootDisk)))
	local(t, exec.Command("mke2fs", "-q", "-F", "-t", "ext4", "-E", "lazy_itable_init=0", m.path(snapshotDisk), "4G"))
	m.createSpareDisks(t)
	check(t, os.MkdirAll(m.path(sharedDir), 0o755))
	var err error
	_, m.Key, err = ed25519.GenerateKey(nil)
	check(t, err)
	m.Address = testkit.FreeAddress(t)
	m.writeLogin(t)
	m.Nested = nestedKVM(t)
}

// nestedKVM reports whether this machine has working KVM that passes virtualization on to its guests.
func nestedKVM(t *testing.T) bool {
	t.Helper()
	for _, module := range []string{"kvm_intel", "kvm_amd"} {
		setting, _ := os.ReadFile("/sys/module/" + module + "/parameters/nested") // only one of the modules is loaded
		if s := strings.TrimSpace(string(setting)); s == "Y" || s == "1" {
			measured, err := accel.Measure(t.Context(), qemu, accel.Auto)
			check(t, err)
			return measured.Accel == accel.KVM
		}
	}
	return false
}

// start powers the machine on. It does not wait for the boot.
func (m *machine) start(t *testing.T) {
	t.Helper()
	log, err := os.OpenFile(m.path(qemuLog), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	check(t, err)
	defer log.Close()
	cmd := exec.Command("nice", append([]string{"-n", niceness, qemu}, m.arguments(t)...)...)
	cmd.Stdout, cmd.Stderr = log, log
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	if !m.keep {
		cmd.SysProcAttr.Pdeathsig = syscall.SIGKILL
	}
	m.BootStart = len(m.console())
	check(t, cmd.Start())
	m.PID = cmd.Process.Pid
	favor(m.PID)
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()
	go keepAwake(m.Address, ended)
	// The process has no command line for a moment when it starts, and again when nice becomes QEMU.
	// awaitBoot reports a QEMU that ended.
	testkit.Wait(t, patience, "QEMU to start", func() bool { return m.running() || len(ended) > 0 })
}

// favor gives niceness to a process's session. Some kernels share the CPU among sessions first. The others do not have the file.
func favor(pid int) { _ = os.WriteFile(fmt.Sprintf("/proc/%d/autogroup", pid), []byte(niceness), 0) }

// keepAwake interrupts a machine with a packet every two seconds, until ended has a value. See DESIGN.md.
func keepAwake(address string, ended <-chan error) {
	for tick := time.Tick(2 * time.Second); len(ended) == 0; <-tick {
		if c, err := net.Dial("udp", address); err == nil {
			_, _ = c.Write([]byte{0})
			_ = c.Close()
		}
	}
}

func (m *machine) arguments(t *testing.T) []string {
	t.Helper()
	// QEMU's emulation includes AMD's virtualization. It gets one vCPU, because emulation with several threads can hang.
	cpu := []string{"-accel", "tcg,tb-size=1024", "-cpu", "EPYC,+svm,+npt", "-smp", "1"}
	if m.twoCPUs {
		cpu = []string{"-accel", "tcg,tb-size=1024,thread=single", "-cpu", "EPYC,+svm,+npt", "-smp", "2"}
	}
	if m.Nested {
		cpu = []string{"-accel", "kvm,kernel-irqchip=split", "-cpu", "host", "-smp", strconv.Itoa(min(runtime.NumCPU(), 4))}
	}
	public, err := ssh.NewPublicKey(m.Key.Public())
	check(t, err)
	kernel := []string{
		"root=/dev/vda rw panic=-1 console=ttyS0",
		"intel_iommu=on iommu=pt",
		// AppArmor's denials are notices. All of them must reach the console.
		"loglevel=6 sysctl.kernel.printk_ratelimit=0",
		"systemd.show_status=1 systemd.ssh_auto=no systemd.default_timeout_start_sec=600",
		"systemd.default_device_timeout_sec=600",
		"systemd.set_credential_binary=ssh.authorized_keys.root:" + base64.StdEncoding.EncodeToString(ssh.MarshalAuthorizedKey(public)),
		// These only save time.
		"no_timer_check mitigations=off tsc=reliable cryptomgr.notests rodata=off init_on_alloc=0 fsck.mode=skip",
		"systemd.mask=user@0.service norandmaps",
	}
	if m.seLinux {
		kernel = append(kernel, "security=selinux audit=0") // the files have no labels, so nearly every access would be logged
	}
	image := strings.TrimSuffix(m.Image, ".qcow2")
	hardware := append(m.spareHardware(), "-m", "3G")
	if m.disk == cephHost {
		hardware = m.cephHardware(t)
	}
	return append(append(cpu, hardware...),
		"-nodefaults", "-no-user-config", "-display", "none", "-machine", "q35,sata=off,smbus=off",
		"-no-reboot", // a reboot ends QEMU, which the test can see
		"-kernel", image+".vmlinuz", "-initrd", image+".initrd", "-append", strings.Join(kernel, " "),
		"-drive", "if=none,id=root,format=qcow2,discard=unmap,file="+m.path(rootDisk), "-device", "virtio-blk-pci,drive=root,bus=pcie.0",
		"-drive", "if=none,id=snapshots,format=raw,file="+m.path(snapshotDisk), "-device", "virtio-blk-pci,drive=snapshots,bus=pcie.0",
		"-fsdev", "local,id=shared,security_model=none,readonly=on,path="+m.path(sharedDir),
		"-device", "virtio-9p-pci,fsdev=shared,mount_tag=shared,bus=pcie.0",
		// With restrict=on, the machine reaches nothing outside itself.
		"-netdev", "user,id=uplink,restrict=on,ipv6=off,hostfwd=tcp:"+m.Address+"-:22,hostfwd=udp:"+m.Address+"-:9",
		"-device", "virtio-net-pci,netdev=uplink,romfile=,bus=pcie.0", "-device", "virtio-rng-pci,bus=pcie.0",
		"-chardev", "file,id=console,append=on,path="+m.path(consoleLog), "-serial", "chardev:console")
}

// running reports whether the machine's QEMU exists. It compares the command line, because process IDs are reused.
func (m *machine) running() bool {
	cmdline, _ := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", m.PID))
	return bytes.HasPrefix(cmdline, []byte(qemu)) && bytes.Contains(cmdline, []byte(m.path(rootDisk)))
}

func (m *machine) console() []byte {
	text, _ := os.ReadFile(m.path(consoleLog)) // QEMU has not created it before the first boot
	return text
}

var sshdStarted = regexp.MustCompile(`Started .{0,12}ssh\.service`) // there are color codes between the words

// awaitBoot waits for sshd. It watches the console, which costs the machine nothing.
func (m *machine) awaitBoot(t *testing.T) {
	t.Helper()
	wait(t, "the host to boot", func() bool {
		if !m.running() {
			t.Fatalf("QEMU ended:\n%s", harness.Tail(m.path(qemuLog), 2000))
		}
		return sshdStarted.Match(m.console()[m.BootStart:])
	})
}

// awaitPowerOff waits until QEMU has ended and released the disks.
func (m *machine) awaitPowerOff(t *testing.T) {
	t.Helper()
	testkit.Wait(t, patience, "the host's QEMU to end", func() bool {
		threads, _ := os.ReadDir(fmt.Sprintf("/proc/%d/task", m.PID))
		return !m.running() && len(threads) <= 1
	})
	m.disconnect()
}

// cutPower kills QEMU. The host loses everything that it has not written to its disks.
func (m *machine) cutPower(t *testing.T) {
	t.Helper()
	if m.running() {
		check(t, syscall.Kill(m.PID, syscall.SIGKILL))
		m.awaitPowerOff(t)
	}
}

// local runs a program on the machine that runs the test, and returns its standard output.
func local(t *testing.T, cmd *exec.Cmd) string {
	t.Helper()
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, stderr.Bytes())
	}
	return strings.TrimSpace(string(out))
}
