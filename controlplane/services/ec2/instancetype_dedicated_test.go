package ec2_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

const pinnedType = "d1.large"

func dedicatedCloud(t *testing.T) *cloud {
	types := ec2.StandardTypes()
	for _, it := range []ec2.InstanceType{
		{Name: pinnedType, VCPUs: 2, MemoryMiB: 1024, Dedicated: true},
		{Name: "d1.xlarge", VCPUs: 4, MemoryMiB: 4096, Dedicated: true},
		{Name: "d1.gpu", VCPUs: 2, MemoryMiB: 1024, Dedicated: true, Devices: map[string]int{"gpu": 1}},
	} {
		require.NoError(t, types.Add(it))
	}
	return newCloudWith(t, types)
}

// dedicate registers a host again with a node for each list of cores, such as "2,6 3,7". Each has 2 GiB in huge pages.
func (c *cloud) dedicate(host string, nodes ...string) {
	c.update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, host)
		h.Migration, h.Nodes = host+":7446", nil
		h.Features = []string{model.FeatureSavedMemory, model.FeatureHardware, model.FeatureDedicatedCores, model.FeatureHostDevices}
		for id, cores := range nodes {
			h.Nodes = append(h.Nodes, model.NUMANode{ID: id, Cores: strings.Fields(cores), HugePages: []model.HugePages{{SizeKiB: 2048, Count: 1024}}})
		}
		return store.Hosts.Put(tx, &h)
	})
}

func (c *cloud) wantPinned(id, want string) {
	c.t.Helper()
	b := lifecycle.Boot(c.db.Stale(), c.row(id))
	if got := fmt.Sprint(b.Host, b.Pinning.VCPUs, b.Pinning.Idle); got != want {
		c.t.Errorf("the guest is on %s, want %s", got, want)
	}
}

func (c *cloud) lacksNode(says string, params ...string) {
	c.t.Helper()
	c.fails("InsufficientInstanceCapacity", says, "RunInstances", c.launch(append([]string{"InstanceType", pinnedType}, params...)...)...)
}

func TestDedicatedCores(t *testing.T) {
	c := dedicatedCloud(t)
	c.lacksNode("a host without dedicated cores")
	c.dedicate("host-a1", "2,6 3,7")
	c.lacksNode("huge pages in the NUMA node", "InstanceType", "d1.xlarge")
	first := c.running("InstanceType", pinnedType, "CpuOptions.CoreCount", "1", "CpuOptions.ThreadsPerCore", "1")
	second := c.running("InstanceType", pinnedType)
	c.wantPinned(first, "host-a1[2] [6]")
	c.wantPinned(second, "host-a1[3 7] []")
	c.lacksNode("enough free dedicated cores")
	wantShared := func(mib int) {
		t.Helper()
		if u := store.HostUsage.Get(c.db.Stale(), "host-a1"); u.MemoryMiB != mib || (u.VCPUs > 0) != (mib > 0) {
			t.Errorf("the host's usage is %+v, want %d MiB", u, mib)
		}
	}
	wantShared(0)

	c.report(second, model.PhaseEnded, model.EndCrashed) // the restart keeps a core
	c.wantPinned(second, "host-a1[3 7] []")
	c.lacksNode("enough free dedicated cores")

	c.dedicate("host-a1", "2 6 7 8 9") // SMT was turned off, and the setting changed
	third := c.running("InstanceType", "t3.micro", "CpuOptions.CoreCount", "1", "CpuOptions.ThreadsPerCore", "1")
	if c.row(third).CPUClass != model.CPUBurstable {
		t.Errorf("the class of a t3 is %q", c.row(third).CPUClass)
	}
	ok[gen.StopInstancesResult](c, "StopInstances", "InstanceId.1", third)
	c.report(third, model.PhaseReleased, model.EndAsked)
	c.report(second, model.PhaseEnded, model.EndHost)
	c.wantPinned(second, "host-a1[7 8] []")

	ok[gen.StopInstancesResult](c, "StopInstances", "InstanceId.1", first)
	c.report(first, model.PhaseStopping, "")
	c.lacksNode("enough free dedicated cores")
	c.report(first, model.PhaseReleased, model.EndAsked)
	for id, to := range map[string]string{first: "m5.large", third: pinnedType} {
		if _, _, err := c.raw("ModifyInstanceAttribute", "InstanceId", id, "InstanceType.Value", to); err != nil {
			t.Fatal(err)
		}
		ok[gen.StartInstancesResult](c, "StartInstances", "InstanceId.1", id)
	}
	c.wantPinned(first, "host-a1[] []")
	c.wantPinned(third, "host-a1[2] []")
	wantShared(8192)
}

