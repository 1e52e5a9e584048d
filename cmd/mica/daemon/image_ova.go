package daemon

import (
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/imagestore"
)

// describeOVA returns nil for nil.
func describeOVA(a *imagestore.Appliance) *adminapi.OVA {
	if a == nil {
		return nil
	}
	out := &adminapi.OVA{Windows: a.Windows, SecureBoot: a.SecureBoot, TPM: a.TPM, Virtio: a.Virtio}
	for _, d := range a.Data {
		out.Data = append(out.Data, adminapi.DataDisk{Digest: d.Digest, VirtualBytes: d.VirtualSize})
	}
	return out
}

func dataDisks(o *adminapi.OVA) (out []ec2.DataDisk) {
	if o != nil {
		for _, d := range o.Data {
			out = append(out, ec2.DataDisk(d))
		}
	}
	return out
}
