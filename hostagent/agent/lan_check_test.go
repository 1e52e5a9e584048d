package agent

import (
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

// unpluggable is a network with one LAN, whose cable the test can pull.
type unpluggable struct {
	network
	unplugged *atomic.Bool
}

func (u unpluggable) LANs() []*agentpb.LANStatus {
	if u.unplugged.Load() {
		return []*agentpb.LANStatus{{Id: "op-1", Problem: "eth7 has no carrier"}}
	}
	return []*agentpb.LANStatus{{Id: "op-1"}}
}

func TestAGuestIsImpairedWhileItsLANIsLost(t *testing.T) {
	var agent *Agent
	var unplugged atomic.Bool
	w := newWorld(t)
	w.prepare = func(a *Agent) { agent, a.net = a, unpluggable{a.net, &unplugged} }
	w.stop()
	w.servers.forget()
	w.start()
	item := bootItem(1, agentpb.Boot_WANT_RUNNING)
	item.GetBoot().Interfaces[0].Lan = &agentpb.LAN{Id: "op-1", Name: "home", Device: "eth7"}
	w.servers.send(t, 1, true, nil, item, volumeItem(false))
	for _, lost := range []bool{false, true, false} {
		unplugged.Store(lost)
		agent.status.hint()
		testkit.Wait(t, time.Minute, "the guest's status to follow its LAN", func() bool {
			w.servers.mu.Lock()
			defer w.servers.mu.Unlock()
			s := w.servers.boots[1]
			return s.GetPhase() == boot.PhaseRunning && strings.Contains(s.Impaired, "lost the LAN home") == lost && !strings.Contains(s.Impaired, "eth7")
		})
	}
}
