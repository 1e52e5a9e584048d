package libvirt

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// pullBench is a guest with a root disk and three disks that load slowly. The guest stays paused, so it needs little CPU.
type pullBench struct {
	*rig
	t        *testing.T
	spec     hypervisor.Spec
	loading  []hypervisor.Disk
	nextDisk func(*testing.T) hypervisor.Disk
	gate     chan struct{} // close it to load at full speed
}

// newPullBench starts the guest, and has QEMU log each command that it gets. runDir is the folder that libvirtd sees as /run/libvirt.
func newPullBench(t *testing.T, r *rig, runDir string) *pullBench {
	b := &pullBench{rig: r, t: t, nextDisk: r.newDisk(), spec: r.spec(1), gate: make(chan struct{})}
	path, err := r.DiskSocket(t.Context(), r.instance, "vol-00000000000000001")
	require.NoError(t, err)
	listen := strings.Replace(path, "/run/libvirt", runDir, 1)
	require.NoError(t, os.MkdirAll(filepath.Dir(listen), 0o711))
	t.Cleanup(func() { _ = os.Remove(listen) })
	t.Cleanup(serveLines(t, listen, lines{gate: b.gate, delay: 20 * time.Millisecond}))
	t.Cleanup(func() { r.remove(t) }) // before the server, which waits for its clients
	for range 3 {
		disk := b.nextDisk(t)
		sh(t, "qemu-img", "create", "-q", "-f", "qcow2", "-u", "-F", "raw", "-b", "nbd+unix:///x?socket="+path, disk.Path, fmt.Sprint(linesSize))
		disk.Backing = &hypervisor.Disk{Format: "raw", Socket: path, Serial: "x"}
		b.loading = append(b.loading, disk)
	}
	b.spec.Disks, b.spec.MemoryMiB = append(b.spec.Disks, b.loading...), 32
	require.NoError(t, r.Start(t.Context(), b.spec))
	b.monitor("log trace:handle_qmp_command")
	return b
}

// call runs libvirt calls for the guest, without the driver's precautions.
func (b *pullBench) call(do func(*golibvirt.Libvirt, golibvirt.Domain) error) {
	b.t.Helper()
	dom, _, err := b.find(b.t.Context(), b.instance)
	if err == nil {
		err = b.conn.call(b.t.Context(), time.Minute, func(l *golibvirt.Libvirt) error { return do(l, dom) })
	}
	require.NoError(b.t, err)
}

// monitor runs a command of QEMU's human monitor.
func (b *pullBench) monitor(line string) {
	b.t.Helper()
	b.call(func(l *golibvirt.Libvirt, dom golibvirt.Domain) error {
		return qmp{l, dom}.execute("human-monitor-command", map[string]any{"command-line": line}, nil)
	})
}

// load calls Load for all disks concurrently, as the agent does, and reports whether all are complete.
func (b *pullBench) load() bool {
	var wg sync.WaitGroup
	whole, errs := make([]bool, len(b.loading)), make([]error, len(b.loading))
	for i, disk := range b.loading {
		wg.Go(func() { _, whole[i], errs[i] = b.Load(b.t.Context(), b.instance, 1, disk.Serial) })
	}
	wg.Wait()
	require.NoError(b.t, errors.Join(errs...))
	return !slices.Contains(whole, false)
}

// awaitPull waits for a pull, and limits its rate so that it does not complete.
func (b *pullBench) awaitPull() {
	b.t.Helper()
	testkit.Wait(b.t, time.Minute, "a pull to start", func() (pulling bool) {
		b.load()
		b.call(func(l *golibvirt.Libvirt, dom golibvirt.Domain) error {
			for _, dev := range []string{"vdb", "vdc", "vdd"} {
				err := l.DomainBlockJobSetSpeed(dom, dev, 1, golibvirt.DomainBlockJobSpeedBandwidthBytes)
				pulling = pulling || err == nil
			}
			return nil
		})
		return pulling
	})
}

var (
	tracedCommand = regexp.MustCompile(`handle_qmp_command .*"execute": ?"([\w-]+)"`)
	tracedPull    = regexp.MustCompile(`"(?:job-id|id)": ?"(pull-[^"]+)"`)
)

// checkCommands reads QEMU's log, and fails if a command broke the rules of pull.go. It does not depend on a crash, which
// needs a race and a QEMU with the bug.
func (b *pullBench) checkCommands() (counts map[string]int) {
	b.t.Helper()
	log, err := os.ReadFile("/var/log/libvirt/qemu/" + DomainName(b.opt.Prefix, b.instance) + ".log")
	require.NoError(b.t, err)
	counts, pulls := map[string]int{}, map[string]bool{}
	for line := range strings.Lines(string(log)) {
		match := tracedCommand.FindStringSubmatch(line)
		if match == nil {
			continue
		}
		command, pull := match[1], tracedPull.FindStringSubmatch(line)
		counts[command]++
		if len(pulls) > 0 && (command == "query-named-block-nodes" || command == "block-stream") {
			b.t.Fatalf("QEMU got %s while it had the jobs %v", command, pulls)
		}
		switch {
		case command == "block-stream" && pull == nil:
			b.t.Fatalf("the job's name is unknown: %s", line)
		case command == "block-stream":
			pulls[pull[1]] = true
		case command == "job-dismiss" && pull != nil:
			delete(pulls, pull[1])
		}
	}
	return counts
}

// refusingHost is a destination that refuses a migration.
type refusingHost struct{ hypervisor.Receiver }

var errRefused = errors.New("the destination refuses")

func (refusingHost) Prepare(context.Context, hypervisor.Offer) (hypervisor.Answer, error) {
	return hypervisor.Answer{}, errRefused
}

