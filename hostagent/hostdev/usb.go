package hostdev

import (
	"cmp"
	"os"
	"slices"
	"syscall"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

const usbClassHub = "09"

// usbDevices returns a unit for each USB device except hubs. Several of them can have the same ID.
func (l Linux) usbDevices() ([]*unit, error) {
	all, err := l.entries("sys/bus/usb/devices")
	var out []*unit
	for _, e := range all {
		vendor := read(e.dir, "idVendor") // the directory also lists interfaces, which have none
		if vendor == "" || read(e.dir, "bDeviceClass") == usbClassHub {
			continue
		}
		r := &agentpb.HostDevice{Kind: USB, Vendor: vendor, Product: read(e.dir, "idProduct"), Serial: word(read(e.dir, "serial")), NumaNode: -1}
		r.Id = r.Vendor + ":" + r.Product
		r.Description = cmp.Or(text(read(e.dir, "manufacturer"), read(e.dir, "product")), "USB device "+r.Id)
		if r.Serial != "" {
			r.Id, r.Aliases = r.Id+":"+r.Serial, []string{r.Id}
		}
		r.Identity = r.Id
		address := hypervisor.USBAddress{Bus: int(readInt(0, e.dir, "busnum")), Device: int(readInt(0, e.dir, "devnum"))}
		if dir, err := os.Stat(e.dir); err == nil && address.Bus > 0 && address.Device > 0 { // else it was unplugged just now
			address.Connection = dir.Sys().(*syscall.Stat_t).Ino // sysfs gives each new directory a new inode number
			out = append(out, &unit{dirs: []string{e.dir}, Device: Device{Report: r, Guest: hypervisor.HostDevice{USB: address}}})
		}
	}
	return out, err
}

// usbUnits returns one unit for each ID. Devices that cannot be told apart are refused: a guest might get the wrong device.
func (l Linux) usbUnits() ([]*unit, error) {
	all, err := l.usbDevices()
	var out []*unit
	for _, u := range all {
		at := slices.IndexFunc(out, func(other *unit) bool { return other.Report.Id == u.Report.Id })
		if at < 0 {
			out = append(out, u)
			continue
		}
		out[at].dirs = append(out[at].dirs, u.dirs...)
		out[at].refuse("several USB devices have this vendor, product and serial number; connect only one, or offer their controller")
	}
	return out, err
}

// USBAddresses implements Source.
func (l Linux) USBAddresses(id string) ([]hypervisor.USBAddress, error) {
	all, err := l.usbDevices()
	var out []hypervisor.USBAddress
	for _, u := range all {
		if u.Report.Id == id {
			out = append(out, u.Guest.USB)
		}
	}
	return out, err
}
