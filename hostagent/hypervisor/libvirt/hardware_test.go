package libvirt

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const amd, intel = "AuthenticAMD 25-1-1", "GenuineIntel 6-85-7"

func mustXML(t *testing.T, spec hypervisor.Spec) string {
	t.Helper()
	text, err := DomainXML("mica", spec)
	require.NoError(t, err)
	return text
}

func TestCPUFeatures(t *testing.T) {
	const hidden = "disable svm, disable vmx"
	type host = hypervisor.Host
	type spec = hypervisor.Spec
	for _, c := range []struct {
		reason string
		spec   spec
		want   string
	}{
		{"nested virtualization is hidden by default", spec{}, hidden},
		{"the operator enables it", spec{Host: host{Nested: true}}, ""},
		{"the launch enables it", spec{Nesting: hypervisor.NestingOn}, ""},
		{"the launch overrides the operator", spec{Nesting: hypervisor.NestingOff, Host: host{Nested: true}}, hidden},
		{"threads on AMD", spec{Accel: hypervisor.KVM, Threads: 2, Host: host{CPU: amd, Nested: true}}, "require topoext"},
		{"no threads on AMD", spec{Accel: hypervisor.KVM, Threads: 1, Host: host{CPU: amd, Nested: true}}, ""},
		{"Intel has no topoext", spec{Accel: hypervisor.KVM, Threads: 2, Host: host{CPU: intel, Nested: true}}, ""},
		{"TCG has no topoext", spec{Accel: hypervisor.TCG, Threads: 2, Host: host{CPU: amd, Nested: true}}, ""},
	} {
		var d libvirtxml.Domain
		setCPU(&d, c.spec)
		var got []string
		for _, f := range d.CPU.Features {
			got = append(got, f.Policy+" "+f.Name)
		}
		if strings.Join(got, ", ") != c.want {
			t.Errorf("%s: got %q, want %q", c.reason, got, c.want)
		}
	}
}

func TestAGuestKeepsItsHardwareOnAnotherHost(t *testing.T) {
	old := goldenSpecs()["tcg"]
	old.Host.Nested = true
	modern := goldenSpecs()["tcg"]
	modern.Threads, modern.IOThreads = 2, 1
	for _, c := range []struct {
		name     string
		from, to hypervisor.Spec
	}{{"a guest of an earlier release", old, modern}, {"a new guest", modern, old}} {
		got, err := destinationXML("mica", mustXML(t, c.from), c.to)
		require.NoError(t, err)
		for _, part := range []string{"<topology", "<iothreads>", `name="svm"`} {
			if before := strings.Contains(mustXML(t, c.from), part); strings.Contains(got, part) != before {
				t.Errorf("%s: %s was there: %t, and now the definition is\n%s", c.name, part, before, got)
			}
		}
	}
	modern.NICs[0].Queues = 2
	if _, err := destinationXML("mica", mustXML(t, old), modern); err == nil || !strings.Contains(err.Error(), "queues") {
		t.Errorf("a guest with one queue on a multiqueue tap: %v", err)
	}
}

func TestMemoryOfAnotherProcessorIsRefused(t *testing.T) {
	spec := goldenSpecs()["kvm-two-disks-two-nics-vnc"]
	spec.Disks = spec.Disks[:1]
	spec.Host.CPU = amd
	definition := mustXML(t, spec)
	for name, saved := range map[string]string{"the same processor": appendCPUComment(definition, amd), "an earlier release": definition} {
		if _, _, err := definitionForRestore("mica", saved, spec); err != nil {
			t.Errorf("saved by %s: %v", name, err)
		}
	}
	if _, _, err := definitionForRestore("mica", appendCPUComment(definition, intel), spec); err == nil || !strings.Contains(err.Error(), intel) {
		t.Errorf("saved on another processor: %v", err)
	}
}

func TestTheOperatorsEmulatorIsUsed(t *testing.T) {
	testkit.NeedProgram(t, "qemu-system-x86_64")
	qemu, err := exec.LookPath("qemu-system-x86_64")
	require.NoError(t, err)
	d := &Driver{opt: Options{Host: hypervisor.Host{Emulator: qemu}}} // not connected: libvirt only knows its default
	if all, err := d.Machines(t.Context(), hypervisor.TCG); err != nil || !slices.Contains(all, "pc-q35-7.2") {
		t.Errorf("machine types: %v, %v", all, err)
	}
	own, err := d.qemuMajor(t.Context())
	if err != nil || own < 7 {
		t.Errorf("QEMU's version: %d, %v", own, err)
	}
	if usual, err := newRig(t, Options{}).qemuMajor(t.Context()); usual != own {
		t.Errorf("libvirt reports QEMU %d (%v), and the program %d", usual, err, own)
	}
	missing := filepath.Join(t.TempDir(), "no-qemu")
	r := newRig(t, Options{Host: hypervisor.Host{Emulator: missing}})
	if err := r.Start(t.Context(), r.spec(1)); err == nil || !strings.Contains(err.Error(), missing) {
		t.Errorf("a start with an emulator that does not exist: %v", err)
	}
}

