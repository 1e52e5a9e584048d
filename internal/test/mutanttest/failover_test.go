package mutanttest

import (
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

var failoverMutants = []mutant{
	{"backups on a host's own disk survive that host", "controlplane/compute/copies/places.go",
		`(p.Machine != "" && p.Machine == without) ||`, ""},
	{"a migration to the peer deletes the old disks", "controlplane/compute/lifecycle/migrate.go",
		"old.Host, b.Host, ReplicatedVolumes(tx, i.ID))", "old.Host, b.Host, nil)"},
	{"a stopped instance's move to the peer deletes the old disks", "controlplane/compute/lifecycle/replica_held.go",
		"v.From, v.Host, []*model.Volume{v})", "v.From, v.Host, nil)"},
	{"a snapshot keeps waiting for the host from which its volume has failed over", "controlplane/compute/lifecycle/failover_instance.go",
		"s.Host != v.Host || s.Copied", "true"},
	{"an interrupted first replica starts from zero", "controlplane/compute/lifecycle/replica_transfer.go",
		"if !r[0].Transfer.Resumable {", "if true {"},
	{"a recovered cluster takes a kept disk for an obsolete file", "controlplane/compute/dispatch/inventory_kept.go",
		"listed[kept.Renames] && !hasReturned", "false"},
	{"the status leaves out the guests that other hosts turn off", "controlplane/adminapi/outlook_promises.go",
		`o.promise(lifecycle.FencedWithoutLeader(v, o.Host), FateTurnedOff, "")`, ""},
	{"the status does not ask the scheduler", "controlplane/compute/lifecycle/rehearse_loss.go",
		"next.Epoch != b.Epoch {", "next.Epoch != b.Epoch || RecoversAutomatically(tx, i, b) {"},
	{"a preview does not say that an instance stays stopped", "controlplane/compute/lifecycle/revive.go",
		"item.Stopped = why.String()", ""},
	{"a failover ignores a copy that is newer than the replica", "controlplane/compute/copies/newest.go",
		"c.Points[0].At.After(newest.Points[0].At)", `c.Points[0].Snapshot.Replica != "" && newest.Points[0].Snapshot.Replica == ""`},
	{"a failover skips an instance without a word", "controlplane/compute/lifecycle/failover.go",
		"o.leaveOnHost(item, nil, why)", "_ = why"},
	{"a failover drops saved memory without a word", "controlplane/compute/lifecycle/failover_instance.go",
		"notes = append(notes, noteMemoryLost)", ""},
	{"the cloud's time follows a wall clock that is ahead", "controlplane/state/clock/clock.go",
		"c.now = later(c.now, stored.UTC())", "c.now = later(wall, later(c.now, stored.UTC()))"},
	{"turning automatic failover off does not release running guests", "controlplane/compute/lifecycle/guard.go",
		"release := !s.recoverable || ", "release := "},
	{"a migration waits forever for a source that is down", "controlplane/compute/lifecycle/migrate_stranded.go",
		"!source.Up && ", "false && "},
	{"a new leader takes a dead host as up", "controlplane/compute/dispatch/dispatch.go",
		"last.Before(begun) && !h.Up", "false"},
}

func TestMutantsOfFailover(t *testing.T) {
	testkit.Long(t, testkit.GroupMutants)
	testkit.NeedRoot(t)
	buildMutants(t, "internal/test/lifetime").mustFind(t, failoverMutants, "TestScripts", "TestAnInterruptedFirstReplicaContinues")
}
