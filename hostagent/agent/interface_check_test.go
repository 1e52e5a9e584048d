package agent

import (
	"context"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// configurable is a network whose guest answers only when the test says that it has configured its interface.
type configurable struct {
	network
	configured *atomic.Bool
}

func (c configurable) Answers(context.Context, *agentpb.Interface) (bool, error) {
	return c.configured.Load(), nil
}

func TestAGuestIsImpairedUntilItUsesAReplacedInterface(t *testing.T) {
	var agent *Agent
	var configured atomic.Bool
	w := newWorld(t)
	restart := func() {
		w.stop()
		w.servers.forget()
		w.start()
	}
	w.prepare = func(a *Agent) { agent, a.net = a, configurable{a.net, &configured} }
	restart()
	await := func(what string, ok func(*agentpb.BootStatus) bool) {
		t.Helper()
		testkit.Wait(t, time.Minute, what, func() bool {
			agent.bootLoop.Hint(instance)
			w.servers.mu.Lock()
			defer w.servers.mu.Unlock()
			return w.servers.boots[1].GetPhase() == boot.PhaseRunning && ok(w.servers.boots[1])
		})
	}
	healthy := func(s *agentpb.BootStatus) bool { return s.Impaired == "" }
	unconfigured := func(s *agentpb.BootStatus) bool {
		plugged := slices.ContainsFunc(s.Steps, func(s *agentpb.Step) bool { return s.Name == "interface-plugged" })
		return plugged && strings.Contains(s.Impaired, "has not configured the new device")
	}

	item := bootItem(1, agentpb.Boot_WANT_RUNNING)
	w.servers.send(t, 1, true, nil, item, volumeItem(false))
	await("a guest that never lost a tap to be healthy", healthy)
	for range 2 {
		configured.Store(false)
		require.NoError(t, agent.net.RemoveTap(t.Context(), boot.NIC{Tap: plan.TapName("t", item.GetBoot().Interfaces[0].Id)}))
		await("the guest to be impaired with its new interface", unconfigured)
		restart()
		await("a restarted agent to report the same", unconfigured)
		configured.Store(true)
		await("the guest to be healthy again", healthy)
	}
}
