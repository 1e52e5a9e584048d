package mutanttest

import (
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

var backupMutants = []mutant{
	{"the last copy of a volume expires", "controlplane/backup/expire.go",
		"covered[v.ID], keep = true, true", "covered[v.ID] = true"},
	{"the last copy of a bucket expires", "controlplane/backup/expire.go",
		"covered[id], keep = true, true", "covered[id] = true"},
	{"incomplete backups displace the complete ones", "controlplane/backup/expire.go",
		"keep = keep || complete <= p.Keep", ""},
	{"an image that only a backup holds is deleted", "controlplane/backup/expire.go",
		"range b.Images {", "range b.Images[:0] {"},
	{"a damaged snapshot stays usable", "controlplane/backup/verify.go",
		"x.Damage = damage", ""},
	{"a bucket is verified without reading it", "controlplane/backup/archive/check.go",
		"exists[name] && (shared || c.Quick)", "exists[name] && (shared || true)"},
}

//testrun:covers imagestore/repository controlplane/backup
func TestMutantsOfBackups(t *testing.T) {
	testkit.Long(t, testkit.GroupMutants)
	buildMutants(t, "controlplane/backup").mustFind(t, backupMutants,
		"Test.*Expir.*", "Test.*Damage.*")
}
