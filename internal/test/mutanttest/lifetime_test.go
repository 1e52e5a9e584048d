package mutanttest

import (
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

var lifetimeMutants = []mutant{
	{"only the host knows that a launch's root volume was written", "controlplane/compute/dispatch/assign.go",
		"Exists: copies.Written(a.r, v)", `Exists: (copies.Written(a.r, v) && false) || (v.Attachment != "" && v.Made)`},
	{"backups are found by volume ID", "controlplane/compute/copies/moments.go",
		"(s.Volume == v.ID || s.ID == v.SnapshotID || s.Account == v.Account)", "s.Volume == v.ID"},
	{"a restored volume gets no TPM state", "imagestore/restore.go",
		"if b, ok := files[name]; ok {", "if b, ok := files[name]; ok && name != FileTPM {"},
	{"a rollback does not read its snapshot first", "controlplane/services/jobs/rollback.go",
		"var waiting error\n\tfor _, w := range p.Swaps {", "var waiting error\n\tfor _, w := range p.Swaps[:0] {"},
	{"the restore of a server returns surviving hosts to the backup", "controlplane/backup/restore_plan.go",
		"	found, states, err := s.States(ctx)\n", "	s.KeepHosts = false\n	found, states, err := s.States(ctx)\n"},
	{"a host that joins a restored cloud late keeps its old files", "hostagent/agent/inventory.go",
		"for _, id := range volumes {", "for _, id := range volumes[:0] {"},
	{"the TPM leaves with a detached root volume", "controlplane/compute/lifecycle/inheritance.go",
		"h.TPM = state", "h.TPM = nil"},
	{"a volume that is replaced by hand loses its backups", "controlplane/compute/lifecycle/inheritance.go",
		"isNew := v.Detached.IsZero() && v.Filled.IsZero()", "isNew := false"},
}

//testrun:covers internal/test/lifetime internal/test/simqemu
func TestMutantsOfStoredData(t *testing.T) {
	testkit.Long(t, testkit.GroupMutants)
	testkit.NeedRoot(t)
	buildMutants(t, "internal/test/lifetime").mustFind(t, lifetimeMutants, "TestScripts")
}
