package daemon

import (
	"github.com/micacloud/mica/controlplane/selftest"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/store"
)

// newSelfTests connects the job of `mica self-test` to this server.
func (s *serverProcess) newSelfTests(types *ec2.TypeTable) *selftest.Service {
	return selftest.New(selftest.Config{
		DB:            s.bus,
		Env:           s.services,
		Hosts:         s.dispatch,
		Placement:     s.cfg.Policy(),
		Release:       Version,
		RegisterImage: registerTestGuest,
		DedicatedType: func(arch string) string { return smallestDedicatedType(types, arch) },
	})
}

func registerTestGuest(tx *store.Tx, in selftest.Image) (string, error) {
	local := ec2.LocalImage{
		Owner:        in.Owner,
		Name:         in.Name,
		Arch:         in.Arch,
		Digest:       in.Digest,
		SizeBytes:    in.SizeBytes,
		VirtualBytes: in.VirtualBytes,
	}
	if in.TPM {
		local.BootMode, local.TPM = "uefi", "v2.0"
	}

	image, err := ec2.RegisterLocalImage(tx, local)
	if err != nil {
		return "", err
	}
	return image.ID, nil
}

func smallestDedicatedType(types *ec2.TypeTable, arch string) (name string) {
	var memoryMiB int
	for _, t := range types.All() {
		if t.Dedicated && t.Arch == arch && (name == "" || t.MemoryMiB < memoryMiB) {
			name, memoryMiB = t.Name, t.MemoryMiB
		}
	}
	return name
}
