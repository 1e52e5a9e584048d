package ec2_test

import (
	"fmt"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// changeHost edits the row of the cloud's first host.
func (c *cloud) changeHost(change func(*model.Host)) {
	c.t.Helper()
	c.update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-a1")
		change(&h)
		return store.Hosts.Put(tx, &h)
	})
}

func (c *cloud) hostOffers(features ...string) {
	c.t.Helper()
	c.changeHost(func(h *model.Host) { h.Features = append([]string{model.FeatureSavedMemory}, features...) })
}

func (c *cloud) wantHardware(id string, want model.Hardware) {
	c.t.Helper()
	if got := lifecycle.Boot(c.db.Stale(), c.row(id)).Hardware; got != want {
		c.t.Errorf("the guest gets %+v, want %+v", got, want)
	}
}

func (c *cloud) wantCPUOptions(id, want string) {
	c.t.Helper()
	o := c.describe(id).CpuOptions
	got := fmt.Sprintf("%dx%d", *o.CoreCount, *o.ThreadsPerCore)
	if o.NestedVirtualization != nil {
		got += " " + *o.NestedVirtualization
	}
	if got != want {
		c.t.Errorf("DescribeInstances shows %s, want %s", got, want)
	}
}

func TestGuestsGetTheTopologyThatTheAPIShows(t *testing.T) {
	c := newCloud(t)
	c.wantHardware(c.run(), model.Hardware{}) // on a host of an older release
	c.hostOffers(model.FeatureHardware)
	for name, want := range map[string]model.Hardware{
		"t2.nano":    {Cores: 1, Threads: 1, NetQueues: 1, IOThreads: 1},
		"t3.nano":    {Cores: 1, Threads: 2, NetQueues: 2, IOThreads: 1},
		"c5.4xlarge": {Cores: 8, Threads: 2, NetQueues: 8, IOThreads: 4},
	} {
		id := c.run("InstanceType", name)
		c.wantHardware(id, want)
		c.wantCPUOptions(id, fmt.Sprintf("%dx%d", want.Cores, want.Threads))
	}
	info := ok[gen.DescribeInstanceTypesResult](c, "DescribeInstanceTypes", "InstanceType.1", "c5.2xlarge").InstanceTypes[0].VCpuInfo
	if got := fmt.Sprint(info.ValidCores, info.ValidThreadsPerCore); got != "[1 2 3 4] [1 2]" {
		t.Errorf("valid cores and threads: %s", got)
	}
}

func TestLaunchWithCPUOptions(t *testing.T) {
	c := newCloud(t)
	topology := func(cores, threads string) []string {
		return []string{"InstanceType", "c5.2xlarge", "CpuOptions.CoreCount", cores, "CpuOptions.ThreadsPerCore", threads}
	}
	nested := []string{"CpuOptions.NestedVirtualization", "enabled"}
	c.run(topology("4", "2")...) // the type's own values need no newer host
	c.fails("InsufficientInstanceCapacity", "", "RunInstances", c.launch(topology("3", "1")...)...)
	c.hostOffers(model.FeatureHardware)
	c.fails("InsufficientInstanceCapacity", "", "RunInstances", c.launch(nested...)...)
	for _, bad := range [][2]string{{"5", "1"}, {"0", "1"}, {"-1", "-2"}, {"1", "3"}, {"1", "0"}} {
		c.fails("Unsupported", "1 to 4 cores", "RunInstances", c.launch(topology(bad[0], bad[1])...)...)
	}
	c.fails("InvalidParameterValue", "", "RunInstances", c.launch("CpuOptions.NestedVirtualization", "on")...)

	c.hostOffers(model.FeatureHardware, model.FeatureNested)
	ok[gen.CreateLaunchTemplateResult](c, "CreateLaunchTemplate", "LaunchTemplateName", "nested",
		"LaunchTemplateData.CpuOptions.CoreCount", "3", "LaunchTemplateData.CpuOptions.ThreadsPerCore", "1",
		"LaunchTemplateData.CpuOptions.NestedVirtualization", "enabled")
	for _, id := range []string{
		c.run(append(topology("3", "1"), nested...)...),
		c.run("InstanceType", "c5.2xlarge", "LaunchTemplate.LaunchTemplateName", "nested"),
	} {
		c.wantCPUOptions(id, "3x1 enabled")
		c.wantHardware(id, model.Hardware{Cores: 3, Threads: 1, Nested: "enabled", NetQueues: 3, IOThreads: 1})
		if held := lifecycle.Boot(c.db.Stale(), c.row(id)).VCPUs; held != 8 {
			t.Errorf("the boot holds %d vCPUs of its host, want the type's 8", held)
		}
	}
}

