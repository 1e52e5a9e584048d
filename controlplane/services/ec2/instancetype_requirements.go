package ec2

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerRequirements(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "GetInstanceTypesFromInstanceRequirements",
		Partial: "price limits are ignored"}, a.typesFromRequirements)
	wire.Check(r, "GetInstanceTypesFromInstanceRequirements", checkRequirements)
}

func checkRequirements(in *gen.GetInstanceTypesFromInstanceRequirementsRequest) error {
	return checkInstanceRequirements(in.InstanceRequirements)
}

// checkInstanceRequirements returns an error unless requirements are complete enough for meets.
func checkInstanceRequirements(q *gen.InstanceRequirementsRequest) error {
	switch {
	case q.VCpuCount == nil || q.VCpuCount.Min == nil:
		return resource.MissingParameter("InstanceRequirements.VCpuCount.Min")
	case q.MemoryMiB == nil || q.MemoryMiB.Min == nil:
		return resource.MissingParameter("InstanceRequirements.MemoryMiB.Min")
	case len(q.AllowedInstanceTypes) > 0 && len(q.ExcludedInstanceTypes) > 0:
		return apierr.New("InvalidParameterCombination", "AllowedInstanceTypes and ExcludedInstanceTypes cannot be specified together.")
	}
	return nil
}

// inBounds reports whether a value is within bounds, either of which may be absent.
func inBounds[T int64 | float64](v T, least, most *T) bool {
	return (least == nil || v >= *least) && (most == nil || v <= *most)
}

// allows reports whether a requirement (included, excluded or required) allows a type that has or lacks a property.
// usual is the default if word is nil.
func allows(word *string, usual string, has bool) bool {
	switch ptr.Or(word, usual) {
	case "required":
		return has
	case "excluded":
		return !has
	}
	return true
}

// namedLike reports whether a type's name matches one of the patterns, in which * is a wildcard.
func namedLike(name string, patterns []string) bool {
	literal := strings.NewReplacer(`\`, `\\`, "?", `\?`, "[", `\[`)
	return slices.ContainsFunc(patterns, func(p string) bool {
		matches, _ := path.Match(literal.Replace(p), name) // the escaped pattern is well-formed
		return matches
	})
}

var manufacturers = map[string]string{"Intel": "intel", "AMD": "amd", "AWS": "amazon-web-services"}

// familyName matches the generation and the processor letter in a family's name, such as 6 and a in m6a.
var familyName = regexp.MustCompile(`^[a-z]+([0-9])([ag]?)`)

// performsLike reports whether a type's processor is at least as fast as that of a reference family, if there is any.
// Mica has no benchmarks of EC2's processors, so it requires the same manufacturer and the same or a later generation.
func (t *InstanceType) performsLike(references []*gen.PerformanceFactorReferenceRequest) bool {
	return len(references) == 0 || slices.ContainsFunc(references, func(r *gen.PerformanceFactorReferenceRequest) bool {
		own, other := familyName.FindStringSubmatch(t.Name), familyName.FindStringSubmatch(ptr.Val(ptr.Val(r).InstanceFamily))
		return own != nil && other != nil && own[1] >= other[1] && own[2] == other[2]
	})
}

// meets reports whether a type has what is required. No type is bare metal, and bounds on prices are ignored.
func (t *InstanceType) meets(q *gen.InstanceRequirementsRequest) bool {
	memory := float64(t.MemoryMiB) / 1024 / float64(t.VCPUs)
	switch {
	case !inBounds(int64(t.VCPUs), q.VCpuCount.Min, q.VCpuCount.Max), !inBounds(int64(t.MemoryMiB), q.MemoryMiB.Min, q.MemoryMiB.Max):
		return false
	case q.MemoryGiBPerVCpu != nil && !inBounds(memory, q.MemoryGiBPerVCpu.Min, q.MemoryGiBPerVCpu.Max):
		return false
	case len(q.CpuManufacturers) > 0 && !slices.Contains(q.CpuManufacturers, manufacturers[t.Manufacturer]):
		return false
	case namedLike(t.Name, q.ExcludedInstanceTypes), len(q.AllowedInstanceTypes) > 0 && !namedLike(t.Name, q.AllowedInstanceTypes):
		return false
	case len(q.InstanceGenerations) > 0 && !slices.Contains(q.InstanceGenerations, map[bool]string{true: "previous", false: "current"}[t.Previous]):
		return false
	case !allows(q.BareMetal, "excluded", false), !allows(q.BurstablePerformance, "excluded", t.Burstable), !allows(q.LocalStorage, "included", t.Store.Disks > 0):
		return false
	case q.NetworkInterfaceCount != nil && !inBounds(int64(t.Interfaces), q.NetworkInterfaceCount.Min, q.NetworkInterfaceCount.Max):
		return false
	case q.BaselineEbsBandwidthMbps != nil && !inBounds(int64(t.EBS.BaselineMbps), q.BaselineEbsBandwidthMbps.Min, q.BaselineEbsBandwidthMbps.Max):
		return false
	case q.NetworkBandwidthGbps != nil && !inBounds(max(t.NetworkPeak, t.NetworkGbps), q.NetworkBandwidthGbps.Min, q.NetworkBandwidthGbps.Max):
		return false
	case q.TotalLocalStorageGB != nil && !inBounds(float64(t.Store.TotalGB()), q.TotalLocalStorageGB.Min, q.TotalLocalStorageGB.Max):
		return false
	case t.Store.Disks > 0 && len(q.LocalStorageTypes) > 0 && !slices.Contains(q.LocalStorageTypes, "ssd"):
		return false
	case ptr.Val(q.RequireHibernateSupport) && !t.hibernates(), ptr.Val(q.RequireEncryptionInTransit):
		return false
	case !t.performsLike(ptr.Val(ptr.Val(q.BaselinePerformanceFactors).Cpu).References):
		return false
	}
	return t.meetsAccelerators(q)
}

func (a *API) typesFromRequirements(c *action.Call, in *gen.GetInstanceTypesFromInstanceRequirementsRequest) (*gen.GetInstanceTypesFromInstanceRequirementsResult, error) {
	p, err := wire.PageLimits{Min: 1, Max: 1000}.Page(store.Key("GetInstanceTypesFromInstanceRequirements", c.Account, c.Region), 0, in.MaxResults, in.NextToken)
	if err != nil {
		return nil, err
	}
	types := a.deps.Types.including(c, in.InstanceRequirements.AllowedInstanceTypes)
	rows, next := wire.Take(p, slices.Values(types), func(t *InstanceType) string { return t.Name }, func(t *InstanceType) bool {
		return slices.Contains(in.ArchitectureTypes, t.Arch) && slices.Contains(in.VirtualizationTypes, "hvm") && t.meets(in.InstanceRequirements)
	})
	to := func(t *InstanceType) *gen.InstanceTypeInfoFromInstanceRequirements {
		return &gen.InstanceTypeInfoFromInstanceRequirements{InstanceType: &t.Name}
	}
	return &gen.GetInstanceTypesFromInstanceRequirementsResult{NextToken: next, InstanceTypes: kit.Map(rows, to)}, nil
}
