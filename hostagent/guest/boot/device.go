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
	unplugProgress() UnplugProgress
}

// UnplugProgress is the progress of removing a device from a running guest, which needs the guest's cooperation. It is
// part of the Record, the state that the host saves on disk for each run of an instance.
type UnplugProgress struct {
	// Leaving is when the guest was first asked to release the device. Once it is set, the device is not plugged in
	// again until the unplug completes.
	Leaving time.Time `json:"leaving,omitzero"`
	Asked   time.Time `json:"asked,omitzero"` // when the guest was last asked
	Stuck   time.Time `json:"stuck,omitzero"` // when the unplug was reported as overdue
	Cut     time.Time `json:"cut,omitzero"`   // when a forced detach disconnected the device without the guest's consent
}

// NIC is a guest's network interface. Its end on the host is a tap, a virtual network device through which QEMU
// exchanges the guest's packets with the kernel. The saved Record lists the NIC until the tap is deleted, which may be
// after the control plane has detached the interface.
type NIC struct {
	ID     string `json:"id"`
	Tap    string `json:"tap"`    // the name of the tap device
	VPC    string `json:"vpc"`    // the ID of the virtual network (VPC)
	Subnet string `json:"subnet"` // the subnet's ID
	MAC    string `json:"mac"`
	// Local is set for an interface on a physical LAN instead of a VPC.
	Local bool `json:"local,omitempty"`
	// Queues is the number of pairs of send and receive queues, and 0 means 1. The guest's device must match the tap,
	// because the kernel refuses to open a multiqueue tap as single-queue, or the reverse.
	Queues int `json:"queues,omitempty"`

	UnplugProgress
	// Lost is when the agent found that someone had deleted the tap of a running guest. The interface is unusable until
	// it is unplugged and plugged in again.
	Lost time.Time `json:"lost,omitzero"`
}

func (n NIC) id() string                     { return n.ID }
func (n NIC) key() string                    { return n.MAC }
func (n NIC) unplugProgress() UnplugProgress { return n.UnplugProgress }

// forGuest returns the description of the interface that the hypervisor needs to give it to a guest.
func (n NIC) forGuest() hypervisor.NIC {
	return hypervisor.NIC{Tap: n.Tap, MAC: n.MAC, Queues: n.Queues}
}

// Disk is an attached volume other than the root volume. The saved Record lists the Disk as long as the guest may have
// the volume's file open.
type Disk struct {
	ID     string `json:"id"`     // vol-...
	Device string `json:"device"` // the device name in the EC2 API, such as /dev/sdf
	// Hotplugged means that the volume was attached to a running or hibernated guest. Such a disk always uses virtio,
	// the interface for virtual devices, because a disk on an emulated hardware bus cannot be unplugged.
	Hotplugged bool `json:"hotplugged,omitempty"`
	UnplugProgress
}

func (d Disk) id() string                     { return d.ID }
func (d Disk) key() string                    { return cmp.Or(cdDrives[d.Device], Serial(d.ID)) }
func (d Disk) unplugProgress() UnplugProgress { return d.UnplugProgress }

// cdDrives maps the device name of each CD drive to the drive's serial number. The hypervisor identifies a CD by that
// number, because a CD has no serial number itself.
var cdDrives = map[string]string{"/dev/sr0": hypervisor.CDSerials[0], "/dev/sr1": hypervisor.CDSerials[1]}

func (d Disk) isCD() bool { return cdDrives[d.Device] != "" }

// diskOf converts the control plane's description of an attached volume to a Disk.
func diskOf(d *agentpb.Disk) Disk {
	return Disk{ID: d.GetVolumeId(), Device: d.GetDevice(), Hotplugged: d.GetHotplugged()}
}

// Serial returns the serial number that a guest sees for a volume. As in EC2, it is the volume ID without the dash. It
// is cut to 20 bytes, the limit for a virtio disk.
func Serial(volume string) string {
	s := strings.ReplaceAll(volume, "-", "")
	return s[:min(len(s), 20)]
}

// volumeOf returns the ID of the volume in b that has the given serial number, or the root volume's ID if no other disk
// has it.
func volumeOf(serial string, b *agentpb.Boot) string {
	for _, a := range assignedDevices(b) {
		if a.key == serial {
			return a.id
		}
	}
	return b.GetRootVolume()
}

// virtioName converts the EC2 device name to Linux's name for a virtio disk, such as vdf for /dev/sdf or /dev/xvdf. It
// returns "" for names of another form.
func (d Disk) virtioName() string {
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
// pointer to a new zero value, so that callers need no nil check.
func (r *Record) unplugProgressOf(d device) *UnplugProgress {
	for i := range r.NICs {
		if r.NICs[i].ID == d.id() {
			return &r.NICs[i].UnplugProgress
		}
	}
	for i := range r.Disks {
		if r.Disks[i].ID == d.id() {
			return &r.Disks[i].UnplugProgress
		}
	}
	return new(UnplugProgress)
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

// assignedDevice has the fields that interfaces and disks have in common in an assignment, the desired state that the
// control plane sends for a guest.
type assignedDevice struct {
	// id and key are as in the interface device. attachment is the ID of the device's attachment to the instance.
	id, key, attachment string
	detach              agentpb.Interface_Detach // whether the device is to be detached, and whether by force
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
