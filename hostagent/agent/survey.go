package agent

import (
	"context"
	"errors"
	"os"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/hostagent/host/kernellog"
	"github.com/micacloud/mica/hostagent/host/survey"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/guest/guestexec"
	"github.com/micacloud/mica/proto/agentpb"
)

// Limits on what survey returns from the kernel's log.
const (
	maxSurveyLines      = 10  // for denials and for faults, each
	maxSurveyLineLength = 500 // a longer line is cut
)

// survey reports the host's hardware models, software versions and recent problems in the kernel's log, for Mica's
// self-test.
func (a *Agent) survey(ctx context.Context, in *agentpb.Survey) ([]byte, error) {
	if a.cfg.Diagnose == nil {
		return nil, errors.New("a simulated host has no kernel")
	}

	models := survey.Read(os.DirFS("/"))
	out := &agentpb.HostSurvey{
		Machine: models.Machine, Processor: models.Processor, Disks: models.Disks, Nics: models.NICs,
		System: models.System, Kernel: models.Kernel, SecurityModule: models.SecurityModule,
	}
	if h, ok := a.cfg.Hypervisor.(interface {
		Versions(context.Context) (string, error)
	}); ok {
		// The error is ignored, because the command `mica doctor` already reports problems with the hypervisor.
		out.Hypervisor, _ = h.Versions(ctx)
	}

	events, err := kernellog.ReadContext(ctx, time.Now().Add(-time.Duration(in.PeriodMs)*time.Millisecond))
	if err != nil {
		out.LogError = guestexec.Printable(err.Error(), maxSurveyLineLength)
	}
	out.Denials, out.Faults = classifyEvents(events, in.InstanceIds)
	return proto.Marshal(out)
}

// classifyEvents divides kernel log events into two lists: the access denials of a security module (AppArmor or
// SELinux), and the faults of disks and network cards. It omits denials that belong to guests other than the given
// instances.
func classifyEvents(events []kernellog.Event, instances []string) (denials, faults []string) {
	for _, e := range events {
		line := guestexec.Printable(e.Line, maxSurveyLineLength)
		isTheirs := func(instance string) bool { return hypervisor.UUID(instance) == e.Domain }

		switch {
		case e.Kind != kernellog.Denial:
			faults = append(faults, line)
		case e.Domain == "" || slices.ContainsFunc(instances, isTheirs):
			denials = append(denials, line)
		}
	}
	return denials[:min(len(denials), maxSurveyLines)], faults[:min(len(faults), maxSurveyLines)]
}
