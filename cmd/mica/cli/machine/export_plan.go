package machine

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/guest/cpuarch"
)

// The files of an export, besides its disks.
const (
	exportDefinition = "domain.xml"
	exportVariables  = "uefi-vars.fd"
)

func exportDiskFile(n int) string { return fmt.Sprintf("disk%d.qcow2", n) }

// exportPlan is an instance as an export writes it. It is the output of --json.
type exportPlan struct {
	Instance  string       `json:"instance_id"`
	Name      string       `json:"name"` // of the libvirt domain
	UUID      string       `json:"uuid"`
	Arch      cpuarch.Arch `json:"architecture"`
	Cores     int          `json:"cores"`
	Threads   int          `json:"threads_per_core"`
	MemoryMiB int64        `json:"memory_mib"`
	Hardware  string       `json:"hardware"` // one of model.HardwareSets
	UEFI      bool         `json:"uefi"`
	TPM       bool         `json:"tpm"`
	Watchdog  bool         `json:"watchdog"`
	Windows   bool         `json:"windows"`
	Disks     []exportDisk `json:"disks"` // the root volume is first
	MACs      []string     `json:"mac_addresses"`
	Lost      []string     `json:"not_kept"`
}

type exportDisk struct {
	Device    string `json:"device"`
	Volume    string `json:"volume_id"`
	GiB       int64  `json:"size_gib"`
	Encrypted bool   `json:"encrypted"`
}

// VCPUs returns the number of threads of all cores.
func (p *exportPlan) VCPUs() int { return p.Cores * p.Threads }

// files returns the names of the export's files. The definition is last, so that it appears only beside complete disks.
func (p *exportPlan) files() (names []string) {
	for n := range p.Disks {
		names = append(names, exportDiskFile(n))
	}
	if p.UEFI {
		names = append(names, exportVariables)
	}
	return append(names, exportDefinition)
}

// describeForExport asks the API for what planExport needs.
func describeForExport(ctx context.Context, api *client.Client, i *gen.Instance) (*exportPlan, error) {
	if state := client.State(i); state != "running" && state != "stopped" {
		return nil, fmt.Errorf("%s is %s; only a running or stopped instance can be exported", client.Label(i), state)
	}

	types, err := client.Do(ctx, api, &gen.DescribeInstanceTypesRequest{InstanceTypes: []string{*i.InstanceType}})
	if err != nil {
		return nil, err
	}
	if len(types.InstanceTypes) == 0 {
		return nil, fmt.Errorf("the size of the type %s is unknown; change the instance's type", *i.InstanceType)
	}
	volumes, err := client.Do(ctx, api, &gen.DescribeVolumesRequest{Filters: []*gen.Filter{client.Filter("attachment.instance-id", *i.InstanceId)}})
	if err != nil {
		return nil, err
	}

	p := planExport(i, types.InstanceTypes[0], volumes.Volumes)
	if len(p.Disks) == 0 || p.Disks[0].Device != ptr.Val(i.RootDeviceName) {
		return nil, fmt.Errorf("%s has no root volume; attach one first", client.Label(i))
	}
	p.Hardware, err = client.HardwareSet(ctx, api, i)
	return p, err
}

var notInDomainName = regexp.MustCompile(`[^\pL\pN._]+`)

func domainName(instanceName string) string {
	return strings.Trim(notInDomainName.ReplaceAllString(fmt.Sprintf("%.50s", instanceName), "-"), "-.")
}

