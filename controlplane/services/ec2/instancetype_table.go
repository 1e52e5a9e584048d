package ec2

import (
	"cmp"
	"fmt"
	"math"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/userdoc"
)

// InstanceType is a size of instances. The json names are those of a types file.
type InstanceType struct {
	Name         string  `json:"name"` // t3.micro
	VCPUs        int     `json:"vcpus"`
	MemoryMiB    int     `json:"memory_mib"`
	ThreadsPer   int     `json:"threads_per_core"` // 2 if zero and VCPUs is even, else 1
	Arch         string  `json:"arch"`             // x86_64 if empty
	Accel        string  `json:"acceleration"`     // kvm or tcg, which hosts must support; empty means either
	ClockGHz     float64 `json:"clock_ghz"`
	Manufacturer string  `json:"manufacturer"` // of the processor; if empty, Intel, or AWS for arm64
	Burstable    bool    `json:"burstable"`
	Dedicated    bool    `json:"dedicated"` // each instance has its own cores, and huge pages of their NUMA node
	FreeTier     bool    `json:"free_tier"`
	Previous     bool    `json:"previous_generation"`
	Xen          bool    `json:"xen"`        // EC2 runs it on Xen, so it has no UEFI
	Interfaces   int     `json:"interfaces"` // network interfaces at most
	Addresses    int     `json:"addresses"`  // per interface at most, of IPv4 and of IPv6
	Network      string  `json:"network"`    // "Up to 5 Gigabit"
	NetworkGbps  float64 `json:"network_gbps"`
	NetworkPeak  float64 `json:"network_peak_gbps"`
	EBS          EBSRate `json:"ebs"`

	Store model.InstanceStore `json:"instance_store"`

	Devices map[string]int `json:"devices"` // host devices of each instance, by class
	GPU     GPU            `json:"gpu"`
}

// EBSRate has a type's EBS bandwidth and IOPS limits, in megabits and operations per second. Zero means that EC2 has no
// such limit.
type EBSRate struct {
	BaselineMbps int `json:"baseline_mbps"`
	MaximumMbps  int `json:"maximum_mbps"`
	BaselineIOPS int `json:"baseline_iops"`
	MaximumIOPS  int `json:"maximum_iops"`
}

// cores returns the type's number of CPU cores.
func (t *InstanceType) cores() int { return t.VCPUs / t.ThreadsPer }

// size returns the host resources that an instance of the type uses.
func (t *InstanceType) size() lifecycle.Size {
	mbps := func(gbps float64) int { return int(math.Round(gbps * 1000)) }
	return lifecycle.Size{VCPUs: t.VCPUs, MemoryMiB: t.MemoryMiB, Network: model.NetworkSize{
		Interfaces: t.Interfaces, BaselineMbps: mbps(t.NetworkGbps), BurstMbps: mbps(t.NetworkPeak),
	}}
}

func (t *InstanceType) family() string {
	f, _, _ := strings.Cut(t.Name, ".")
	return f
}

// xen reports whether EC2 runs the type on Xen: it then has no NVMe, and usually no ENA.
func (t *InstanceType) xen() bool { return t.Xen || t.family() == "t2" }

// TypeTable holds the instance types on offer.
type TypeTable struct {
	types  map[string]*InstanceType
	names  []string // sorted
	custom customRules
}

// Get returns a type of the table or a custom type, or nil.
func (t *TypeTable) Get(name string) *InstanceType {
	if it := t.types[name]; it != nil {
		return it
	}
	return t.customType(name)
}

// All returns the types in the order of their names, without custom types. It must not be changed.
func (t *TypeTable) All() []*InstanceType {
	out := make([]*InstanceType, len(t.names))
	for i, n := range t.names {
		out[i] = t.types[n]
	}
	return out
}

// usual returns the default instance type: EC2's m1.small, or else the smallest type with as much memory, preferring a
// burstable type in a tie. It returns nil if no type has the architecture.
func (t *TypeTable) usual(arch string) (best *InstanceType) {
	const classic, mib = "m1.small", 1740
	if it := t.Get(classic); it != nil && it.Arch == arch {
		return it
	}
	for _, it := range t.All() {
		if it.Arch != arch || it.MemoryMiB < mib || len(it.Devices) > 0 {
			continue
		}
		if best == nil {
			best = it
		} else if order := cmp.Or(it.MemoryMiB-best.MemoryMiB, it.VCPUs-best.VCPUs); order < 0 || (order == 0 && it.Burstable && !best.Burstable) {
			best = it
		}
	}
	return best
}

