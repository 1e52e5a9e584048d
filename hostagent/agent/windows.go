package agent

import (
	"cmp"
	"sync"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/guest/console"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/hypervisor/accel"
	"github.com/micacloud/mica/proto/agentpb"
)

// windowsFeatures returns ["windows"], which tells the servers that this host can run Windows guests. It returns nil if
// KVM lacks one of the interfaces of Microsoft's hypervisor Hyper-V that Mica offers Windows to make it run
// efficiently.
func windowsFeatures(a hypervisor.Accel) []string {
	if a == hypervisor.KVM {
		if missing, err := accel.MissingHyperV(); err == nil && len(missing) > 0 {
			return nil
		}
	}
	return []string{"windows"}
}

// passwordCache remembers the password that was last found on each Windows guest's console, so that an unchanged log is
// not read again.
type passwordCache struct{ seen sync.Map } // a cachedPassword, by instance ID

// cachedPassword is the result of searching one console log for a password.
type cachedPassword struct {
	logModified time.Time // the log's modification time
	data        string    // the encrypted password, or ""
}

// password returns the encrypted administrator password that a Windows guest last printed on its console, or "". b may
// be nil. The password is included in every status report, so that the servers still have it after the guest has ended.
func (a *Agent) password(b *agentpb.Boot) string {
	if b.GetPlatform() != boot.PlatformWindows {
		return ""
	}

	stored, _ := a.passwords.seen.Load(b.InstanceId)
	was, _ := stored.(cachedPassword)
	changed := a.lastOutputTime(b.InstanceId)
	// Trust the cache only for a log that is over a minute old. File times are coarse, so a write just after the last
	// read may have left the time unchanged.
	if changed.Equal(was.logModified) && time.Since(changed) > time.Minute {
		return was.data
	}

	data, err := a.readPassword(b.InstanceId)
	if err != nil {
		a.cfg.Log.Warn("cannot read the password from the guest's console", "instance_id", b.InstanceId, "err", err)
		return was.data
	}

	data = cmp.Or(data, was.data)
	a.passwords.seen.Store(b.InstanceId, cachedPassword{changed, data})
	return data
}

// readPassword searches an instance's real or simulated console log for the encrypted password.
func (a *Agent) readPassword(instance string) (string, error) {
	if a.cfg.SimDisk == nil {
		return console.LoggedPassword(a.executor.ConsoleLog(instance))
	}
	out, _, err := a.consoleOutput(instance)
	return console.Password(out), err
}
