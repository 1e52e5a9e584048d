package ec2

import (
	"cmp"
	"iter"
	"math"
	"slices"
	"strconv"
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

func (a *API) registerInstanceTypes(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "DescribeInstanceTypes"}, a.describeInstanceTypes)
	wire.Handle(r, wire.Spec{Name: "DescribeInstanceTypeOfferings"}, a.describeOfferings)
	a.registerRequirements(r)
}

// The firmware that types can start with.
var (
	bootModesNitro = []string{"legacy-bios", "uefi"}
	bootModesXen   = []string{"legacy-bios"}
)

type typeField = func(*InstanceType) []string

func alwaysType(v ...string) typeField { return func(*InstanceType) []string { return v } }

func number(v func(*InstanceType) int) typeField {
	return func(t *InstanceType) []string { return resource.IntValue(v(t)) }
}

func decimal(v func(*InstanceType) float64) typeField {
	return func(t *InstanceType) []string { return []string{strconv.FormatFloat(v(t), 'g', -1, 64)} }
}

var typeFilters = wire.FilterTable[*InstanceType]{Fields: map[string]typeField{
	"auto-recovery-supported":                                 alwaysType("false"),
	"bare-metal":                                              alwaysType("false"),
	"burstable-performance-supported":                         func(t *InstanceType) []string { return resource.BoolValue(t.Burstable) },
	"current-generation":                                      func(t *InstanceType) []string { return resource.BoolValue(!t.Previous) },
	"dedicated-hosts-supported":                               alwaysType("true"),
	"ebs-info.attachment-limit-type":                          resource.NoValue[*InstanceType],
	"ebs-info.maximum-ebs-attachments":                        resource.NoValue[*InstanceType],
	"ebs-info.ebs-optimized-info.baseline-bandwidth-in-mbps":  ebsRate(func(r EBSRate) float64 { return float64(r.BaselineMbps) }),
	"ebs-info.ebs-optimized-info.baseline-iops":               ebsRate(func(r EBSRate) float64 { return float64(r.BaselineIOPS) }),
	"ebs-info.ebs-optimized-info.baseline-throughput-in-mbps": ebsRate(func(r EBSRate) float64 { return float64(r.BaselineMbps) / 8 }),
	"ebs-info.ebs-optimized-info.maximum-bandwidth-in-mbps":   ebsRate(func(r EBSRate) float64 { return float64(r.MaximumMbps) }),
	"ebs-info.ebs-optimized-info.maximum-iops":                ebsRate(func(r EBSRate) float64 { return float64(r.MaximumIOPS) }),
	"ebs-info.ebs-optimized-info.maximum-throughput-in-mbps":  ebsRate(func(r EBSRate) float64 { return float64(r.MaximumMbps) / 8 }),
	"ebs-info.ebs-optimized-support":                          func(t *InstanceType) []string { return resource.StringValue(ebsOptimized(t)) },
	"ebs-info.encryption-support":                             alwaysType("supported"),
	"ebs-info.nvme-support":                                   func(t *InstanceType) []string { return resource.StringValue(nvmeSupport(t)) },
	"free-tier-eligible":                                      func(t *InstanceType) []string { return resource.BoolValue(t.FreeTier) },
	"hibernation-supported":                                   func(t *InstanceType) []string { return resource.BoolValue(t.hibernates()) },
	"hypervisor":                                              func(t *InstanceType) []string { return resource.StringValue(hypervisorName(t)) },
	"instance-storage-supported":                              func(t *InstanceType) []string { return resource.BoolValue(t.Store.Disks > 0) },
	"instance-type":                                           func(t *InstanceType) []string { return resource.StringValue(t.Name) },
	"memory-info.size-in-mib":                                 number(func(t *InstanceType) int { return t.MemoryMiB }),
	"network-info.efa-supported":                              alwaysType("false"),
	"network-info.ena-support":                                func(t *InstanceType) []string { return resource.StringValue(enaSupport(t)) },
	"network-info.encryption-in-transit-supported":            alwaysType("false"),
	"network-info.flexible-ena-queues-support":                alwaysType("unsupported"),
	"network-info.ipv4-addresses-per-interface":               number(func(t *InstanceType) int { return t.Addresses }),
	"network-info.ipv6-addresses-per-interface":               number(func(t *InstanceType) int { return t.Addresses }),
	"network-info.ipv6-supported":                             alwaysType("true"),
	"network-info.maximum-network-cards":                      alwaysType("1"),
	"network-info.maximum-network-interfaces":                 number(func(t *InstanceType) int { return t.Interfaces }),
	"network-info.network-performance":                        func(t *InstanceType) []string { return resource.StringValue(t.Network) },
	"nitro-enclaves-support":                                  alwaysType("unsupported"),
	"nitro-tpm-support":                                       func(t *InstanceType) []string { return resource.StringValue(tpmOfType(t)) },
	"phc-support":                                             alwaysType("unsupported"),
	"processor-info.supported-architecture":                   func(t *InstanceType) []string { return resource.StringValue(t.Arch) },
	"processor-info.sustained-clock-speed-in-ghz":             decimal(func(t *InstanceType) float64 { return t.ClockGHz }),
	"reboot-migration-support":                                alwaysType("unsupported"),
	"supported-boot-mode":                                     bootModes,
	"supported-root-device-type":                              alwaysType("ebs"),
	"supported-usage-class":                                   usageClasses,
	"supported-virtualization-type":                           alwaysType("hvm"),
	"vcpu-info.default-cores":                                 number((*InstanceType).cores),
	"vcpu-info.default-threads-per-core":                      number(func(t *InstanceType) int { return t.ThreadsPer }),
	"vcpu-info.default-vcpus":                                 number(func(t *InstanceType) int { return t.VCPUs }),
	"vcpu-info.valid-cores":                                   number((*InstanceType).cores),
	"vcpu-info.valid-threads-per-core":                        number(func(t *InstanceType) int { return t.ThreadsPer }),

	"gpu-info.gpus.count":                   withGPU(number((*InstanceType).gpus)),
	"gpu-info.gpus.manufacturer":            withGPU(func(t *InstanceType) []string { return resource.StringValue(t.GPU.Manufacturer) }),
	"gpu-info.gpus.memory-info.size-in-mib": withGPU(number(func(t *InstanceType) int { return t.GPU.MemoryMiB })),
	"gpu-info.gpus.name":                    withGPU(func(t *InstanceType) []string { return resource.StringValue(t.GPU.Name) }),
	"gpu-info.total-gpu-memory-in-mib":      withGPU(number((*InstanceType).gpuMemoryMiB)),

	"instance-storage-info.disk.count":             withStore(number(func(t *InstanceType) int { return t.Store.Disks })),
	"instance-storage-info.disk.size-in-gb":        withStore(number(func(t *InstanceType) int { return t.Store.SizeGB })),
	"instance-storage-info.disk.type":              withStore(alwaysType("ssd")),
	"instance-storage-info.encryption-support":     withStore(alwaysType("unsupported")),
	"instance-storage-info.nvme-support":           withStore(alwaysType("unsupported")),
	"instance-storage-info.total-size-in-gb":       withStore(number(func(t *InstanceType) int { return t.Store.TotalGB() })),
	"network-info.bandwidth-weightings":            resource.NoValue[*InstanceType],
	"network-info.efa-info.maximum-efa-interfaces": resource.NoValue[*InstanceType],
	"nitro-tpm-info.supported-versions":            tpmVersions,
	"processor-info.supported-features":            (*InstanceType).processorFeatures,
}}