// One boot covers the new hardware: what the guest sees, hot plugging, a forced detach, hibernation, and a snapshot.
func TestAGuestWithQueuesAndIOThreads(t *testing.T) {
	r := newRig(t, Options{})
	r.minIOThreadQEMU = 0 // every QEMU can use them until a snapshot is taken
	ctx, ns := t.Context(), "mt-hv-"+r.instance[len(r.instance)-7:]
	must := func(err error) {
		t.Helper()
		require.NoError(t, err)
	}
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("the guest's console:\n%s", r.log(t))
		}
	})
	sh(t, "ip", "netns", "add", ns)
	t.Cleanup(func() { sh(t, "ip", "netns", "del", ns) }) // with its taps
	taps := 0
	newNIC := func(n int) hypervisor.NIC {
		taps++
		nic := hypervisor.NIC{Tap: fmt.Sprintf("mtmq%s%d", ns[len(ns)-7:], taps), MAC: fmt.Sprintf("02:00:00:00:00:%02x", n), Queues: 2}
		sh(t, "ip", "tuntap", "add", nic.Tap, "mode", "tap", "vnet_hdr", "multi_queue")
		t.Cleanup(func() { _ = exec.Command("ip", "link", "del", nic.Tap).Run() }) // if it was not moved
		return nic
	}
	s := r.spec(1)
	s.VCPUs, s.Threads, s.IOThreads, s.MaxDisks, s.MaxNICs, s.NICs = 2, 2, 2, 3, 2, []hypervisor.NIC{newNIC(1)}
	resume := func(address string) {
		t.Helper()
		sh(t, "ip", "link", "set", s.NICs[0].Tap, "netns", ns)
		sh(t, "ip", "-n", ns, "addr", "add", address+"/24", "dev", s.NICs[0].Tap)
		sh(t, "ip", "-n", ns, "link", "set", s.NICs[0].Tap, "up")
		must(r.Signal(ctx, s.Instance, s.Epoch, hypervisor.Resume))
	}
	asked := 0
	says := func(command, want string) {
		t.Helper()
		testkit.Wait(t, 2*time.Minute, command+" to print "+want, func() bool {
			asked++
			r.shell(t, s, fmt.Sprintf("echo %d=$(%s).", asked, command))
			answer := regexp.MustCompile(fmt.Sprintf(`\n%d=(.*)\.\r`, asked))
			testkit.Wait(t, time.Minute, "the answer to "+command, func() bool { return answer.MatchString(r.log(t)) })
			return answer.FindStringSubmatch(r.log(t))[1] == want
		})
	}
	reaches := func(own, peer string) {
		t.Helper()
		r.shell(t, s, "ip addr add "+own+"/24 dev eth0; ip link set eth0 up")
		says("ping -c1 -W2 "+peer+" >/dev/null; echo $?", "0")
	}
	must(r.Start(ctx, s))
	resume("203.0.113.1")
	r.ready(t, s)
	// The tiny guest starts only one of its processors, so it shows neither the topology nor all queues.
	cmdline, err := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", r.pid(t)))
	must(err)
	if !regexp.MustCompile(`2,sockets=1,.*cores=1,threads=2`).Match(cmdline) {
		t.Errorf("the topology is missing in %q", cmdline)
	}
	says("grep -c -w -e svm -e vmx /proc/cpuinfo", "0")
	says("cut -c23 /sys/class/net/eth0/device/features", "1") // VIRTIO_NET_F_MQ is bit 22
	reaches("203.0.113.2", "203.0.113.1")

	newDisk := r.newDisk()
	disk := newDisk(t)
	must(r.Plug(ctx, s.Instance, 1, disk, hypervisor.Up))
	says("[ -b /dev/vdb ] && echo kept >/dev/vdb; head -c4 /dev/vdb", "kept")
	if about, err := r.Describe(ctx, s.Instance); err != nil || !strings.Contains(about.Definition, "iothread='2'") {
		t.Errorf("the plugged disk is not on the idle I/O thread: %v\n%s", err, about.Definition)
	}

	must(r.Plug(ctx, s.Instance, 1, disk, hypervisor.Down))
	sh(t, "qemu-io", "-f", "qcow2", "-c", "write 0 64k", disk.Path) // fails while QEMU has the file
	says("dd if=/dev/vdb of=/dev/null count=1 2>/dev/null; echo $?", "1")
	must(r.Plug(ctx, s.Instance, 1, disk, hypervisor.Gone))
	testkit.Wait(t, time.Minute, "the guest to release the disk", func() bool { return r.guest(t).Disks[disk.Serial] == hypervisor.Gone })

	var memory bytes.Buffer
	must(r.Save(ctx, s.Instance, 1, &memory))
	r.remove(t)
	must(os.Truncate(s.ConsoleLog, 0))
	r.minIOThreadQEMU = minIOThreadQEMU
	s.Epoch, s.NICs = 2, []hypervisor.NIC{newNIC(1)}
	must(r.Restore(ctx, s, &memory))
	resume("198.51.100.1")
	reaches("198.51.100.2", "198.51.100.1")

	// See minIOThreadQEMU: QEMU must survive that the reader of a snapshot disconnects, from the root and from a plugged disk.
	disk = newDisk(t)
	must(r.Plug(ctx, s.Instance, 2, disk, hypervisor.Up))
	says("[ -b /dev/vdb ] && echo last >/dev/vdb; head -c4 /dev/vdb", "last")
	says("sync; echo $?", "0")
	b := &backupBench{rig: r, t: t, spec: s}
	b.spec.Disks = append(b.spec.Disks, disk)
	_, views := b.begin("one", b.disk(0, "", ""), b.disk(1, "", ""))
	b.shows(views[0], "\x00", 63, 1<<30)
	b.shows(views[1], "last", 0, 1<<30)
	b.end("one", true)
	says("head -c4 /dev/vdb", "last")

	// This comes last, because the guest's messages about the interface would interrupt the echo of commands.
	// QEMU can only open the multiqueue tap if the device has several queues.
	must(r.Plug(ctx, s.Instance, 2, newNIC(2), hypervisor.Up))
	testkit.Wait(t, time.Minute, "the guest to see the interface", func() bool { return strings.Contains(r.log(t), "plugged eth1") })
}
