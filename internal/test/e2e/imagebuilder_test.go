package e2e

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestImageBuilder runs two pipelines at once, with the guide's roles. One image passes its tests and is shared. The other
// image fails, and must leave nothing behind.
//
//testrun:takes 12m
//testrun:covers controlplane/services/imagebuilder
func TestImageBuilder(t *testing.T) {
	testkit.Long(t, testkit.GroupDebian)
	m := withSavedDebian(t)
	reader := m.NewAccount("reader")
	m.followGuide("image-builder.md", "Create a role for the instances")
	m.followGuide("image-builder.md", "Permissions")

	script, err := os.ReadFile("testdata/imagebuilder.py")
	require.NoError(t, err)
	run := func(format string, args ...any) string {
		return m.Python(string(script) + fmt.Sprintf(format, args...))
	}
	defer func() {
		if t.Failed() {
			t.Log(run("print_commands()"))
		}
	}()

	// The wait uses EC2's API, because starting Python for each poll would slow the guests down.
	run("start_builds(%q, %q, %q, %q)", m.ami, savedType, reader.Keys.Account, securityRepository)
	testkit.Wait(t, 5*patience, "both builds to end", func() bool {
		instances := m.must("DescribeInstances")
		return strings.Count(instances, "<instanceState>") == strings.Count(instances, "<name>terminated<") &&
			run(`print(all(image(name)["state"]["status"] in ("AVAILABLE", "FAILED") for name in ("good", "broken")))`) == "True"
	})

	ami := run("check_results(%q)", m.ami)
	shared := reader.Python(`print(*(i["ImageId"] for i in ec2.describe_images()["Images"] if not i["Public"]))`)
	if shared != ami {
		t.Errorf("the other account sees the images %q, want only %s", shared, ami)
	}
}
