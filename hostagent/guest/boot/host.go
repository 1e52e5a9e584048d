package boot

import (
	"context"
	"os"
	"os/exec"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// HostRun names the time from this host's start to its end. It is another one after a reboot or
// a power cut: of the machine, or of the container that is its host.
func HostRun() string {
	id, _ := os.ReadFile("/proc/sys/kernel/random/boot_id")
	stat, _ := os.ReadFile("/proc/1/stat")
	_, after, _ := strings.Cut(string(stat), ") ") // the name may have spaces, and no process 1 has this in it
	started := ""
	if f := strings.Fields(after); len(f) > 19 {
		started = f[19] // starttime, in ticks since the kernel's start
	}
	return strings.TrimSpace(string(id)) + "/" + started
}

// thisRun is HostRun, which does not change while this process lives.
var thisRun = sync.OnceValue(HostRun)

// hostState answers whether the host is going down. An answer is good for a second: many
// guests end together.
type hostState struct {
	mu   sync.Mutex
	at   time.Time
	down bool
}

// machine is this one, of which many simulated hosts may be a part.
var machine hostState

func (h *hostState) goingDown(ctx context.Context) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	if time.Since(h.at) > time.Second {
		h.down = goingDown(ctx)
		h.at = time.Now()
	}
	return h.down
}

// goingDown asks systemd, which knows from the moment that a shutdown begins. Where there is
// none, /run/nologin is the custom. That file also decides if systemd is too busy to answer:
// systemd-user-sessions creates it at the start of a shutdown.
func goingDown(ctx context.Context) bool { return goingDownIn(ctx, "/run") }

func goingDownIn(ctx context.Context, run string) bool {
	if _, err := os.Stat(run + "/systemd/system"); err == nil {
		ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
		defer cancel()
		out, _ := exec.CommandContext(ctx, "systemctl", "is-system-running").Output() // fails unless all is well
		if state := strings.TrimSpace(string(out)); state != "" && state != "unknown" {
			return state == "stopping"
		}
	}
	_, err := os.Stat(run + "/nologin")
	return err == nil
}

func (e *Executor) hostRun() string {
	if e.HostRun != nil {
		return e.HostRun()
	}
	return thisRun()
}

// HostIsGoingDown reports whether the machine is shutting down or rebooting.
func (e *Executor) HostIsGoingDown(ctx context.Context) bool {
	if e.GoingDown != nil {
		return e.GoingDown(ctx)
	}
	return machine.goingDown(ctx)
}

// host adds what the host does, where that matters: to a boot that is to begin, or whose guest
// has ended.
func (e *Executor) host(ctx context.Context, o *Observed, want *agentpb.Boot) error {
	o.HostRun = e.hostRun()
	r, g := o.Record, o.Guest
	gone := g == nil || g.State == hypervisor.Ended
	if gone && (r == nil || r.Epoch < want.GetEpoch() || (r.Resuming && r.Ended == nil)) {
		o.GoingDown = e.HostIsGoingDown(ctx)
	}
	if gone && r != nil && r.Resuming && r.Ended == nil && want != nil && e.Offline != nil {
		o.Offline = e.Offline(want)
	}
	if r == nil || r.Ended != nil || r.HostRun == o.HostRun || (r.Resuming && gone) {
		return nil
	}
	if !r.Resuming && r.HostRun != "" { // the host ended before the guest ran: it has as long as any
		r.Accepted, r.Starts, r.Delays, r.StartTried, r.StartError = o.Now, 0, 0, time.Time{}, ""
	}
	r.HostRun = o.HostRun
	return e.save(r)
}

// byHost says whether a guest that had run was ended by its host, and not by itself.
func (o *Observed) byHost() (Ending, bool) {
	ending := func(cause, why string) (Ending, bool) {
		const code = "Server.HostInitiatedShutdown"
		return Ending{Cause: cause, Code: code, Message: code + ": " + why}, true
	}
	end := hypervisor.EndUnknown
	if o.Guest != nil {
		end = o.Guest.End
	}
	switch {
	case o.Record.HostRun != "" && o.Record.HostRun != o.HostRun:
		return ending(CauseHost, "the host was restarted")
	case o.Record.Interrupted:
		return ending(CauseHost, "the host was shut down")
	case end == hypervisor.EndPoweroff:
		return Ending{}, false
	case o.GoingDown:
		return ending(CauseHost, "the host was shut down")
	case end == hypervisor.EndOutside:
		return ending(CauseOutside, "the guest was shut down on its host by virsh or another program")
	case end == hypervisor.EndUnseen:
		return ending(CauseOutside, "the guest shut down while Mica was not monitoring it; the cause is unknown")
	}
	return Ending{}, false
}
