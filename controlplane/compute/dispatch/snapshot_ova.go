package dispatch

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/proto/agentpb"
)

func fromAppliance(a *agentpb.Appliance) model.Appliance {
	return model.Appliance{
		Disks: int(a.GetDisks()), Windows: a.GetWindows(), SecureBoot: a.GetSecureBoot(), TPM: a.GetTpm(), Virtio: a.GetVirtio(), Source: a.GetSource(),
	}
}
