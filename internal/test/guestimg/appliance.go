package guestimg

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// ApplianceEnv returns the environment with which libguestfs can build its appliance, also on a machine without a kernel.
func ApplianceEnv(t testing.TB) map[string]string {
	t.Helper()
	testkit.NeedProgram(t, "guestfish")
	env := map[string]string{}
	if Accel(t) == "tcg" { // these settings make an emulated appliance faster; see build-debian-no-aslr.sh
		env["LIBGUESTFS_BACKEND_SETTINGS"] = "force_tcg"
		// FSRM must go together with ERMS. With only FSRM, the memmove of Linux 6.1 runs past its buffer.
		env["LIBGUESTFS_APPEND"] = "norandmaps mitigations=off init_on_alloc=0 no5lvl clearcpuid=erms,fsrm"
	}
	if kernels, _ := filepath.Glob("/boot/vmlinuz-*"); len(kernels) > 0 {
		return env
	}

	file, err := testkit.RepositoryFile("deploy/guests/cached-kernel.sh")
	require.NoError(t, err)
	script := exec.Command(file)
	script.Stderr = t.Output()
	out, err := script.Output()
	require.NoError(t, err)
	require.NoError(t, os.MkdirAll("/lib/modules", 0o755)) // supermin requires it, even if it is empty

	for name, pattern := range map[string]string{"SUPERMIN_KERNEL": "/boot/vmlinuz-*", "SUPERMIN_MODULES": "/lib/modules/*"} {
		found, _ := filepath.Glob(strings.TrimSpace(string(out)) + pattern)
		env[name] = strings.Join(found, "")
	}
	return env
}
