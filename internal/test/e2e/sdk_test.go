package e2e

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestSDKs: Amazon's SDKs for Go and JavaScript launch an instance with a role, and remove it all.
//
//testrun:takes 3m
//testrun:covers controlplane/services/iam
func TestSDKs(t *testing.T) {
	testkit.Long(t, testkit.GroupClients)
	testkit.NeedProgram(t, "node", "npm")
	m, dir := Start(t, Options{Sim: true}), t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/sdk")))
	image := m.ImportTiny()
	const trust = `{"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "ec2.amazonaws.com"}}]}`
	for _, run := range []string{"go run .", "npm install --silent --ignore-scripts --no-audit && node main.mjs"} {
		cmd := exec.Command("sh", "-c", run+` "$0" "$1"`, image, trust)
		cmd.Dir, cmd.Env = dir, m.Env()
		if out, err := cmd.CombinedOutput(); err != nil || !strings.Contains(string(out), "arn:aws:iam::"+Account+":instance-profile/web\n") {
			t.Errorf("%s: %v\n%s", run, err, out)
		}
	}
}
