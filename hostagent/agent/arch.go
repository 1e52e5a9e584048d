package agent

import (
	"slices"

	"github.com/micacloud/mica/internal/guest/cpuarch"
)

// featuresForArch adjusts the features that a host announces to the CPU architecture of its guests. For ARM64, it
// removes nested virtualization and adds "arm64-guests".
func featuresForArch(arch string, features []string) []string {
	if cpuarch.Arch(arch) != cpuarch.ARM64 {
		return features
	}
	features = slices.DeleteFunc(features, func(f string) bool { return f == "nested-virtualization" })
	return append(features, "arm64-guests")
}
