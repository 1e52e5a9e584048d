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

// windowsFeatures returns the host feature for Windows guests, unless KVM lacks one of the Hyper-V enlightenments that
// they get. Enlightenments are paravirtual interfaces with which Windows runs efficiently in a VM.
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
type passwordCache struct{ seen sync.Map } // seenPassword by instance

type seenPassword struct {
	changed time.Time // the log's modification time
	data    string
}

// password returns the encrypted administrator password that a Windows guest last printed on its console, or "". b may
// be nil. It is called for every status report, including the report of the guest's end, after which the servers keep
// the password.
func (a *Agent) password(b *agentpb.Boot) string {
	if b.GetPlatform() != boot.PlatformWindows {
		return ""
	}

	stored, _ := a.passwords.seen.Load(b.InstanceId)
	was, _ := stored.(seenPassword)
	changed := a.lastOutputTime(b.InstanceId)
	// Trust the cache only for a log that is over a minute old. File times are coarse, so a write just after the last
	// read may have left the time unchanged.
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
		return console.LoggedPassword(a.executor.ConsoleLog(instance))
	}
	out, _, err := a.consoleOutput(instance)
	return console.Password(out), err
}
