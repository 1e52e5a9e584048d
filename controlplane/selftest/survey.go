package selftest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/proto/agentpb"
)

// Hardware has the models of a host's parts and the versions of its system. It has nothing that identifies the machine.
type Hardware struct {
	Machine    string   `json:"machine,omitempty"`
	Processor  string   `json:"processor"`
	CPUs       int      `json:"cpus"`
	MemoryMiB  int      `json:"memory_mib"`
	Accel      string   `json:"accel"`
	Disks      []string `json:"disks,omitempty"`
	NICs       []string `json:"nics,omitempty"`
	System     string   `json:"system"`
	Kernel     string   `json:"kernel"`
	Hypervisor string   `json:"hypervisor,omitempty"`
	// Confinement is the security module that can deny an access, or "none".
	Confinement string `json:"confinement"`
}

// survey is a host's answer, or why it gave none.
type survey struct {
	*agentpb.HostSurvey
	name string
	err  error
}

// surveyLimit includes reading the journal.
const surveyLimit = time.Minute

// surveyHosts asks the check's hosts what their kernels have logged since a time.
func (s scene) surveyHosts(ctx context.Context, since time.Time) (out answer) {
	ctx, cancel := context.WithTimeout(ctx, surveyLimit)
	defer cancel()

	for _, n := range s.result.Hosts {
		h := s.record.Hosts[n]
		found := survey{HostSurvey: &agentpb.HostSurvey{}, name: h.Name}

		// The request has a period instead of a time, because the host's clock may differ.
		in := &agentpb.Survey{PeriodMs: s.DB.Stale().Now().Sub(since).Milliseconds(), InstanceIds: s.Section.Launched}
		reply, err := s.Config.Hosts.Command(ctx, h.ID, &agentpb.Command{Kind: &agentpb.Command_Survey{Survey: in}})
		found.err = err
		if err == nil {
			found.err = proto.Unmarshal(reply.Data, found.HostSurvey)
		}
		out.surveys = append(out.surveys, found)
	}
	return out
}

// describeDenials returns the first denial of each host, or "".
func describeDenials(surveys []survey) string {
	var found []string
	for _, s := range surveys {
		if len(s.Denials) > 0 {
			found = append(found, fmt.Sprintf("the security policy of %s has denied an access: %s", s.name, s.Denials[0]))
		}
	}
	return strings.Join(found, "; ")
}

// diagnose follows every failure. A denial only reaches libvirt as "Permission denied", and a failing disk or card as a timeout.
var diagnose = action{
	title: "looking for the cause of a failure",
	ask: func(ctx context.Context, s scene) (answer, error) {
		if s.result.Check == checkDenials { // its failure has the denials already
			return answer{}, nil
		}
		return s.surveyHosts(ctx, s.At.CheckBegan), nil
	},
	do: func(a *attempt) error {
		if denials := describeDenials(a.answer.surveys); denials != "" {
			a.At.Failure += "; " + denials
		}
		for _, s := range a.answer.surveys {
			if len(s.Faults) > 0 {
				a.At.Failure += fmt.Sprintf("; the kernel of %s has reported: %s", s.name, s.Faults[0])
			}
		}
		return nil
	},
}

// findDenials fails for a denial even if every other check has passed, because QEMU continues without some things.
var findDenials = action{
	title: "reading the kernel's log",
	ask: func(ctx context.Context, s scene) (answer, error) {
		return s.surveyHosts(ctx, s.Section.Began), nil
	},
	do: func(a *attempt) error {
		for n, s := range a.answer.surveys {
			if _, refused := errors.AsType[*agentpb.Error](s.err); refused {
				return skipped(fmt.Sprintf("%s cannot read its kernel's log, and may need an upgrade: %v", s.name, s.err))
			}
			if s.err != nil {
				return notYet(s.name + " has not answered")
			}
			if a.Request.Measure {
				a.keepHardware(n, s.HostSurvey)
			}
		}

		if denials := describeDenials(a.answer.surveys); denials != "" {
			return errors.New(denials)
		}
		for _, s := range a.answer.surveys {
			if s.LogError != "" {
				return skipped(fmt.Sprintf("%s cannot read its kernel's log: %s", s.name, s.LogError))
			}
		}
		if len(a.Section.Launched) == 0 {
			return skipped("no guest was launched")
		}

		for _, s := range a.answer.surveys {
			if s.SecurityModule == "" {
				a.result.Detail = "nothing can be denied without AppArmor or SELinux"
			}
		}
		return nil
	},
}

func (a *attempt) keepHardware(host int, s *agentpb.HostSurvey) {
	h := a.host(host)
	a.record.Hosts[a.result.Hosts[host]].Hardware = &Hardware{
		Machine: s.Machine, Processor: s.Processor, CPUs: h.VCPUs, MemoryMiB: h.MemoryMiB, Accel: h.Accel,
		Disks: s.Disks, NICs: s.Nics, System: s.System, Kernel: s.Kernel,
		Hypervisor: s.Hypervisor, Confinement: cmp.Or(s.SecurityModule, "none"),
	}
}
