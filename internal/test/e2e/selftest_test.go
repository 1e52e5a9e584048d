package e2e

import (
	"bufio"
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/selftest"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// runningSelfTest is a `mica self-test` whose progress the test reads.
type runningSelfTest struct {
	t        testing.TB
	cmd      *exec.Cmd
	progress *bufio.Scanner
	said     []string
	out      bytes.Buffer
}

func (m *Mica) startSelfTest(flags ...string) *runningSelfTest {
	m.t.Helper()
	s := &runningSelfTest{t: m.t, cmd: m.command(m.t.Context(), "self-test", append(flags, "--guest", guestimg.Tiny(m.t))...)}
	s.cmd.Stdout = &s.out
	progress, err := s.cmd.StderrPipe()
	require.NoError(m.t, err)
	s.progress = bufio.NewScanner(progress)
	require.NoError(m.t, s.cmd.Start())
	return s
}

// readUntil reads the progress up to a line with a text. It returns false if the command ends first.
func (s *runningSelfTest) readUntil(text string) bool {
	for s.progress.Scan() {
		s.said = append(s.said, s.progress.Text())
		if strings.Contains(s.progress.Text(), text) {
			return true
		}
	}
	return false
}

func (s *runningSelfTest) await(text string) {
	s.t.Helper()
	if !s.readUntil(text) {
		s.t.Fatalf("the self-test has ended without %q:\n%s\n%s", text, strings.Join(s.said, "\n"), &s.out)
	}
}

// wait returns the command's standard output, and its error.
func (s *runningSelfTest) wait() (string, error) {
	s.readUntil("\n") // no line has that
	err := s.cmd.Wait()
	s.t.Logf("%s\n%s", strings.Join(s.said, "\n"), &s.out)
	return s.out.String(), err
}

// requireNoTraceOfSelfTest compares the host with what it had before a self-test.
func (m *Mica) requireNoTraceOfSelfTest(objects, volumes []string) {
	m.t.Helper()
	if accounts := m.CLI("account", "list"); strings.Contains(accounts, "self-test") {
		m.t.Errorf("the temporary account is left:\n%s", accounts)
	}
	if now := m.volumeFiles(); !slices.Equal(now, volumes) {
		m.t.Errorf("the volumes were %q, and are %q", volumes, now)
	}
	testkit.Wait(m.t, patience, "the test's network to go", func() bool { return slices.Equal(m.ownHostObjects(), objects) })
}

func (m *Mica) volumeFiles() []string {
	files, err := filepath.Glob(filepath.Join(m.Dir, "data", "volumes", "vol-*"))
	require.NoError(m.t, err)
	return files
}

// TestSelfTest interrupts one self-test with Ctrl-C, and kills the server under another. A guest runs beside them,
// and the cloud has every kind of secret.
//
//testrun:takes 3m
func TestSelfTest(t *testing.T) {
	testkit.Long(t, testkit.GroupGuests)
	const hostName = "cellar"
	m := real(t, "--host-name", hostName)
	secrets := m.PlantSecrets(m.ImportTiny())
	instances, err := harness.Describe(t.Context(), m.API())
	require.NoError(t, err)
	bystander := instances[0].ID // PlantSecrets has launched it
	m.WaitConsole(bystander, "MICA-TINY: ready", patience)
	pidFile := "/run/libvirt/qemu/" + m.Prefix + "-" + bystander + ".pid"
	qemu, err := os.ReadFile(pidFile)
	require.NoError(t, err)
	objects, volumes := m.ownHostObjects(), m.volumeFiles()

	interrupted := m.startSelfTest()
	interrupted.await("boot: pass")
	if out, err := m.tryCLI("self-test", "--guest", guestimg.Tiny(t)); err == nil || !strings.Contains(out, "is in progress") {
		t.Errorf("a second self-test at the same time: %v\n%s", err, out)
	}
	require.NoError(t, interrupted.cmd.Process.Signal(os.Interrupt))
	if out, err := interrupted.wait(); err == nil || !strings.Contains(out, "the self-test ended before this check") {
		t.Errorf("an interrupted self-test must fail, and show what it has skipped: %v", err)
	}
	m.requireNoTraceOfSelfTest(objects, volumes)

	crashed := m.startSelfTest("--report", "--json")
	crashed.await("volume: pass")
	m.Kill()
	m.Up()
	out, err := crashed.wait()
	require.NoError(t, err)
	m.requireNoTraceOfSelfTest(objects, volumes)

	var report selftest.Report
	require.NoError(t, json.Unmarshal([]byte(out), &report))
	checkReport(t, report)
	secrets.RequireAbsent(t, "the report", []byte(out))
	for _, private := range []string{hostName, "host-", "job-", "10.0.", "198.18.", m.Dir} {
		if strings.Contains(out, private) {
			t.Errorf("the report contains %q", private)
		}
	}

	if now, err := os.ReadFile(pidFile); err != nil || !bytes.Equal(now, qemu) {
		t.Errorf("the other guest's QEMU was %s, and is %s (%v)", qemu, now, err)
	}
}

func checkReport(t *testing.T, report selftest.Report) {
	var figures []string
	for _, result := range report.Results {
		if result.Status != selftest.Pass {
			t.Errorf("%+v", result)
		}
		for _, f := range result.Figures {
			if f.Value > 0 {
				figures = append(figures, f.Name)
			}
		}
	}

	if want := []string{"boot", "write", "read", "fsync"}; !slices.Equal(figures, want) {
		t.Errorf("the report has the figures %q, want %q", figures, want)
	}
	if hardware := report.Hosts[0].Hardware; hardware == nil || hardware.Processor == "" || !strings.Contains(hardware.Hypervisor, "QEMU") {
		t.Errorf("the report's hardware is %+v", hardware)
	}
}

func TestSkippedSelfTestDoesNotPass(t *testing.T) {
	t.Parallel()
	m := Start(t, Options{Sim: true})

	out, err := m.startSelfTest().wait()

	if err == nil || !strings.Contains(out, "the host is simulated") || !strings.Contains(out, "0 checks passed, 0 failed") {
		t.Errorf("a self-test of simulated hosts: %v", err)
	}
	if jobs := m.CLI("cluster", "job", "list"); !strings.Contains(jobs, "failed") {
		t.Errorf("its job is listed as:\n%s", jobs)
	}
}
