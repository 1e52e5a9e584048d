package dispatch

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// cpuCredits returns a guest's settings for CPU credits, or nil if its instance type is not burstable. A burstable
// instance earns credits at a fixed rate, and spends them when it uses the CPU.
func (a *assigner) cpuCredits(b *model.Boot, i *model.Instance) *agentpb.CPUCredits {
	if i.CreditSpec == "" {
		return nil
	}

	out := &agentpb.CPUCredits{Unlimited: i.CreditSpec == model.CreditsUnlimited}
	out.PerHour, out.AtLaunch = i.CreditRates(b.VCPUs)
	out.Enforced = !out.Unlimited && store.CloudSetting(a.r, model.OptionCPUCredits) == model.CreditsEnforce
	return out
}
