package recovery

import (
	"cmp"
	"encoding/base64"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/relaunch"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/base/units"
	"github.com/micacloud/mica/internal/guest/requirements"
)

// Sender describes instances for one site.
type Sender struct {
	// State is the state at the time of the snapshots.
	State store.Reader
	Site  string
	// Snapshots has the snapshot of each volume, by the volume's ID.
	Snapshots map[string]*model.Snapshot
	// Key returns the key of a snapshot's blocks.
	Key func(*model.Snapshot) ([]byte, error)
}

// DescribeCloud describes all instances, and says what else the cloud has.
func (s Sender) DescribeCloud() *Description {
	var all []*model.Instance
	for i := range store.Instances.List(s.State) {
		// The instances of an account that is being deleted are of no use. That includes those of an ending drill.
		account := store.Accounts.Get(s.State, i.Account)
		if i.Effective() != model.WantTerminated && account != nil && account.Removal.Began.IsZero() && !s.isInDrill(i) {
			all = append(all, i)
		}
	}

	d := s.Describe(all[:min(len(all), MaxInstances)])
	if len(all) > MaxInstances {
		d.Omitted = append(d.Omitted, fmt.Sprintf("%d %s of %d", len(all)-MaxInstances, beyondLimit, MaxInstances))
	}
	d.Omitted = append(d.Omitted, s.otherData()...)
	return d
}

func (s Sender) isInDrill(i *model.Instance) bool {
	for site := range store.Sites.List(s.State) {
		if p := store.SitePairs.Get(s.State, store.Key(site.Name, i.ID)); p != nil && p.Drill {
			return true
		}
	}
	return false
}

// otherData counts the data that is in a backup, but belongs to no instance.
func (s Sender) otherData() (omitted []string) {
	detached := 0
	for v := range store.Volumes.List(s.State) {
		if v.Instance == "" && v.FileSystem == "" && v.State == model.VolumeAvailable && !v.Bin.Holds() {
			detached++
		}
	}

	counts := map[string]int{
		"detached volume": detached,
		"S3 bucket":       store.Buckets.Len(s.State),
		"EFS file system": store.FileSystems.Len(s.State),
	}
	for _, noun := range slices.Sorted(maps.Keys(counts)) {
		if counts[noun] > 0 {
			omitted = append(omitted, units.Count(counts[noun], noun)+", which only a restore of the whole cloud brings back")
		}
	}
	return omitted
}

// Describe describes some instances and their VPCs. It leaves out an instance whose disks are not all in the snapshots.
func (s Sender) Describe(instances []*model.Instance) *Description {
	instances = slices.Clone(instances)
	slices.SortStableFunc(instances, func(a, b *model.Instance) int { return cmp.Compare(startOrder(a), startOrder(b)) })

	d := new(Description)
	interfaces := map[string]bool{}
	for _, i := range instances {
		described, err := s.instance(i)
		if err != nil {
			d.Omitted = append(d.Omitted, fmt.Sprintf("the instance %s: %v", strings.TrimSpace(i.ID+" "+i.Tags["Name"]), err))
			continue
		}
		d.Instances = append(d.Instances, *described)
		for _, nic := range described.Interfaces {
			interfaces[nic.ID] = true
		}
	}

	for _, i := range d.Instances {
		if d.FindVPC(i.VPC) == nil {
			d.VPCs = append(d.VPCs, s.vpc(store.VPCs.Get(s.State, i.VPC), interfaces))
		}
	}
	return d
}

// MayOmit reports whether a description with some omissions may lack an instance. A long list has lost its end.
func MayOmit(omitted []string, i *model.Instance) bool {
	return len(omitted) >= maxNotes || slices.ContainsFunc(omitted, func(what string) bool {
		return strings.Contains(what, i.ID) || strings.Contains(what, beyondLimit)
	})
}

const beyondLimit = "instances beyond the limit"

func startOrder(i *model.Instance) int {
	order, _ := i.StartOrder()
	return order
}

