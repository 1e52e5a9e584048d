package hosttest

import (
	"crypto/sha256"
	"crypto/tls"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/e2e"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

// The addresses of the two machines, in QEMU's own network.
const (
	firstAddress  = "10.0.2.20"
	secondAddress = "10.0.2.21"
)

const (
	installerVersion = "1.0.0"
	consolePassword  = "Granite-and-Mica-7"

	// These only save time under emulation.
	quickKernel = "no_timer_check mitigations=off tsc=reliable cryptomgr.notests init_on_alloc=0 norandmaps systemd.default_timeout_start_sec=600"
)

// installation is two machines on one switch. The first also has the way to the test.
type installation struct {
	image         string
	first, second *emptyMachine
	web           string // the first machine's port 8443, on loopback
	browser       *e2e.Browser
	key           string // the key file that the page has handed over
}

// TestInstaller goes from empty machines to a cloud with a guest, as its owner would.
//
//testrun:takes 45m
//testrun:covers deploy/installer cmd/mica/cli/install cmd/mica/cli/firstrun
func TestInstaller(t *testing.T) {
	testkit.Long(t, testkit.GroupHost)
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, qemu, "chromium", "mksquashfs", "xorriso", "mcopy")

	s := &installation{
		first: newEmptyMachine(t, "52:54:00:00:00:01", "DISK-A", "DISK-B"), second: newEmptyMachine(t, "52:54:00:00:00:02", "DISK-C"),
		image: filepath.Join(t.TempDir(), "installer.iso"), web: testkit.FreeAddress(t),
	}
	s.wire(t)

	// The steps are not subtests, because the browser and the machines belong to the whole test.
	selected := regexp.MustCompile(os.Getenv("MICA_STEPS"))
	for _, step := range []step{
		{"image", s.buildImage}, {"mistake", s.refuseMistake}, {"install", s.install}, {"first run", s.firstRun},
		{"second machine", s.addHost}, {"shutdown", s.shutDown}, {"missing disk", s.bootDegraded}, {"stick again", s.bootStickAgain},
		{"reinstall", s.reinstall},
	} {
		if selected.MatchString(step.name) {
			began := time.Now()
			step.run(t)
			t.Logf("the step %q took %.0f s", step.name, time.Since(began).Seconds())
		}
	}
}

// wire plugs the machines into a switch. Its third port leads to the test, and with restrict=on to nothing else.
func (s *installation) wire(t *testing.T) {
	network := newSwitch(t)
	outside := fmt.Sprintf("user,id=outside,restrict=on,ipv6=off,hostfwd=tcp:%[1]s-%[2]s:22,hostfwd=udp:%[1]s-%[2]s:9,hostfwd=tcp:%[3]s-%[2]s:8443,"+
		"hostfwd=tcp:%[4]s-%[5]s:22,hostfwd=udp:%[4]s-%[5]s:9", s.first.Address, firstAddress, s.web, s.second.Address, secondAddress)
	s.first.network = slices.Concat(network.plug(t, 0), network.plug(t, 1),
		[]string{"-netdev", outside, "-netdev", "hubport,id=to-outside,hubid=1,netdev=outside"})
	s.second.network = network.plug(t, 0)
}

func (s *installation) buildImage(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("MICA_DEB_COMPRESSION", "none")
	check(t, harness.BuildVersion(t.Context(), dir+"/mica", installerVersion))
	local(t, exec.Command("../../../deploy/packaging/build-deb.sh", dir+"/mica", dir, installerVersion))
	local(t, exec.Command("../../../deploy/packaging/build-guest-deb.sh", "amd64", dir, installerVersion))
	local(t, exec.Command("../../../deploy/installer/build-iso.sh", s.image,
		dir+"/mica_"+installerVersion+"_amd64.deb", dir+"/mica-test-guest-amd64_"+installerVersion+"_all.deb"))
}

// answers returns the first machine's file, as an editor on Windows saves it. Mica's measurement would reject the emulated KVM.
func (s *installation) answers(t *testing.T, secondDisk string) string {
	text := fmt.Sprintf(`hostname: h1
disks:
  - serial: DISK-A
  - serial: %s
erase: yes
network: {address: %s/24, gateway: 10.0.2.2, dns: [127.0.0.1]}
ssh-keys: [%q]
kernel-arguments: %s
mica: {accel: kvm}
`, secondDisk, firstAddress, s.first.publicKey(t), quickKernel)
	return "\ufeff" + strings.ReplaceAll(text, "\n", "\r\n")
}

func (s *installation) refuseMistake(t *testing.T) {
	m, before := s.first, s.first.diskSums(t)
	m.writeStick(t, s.image, s.answers(t, "DISK-X"))
	m.powerOn(t, wiring{stick: true})
	m.chooseInstaller(t)
	m.sees(t, `line 4: this machine has no disk "DISK-X".\nNothing was written`)
	m.powerOff(t)
	expect(t, "the disks after a refused file", m.diskSums(t), before)
}

