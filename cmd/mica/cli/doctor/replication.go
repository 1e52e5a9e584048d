package doctor

import (
	"strings"

	"github.com/micacloud/mica/controlplane/backup"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

// replicaChecks reports late replicas, and hosts that lack the guardian for automatic failover.
func replicaChecks(r adminapi.ReplicationView) []doctor.Check {
	all := append(r.Instances, r.FileSystems...)
	if len(all) == 0 {
		return nil
	}
	var late, problems []string
	for _, s := range all {
		if s.Late {
			late = append(late, s.ID())
		}
	}
	if len(late) > 0 {
		problems = append(problems, "the replicas of "+strings.Join(late, ", ")+" are late")
	}
	if len(r.Unguarded) > 0 {
		problems = append(problems, "failover is not automatic on "+strings.Join(r.Unguarded, ", ")+", where no guardian runs")
	}
	return verdict("replication", "no replica of "+cli.Counted(len(all), cli.Either(len(r.FileSystems) == 0, "instance", "resource"))+" is late", problems, "see `mica replication status`")
}

// peerCopyChecks reports the copies that fail, and a copy of the state that nobody could open.
func peerCopyChecks(s backup.PeerStatus) []doctor.Check {
	if len(s.Items) == 0 {
		return nil
	}
	problems := append(s.Problems(), s.Repairs()...)
	checks := verdict("peer copies", "none is failing", problems[:min(len(problems), 3)], "see `mica peer-copies status`")
	if s.KeyUnseen {
		checks = append(checks, warning("backup key", "the hosts have a copy of the only server's state, but only that server has its key",
			"run `mica backup key`, and store the key away from these machines"))
	}
	return checks
}
