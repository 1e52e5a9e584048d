package agent

import (
	"slices"

	"github.com/micacloud/mica/internal/guest/cpuarch"
)

// featuresForArch adjusts a host's features to the architecture of its guests.
func featuresForArch(arch string, features []string) []string {
	if cpuarch.Arch(arch) != cpuarch.ARM64 {
		return features
	}
	features = slices.DeleteFunc(features, func(f string) bool { return f == "nested-virtualization" })
	return append(features, "arm64-guests")
}