// typeName is what EC2's names look like.
var typeName = regexp.MustCompile(`^[a-z][a-z0-9-]*\.[a-z0-9-]+$`)

// Add adds a type, or replaces the type with the same name. Zero fields get their defaults.
func (t *TypeTable) Add(it InstanceType) error {
	switch {
	case !typeName.MatchString(it.Name):
		return fmt.Errorf("instance type %q: the name must have the form family.size", it.Name)
	case it.VCPUs < 1 || it.VCPUs > 1024:
		return fmt.Errorf("instance type %s: %d vcpus: expected 1 to 1024", it.Name, it.VCPUs)
	case it.MemoryMiB < 64 || it.MemoryMiB > 32<<20:
		return fmt.Errorf("instance type %s: %d MiB of memory: expected 64 to %d", it.Name, it.MemoryMiB, 32<<20)
	case it.ThreadsPer < 0 || (it.ThreadsPer > 0 && it.VCPUs%it.ThreadsPer != 0):
		return fmt.Errorf("instance type %s: %d vcpus is not a multiple of %d threads per core", it.Name, it.VCPUs, it.ThreadsPer)
	case it.Store != model.InstanceStore{} && (it.Store.Disks < 1 || it.Store.Disks > 8 || it.Store.SizeGB < 1 || it.Store.SizeGB > 16000):
		return fmt.Errorf("instance type %s: instance_store has %d disks of %d GB: expected 1 to 8 disks of 1 to 16000 GB",
			it.Name, it.Store.Disks, it.Store.SizeGB)
	case it.Arch != "" && it.Arch != "x86_64" && it.Arch != "arm64":
		return fmt.Errorf("instance type %s: arch %q: expected x86_64 or arm64", it.Name, it.Arch)
	case it.Accel != "" && it.Accel != "kvm" && it.Accel != "tcg":
		return fmt.Errorf("instance type %s: acceleration %q: expected kvm or tcg, or omit it to allow either", it.Name, it.Accel)
	}
	if err := it.checkDevices(); err != nil {
		return fmt.Errorf("instance type %s: %w", it.Name, err)
	}
	if err := it.checkDedicated(); err != nil {
		return err
	}
	if t.types == nil {
		t.types = map[string]*InstanceType{}
	}
	t.types[it.Name] = it.withDefaults()
	if at, found := slices.BinarySearch(t.names, it.Name); !found {
		t.names = slices.Insert(t.names, at, it.Name)
	}
	return nil
}

// withDefaults returns a copy of the type whose zero fields have their defaults.
func (t *InstanceType) withDefaults() *InstanceType {
	it := *t
	if it.Arch == archARM { // as for the built-in arm64 types
		it.ThreadsPer, it.Manufacturer = cmp.Or(it.ThreadsPer, 1), cmp.Or(it.Manufacturer, "AWS")
	}
	if it.ThreadsPer == 0 {
		it.ThreadsPer = model.DefaultThreads(it.VCPUs)
	}
	it.Arch = cmp.Or(it.Arch, "x86_64")
	it.Manufacturer = cmp.Or(it.Manufacturer, "Intel")
	it.ClockGHz = cmp.Or(it.ClockGHz, 2.5)
	it.Interfaces = cmp.Or(it.Interfaces, 2)
	it.Addresses = cmp.Or(it.Addresses, 4)
	it.Network = cmp.Or(it.Network, "Up to 5 Gigabit")
	it.NetworkGbps = cmp.Or(it.NetworkGbps, 1)
	it.NetworkPeak = max(it.NetworkPeak, it.NetworkGbps)
	return &it
}

// AddFile adds the types of a YAML or JSON file: {"types": [{"name": "m5.tiny",
// "vcpus": 1, "memory_mib": 256}, ...]}. The fields are InstanceType's. The section
// custom_types has the fields of customRules. An unknown field is an error.
func (t *TypeTable) AddFile(path string) error {
	raw, err := os.ReadFile(path)
	if err != nil {
		return fmt.Errorf("instance types: %w", err)
	}
	root, err := userdoc.Dialect{Local: true, Aliases: true}.Read(userdoc.Text(raw))
	if err != nil {
		return fmt.Errorf("instance types: %s: %w", path, err)
	}

	var file struct {
		Types  []InstanceType `json:"types"`
		Custom customRules    `json:"custom_types"`
	}
	if err := userdoc.Decode(root, &file); err != nil {
		return fmt.Errorf("instance types: %s: %w", path, err)
	}
	if file.Custom.MaxMiBPerVCPU < 0 {
		return fmt.Errorf("instance types: %s: max_memory_mib_per_vcpu must not be negative", path)
	}
	t.custom = file.Custom
	for _, it := range file.Types {
		if err := t.Add(it); err != nil {
			return fmt.Errorf("%s: %w", path, err)
		}
	}
	return nil
}

