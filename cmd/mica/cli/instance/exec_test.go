//go:build linux

package instance

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// A localGuest is a guest whose ssh runs the remote command on this machine. The scripts and the shell are real.
type localGuest struct {
	t   *testing.T
	dir string
}

// newLocalGuest installs an ssh that first runs some shell commands, in which $n counts the connections.
func newLocalGuest(t *testing.T, before string) *localGuest {
	g := &localGuest{t, t.TempDir()}
	for name, script := range map[string]string{
		"ssh": `cd "${0%/*}"; echo >>connections; n=$(wc -l <connections); for command; do :; done; echo 'Welcome!'; ` +
			before + "\n" + `exec sh -c "$command"`,
		"id":          "echo 1000",
		"sudo":        `shift 2; exec "$@"`,
		"systemd-run": "exit 1", // so that the test creates no units on this machine
	} {
		require.NoError(t, os.WriteFile(filepath.Join(g.dir, name), []byte("#!/bin/sh\n"+script+"\n"), 0o755))
	}
	t.Setenv("PATH", g.dir+":"+os.Getenv("PATH"))
	t.Setenv("MICA_COMMAND_DIR", filepath.Join(g.dir, "commands"))
	return g
}

// exec runs a command that counts its runs and exits with 7.
func (g *localGuest) exec(accepted bool) error {
	return g.run(g.t.Context(), accepted, "echo ran >>"+g.dir+"/runs; exit 7")
}

// run runs a script. If accepted is set, Run Command takes the script and never starts it. Otherwise it refuses it.
func (g *localGuest) run(ctx context.Context, accepted bool, script string, flags ...string) error {
	const instance = "<reservationSet><item><instancesSet><item><instanceId>i-0000000000000000a</instanceId><imageId>ami-1</imageId>" +
		"<keyName>key</keyName><launchTime>2200-01-01T00:00:00Z</launchTime><ipAddress>127.0.0.1</ipAddress>" +
		"<instanceState><name>running</name></instanceState></item></instancesSet></item></reservationSet>"
	ec2 := &scriptedEC2{responses: map[string][]string{"DescribeInstances": {instance}}}
	return runUntil(ctx, g.t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch _, action, _ := strings.Cut(r.Header.Get("X-Amz-Target"), "."); {
		case action == "":
			ec2.ServeHTTP(w, r)
		case accepted:
			fmt.Fprint(w, `{"Command":{"CommandId":"delayed"},"StatusDetails":"Delayed"}`)
		default:
			http.Error(w, `{"__type":"InvalidInstanceId","message":"no role"}`, http.StatusBadRequest)
		}
	}), slices.Concat([]string{"exec", "i-0000000000000000a"}, flags, []string{"--", script})...)
}

func (g *localGuest) wantOneRun(err error) {
	g.t.Helper()
	runs, _ := os.ReadFile(filepath.Join(g.dir, "runs"))
	if !errors.Is(err, cli.ExitStatus(7)) || string(runs) != "ran\n" {
		g.t.Errorf("got %v and the runs %q, want the status 7 and one run", err, runs)
	}
}

func TestExecOverSSH(t *testing.T) {
	for reason, before := range map[string]string{
		"no role":            "",
		"the guest boots":    `[ $n -gt 1 ] || { echo 'Connection refused' >&2; exit 255; }`,
		"the answer is lost": `[ $n -gt 1 ] || { sh -c "$command" | { read -r _; read -r ready; echo "$ready"; cat >/dev/null; }; exit 255; }`,
	} {
		t.Run(reason, func(t *testing.T) {
			g := newLocalGuest(t, before)
			g.wantOneRun(g.exec(false))
		})
	}
}

func TestExecTakesOverFromAConfinedAgent(t *testing.T) {
	g := newLocalGuest(t, "")
	g.wantOneRun(g.exec(true))

	// The command has Run Command's ID, so the second attempt finds the result instead of running it again.
	g.wantOneRun(g.exec(true))
}

func TestExecSaysWhyBothWaysFailed(t *testing.T) {
	err := newLocalGuest(t, "echo 'Permission denied (publickey).' >&2; exit 255").exec(false)
	for _, want := range []string{"Permission denied", "no role", "mica launch --role mica-managed"} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q in it", err, want)
		}
	}
}

