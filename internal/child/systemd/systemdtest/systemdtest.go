// Package systemdtest makes a test's process look like a part of mica.service, on a machine with or without systemd.
package systemdtest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/child/systemd"
	"github.com/micacloud/mica/internal/test/require"
)

// program replaces systemctl and systemd-run. It logs its command line, and answers from files in its directory.
const program = `#!/bin/sh
dir=${0%/*}
echo "${0##*/} $*" >> "$dir/calls"
case $1 in
is-system-running) cat "$dir/state"; [ "$(cat "$dir/state")" = running ] ;;
show) cat "$dir/show" ;;
esac
`

// New returns a host whose systemd is in a state such as "running" or "stopping", and prints show for systemctl show.
// calls returns the command lines of systemctl and systemd-run so far. New changes the environment until the test ends.
func New(t testing.TB, state, show string) (host systemd.Host, calls func() string) {
	t.Helper()
	root := t.TempDir()
	for name, text := range map[string]string{
		"bin/systemctl": program, "bin/systemd-run": program, "bin/state": state + "\n", "bin/show": show, "bin/calls": "",
		"run/systemd/system/.keep": "",
		"proc/self/cgroup":         "0::/system.slice/mica.service\n", // as on Debian 13
	} {
		path := filepath.Join(root, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
		require.NoError(t, os.WriteFile(path, []byte(text), 0o755))
	}
	t.Setenv("PATH", filepath.Join(root, "bin")+":"+os.Getenv("PATH"))
	t.Setenv("INVOCATION_ID", strings.Repeat("0", 32))
	return systemd.Host{Root: root}, func() string {
		text, _ := os.ReadFile(filepath.Join(root, "bin/calls"))
		return string(text)
	}
}
