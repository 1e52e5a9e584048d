package harness

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func TestStartRefusesTheMachinesOwnMica(t *testing.T) {
	const dirs = " --data-dir d --run-dir=r"
	for args, refusal := range map[string]string{
		"up --hypervisor sim --run-dir r":                 "--data-dir",
		"server --data-dir d":                             "--run-dir",
		"up" + dirs:                                       "--name-prefix",
		"agent --name-prefix mica2" + dirs:                "--name-prefix",
		"up --name-prefix mte1 --name-prefix=mica" + dirs: "--name-prefix",

		// These pass the check, and fail only because the program does not exist.
		"up --name-prefix mte1" + dirs: "no such file",
		"up --hypervisor sim" + dirs:   "no such file",
		"server" + dirs:                "no such file",
	} {
		dir := t.TempDir()
		cmd := exec.Command(filepath.Join(dir, "mica"), strings.Fields(args)...)
		cmd.Env = []string{}

		_, err := Start(cmd, filepath.Join(dir, "log"))

		if err == nil || !strings.Contains(err.Error(), refusal) {
			t.Errorf("mica %s: %v; want an error with %q", args, err, refusal)
		}
	}
}
