package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// A real shortage would harm the other tests, so Mica runs in a mount namespace with an edited /proc/meminfo.
func TestAHostUnderMemoryPressure(t *testing.T) {
	testkit.Long(t, testkit.GroupHardware)
	m := real(t)
	ami := m.ImportTiny()
	m.Stop()

	actual, err := os.ReadFile("/proc/meminfo")
	require.NoError(t, err)
	meminfo, bin := filepath.Join(m.Dir, "meminfo"), m.Bin
	require.NoError(t, os.WriteFile(meminfo, regexp.MustCompile(`MemAvailable:.*`).ReplaceAll(actual, []byte("MemAvailable: 51200 kB")), 0o644))
	m.Bin = filepath.Join(m.Dir, "mica-with-little-memory")
	script := fmt.Sprintf(`exec unshare --mount sh -c 'mount --bind "$0" /proc/meminfo && exec "$@"' %q %q "$@"`, meminfo, bin)
	require.NoError(t, os.WriteFile(m.Bin, []byte("#!/bin/sh\n"+script), 0o755))
	m.Up()
	m.Bin = bin

	testkit.Wait(t, patience, "the pressure to be reported", func() bool { return strings.Contains(m.CLI("host", "list"), "low memory") })
	if out, _ := m.asUser("doctor"); !strings.Contains(out, "available memory fell to 50 of") {
		t.Errorf("doctor does not name the cause:\n%s", out)
	}
	if _, err := m.Call("RunInstances", "ImageId", ami, "MinCount", "1", "MaxCount", "1"); harness.Code(err) != "InsufficientInstanceCapacity" {
		t.Errorf("a launch under pressure: %v", err)
	}

	// A reservation asks the scheduler as a launch does, but starts no guest in that namespace.
	require.NoError(t, os.WriteFile(meminfo, actual, 0o644))
	testkit.Wait(t, patience, "the host to take guests again", func() bool {
		_, err := m.Call("CreateCapacityReservation",
			"InstanceType", "t3.nano", "InstancePlatform", "Linux/UNIX", "AvailabilityZone", Region+"a", "InstanceCount", "1")
		return err == nil
	})
}
