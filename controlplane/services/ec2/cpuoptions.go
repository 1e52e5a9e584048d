package ec2

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// allows reports whether instances of the type can have a topology. EC2 lists only some core counts for each type.
// Mica accepts every count up to the type's own.
func (t *InstanceType) allows(cores, threads int) bool {
	return cores >= 1 && cores <= t.cores() && threads >= 1 && threads <= t.ThreadsPer
}

// fitCPU returns an instance's CPU options under this type. A custom topology stays if the type allows it.
func (t *InstanceType) fitCPU(o model.CPUOptions) model.CPUOptions {
	if !o.Custom || !t.allows(o.Cores, o.Threads) {
		o.Cores, o.Threads = t.cores(), t.ThreadsPer
	}
	o.Custom = o.Cores != t.cores() || o.Threads != t.ThreadsPer
	return o
}

// changeCPU applies the CPU options of a request, which may be nil, to those of an instance.
func changeCPU(c *action.Call, t *InstanceType, o model.CPUOptions, in *gen.CpuOptionsRequest) (model.CPUOptions, error) {
	switch {
	case in == nil:
		return t.fitCPU(o), nil
	case ptr.Val(in.AmdSevSnp) == "enabled":
		return o, apierr.New("Unsupported", "The requested configuration is currently not supported: AMD SEV-SNP.")
	case t.Arch == archARM && ptr.Val(in.NestedVirtualization) == model.NestedEnabled:
		return o, apierr.New("Unsupported", "The requested configuration is currently not supported: nested virtualization on arm64.")
	case (in.CoreCount == nil) != (in.ThreadsPerCore == nil):
		return o, apierr.New("InvalidParameterCombination", "CoreCount and ThreadsPerCore must be specified together.")
	case in.CoreCount != nil:
		o.Cores, o.Threads, o.Custom = int(*in.CoreCount), int(*in.ThreadsPerCore), true
		if !t.allows(o.Cores, o.Threads) {
			return o, apierr.New("Unsupported", "The requested configuration is currently not supported: "+
				"%s allows 1 to %d cores with 1 to %d threads per core. Choose values in these ranges, or a larger type.",
				t.Name, t.cores(), t.ThreadsPer)
		}
	}
	o.Nested = cmp.Or(ptr.Val(in.NestedVirtualization), o.Nested)
	if o = t.fitCPU(o); !o.IsDefault() && !c.Knows(schema.GuestHardware) {
		return o, store.ErrUpgrading
	}
	return o, nil
}

func (a *API) modifyCPUOptions(c *action.Call, in *gen.ModifyInstanceCpuOptionsRequest) (*gen.ModifyInstanceCpuOptionsResult, error) {
	i, err := getInstance(c, in.InstanceId)
	switch {
	case err != nil:
		return nil, err
	case in.CoreCount == nil && in.ThreadsPerCore == nil && in.NestedVirtualization == nil:
		return nil, apierr.New("MissingParameter", "Specify CoreCount and ThreadsPerCore, or NestedVirtualization.")
	case i.state != model.StateStopped:
		return nil, apierr.New("IncorrectInstanceState", "The instance '%s' is not in the 'stopped' state.", i.ID)
	}
	if err := resource.CheckNotHibernated(c, i.ID); err != nil {
		return nil, err
	}
	t, err := a.instanceType(c, &i.Type)
	if err != nil {
		return nil, err
	}
	next := *i.Instance
	next.CPU, err = changeCPU(c, t, i.CPU, &gen.CpuOptionsRequest{
		CoreCount: in.CoreCount, ThreadsPerCore: in.ThreadsPerCore, NestedVirtualization: in.NestedVirtualization,
	})
	if err != nil {
		return nil, err
	}
	shown := toCPUOptions(next.CPU)
	return &gen.ModifyInstanceCpuOptionsResult{
		InstanceId: &i.ID, CoreCount: shown.CoreCount, ThreadsPerCore: shown.ThreadsPerCore,
		NestedVirtualization: shown.NestedVirtualization,
	}, store.Instances.Put(c.Tx, &next)
}

func (a *API) cpuOptions(i *instanceRow) *gen.CpuOptions {
	if i.CPU.Cores > 0 {
		return toCPUOptions(i.CPU)
	}
	if t := a.deps.Types.Get(i.Type); t != nil {
		return toCPUOptions(t.fitCPU(i.CPU))
	}
	if i.boot != nil { // the operator has removed the type
		return toCPUOptions(model.CPUOptions{Cores: i.boot.VCPUs, Threads: 1})
	}
	return nil
}

func toCPUOptions(o model.CPUOptions) *gen.CpuOptions {
	out := &gen.CpuOptions{CoreCount: new(int64(o.Cores)), ThreadsPerCore: new(int64(o.Threads))}
	out.NestedVirtualization = ptr.NonZero(o.Nested)
	return out
}

// toVCPUs shows a type's default topology and the values that CPU options can have.
func toVCPUs(t *InstanceType) *gen.VCpuInfo {
	upTo := func(last int) []int64 {
		out := make([]int64, last)
		for n := range out {
			out[n] = int64(n + 1)
		}
		return out
	}
	return &gen.VCpuInfo{
		DefaultVCpus: new(int64(t.VCPUs)), DefaultCores: new(int64(t.cores())), DefaultThreadsPerCore: new(int64(t.ThreadsPer)),
		ValidCores: upTo(t.cores()), ValidThreadsPerCore: upTo(t.ThreadsPer),
	}
}

// noProcessor is the error for a hibernated instance whose processor no available host has.
func noProcessor(i *model.Instance, p scheduler.Processor) error {
	return apierr.New("IncorrectInstanceState", "The instance '%s' cannot resume: it was hibernated on the processor '%s', "+
		"and the available hosts with its volumes have a different one. Start it when a host with that processor is available, "+
		"or discard its memory by calling StopInstances with Force.", i.ID, cmp.Or(p.Common.Name, p.Model, p.Accel))
}
