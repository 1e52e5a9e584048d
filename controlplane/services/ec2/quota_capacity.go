package ec2

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
)

// What an account that is not the operator's may take of the hosts, unless it is granted more. EC2
// begins with 5 vCPUs and 50 TiB of each type of volume; clouds like this one have less of the one
// to give away, and guests more of the other to run.
const (
	someVCPUs = 32
	someGiB   = 1024
)

// vcpuClass is a group of instance families whose vCPUs EC2 counts together (EC2 user guide,
// "Amazon EC2 instance type quotas").
type vcpuClass struct {
	name     string
	families []string // what they begin with
	code     string
	title    string
}

// vcpuClasses has standard instances last: those are all others.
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
	return nil // never: the last has all
}

func (k *vcpuClass) quota() quota.Quota {
	return quota.Quota{Name: "vcpus-" + k.name, Default: someVCPUs, Error: "VcpuLimitExceeded", Noun: "vCPUs", AWS: "ec2/" + k.code, Title: k.title, Capacity: true}
}

var (
	quotaSnapshots = quota.Quota{Name: "snapshots-per-region", Default: 10000, Error: "SnapshotLimitExceeded", Noun: "snapshots", AWS: "ebs/L-309BACF6", Title: "Snapshots per Region", Capacity: true}
	quotaHosts     = quota.Quota{Name: "dedicated-hosts-per-region", Default: 0, Error: "HostLimitExceeded", Noun: "Dedicated Hosts", AWS: "ec2", Title: "Dedicated Hosts per Region", Capacity: true}
)

// volumeCodes are Service Quotas' for the storage of each type of volume.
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
	out := []quota.Quota{quotaSnapshots, quotaHosts, quotaDevices}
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
	for cr := range store.CapacityReservations.By(r, "account", account) {
		if cr.Region == region && cr.State == model.ReservationActive && classOf(cr.InstanceType) == class {
			reserved += cr.Available() * cr.VCPUs
		}
	}
	return running, reserved
}

// vcpuRoom returns how many vCPUs the caller may have besides those that run: in slots of its
// reservations, and elsewhere.
func (a *API) vcpuRoom(c *action.Call, instanceType string) (inSlots, elsewhere, limit int) {
	class := classOf(instanceType)
	if limit = a.cloud.Limit(c, class.quota()); limit == quota.Unlimited {
		return limit, limit, limit
	}
	running, reserved := a.deps.Types.vcpus(c, c.Account, c.Region, class)
	return limit - running, limit - running - reserved, limit
}

func tooManyVCPUs(limit int) error {
	return apierr.New("VcpuLimitExceeded", "You have requested more vCPU capacity than your current vCPU limit of %d allows for the instance bucket that the specified instance type belongs to. "+
		"Request an increase through Service Quotas, or ask the operator of this cloud.", limit)
}

// affordable returns how many of the instances of a launch the account's quotas allow at most.
func (a *API) affordable(c *action.Call, l *launch, least, most int) (int, error) {
	if room, _, limit := a.vcpuRoom(c, l.instanceType.Name); room < most*l.instanceType.VCPUs {
		if most = room / l.instanceType.VCPUs; room < 0 || most < least {
			return 0, tooManyVCPUs(limit)
		}
	}
	gib := map[string]int{}
	for _, s := range l.volumes {
		gib[s.shape.Type] += s.shape.SizeGiB
	}
	for kind, each := range gib {
		if room, limit := a.gibRoom(c, kind); each > 0 && room < most*each {
			if most = room / each; room < 0 || most < least {
				return 0, tooManyGiB(kind, limit)
			}
		}
	}
	return a.withinDeviceQuota(c, l.instanceType, least, most)
}

// paid drops the places that the account's quota does not allow. Those in its reservations are
// counted already.
func (a *API) paid(c *action.Call, l *launch, assignments []scheduler.Assignment) ([]scheduler.Assignment, error) {
	_, room, limit := a.vcpuRoom(c, l.instanceType.Name)
	if room >= len(assignments)*l.instanceType.VCPUs {
		return assignments, nil
	}
	var out []scheduler.Assignment
	for _, s := range assignments {
		if s.Reservation == "" {
			if room < l.instanceType.VCPUs {
				continue
			}
			room -= l.instanceType.VCPUs
		}
		out = append(out, s)
	}
	if len(out) < int(*l.in.MinCount) {
		return nil, tooManyVCPUs(limit)
	}
	return out, nil
}

// moreVCPUs refuses instances that the account's quota does not allow.
func (a *API) moreVCPUs(c *action.Call, instanceType string, vcpus int) error {
	if _, room, limit := a.vcpuRoom(c, instanceType); room < vcpus {
		return tooManyVCPUs(limit)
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

// moreGiB refuses storage that the account's quota does not allow.
func (a *API) moreGiB(c *action.Call, kind string, gib int) error {
	if room, limit := a.gibRoom(c, kind); gib > 0 && room < gib {
		return tooManyGiB(kind, limit)
	}
	return nil
}

// SnapshotQuota returns a function that looks up how many snapshots an account may have in a region. cloud has the limits that
// the operator set for all accounts.
func SnapshotQuota(cloud map[string]int) func(store.Reader, model.Owned) int {
	limits := quota.Limits{Cloud: cloud}
	return func(r store.Reader, o model.Owned) int { return limits.Of(r, o.Account, o.Region, &quotaSnapshots) }
}

// moreSnapshots refuses snapshots that the account's quota does not allow.
func (a *API) moreSnapshots(c *action.Call, n int) error {
	return a.cloud.CheckQuota(c, quotaSnapshots, store.Snapshots.Count(c, "owner", store.Key(c.Account, c.Region)), n)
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
	if q.Name == quotaDevices.Name {
		return devicesInUse(r, types, account, region), true
	}
	if q.Name == quotaSnapshots.Name {
		return store.Snapshots.Count(r, "owner", store.Key(account, region)), true
	}
	if used := rowUsage()[q.Name]; used != nil {
		return used(r, model.Owned{Account: account, Region: region}), true
	}
	return 0, false
}
