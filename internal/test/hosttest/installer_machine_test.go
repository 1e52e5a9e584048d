package hosttest

import (
	"crypto/ed25519"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/crypto/ssh"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

// emptyMachine is a machine with firmware and empty disks. It boots what its disks or its stick have.
type emptyMachine struct {
	machine
	mac     string
	disks   []string // their serial numbers
	network []string // QEMU's arguments, which connect the hub 0
	serial  *os.File
	ended   chan error
}

// wiring says how a machine is put together for one boot.
type wiring struct {
	secureBoot bool
	stick      bool
	without    string // the serial number of a disk that is taken out
	scratch    bool   // the disks forget this boot
	spare      bool   // an empty disk follows the others
	twoPorts   bool
}

const (
	stickFile = "stick.img"
	secondMAC = "52:54:00:00:00:99"
)

func newEmptyMachine(t *testing.T, mac string, disks ...string) *emptyMachine {
	m := &emptyMachine{mac: mac, disks: disks}
	m.dir, m.Address, m.Nested = t.TempDir(), testkit.FreeAddress(t), nestedKVM(t)
	if kept := os.Getenv("MICA_HOST_DIR"); kept != "" {
		m.dir = filepath.Join(kept, disks[0])
		check(t, os.MkdirAll(m.dir, 0o700))
	}

	if _, err := os.Stat(m.path("seed")); err != nil {
		for _, serial := range append(disks, "spare") {
			local(t, exec.Command("qemu-img", "create", "-q", "-f", "qcow2", m.path(serial), "32G"))
		}
		local(t, exec.Command("cp", "/usr/share/OVMF/OVMF_VARS_4M.ms.fd", m.path("variables")))
		check(t, os.WriteFile(m.path("seed"), []byte(rand.Text()+rand.Text()), 0o600))
	}
	seed, err := os.ReadFile(m.path("seed"))
	check(t, err)
	m.Key = ed25519.NewKeyFromSeed(seed[:ed25519.SeedSize])
	m.writeLogin(t)

	t.Cleanup(func() {
		m.powerOff(t)
		if t.Failed() {
			t.Logf("the console of %s:\n%s", mac, plainText([]byte(harness.Tail(m.path(consoleLog), 6000))))
		}
	})
	return m
}

func (m *emptyMachine) publicKey(t *testing.T) string {
	public, err := ssh.NewPublicKey(m.Key.Public())
	check(t, err)
	return strings.TrimSpace(string(ssh.MarshalAuthorizedKey(public)))
}

// writeStick copies the image to the stick, and saves an answer file on the stick's own volume, as its owner would.
func (m *emptyMachine) writeStick(t *testing.T, image, answers string) {
	local(t, exec.Command("cp", "--sparse=always", image, m.path(stickFile)))
	var table struct {
		PartitionTable struct{ Partitions []struct{ Start int } }
	}
	check(t, json.Unmarshal([]byte(local(t, exec.Command("sfdisk", "--json", m.path(stickFile)))), &table))

	save := exec.Command("mcopy", "-i", fmt.Sprint(m.path(stickFile), "@@", table.PartitionTable.Partitions[2].Start*512), "-", "::mica-install.yaml")
	save.Stdin = strings.NewReader(answers)
	local(t, save)
}

func (m *emptyMachine) qemuArguments(w wiring) []string {
	args := []string{"-accel", "tcg,tb-size=1024", "-cpu", "EPYC,+svm,+npt"}
	if m.Nested {
		args = []string{"-accel", "kvm", "-cpu", "host", "-smp", "2"}
	}
	args = append(args, "-nodefaults", "-no-user-config", "-display", "none", "-m", "3G", "-no-reboot", "-device", "virtio-rng-pci",
		"-chardev", "socket,id=console,fd=3", "-serial", "chardev:console")

	if w.secureBoot {
		args = append(args, "-machine", "q35,sata=off,smbus=off,smm=on", "-global", "driver=cfi.pflash01,property=secure,value=on",
			"-drive", "if=pflash,format=raw,readonly=on,file=/usr/share/OVMF/OVMF_CODE_4M.secboot.fd",
			"-drive", "if=pflash,format=raw,file="+m.path("variables"))
	} else {
		args = append(args, "-machine", "q35,sata=off,smbus=off")
	}

	if w.stick {
		args = append(args, "-device", "qemu-xhci", "-drive", "if=none,id=stick,format=raw,file="+m.path(stickFile),
			"-device", "usb-storage,drive=stick,removable=on,bootindex=0")
	}
	for n, serial := range m.disks {
		if serial != w.without {
			args = append(args, "-drive", fmt.Sprintf("if=none,id=%s,format=qcow2,discard=unmap,snapshot=%s,file=%s", serial, onOff(w.scratch), m.path(serial)),
				"-device", fmt.Sprintf("virtio-blk-pci,drive=%s,serial=%[1]s,bootindex=%d", serial, n+1))
		}
	}

	if w.spare {
		args = append(args, "-drive", "if=none,id=spare,format=qcow2,snapshot=on,file="+m.path("spare"), "-device", "virtio-blk-pci,drive=spare")
	}

	macs := []string{m.mac}
	if w.twoPorts {
		macs = append(macs, secondMAC)
	}
	for n, mac := range macs {
		args = append(args, "-netdev", fmt.Sprintf("hubport,id=port%d,hubid=0", n), "-device", fmt.Sprintf("virtio-net-pci,netdev=port%d,romfile=,mac=%s", n, mac))
	}
	return slices.Concat(args, m.network)
}

func onOff(on bool) string { return map[bool]string{true: "on", false: "off"}[on] }

func (m *emptyMachine) powerOn(t *testing.T, w wiring) {
	t.Helper()
	log, err := os.Create(m.path(qemuLog))
	check(t, err)
	defer log.Close()

	// The test writes the console's log. QEMU's own log repeats a character whenever the socket is full.
	console, err := os.OpenFile(m.path(consoleLog), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	check(t, err)
	ends, err := syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0)
	check(t, err)
	serial, port := os.NewFile(uintptr(ends[0]), "serial"), os.NewFile(uintptr(ends[1]), "port")
	defer port.Close()

	cmd := exec.Command("nice", append([]string{"-n", niceness, qemu}, m.qemuArguments(w)...)...)
	cmd.Stdout, cmd.Stderr, cmd.ExtraFiles = log, log, []*os.File{port}
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Pdeathsig: syscall.SIGKILL}
	m.BootStart = len(m.console())
	check(t, cmd.Start())
	favor(cmd.Process.Pid)

	ended := make(chan error, 1)
	m.PID, m.serial, m.ended = cmd.Process.Pid, serial, ended
	go func() {
		_, err := io.Copy(console, serial)
		ended <- errors.Join(err, cmd.Wait(), console.Close(), serial.Close())
	}()
	go keepAwake(m.Address, ended)
}

