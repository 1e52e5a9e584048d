package harness

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// The machine that runs the tests may have its own Mica, with the default settings.
const defaultPrefix = "mica"

// checkIsolation refuses a command that would start a Mica with the directories of the machine's own, or real guests with
// its name prefix. A lab's commands begin with nsenter, and have their own /run and libvirt.
func checkIsolation(cmd *exec.Cmd) error {
	if len(cmd.Args) < 2 || !strings.HasPrefix(filepath.Base(cmd.Args[0]), "mica") {
		return nil
	}
	role := cmd.Args[1]
	if !slices.Contains([]string{"up", "server", "agent"}, role) {
		return nil
	}

	for _, name := range []string{"data-dir", "run-dir"} {
		if setting(cmd, name) == "" {
			return fmt.Errorf("a test must give `mica %s` its own --%s", role, name)
		}
	}

	prefix := setting(cmd, "name-prefix")
	hasGuests := role != "server" && setting(cmd, "hypervisor") != "sim"
	if hasGuests && (prefix == "" || strings.HasPrefix(prefix, defaultPrefix)) {
		return fmt.Errorf("a test must give `mica %s` a --name-prefix that does not begin with %q", role, defaultPrefix)
	}
	return nil
}

// setting returns the value that a command's flags or variables give to a setting, or "".
func setting(cmd *exec.Cmd, name string) (value string) {
	env := cmd.Env
	if env == nil {
		env = os.Environ()
	}
	variable := "MICA_" + strings.ToUpper(strings.ReplaceAll(name, "-", "_"))
	for _, entry := range env {
		if text, ok := strings.CutPrefix(entry, variable+"="); ok {
			value = text
		}
	}

	for i, arg := range cmd.Args {
		if text, ok := strings.CutPrefix(arg, "--"+name+"="); ok {
			value = text
		}
		if arg == "--"+name && i+1 < len(cmd.Args) {
			value = cmd.Args[i+1]
		}
	}
	return value
}
