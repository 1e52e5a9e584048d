package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/crypto/vpnca"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestTerraformConfigurations applies each configuration in testdata/configurations, expects an empty plan, and destroys it.
// A configuration checks its results with postconditions. It gets the variable image, and the files web.pem and ca.pem with a
// certificate and its key. Each line of its optional file operator.txt is a mica command that runs first, with DISK standing for
// the path of a disk image. Likewise, aws.txt has commands of the AWS CLI, and flags.txt has flags for `mica up`.
//
//testrun:takes 5m
func TestTerraformConfigurations(t *testing.T) {
	testkit.Long(t, testkit.GroupClients)
	testkit.NotShort(t)
	entries, err := os.ReadDir("testdata/configurations")
	if err != nil || len(entries) == 0 {
		t.Fatalf("found no configurations: %v", err)
	}
	for _, entry := range entries {
		t.Run(entry.Name(), func(t *testing.T) {
			t.Parallel() // the provider mostly waits
			flags, _ := os.ReadFile(filepath.Join("testdata/configurations", entry.Name(), "flags.txt"))
			m := Start(t, Options{Sim: true, Flags: append(strings.Fields(string(flags)), "--sim-hosts", "6", "--throttle=false")})
			dir := t.TempDir()
			require.NoError(t, os.CopyFS(dir, os.DirFS(filepath.Join("testdata/configurations", entry.Name()))))
			require.NoError(t, os.WriteFile(filepath.Join(dir, "web.pem"), testkit.Certificate(t, "web.test"), 0o600))
			ca, err := vpnca.New("ca.test")
			if err == nil {
				err = os.WriteFile(filepath.Join(dir, "ca.pem"), []byte(ca.Text()), 0o600)
			}
			require.NoError(t, err)
			ami := m.ImportTiny()
			commands, _ := os.ReadFile(filepath.Join(dir, "operator.txt"))
			for line := range strings.Lines(string(commands)) {
				m.CLI(strings.Fields(strings.ReplaceAll(line, "DISK", guestimg.Tiny(t)))...)
			}
			commands, _ = os.ReadFile(filepath.Join(dir, "aws.txt"))
			for line := range strings.Lines(string(commands)) {
				m.MustAWS(nil, strings.Fields(line)...)
			}
			none := filepath.Join(dir, "none")
			tf := testkit.NewTerraform(t, dir, append(os.Environ(), "AWS_ACCESS_KEY_ID="+AccessKey, "AWS_SECRET_ACCESS_KEY="+SecretKey,
				"AWS_REGION="+Region, "AWS_ENDPOINT_URL=http://"+m.HTTP, "AWS_EC2_METADATA_DISABLED=true", "AWS_CONFIG_FILE="+none,
				"AWS_SHARED_CREDENTIALS_FILE="+none, "TF_VAR_image="+ami))
			for _, args := range [][]string{{"apply", "-auto-approve"}, {"plan", "-detailed-exitcode"}, {"destroy", "-auto-approve"}} {
				if out, err := tf.Run(args...); err != nil {
					t.Fatalf("terraform %s: %v\n%s", args[0], err, out[max(0, len(out)-6000):])
				}
			}
		})
	}
}