// StandardTypes returns the types that every installation has. The figures are EC2's
// published ones.
func StandardTypes() *TypeTable {
	t := &TypeTable{}
	add := func(it InstanceType) {
		if err := t.Add(it); err != nil {
			panic(err) // the table below is wrong: found by any test
		}
	}
	for _, it := range listedTypes() {
		add(it)
	}
	for _, f := range standard {
		for _, s := range f.sizes {
			it := f.common
			it.Name = it.Name + "." + s.name
			it.VCPUs, it.MemoryMiB = s.vcpus, s.mib
			it.Interfaces, it.Addresses = s.enis, s.ips
			it.Network, it.NetworkGbps, it.NetworkPeak = s.network, s.gbps, s.peak
			it.EBS = s.ebs
			it.FreeTier = it.Name == "t2.micro" || it.Name == "t3.micro"
			add(it)
			if disks, ok := stores[f.common.Name][s.name]; ok {
				it.Name, it.Store = f.common.Name+"d."+s.name, model.InstanceStore{Disks: disks[0], SizeGB: disks[1]}
				add(it)
			}
		}
	}
	return t
}

type size struct {
	name       string
	vcpus, mib int
	enis, ips  int
	network    string
	gbps, peak float64
	ebs        EBSRate
}

const (
	upTo5  = "Up to 5 Gigabit"
	upTo10 = "Up to 10 Gigabit"
	lowMod = "Low to Moderate"
)

// m5EBS are the volume rates that m5 and r5 share, by size.
var m5EBS = map[string]EBSRate{
	"large": {650, 4750, 3600, 18750}, "xlarge": {1150, 4750, 6000, 18750}, "2xlarge": {2300, 4750, 12000, 18750},
	"4xlarge": {4750, 4750, 18750, 18750}, "8xlarge": {6800, 6800, 30000, 30000}, "12xlarge": {9500, 9500, 40000, 40000},
	"16xlarge": {13600, 13600, 60000, 60000}, "24xlarge": {19000, 19000, 80000, 80000},
}

// m5Sizes returns the sizes of m5 and r5, which differ in memory per vCPU.
func m5Sizes(mibPerVCPU int) []size {
	out := []size{
		{"large", 2, 0, 3, 10, upTo10, 0.75, 10, EBSRate{}},
		{"xlarge", 4, 0, 4, 15, upTo10, 1.25, 10, EBSRate{}},
		{"2xlarge", 8, 0, 4, 15, upTo10, 2.5, 10, EBSRate{}},
		{"4xlarge", 16, 0, 8, 30, upTo10, 5, 10, EBSRate{}},
		{"8xlarge", 32, 0, 8, 30, "10 Gigabit", 10, 10, EBSRate{}},
		{"12xlarge", 48, 0, 8, 30, "12 Gigabit", 12, 12, EBSRate{}},
		{"16xlarge", 64, 0, 15, 50, "20 Gigabit", 20, 20, EBSRate{}},
		{"24xlarge", 96, 0, 15, 50, "25 Gigabit", 25, 25, EBSRate{}},
	}
	for i := range out {
		out[i].mib, out[i].ebs = out[i].vcpus*mibPerVCPU, m5EBS[out[i].name]
	}
	return out
}

// stores are the instance stores of m5d, r5d and c5d, as disks and GB each. These types are otherwise like those without the d.
var stores = map[string]map[string][2]int{
	"m5": m5Stores,
	"r5": m5Stores,
	"c5": {"large": {1, 50}, "xlarge": {1, 100}, "2xlarge": {1, 200}, "4xlarge": {1, 400}, "9xlarge": {1, 900}, "12xlarge": {2, 900}, "18xlarge": {2, 900}, "24xlarge": {4, 900}},
}

var m5Stores = map[string][2]int{
	"large": {1, 75}, "xlarge": {1, 150}, "2xlarge": {1, 300}, "4xlarge": {2, 300}, "8xlarge": {2, 600}, "12xlarge": {2, 900}, "16xlarge": {4, 600}, "24xlarge": {4, 900},
}

