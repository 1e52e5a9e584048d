package upkeep

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/internal/upkeep/upkeeptest"
)

func TestMain(m *testing.M) {
	if len(os.Args) == 2 && os.Args[1] == "upkeep" {
		if err := Main(context.Background()); err != nil {
			panic(err)
		}
		return
	}
	os.Unsetenv("INVOCATION_ID") // no transient units
	m.Run()
}

// bench is a machine with one job.
type bench struct {
	*Machine
	t    *testing.T
	root upkeeptest.Root
	next Request
}

func newBench(t *testing.T) *bench {
	return &bench{&Machine{Dir: t.TempDir(), RunDir: t.TempDir()}, t, upkeeptest.Root(t.TempDir()), Request{Job: ids.New(ids.Job)}}
}

func (b *bench) ask(task Task) (Reply, error) {
	b.next.Task = task
	return b.Serve(b.t.Context(), b.next)
}

func (b *bench) dir(task Task) taskDir {
	return taskDir(filepath.Join(b.Dir, b.next.Job, string(task)))
}

// until repeats a request as a leader does.
func (b *bench) until(task Task, ok func(Reply) bool) (out Reply) {
	b.t.Helper()
	testkit.Wait(b.t, time.Minute, string(task), func() bool {
		var err error
		out, err = b.ask(task)
		require.NoError(b.t, err)
		return ok(out)
	})
	return out
}

func (b *bench) ends(task Task, failure string) {
	b.t.Helper()
	got := b.until(task, func(r Reply) bool { return r.Done && !b.dir(task).busy() }).Failure
	if !strings.Contains(got, failure) || (failure == "" && got != "") {
		b.t.Fatalf("%s ended with %q, want %q", task, got, failure)
	}
}

func (b *bench) hook(script string) {
	b.Hook = b.root.Path("my hook")
	b.root.Write(b.t, "my hook", "#!/bin/sh\ncd '"+string(b.root)+"'\n"+script)
}

func TestAHookRunsOnceForAJob(t *testing.T) {
	t.Setenv("MICA_ROOT_SECRET_KEY", "secret")
	for script, failure := range map[string]string{"": "", "echo no mirror >&2; exit 3": `exit status 3: "no mirror"`, "kill -9 $PPID": "was interrupted"} {
		b := newBench(t)
		b.hook("echo ran$MICA_ROOT_SECRET_KEY >> runs\n" + script)
		b.ends(Hook, failure)
		b.Machine = &Machine{Dir: b.Dir, RunDir: b.RunDir, Hook: b.Hook}
		b.ends(Hook, failure)
		if b.root.Read("runs") != "ran\n" {
			t.Errorf("%q: %q", script, b.root.Read("runs"))
		}
	}
}

func TestAnAbandonedHookHoldsUpTheNextJob(t *testing.T) {
	b := newBench(t)
	b.RebootCommand = "true"
	b.hook("echo > began; while [ -e began ]; do sleep 0.02; done")
	b.until(Hook, func(Reply) bool { return b.root.Read("began") != "" })

	_, err := b.Serve(t.Context(), Request{Job: ids.New(ids.Job), Task: Reboot})
	if err == nil || !strings.Contains(err.Error(), "still running") {
		t.Errorf("a reboot during a hook: %v", err)
	}
	require.NoError(t, os.Remove(b.root.Path("began")))
	b.ends(Hook, "")
}

func TestMistakesInAHookAreNamed(t *testing.T) {
	for _, c := range []struct {
		text string
		mode os.FileMode
		want string
	}{
		{"#!/bin/sh\n", 0o644, "chmod +x"}, {"#!/bin/sh\r\n", 0o755, "Windows line endings"},
		{"apt upgrade\n", 0o755, "must begin with"}, {"\ufeff#!/bin/sh\n", 0o755, "byte order mark"},
	} {
		m := &Machine{Hook: filepath.Join(t.TempDir(), "hook")}
		missing := m.status().BadHook
		require.NoError(t, os.WriteFile(m.Hook, []byte(c.text), c.mode))
		if got := m.status().BadHook; !strings.Contains(got, c.want) || !strings.Contains(missing, "no such file") {
			t.Errorf("%q: %q, and %q without the file", c.text, got, missing)
		}
	}
}

func TestARebootEndsWithTheNextBoot(t *testing.T) {
	b := newBench(t)
	b.ends(Reboot, "reboot-command")

	b.RebootCommand = "echo reboot >> " + b.root.Path("reboots")
	b.until(Reboot, func(Reply) bool { return b.dir(Reboot).has(outcomeFile) })
	if out, err := b.ask(Reboot); out.Done || err != nil {
		t.Fatalf("before the reboot: %+v, %v", out, err)
	}
	b.RunDir = t.TempDir()
	b.ends(Reboot, "")
	if b.root.Read("reboots") != "reboot\n" {
		t.Errorf("reboots: %q", b.root.Read("reboots"))
	}
}

