package mutanttest

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

// A suite is a package's test binary, compiled with all mutants.
type suite struct{ binary, dir string }

// command runs the tests that match a pattern with one mutant, or with none if selected is empty.
func (s suite) command(selected, pattern string) *exec.Cmd {
	cmd := exec.Command(s.binary, "-test.v", "-test.failfast", "-test.run", pattern, "-test.timeout", "10m")
	cmd.Dir, cmd.Env = s.dir, append(os.Environ(), "MICA_MUTANT="+selected, "MICA_TEST_GROUP=")
	return cmd
}

// failedTest matches a test's failure with the line before it.
var failedTest = regexp.MustCompile(`.*\n--- FAIL: .*`)

// mustFind checks that the named tests pass as they are, and that one of them fails with each mutant.
func (s suite) mustFind(t *testing.T, mutants []mutant, tests ...string) {
	pattern := "^(" + strings.Join(tests, "|") + ")$"
	if out, err := s.command("", pattern).CombinedOutput(); err != nil {
		t.Fatalf("the tests fail without a mistake, so a failure would prove nothing: %v\n%s", err, out)
	}

	for _, m := range mutants {
		t.Run(m.name, func(t *testing.T) {
			out, err := s.command(m.name, pattern).CombinedOutput()
			found := failedTest.Find(out)
			if found == nil {
				t.Fatalf("no test found the mistake; the run ended with the error %v\n%s", err, out)
			}
			t.Logf("found: %.400s", found)
		})
	}
}