func (s *installation) install(t *testing.T) {
	s.first.writeStick(t, s.image, s.answers(t, "DISK-B"))
	s.first.powerOn(t, wiring{secureBoot: true, stick: true})
	s.first.awaitInstalled(t)
}

func (s *installation) fingerprint(t *testing.T) string {
	c, err := tls.Dial("tcp", s.web, &tls.Config{InsecureSkipVerify: true}) //nolint:gosec // the caller compares the certificate
	check(t, err)
	defer c.Close()
	return fmt.Sprintf("% X", sha256.Sum256(c.ConnectionState().PeerCertificates[0].Raw))
}

// firstRun leaves the stick in the machine, whose menu must start the installed system.
func (s *installation) firstRun(t *testing.T) {
	m := s.first
	m.powerOn(t, wiring{secureBoot: true, stick: true})
	screen := m.sees(t, `open +(\S+)\n.*code +(\S+)\n\n.*\n +(.*)\n +(.*)\n`)
	expect(t, "the address on the screen", screen[1], "https://"+firstAddress+":8443")
	m.awaitLogin(t)
	expect(t, "the fingerprint on the screen", screen[3]+" "+screen[4], s.fingerprint(t))
	expect(t, "Secure Boot", m.run(t, "od -An -tu1 -j4 /sys/firmware/efi/efivars/SecureBoot-*"), "1")
	m.run(t, "virsh version") // under emulation, libvirt's first look at QEMU takes longer than Mica waits

	b := e2e.BrowserAtURL(t, "https://"+s.web, patience)
	s.browser = b
	saves := b.Saves()
	b.Fill("Code", screen[2])
	b.Click("Continue")
	b.Fill("Password for the console", consolePassword)
	b.Click("Create the cloud")
	b.AwaitsAcrossPages("Your cloud is running")

	b.Click("Download the key file")
	s.key = downloaded(t, saves, "mica.key")
	expect(t, "the key file", strings.TrimSpace(s.key), m.run(t, "cat /var/lib/mica.key"))
	b.Click("Launch the small test guest")
	b.AwaitsAcrossPages("You find it in the console")
	b.Click("Open the console")
	b.AwaitsAcrossPages("Instances")
	expect(t, "the console's certificate", s.fingerprint(t), screen[3]+" "+screen[4])

	s.inGuest(t, "echo kept > /disk/note; sync; sync; cat /disk/note", "kept")
	s.expectOrdinaryDebian(t)
}

func downloaded(t *testing.T, dir, name string) (text string) {
	wait(t, "the download of "+name, func() bool {
		content, _ := os.ReadFile(filepath.Join(dir, name))
		text = string(content)
		return text != ""
	})
	return text
}

// inGuest logs in on the guest's serial console, and waits for the output of a command.
func (s *installation) inGuest(t *testing.T, command, want string) {
	t.Helper()
	wait(t, "the guest to print "+want, func() bool {
		s.first.mustRun(t)
		out, _ := s.first.try(fmt.Sprintf(`(sleep 8; printf '\n%%s\n' '%s'; sleep 8) | timeout 30 mica console first`, command))
		return strings.Contains(plainText([]byte(out))+"\n", "\n"+want+"\n")
	})
}

func (s *installation) expectOrdinaryDebian(t *testing.T) {
	for script, want := range map[string]string{
		"dpkg --audit; apt-get check -qq; cut -d. -f1 /etc/debian_version":              "13",
		"systemctl --failed --no-legend --plain | grep -v smartmontools || true":        "",
		"grep -c '\\[UU\\]' /proc/mdstat":                                               "2",
		"findmnt -no LABEL /var/lib/mica; swapon --noheadings --show=NAME":              "mica-data\n/swapfile",
		"ip -4 -o address show br0 | awk '{ print $4 }'":                                firstAddress + "/24",
		"grep -c ^Suites: /etc/apt/sources.list.d/debian.sources":                       "2",
		"test -e /var/lib/mica-first-run || test -s /etc/issue.d/mica.issue || echo no": "no",
	} {
		expect(t, script, s.first.run(t, "%s", script), want)
	}
}

func (s *installation) addHost(t *testing.T) {
	b := s.browser
	saves := b.Saves()
	b.Do(chromedp.Navigate(b.At("/hosts")))
	b.Click("Add host")
	b.Do(chromedp.Click(`//label[contains(., "from the installer image")]`))
	b.Fill("Host name", "h2")
	b.Fill("Serial numbers of the disks to erase", "DISK-C")
	b.Fill("Address of the new machine", secondAddress+"/24")
	b.Fill("Gateway and name server", "10.0.2.2")
	b.Fill("Public SSH keys for root", s.second.publicKey(t))
	b.Do(chromedp.Click(chromedp.CSS("dialog[open] .main")))
	b.Click("Download the answer file")

	m := s.second
	m.writeStick(t, s.image, downloaded(t, saves, "mica-install.yaml"))
	m.powerOn(t, wiring{stick: true})
	m.chooseInstaller(t)
	m.awaitInstalled(t)
	m.powerOn(t, wiring{})
	b.Sees("h2 has joined and is up")

	m.awaitLogin(t)
	wait(t, "the first run to end", func() bool { return m.run(t, "systemctl is-active mica-first-run || true") == "inactive" })
	for _, machine := range []*emptyMachine{s.first, s.second} {
		machine.run(t, "grep -q Pin-Priority /etc/apt/preferences.d/mica-cluster")
	}
}

