package course_test

import (
	"context"
	"errors"
	"strings"
	"sync"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/course"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

const checkLaunch = `CheckStep {"StepId":"first-instance/launch"}`

// withInstance returns a student whose instance "first" runs on a host that sends reply, or fails if reply is empty.
func withInstance(t *testing.T, reply string) *servicetest.Caller {
	c := servicetest.NewCaller(t, "course", func(cfg *services.Config) {
		cfg.Command = func(_ context.Context, host string, _ *agentpb.Command) (*agentpb.Reply, error) {
			if reply == "" {
				return nil, errors.New(host + " is not connected")
			}
			return &agentpb.Reply{Data: []byte(reply)}, nil
		}
	})
	c.Vars["id"] = c.Do(`ec2:RunInstances {"ImageId":%q,"InstanceType":"t2.micro","MinCount":1,"MaxCount":1,
		"TagSpecification":[{"ResourceType":"instance","Tag":[{"Key":"Name","Value":"First "}]}]}`, servicetest.Image).
		Get("Instances.0.InstanceId")
	c.Do(checkLaunch).Want("Missing", "The instance first is pending. It must be running.").Want("CompletedAt", "")
	c.Update(func(tx *store.Tx) error {
		return lifecycle.ReportBoot(tx, "host-1", lifecycle.BootReport{Instance: c.Vars["id"], Epoch: 1, Phase: model.PhaseRunning})
	})
	return c
}

func TestProgressOutlastsTheResources(t *testing.T) {
	c := withInstance(t, "")
	var tabs sync.WaitGroup
	for range 4 {
		tabs.Go(func() { c.Do(checkLaunch).Want("Passed", "true") })
	}
	tabs.Wait()
	first := c.Do(`GetExercise {"ExerciseId":"first-instance"}`).Get("Steps.0.CompletedAt")
	c.Do(checkLaunch).Want("CompletedAt", first)
	c.Do(`ec2:RebootInstances {"InstanceId":["$id"]}`)
	c.Do(`CheckStep {"StepId":"first-instance/restart"}`).Want("Passed", "false")
	c.Do(`ec2:TerminateInstances {"InstanceId":["$id"]}`)
	c.Do(checkLaunch).Want("Passed", "false").Want("CompletedAt", first)
	if p := course.Summarize(c.DB.Stale(), servicetest.Account).Exercises[0]; p.Completed != 1 || p.Next != "Allow SSH" {
		t.Errorf("the progress is %+v", p)
	}
	c.Refused("ResourceNotFoundException", `CheckStep {"StepId":"first-instance"}`)
	c.Refused("ResourceNotFoundException: first-instance, metadata", `GetExercise {"ExerciseId":"first"}`)
}

func TestOtherCallersLearnNothing(t *testing.T) {
	c := withInstance(t, "{}")
	c.Do(checkLaunch)
	stranger := c.Root(servicetest.Operator, servicetest.Region)
	limited := c.User(`{"Effect":"Allow","Action":"course:*","Resource":"*"}`)
	for _, e := range course.Exercises() {
		for _, s := range e.Steps {
			stranger.Do(`CheckStep {"StepId":%q}`, s.ID).Want("Passed", "false")
			if s.ID == "bill/read" || s.ID == "bill/leftovers" { // Cost Explorer refuses these
				limited.Denied(`CheckStep {"StepId":%q}`, s.ID)
			} else {
				limited.Refused("AccessDeniedException: You need the permission", `CheckStep {"StepId":%q}`, s.ID)
			}
			for _, who := range []*servicetest.Caller{stranger, limited} {
				who.Do(`GetHostView {"StepId":%q}`, s.ID).Want("Panels.0.Output", "").Want("Panels.1.Output", "")
			}
		}
	}
	stranger.Do(`ListExercises {}`).Want("Exercises.0.CompletedCount", "0")
	c.Root(servicetest.Account, "us-west-2").Do(checkLaunch).Want("Passed", "false")
	c.User(`{"Effect":"Allow","Action":"ec2:*","Resource":"*"}`).Denied(checkLaunch)
}

func TestHostViewShowsOnlyTheVPC(t *testing.T) {
	c := withInstance(t, `{"network":[
		{"Kind":"namespace","Name":"own"},
		{"Kind":"tap","Command":"ip -n own -d link show dev tap1","Output":"tap1"},
		{"Kind":"tunnel","Command":"ip -n own -d link show dev vx1","Output":"the host's address"},
		{"Kind":"bridge","Command":"ip -n lans -d link show dev br1","Output":"a shared bridge"}]}`)
	const view = `GetHostView {"StepId":"metadata/identity"}`
	c.Do(view).Want("Panels.0.Output", "# ip -n own link show dev tap1\ntap1")
	c.User(`{"Effect":"Allow","NotAction":"ec2:DescribeSubnets","Resource":"*"}`).Do(view).
		Want("Panels.0.Output", "").Want("Panels.0.Note", "You need the permission ec2:DescribeSubnets for this step.")
}

func TestHostViewWithoutTheHost(t *testing.T) {
	view := withInstance(t, "").Do(`GetHostView {"StepId":"first-instance/launch"}`)
	view.Want("Panels.1.Note", "The instance's host did not respond. Try again.")
	if got := view.Get("Panels.0.Output"); !strings.HasPrefix(got, "Boot 1 of i-") || strings.Contains(got, "host-1") {
		t.Errorf("the timeline is %q", got)
	}
}
