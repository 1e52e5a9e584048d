package labtest

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// says runs a command on the server, and returns the first group of a pattern that its output must match.
func (w *labWorld) says(pattern string, args ...string) string {
	w.t.Helper()
	out, err := w.Mica(w.t.Context(), "s1", args...)
	found := regexp.MustCompile(pattern).FindStringSubmatch(out)
	if err != nil || found == nil {
		w.t.Fatalf("mica %s printed %q (%v), want %s", strings.Join(args, " "), out, err, pattern)
	}
	return found[min(1, len(found)-1)]
}

func (w *labWorld) awaitOutput(pattern string, args ...string) {
	w.t.Helper()
	testkit.Wait(w.t, deadline, pattern, func() bool { return regexp.MustCompile(pattern).MatchString(w.mica(args...)) })
}

// The lifetime test calls the API. This test runs the operator's commands for the same things.
//
//testrun:takes 7m
func TestCommandsForAHostsData(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	need(t)
	w := newLabWorld(t, oneServer)
	w.mica("peer-copies", "off") // this test is about single copies
	w.mica("host", "cordon", "h2")
	_, err := harness.Launch(t.Context(), &client.Client{Send: w.Send}, w.Image(false),
		"TagSpecification.1.ResourceType", "instance",
		"TagSpecification.1.Tag.1.Key", "Name", "TagSpecification.1.Tag.1.Value", "db")
	require.NoError(t, err)
	w.awaitOutput(`db.*running.*h1`, "ls")
	w.mica("host", "uncordon", "h2")
	w.mica("stop", "db", "--force")
	w.mica("snapshot", "db", "good")
	volume := w.says(`vol-[0-9a-f]+`, "host", "show", "h1")

	var drained adminapi.HostChange
	require.NoError(t, w.Admin(t.Context(), "POST /v1/hosts/h1/drain", nil, &drained))
	if len(drained.Stays) != 4 {
		t.Errorf("the drain leaves %+v, want the instance, its volume, the snapshot and its image", drained.Stays)
	}
	w.says("h1 is empty", "host", "retire", "h1")
	w.mica("host", "uncordon", "h1")
	w.says(volume+" is on h1", "volume", "move", volume, "--to", "h1")
	w.mica("start", "db")

	w.Wipe("h1")
	w.awaitOutput(`running \(impaired\)`, "ls")
	w.says(volume+".*returns to", "host", "remove", "h1", "--lost", "--dry-run")
	if err := w.Admin(t.Context(), "DELETE /v1/hosts/h1?lost=true&accept=other", nil, nil); err == nil || !strings.Contains(err.Error(), "nothing was changed") {
		t.Fatalf("a removal that differs from its preview: %v", err)
	}

	rolledBack := make(chan error)
	go func() {
		_, err := w.Mica(t.Context(), "s1", "rollback", "db", "good", "--yes")
		rolledBack <- err
	}()
	w.awaitOutput(`job-.*running`, "job", "list")
	w.says("", "job", "cancel", w.says(`job-[0-9a-f]+`, "job", "list"))
	if err := <-rolledBack; err == nil || !strings.Contains(err.Error(), "cancel") {
		t.Errorf("the canceled rollback ended with %v", err)
	}

	w.Install("h1", true)
	w.awaitOutput("mica host restore", "ls")
	w.says(volume+".*returns to", "host", "restore", "h1", "--dry-run")
	mica := harness.CLI(func(args ...string) (string, error) { return w.Mica(t.Context(), "s1", args...) })
	mica.FollowAdvice(t, "missing volumes", "host restore", "h1", "--yes")
	w.says("", "start", "db")
	w.awaitOutput(`db\trunning\t`, "ls")

	mica.FollowAdvice(t, "single copies", "backup on", w.BackupPlace())

	// Launches prefer the empty host. They fail there without QEMU's log, and succeed beside db.
	empty := map[string]string{"h1": "h2", "h2": "h1"}[w.says(`db\t.*\t(h[12])\s`, "ls")]
	w.on(empty, "mount --mkdir -t tmpfs -o ro none /var/log/libvirt/qemu")
	for n := range 2 {
		_, err = harness.Launch(t.Context(), &client.Client{Send: w.Send}, w.Image(false))
		require.NoError(t, err)
		w.awaitOutput(fmt.Sprintf(`(?s)(running.*){%d}`, n+2), "ls")
	}
	w.on(empty, "umount /var/log/libvirt/qemu")
	mica.FollowAdvice(t, "launches on hosts", "host uncordon", empty)
	mica.FollowAdvice(t, "single copies", "backup now")

	// The backups' disk is missing during a backup.
	require.NoError(t, os.Rename(w.BackupPlace(), w.BackupPlace()+".away"))
	if out, err := mica("backup", "now"); err == nil {
		t.Fatalf("a backup without its disk succeeded: %s", out)
	}
	require.NoError(t, os.Rename(w.BackupPlace()+".away", w.BackupPlace()))
	mica.FollowAdvice(t, "backups", "backup now")
}
