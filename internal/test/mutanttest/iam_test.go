package mutanttest

import (
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

var iamMutants = []mutant{
	{"an explicit deny is ignored", "controlplane/services/iam/policy/decide.go",
		"if f.deny != nil {", "if false {"},
	{"a permissions boundary limits nothing", "controlplane/services/iam/policy/decide.go",
		"if boundary.allow == nil {", "if false {"},
	{"a session policy limits nothing", "controlplane/services/iam/policy/decide.go",
		"if session.allow == nil {", "if false {"},
	{"conditions always hold", "controlplane/services/iam/policy/decide.go",
		"if !s.conditions[i].holds(e.Context) {", "if i < 0 {"},
	{"a key policy need not allow", "controlplane/services/iam/policy/decide.go",
		" || (p.Required && resource.allow == nil)", ""},
	{"only the first resource of a call counts", "controlplane/services/iam/access.go",
		"d.Effect > worst.Effect || ", ""},
	{"a deactivated access key still works", "controlplane/services/iam/access.go",
		"!k.Good(c.Now()) || ", ""},
	{"a session passes to a new user of the same name", "controlplane/services/iam/access.go",
		"out.Created.After(s.Issued)", "false"},
	{"an MFA code works twice", "controlplane/services/iam/internal/proof/totp.go",
		"step > d.Step && isCode(d.Seed, step, code)", "isCode(d.Seed, step, code)"},
}

// The service's tests must find these, and not only the evaluator's own, so the policies also have to reach the evaluator.
//
//testrun:covers controlplane/services/iam
func TestMutantsOfIAM(t *testing.T) {
	testkit.Long(t, testkit.GroupMutants)
	buildMutants(t, "controlplane/services/iam").mustFind(t, iamMutants, "Test.*")
}