func TestModifyInstanceCPUOptions(t *testing.T) {
	const modify = "ModifyInstanceCpuOptions"
	c := newCloud(t)
	c.hostOffers(model.FeatureHardware)
	c.fails("IncorrectInstanceState", "stopped", modify, "InstanceId", c.running(), "NestedVirtualization", "disabled")
	hibernated := c.hibernated(model.Reason{Code: hibernateCode})
	c.fails("IncorrectInstanceState", "hibernated", modify, "InstanceId", hibernated, "NestedVirtualization", "disabled")

	id := c.stopped("InstanceType", "c5.2xlarge")
	c.fails("MissingParameter", "", modify, "InstanceId", id)
	c.fails("InvalidParameterCombination", "together", modify, "InstanceId", id, "CoreCount", "2")
	ok[gen.ModifyInstanceCpuOptionsResult](c, modify, "InstanceId", id, "CoreCount", "2", "ThreadsPerCore", "1")
	if out := ok[gen.ModifyInstanceCpuOptionsResult](c, modify, "InstanceId", id, "NestedVirtualization", "disabled"); *out.CoreCount != 2 {
		t.Errorf("changing another option left %d cores", *out.CoreCount)
	}
	for _, step := range [][2]string{{"c5.xlarge", "2x1 disabled"}, {"c5.large", "1x2 disabled"}, {"c5.xlarge", "2x2 disabled"}} {
		if _, _, err := c.raw("ModifyInstanceAttribute", "InstanceId", id, "InstanceType.Value", step[0]); err != nil {
			t.Fatal(err)
		}
		c.wantCPUOptions(id, step[1])
	}
	ok[gen.StartInstancesResult](c, "StartInstances", "InstanceId.1", id)
	c.wantHardware(id, model.Hardware{Cores: 2, Threads: 2, Nested: "disabled", NetQueues: 4, IOThreads: 1})
}

func TestAHibernatedGuestKeepsItsHardware(t *testing.T) {
	c := newCloud(t)
	old := c.hibernated(model.Reason{Code: hibernateCode})
	c.hostOffers(model.FeatureHardware)
	modern := c.hibernated(model.Reason{Code: hibernateCode})
	saved := lifecycle.Boot(c.db.Stale(), c.row(modern)).Hardware

	ok[gen.StartInstancesResult](c, "StartInstances", "InstanceId.1", old)
	c.wantHardware(old, model.Hardware{})
	c.hostOffers()
	c.fails("InsufficientInstanceCapacity", "", "StartInstances", "InstanceId.1", modern)
	c.hostOffers(model.FeatureHardware)
	ok[gen.StartInstancesResult](c, "StartInstances", "InstanceId.1", modern)
	c.wantHardware(modern, saved)
}

func TestAHibernatedGuestNeedsItsProcessor(t *testing.T) {
	const amd = "AuthenticAMD 25-1-1"
	c := newCloud(t)
	becomes := func(accel, cpu string) { c.changeHost(func(h *model.Host) { h.Accel, h.CPU = accel, cpu }) }
	becomes("kvm", amd)
	first, second := c.hibernated(model.Reason{Code: hibernateCode}), c.hibernated(model.Reason{Code: hibernateCode})
	becomes("tcg", "")
	c.fails("IncorrectInstanceState", amd, "StartInstances", "InstanceId.1", first)
	becomes("kvm", "GenuineIntel 6-85-7")
	c.fails("IncorrectInstanceState", amd, "StartInstances", "InstanceId.1", first)
	ok[gen.StopInstancesResult](c, "StopInstances", "InstanceId.1", first, "Force", "true")
	ok[gen.StartInstancesResult](c, "StartInstances", "InstanceId.1", first)
	becomes("kvm", amd)
	ok[gen.StartInstancesResult](c, "StartInstances", "InstanceId.1", second)
}

func TestLaunchesWithCPUOptionsAreNotFast(t *testing.T) {
	c := newCloud(t)
	c.hostOffers(model.FeatureHardware)
	ok[gen.EnableFastLaunchResult](c, "EnableFastLaunch", "ImageId", c.image)
	c.update(func(tx *store.Tx) error {
		return lifecycle.ReportTemplate(tx, store.FastLaunchesByRegion.First(tx, region).ID, "")
	})
	plain, custom := c.run("InstanceType", "t3.micro"), c.run("InstanceType", "t3.micro", "CpuOptions.NestedVirtualization", "disabled")
	if c.row(plain).Memory == "" || c.row(custom).Memory != "" {
		t.Errorf("template without CPU options: %q, with: %q", c.row(plain).Memory, c.row(custom).Memory)
	}
}