// withStore is a field that only types with an instance store have.
func withStore(field typeField) typeField {
	return resource.When(func(t *InstanceType) bool { return t.Store.Disks != 0 }, field)
}

func ebsRate(v func(EBSRate) float64) typeField {
	return resource.When(func(t *InstanceType) bool { return t.EBS != EBSRate{} }, decimal(func(t *InstanceType) float64 { return v(t.EBS) }))
}

// ebsOptimized says whether the type has dedicated EBS bandwidth.
func ebsOptimized(t *InstanceType) string {
	if t.EBS == (EBSRate{}) {
		return "unsupported"
	}
	return "default"
}

func nvmeSupport(t *InstanceType) string {
	if t.xen() {
		return "unsupported"
	}
	return "required"
}

// enaSupport follows EC2, where r4 and m4.16xlarge have ENA although they run on Xen.
func enaSupport(t *InstanceType) string {
	if t.xen() && (t.family() == "r4" || t.Name == "m4.16xlarge") {
		return "supported"
	}
	return nvmeSupport(t)
}

func hypervisorName(t *InstanceType) string {
	if t.xen() {
		return "xen"
	}
	return "nitro"
}

func bootModes(t *InstanceType) []string {
	if t.Arch == archARM {
		return []string{bootUEFI}
	}
	if t.xen() {
		return bootModesXen
	}
	return bootModesNitro
}

