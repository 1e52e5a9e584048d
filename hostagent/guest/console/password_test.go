package console

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestPassword(t *testing.T) {
	for output, want := range map[string]string{
		"2026/01/02 03:04:05Z: Password: <Password>\r\nAAAA\r\nBBBB\r\n</Password>\r\n": "AAAABBBB",
		"<Password>AAAA</Password><Password>\x1b[0mBBBB</Password>":                     "BBBB",
		"<Password>AAAA</Password><Password>BBBB":                                       "AAAA", // still being printed
		"<Password>AAAA</Password><Password>not base64!</Password>":                     "AAAA",
		"<Password>AAAA</Password><Password></Password>":                                "AAAA",
		"<Password>" + strings.Repeat("A", 8000) + "</Password>":                        "",
		"login: ": "",
	} {
		if got := Password([]byte(output)); got != want {
			t.Errorf("%.80q: got %.80q, want %q", output, got, want)
		}
	}
}

func TestAPasswordIsFoundInRotatedLogs(t *testing.T) {
	log := filepath.Join(t.TempDir(), "console.log")
	if got, err := LoggedPassword(log); got != "" || err != nil {
		t.Errorf("without a log: %q, %v", got, err)
	}
	noise := strings.Repeat("x", 2*MaxTail)
	for suffix, text := range map[string]string{".2": "<Password>AAAA</Password>", ".1": noise + "<Password>BB", ".0": "BB</Password>" + noise, "": noise} {
		require.NoError(t, os.WriteFile(log+suffix, []byte(text), 0o600))
	}
	if got, err := LoggedPassword(log); got != "BBBB" || err != nil {
		t.Errorf("got %q (%v), want the block that spans a rotation", got, err)
	}
}
