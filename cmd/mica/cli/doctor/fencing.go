package doctor

import (
	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

// fencingChecks reports only the cases in which guests of healthy hosts would be turned off.
func fencingChecks(r adminapi.ReplicationView) []doctor.Check {
	return cli.Map(r.Warnings, func(w adminapi.FencingWarning) doctor.Check { return warning("fencing", w.Problem, w.Remedy) })
}
