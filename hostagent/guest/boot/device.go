package boot

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// device is a network interface (NIC) or a Disk. Both can be plugged into and unplugged from a running guest.
type device interface {
	id() string  // the ID of the interface or the volume
	key() string // the hypervisor's identifier: the MAC address or the serial number
	unplugProgress() Parting
}

// Parting is the progress of a hot unplug, which needs the guest's cooperation. It is part of the boot record.
type Parting struct {
	// Leaving is when the guest was first asked to release the device, and Asked is when it was last asked. Once
	// Leaving is set, the device is not plugged in again until the unplug completes. Stuck is when the unplug was
	// reported as overdue. Cut is when a forced detach cut the device off without the guest's consent.
	Leaving time.Time `json:"leaving,omitzero"`
	Asked   time.Time `json:"asked,omitzero"`
	Stuck   time.Time `json:"stuck,omitzero"`
	Cut     time.Time `json:"cut,omitzero"`
}

// NIC is a guest's network interface, whose end on the host is a tap device. The boot record keeps the NIC until the
// tap is deleted, which may be after the interface has left the assignment.
type NIC struct {
	ID     string `json:"id"`
	Tap    string `json:"tap"`
	VPC    string `json:"vpc"`
	Subnet string `json:"subnet"`
	MAC    string `json:"mac"`
	// Local is set for an interface on a physical LAN instead of a VPC.
	Local bool `json:"local,omitempty"`
	// Queues is the number of queue pairs, and 0 means 1. The guest's device must match the tap, because the kernel
	// refuses to open a multiqueue tap as single-queue, or the reverse.
	Queues int `json:"queues,omitempty"`

	Parting
	// Lost is when the agent found that someone had deleted the tap of a running guest. The interface is unusable until
	// it is unplugged and plugged in again.
	Lost time.Time `json:"lost,omitzero"`
}

func (n NIC) id() string              { return n.ID }
func (n NIC) key() string             { return n.MAC }
func (n NIC) unplugProgress() Parting { return n.Parting }

// forGuest converts the interface to the hypervisor's type.
func (n NIC) forGuest() hypervisor.NIC {
	return hypervisor.NIC{Tap: n.Tap, MAC: n.MAC, Queues: n.Queues}
}

// Disk is an attached volume other than the root volume. The boot record keeps the Disk as long as the guest may have
// the volume's file open.
type Disk struct {
	ID     string `json:"id"`     // vol-...
	Device string `json:"device"` // the device name in the EC2 API, such as /dev/sdf
	// Hotplugged is copied from the assignment. It keeps the disk on the virtio bus, from which it can be unplugged.
	Hotplugged bool `json:"hotplugged,omitempty"`
	Parting
}

func (d Disk) id() string              { return d.ID }
func (d Disk) key() string             { return cmp.Or(cdDrives[d.Device], Serial(d.ID)) }
func (d Disk) unplugProgress() Parting { return d.Parting }

// cdDrives maps the device name of each CD drive to its serial number. A CD has no serial number, so it is identified
// by its drive.
var cdDrives = map[string]string{"/dev/sr0": hypervisor.CDSerials[0], "/dev/sr1": hypervisor.CDSerials[1]}

func (d Disk) isCD() bool { return cdDrives[d.Device] != "" }

func diskOf(d *agentpb.Disk) Disk {
	return Disk{ID: d.GetVolumeId(), Device: d.GetDevice(), Hotplugged: d.GetHotplugged()}
}

// Serial returns the serial number that a guest sees for a volume. As in EC2, it is the volume ID without the dash.
// virtio limits it to 20 bytes.
func Serial(volume string) string {
	s := strings.ReplaceAll(volume, "-", "")
	return s[:min(len(s), 20)]
}

// volumeOf returns the ID of the assigned volume with a serial number. The default is the root volume.
func volumeOf(serial string, b *agentpb.Boot) string {
	for _, a := range assignedDevices(b) {
		if a.key == serial {
			return a.id
		}
	}
	return b.GetRootVolume()
}

// name converts the EC2 device name to a virtio disk name, such as vdf for /dev/sdf or /dev/xvdf. It returns "" for
// names of another form.
func (d Disk) name() string {
	for _, prefix := range []string{"/dev/sd", "/dev/xvd", "/dev/vd", "sd", "xvd", "vd"} {
		if letters, ok := strings.CutPrefix(d.Device, prefix); ok {
			return "vd" + letters
		}
	}
	return ""
}

// devices returns the record's interfaces, followed by its disks.
func (r *Record) devices() []device {
	var out []device
	for _, n := range r.NICs {
		out = append(out, n)
	}
	for _, d := range r.Disks {
		out = append(out, d)
	}
	return out
}

// volumes returns the IDs of the volumes that the guest may have open, with the root volume first.
func (r *Record) volumes() []string {
	out := []string{r.Volume}
	for _, d := range r.Disks {
		if d.Cut.IsZero() { // a force-detached volume is closed, and may belong to another guest
			out = append(out, d.ID)
		}
	}
	return out
}

// put adds a device to the end of the record's interfaces or disks, and removes any earlier entry for it.
func (r *Record) put(d device) {
	r.remove(d)
	switch d := d.(type) {
	case NIC:
		r.NICs = append(r.NICs, d)
	case Disk:
		r.Disks = append(r.Disks, d)
	}
}

// remove removes a device from the record. It copies the list, because copies of the record may share it.
func (r *Record) remove(d device) {
	switch d.(type) {
	case NIC:
		r.NICs = without(r.NICs, d.id())
	case Disk:
		r.Disks = without(r.Disks, d.id())
	}
}

// unplugProgressOf returns a pointer to a device's unplug progress in the record. For an unknown device, it returns a
// throwaway value.
func (r *Record) unplugProgressOf(d device) *Parting {
	for i := range r.NICs {
		if r.NICs[i].ID == d.id() {
			return &r.NICs[i].Parting
		}
	}
	for i := range r.Disks {
		if r.Disks[i].ID == d.id() {
			return &r.Disks[i].Parting
		}
	}
	return new(Parting)
}

// find returns the device with an ID from a list.
func find[D device](all []D, id string) (D, bool) {
	i := slices.IndexFunc(all, func(d D) bool { return d.id() == id })
	if i < 0 {
		var none D
		return none, false
	}
	return all[i], true
}

// without returns a copy of a list that omits the device with an ID.
func without[D device](all []D, id string) []D {
	return slices.DeleteFunc(slices.Clone(all), func(d D) bool { return d.id() == id })
}

// assignedDevice has the fields that an assignment's interfaces and disks have in common.
type assignedDevice struct {
	id, key, attachment string
	detach              agentpb.Interface_Detach
}

// assignedDevices returns an assignment's interfaces and disks, except the root disk.
func assignedDevices(want *agentpb.Boot) []assignedDevice {
	var out []assignedDevice
	for _, i := range want.GetInterfaces() {
		out = append(out, assignedDevice{i.GetId(), i.GetMac(), i.GetAttachment(), i.GetDetach()})
	}
	for _, d := range want.GetDisks() {
		out = append(out, assignedDevice{d.GetVolumeId(), diskOf(d).key(), d.GetAttachment(), d.GetDetach()})
	}
	return out
}
