package e2e

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// guideSection returns the text under a heading of a page in docs/how-to, or "".
func guideSection(t testing.TB, page, heading string) string {
	t.Helper()
	guide, err := os.ReadFile("../../../docs/how-to/" + page)
	require.NoError(t, err)

	_, rest, _ := strings.Cut(string(guide), "\n## "+heading+"\n")
	section, _, _ := strings.Cut(rest, "\n## ")
	return section
}

// followGuide runs the first example of a section of a guide, and returns its output.
func (m *Mica) followGuide(page, heading string, variables ...string) []byte {
	m.t.Helper()
	example := regexp.MustCompile("(?s)```sh.*?\n(.*?)```").FindStringSubmatch(guideSection(m.t, page, heading))
	if example == nil {
		m.t.Fatalf("%s has no example under %q", page, heading)
	}

	cmd := exec.CommandContext(m.t.Context(), "bash", "-euc", `aws() { /usr/bin/aws --endpoint-url "$MICA_ENDPOINT" "$@"; }; `+example[1])
	cmd.Env = append(m.Env(), variables...)
	out, err := cmd.CombinedOutput()
	if err != nil {
		m.t.Fatalf("%s: %v\n%s", heading, err, out)
	}
	return out
}
