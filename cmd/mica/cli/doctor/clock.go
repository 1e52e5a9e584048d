package doctor

import (
	"fmt"
	"time"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/state/clock"
	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/internal/base/units"
)

// jumpShown is how long doctor warns about a jump of the leader's clock.
const jumpShown = 24 * time.Hour

// cloudTimeChecks compares the cloud's time with the clocks of all machines.
func cloudTimeChecks(s clock.Status) []doctor.Check {
	const most = 5
	var problems []string

	if !s.Jump.At.IsZero() && s.Now.Sub(s.Jump.At) < jumpShown {
		direction := cli.Either(s.Jump.By > 0, "forward", "back")
		problems = append(problems, fmt.Sprintf("the leader's clock jumped %s by %s at %s", direction, roughly(s.Jump.By), cli.Local(s.Jump.At)))
	}
	for _, d := range s.Differences[:min(len(s.Differences), most)] {
		side := cli.Either(d.Ahead > 0, "ahead of", "behind")
		problems = append(problems, fmt.Sprintf("the clock of %s is %s %s the cloud's time", cli.Printable(d.Machine), roughly(d.Ahead), side))
	}
	if more := len(s.Differences) - most; more > 0 {
		problems = append(problems, fmt.Sprintf("%d more clocks differ", more))
	}

	advice := "make sure that a time service runs on every machine; Mica follows a corrected clock within an hour"
	if s.CatchUp > 0 {
		advice = fmt.Sprintf("if the machines' clocks are right, wait: the cloud's time runs a tenth slower, and is right again in %s", roughly(s.CatchUp))
	}
	return verdict("cloud's time", "agrees with "+cli.Counted(s.Machines, "clock"), problems, advice)
}

func roughly(d time.Duration) string { return units.FormatDuration(d.Abs().Round(time.Second)) }
