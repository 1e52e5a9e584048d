package harness

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// CLI runs mica on a server's machine, and returns its standard output.
type CLI func(args ...string) (string, error)

// FollowAdvice waits until a finding of mica doctor advises a command, such as "host uncordon". It runs the command with the
// arguments that an operator would choose, and waits until the finding is gone. about is the name of the check, or a
// resource in its detail.
// TestAdvisedCommandsAreFollowed requires a call for each such advice.
func (mica CLI) FollowAdvice(t testing.TB, about, command string, args ...string) {
	t.Helper()
	type finding struct{ Name, Status, Detail, Fix string }
	var findings []finding
	await := func(what string, ok func() bool) {
		t.Helper()
		defer func() {
			if t.Failed() {
				t.Logf("doctor's last findings: %+v", findings)
			}
		}()
		testkit.Wait(t, 5*time.Minute, what, func() bool {
			out, err := mica("doctor", "--json")
			require.NoError(t, err)
			findings = nil
			require.NoError(t, json.Unmarshal([]byte(out), &findings))
			findings = slices.DeleteFunc(findings, func(f finding) bool {
				return f.Status == "PASS" || (f.Name != about && !strings.Contains(f.Detail, about))
			})
			return ok()
		})
	}

	await("doctor to advise mica "+command, func() bool {
		return slices.ContainsFunc(findings, func(f finding) bool { return strings.Contains(f.Fix, "`mica "+command) })
	})
	t.Logf("%s: %s\n%s", findings[0].Name, findings[0].Detail, findings[0].Fix)

	_, err := mica(append(strings.Fields(command), args...)...)
	require.NoError(t, err)
	await("the finding about "+about+" to go", func() bool { return len(findings) == 0 })
}
