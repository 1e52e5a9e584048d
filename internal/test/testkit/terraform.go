package testkit

import (
	"bufio"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
)

// Terraform is a folder with a configuration, and Terraform's AWS provider running for it.
type Terraform struct {
	program string
	dir     string
	env     []string
}

// TerraformPrograms returns the paths of Terraform or OpenTofu, and of the AWS provider. It skips the test if they are missing.
func TerraformPrograms(t testing.TB) (terraform, provider string) {
	t.Helper()
	script, err := RepositoryFile("deploy/dev/install-terraform.sh")
	require.NoError(t, err)
	found, err := exec.Command(script, "-n").Output()
	if err != nil {
		Skip(t, "needs Terraform or OpenTofu, and the AWS provider: deploy/dev/install-terraform.sh")
	}
	terraform, provider, _ = strings.Cut(strings.TrimSpace(string(found)), "\n")
	return terraform, provider
}

// NewTerraform starts this machine's provider once for all commands. Otherwise each command would start it several
// times, which is most of a command's cost. Tests download nothing.
func NewTerraform(t testing.TB, dir string, env []string) *Terraform {
	t.Helper()
	terraform, program := TerraformPrograms(t)
	t.Logf("%s with %s", terraform, program)
	// The provider fails with a CA bundle when it is configured a second time. The endpoints here use plain HTTP.
	env = slices.DeleteFunc(slices.Clone(env), func(v string) bool { return strings.HasPrefix(v, "AWS_CA_BUNDLE=") })
	provider := exec.Command(program, "-debug")
	provider.Env = env
	out, err := provider.StdoutPipe()
	if err == nil {
		err = provider.Start()
	}
	require.NoError(t, err)
	attach := make(chan string, 1)
	t.Cleanup(func() {
		_ = provider.Process.Kill()
		_ = provider.Wait()
	})
	go func() {
		defer close(attach)
		for lines := bufio.NewScanner(out); lines.Scan(); {
			if line := strings.TrimSpace(lines.Text()); strings.HasPrefix(line, "TF_REATTACH_PROVIDERS=") {
				attach <- strings.ReplaceAll(line, "'", "")
			}
		}
	}()
	select {
	case how, ok := <-attach:
		if !ok {
			t.Fatal("Terraform's AWS provider ended at once")
		}
		if filepath.Base(terraform) == "tofu" { // it resolves hashicorp/aws to its own registry
			how = strings.ReplaceAll(how, "registry.terraform.io", "registry.opentofu.org")
		}
		env = append(env, how, "CHECKPOINT_DISABLE=1", "TF_CLI_CONFIG_FILE=/dev/null")
	case <-time.After(5 * time.Minute):
		t.Fatal("Terraform's AWS provider does not start")
	}
	tf := &Terraform{program: terraform, dir: dir, env: env}
	if out, err := tf.Run("init"); err != nil {
		t.Fatalf("terraform init: %v\n%s", err, out)
	}
	return tf
}

// Run runs a command of Terraform's, and returns its output.
func (tf *Terraform) Run(args ...string) (string, error) {
	if args[0] != "state" {
		args = append(slices.Clone(args), "-no-color", "-input=false")
	}
	cmd := exec.Command(tf.program, args...)
	cmd.Dir, cmd.Env = tf.dir, tf.env
	out, err := cmd.CombinedOutput()
	return string(out), err
}
