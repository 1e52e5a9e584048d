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

// The limits of a survey's lists from the kernel's log.
const (
	maxSurveyLines = 10
	maxSurveyLine  = 500
)

// survey answers a self-test.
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
		out.Hypervisor, _ = h.Versions(ctx) // the checks say what is wrong with libvirt
	}

	events, err := kernellog.ReadContext(ctx, time.Now().Add(-time.Duration(in.PeriodMs)*time.Millisecond))
	if err != nil {
		out.LogError = guestexec.Printable(err.Error(), maxSurveyLine)
	}
	out.Denials, out.Faults = sortEvents(events, in.InstanceIds)
	return proto.Marshal(out)
}

// sortEvents returns the denials that can concern some instances, and the faults of disks and network cards.
func sortEvents(events []kernellog.Event, instances []string) (denials, faults []string) {
	for _, e := range events {
		line := guestexec.Printable(e.Line, maxSurveyLine)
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
