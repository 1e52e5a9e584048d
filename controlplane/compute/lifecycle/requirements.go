package lifecycle

import (
	"cmp"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/guest/requirements"
)

// legacyImageRequirements has the hardware requirements of the standard images that were imported before image rows
// stored them (schema 16). The key is the image's description. It lists only requirements without which a guest cannot
// work, so that an upgrade of Mica rejects no launch that worked before. The Debian entries are its "genericcloud"
// images, whose kernel lacks most hardware drivers.
var legacyImageRequirements = map[string]string{
	"Debian 12 (bookworm) from cloud.debian.org": "usb-drivers=none gpu-drivers=optional",
	"Debian 13 (trixie) from cloud.debian.org":   "usb-drivers=none gpu-drivers=optional",
	"Rocky Linux 10 from dl.rockylinux.org":      "cpu=x86-64-v3",
	"Rocky Linux 9 from dl.rockylinux.org":       "cpu=x86-64-v2",
	"AlmaLinux 10 from repo.almalinux.org":       "cpu=x86-64-v3",
	"AlmaLinux 9 from repo.almalinux.org":        "cpu=x86-64-v2",
	"CentOS Stream 10 from cloud.centos.org":     "cpu=x86-64-v3",
	"CentOS Stream 9 from cloud.centos.org":      "cpu=x86-64-v2",
}

// ImageRequirements returns what an image's operating system needs from its host and its virtual hardware. The image
// may be nil.
func ImageRequirements(i *model.Image) requirements.Set {
	if i == nil {
		return requirements.Set{}
	}
	return forArch(i.Arch, requirements.Merge(cmp.Or(i.Requirements, legacyImageRequirements[i.Description]), i.Tags[model.TagRequirements]))
}

// Requirements returns what an instance's operating system needs from its host and its virtual hardware.
func Requirements(i *model.Instance) requirements.Set {
	return forArch(i.Arch, requirements.Merge(i.ImageRequirements, i.Tags[model.TagRequirements]))
}

// forArch returns requirements without their minimum x86-64 CPU level if the architecture is arm64.
func forArch(arch string, s requirements.Set) requirements.Set {
	if arch == "arm64" {
		s.CPULevel = 0
	}
	return s
}

// CPUModelFor returns the CPU model, the processor that QEMU shows a guest, for a guest on h that needs an x86-64
// level. A level is a standard set of CPU features: x86-64-v3, for example, includes AVX2. nested is the setting for
// nested virtualization. Guests normally get a model that all hosts of the zone support. If that model is below the
// level, the result is the zero value, which means the host's own processor, so that one old host does not keep an
// image out of the whole zone.
func CPUModelFor(h *model.Host, nested string, level int) model.CPUModel {
	if m := CPUModelOn(h, nested); level <= 1 || levelOfModel(m) >= level {
		return m
	}
	return model.CPUModel{}
}

// oldModelLevels maps each of libvirt's 64-bit CPU models that is older than x86-64-v3 to its level. The key is the
// model's name up to the first dash.
var oldModelLevels = map[string]int{
	"qemu64": 1, "kvm64": 1, "cpu64": 1, "core2duo": 1, "Conroe": 1, "Penryn": 1, "athlon": 1, "phenom": 1,
	"Opteron_G1": 1, "Opteron_G2": 1, "Opteron_G3": 1,
	"Nehalem": 2, "Westmere": 2, "SandyBridge": 2, "IvyBridge": 2, "Opteron_G4": 2, "Opteron_G5": 2,
	"Denverton": 2, "Snowridge": 2, "YongFeng": 2,
}

// levelOfModel returns the x86-64 level that a CPU model is known to reach. An automatically chosen model lists all its
// features. A model that the operator has set may have only a name, so the name is looked up too, and counts as level 3
// unless it is known to be older.
func levelOfModel(m model.CPUModel) int {
	family, _, _ := strings.Cut(m.Name, "-")
	return max(m.Features.X86Level(), cmp.Or(oldModelLevels[family], 3))
}