func (s Sender) resource(id string, tags model.Tags) Resource {
	r := Resource{ID: id, Tags: carriedTags(tags)}
	if p := store.SitePairs.Get(s.State, store.Key(s.Site, id)); p != nil {
		r.Origin = p.There
	}
	return r
}

func (s Sender) instance(i *model.Instance) (*Instance, error) {
	out := &Instance{
		Resource:     s.resource(i.ID, i.Tags),
		Account:      cmp.Or(ptr.Val(store.Accounts.Get(s.State, i.Account)).Name, i.Account),
		Region:       i.Region,
		Running:      i.Effective() == model.WantRunning,
		Type:         i.Type,
		Arch:         i.Arch,
		Windows:      i.Platform == model.PlatformWindows,
		Firmware:     i.Firmware,
		Requirements: requirements.Set{CPULevel: lifecycle.Requirements(i).CPULevel}.String(),
		KeyName:      i.KeyName,
		PublicKey:    i.PublicKey,
		Settings:     settingsOf(i),
		VPC:          i.VPCID,
		Omitted:      s.omittedOf(i),
	}
	if set := i.HardwareSet(); set != model.HardwareVirtio { // it may be the image's
		out.Tags[model.TagHardware] = set
	}
	if b := lifecycle.Boot(s.State, i); b != nil {
		out.VCPUs, out.MemoryMiB = b.VCPUs, b.MemoryMiB
	}

	if store.VPCs.Get(s.State, i.VPCID) == nil || len(i.Interfaces) == 0 {
		return nil, errors.New("it has no network")
	}
	for _, id := range i.Interfaces {
		s.addInterface(out, store.Interfaces.Get(s.State, id))
	}
	return out, s.addDisks(out, i)
}

// settingsOf returns the parameters of RunInstances that launchSettings allows.
func settingsOf(i *model.Instance) Settings {
	all := Settings{
		"UserData":                                           base64.StdEncoding.EncodeToString(i.UserData),
		"InstanceInitiatedShutdownBehavior":                  i.ShutdownAction,
		"DisableApiStop":                                     ifTrue(i.NoAPIStop),
		"DisableApiTermination":                              ifTrue(i.NoAPITerminate),
		"Monitoring.Enabled":                                 ifTrue(i.Monitoring),
		"HibernationOptions.Configured":                      ifTrue(i.Hibernation),
		"MaintenanceOptions.AutoRecovery":                    i.AutoRecovery,
		"CreditSpecification.CpuCredits":                     i.CreditSpec,
		"MetadataOptions.HttpTokens":                         i.Metadata.HTTPTokens,
		"MetadataOptions.HttpEndpoint":                       i.Metadata.HTTPEndpoint,
		"MetadataOptions.HttpProtocolIpv6":                   i.Metadata.HTTPIPv6,
		"MetadataOptions.InstanceMetadataTags":               i.Metadata.InstanceTags,
		"PrivateDnsNameOptions.HostnameType":                 i.Hostname,
		"PrivateDnsNameOptions.EnableResourceNameDnsARecord": ifTrue(i.ARecord),
		"CpuOptions.NestedVirtualization":                    i.CPU.Nested,
	}
	if i.Metadata.HopLimit > 0 {
		all["MetadataOptions.HttpPutResponseHopLimit"] = strconv.Itoa(i.Metadata.HopLimit)
	}
	if i.CPU.Custom {
		all["CpuOptions.CoreCount"] = strconv.Itoa(i.CPU.Cores)
		all["CpuOptions.ThreadsPerCore"] = strconv.Itoa(i.CPU.Threads)
	}

	maps.DeleteFunc(all, func(_, value string) bool { return value == "" })
	return all
}

func ifTrue(b bool) string {
	if b {
		return "true"
	}
	return ""
}