// offer begins a job for a package.
func (b *bench) offer(version string) {
	file := upkeeptest.Build(b.t, version, "/bin/false")
	p, err := Inspect(b.t.Context(), file)
	require.NoError(b.t, err)
	b.next = Request{Job: ids.New(ids.Job), Digest: p.Digest}
	b.Fetch = func(context.Context, string) (io.ReadCloser, error) { return os.Open(file) }
}

func packaged(t *testing.T) *bench {
	b := newBench(t)
	b.root = upkeeptest.New(t, upkeeptest.Build(t, "1", "/bin/true"))
	for _, v := range b.root.Env() {
		name, value, _ := strings.Cut(v, "=")
		t.Setenv(name, value)
	}
	return b
}

func TestARollbackKeepsTheOwnersConfiguration(t *testing.T) {
	b := packaged(t)
	const own = "listen: :8443\n"
	b.root.Write(t, upkeeptest.Config, own)
	files := b.root.Run(t, "dpkg-query", "--listfiles", "mica")

	b.offer("2")
	b.ends(Prepare, "")
	b.root.Write(t, "ActiveState", "failed")
	b.ends(Install, "The previous package was put back")
	b.root.Run(t, b.root.Path(program)) // it is true again
	if now := b.root.Run(t, "dpkg-query", "--listfiles", "mica"); b.root.Version(t) != "1 installed" || now != files {
		t.Errorf("%s has\n%s, want\n%s", b.root.Version(t), now, files)
	}

	// dpkg must still know that the owner has changed the file.
	b.root.Write(t, "ActiveState", "active")
	b.offer("3")
	b.ends(Prepare, "")
	b.until(Install, func(Reply) bool { return b.dir(Install).has(begunFile) })
	require.NoError(t, b.dir(Install).write(healthyFile, ""))
	b.ends(Install, "")
	if b.root.Version(t) != "3 installed" || b.root.Read(upkeeptest.Config) != own || !strings.Contains(b.root.Read("systemctl.log"), "mica-guardian") {
		t.Errorf("%s has the configuration %q, after %q", b.root.Version(t), b.root.Read(upkeeptest.Config), b.root.Read("systemctl.log"))
	}
}

func TestAnInstallationWaitsForDpkgsLock(t *testing.T) {
	b := packaged(t)
	b.offer("2")
	b.ends(Prepare, "")
	lock, err := os.Create(b.root.Path("var/lib/dpkg/lock-frontend"))
	require.NoError(t, err)
	require.NoError(t, unix.FcntlFlock(lock.Fd(), unix.F_SETLK, &unix.Flock_t{Type: unix.F_WRLCK}))

	b.until(Install, func(Reply) bool { return strings.Contains(upkeeptest.Root(b.dir(Install)).Read(outputFile), "lock") })

	// A confirmation from before the installation says nothing about the new release.
	b.root.Write(t, "ActiveState", "failed")
	require.NoError(t, errors.Join(b.dir(Install).write(healthyFile, ""), lock.Close()))
	b.ends(Install, "exits when it starts")
}

func TestATaskThatCannotRecordItsOutcomeIsReported(t *testing.T) {
	testkit.NeedRoot(t)
	b := newBench(t)
	require.NoError(t, unix.Mount("tmpfs", b.Dir, "tmpfs", 0, "size=64k"))
	defer unix.Unmount(b.Dir, unix.MNT_DETACH) //nolint:errcheck // TempDir reports it

	b.hook("echo ran >> runs; cat /dev/zero > " + b.Dir + "/filler")
	testkit.Wait(t, time.Minute, "an error", func() bool {
		_, err := b.ask(Hook)
		return err != nil && strings.Contains(err.Error(), "free space")
	})
	require.NoError(t, os.Remove(b.Dir+"/filler"))
	testkit.Wait(t, time.Minute, "the outcome", func() bool {
		out, _ := b.ask(Hook)
		return out.Failure != ""
	})
	if b.root.Read("runs") != "ran\n" {
		t.Errorf("the hook ran again: %q", b.root.Read("runs"))
	}
}

func TestOnlyWholePackagesOfMicaAreAccepted(t *testing.T) {
	b := packaged(t)
	if _, err := Inspect(t.Context(), "/bin/true"); err == nil || !strings.Contains(err.Error(), "as a Debian package") {
		t.Errorf("a binary: %v", err)
	}

	b.offer("2")
	b.Fetch = func(context.Context, string) (io.ReadCloser, error) {
		return io.NopCloser(strings.NewReader("cut off")), nil
	}
	testkit.Wait(t, time.Minute, "the download to fail", func() bool {
		_, err := b.ask(Prepare)
		return err != nil && strings.Contains(err.Error(), "changed on its way")
	})
	<-b.downloads[b.next.Digest]
	if left, _ := os.ReadDir(filepath.Join(b.Dir, "packages")); len(left) > 0 {
		t.Errorf("left: %v", left)
	}
}