// Each operation runs while a disk loads. None may list QEMU's block nodes before the pull is dismissed.
func TestBlockNodesAreNotListedDuringAPull(t *testing.T) {
	r := newRig(t, Options{})
	b := newPullBench(t, r, "/run/libvirt")
	ctx, root := t.Context(), b.spec.Disks[0]
	backup := func(name, since string) error {
		disk := hypervisor.BackupDisk{Export: "snap-1", Path: root.Path, Scratch: root.Path + ".scratch", Since: since}
		_, _, err := r.BeginBackup(ctx, r.instance, 1, hypervisor.Backup{Name: name, Disks: []hypervisor.BackupDisk{disk}})
		return err
	}
	endBackup := func(name string, earlier ...string) error {
		_, err := r.EndBackup(ctx, r.instance, 1, name, true, earlier)
		return err
	}
	resize := func(d *Driver, gib int) error {
		return d.Plug(ctx, r.instance, 1, hypervisor.Disk{Serial: root.Serial, Shape: hypervisor.Shape{SizeGiB: gib}}, hypervisor.Up)
	}
	for _, op := range []struct {
		name string
		do   func() error
	}{
		{"statistics", b.countsReads},
		{"resize", func() error { return resize(r.Driver, 20) }},
		{"resize by a restarted agent", func() error {
			restarted := Open(r.opt)
			defer restarted.Close()
			return resize(restarted, 21)
		}},
		{"attach", func() error { return r.Plug(ctx, r.instance, 1, b.nextDisk(t), hypervisor.Up) }},
		{"full backup", func() error { return backup("one", "") }},
		{"end of the full backup", func() error { return endBackup("one") }},
		{"incremental backup", func() error { return backup("two", "one") }},
		{"end of the incremental backup", func() error { return endBackup("two", "one") }},
		{"migration", b.offerMigration},
		{"hibernation", b.saveAndResume},
	} {
		b.awaitPull()
		if err := op.do(); err != nil {
			t.Fatalf("%s: %v", op.name, err)
		}
		t.Log("checking", op.name)
		b.checkCommands()
	}
	close(b.gate)
	b.loadAll()
	if counts := b.checkCommands(); counts["block-stream"] < len(b.loading) || counts["query-named-block-nodes"] == 0 {
		t.Errorf("QEMU's log lacks commands: %v", counts)
	}
}

// countsReads checks that Usage has the counters of all disks.
func (b *pullBench) countsReads() error {
	b.monitor(`qemu-io -d /machine/peripheral/virtio-disk1/virtio-backend "aio_read -q 0 4k"`)
	testkit.Wait(b.t, time.Minute, "the read to be counted", func() bool {
		usage, err := b.Usage(b.t.Context(), b.instance)
		require.NoError(b.t, err)
		return len(usage.Disks) == len(b.spec.Disks) && usage.Disks[b.loading[0].Serial] == hypervisor.DiskUsage{Reads: 1, ReadBytes: 4096}
	})
	return nil
}

// offerMigration begins a migration with disks, which the destination refuses.
func (b *pullBench) offerMigration() error {
	if err := b.Signal(b.t.Context(), b.instance, 1, hypervisor.Resume); err != nil {
		return err
	}
	route := hypervisor.Route{Memory: b.MigrationSocket(b.instance, 2, "memory"), Disks: b.MigrationSocket(b.instance, 2, "disks")}
	if _, err := b.Send(b.t.Context(), b.instance, 1, route, refusingHost{}); !errors.Is(err, errRefused) {
		return fmt.Errorf("the offer did not reach the destination: %w", err)
	}
	b.call(func(l *golibvirt.Libvirt, dom golibvirt.Domain) error { return l.DomainSuspend(dom) })
	return nil
}

// saveAndResume saves the guest, and then resumes it once, because QEMU does not write to its disks until then.
func (b *pullBench) saveAndResume() error {
	if err := b.Save(b.t.Context(), b.instance, 1, io.Discard); err != nil {
		return err
	}
	b.call(func(l *golibvirt.Libvirt, dom golibvirt.Domain) error {
		return errors.Join(l.DomainResume(dom), l.DomainSuspend(dom))
	})
	return nil
}

// loadAll loads all disks, and reads statistics meanwhile.
func (b *pullBench) loadAll() {
	b.t.Helper()
	testkit.Wait(b.t, 2*time.Minute, "all disks to be loaded", func() bool {
		if _, err := b.Usage(b.t.Context(), b.instance); err != nil {
			b.t.Fatal(err)
		}
		return b.load()
	})
}

// A pull that completes while libvirtd is down stays undismissed until libvirtd has reconnected to QEMU.
func TestPullCompletesWhileLibvirtdIsDown(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	daemon, r := ownRig(t)
	b := newPullBench(t, r, filepath.Dir(daemon.Socket()))
	pid, first := r.pid(t), b.loading[0]
	if _, _, err := r.Load(t.Context(), r.instance, 1, first.Serial); err != nil {
		t.Fatal(err)
	}
	daemon.Kill()
	close(b.gate)
	testkit.Wait(t, time.Minute, "the pull to complete", func() bool {
		return !strings.Contains(sh(t, "qemu-img", "info", "-U", first.Path), "backing file")
	})
	daemon.Start()
	testkit.Wait(t, time.Minute, "statistics", func() bool {
		usage, _ := r.Usage(t.Context(), r.instance)
		return len(usage.Disks) == len(b.spec.Disks)
	})
	r.guest(t) // waits for the driver's connection
	b.loadAll()
	b.checkCommands()
	if r.pid(t) != pid {
		t.Error("QEMU was replaced")
	}
}