// A host whose memory is nearly all in huge pages has no shared capacity, so the index of hosts leaves it out.
func TestDedicatedCoresNeedNoSharedCapacity(t *testing.T) {
	c := dedicatedCloud(t)
	c.dedicate("host-a1", "2,6 3,7")
	c.update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-a1")
		h.MemoryMiB = 0
		if err := store.Hosts.Put(tx, &h); err != nil {
			return err
		}
		for n := range 100 { // a small region does not use the index
			other := *store.Hosts.Get(tx, "host-a1")
			other.ID, other.Name, other.Nodes, other.MemoryMiB = fmt.Sprint("host-x", n), fmt.Sprint("x", n), nil, 4096
			if err := store.Hosts.Put(tx, &other); err != nil {
				return err
			}
		}
		for _, h := range slices.Collect(store.Hosts.List(tx)) {
			if err := lifecycle.UpdateIndex(tx, scheduler.Policy{}, h.ID); err != nil {
				return err
			}
		}
		return nil
	})
	c.wantPinned(c.running("InstanceType", pinnedType), "host-a1[2 6] []")
}

func TestAStrayGuestKeepsItsCores(t *testing.T) {
	c := dedicatedCloud(t)
	c.dedicate("host-a1", "2,6 3,7")
	c.update(func(tx *store.Tx) error {
		return lifecycle.RecordStray(tx, &model.Stray{
			ID: "host-a1/i-1", Host: "host-a1", Instance: "i-1", Phase: model.PhaseRunning, VCPUs: 2, MemoryMiB: 1024,
			Pinning: model.Pinning{VCPUs: []int{2, 6}, PageKiB: 2048},
		})
	})
	c.wantPinned(c.run("InstanceType", pinnedType), "host-a1[3 7] []")
}

func TestDedicatedGuestsGetNewCores(t *testing.T) {
	c := dedicatedCloud(t)
	c.dedicate("host-a1", "2,6")
	id := c.running("InstanceType", pinnedType, "HibernationOptions.Configured", "true")
	ok[gen.StopInstancesResult](c, "StopInstances", "InstanceId.1", id, "Hibernate", "true")
	c.update(func(tx *store.Tx) error {
		end := lifecycle.BootReport{Instance: id, Epoch: 1, Phase: model.PhaseReleased, Cause: model.EndAsked, Reason: model.Reason{Code: hibernateCode}}
		return lifecycle.ReportBoot(tx, "host-a1", end)
	})
	c.running("InstanceType", pinnedType)
	c.fails("InsufficientInstanceCapacity", "dedicated cores", "StartInstances", "InstanceId.1", id)
	c.dedicate("host-a1", "2,6 3,7")
	ok[gen.StartInstancesResult](c, "StartInstances", "InstanceId.1", id)
	c.wantPinned(id, "host-a1[3 7] []")
	c.report(id, model.PhaseRunning, "")

	c.host("host-a2", zoneA, 64, 65536)
	c.dedicate("host-a2", "", "10-11")
	var drained lifecycle.EvacuationResult
	drain := func(tx *store.Tx) (err error) {
		drained, err = lifecycle.Evacuate(tx, "host-a1", scheduler.Policy{})
		return err
	}
	c.update(drain)
	if len(drained.Moving) != 1 || len(drained.Waiting) != 1 {
		t.Fatalf("the other host has one core, and the drain did %+v", drained)
	}
	to := lifecycle.IncomingMigration(c.db.Stale(), drained.Moving[0])
	if to.Pinning.Node != 1 || !slices.Equal(to.Pinning.VCPUs, []int{10, 11}) {
		t.Errorf("the guest migrates to %+v", to.Pinning)
	}
	c.report(to.Instance, model.PhaseEnded, model.EndMoved)
	c.wantPinned(to.Instance, "host-a2[10 11] []")
	waiting := drained.Waiting[0]
	c.update(drain)
	if !strings.Contains(drained.Stopped[waiting], "without enough free dedicated cores") {
		t.Errorf("for the second guest, the drain did %+v", drained)
	}
}

