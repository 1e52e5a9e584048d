package libvirt

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/imagestore/blocks"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// backupBench is a guest with two empty disks besides its root.
type backupBench struct {
	*rig
	t      *testing.T
	spec   hypervisor.Spec
	writes int
}

// write has the guest write a word to a disk, at a MiB of it.
func (b *backupBench) write(word, dev string, mib int) {
	b.t.Helper()
	b.writes++
	b.shell(b.t, b.spec, fmt.Sprintf("echo %s|dd of=/dev/%s bs=1M seek=%d conv=fsync;echo ok-$((%d+0))", word, dev, mib, b.writes)) // a line of the terminal's
	said := fmt.Sprintf("\nok-%d", b.writes)
	testkit.Wait(b.t, time.Minute, "the guest to write "+word, func() bool { return strings.Contains(b.log(b.t), said) })
}

// disk returns data disk 1 or 2 as part of a backup.
func (b *backupBench) disk(n int, since, moment string) hypervisor.BackupDisk {
	path := b.spec.Disks[n].Path
	return hypervisor.BackupDisk{Export: fmt.Sprint("snap-", n), Path: path, Scratch: path + ".scratch", Since: since, SinceDefinition: moment}
}

func (b *backupBench) begin(name string, disks ...hypervisor.BackupDisk) (string, []hypervisor.BackupExport) {
	b.t.Helper()
	name, views, err := b.BeginBackup(b.t.Context(), b.instance, b.spec.Epoch, hypervisor.Backup{Name: name, Disks: disks})
	require.NoError(b.t, err)
	return name, views
}

func (b *backupBench) end(name string, use bool, earlier ...string) string {
	b.t.Helper()
	moment, err := b.EndBackup(b.t.Context(), b.instance, b.spec.Epoch, name, use, earlier)
	if err != nil || use != (moment != "") || strings.Contains(moment, "<parent>") {
		b.t.Fatalf("the moment %q, %v", moment, err)
	}
	return moment
}

// shows checks that a view has a word at an offset in MiB, and that the number of changed bytes is within a limit.
func (b *backupBench) shows(v hypervisor.BackupExport, word string, mib, most int64) {
	b.t.Helper()
	c, err := blocks.Dial(b.t.Context(), v.Socket, v.Export, v.Bitmap)
	require.NoError(b.t, err)
	defer func() { _ = c.Close() }()
	got := make([]byte, len(word))
	if _, err := c.ReadAt(got, mib<<20); err != nil || string(got) != word {
		b.t.Errorf("%s has %q at %d MiB, want %q (%v)", v.Export, got, mib, word, err)
	}
	all, err := c.Changes(b.t.Context(), 0, c.Size())
	require.NoError(b.t, err)
	changed := int64(0)
	for _, e := range all {
		changed += e.Len
	}
	if changed > most {
		b.t.Errorf("%d bytes of %s have changed, want %d at most: %+v", changed, v.Export, most, all)
	}
}

