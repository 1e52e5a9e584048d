package imagestore

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// openInQEMU keeps a volume open. do runs a read or a write, and reports whether it has succeeded.
func openInQEMU(t *testing.T, at Location) (p *os.Process, do func(command string) bool) {
	c := exec.CommandContext(t.Context(), "stdbuf", "-oL", "qemu-io", "-t", "none", "--image-opts", at.Opts())
	in, err := c.StdinPipe()
	require.NoError(t, err)
	out, err := c.StdoutPipe()
	require.NoError(t, errors.Join(err, c.Start()))
	t.Cleanup(func() { _ = c.Wait() })

	lines := bufio.NewScanner(out)
	return c.Process, func(command string) bool {
		fmt.Fprintln(in, command)
		for lines.Scan() && !strings.Contains(lines.Text(), "failed") {
			if strings.Contains(lines.Text(), "bytes at offset") {
				return true
			}
		}
		return false
	}
}

// The old client is frozen until its watch has expired. Only its lock, or only its record, then names it.
func TestCephFencing(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	config, start := testkit.Ceph(t, "127.0.0.1")
	start()
	ctx, dir, c := t.Context(), t.TempDir(), Ceph{Pool: "volumes", Prefix: "test", User: "mica", Config: config}
	old, next := sharedStore(t, dir, "old", c), sharedStore(t, dir, "next", c)
	admin := func(args ...string) []byte {
		out, err := runCommand(ctx, "ceph", append([]string{"--conf", config, "--format=json"}, args...)...)
		require.NoError(t, err)
		return out
	}

	for _, first := range []string{"write", "read"} {
		v := Spec{ID: ids.New(ids.Volume), SizeGiB: 1}
		require.NoError(t, errors.Join(old.Fence(ctx, v.ID, nil), old.Driver(v.ID).Create(ctx, v)))
		have, err := old.Driver(v.ID).Describe(ctx, v)
		require.NoError(t, err)
		path, err := old.AddVariables(ctx, v.ID, []byte("good"))
		require.NoError(t, err)
		variables, err := os.OpenFile(path, os.O_WRONLY, 0)
		require.NoError(t, err)

		qemu, do := openInQEMU(t, have.Location)
		if lost := errors.New("no lease"); !do(first+" 0 4k") || !errors.Is(next.Fence(ctx, v.ID, func() error { return lost }), lost) || !do(first+" 0 4k") {
			t.Fatal("a host without a lease has fenced the volume's user")
		}
		if first == "read" {
			require.NoError(t, old.RecordClients(ctx, v.ID))
		}
		require.NoError(t, qemu.Signal(syscall.SIGSTOP))
		seconds := time.Tick(time.Second)
		testkit.Wait(t, 3*time.Minute, "the watch to expire", func() bool {
			<-seconds
			left, err := next.ceph.Load().watchers(ctx, have.Path)
			return err == nil && len(left) == 0
		})

		admin("auth", "caps", "client.mica", "mon", "allow r", "osd", "profile rbd pool=volumes")
		if err := next.Fence(ctx, v.ID, nil); err == nil || !strings.Contains(err.Error(), "profile rbd") {
			t.Errorf("without the permission: %v", err)
		}
		admin("auth", "caps", "client.mica", "mon", "profile rbd", "osd", "profile rbd pool=volumes")
		require.NoError(t, next.Fence(ctx, v.ID, nil))
		require.NoError(t, useVolume(t, next.Driver(v.ID), v, "write -P 2 0 4k"))

		require.NoError(t, qemu.Signal(syscall.SIGCONT))
		if do("write -P 3 0 4k") {
			t.Errorf("after a %s, the old client can still write", first)
		}
		_, err = variables.WriteString("late")
		require.NoError(t, errors.Join(err, variables.Close()))
		if now, _ := os.ReadFile(path); string(now) != "good" {
			t.Errorf("the UEFI variables are %q", now)
		}

		// The old host can use the volume again, and a clean close adds no entry.
		require.NoError(t, errors.Join(old.ForgetClients(ctx, v.ID), old.Fence(ctx, v.ID, nil)))
		require.NoError(t, useVolume(t, old.Driver(v.ID), v, "read -P 2 0 4k", "write 0 4k"))
	}

	var osds struct{ Blocklist map[string]string }
	require.NoError(t, json.Unmarshal(admin("osd", "dump"), &osds))
	for client, until := range osds.Blocklist {
		if until < time.Now().AddDate(0, 11, 0).Format(time.DateOnly) || len(osds.Blocklist) != 2 {
			t.Errorf("%s is blocked until %s, as one of %d clients", client, until, len(osds.Blocklist))
		}
	}
}
