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

// windowsFeatures returns the host feature for Windows guests, unless KVM lacks one of their enlightenments.
func windowsFeatures(a hypervisor.Accel) []string {
	if a == hypervisor.KVM {
		if missing, err := accel.MissingHyperV(); err == nil && len(missing) > 0 {
			return nil
		}
	}
	return []string{"windows"}
}

// passwords remembers what was last found on the consoles of Windows guests, so that an unchanged log is not read again.
type passwords struct{ seen sync.Map } // seenPassword by instance

type seenPassword struct {
	changed time.Time // the log's modification time
	data    string
}

// password returns the encrypted password that a Windows guest last printed, or "". b may be nil. Every reconciliation of
// a boot calls it, including the one that reports the boot's end. The servers then keep the password.
func (a *Agent) password(b *agentpb.Boot) string {
	if b.GetPlatform() != boot.PlatformWindows {
		return ""
	}
	stored, _ := a.passwords.seen.Load(b.InstanceId)
	was, _ := stored.(seenPassword)
	changed := a.lastSaid(b.InstanceId)
	// File times are coarse: a write just after the last read may have left the time unchanged.
	if changed.Equal(was.changed) && time.Since(changed) > time.Minute {
		return was.data
	}
	data, err := a.readPassword(b.InstanceId)
	if err != nil {
		a.cfg.Log.Warn("cannot read the password from the guest's console", "instance_id", b.InstanceId, "err", err)
		return was.data
	}
	data = cmp.Or(data, was.data)
	a.passwords.seen.Store(b.InstanceId, seenPassword{changed, data})
	return data
}

func (a *Agent) readPassword(instance string) (string, error) {
	if a.cfg.Disk == nil {
		return console.LoggedPassword(a.exec.ConsoleLog(instance))
	}
	out, _, err := a.consoleOutput(instance)
	return console.Password(out), err
}