// TestBackups reads point-in-time views of a guest's disks while the guest keeps writing. It checks the changed blocks,
// also after the guest was restarted.
func TestBackups(t *testing.T) {
	r := newRig(t, Options{}) // its QEMU has this socket's folder
	b := &backupBench{rig: r, t: t, spec: r.spec(1)}
	disks := r.newDisk()
	b.spec.Disks = append(b.spec.Disks, disks(t), disks(t))
	require.NoError(t, r.Start(t.Context(), b.spec))
	require.NoError(t, r.Signal(t.Context(), r.instance, 1, hypervisor.Resume))
	r.ready(t, b.spec)
	b.write("first", "vdb", 0)
	b.write("second", "vdc", 3)
	_, views := b.begin("one", b.disk(1, "", ""), b.disk(2, "", ""))
	b.write("later", "vdb", 0)
	b.shows(views[0], "first", 0, 1<<30)
	b.shows(views[1], "second", 3, 1<<30)

	// A restarted agent continues the backup.
	name, views := b.begin("other", b.disk(2, "", ""))
	if name != "one" || !views[0].Resumed {
		t.Errorf("%s goes on, with %+v", name, views)
	}
	b.shows(views[0], "second", 3, 1<<30)
	one := b.end("one", true)

	b.write("more", "vdb", 9)
	_, views = b.begin("two", b.disk(1, "one", one))
	b.shows(views[0], "more", 9, 1<<18)
	b.shows(views[0], "later", 0, 1<<18)
	two := b.end("two", true)

	for _, sig := range []hypervisor.Signal{hypervisor.Destroy, hypervisor.Forget} {
		require.NoError(t, r.Signal(t.Context(), r.instance, 1, sig))
	}
	b.spec.Epoch = 2
	if err := r.Start(t.Context(), b.spec); err != nil { // it is paused
		t.Fatal(err)
	}
	_, views = b.begin("three", b.disk(1, "two", two), b.disk(2, "one", one))
	if views[0].Bitmap == "" || views[1].Bitmap == "" {
		t.Errorf("what changed is not known any more: %+v", views)
	}
	b.shows(views[0], "more", 9, 0)
	b.shows(views[1], "second", 3, 0)
	b.end("three", false)
	_, views = b.begin("four", b.disk(1, "never was", ""))
	if views[0].Bitmap != "" {
		t.Errorf("since a moment that nobody knows: %+v", views)
	}
	b.end("four", true, "one", "two")
}

// runningBench boots a guest with two data disks.
func runningBench(t *testing.T) *backupBench {
	r := newRig(t, Options{})
	b := &backupBench{rig: r, t: t, spec: r.spec(1)}
	disks := r.newDisk()
	b.spec.Disks = append(b.spec.Disks, disks(t), disks(t))
	require.NoError(t, r.Start(t.Context(), b.spec))
	require.NoError(t, r.Signal(t.Context(), r.instance, 1, hypervisor.Resume))
	r.ready(t, b.spec)
	return b
}

// libvirtd crashes if a disk is detached while it begins a backup of that disk. Encrypted scratch files make that take seconds.
func TestDetachWhileABackupBegins(t *testing.T) {
	b := runningBench(t)
	r := b.rig

	slow, leaving := b.disk(1, "", ""), b.disk(2, "", "")
	slow.Passphrase, leaving.Passphrase = "secret", "secret"
	begun := make(chan error, 1)
	go func() {
		_, _, err := r.BeginBackup(t.Context(), r.instance, 1, hypervisor.Backup{Name: "one", InFirmware: true, Disks: []hypervisor.BackupDisk{slow, leaving}})
		begun <- err
	}()
	testkit.Wait(t, time.Minute, "the backup to be half begun", func() bool {
		_, err := os.Stat(slow.Scratch)
		return err == nil
	})
	t.Log("the first attempt to detach: ", r.Plug(t.Context(), r.instance, 1, b.spec.Disks[2], hypervisor.Gone))
	require.NoError(t, <-begun)

	b.end("one", false)
	require.NoError(t, r.Plug(t.Context(), r.instance, 1, b.spec.Disks[2], hypervisor.Gone))
}

// QEMU would stop the guest while it tunes a LUKS header to two seconds. Mica's headers take 10 ms.
func TestQEMUMakesNoLUKSHeaderForABackup(t *testing.T) {
	b := runningBench(t)
	encrypted := b.disk(1, "", "")
	encrypted.Passphrase = "secret"
	b.write("earlier", "vdb", 9)
	_, views := b.begin("one", encrypted, b.disk(2, "", ""))
	b.write("later", "vdb", 9)
	b.shows(views[0], "earlier", 9, 1<<30)
	b.end("one", false)
	if scratch, err := os.ReadFile(encrypted.Scratch); err != nil || strings.Contains(string(scratch), "earlier") {
		t.Errorf("the scratch file is not Mica's own encrypted file: %v", err)
	}
}
