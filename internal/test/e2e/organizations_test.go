package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// orgClass is a class in an organization, with one student.
type orgClass struct {
	teacher, student *Mica
	image            string
}

func newOrgClass(t *testing.T, m *Mica) *orgClass {
	c := &orgClass{teacher: m.NewAccount("staff"), student: new(*m), image: m.ImportTiny()}
	m.CLI("class", "create", "cloud-101", "--teacher", "staff")
	c.call(m, "create_organization")

	roster := filepath.Join(t.TempDir(), "roster.csv")
	require.NoError(t, os.WriteFile(roster, []byte("Email\namy@mail.test\n"), 0o600))
	m.CLI("class", "import", "cloud-101", roster, "--yes")
	require.NoError(t, json.Unmarshal([]byte(m.CLI("account", "key", "cloud-101-amy", "--json")), &c.student.Keys))
	return c
}

// call runs a function of testdata/organizations.py as an account's root user, and returns its result.
func (c *orgClass) call(who *Mica, function string, args ...string) string {
	who.t.Helper()
	script, err := os.ReadFile("testdata/organizations.py")
	require.NoError(who.t, err)
	list, err := json.Marshal(append([]string{}, args...))
	require.NoError(who.t, err)
	return who.Python(fmt.Sprintf("image = %q\n%s\nprint(%s(*%s))", c.image, script, function, list))
}

// TestOrganizationLimitsAClass attaches the guide's policy, and tries each way to a large instance as a student's root user.
//
//testrun:covers controlplane/services/organizations
func TestOrganizationLimitsAClass(t *testing.T) {
	testkit.Long(t, testkit.GroupClients)
	guide, err := os.ReadFile("../../../docs/how-to/organizations.md")
	require.NoError(t, err)
	document := regexp.MustCompile(`(?s)small.json <<'EOF'\n(.*?)\nEOF`).FindSubmatch(guide)
	if document == nil {
		t.Fatal("the guide does not write small.json")
	}

	m := Start(t, Options{Sim: true, Flags: []string{"--sim-hosts", "6", "--throttle=false"}})
	c := newOrgClass(t, m)
	c.image = c.call(c.teacher, "share_image")
	c.call(m.NewAccount("outsider"), "check_image_is_hidden")
	large := c.call(c.student, "launch", "large", "t3.large")
	c.call(c.student, "create_idle_launchers")

	policy := c.call(c.teacher, "attach", "small-instances", string(document[1]))
	small := c.call(c.student, "launch", "small", "t3.nano")
	c.call(c.student, "check_policy_is_fixed", policy)
	c.call(c.student, "check_launches")
	c.call(c.student, "check_idle_launchers")

	const reason = "service control policy"
	c.student.checkCommand(false, []string{"clone", "large", "large-2"}, reason)
	c.student.checkCommand(false, []string{"resize", "small", "--type", "t3.large", "--yes"}, reason)
	c.student.checkCommand(true, []string{"clone", "small", "small-2"})
	c.student.checkCommand(true, []string{"resize", "small", "--type", "t3.micro", "--yes"})
	m.checkCommand(true, []string{"explain", "access", c.student.Keys.Access, "ec2:StartInstances", large},
		"small-instances", policy, "cloud-101")
	c.call(c.student, "check_stopped_instances", small, large)

	c.call(c.teacher, "detach", policy)
	c.call(c.student, "launch", "large-3", "t3.large")
}

// TestOrganizationDeniesObjects covers S3's object calls, including those with URLs that were signed before the policy.
//
//testrun:covers controlplane/services/organizations
func TestOrganizationDeniesObjects(t *testing.T) {
	testkit.Long(t, testkit.GroupClients)
	c := newOrgClass(t, Start(t, Options{Sim: true}))
	c.call(c.teacher, "share_bucket")
	urls := c.call(c.student, "create_bucket")
	c.call(c.student, "check_objects", urls, "allowed")

	policy := c.call(c.teacher, "deny", "s3:GetObject", "s3:PutObject", "s3:DeleteObject")
	c.call(c.student, "check_objects", urls, "denied")

	c.call(c.teacher, "detach", policy)
	c.call(c.student, "check_objects", urls, "allowed")
}

// TestOrganizationExemptsTheOperator stops and restores an instance of an account that may do nothing.
//
//testrun:covers controlplane/services/organizations
func TestOrganizationExemptsTheOperator(t *testing.T) {
	testkit.Long(t, testkit.GroupBackup)
	m := real(t) // simulated hosts cannot store backups
	c := newOrgClass(t, m)
	id := c.call(c.student, "launch", "web", "t3.nano")
	policy := c.call(c.teacher, "deny", "*")
	c.student.Python(`fails("UnauthorizedOperation", ec2.stop_instances, InstanceIds=["` + id + `"])`)

	m.CLI("class", "stop", "cloud-101")
	testkit.Wait(t, patience, "the instance to stop", func() bool {
		heading, _, _ := strings.Cut(m.CLI("explain", "instance", id), "\n")
		return strings.Contains(heading, ": stopped")
	})

	m.CLI("backup", "on", filepath.Join(m.Dir, "backups"))
	m.CLI("backup", "now")
	m.CLI("backup", "restore-instance", id, "--in-place")
	m.CLI("backup", "restore-instance", id)

	c.call(c.teacher, "detach", policy)
	c.call(c.student, "check_restored", id)
}
