package hostdev

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

const usbClassHub = "09"

// usbDevices returns a unit for each USB device except hubs. Several of them can have the same ID.
// For a device that does not respond, it returns only VENDOR:PRODUCT.
func (l Linux) usbDevices() (out []*unit, silent []string, err error) {
	all, err := l.entries("sys/bus/usb/devices")
	for _, e := range all {
		vendor := read(e.dir, "idVendor") // the directory also lists interfaces, which have none
		if vendor == "" || read(e.dir, "bDeviceClass") == usbClassHub {
			continue
		}
		r := &agentpb.HostDevice{Kind: USB, Vendor: vendor, Product: read(e.dir, "idProduct"), NumaNode: -1}
		r.Id = r.Vendor + ":" + r.Product
		strs, ok := readUSBStrings(e.dir)
		if !ok {
			silent = append(silent, r.Id)
			continue
		}
		r.Serial, r.Description = strs.serial, cmp.Or(strs.description, "USB device "+r.Id)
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
	return out, silent, err
}

// usbPatience limits the wait for a device's strings. The kernel blocks a read of them while it resets the device, and
// a broken device can keep it waiting forever.
const usbPatience = 3 * time.Second

// usbStrings is one read of a device's strings. They are set when done is closed.
type usbStrings struct {
	done                chan struct{}
	serial, description string
}

// usbReads has the reads that have not returned, by directory. A device that hangs therefore blocks only one thread.
var usbReads sync.Map

func readUSBStrings(dir string) (s *usbStrings, ok bool) {
	pending, shared := usbReads.LoadOrStore(dir, &usbStrings{done: make(chan struct{})})
	s = pending.(*usbStrings)
	if !shared {
		go func(s *usbStrings) {
			s.serial, s.description = word(read(dir, "serial")), text(read(dir, "manufacturer"), read(dir, "product"))
			usbReads.Delete(dir)
			close(s.done)
		}(s)
	}
	select {
	case <-s.done:
		return s, true
	case <-time.After(usbPatience):
		return nil, false
	}
}

// usbUnits returns one unit for each ID. Devices that cannot be told apart are refused: a guest might get the wrong device.
func (l Linux) usbUnits() ([]*unit, error) {
	all, _, err := l.usbDevices()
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
	all, silent, err := l.usbDevices()
	if slices.ContainsFunc(silent, func(model string) bool { return strings.HasPrefix(id, model) }) {
		return nil, fmt.Errorf("a USB device that may be %s does not respond", id)
	}
	var out []hypervisor.USBAddress
	for _, u := range all {
		if u.Report.Id == id {
			out = append(out, u.Guest.USB)
		}
	}
	return out, err
}