// omittedOf says what an instance has that stays behind.
func (s Sender) omittedOf(i *model.Instance) (omitted []string) {
	add := func(has bool, what string) {
		if has {
			omitted = append(omitted, what)
		}
	}
	_, profile, _ := strings.Cut(i.Profile.ARN, "/")
	group := i.Tags["aws:autoscaling:groupName"]

	add(profile != "", "its role (the instance profile "+profile+")")
	add(group != "", "its Auto Scaling group "+group)
	add(store.TargetsByTarget.First(s.State, i.ID) != nil, "its load balancer")
	add(len(i.Devices) > 0, "its host devices")
	add(i.Store.Disks > 0, "the content of its instance store")
	add(i.Memory != "", "its hibernated memory")
	add(i.Spot.Request != "", "its Spot request; it runs on demand")
	add(i.Placement.GroupID != "", "its placement group")
	add(i.Placement.Tenancy == "host" || i.Placement.Tenancy == "dedicated", "its dedicated tenancy")
	add(i.Placement.Target != "", "its Capacity Reservation")
	for _, key := range slices.Sorted(maps.Keys(i.Tags)) {
		add(isRunLimit(key), "its tag "+key)
	}
	return omitted
}

func (s Sender) addInterface(to *Instance, n *model.Interface) {
	if n.LAN != "" {
		to.Omitted = append(to.Omitted, "its connection to a LAN")
		if n.DeviceIndex > 0 {
			return
		}
	}

	out := Interface{
		Resource:    s.resource(n.ID, n.Tags),
		Index:       n.DeviceIndex,
		Subnet:      n.Subnet,
		MAC:         n.MAC,
		Addresses:   n.PrivateIPs(),
		IPv6:        len(n.IPv6),
		Groups:      n.Groups,
		Description: n.Description,
		Router:      !n.SourceDestCheck,
		Public:      n.AutoPublicIP || n.PublicIP.IsValid(),
		Elastic:     n.PublicIP.IsValid() && store.ElasticIPsByInterface.First(s.State, n.ID) != nil,
	}
	for _, address := range n.PublicIPs() {
		to.Omitted = append(to.Omitted, "its public address "+address.String())
	}
	if len(n.IPv6)+len(n.IPv6Prefixes) > 0 {
		to.Omitted = append(to.Omitted, "its IPv6 addresses")
	}
	if n.Tracking != (model.ConnectionTracking{}) {
		to.Omitted = append(to.Omitted, "its timeouts for connection tracking")
	}
	to.Interfaces = append(to.Interfaces, out)
}

// Volumes returns the volumes of an instance that a recovery needs, the root volume first. It returns nil without a root volume.
func Volumes(r store.Reader, i *model.Instance) []*model.Volume {
	root := store.Volumes.Get(r, i.RootVolume)
	if root == nil {
		return nil
	}
	return append([]*model.Volume{root}, slices.DeleteFunc(lifecycle.DataVolumes(r, i), (*model.Volume).IsCD)...)
}

func (s Sender) addDisks(to *Instance, i *model.Instance) error {
	volumes := Volumes(s.State, i)
	if len(volumes) == 0 {
		return errors.New("it has no root volume")
	}
	if slices.ContainsFunc(lifecycle.DataVolumes(s.State, i), (*model.Volume).IsCD) {
		to.Omitted = append(to.Omitted, "its CD")
	}

	for _, v := range volumes {
		x := s.Snapshots[v.ID]
		if x == nil {
			return fmt.Errorf("its volume %s is not in the backup", v.ID)
		}
		key, err := s.Key(x)
		if err != nil {
			return err
		}
		if to.Saved.IsZero() || x.Created.Before(to.Saved) {
			to.Saved = x.Created
		}

		iops, throughput := relaunch.Rates(v.Shape())
		to.Disks = append(to.Disks, Disk{
			Resource:            Resource{ID: v.ID, Tags: carriedTags(v.Tags)},
			Device:              v.Device,
			SizeGiB:             max(v.SizeGiB, x.SizeGiB),
			Type:                v.Type,
			IOPS:                ptr.Val(iops),
			Throughput:          ptr.Val(throughput),
			DeleteOnTermination: v.DeleteOnTermination,
			Encrypted:           v.KMSKey != "",
			Snapshot:            x.ID,
			Key:                 key,
		})
	}
	return nil
}
