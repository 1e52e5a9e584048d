package doctor

import (
	"slices"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/compute/cephcluster"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

// cephChecks reports nothing unless Mica has set up Ceph.
func cephChecks(s cephcluster.Status) []doctor.Check {
	problems := cli.Map(slices.Concat(s.Warnings, s.Problems), cli.Printable)
	if s.Health == cephcluster.Unknown {
		problems = append(problems, "the monitors do not answer")
	}
	checks := verdict("Ceph", s.Health, problems, "run `ceph health detail` on one of its hosts, and see docs/how-to/ceph.md")
	if s.Ready && (s.Health == cephcluster.Unknown || s.Health == "HEALTH_ERR") {
		checks[0].Status = doctor.Fail
	}
	return cli.Either(s.Storage == "", nil, checks)
}
