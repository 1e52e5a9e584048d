package profile

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/internal/test/require"
)

// TestWriteProfile leaves other profiles alone, and replaces its own.
func TestWriteProfile(t *testing.T) {
	dir := t.TempDir()
	old := "[default]\nregion = us-west-2\n\n[profile mica]\nregion = old\n\n[profile z]\nregion = z\n"
	require.NoError(t, os.WriteFile(filepath.Join(dir, "config"), []byte(old), 0o600))
	a := operator.Access{Region: "eu-central-1", Endpoint: "https://localhost:8443", CABundle: "/ca.pem",
		AccessKey: "AKIA", SecretKey: "s"}
	for range 2 {
		require.NoError(t, writeProfile(dir, "mica", a))
	}
	got, _ := os.ReadFile(filepath.Join(dir, "config"))
	for _, want := range []string{
		"[default]\nregion = us-west-2\n", "[profile z]\nregion = z\n",
		"[profile mica]\nregion = eu-central-1\nendpoint_url = https://localhost:8443\n",
	} {
		if !strings.Contains(string(got), want) {
			t.Errorf("no %q in\n%s", want, got)
		}
	}
	if strings.Count(string(got), "[profile mica]") != 1 || strings.Contains(string(got), "old") {
		t.Errorf("config:\n%s", got)
	}
	if st, _ := os.Stat(filepath.Join(dir, "credentials")); st == nil || st.Mode().Perm() != 0o600 {
		t.Errorf("credentials: %v", st)
	}
	for file, warns := range map[string]bool{"": false, dir + "/./config": false, dir + "/credentials": true, dir + "/missing": true} {
		t.Setenv("AWS_CONFIG_FILE", file)
		if got := otherFile("AWS_CONFIG_FILE", dir, "config"); (got != "") != warns {
			t.Errorf("with AWS_CONFIG_FILE=%s: %q", file, got)
		}
	}
	for bundle, warns := range map[string]bool{
		"": false, "/ca.pem": false, "/etc/ssl/certs/ca-certificates.crt": true,
	} {
		t.Setenv("AWS_CA_BUNDLE", bundle)
		if got := otherBundle(a); strings.Contains(got, "unset it") != warns {
			t.Errorf("with AWS_CA_BUNDLE=%s: %q", bundle, got)
		}
	}
}
