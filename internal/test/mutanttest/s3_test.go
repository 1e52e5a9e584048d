package mutanttest

import (
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

var s3Mutants = []mutant{
	{"a copy needs no permission on its source", "controlplane/objects/gateway/access.go",
		"err = x.env.Require(x.Call, read)", "_ = read"},
	{"an old version needs only the permission for the current one", "controlplane/objects/gateway/access.go",
		"name = op.ofVersion", ""},
	{"tags in an upload need no permission", "controlplane/objects/gateway/access.go",
		`"Tagging": len(x.tags) > 0, `, ""},
	{"the signed digest of an upload is not checked", "controlplane/objects/engine/payload.go",
		"p.sha256 != nil &&", "false &&"},
	{"a precondition is not checked in the transaction", "controlplane/objects/engine/write.go",
		"err := c.mayPublish(tx); err != nil", "err := c.mayPublish(tx); err == io.EOF"},
	{"a versioned bucket overwrites its objects", "controlplane/objects/engine/write.go",
		"content, c.Versioning == model.VersioningEnabled)", "content, false)"},
}

//testrun:covers controlplane/objects controlplane/services/s3
func TestMutantsOfS3(t *testing.T) {
	testkit.Long(t, testkit.GroupMutants)
	buildMutants(t, "controlplane/objects/gateway").mustFind(t, s3Mutants,
		"TestEveryOperationNeedsItsPermission", "TestPoliciesSeePrefixesVersionsAndTags", "TestDamagedUploadsAreNotStored",
		"TestOneConditionalWriteWins", "TestVersions")
}