func (m *emptyMachine) isOn() bool { return m.ended != nil && len(m.ended) == 0 }

func (m *emptyMachine) mustRun(t *testing.T) {
	t.Helper()
	if !m.isOn() {
		t.Fatalf("the machine is off:\n%s", harness.Tail(m.path(qemuLog), 2000))
	}
}

// powerOff cuts the power.
func (m *emptyMachine) powerOff(t *testing.T) {
	if m.isOn() {
		check(t, syscall.Kill(m.PID, syscall.SIGKILL))
	}
	m.awaitOff(t)
}

// awaitOff also returns for a reboot.
func (m *emptyMachine) awaitOff(t *testing.T) {
	t.Helper()
	wait(t, "the machine to turn off", func() bool { return !m.isOn() })
	m.disconnect()
}

var escapeSequence = regexp.MustCompile(`\x1b(\[[0-9;?=!]*[a-zA-Z]|[()][AB0]|[]P][^\a\x1b]*(\a|\x1b\\))|\r`)

func plainText(console []byte) string { return escapeSequence.ReplaceAllString(string(console), "") }

// sees waits until the serial console shows a pattern in this boot, and returns the groups of the last match.
func (m *emptyMachine) sees(t *testing.T, pattern string) []string {
	t.Helper()
	var found [][]string
	wanted := regexp.MustCompile(pattern)
	wait(t, "the console to show "+pattern, func() bool {
		on, text := m.isOn(), plainText(m.console()[m.BootStart:])
		if found = wanted.FindAllStringSubmatch(text, -1); found != nil {
			return true
		}
		if !on || strings.Contains(text, "\nStopped: ") {
			t.Fatalf("the console does not show %s", pattern)
		}
		return false
	})
	return found[len(found)-1]
}

func (m *emptyMachine) types(t *testing.T, text string) {
	_, err := io.WriteString(m.serial, text)
	check(t, err)
}

// chooseInstaller presses the installer's key in the stick's menu.
func (m *emptyMachine) chooseInstaller(t *testing.T) {
	t.Helper()
	m.sees(t, `Install Mica [^\0]*automatically`)
	m.types(t, "i")
}

func (m *emptyMachine) awaitInstalled(t *testing.T) {
	t.Helper()
	m.sees(t, `Mica is installed`)
	m.awaitOff(t)
}

func (m *emptyMachine) awaitLogin(t *testing.T) {
	t.Helper()
	m.sees(t, ` login: `)
	wait(t, "sshd", func() bool {
		m.mustRun(t)
		_, err := m.try("true")
		return err == nil
	})
}

// diskSums returns checksums of the disks' files.
func (m *emptyMachine) diskSums(t *testing.T) string {
	sums := exec.Command("cksum", m.disks...)
	sums.Dir = m.dir
	return local(t, sums)
}