var standard = []struct {
	common InstanceType
	sizes  []size
}{
	{InstanceType{Name: "t2", Burstable: true, ClockGHz: 2.5, Previous: false}, []size{
		{"nano", 1, 512, 2, 2, lowMod, 0.032, 0.7, EBSRate{}},
		{"micro", 1, 1024, 2, 2, lowMod, 0.064, 0.7, EBSRate{}},
		{"small", 1, 2048, 3, 4, lowMod, 0.128, 1, EBSRate{}},
		{"medium", 2, 4096, 3, 6, lowMod, 0.256, 1, EBSRate{}},
		{"large", 2, 8192, 3, 12, lowMod, 0.512, 1, EBSRate{}},
		{"xlarge", 4, 16384, 3, 15, "Moderate", 0.75, 1, EBSRate{}},
		{"2xlarge", 8, 32768, 3, 15, "Moderate", 1, 1, EBSRate{}},
	}},
	{InstanceType{Name: "t3", Burstable: true, ClockGHz: 2.5}, []size{
		{"nano", 2, 512, 2, 2, upTo5, 0.032, 5, EBSRate{43, 2085, 250, 11800}},
		{"micro", 2, 1024, 2, 2, upTo5, 0.064, 5, EBSRate{87, 2085, 500, 11800}},
		{"small", 2, 2048, 3, 4, upTo5, 0.128, 5, EBSRate{174, 2085, 1000, 11800}},
		{"medium", 2, 4096, 3, 6, upTo5, 0.256, 5, EBSRate{347, 2085, 2000, 11800}},
		{"large", 2, 8192, 3, 12, upTo5, 0.512, 5, EBSRate{695, 2780, 4000, 15700}},
		{"xlarge", 4, 16384, 4, 15, upTo5, 1.024, 5, EBSRate{695, 2780, 4000, 15700}},
		{"2xlarge", 8, 32768, 4, 15, upTo5, 2.048, 5, EBSRate{695, 2780, 4000, 15700}},
	}},
	{InstanceType{Name: "t3a", Burstable: true, ClockGHz: 2.2, Manufacturer: "AMD"}, []size{
		{"nano", 2, 512, 2, 2, upTo5, 0.032, 5, EBSRate{45, 2085, 250, 11800}},
		{"micro", 2, 1024, 2, 2, upTo5, 0.064, 5, EBSRate{90, 2085, 500, 11800}},
		{"small", 2, 2048, 2, 4, upTo5, 0.128, 5, EBSRate{175, 2085, 1000, 11800}},
		{"medium", 2, 4096, 3, 6, upTo5, 0.256, 5, EBSRate{350, 2085, 2000, 11800}},
		{"large", 2, 8192, 3, 12, upTo5, 0.512, 5, EBSRate{695, 2780, 4000, 15700}},
		{"xlarge", 4, 16384, 4, 15, upTo5, 1.024, 5, EBSRate{695, 2780, 4000, 15700}},
		{"2xlarge", 8, 32768, 4, 15, upTo5, 2.048, 5, EBSRate{695, 2780, 4000, 15700}},
	}},
	{InstanceType{Name: "m5", ClockGHz: 3.1}, m5Sizes(4096)},
	{InstanceType{Name: "c5", ClockGHz: 3.4}, []size{
		{"large", 2, 4096, 3, 10, upTo10, 0.75, 10, EBSRate{650, 4750, 4000, 20000}},
		{"xlarge", 4, 8192, 4, 15, upTo10, 1.25, 10, EBSRate{1150, 4750, 6000, 20000}},
		{"2xlarge", 8, 16384, 4, 15, upTo10, 2.5, 10, EBSRate{2300, 4750, 10000, 20000}},
		{"4xlarge", 16, 32768, 8, 30, upTo10, 5, 10, EBSRate{4750, 4750, 20000, 20000}},
		{"9xlarge", 36, 73728, 8, 30, "12 Gigabit", 12, 12, EBSRate{9500, 9500, 40000, 40000}},
		{"12xlarge", 48, 98304, 8, 30, "12 Gigabit", 12, 12, EBSRate{9500, 9500, 40000, 40000}},
		{"18xlarge", 72, 147456, 15, 50, "25 Gigabit", 25, 25, EBSRate{19000, 19000, 80000, 80000}},
		{"24xlarge", 96, 196608, 15, 50, "25 Gigabit", 25, 25, EBSRate{19000, 19000, 80000, 80000}},
	}},
	{InstanceType{Name: "r5", ClockGHz: 3.1}, m5Sizes(8192)},
}