// planExport describes an instance, except for its hardware set.
func planExport(i *gen.Instance, t *gen.InstanceTypeInfo, volumes []*gen.Volume) *exportPlan {
	name := domainName(client.Name(i))
	cpu := ptr.Val(i.CpuOptions)
	p := &exportPlan{
		Instance: *i.InstanceId, Name: cmp.Or(name, *i.InstanceId), Arch: cpuarch.Arch(ptr.Val(i.Architecture)),
		Cores: int(ptr.Or(cpu.CoreCount, 1)), Threads: int(ptr.Or(cpu.ThreadsPerCore, 1)), MemoryMiB: ptr.Val(ptr.Val(t.MemoryInfo).SizeInMiB),
		UEFI: ptr.Val(i.CurrentInstanceBootMode) == "uefi", TPM: i.TpmSupport != nil,
		Watchdog: client.Tag(i.Tags, model.TagWatchdog) == model.WatchdogReset, Windows: strings.EqualFold(ptr.Val(i.Platform), model.PlatformWindows),
		Lost: lostInExport(i, t),
	}

	// With the UUID of Mica's own domain, the definition would also keep the instance from starting on the same host.
	chosen := model.SystemUUID(client.Tag(i.Tags, model.TagUUID))
	p.UUID = cmp.Or(chosen, hypervisor.PlainUUID(p.Instance))
	if chosen == "" && client.Tag(i.Tags, model.TagEC2Identity) != model.IdentityOff {
		p.Lost = append(p.Lost, "The UUID that begins with ec2, because cloud-init would wait for the metadata service.")
	}

	byIndex := func(a, b *gen.InstanceNetworkInterface) int {
		return cmp.Compare(ptr.Val(ptr.Val(a.Attachment).DeviceIndex), ptr.Val(ptr.Val(b.Attachment).DeviceIndex))
	}
	for _, nic := range slices.SortedFunc(slices.Values(i.NetworkInterfaces), byIndex) {
		p.MACs = append(p.MACs, ptr.Val(nic.MacAddress))
	}

	p.addDisks(volumes, ptr.Val(i.RootDeviceName))
	return p
}

var devicePrefix = regexp.MustCompile(`^(/dev/)?(sd|xvd|vd)`)

// addDisks adds the volumes in the order that a starting guest has them.
func (p *exportPlan) addDisks(volumes []*gen.Volume, root string) {
	for _, v := range volumes {
		for _, a := range v.Attachments {
			if *a.InstanceId != p.Instance {
				continue
			}
			if model.IsCDDevice(*a.Device) {
				p.Lost = append(p.Lost, fmt.Sprintf("The CD in %s.", *a.Device))
				continue
			}

			p.Disks = append(p.Disks, exportDisk{*a.Device, *v.VolumeId, ptr.Val(v.Size), ptr.Val(v.Encrypted)})
			if ptr.Val(v.Encrypted) {
				p.Lost = append(p.Lost, fmt.Sprintf("The encryption of %s: its file is readable without a key.", *v.VolumeId))
			}
		}
	}

	position := func(d exportDisk) string {
		if d.Device == root {
			return ""
		}
		return fmt.Sprintf("%8s", devicePrefix.ReplaceAllString(d.Device, "")) // sdz comes before sdaa
	}
	slices.SortFunc(p.Disks, func(a, b exportDisk) int { return cmp.Compare(position(a), position(b)) })
}

// lostInExport lists what an instance has that plain libvirt will not provide.
func lostInExport(i *gen.Instance, t *gen.InstanceTypeInfo) (lost []string) {
	add := func(has bool, what string) {
		if has {
			lost = append(lost, what)
		}
	}

	add(client.State(i) == "running",
		"The running guest's memory and later writes. The disks may be as after a power cut; stop the instance for a clean copy.")
	add(strings.Contains(ptr.Val(ptr.Val(i.StateReason).Code), "Hibernat"), "The hibernated guest's memory. The disks are as after a power cut.")
	add(i.TpmSupport != nil, "The contents of the TPM. A disk that it unlocks, as with BitLocker, needs its recovery key.")
	add(ptr.Val(t.InstanceStorageSupported), "The instance store.")
	add(t.GpuInfo != nil || client.Tag(i.Tags, model.TagDevices) != "", "The devices of the host.")
	add(i.IamInstanceProfile != nil, "The IAM role and its credentials.")
	return append(lost,
		"IP addresses, security groups and the metadata service. No firewall of Mica's protects the machine.",
		"PCI addresses, so network interfaces can get other names.")
}
