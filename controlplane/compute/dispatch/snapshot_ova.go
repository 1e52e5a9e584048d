package dispatch

import (
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// fromAppliance converts a host's description of an imported OVA, which is an archive with a virtual machine's disks
// and settings.
func fromAppliance(a *agentpb.Appliance) model.Appliance {
	return model.Appliance{
		Disks: int(a.GetDisks()), Windows: a.GetWindows(), SecureBoot: a.GetSecureBoot(), TPM: a.GetTpm(), Virtio: a.GetVirtio(), Source: a.GetSource(),
	}
}

// reportSnapshot records a host's report about a snapshot. For an import, it first checks the account's snapshot quota.
// That cannot be done earlier, because only this report reveals the size of the imported disk and the number of disks
// in an OVA.
func (s *Server) reportSnapshot(tx *store.Tx, host string, r lifecycle.SnapshotReport) error {
	if s.SnapshotQuota != nil {
		if err := lifecycle.CheckImportQuota(tx, host, r, s.SnapshotQuota); err != nil {
			return err
		}
	}
	return lifecycle.ReportSnapshot(tx, host, r)
}
