package child

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// start runs a daemon that ignores SIGTERM, and whose files are those that every release has written.
func start(t *testing.T, dir string) Daemon {
	t.Helper()
	d := Daemon{Description: "test daemon", Dir: dir}
	require.NoError(t, os.MkdirAll(dir, 0o700))

	c := exec.Command("sh", "-c", `trap "" TERM; env; echo $$ > pid; exec sleep 600`)
	if _, err := d.Start(c); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Process.Kill() })
	testkit.Wait(t, time.Minute, "the daemon's PID file", func() bool { return d.PID() == c.Process.Pid })
	return d
}

func TestSweepStopsOnlyItsOwnDaemons(t *testing.T) {
	t.Setenv("MICA_ROOT_SECRET_KEY", "secret")
	dir := t.TempDir()
	kept, swept := start(t, filepath.Join(dir, "kept")), start(t, filepath.Join(dir, "swept"))
	pid := swept.PID()
	if log := kept.Read(LogFile); !strings.Contains(log, "PATH=") || strings.Contains(log, "secret") {
		t.Errorf("the daemon's environment is\n%s", log)
	}

	// This directory's process has ended, and its ID has gone to another process.
	stale := Daemon{Dir: filepath.Join(dir, "stale")}
	require.NoError(t, errors.Join(os.Mkdir(stale.Dir, 0o700), os.WriteFile(stale.Path(PIDFile), []byte(kept.Read(PIDFile)), 0o600)))

	require.NoError(t, Sweep(dir, 10*time.Millisecond, func(name string) bool { return name == "kept" }))
	left, _ := os.ReadDir(dir)
	if _, err := os.Stat(workingDir(pid)); err == nil || kept.PID() == 0 || len(left) != 1 {
		t.Errorf("the swept process: %v; the kept process: %d; directories: %v", err, kept.PID(), left)
	}
}

func TestWorkersGetNoSecrets(t *testing.T) {
	t.Setenv("MICA_ROOT_SECRET_KEY", "secret")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "for the store")
	if env := strings.Join(Self("mica", nil, "AWS_").Env, " "); strings.Contains(env, "=secret") || !strings.Contains(env, "for the store") {
		t.Errorf("the environment is %s", env)
	}

	c := exec.Command("sh", "-c", `test -z "$MICA_ROOT_SECRET_KEY"`)
	w, err := StartWorker(c, c.Wait)
	require.NoError(t, err)
	<-w.Exited
	if w.Err != nil || w.Running() {
		t.Errorf("the worker ended with %v", w.Err)
	}
}