func TestDedicatedGuestsTakeDevicesOfTheirNode(t *testing.T) {
	c := dedicatedCloud(t)
	c.dedicate("host-a1", "", "2,6 3,7")
	c.update(func(tx *store.Tx) error {
		var found []model.FoundDevice
		for node := range 2 {
			found = append(found, model.FoundDevice{DeviceRef: model.DeviceRef{Kind: model.DevicePCI, Name: fmt.Sprint("card-", node)}, NUMANode: node})
		}
		err := lifecycle.ReportDevices(tx, "host-a1", found)
		for n := 0; n < len(found) && err == nil; n++ {
			_, err = lifecycle.AddDevice(tx, store.Hosts.Get(tx, "host-a1"), lifecycle.DeviceOffer{Name: found[n].Name, Class: "gpu"})
		}
		return err
	})
	i := c.row(c.run("InstanceType", "d1.gpu"))
	b := lifecycle.Boot(c.db.Stale(), i)
	if len(b.Devices) != 1 || b.Devices[0].Name != "card-1" {
		t.Errorf("the guest on node 1 has %+v", b.Devices)
	}
	if u := store.HostUsage.Get(c.db.Stale(), "host-a1"); u.LockedMiB != 0 {
		t.Errorf("huge pages count as %d MiB of locked shared memory", u.LockedMiB)
	}
	c.lacksNode("devices in the NUMA node of the cores", "InstanceType", "d1.gpu")
}

func TestLimitsOfDedicatedTypes(t *testing.T) {
	c := dedicatedCloud(t)
	c.dedicate("host-a1", "2,6 3,7")
	const says = "because it has dedicated cores"
	c.fails("Unsupported", says, "RunInstances", c.launch("InstanceType", pinnedType, "InstanceMarketOptions.MarketType", "spot")...)
	c.fails("Unsupported", says, "CreateCapacityReservation",
		"InstanceType", pinnedType, "InstancePlatform", "Linux/UNIX", "AvailabilityZone", zoneA, "InstanceCount", "1")
	c.fails("Unsupported", says, "EnableFastLaunch", "ImageId", c.image,
		"LaunchTemplate.LaunchTemplateId", c.template("pinned", "InstanceType", pinnedType), "LaunchTemplate.Version", "1")
	found := ok[gen.DescribeInstanceTypesResult](c, "DescribeInstanceTypes", "Filter.1.Name", "processor-info.supported-features",
		"Filter.1.Value.1", "dedicated-cores").InstanceTypes
	if len(found) != 3 || len(found[1].SupportedUsageClasses) != 1 || len(found[1].ProcessorInfo.SupportedFeatures) != 1 {
		t.Errorf("the filter finds %d types", len(found))
	}

	host := ok[gen.AllocateHostsResult](c, "AllocateHosts", "InstanceType", pinnedType, "AvailabilityZone", zoneA, "Quantity", "1").HostIds[0]
	c.wantPinned(c.run("InstanceType", pinnedType, "Placement.HostId", host), "host-a1[2 6] []")
	room := ok[gen.DescribeHostsResult](c, "DescribeHosts").Hosts[0].AvailableCapacity.AvailableInstanceCapacity[0]
	if *room.TotalCapacity != 2 || *room.AvailableCapacity != 1 {
		t.Errorf("the Dedicated Host has capacity for %d of %d", *room.AvailableCapacity, *room.TotalCapacity)
	}

	for _, it := range []ec2.InstanceType{
		{Name: "d1.odd", VCPUs: 1, MemoryMiB: 513, Dedicated: true}, {Name: "d1.both", VCPUs: 1, MemoryMiB: 512, Dedicated: true, Burstable: true},
	} {
		if err := ec2.StandardTypes().Add(it); err == nil {
			t.Errorf("%s is accepted", it.Name)
		}
	}
}
