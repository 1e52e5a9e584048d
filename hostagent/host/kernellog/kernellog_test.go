package kernellog

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// The messages in these tests are real. They come from public bug reports of swtpm, Fedora's SELinux policy and the kernel.
const (
	tpmDomain = "7cf29f14-a170-4e33-bece-1f1e4c7e10b7"
	tpmDenial = `audit(1626115253.463:1314): apparmor="DENIED" operation="open" profile="libvirt-` + tpmDomain + `" ` +
		`name="/var/lib/libvirt/swtpm/` + tpmDomain + `/tpm2/" pid=2225183 comm="swtpm" requested_mask="r" denied_mask="r" fsuid=106 ouid=106`

	seLinuxDenial = `type=AVC msg=audit(1668767748.175:184): avc:  denied  { module_request } for  pid=2361 comm="qemu-kvm" ` +
		`kmod="char-major-10-232" scontext=system_u:system_r:svirt_t:s0:c370,c450 tcontext=system_u:system_r:kernel_t:s0 tclass=system permissive=0`
)

func TestMessages(t *testing.T) {
	for text, want := range map[string]string{
		"audit: type=1400 " + tpmDenial: "denial libvirt-" + tpmDomain + " " + tpmDomain,
		seLinuxDenial:                   "denial svirt_t",
		`audit: type=1400 audit(1651529746.124:98): apparmor="DENIED" operation="capable" profile="swtpm" pid=75832 comm="swtpm"`: "denial swtpm",

		"blk_update_request: I/O error, dev nvme0n1, sector 119170336 op 0x1:(WRITE) flags 0x800 phys_seg 14 prio class 0": "io-error nvme0n1",
		"critical medium error, dev nvme0n1, sector 12345678 op 0x0:(READ) flags 0x0 phys_seg 4 prio class 0":              "io-error nvme0n1",

		"e1000e 0000:00:19.0 eth0: Detected Hardware Unit Hang:\n  TDH                  <13>":    "hung-nic eth0",
		"igb 0000:09:00.0: Detected Tx Unit Hang":                                                "hung-nic 0000:09:00.0",
		"NETDEV WATCHDOG: eth0 (e1000e): transmit queue 0 timed out":                             "hung-nic eth0",
		"r8169 0000:01:00.0 enp1s0: NETDEV WATCHDOG: CPU: 3: transmit queue 0 timed out 5376 ms": "hung-nic enp1s0",

		// Not events: an allowed access, another program's denial, a loaded profile, an optional command, and an empty drive.
		strings.Replace(seLinuxDenial, "permissive=0", "permissive=1", 1):                                                  "",
		`apparmor="DENIED" operation="file_lock" class="file" profile="unix-chkpwd" name="/dev/pts/0"  comm="sudo"`:        "",
		`apparmor="STATUS" operation="profile_replace" profile="unconfined" name="libvirt-` + tpmDomain + `"`:              "",
		"blk_update_request: operation not supported error, dev nvme0n1, sector 340812032 op 0x9:(WRITE_ZEROES) flags 0x0": "",
		"I/O error, dev fd0, sector 0 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 0":                                     "",
	} {
		event, _ := classify(record{text: text})

		got := strings.TrimSpace(string(event.Kind) + " " + event.Subject + " " + event.Domain)
		if got != want || strings.Contains(event.Line, "\n") {
			t.Errorf("%s\nis %q with the line %q, want %q", text, got, event.Line, want)
		}
	}
}

func write(t *testing.T, root, path, text string) {
	t.Helper()
	require.NoError(t, os.MkdirAll(filepath.Join(root, filepath.Dir(path)), 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(root, path), []byte(text), 0o600))
}

func TestAuditLogs(t *testing.T) {
	root := t.TempDir()
	write(t, root, "etc/audit/auditd.conf", "# log_file = /var/log/audit/audit.log\nlog_file = /srv/audit.log\n")
	write(t, root, "srv/audit.log", seLinuxDenial+"\n")
	write(t, root, "srv/audit.log.1", "type=AVC msg="+tpmDenial+"\x1dFSUID=\"tss\"\n")

	for since, want := range map[int64]int{1626115253: 2, 1626115254: 1, 1668767749: 0} {
		c := newCollector(time.Unix(since, 0))
		require.NoError(t, readAuditLogs(root, time.Unix(since, 0), c.add))

		// The kernel's buffer has the same record, at a time that Read has only estimated.
		c.add(record{time: time.Now(), uptime: time.Hour, text: "audit: type=1400 " + tpmDenial})

		if got := c.result(); len(got) != want || (want == 2 && got[0].Domain != tpmDomain) {
			t.Errorf("since %d: got %+v, want %d events, oldest first", since, got, want)
		}
	}
}