// tpmOfType returns EC2's value for whether a type supports a TPM, which requires UEFI.
func tpmOfType(t *InstanceType) string {
	if len(tpmVersions(t)) == 0 {
		return "unsupported"
	}
	return "supported"
}

func tpmVersions(t *InstanceType) []string {
	if !slices.Contains(bootModes(t), bootUEFI) {
		return []string{}
	}
	return []string{"2.0"}
}

func (a *API) describeInstanceTypes(c *action.Call, in *gen.DescribeInstanceTypesRequest) (*gen.DescribeInstanceTypesResult, error) {
	match, err := typeFilters.Compile(in.Filters)
	if err != nil {
		return nil, err
	}
	limits := wire.PageLimits{Min: 5, Max: 100, NotWithIDs: "instanceTypes"}
	p, err := limits.Page(store.Key("DescribeInstanceTypes", c.Account, c.Region), len(in.InstanceTypes), in.MaxResults, in.NextToken)
	if err != nil {
		return nil, err
	}
	if len(in.InstanceTypes) > 100 {
		return nil, apierr.New("InvalidParameterValue", "The request specifies %d instance types; the limit is 100.", len(in.InstanceTypes))
	}
	var unknown []string
	why := ""
	for _, name := range in.InstanceTypes {
		if t := a.deps.Types.Get(name); t == nil {
			unknown, why = append(unknown, apierr.Clip(name)), cmp.Or(why, a.deps.Types.whyUnknown(name))
		} else if err := a.deps.Types.checkUpgraded(c, t); err != nil {
			return nil, err
		}
	}
	if unknown != nil {
		return nil, apierr.New("InvalidInstanceType", "The following supplied instance types do not exist: [%s]%s", strings.Join(unknown, ", "), why)
	}
	wanted := func(t *InstanceType) bool {
		return (len(in.InstanceTypes) == 0 || slices.Contains(in.InstanceTypes, t.Name)) && match(t)
	}
	rows, next := wire.Take(p, slices.Values(a.describedTypes(c, in.InstanceTypes, in.Filters)), func(t *InstanceType) string { return t.Name }, wanted)
	return &gen.DescribeInstanceTypesResult{InstanceTypes: kit.Map(rows, toType), NextToken: next}, nil
}

// toType describes a type with every structure filled in, because clients read the structures without checking for nil.
func toType(t *InstanceType) *gen.InstanceTypeInfo {
	return &gen.InstanceTypeInfo{
		InstanceType: &t.Name, CurrentGeneration: new(!t.Previous), FreeTierEligible: &t.FreeTier,
		SupportedUsageClasses:    usageClasses(t),
		SupportedRootDeviceTypes: []string{"ebs"}, SupportedVirtualizationTypes: []string{"hvm"},
		BareMetal: new(false), Hypervisor: new(hypervisorName(t)),
		ProcessorInfo: &gen.ProcessorInfo{
			SupportedArchitectures: []string{t.Arch}, SustainedClockSpeedInGhz: &t.ClockGHz, Manufacturer: &t.Manufacturer,
			SupportedFeatures: t.processorFeatures(),
		},
		VCpuInfo:                 toVCPUs(t),
		MemoryInfo:               &gen.MemoryInfo{SizeInMiB: new(int64(t.MemoryMiB))},
		InstanceStorageSupported: new(t.Store.Disks > 0),
		InstanceStorageInfo:      toStore(t),
		GpuInfo:                  toGPU(t),
		EbsInfo:                  toEBS(t),
		NetworkInfo:              toNetwork(t),
		PlacementGroupInfo:       &gen.PlacementGroupInfo{SupportedStrategies: []string{groupCluster, groupPartition, groupSpread}},
		HibernationSupported:     new(t.hibernates()), BurstablePerformanceSupported: &t.Burstable, DedicatedHostsSupported: new(true),
		AutoRecoverySupported: new(false), SupportedBootModes: bootModes(t),
		NitroEnclavesSupport: new("unsupported"), NitroTpmSupport: new(tpmOfType(t)), NitroTpmInfo: &gen.NitroTpmInfo{SupportedVersions: tpmVersions(t)},
		PhcSupport: new("unsupported"),
	}
}

func toStore(t *InstanceType) *gen.InstanceStorageInfo {
	if t.Store.Disks == 0 {
		return nil
	}
	return &gen.InstanceStorageInfo{
		TotalSizeInGB: new(int64(t.Store.TotalGB())), NvmeSupport: new("unsupported"), EncryptionSupport: new("unsupported"),
		Disks: []*gen.DiskInfo{{Count: new(int64(t.Store.Disks)), SizeInGB: new(int64(t.Store.SizeGB)), Type: new("ssd")}},
	}
}

