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
		"x.op.creates && len(x.tags) > 0", "false"},
	{"the signed digest of an upload is not checked", "controlplane/objects/engine/body.go",
		`digest != "" && !utils.IsSpecialPayload(digest)`, "false"},
	{"a precondition is not checked under the lock", "controlplane/objects/engine/publish.go",
		"err := holds(old); err != nil", "err := holds(old); false"},
	{"a versioned bucket overwrites its objects", "controlplane/objects/engine/publish.go",
		"r == nil && t.Versioning == model.VersioningEnabled", "false"},
}

func TestMutantsOfS3(t *testing.T) {
	testkit.Long(t, testkit.GroupMutants)
	buildMutants(t, "controlplane/objects/gateway").mustFind(t, s3Mutants,
		"TestEveryOperationNeedsItsPermission", "TestPoliciesSeePrefixesVersionsAndTags", "TestDamagedUploadsAreNotStored",
		"TestOneConditionalWriteWins", "TestVersions")
}
