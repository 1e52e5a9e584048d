package lifecycle

import (
	"fmt"
	"net/http"
	"reflect"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// This file maintains the inventory of devices for passthrough, which gives a guest direct access to a host's hardware.
// A host reports all devices that it finds. Guests get only the devices that the operator has added to the inventory.

// maxFoundDevices is the most devices that are stored from one host's report.
const maxFoundDevices = 4096

// ReportedDevices returns the devices that a host last reported.
func ReportedDevices(r store.Reader, host string) []model.FoundDevice {
	if row := store.HostDevices.Get(r, host); row != nil {
		return row.Found
	}
	return nil
}

// ReportDevices records the devices that a host has found. A device in the inventory is taken out of service if it is
// missing, if the host refuses to pass it through, or if different hardware has its name. It returns to service when
// the problem is gone.
func ReportDevices(tx *store.Tx, host string, found []model.FoundDevice) error {
	found = found[:min(len(found), maxFoundDevices)]
	if was := ReportedDevices(tx, host); store.Hosts.Get(tx, host) == nil || len(was)+len(found) == 0 || reflect.DeepEqual(was, found) {
		return nil
	}
	if err := store.HostDevices.Put(tx, &model.HostDevices{ID: host, Found: found}); err != nil {
		return err
	}
	return updateDeviceFaults(tx, host)
}

// updateDeviceFaults checks each device in a host's inventory against the host's last report. It sets Fault to the
// reason why the host cannot provide the device, or clears it.
func updateDeviceFaults(tx *store.Tx, host string) error {
	found := ReportedDevices(tx, host)
	for d := range DevicesOf(tx, host) {
		next := *d
		if next.Fault = faultOf(tx, d, found); next.Fault == d.Fault {
			continue
		}
		if err := store.Devices.Put(tx, &next); err != nil {
			return err
		}
	}
	return recountDevices(tx, host)
}

// faultOf says why a host cannot provide a device, or returns "".
func faultOf(r store.Reader, d *model.Device, found []model.FoundDevice) string {
	n := slices.IndexFunc(found, func(f model.FoundDevice) bool { return f.Name == d.Name })
	if n < 0 {
		return "the host no longer finds it"
	}
	f := &found[n]
	switch parent := parentInInventory(r, d.Host, f); {
	case f.DeviceRef != d.DeviceRef:
		return clip(fmt.Sprintf("the host now has different hardware there (%s); remove the device and add it again", f.Description))
	case f.Refusal != "":
		return clip(f.Refusal)
	case parent != "":
		return fmt.Sprintf("it is now connected through %s, which is also in the inventory", parent)
	}
	return ""
}

// parentInInventory returns the name of a device in the inventory through which f is connected, such as its USB
// controller, or "".
func parentInInventory(r store.Reader, host string, f *model.FoundDevice) string {
	for _, name := range f.Parents {
		if store.Devices.Get(r, model.DeviceID(host, name)) != nil {
			return name
		}
	}
	return ""
}

// DeviceOffer is the operator's request to add a device to the inventory.
type DeviceOffer struct {
	Kind   string // the kind of hardware, such as PCI, USB or disk; empty matches any kind
	Name   string // the device's name or one of its aliases
	Class  string // the operator's name for a group of interchangeable devices, by which instances request one
	Grant  string // the ID of the only account that may use the device, if any
	NoWipe bool   // the device may pass to another account without the operator first confirming that its data was erased
}

// AddDevice adds a device that a host has found to the inventory. Repeating a request changes nothing.
func AddDevice(tx *store.Tx, h *model.Host, o DeviceOffer) (*model.Device, error) {
	switch {
	case !tx.Knows(schema.Devices):
		return nil, store.ErrUpgrading
	case !model.ValidDeviceClass(o.Class):
		return nil, apierr.New("InvalidParameterValue", "invalid class %q: expected %s", apierr.Clip(o.Class), model.DeviceClassRule)
	case !slices.Contains(h.Features, model.FeatureHostDevices):
		return nil, apierr.New("Unsupported", "host %s runs a release without device passthrough; upgrade its agent", h.Name)
	}

	f, err := findReportedDevice(tx, h, o.Kind, o.Name)
	if err != nil {
		return nil, err
	}
	d := &model.Device{
		ID: model.DeviceID(h.ID, f.Name), Host: h.ID, DeviceRef: f.DeviceRef, Description: clip(f.Description),
		Class: o.Class, Grant: o.Grant, NoWipe: o.NoWipe, Added: tx.Now(),
	}

	if old := store.Devices.Get(tx, d.ID); old != nil {
		if old.DeviceRef == d.DeviceRef && old.Class == d.Class && old.Grant == d.Grant && old.NoWipe == d.NoWipe {
			return old, nil
		}
		return nil, apierr.New("InvalidParameterValue", "%s of host %s is already in the class %s; to change it, run `mica host device rm` first",
			f.Name, h.Name, old.Class)
	}
	if why := whyCannotAddDevice(tx, d, f); why != "" {
		return nil, apierr.New("InvalidParameterValue", "cannot add %s of host %s: %s", f.Name, h.Name, why)
	}

	for _, b := range liveBoots(tx, h.ID) { // a guest that was adopted while already running may be using the device
		if slices.ContainsFunc(b.Devices, func(ref model.DeviceRef) bool { return ref.Name == d.Name }) {
			d = heldBy(d, b)
		}
	}
	if s := StrayWith(tx, d); s != nil {
		d.UsedBy = s.Account
	}
	return d, firstError(store.Devices.Put(tx, d), recountDevices(tx, h.ID))
}

// whyCannotAddDevice says why the reported device f cannot be added to the inventory as d, or returns "".
func whyCannotAddDevice(r store.Reader, d *model.Device, f *model.FoundDevice) string {
	switch parent := parentInInventory(r, d.Host, f); {
	case f.Refusal != "":
		return f.Refusal
	case parent != "":
		return fmt.Sprintf("it is connected through %s, which is already in the inventory; a guest with that device would also get this one", parent)
	case f.Network && d.Grant == "":
		return "it has a network interface, whose traffic passes no security group; grant it to one account with --account"
	case d.Grant != "" && store.DevicesByGrant.Has(r, store.Key(d.Grant, d.Class)):
		return fmt.Sprintf("account %s already has a device named %s; each granted device needs its own class", d.Grant, d.Class)
	}

	for _, child := range ReportedDevices(r, d.Host) {
		if slices.Contains(child.Parents, d.Name) && store.Devices.Get(r, model.DeviceID(d.Host, child.Name)) != nil {
			return fmt.Sprintf("%s is connected through it and is already in the inventory; a guest with this device would take it away", child.Name)
		}
	}

	// All devices of a class are alike in these respects, so checking one is enough.
	switch other := store.DevicesByClass.First(r, d.Class); {
	case other == nil, other.Grant != "" && d.Grant != "":
	case other.Grant != "" || d.Grant != "":
		return fmt.Sprintf("the class %s cannot have both granted devices and devices for instance types; choose another class", d.Class)
	case other.Kind != d.Kind:
		return fmt.Sprintf("the class %s has %s devices, and this is a %s device; choose another class", d.Class, other.Kind, d.Kind)
	}
	return ""
}

// findReportedDevice returns the reported device with the given name or, failing that, the only device with that alias.
func findReportedDevice(r store.Reader, h *model.Host, kind, name string) (*model.FoundDevice, error) {
	found := ReportedDevices(r, h.ID)
	var matches []*model.FoundDevice
	var names []string
	for n := range found {
		f := &found[n]
		same := func(s string) bool { return s == name || (f.Kind != model.DeviceDisk && strings.EqualFold(s, name)) }
		switch {
		case kind != "" && f.Kind != kind:
		case f.Name == name:
			return f, nil
		case same(f.Name), slices.ContainsFunc(f.Aliases, same), f.Kind == model.DevicePCI && slices.Contains(f.Aliases, "0000:"+name):
			matches, names = append(matches, f), append(names, f.Name)
		}
	}

	switch len(matches) {
	case 1:
		return matches[0], nil
	case 0:
		return nil, apierr.WithStatus(http.StatusNotFound, "InvalidDevice.NotFound",
			"host %s reports no %s %q; `mica host device ls %s` lists its devices",
			h.Name, strings.TrimSpace(kind+" device"), apierr.Clip(name), h.Name)
	}
	return nil, apierr.New("InvalidParameterValue", "%q matches %d devices of host %s; specify one of %s",
		name, len(names), h.Name, strings.Join(names, ", "))
}

// FindDevice returns a device of a host's inventory. name is the device's name or one of its aliases. It may also be
// the name of a class (a group of interchangeable devices) of which the host has exactly one device.
func FindDevice(r store.Reader, h *model.Host, name string) (*model.Device, error) {
	if d := store.Devices.Get(r, model.DeviceID(h.ID, name)); d != nil {
		return d, nil
	}

	ofClass := slices.DeleteFunc(slices.Collect(DevicesOf(r, h.ID)), func(d *model.Device) bool { return d.Class != name })
	if len(ofClass) == 1 {
		return ofClass[0], nil
	} else if len(ofClass) > 1 {
		return nil, apierr.New("InvalidParameterValue", "host %s has %d devices of the class %s; specify one, such as %s",
			h.Name, len(ofClass), name, ofClass[0].Name)
	}

	f, err := findReportedDevice(r, h, "", name)
	if err != nil {
		return nil, err
	}
	if d := store.Devices.Get(r, model.DeviceID(h.ID, f.Name)); d != nil {
		return d, nil
	}
	return nil, apierr.WithStatus(http.StatusNotFound, "InvalidDevice.NotFound", "%s of host %s is not in the inventory", f.Name, h.Name)
}

// checkUnused returns an error if a guest may be using a device.
func checkUnused(r store.Reader, d *model.Device) error {
	guest := d.Holder.Instance
	if s := StrayWith(r, d); s != nil {
		guest = s.Instance
	}
	if guest == "" {
		return nil
	}
	return apierr.WithStatus(http.StatusConflict, "IncorrectState",
		"%s is in use by %s; stop the instance, and wait until its host confirms the stop", d.Name, guest)
}

// RemoveDevice takes an unused device out of the inventory.
func RemoveDevice(tx *store.Tx, d *model.Device) error {
	if err := checkUnused(tx, d); err != nil {
		return err
	}
	return firstError(store.Devices.Delete(tx, d.ID), updateDeviceFaults(tx, d.Host))
}

// EnableDevice makes a device available or unavailable to new guests. A guest that has the device keeps it. If wiped is
// set, the operator confirms that the device contains no data of the account that last used it.
func EnableDevice(tx *store.Tx, d *model.Device, enabled, wiped bool) error {
	next := *d
	next.Disabled = !enabled
	if wiped {
		if err := checkUnused(tx, d); err != nil {
			return err
		}
		next.UsedBy = ""
	}
	return firstError(store.Devices.Put(tx, &next), recountDevices(tx, d.Host))
}

// forgetDevices deletes the devices of a host that is being removed.
func forgetDevices(tx *store.Tx, host string) error {
	for d := range DevicesOf(tx, host) {
		if err := store.Devices.Delete(tx, d.ID); err != nil {
			return err
		}
	}
	return store.HostDevices.Delete(tx, host)
}
