package testkit

import (
	"os"
	"testing"
)

// A Group is a set of long tests that `make test` leaves out and `make test-long GROUP=name` runs.
type Group string

// The groups; internal/test/testrun describes them. It finds a group's tests by looking for these names in the test
// functions, so a test must name its group in its own body, not in a helper.
const (
	GroupBackup    Group = "backup"
	GroupClients   Group = "clients"
	GroupConsole   Group = "console"
	GroupDebian    Group = "debian"
	GroupEFS       Group = "efs"
	GroupGuests    Group = "guests"
	GroupHardware  Group = "hardware"
	GroupHost      Group = "host"
	GroupImport    Group = "import"
	GroupLab       Group = "lab"
	GroupMigration Group = "migration"
	GroupMutants   Group = "mutants"
	GroupNetwork   Group = "network"
	GroupPacker    Group = "packer"
	GroupScaling   Group = "scaling"
	GroupSites     Group = "sites"
	GroupStacks    Group = "stacks"
	GroupStorage   Group = "storage"
	GroupThorough  Group = "thorough"
	GroupUpgrade   Group = "upgrade"
	GroupVersions  Group = "versions"
	GroupWindows   Group = "windows"
)

// InGroup reports whether this run includes the group. A test that runs in both `make test` and a group can use it to
// choose the size of its input.
func InGroup(g Group) bool {
	running := os.Getenv("MICA_TEST_GROUP")
	return running == string(g) || running == "all"
}

// Long skips a test or subtest unless its group is being run.
func Long(t testing.TB, g Group) {
	t.Helper()
	if !InGroup(g) {
		t.Attr(AttrGroup, string(g))
		t.Skipf("run by make test-long GROUP=%s", g)
	}
}
