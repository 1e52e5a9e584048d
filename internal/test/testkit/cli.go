package testkit

import (
	_ "embed"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"
)

//go:embed cli.py
var cliDriver string

// CLIScript runs a file of AWS CLI commands and their expected responses, in the format that cli.py describes. Values
// are NAME=VALUE. The returned function fails the test for an action that no command has called successfully.
func CLIScript(t testing.TB, env []string, endpoint, script string, values ...string) (wantCalled func(service, action string)) {
	t.Helper()
	cmd := exec.Command(pythonWithCLI(t), append([]string{"-c", preloadCLI + cliDriver, endpoint, script}, values...)...)
	cmd.Env = append(env, "AWS_MAX_ATTEMPTS=1", "AWS_PAGER=")
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	called := strings.Fields(string(out))
	return func(service, action string) {
		t.Helper()
		if name := service + ":" + action; slices.Contains(called, "-"+name) {
			t.Logf("this AWS CLI is too old for %s", name)
		} else if !slices.Contains(called, name) {
			t.Errorf("%s does not call %s", script, name)
		}
	}
}

// pythonWithCLI returns an interpreter that has the AWS CLI as a module.
func pythonWithCLI(t testing.TB) string {
	t.Helper()
	NeedProgram(t, "aws")
	python := findPythonWithCLI()
	if python == "" {
		Skip(t, "needs python3 with the AWS CLI's module awscli")
	}
	return python
}

var findPythonWithCLI = sync.OnceValue(func() string {
	for _, name := range []string{"python3", "/usr/bin/python3"} {
		if exec.Command(name, "-c", "import awscli, jmespath").Run() == nil {
			return name
		}
	}
	return ""
})
