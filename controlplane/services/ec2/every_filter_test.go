package ec2_test

import (
	"encoding/json"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services/ec2/vpc"
	"github.com/micacloud/mica/internal/test/require"
)

// TestEveryFilterWithBoto3 tries every filter of the networking Describe actions, with a value that matches one
// resource and a value that matches none. It fails if the script has no value for a filter.
func TestEveryFilterWithBoto3(t *testing.T) {
	names, err := json.Marshal(vpc.FilterNames())
	require.NoError(t, err)
	c, address := serveCloud(t)
	cmd := exec.Command(python(t), filepath.Join("testdata", "every_filter.py"), address, c.image, string(names))
	cmd.Env = append(clientEnv(t), "AWS_MAX_ATTEMPTS=1")
	out, err := cmd.CombinedOutput()
	if err != nil || !strings.HasSuffix(strings.TrimSpace(string(out)), "fine") {
		t.Fatalf("%v\n%s", err, out)
	}
	t.Logf("%s", out)
}
