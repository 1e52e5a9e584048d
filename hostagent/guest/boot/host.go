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

// HostRun returns an ID for the host's current uptime period, which changes with every reboot or power failure. It
// combines the kernel's boot ID with the start time of process 1, so it also changes when a container that acts as the
// host restarts.
func HostRun() string {
	id, _ := os.ReadFile("/proc/sys/kernel/random/boot_id")
	stat, _ := os.ReadFile("/proc/1/stat")
	_, after, _ := strings.Cut(string(stat), ") ") // skip the process name, which is in parentheses and may contain spaces
	started := ""
	if f := strings.Fields(after); len(f) > 19 {
		started = f[19] // starttime, in ticks since the kernel's start
	}
	return strings.TrimSpace(string(id)) + "/" + started
}

// currentHostRun caches HostRun, which cannot change during the life of this process.
var currentHostRun = sync.OnceValue(HostRun)

// shutdownCache caches for one second whether the host is shutting down, because many guests end at the same time in a
// shutdown.
type shutdownCache struct {
	mu              sync.Mutex
	checkedAt       time.Time // when the host was last asked
	wasShuttingDown bool      // whether the host was shutting down then
}

// hostShutdown is the cache that all Executors use. A test process may have several, but they run on one machine.
var hostShutdown shutdownCache

// shuttingDown reports whether the host is shutting down, from the cache if that is fresh.
func (h *shutdownCache) shuttingDown(ctx context.Context) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	if time.Since(h.checkedAt) > time.Second {
		h.wasShuttingDown = shuttingDown(ctx)
		h.checkedAt = time.Now()
	}
	return h.wasShuttingDown
}

// shuttingDown reports whether the host is shutting down. It asks systemd, which knows as soon as a shutdown begins. If
// systemd is absent or too busy to answer, it checks for /run/nologin, which is conventionally created at the start of
// a shutdown (by systemd-user-sessions under systemd).
func shuttingDown(ctx context.Context) bool { return shuttingDownIn(ctx, "/run") }

// shuttingDownIn is shuttingDown with the path of /run as a parameter, for tests.
func shuttingDownIn(ctx context.Context, run string) bool {
	if _, err := os.Stat(run + "/systemd/system"); err == nil {
		ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
		defer cancel()
		// Ignore the error, because systemctl exits with a nonzero status in every state but "running".
		out, _ := exec.CommandContext(ctx, "systemctl", "is-system-running").Output()
		if state := strings.TrimSpace(string(out)); state != "" && state != "unknown" {
			return state == "stopping"
		}
	}
	_, err := os.Stat(run + "/nologin")
	return err == nil
}

// hostRun returns the ID of the host's current uptime period, from e.HostRun if that is set.
func (e *Executor) hostRun() string {
	if e.HostRun != nil {
		return e.HostRun()
	}
	return currentHostRun()
}

// HostIsShuttingDown reports whether the machine is shutting down or rebooting.
func (e *Executor) HostIsShuttingDown(ctx context.Context) bool {
	if e.ShutdownOrdered != nil && e.ShutdownOrdered() {
		return true
	}
	if e.ShuttingDown != nil {
		return e.ShuttingDown(ctx)
	}
	return hostShutdown.shuttingDown(ctx)
}

// observeHost adds the host's state to o, and updates the instance's saved record if the host has restarted. Asking
// whether the host is shutting down is slow, so it does that only if a guest is about to start or has just ended.
func (e *Executor) observeHost(ctx context.Context, o *Observed, want *agentpb.Boot) error {
	o.HostRun = e.hostRun()
	r, g := o.Record, o.Guest
	gone := g == nil || g.State == hypervisor.Ended
	if gone && (r == nil || r.Epoch < want.GetEpoch() || (r.Resuming && r.Ended == nil)) {
		o.HostShuttingDown = e.HostIsShuttingDown(ctx)
	}
	if gone && r != nil && r.Resuming && r.Ended == nil && want != nil && e.OfflineRestart != nil {
		o.Offline = e.OfflineRestart(want)
	}
	if gone && r != nil && r.Resuming && r.Ended == nil && e.KilledForMemory != nil {
		o.KilledForMemory = e.KilledForMemory(r.Instance, r.Epoch)
	}

	// If the guest has run (Resuming) and is gone, the record keeps its old HostRun as evidence that the host's restart
	// ended the guest.
	if r == nil || r.Ended != nil || r.HostRun == o.HostRun || (r.Resuming && gone) {
		return nil
	}

	if !r.Resuming && r.HostRun != "" { // the host restarted before the guest ran, so its time limit and attempts start over
		r.Accepted, r.Starts, r.Delays, r.StartTried, r.StartError = o.Now, 0, 0, time.Time{}, ""
	}
	r.HostRun = o.HostRun
	return e.save(r)
}

// endedByHost returns why a guest ended, and true, if the cause was its host's shutdown or restart, another program on
// the host, or a shutdown that nobody observed. It returns false for any other cause.
func (o *Observed) endedByHost() (Ending, bool) {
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
	case o.HostShuttingDown:
		return ending(CauseHost, "the host was shut down")
	case end == hypervisor.EndHostShutdown:
		return ending(CauseOutside, "the guest was shut down on its host by virsh or another program")
	case end == hypervisor.EndUnattributed:
		return ending(CauseOutside, "the guest shut down while Mica was not monitoring it; the cause is unknown")
	}
	return Ending{}, false
}
