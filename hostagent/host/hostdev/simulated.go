package hostdev

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"sync"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// MaxSimulated is the largest number of each kind of device on a simulated host.
const MaxSimulated = 64

// Simulated is the made-up hardware of a simulated host. Tests can change it while the agent runs.
type Simulated struct {
	mu        sync.Mutex
	devices   []Device
	unplugged map[string]bool
}

// NewSimulated returns n GPUs, n USB sticks and n disks. The GPUs are 0000:01:00.0, 0000:02:00.0 and so on, and
// alternate between two NUMA nodes. The disks have the aliases /dev/sim1, /dev/sim2 and so on. Serial numbers depend
// on the host's name.
func NewSimulated(host string, n int) *Simulated {
	s := &Simulated{unplugged: map[string]bool{}}
	for i := 1; i <= n; i++ {
		slot := fmt.Sprintf("0000:%02x:00", i)
		functions := []string{slot + ".0", slot + ".1"}
		serial := fmt.Sprintf("SIM%X", sha256.Sum256(fmt.Append(nil, host, " ", i)))[:11]
		stick, disk := "1234:0002:"+serial, "/dev/disk/by-id/sim-"+serial
		s.devices = append(s.devices, Device{
			Report: &agentpb.HostDevice{
				Kind: PCI, Id: functions[0], Identity: "simulated 1234:0001", Vendor: "1234", Product: "0001", Subsystem: "1234:0001",
				Members: functions, Aliases: []string{slot, functions[1]}, Description: "Simulated GPU", NumaNode: int32((i - 1) % 2), Gpu: true,
			},
			Guest: hypervisor.HostDevice{ID: functions[0], PCI: functions, NUMANode: (i - 1) % 2},
		}, Device{
			Report: &agentpb.HostDevice{
				Kind: USB, Id: stick, Identity: stick, Vendor: "1234", Product: "0002", Serial: serial,
				Aliases: []string{"1234:0002"}, Description: "Simulated USB stick", NumaNode: -1,
			},
			Guest: hypervisor.HostDevice{ID: stick, USB: hypervisor.USBAddress{Bus: i, Device: 2}, NUMANode: -1},
		}, Device{
			Report: &agentpb.HostDevice{
				Kind: Disk, Id: disk, Identity: serial, Product: "Simulated disk", Serial: serial, SizeMib: 1 << 20,
				Aliases: []string{fmt.Sprint("/dev/sim", i)}, Description: "Simulated disk", NumaNode: -1,
			},
			Guest: hypervisor.HostDevice{ID: disk, Disk: disk, Serial: serial, NUMANode: -1},
		})
	}
	slices.SortFunc(s.devices, byKindAndID)
	return s
}

// List implements Source.
func (s *Simulated) List() ([]Device, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	var out []Device
	for _, d := range s.devices {
		if !s.unplugged[d.Report.Id] {
			out = append(out, Device{Report: proto.CloneOf(d.Report), Guest: d.Guest})
		}
	}
	return out, nil
}

// Probe implements Source.
func (*Simulated) Probe(Device) error { return nil }

// USBAddresses implements Source.
func (s *Simulated) USBAddresses(id string) ([]hypervisor.USBAddress, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, d := range s.devices {
		if d.Report.Id == id && d.Report.Kind == USB && !s.unplugged[id] {
			return []hypervisor.USBAddress{d.Guest.USB}, nil
		}
	}
	return nil, nil
}

// Unplug removes a device from the host.
func (s *Simulated) Unplug(id string) {
	s.Change(id, func(*Device) { s.unplugged[id] = true })
}

// Plug connects a device again. A USB device gets a new address, as it does after a reset.
func (s *Simulated) Plug(id string) {
	s.Change(id, func(d *Device) {
		delete(s.unplugged, id)
		if d.Report.Kind == USB {
			d.Guest.USB.Device++
		}
	})
}

// Change edits the device with an ID, for example its Report's Identity or Refusal.
func (s *Simulated) Change(id string, edit func(*Device)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for i := range s.devices {
		if s.devices[i].Report.Id == id {
			edit(&s.devices[i])
		}
	}
}
