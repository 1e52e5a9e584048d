package ec2

import (
	"math"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// The default capacity quotas of accounts other than the operator's. EC2 starts with 5 vCPUs and 50 TiB for each volume
// type. A private cloud has less storage to give away, and its users need more vCPUs.
const (
	someVCPUs = 32
	someGiB   = 1024
)

// vcpuClass is a group of instance families whose vCPUs EC2 counts together (EC2 user guide,
// "Amazon EC2 instance type quotas").
type vcpuClass struct {
	name     string
	families []string // name prefixes
	code     string
	title    string
}

// vcpuClasses lists the standard class last, because it matches all remaining families.
var vcpuClasses = []vcpuClass{
	{"hpc", []string{"hpc"}, "L-F7808C92", "Running On-Demand HPC instances"},
	{"inf", []string{"inf"}, "L-1945791B", "Running On-Demand Inf instances"},
	{"trn", []string{"trn"}, "L-2C3B7624", "Running On-Demand Trn instances"},
	{"dl", []string{"dl"}, "L-6E869C2A", "Running On-Demand DL instances"},
	{"high-memory", []string{"u-", "u7"}, "L-43DA4232", "Running On-Demand High Memory instances"},
	{"f", []string{"f1", "f2"}, "L-74FC7D96", "Running On-Demand F instances"},
	{"g", []string{"g2", "g3", "g4", "g5", "g6", "gr", "vt"}, "L-DB2E81BA", "Running On-Demand G and VT instances"},
	{"p", []string{"p2", "p3", "p4", "p5", "p6"}, "L-417A185B", "Running On-Demand P instances"},
	{"x", []string{"x1", "x2", "x8"}, "L-7295265B", "Running On-Demand X instances"},
	{"standard", []string{""}, "L-1216C47A", "Running On-Demand Standard (A, C, D, H, I, M, R, T, Z) instances"},
}

func (k *vcpuClass) has(instanceType string) bool {
	return slices.ContainsFunc(k.families, func(family string) bool { return strings.HasPrefix(instanceType, family) })
}

func classOf(instanceType string) *vcpuClass {
	for i := range vcpuClasses {
		if vcpuClasses[i].has(instanceType) {
			return &vcpuClasses[i]
		}
	}
	return nil // unreachable: the last class matches every family
}

func (k *vcpuClass) quota() quota.Quota {
	return quota.Quota{Name: "vcpus-" + k.name, Default: someVCPUs, Error: "VcpuLimitExceeded", Noun: "vCPUs", AWS: "ec2/" + k.code, Title: k.title, Capacity: true}
}

var (
	quotaSnapshots = quota.Quota{Name: "snapshots-per-region", Default: 10000, Error: "SnapshotLimitExceeded", Noun: "snapshots", AWS: "ebs/L-309BACF6", Title: "Snapshots per Region", Capacity: true}
	quotaHosts     = resource.NewQuota(quota.Quota{
		Name: "dedicated-hosts-per-region", Default: 0, Error: "HostLimitExceeded",
		Noun: "Dedicated Hosts", AWS: "ec2", Title: "Dedicated Hosts per Region", Capacity: true,
	}, resource.Total(store.DedicatedHostsByAccount, func(d *model.DedicatedHost) bool { return d.Released.IsZero() }))
)

// volumeCodes has the Service Quotas code for the storage of each volume type.
var volumeCodes = []struct{ kind, code, title string }{
	{"gp2", "L-D18FCD1D", "General Purpose SSD (gp2)"},
	{"gp3", "L-7A658B76", "General Purpose SSD (gp3)"},
	{"io1", "L-FD252861", "Provisioned IOPS SSD (io1)"},
	{"io2", "L-09BD8365", "Provisioned IOPS SSD (io2)"},
	{"sc1", "L-17AF77E8", "Cold HDD (sc1)"},
	{"st1", "L-82ACEF56", "Throughput Optimized HDD (st1)"},
	{"standard", "L-9CF3C2EB", "Magnetic (standard)"},
}

func quotaGiB(kind string) quota.Quota {
	q := quota.Quota{Name: "gib-" + kind, Default: someGiB, Error: "VolumeLimitExceeded", Noun: "GiB of " + kind + " volumes", AWS: "ebs", Capacity: true, Per: 1024}
	for _, v := range volumeCodes {
		if v.kind == kind {
			q.AWS, q.Title = "ebs/"+v.code, "Storage for "+v.title+" volumes, in TiB"
		}
	}
	return q
}

func capacityQuotas() []quota.Quota {
	out := []quota.Quota{quotaSnapshots, quotaDevices, quotaMemory, quotaVolumeGiB, quotaSnapshotGiB, quota.ReplicaGiB, quotaStore}
	for i := range vcpuClasses {
		out = append(out, vcpuClasses[i].quota())
	}
	for _, v := range volumeCodes {
		out = append(out, quotaGiB(v.kind))
	}
	return out
}

// vcpus returns how many vCPUs an account's running instances of a class have in a region, and how
// many more its capacity reservations keep free.
func (t *TypeTable) vcpus(r store.Reader, account, region string, class *vcpuClass) (running, reserved int) {
	for i, n := range store.RunningTypes(r, account, region) {
		if !class.has(i.Type) || classOf(i.Type) != class {
			continue
		}
		if instanceType := t.Get(i.Type); instanceType != nil {
			running += n * instanceType.VCPUs
		} else if b := store.Boots.Get(r, model.BootID(i.ID, i.Epoch)); b != nil { // the type is no longer on offer
			running += n * b.VCPUs
		}
	}
	for cr := range store.CapacityReservationsByAccount.All(r, account) {
		if cr.Region == region && cr.State == model.ReservationActive && classOf(cr.InstanceType) == class {
			reserved += cr.Available() * cr.VCPUs
		}
	}
	return running, reserved
}

// instanceRoom is how many more instances of one size a quota allows.
type instanceRoom struct {
	total      int   // including those that would use the account's capacity reservations, which the quota counts already
	unreserved int   // outside the reservations
	exceeded   error // for a request that needs more
}

var unlimitedRoom = instanceRoom{total: math.MaxInt, unreserved: math.MaxInt}

// roomFor returns how many instances of the same size fit into the quota that running instances leave.
func roomFor(each, left, reserved int, exceeded error) instanceRoom {
	return instanceRoom{total: left / max(each, 1), unreserved: (left - reserved) / max(each, 1), exceeded: exceeded}
}

// instanceRooms returns the caller's room under the quotas of vCPUs, memory and instance store.
func (a *API) instanceRooms(c *action.Call, instanceType string, size lifecycle.Size) [3]instanceRoom {
	class, vcpus := classOf(instanceType), unlimitedRoom
	if limit := a.cloud.Limit(c, class.quota()); limit != quota.Unlimited {
		running, reserved := a.deps.Types.vcpus(c, c.Account, c.Region, class)
		vcpus = roomFor(size.VCPUs, limit-running, reserved, tooManyVCPUs(limit))
	}
	return [3]instanceRoom{vcpus, a.memoryRoom(c, size.MemoryMiB), a.storeRoom(c, instanceType)}
}

func tooManyVCPUs(limit int) error {
	return apierr.New("VcpuLimitExceeded", "You have requested more vCPU capacity than your current vCPU limit of %d allows for the instance bucket that the specified instance type belongs to. "+
		"Request an increase through Service Quotas, or ask the operator of this cloud.", limit)
}

// affordable returns how many of the instances of a launch the account's quotas allow at most.
func (a *API) affordable(c *action.Call, l *launch, least, most int) (int, error) {
	for _, room := range a.instanceRooms(c, l.instanceType.Name, l.instanceType.size()) {
		if most = min(most, room.total); most < least {
			return 0, room.exceeded
		}
	}
	gib, total := map[string]int{}, 0
	for _, s := range l.volumes {
		gib[s.shape.Type] += s.shape.SizeGiB
		total += s.shape.SizeGiB
	}
	for kind, each := range gib {
		if room, limit := a.gibRoom(c, kind); each > 0 && room < most*each {
			if most = room / each; room < 0 || most < least {
				return 0, tooManyGiB(kind, limit)
			}
		}
	}
	most, err := a.withinVolumeTotal(c, total, least, most)
	if err != nil {
		return 0, err
	}
	return a.withinDeviceQuota(c, l.instanceType, least, most)
}

// paid drops the assignments that exceed the account's quota. Assignments in the account's reservations are already
// counted in the quota.
func (a *API) paid(c *action.Call, l *launch, assignments []scheduler.Assignment) ([]scheduler.Assignment, error) {
	for _, room := range a.instanceRooms(c, l.instanceType.Name, l.instanceType.size()) {
		if room.unreserved >= len(assignments) {
			continue
		}
		var kept []scheduler.Assignment
		for _, s := range assignments {
			if s.Reservation == "" {
				if room.unreserved < 1 {
					continue
				}
				room.unreserved--
			}
			kept = append(kept, s)
		}
		assignments = kept
		if len(kept) < int(*l.in.MinCount) {
			return nil, room.exceeded
		}
	}
	return assignments, nil
}

// moreInstances refuses n more instances, or reservation slots, if the caller's vCPU or memory quota does not allow them.
func (a *API) moreInstances(c *action.Call, instanceType string, size lifecycle.Size, n int) error {
	for _, room := range a.instanceRooms(c, instanceType, size) {
		if room.unreserved < n {
			return room.exceeded
		}
	}
	return nil
}

// gibRoom returns how many GiB more of a type of volume the caller may have.
func (a *API) gibRoom(c *action.Call, kind string) (room, limit int) {
	if limit = a.cloud.Limit(c, quotaGiB(kind)); limit == quota.Unlimited {
		return limit, limit
	}
	return limit - store.VolumeGiB(c, c.Account, c.Region, kind), limit
}

func tooManyGiB(kind string, limit int) error {
	return apierr.New("VolumeLimitExceeded",
		"You have exceeded your maximum %s storage limit of %d GiB in this region. "+
			"Request an increase through Service Quotas, or ask the operator of this cloud.", kind, limit)
}

// moreGiB refuses a change of a volume's shape that the caller's quotas do not allow. from is zero for a new volume.
func (a *API) moreGiB(c *action.Call, from, to model.VolumeShape) error {
	ofType := to.SizeGiB
	if from.Type == to.Type {
		ofType -= from.SizeGiB
	}
	if room, limit := a.gibRoom(c, to.Type); ofType > 0 && room < ofType {
		return tooManyGiB(to.Type, limit)
	}
	_, err := a.withinVolumeTotal(c, to.SizeGiB-from.SizeGiB, 1, 1)
	return err
}

// Usage returns how much of a quota an account uses in a region. For a quota that applies to each VPC, group or other
// resource, it returns the highest usage. ok is false for an unknown quota.
func Usage(r store.Reader, types *TypeTable, account, region string, q *quota.Quota) (n int, ok bool) {
	for i := range vcpuClasses {
		if vcpuClasses[i].quota().Name == q.Name {
			running, reserved := types.vcpus(r, account, region, &vcpuClasses[i])
			return running + reserved, true
		}
	}
	if kind, ok := strings.CutPrefix(q.Name, "gib-"); ok {
		return store.VolumeGiB(r, account, region, kind), true
	}
	switch q.Name {
	case quotaStore.Name:
		return storeGB(r, account, region), true
	case quotaDevices.Name:
		return devicesInUse(r, types, account, region), true
	case quotaSnapshots.Name:
		return store.SnapshotsByOwner.Count(r, store.Key(account, region)), true
	case quotaSnapshotGiB.Name:
		return store.SnapshotGiB(r, account, region), true
	case quota.ReplicaGiB.Name:
		return lifecycle.AccountReplicatedGiB(r, account, region), true
	case quotaVolumeGiB.Name:
		return volumeGiB(r, account, region), true
	case quotaMemory.Name:
		running, reserved := types.memoryMiB(r, account, region)
		return (running + reserved + 1023) >> 10, true
	}
	if used := resource.UsageOf(q.Name); used != nil {
		return used(r, model.Owned{Account: account, Region: region}), true
	}
	return 0, false
}
