package statuscheck

import (
	"context"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/proto/agentpb"
)

const (
	pending       = agentpb.StatusCheck_PENDING
	booting       = agentpb.StatusCheck_BOOTING
	answers       = agentpb.StatusCheck_ANSWERS
	fellSilent    = agentpb.StatusCheck_FELL_SILENT
	neverAnswered = agentpb.StatusCheck_NEVER_ANSWERED
)

// host runs a monitor with one guest, in simulated time.
type host struct {
	t       *testing.T
	monitor *Monitor
	guest   Guest

	mu      sync.Mutex
	reply   Reply
	pace    float64
	delay   time.Duration // of the next probe
	changes int
	open    int
}

func (h *host) Ask(*agentpb.Boot) Reply {
	h.mu.Lock()
	reply, delay := h.reply, h.delay
	h.delay = 0
	h.mu.Unlock()

	time.Sleep(delay)
	return reply
}

func (h *host) Close() { h.change(func() { h.open-- }) }

func (h *host) change(do func()) {
	h.mu.Lock()
	defer h.mu.Unlock()
	do()
}

func (h *host) replies(r Reply) { h.change(func() { h.reply = r }) }

func (h *host) boot() {
	h.guest.Booted = time.Now()
	h.replies(Silent)
	h.monitor.Track(h.guest)
}

func (h *host) bootAndAnswer() {
	h.boot()
	h.replies(Answered)
	h.after(3*time.Second, answers)
}

func (h *host) after(d time.Duration, want agentpb.StatusCheck_Result) {
	h.t.Helper()
	h.monitor.Track(h.guest)
	time.Sleep(d)
	synctest.Wait()
	if got := h.monitor.Track(h.guest).Result; got != want {
		h.t.Fatalf("after %v, the result is %v, want %v", d, got, want)
	}
}

func TestResults(t *testing.T) {
	for name, scenario := range map[string]func(*host){
		"a slow boot passes within seconds of its end": func(h *host) {
			h.boot()
			h.after(15*time.Minute, booting)
			h.replies(Answered)
			h.after(2*time.Second, answers)
			h.after(time.Hour, answers)
			h.change(func() {
				if h.changes != 1 {
					h.t.Errorf("%d changes were announced, want 1", h.changes)
				}
			})
		},
		"a guest halts and recovers": func(h *host) {
			h.bootAndAnswer()
			h.replies(Silent)
			h.after(2*time.Minute, answers)
			h.after(90*time.Second, fellSilent)
			h.replies(Answered)
			h.after(Interval+time.Second, answers)
		},
		"short outages do not add up": func(h *host) {
			h.bootAndAnswer()
			for range 5 {
				h.replies(Silent)
				h.after(2*time.Minute, answers)
				h.replies(Answered)
				h.after(2*Interval, answers)
			}
		},
		"a reboot gets the time for a boot": func(h *host) {
			h.bootAndAnswer()
			h.replies(Silent)
			h.after(4*time.Minute, fellSilent)
			h.boot()
			h.after(19*time.Minute, booting)
			h.after(2*time.Minute, neverAnswered)
		},
		"a reply from before a reboot does not count": func(h *host) {
			h.bootAndAnswer()
			h.guest.Booted = time.Now()
			h.after(time.Millisecond, booting)
			h.replies(Silent)
			h.after(10*time.Minute, booting)
		},
		"a reboot loop gets no more time": func(h *host) {
			for range 19 {
				h.boot()
				h.after(time.Minute, booting)
			}
			h.after(2*time.Minute, neverAnswered)
			h.boot()
			h.after(time.Minute, neverAnswered)
		},
		"a guest that was found running may be booting": func(h *host) {
			h.guest.Booted = time.Now().Add(-time.Minute)
			h.replies(Silent)
			h.after(19*time.Minute, pending)
			h.after(2*time.Minute, neverAnswered)
		},
		"an installer waits for a person": func(h *host) {
			h.guest.HasCD = true
			h.bootAndAnswer()
			h.replies(Silent)
			h.after(50*time.Minute, answers)
			h.boot()
			h.after(23*time.Hour, booting)
			h.after(2*time.Hour, neverAnswered)
		},
		"a paused or starved guest gets more time": func(h *host) {
			h.bootAndAnswer()
			h.change(func() { h.reply, h.pace = Silent, 0 })
			h.after(time.Hour, answers)
			h.change(func() { h.pace = 0.1 })
			h.after(25*time.Minute, answers)
			h.after(10*time.Minute, fellSilent)
		},
		"a delay of the agent is not the guest's silence": func(h *host) {
			h.bootAndAnswer()
			h.change(func() { h.reply, h.delay = Silent, time.Hour })
			h.after(time.Hour+time.Minute, answers)
		},
		"a probe that cannot be sent proves nothing": func(h *host) {
			h.bootAndAnswer()
			h.replies(Failed)
			h.after(time.Hour, answers)
		},
		"a guest on a LAN may be quiet, but not from its start": func(h *host) {
			h.replies(Unheard)
			h.after(time.Hour, pending)
			h.bootAndAnswer()
			h.replies(Unheard)
			h.after(time.Hour, answers)
			h.guest.Booted = time.Now()
			h.after(21*time.Minute, neverAnswered)
		},
		"the next epoch inherits nothing": func(h *host) {
			h.boot()
			h.after(21*time.Minute, neverAnswered)
			h.guest.Boot = &agentpb.Boot{InstanceId: "i-1", Epoch: 2}
			h.boot()
			h.after(time.Minute, booting)
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { runScenario(t, scenario) })
		})
	}
}

func runScenario(t *testing.T, scenario func(*host)) {
	h := &host{t: t, pace: 1, guest: Guest{Boot: &agentpb.Boot{InstanceId: "i-1", Epoch: 1}}}
	h.monitor = NewMonitor(Config{
		NewProbe: func() Probe {
			h.change(func() { h.open++ })
			return h
		},
		RunnableShare: func(*agentpb.Boot) (pace float64) {
			h.change(func() { pace = h.pace })
			return pace
		},
		Changed: func(string) { h.change(func() { h.changes++ }) },
	})
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	go h.monitor.Run(ctx)

	scenario(h)

	h.monitor.Forget("i-1")
	time.Sleep(2 * bootInterval)
	synctest.Wait()
	if h.open != 0 {
		t.Errorf("%d probes are still open", h.open)
	}
}

func TestSimulatedGuestsHangOnRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := &host{t: t, guest: Guest{Boot: &agentpb.Boot{}, Booted: time.Now()}}
		h.monitor = NewMonitor(Config{RunnableShare: func(*agentpb.Boot) float64 { return 1 }, Changed: func(string) {}})
		go h.monitor.Run(t.Context())
		h.after(0, answers)

		h.guest.Boot = &agentpb.Boot{ProbeSettings: &agentpb.ProbeSettings{SimulateHang: true}}
		h.after(4*time.Minute, fellSilent)
		h.boot()
		h.after(time.Minute, booting)

		h.guest.Boot = &agentpb.Boot{}
		h.after(0, answers)
	})
}
