package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestAnsible creates a VPC with its related resources, a key pair, and an instance with a role. A second run of the
// play changes nothing.
func TestAnsible(t *testing.T) {
	testkit.Long(t, testkit.GroupClients)
	testkit.NotShort(t)
	testkit.NeedProgram(t, "ansible-playbook")
	m := Start(t, Options{Sim: true})
	ami, home := m.ImportTiny(), t.TempDir()
	key := filepath.Join(home, "key.pub")
	require.NoError(t, os.WriteFile(key, []byte("ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ3o5c9QdVY0rVqGQ0yk1sW6a0h0o0cP1kXhXl4m7Z2b me@here"), 0o600))
	for _, want := range []string{"ok=8 +changed=8 .*failed=0", "ok=8 +changed=0 .*failed=0"} {
		cmd := exec.Command("ansible-playbook", "-i", "localhost,", "testdata/ansible/play.yml", "-e", "endpoint=http://"+m.HTTP, "-e", "image="+ami, "-e", "key_file="+key)
		cmd.Env = append(os.Environ(), "HOME="+home, "AWS_ACCESS_KEY_ID="+AccessKey, "AWS_SECRET_ACCESS_KEY="+SecretKey, "AWS_CONFIG_FILE="+filepath.Join(home, "none"),
			"ANSIBLE_PYTHON_INTERPRETER=/usr/bin/python3", "ANSIBLE_LOCALHOST_WARNING=false", "ANSIBLE_PIPELINING=true", "ANSIBLE_NOCOLOR=true")
		out, err := cmd.CombinedOutput()
		if err != nil || !regexp.MustCompile(want).Match(out) {
			t.Fatalf("want %s: %v\n%s", want, err, out)
		}
	}
	if got := m.query("Reservations[].Instances[].IamInstanceProfile.Arn", "ec2", "describe-instances"); !strings.HasSuffix(strings.TrimSpace(got), ":instance-profile/play") {
		t.Errorf("the instances have the profiles %q", got)
	}
}
