package agent

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

// notingHypervisor reports its starts and resumes.
type notingHypervisor struct {
	hypervisor.Hypervisor
	note func(string)
}

func (h notingHypervisor) Start(ctx context.Context, spec hypervisor.Spec) error {
	h.note("start")
	return h.Hypervisor.Start(ctx, spec)
}

func (h notingHypervisor) Signal(ctx context.Context, instance string, epoch int64, s hypervisor.Signal) error {
	if s == hypervisor.Resume {
		h.note("resume")
	}
	return h.Hypervisor.Signal(ctx, instance, epoch, s)
}

func TestWaitingBootsStartBeforeAGuestResumes(t *testing.T) {
	w, calls := newWorld(t), make(chan string, 100)
	w.servers.send(t, 1, true, nil)
	w.stop()
	w.servers.forget()
	w.prepare = func(a *Agent) {
		a.bootLoop.Workers = 1
		a.executor.Hypervisor = notingHypervisor{w.hyper, func(call string) {
			a.bootLoop.HintAll() // the session may not have queued the other boots yet
			calls <- call
		}}
	}
	w.start()

	var items []*agentpb.Item
	for n := range 3 {
		b := &agentpb.Boot{
			InstanceId: fmt.Sprintf("i-%017d", n), RootVolume: fmt.Sprint("vol-", n),
			Epoch: 1, Want: agentpb.Boot_WANT_RUNNING, Vcpus: 1, MemoryMib: 128, Metadata: &agentpb.Metadata{},
		}
		v := &agentpb.Volume{Id: b.RootVolume, SizeGib: 1, InstanceId: b.InstanceId}
		items = append(items,
			&agentpb.Item{Key: "boot/" + b.InstanceId, Value: &agentpb.Item_Boot{Boot: b}},
			&agentpb.Item{Key: "volume/" + v.Id, Value: &agentpb.Item_Volume{Volume: v}})
	}
	w.servers.send(t, 1, true, nil, items...)

	testkit.Wait(t, time.Minute, "three guests to run", func() bool { return len(calls) >= 6 })
	if got := strings.Join([]string{<-calls, <-calls, <-calls, <-calls}, " "); got != "start start start resume" {
		t.Errorf("the first calls were: %s", got)
	}
}