// SELinux's denials name only a guest's categories.
func TestDomainOfAnSELinuxDenial(t *testing.T) {
	const label = "system_u:system_r:svirt_t:s0:c370,c450"

	running, failed, other := t.TempDir(), t.TempDir(), t.TempDir()
	write(t, running, "run/libvirt/qemu/guest.xml", "<uuid>"+tpmDomain+"</uuid><seclabel><label>"+label+"</label></seclabel>")
	write(t, other, "run/libvirt/qemu/guest.xml", "<uuid>"+tpmDomain+"</uuid><seclabel><label>"+label+"1</label></seclabel>")
	write(t, failed, "var/log/audit/audit.log",
		`type=VIRT_MACHINE_ID msg=audit(1668767748.001:183): msg='virt=kvm vm="guest" uuid=`+tpmDomain+" vm-ctx="+label+" model=selinux'\n")

	for root, want := range map[string]string{running: tpmDomain, failed: tpmDomain, other: ""} {
		c := newCollector(time.Time{})
		c.add(record{text: seLinuxDenial})
		require.NoError(t, readAuditLogs(root, time.Time{}, c.add))
		c.guests.addRunning(root)

		if got := c.result()[0].Domain; got != want {
			t.Errorf("the domain is %q, want %q", got, want)
		}
	}
}

func TestAnUnreadableLogIsAnError(t *testing.T) {
	root := t.TempDir()
	write(t, root, "var/log/audit/audit.log/a-directory", "")
	ignore := func(record) {}

	for name, err := range map[string]error{
		"a missing buffer":  readBuffer(filepath.Join(root, "kmsg"), ignore),
		"a masked buffer":   readBuffer(os.DevNull, ignore),
		"auditd's log":      readAuditLogs(root, time.Time{}, ignore),
		"a damaged journal": parseJournal(strings.NewReader(`{"MESSAGE":`), ignore),
	} {
		if err == nil {
			t.Errorf("%s: no error", name)
		}
	}
}

func TestProgramsCannotPoseAsTheKernel(t *testing.T) {
	const message = ",812,9327470501,-;e1000e 0000:00:19.0 eth0: Detected Hardware Unit Hang:\\x0a  TDH <13>\n SUBSYSTEM=pci\n"
	boot := time.Unix(1e9, 0)

	r, ok := parseBuffered("3"+message, boot)
	if event, _ := classify(r); !ok || event.Time.Sub(boot) != 9327470501*time.Microsecond || !strings.HasSuffix(event.Line, "Hang:") {
		t.Errorf("the kernel's message is %+v", event)
	}
	if _, ok := parseBuffered("11"+message, boot); ok {
		t.Error("a message with the facility user was accepted")
	}
}

func TestThisKernelsBuffer(t *testing.T) {
	testkit.NeedRoot(t)

	var last record
	require.NoError(t, readBuffer(bufferDevice, func(r record) { last = r }))
	if last.text == "" {
		t.Errorf("the last message is %+v", last)
	}
}

// On this host, the denial is in three places: the buffer, and the journal's copies of the buffer and of the audit socket.
func TestCapturedLogs(t *testing.T) {
	journal, err := os.ReadFile("testdata/journal.json")
	require.NoError(t, err)
	buffer, err := os.ReadFile("testdata/buffer.txt")
	require.NoError(t, err)

	fromJournal := func(c *collector) { require.NoError(t, parseJournal(strings.NewReader(string(journal)), c.add)) }
	fromBuffer := func(c *collector) {
		for message := range strings.Lines(string(buffer)) {
			r, _ := parseBuffered(message, time.Unix(1799073410, 0))
			c.add(r)
		}
	}

	for name, sources := range map[string][]func(*collector){
		"journal": {fromJournal},
		"buffer":  {fromBuffer},
		"both":    {fromJournal, fromBuffer},
	} {
		c := newCollector(time.Unix(1799073627, 0))
		for _, read := range sources {
			read(c)
		}

		got := c.result()
		if len(got) != 2 || got[0].Domain != "ec2a1b2c-0000-8000-8000-000000000001" || got[1].Kind != IOError || got[1].Subject != "sda" {
			t.Errorf("%s: got %+v, want the denial and the error of sda", name, got)
		}
	}
}