func toEBS(t *InstanceType) *gen.EbsInfo {
	out := &gen.EbsInfo{EbsOptimizedSupport: new(ebsOptimized(t)), EncryptionSupport: new("supported"), NvmeSupport: new(nvmeSupport(t))}
	if e := t.EBS; e != (EBSRate{}) {
		out.EbsOptimizedInfo = &gen.EbsOptimizedInfo{
			BaselineBandwidthInMbps: new(int64(e.BaselineMbps)), BaselineThroughputInMBps: new(float64(e.BaselineMbps) / 8), BaselineIops: new(int64(e.BaselineIOPS)),
			MaximumBandwidthInMbps: new(int64(e.MaximumMbps)), MaximumThroughputInMBps: new(float64(e.MaximumMbps) / 8), MaximumIops: new(int64(e.MaximumIOPS)),
		}
	}
	return out
}

func toNetwork(t *InstanceType) *gen.NetworkInfo {
	return &gen.NetworkInfo{
		NetworkPerformance: &t.Network, MaximumNetworkInterfaces: new(int64(t.Interfaces)), MaximumNetworkCards: new(int64(1)), DefaultNetworkCardIndex: new(int64(0)),
		NetworkCards: []*gen.NetworkCardInfo{{
			NetworkCardIndex: new(int64(0)), NetworkPerformance: &t.Network, MaximumNetworkInterfaces: new(int64(t.Interfaces)),
			BaselineBandwidthInGbps: &t.NetworkGbps, PeakBandwidthInGbps: new(math.Max(t.NetworkPeak, t.NetworkGbps)),
		}},
		Ipv4AddressesPerInterface: new(int64(t.Addresses)), Ipv6AddressesPerInterface: new(int64(t.Addresses)), Ipv6Supported: new(true),
		EnaSupport: new(enaSupport(t)), EfaSupported: new(false), EncryptionInTransitSupported: new(false), EnaSrdSupported: new(false),
	}
}

// offering is a type at a location.
type offering struct{ kind, location string }

func (o offering) key() string { return store.Key(o.kind, o.location) }

var offeringFilters = wire.FilterTable[offering]{Fields: map[string]func(offering) []string{
	"instance-type": func(o offering) []string { return resource.StringValue(o.kind) },
	"location":      func(o offering) []string { return resource.StringValue(o.location) },
}}

// describeOfferings says where the types are offered, which depends on their architecture and their devices.
func (a *API) describeOfferings(c *action.Call, in *gen.DescribeInstanceTypeOfferingsRequest) (*gen.DescribeInstanceTypeOfferingsResult, error) {
	kind := ptr.Or(in.LocationType, "region")
	locations := map[string][]string{} // by architecture
	switch kind {
	case "region", "availability-zone", "availability-zone-id":
		for _, arch := range []string{archX86, archARM} {
			locations[arch] = a.locationsOffering(c, arch, kind)
		}
	case "outpost":
	default:
		return nil, resource.CheckOneOf("locationType", &kind, "region", "availability-zone", "availability-zone-id", "outpost")
	}
	match, err := offeringFilters.Compile(in.Filters)
	if err != nil {
		return nil, err
	}
	limits := wire.PageLimits{Min: 5, Max: 1000}
	p, err := limits.Page(store.Key("DescribeInstanceTypeOfferings", kind, c.Account, c.Region), 0, in.MaxResults, in.NextToken)
	if err != nil {
		return nil, err
	}
	rows, next := wire.Take(p, a.offerings(c, a.describedTypes(c, nil, in.Filters), locations), offering.key, match)
	to := func(o offering) *gen.InstanceTypeOffering {
		return &gen.InstanceTypeOffering{InstanceType: &o.kind, LocationType: &kind, Location: &o.location}
	}
	return &gen.DescribeInstanceTypeOfferingsResult{InstanceTypeOfferings: kit.Map(rows, to), NextToken: next}, nil
}

// offerings yields all offerings, ascending by key. locations has the locations of each architecture.
func (a *API) offerings(c *action.Call, types []*InstanceType, locations map[string][]string) iter.Seq[offering] {
	var all []offering
	for _, t := range types {
		withDevices := a.deviceLocations(c, t)
		for _, l := range locations[t.Arch] {
			if len(t.Devices) == 0 || withDevices[l] {
				all = append(all, offering{t.Name, l})
			}
		}
	}
	slices.SortFunc(all, func(x, y offering) int { return cmp.Compare(x.key(), y.key()) })
	return slices.Values(all)
}
