package ec2

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/customtype"
	"github.com/micacloud/mica/internal/base/ptr"
)

// This file derives custom instance types, such as custom.3cpu-6gib, from their names. Nothing is stored.

// customRules is the section custom_types of a types file.
type customRules struct {
	Enabled *bool `json:"enabled"` // true if omitted
	// MaxMiBPerVCPU keeps an account from taking much memory within a small vCPU quota. Zero means that only
	// quotaMiBPerVCPU applies.
	MaxMiBPerVCPU int `json:"max_memory_mib_per_vcpu"`
}

// customSize returns the size that a name stands for, or the reason why this cloud has no such custom type.
func (t *TypeTable) customSize(name string) (customtype.Size, error) {
	s, ok := customtype.Parse(name)
	switch most := t.custom.MaxMiBPerVCPU; {
	case !ptr.Or(t.custom.Enabled, true):
		return s, errors.New("the operator has turned custom types off, so choose a type that DescribeInstanceTypes lists")
	case !ok:
		return s, errors.New("a custom type's name has whole numbers, as in custom.3cpu-6gib or custom.3cpu-1536mib")
	case s.Check() != nil:
		return s, s.Check()
	case most > 0 && s.MemoryMiB > most*s.VCPUs:
		return s, fmt.Errorf("the operator limits custom types to %d MiB of memory for each vCPU", most)
	case s.Name() != name: // policies and reservations compare names, so a size must have only one name
		return s, fmt.Errorf("the name of this size is %s", s.Name())
	}
	return s, nil
}

// customType returns a custom type, or nil. Its network and volume limits are those of the smallest m5 with at least as
// many vCPUs, or of the largest m5.
func (t *TypeTable) customType(name string) *InstanceType {
	if !strings.HasPrefix(name, "custom") {
		return nil
	}
	s, err := t.customSize(name)
	if err != nil {
		return nil
	}
	like := customModels[len(customModels)-1]
	if n := slices.IndexFunc(customModels, func(m size) bool { return m.vcpus >= s.VCPUs }); n >= 0 {
		like = customModels[n]
	}
	it := InstanceType{
		Name: name, VCPUs: s.VCPUs, MemoryMiB: s.MemoryMiB, Arch: s.Arch,
		Interfaces: like.enis, Addresses: like.ips, Network: like.network, NetworkGbps: like.gbps, NetworkPeak: like.peak, EBS: like.ebs,
	}
	return it.withDefaults()
}

var customModels = m5Sizes(0)

// whyUnknown explains why a name that looks like a custom type is invalid. The result is empty for other names, and
// otherwise a sentence with a leading space.
func (t *TypeTable) whyUnknown(name string) string {
	if _, err := t.customSize(name); err != nil && strings.HasPrefix(name, "custom") {
		return " " + strings.ToUpper(err.Error()[:1]) + err.Error()[1:] + "."
	}
	return ""
}

// checkUpgraded refuses a custom type until all servers know custom types.
func (t *TypeTable) checkUpgraded(c *action.Call, it *InstanceType) error {
	if t.types[it.Name] == nil && !c.Knows(schema.CustomTypes) {
		return store.ErrUpgrading
	}
	return nil
}

// quotaMiBPerVCPU is the most memory for each vCPU among the built-in types.
const quotaMiBPerVCPU = 8192

// checkCustomMemory keeps an account with a vCPU quota from getting more memory through a custom type than through the
// built-in types, unless the operator has set another limit or a memory quota.
func (a *API) checkCustomMemory(c *action.Call, t *InstanceType) error {
	types := a.deps.Types
	if types.types[t.Name] != nil || types.custom.MaxMiBPerVCPU > 0 || t.MemoryMiB <= t.VCPUs*quotaMiBPerVCPU {
		return nil
	}
	if a.cloud.Limit(c, classOf(t.Name).quota()) == quota.Unlimited || a.cloud.Limit(c, quotaMemory) < quota.Unlimited {
		return nil
	}
	return apierr.New("InvalidParameterValue", "Invalid value '%s' for InstanceType. Your account has a vCPU quota, so a custom type can have "+
		"at most %d GiB of memory for each vCPU. Choose more vCPUs or less memory.", t.Name, quotaMiBPerVCPU>>10)
}

// including returns the table's types and the valid custom types among names, sorted by name.
func (t *TypeTable) including(c *action.Call, names []string) []*InstanceType {
	all := t.All()
	for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
		if it := t.customType(name); it != nil && t.types[name] == nil && c.Knows(schema.CustomTypes) {
			all = append(all, it)
		}
	}
	slices.SortFunc(all, func(x, y *InstanceType) int { return cmp.Compare(x.Name, y.Name) })
	return all
}

// describedTypes returns the types that a listing considers. Custom types are too many to list, so it includes only
// those that the request names, directly or in the filter instance-type, and those of the caller's instances.
func (a *API) describedTypes(c *action.Call, named []string, filters []*gen.Filter) []*InstanceType {
	if len(named) > 0 {
		return a.deps.Types.including(c, named)
	}
	var names []string
	for _, f := range filters {
		if ptr.Val(f.Name) == "instance-type" {
			names = append(names, f.Values...)
		}
	}
	for i := range store.InstancesByAccount.All(c, c.Account) {
		if i.Region == c.Region && i.Effective() != model.WantTerminated && strings.HasPrefix(i.Type, "custom") {
			names = append(names, i.Type)
		}
	}
	return a.deps.Types.including(c, names)
}
