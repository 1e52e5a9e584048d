package systemd_test

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/child/systemd"
	"github.com/micacloud/mica/internal/child/systemd/systemdtest"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestUnitsStartInEveryStateExceptShutdown(t *testing.T) {
	for state, want := range map[string]error{"starting": nil, "running": nil, "degraded": nil, "stopping": systemd.ErrShuttingDown} {
		host, _ := systemdtest.New(t, state, "")
		if _, err := host.Command(t.Context(), systemd.Unit{}, "true"); !errors.Is(err, want) {
			t.Errorf("%s: got %v, want %v", state, err, want)
		}
	}
}

// systemd itself checks the order, with libvirt's installed units and Mica's packaged unit. It breaks an ordering cycle by
// dropping a job, so the unit must not be in one. The opposite order makes a cycle exactly if the wanted order is in force.
func TestUnitsStopAfterTheGuestsAndMica(t *testing.T) {
	testkit.NeedProgram(t, "systemd-analyze", "libvirtd")
	host, _ := systemdtest.New(t, "running", "")
	command, err := host.Command(t.Context(), systemd.Unit{}, "/bin/true")
	require.NoError(t, err)
	mica, err := os.ReadFile("../../../deploy/packaging/systemd/mica.service")
	require.NoError(t, err)
	settings := "[Unit]\nWants=mica.service libvirt-guests.service libvirtd.service network.target remote-fs.target\n"
	for _, arg := range command {
		if property, ok := strings.CutPrefix(arg, "--property="); ok {
			settings += property + "\n"
		}
	}
	for _, opposite := range []string{"", "After=libvirt-guests.service", "After=libvirtd.service", "After=mica.service"} {
		dir := t.TempDir()
		unit := filepath.Join(dir, "transient.service")
		err := errors.Join(
			os.WriteFile(filepath.Join(dir, "mica.service"), []byte(strings.ReplaceAll(string(mica), "/usr/bin/mica", "/bin/true")), 0o644),
			os.WriteFile(unit, []byte(settings+opposite+"\n[Service]\nExecStart=/bin/true\n"), 0o644))
		require.NoError(t, err)
		out, _ := exec.Command("systemd-analyze", "verify", "--man=no", unit).CombinedOutput()
		if cycle := strings.Contains(string(out), "ordering cycle"); cycle != (opposite != "") {
			t.Errorf("with %q: cycle is %v:\n%s", opposite, cycle, out)
		}
	}
}

// testdata/show.txt is the output of this command on Debian 13, with a load balancer and a loading volume:
//
//	systemctl show --property=Id,Description,Before 'run-*.service' 'run-*.scope' ssh.service
func TestRunningUnitsOfAnOlderReleaseAreOrdered(t *testing.T) {
	show, err := os.ReadFile("testdata/show.txt")
	require.NoError(t, err)
	host, calls := systemdtest.New(t, "running", string(show))
	if units, err := host.OrderRunning(t.Context()); err != nil || len(units) > 0 || strings.Contains(calls(), "daemon-reload") {
		t.Errorf("units that have the order: changed %v, error %v, calls:\n%s", units, err, calls())
	}

	// An older release's units have only the default order.
	host, calls = systemdtest.New(t, "running", regexp.MustCompile(`Before=.*`).ReplaceAllString(string(show), "Before=shutdown.target"))
	units, err := host.OrderRunning(t.Context())
	if want := regexp.MustCompile(`run-\S+`).FindAllString(string(show), -1); err != nil || !slices.Equal(units, want) {
		t.Fatalf("changed %v, want %v; error %v", units, want, err)
	}
	for _, unit := range units {
		dropIn, err := os.ReadFile(filepath.Join(host.Root, "run/systemd/system", unit+".d", "mica-order.conf"))
		if !regexp.MustCompile(`^\[Unit]\nBefore=libvirt-guests.service .*mica.service\n`).Match(dropIn) {
			t.Errorf("%s: %v:\n%s", unit, err, dropIn)
		}
	}
	if !strings.HasSuffix(calls(), "systemctl daemon-reload\n") {
		t.Errorf("systemd was not told:\n%s", calls())
	}
}
