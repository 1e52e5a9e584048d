package boot

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// device is what plans and steps need to know of what a running guest is given and lets go of.
type device interface {
	id() string // of the interface or the volume
	key() string
	parting() Parting
}

// Parting is how far a guest is to let go of a device. It is part of the record.
type Parting struct {
	// Leaving is when the guest was first asked to let go of the device, and Asked when
	// last. One that leaves is plugged again only when it has left. Stuck is when it was
	// said that the guest does not let go; Cut when nothing got through it any more and it was
	// given up, whatever the guest does.
	Leaving time.Time `json:"leaving,omitzero"`
	Asked   time.Time `json:"asked,omitzero"`
	Stuck   time.Time `json:"stuck,omitzero"`
	Cut     time.Time `json:"cut,omitzero"`
}

// NIC names an interface for as long as its tap exists, which may be longer than its
// assignment: it is part of the record.
type NIC struct {
	ID     string `json:"id"`
	Tap    string `json:"tap"`
	VPC    string `json:"vpc"`
	Subnet string `json:"subnet"`
	MAC    string `json:"mac"`
	// Local is set for an interface on a LAN.
	Local bool `json:"local,omitempty"`
	// Queues is the number of queue pairs; 0 is 1. The tap is made for it, and the guest's device must agree with the tap.
	Queues int `json:"queues,omitempty"`

	Parting
	// Lost is when it was found that somebody had deleted the tap of a running guest. The guest
	// is without this interface until it has let go of it and has it again.
	Lost time.Time `json:"lost,omitzero"`
}

func (n NIC) id() string       { return n.ID }
func (n NIC) key() string      { return n.MAC }
func (n NIC) parting() Parting { return n.Parting }

// forGuest returns the interface as the hypervisor takes it.
func (n NIC) forGuest() hypervisor.NIC {
	return hypervisor.NIC{Tap: n.Tap, MAC: n.MAC, Queues: n.Queues}
}

// Disk is a volume besides the root, for as long as the guest may have its file open.
type Disk struct {
	ID     string `json:"id"`     // vol-...
	Device string `json:"device"` // as its user calls it
	// Hotplugged is as in the assignment.
	Hotplugged bool `json:"hotplugged,omitempty"`
	Parting
}

func (d Disk) id() string       { return d.ID }
func (d Disk) key() string      { return cmp.Or(cdDrives[d.Device], Serial(d.ID)) }
func (d Disk) parting() Parting { return d.Parting }

// cdDrives has the serial number of each CD drive, by its device name. A CD is known by its drive, because it has no
// serial number of its own.
var cdDrives = map[string]string{"/dev/sr0": hypervisor.CDSerials[0], "/dev/sr1": hypervisor.CDSerials[1]}

func (d Disk) isCD() bool { return cdDrives[d.Device] != "" }

func diskOf(d *agentpb.Disk) Disk {
	return Disk{ID: d.GetVolumeId(), Device: d.GetDevice(), Hotplugged: d.GetHotplugged()}
}

// Serial is what a guest sees of a volume's id: what EC2's show, without the dash. It is what
// virtio has room for, 20 bytes.
func Serial(volume string) string {
	s := strings.ReplaceAll(volume, "-", "")
	return s[:min(len(s), 20)]
}

// volumeOf is the boot's volume of a serial.
func volumeOf(serial string, b *agentpb.Boot) string {
	for _, a := range assignedTo(b) {
		if a.key == serial {
			return a.id
		}
	}
	return b.GetRootVolume()
}

// name is what a guest's disk is called by the name of EC2's device: vdf for /dev/sdf and
// /dev/xvdf. Empty: it has no such name.
func (d Disk) name() string {
	for _, prefix := range []string{"/dev/sd", "/dev/xvd", "/dev/vd", "sd", "xvd", "vd"} {
		if letters, ok := strings.CutPrefix(d.Device, prefix); ok {
			return "vd" + letters
		}
	}
	return ""
}

// devices are the record's, interfaces first.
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

// volumes are the ids of the record's, the root's first.
func (r *Record) volumes() []string {
	out := []string{r.Volume}
	for _, d := range r.Disks {
		if d.Cut.IsZero() { // else it is another's
			out = append(out, d.ID)
		}
	}
	return out
}

// put has the record have a device, last of its kind.
func (r *Record) put(d device) {
	r.remove(d)
	switch d := d.(type) {
	case NIC:
		r.NICs = append(r.NICs, d)
	case Disk:
		r.Disks = append(r.Disks, d)
	}
}

// remove takes a device from the record. The lists are replaced: others may have them.
func (r *Record) remove(d device) {
	switch d.(type) {
	case NIC:
		r.NICs = without(r.NICs, d.id())
	case Disk:
		r.Disks = without(r.Disks, d.id())
	}
}

// part returns what the record has of a device's leaving; of one that it does not have, what
// nobody keeps.
func (r *Record) part(d device) *Parting {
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

// find returns a device of a list, by its id.
func find[D device](all []D, id string) (D, bool) {
	i := slices.IndexFunc(all, func(d D) bool { return d.id() == id })
	if i < 0 {
		var none D
		return none, false
	}
	return all[i], true
}

// without is a list less one device.
func without[D device](all []D, id string) []D {
	return slices.DeleteFunc(slices.Clone(all), func(d D) bool { return d.id() == id })
}

// assigned is a device as an assignment has it.
type assigned struct {
	id, key, attachment string
	detach              agentpb.Interface_Detach
}

func assignedTo(want *agentpb.Boot) []assigned {
	var out []assigned
	for _, i := range want.GetInterfaces() {
		out = append(out, assigned{i.GetId(), i.GetMac(), i.GetAttachment(), i.GetDetach()})
	}
	for _, d := range want.GetDisks() {
		out = append(out, assigned{d.GetVolumeId(), diskOf(d).key(), d.GetAttachment(), d.GetDetach()})
	}
	return out
}