// shutDown turns both machines off with systemd's own poweroff.
func (s *installation) shutDown(t *testing.T) {
	out, _ := s.first.try("mica cluster shutdown --within 10m --yes") // the connection may end first
	if !strings.Contains(out, "h1: 1 guest shut down") {
		t.Fatalf("the shutdown printed:\n%s", out)
	}
	s.second.awaitOff(t)
	s.first.awaitOff(t)
}

func (s *installation) bootDegraded(t *testing.T) {
	for _, w := range []wiring{{without: "DISK-A", secureBoot: true, scratch: true}, {without: "DISK-B", scratch: true, spare: true}} {
		m := s.first
		m.powerOn(t, w)
		m.awaitLogin(t)
		expect(t, "the arrays that miss a disk", m.run(t, `grep -cE '\[(U_|_U)\]' /proc/mdstat`), "2")
		wait(t, "Mica to start", func() bool { return m.run(t, "systemctl is-active mica || true") == "active" })
		m.run(t, "mica ls | grep first")
		if w.spare {
			s.replaceDisk(t)
		}
		m.powerOff(t)
	}
}

// replaceDisk runs the manual's commands. It does not wait for the rebuild.
func (s *installation) replaceDisk(t *testing.T) {
	page, err := os.ReadFile("../../../docs/how-to/installer.md")
	check(t, err)
	commands := regexp.MustCompile("(?s)\n(sfdisk --dump .*?)```").FindSubmatch(page)[1]

	s.first.run(t, "echo 1000 > /proc/sys/dev/raid/speed_limit_max\n%s", strings.ReplaceAll(string(commands), "/dev/sd", "/dev/vd"))
	expect(t, "the arrays with the new disk", s.first.run(t, "grep -c vdb /proc/mdstat"), "2")
	s.first.run(t, "mdir -i /dev/vdb2 ::EFI/BOOT/BOOTX64.EFI")
}

func (s *installation) bootStickAgain(t *testing.T) {
	m, before := s.first, s.first.diskSums(t)
	m.powerOn(t, wiring{stick: true})
	m.chooseInstaller(t)
	m.sees(t, `already installed from mica-install.yaml[^\0]*Number of the disk`)
	m.powerOff(t)
	expect(t, "the disks after another boot of the stick", m.diskSums(t), before)
}

// reinstall also moves the machine's address to a bond. The power fails once, after the old system has been erased.
func (s *installation) reinstall(t *testing.T) {
	m := s.first
	m.writeStick(t, s.image, fmt.Sprintf(`disks: [{serial: DISK-A}, {serial: DISK-B}]
keep-data: true
network: {bond: [%q, %q], address: %s/24, gateway: 10.0.2.2}
ssh-keys: [%q]
kernel-arguments: %s
`, m.mac, secondMAC, firstAddress, m.publicKey(t), quickKernel))

	m.powerOn(t, wiring{stick: true, twoPorts: true})
	m.chooseInstaller(t)
	m.sees(t, `Installing Mica `)
	m.powerOff(t)
	m.powerOn(t, wiring{stick: true, twoPorts: true})
	m.chooseInstaller(t)
	m.awaitInstalled(t)

	m.powerOn(t, wiring{twoPorts: true})
	m.awaitLogin(t)
	expect(t, "the host name", m.run(t, "hostname"), "h1")
	if s.key != "" { // MICA_STEPS may have left out the first run
		expect(t, "the key file", m.run(t, "cat /var/lib/mica.key"), strings.TrimSpace(s.key))
	}
	expect(t, "the bond's ports", m.run(t, "wc -w < /sys/class/net/bond0/bonding/slaves"), "2")
	s.inGuest(t, "cat /disk/note", "kept")

	// The host's own shutdown stops the guest before libvirt-guests would.
	_, _ = m.try("systemctl reboot") // sshd can stop before it reports the exit status
	m.awaitOff(t)
	m.powerOn(t, wiring{twoPorts: true})
	m.awaitLogin(t)
	m.run(t, "journalctl -b -1 -u mica-guests --grep '^1 guest shut down'")
	wait(t, "the instance to run again", func() bool { return m.run(t, "virsh list --name | grep -c mica-i- || true") == "1" })
}