func TestInterruptedExecStopsTheCommand(t *testing.T) {
	newLocalGuest(t, "").wantInterruptible()
}

// wantInterruptible interrupts a command, and checks that its child process is stopped too.
func (g *localGuest) wantInterruptible() {
	t := g.t
	exists := func(pattern string) func() bool {
		return func() bool {
			found, _ := filepath.Glob(filepath.Join(g.dir, pattern))
			return len(found) > 0
		}
	}
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	go func() {
		_ = backoff.Quick.Poll(ctx, func() (bool, error) { return exists("started")(), nil })
		interrupt()
	}()

	err := g.run(ctx, false, "cd "+g.dir+"; (trap ': >stopped' TERM; sleep 600 & : >started; wait) & wait")
	if err == nil || !strings.Contains(err.Error(), "is being cancelled") {
		t.Errorf("got %v, want a cancellation", err)
	}
	testkit.Wait(t, time.Minute, "the command to end", exists("commands/*/result"))
	testkit.Wait(t, time.Minute, "its child to be stopped", exists("stopped"))
}

// The scripts must manage with the programs of the catalog's systems that are not GNU/Linux.
func TestExecInOtherSystems(t *testing.T) {
	const everywhere = "base64 find head mkdir rm sleep sync"
	for name, system := range map[string]struct {
		before   string
		programs map[string]string // the names under which the guest has each of this machine's programs
		scripts  map[string]string
	}{
		"Alpine": {
			programs: map[string]string{"busybox": "sh setsid " + everywhere},
			scripts:  map[string]string{"id": "echo 1000", "doas": `[ "$1" = -n ] && shift && exec "$@"`},
		},
		// FreeBSD has neither /proc nor setsid. Like its shell, bash has job control without a terminal.
		"FreeBSD": {
			before:   `[ ! -e /proc/uptime ] || exec unshare -m sh -c 'mount -t tmpfs none /proc && exec "$@"' sh "$0" "$@"; `,
			programs: map[string]string{"bash": "sh", "busybox": everywhere},
			scripts:  map[string]string{"id": "echo 0", "sysctl": "echo 'Format: Length:16 Dump:0x0123'"},
		},
	} {
		guest := func(t *testing.T) *localGuest {
			if system.before != "" {
				testkit.NeedRoot(t)
			}
			bin := t.TempDir()
			for program, names := range system.programs {
				testkit.NeedProgram(t, program)
				path, _ := exec.LookPath(program)
				for name := range strings.FieldsSeq(names) {
					require.NoError(t, os.Symlink(path, filepath.Join(bin, name)))
				}
			}
			for name, script := range system.scripts {
				require.NoError(t, os.WriteFile(filepath.Join(bin, name), []byte("#!/bin/sh\n"+script+"\n"), 0o755))
			}
			return newLocalGuest(t, system.before+"PATH="+bin)
		}

		t.Run(name+"/run", func(t *testing.T) {
			g := guest(t)
			g.wantOneRun(g.run(t.Context(), false, "echo output; echo ran >>"+g.dir+"/runs; exit 7"))
		})
		t.Run(name+"/interrupt", func(t *testing.T) { guest(t).wantInterruptible() })
		t.Run(name+"/timeout", func(t *testing.T) {
			err := guest(t).run(t.Context(), false, "sleep 120", "--timeout", "1s")
			if err == nil || !strings.Contains(err.Error(), "ExecutionTimedOut") {
				t.Errorf("got %v, want a timeout", err)
			}
		})
	}
}

func TestExecInAStoppedInstance(t *testing.T) {
	const instance = "<reservationSet><item><instancesSet><item><instanceId>i-0000000000000000a</instanceId>" +
		"<instanceState><name>stopped</name></instanceState></item></instancesSet></item></reservationSet>"
	err := runAgainst(t, &scriptedEC2{responses: map[string][]string{"DescribeInstances": {instance}}}, "exec", "i-0000000000000000a", "--", "id")
	if err == nil || !strings.Contains(err.Error(), "the instance is stopped") {
		t.Errorf("got %v, want the instance's state", err)
	}
}
