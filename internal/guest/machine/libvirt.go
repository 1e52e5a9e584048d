package machine

import (
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/micacloud/mica/internal/base/userdoc"
)

// element is any XML element. Typed structures would hide the devices that this package does not know, which must be listed as lost.
type element struct {
	XMLName  xml.Name
	Attrs    []xml.Attr `xml:",any,attr"`
	Text     string     `xml:",chardata"`
	Children []element  `xml:",any"`
}

// all returns the elements at a path such as devices/disk.
func (e element) all(at string) (out []element) {
	if at == "" {
		return []element{e}
	}
	name, rest, _ := strings.Cut(at, "/")
	for _, c := range e.Children {
		if c.XMLName.Local == name {
			out = append(out, c.all(rest)...)
		}
	}
	return out
}

func (e element) has(at string) bool { return len(e.all(at)) > 0 }

// get returns the first text at a path, or the first attribute at a path such as source@file.
func (e element) get(at string) string {
	at, attribute, _ := strings.Cut(at, "@")
	for _, found := range e.all(at) {
		if attribute == "" {
			return strings.TrimSpace(found.Text)
		}
		for _, a := range found.Attrs {
			if a.Name.Local == attribute {
				return a.Value
			}
		}
	}
	return ""
}

// ParseLibvirt reads a domain's definition (https://libvirt.org/formatdomain.html).
func ParseLibvirt(text []byte) (_ *Machine, err error) {
	var d element
	in := userdoc.NewXMLDecoder(userdoc.XMLText(text))
	if err = in.Decode(&d); err == nil {
		err = userdoc.CheckXMLEnd(in)
	}
	switch {
	case err != nil:
		return nil, fmt.Errorf("the definition is not valid XML: %w", err)
	case d.XMLName.Local != "domain":
		return nil, fmt.Errorf("the XML describes a <%s> and not a <domain>; `virsh dumpxml NAME` prints a machine's definition", d.XMLName.Local)
	case d.get("os/type") == "exe":
		return nil, errContainer
	case d.get("os/kernel") != "" || d.has("bootloader"):
		return nil, errors.New("the host loads its kernel; install a kernel and a boot loader on its disk, and remove <kernel> or <bootloader>")
	}

	m := &Machine{Name: d.get("name"), UUID: cmp.Or(d.get("hwuuid"), d.get("uuid"))}
	if strings.ContainsRune(m.Name, utf8.RuneError) {
		return nil, errors.New("<name> is not in the encoding that the file declares; save the file as UTF-8")
	}
	system := d.get("metadata/libosinfo/os@id")
	m.Windows = strings.Contains(system, "microsoft.com/win") || (system == "" && d.has("features/hyperv/relaxed"))
	if m.Arch, err = architecture(d.get("os/type@arch")); err != nil {
		return nil, err
	}
	if m.CPUs, err = strconv.Atoi(cmp.Or(d.get("vcpu@current"), d.get("vcpu"), "1")); err != nil {
		return nil, fmt.Errorf("<vcpu> is %q, which is not a number", d.get("vcpu"))
	}
	if m.MemoryMiB = int((scaled(d.get("memory"), cmp.Or(d.get("memory@unit"), "KiB")) + 1<<20 - 1) >> 20); m.MemoryMiB == 0 {
		return nil, fmt.Errorf("<memory> is %q, which is not a size", d.get("memory")+d.get("memory@unit"))
	}

	m.libvirtFirmware(d)
	m.libvirtDisks(d)
	for _, devices := range d.all("devices") {
		for _, device := range devices.Children {
			m.libvirtDevice(device)
		}
	}
	m.libvirtSettings(d)
	return m, nil
}

// scaled returns the bytes of a number with a unit such as G, GiB or GB, or 0 if either is invalid.
func scaled(number, unit string) int64 {
	n, err := strconv.ParseFloat(number, 64)
	unit = strings.ToLower(cmp.Or(unit, "b"))
	power, base := strings.IndexByte("bkmgt", unit[0]), 1024.0
	if unit[1:] == "b" {
		base = 1000
	}
	if n *= math.Pow(base, float64(power)); err == nil && power >= 0 && n > 0 && n < 1<<60 {
		return int64(n)
	}
	return 0
}

func (m *Machine) libvirtFirmware(d element) {
	loader := strings.ToLower(d.get("os/loader"))
	m.UEFI = d.get("os@firmware") == "efi" || d.get("os/loader@type") == "pflash" || strings.Contains(loader, "ovmf") || m.Arch == "arm64"
	for _, f := range d.all("os/firmware/feature") {
		m.SecureBoot = m.SecureBoot || (m.UEFI && f.get("@name") == "enrolled-keys" && f.get("@enabled") == "yes")
	}
	if file := cmp.Or(d.get("os/nvram"), d.get("os/nvram/source@file"), d.get("os/nvram/source@dev")); file != "" && m.UEFI {
		m.Variables = &Disk{Name: "nvram", Path: file, Format: cmp.Or(d.get("os/nvram@format"), "raw")}
	}
}

func removable(disk element) bool {
	return disk.get("@device") == "cdrom" || disk.get("@device") == "floppy"
}

// libvirtOrder returns the boot disk, and then the others in libvirt's order: the buses as they first appear, and each by name.
func (m *Machine) libvirtOrder(d element) []element {
	disks := d.all("devices/disk")
	var buses []string
	for _, e := range disks {
		buses = append(buses, e.get("target@bus"))
	}
	first := math.MaxInt
	for _, e := range disks {
		if order, err := strconv.Atoi(e.get("boot@order")); err == nil && !removable(e) {
			if first != math.MaxInt {
				m.Lose("Of the disks in the boot order, only the first remains in it.")
			}
			first = min(first, order)
		}
	}
	rank := func(e element) []int {
		if e.get("boot@order") == strconv.Itoa(first) {
			return nil
		}
		return []int{slices.Index(buses, e.get("target@bus")), len(e.get("target@dev"))}
	}
	slices.SortStableFunc(disks, func(a, b element) int {
		return cmp.Or(slices.Compare(rank(a), rank(b)), cmp.Compare(a.get("target@dev"), b.get("target@dev")))
	})
	return disks
}

func (m *Machine) libvirtDisks(d element) {
	for _, e := range m.libvirtOrder(d) {
		disk := libvirtImage(e)
		disk.Name, disk.Bus = e.get("target@dev"), libvirtBus(d, e)
		if removable(e) {
			if disk.Path != "" {
				m.CDs = append(m.CDs, disk)
			}
			continue
		}
		if e.has("serial") || e.has("wwn") {
			m.Lose(lostSerial, disk.Name)
		}
		if e.has("shareable") || e.has("readonly") {
			m.Lose("The shared or read-only disk %s becomes a private, writable copy.", disk.Name)
		}
		if size := e.get("blockio@logical_block_size"); size != "" && size != "512" {
			disk.Problem = "has sectors of " + size + " bytes, and volumes have 512; move its data to another disk"
		}
		m.Disks = append(m.Disks, disk)
	}
}

// libvirtImage reads a <disk> or a <backingStore>. Like libvirt, it never guesses a format, because a guest can forge a header.
func libvirtImage(e element) Disk {
	d := Disk{
		Path: cmp.Or(e.get("source@file"), e.get("source@dev"), e.get("source@volume")), Pool: e.get("source@pool"),
		Format: cmp.Or(e.get("driver@type"), e.get("format@type"), "raw"),
	}
	switch {
	case e.has("encryption") || e.has("source/encryption"):
		d.Problem = "is encrypted by the host; decrypt it with qemu-img convert"
	case d.Path == "" || e.has("source/slices"):
		d.Problem = fmt.Sprintf("is not a whole file or block device (its type is %s); copy it to a file with qemu-img convert",
			cmp.Or(e.get("source@protocol"), e.get("@type")))
	case e.has("backingStore/source"):
		d.Backing = new(libvirtImage(e.all("backingStore")[0]))
		d.Problem = d.Backing.Problem
	}
	return d
}

func libvirtBus(d, disk element) string {
	name := disk.get("target@dev")
	bus := cmp.Or(disk.get("target@bus"), map[string]string{"vd": BusVirtio, "sd": "scsi"}[name[:min(2, len(name))]], "ide")
	for _, c := range d.all("devices/controller") {
		its := c.get("@type") == "scsi" && cmp.Or(c.get("@index"), "0") == cmp.Or(disk.get("address@controller"), "0")
		if bus == "scsi" && its && strings.HasPrefix(c.get("@model"), "virtio") {
			return BusSCSI
		}
	}
	return bus
}

func (m *Machine) libvirtDevice(e element) {
	switch kind := e.XMLName.Local; kind {
	case "disk", "emulator", "controller", "console", "channel", "input", "graphics", "video", "memballoon", "rng", "audio", "redirdev", "panic", "hub":
		// An instance has its own.
	case "serial":
		if e.get("@type") == "dev" {
			m.Lose(lostDevice, e.get("source@path"))
		}
	case "interface":
		m.libvirtInterface(e)
	case "tpm":
		m.TPM = true
	case "watchdog":
		switch action := cmp.Or(e.get("@action"), "reset"); {
		case e.get("@model") == "itco": // libvirt lists it for every q35 machine
		case action == "reset":
			m.Watchdog = true
		default:
			m.Lose(lostWatchdog, action)
		}
	case "hostdev":
		var id []string
		for _, at := range []string{"vendor@id", "product@id", "address@bus", "address@slot", "address@function", "address@uuid"} {
			id = append(id, strings.Fields(strings.TrimPrefix(e.get("source/"+at), "0x"))...)
		}
		m.Lose(lostDevice, e.get("@type")+" "+strings.Join(id, ":"))
		if e.get("boot@order") == "1" {
			m.Lose(lostBootDevice)
		}
	case "filesystem":
		m.Lose(lostShare, e.get("target@dir"))
	case "sound":
		m.Lose(lostSound)
	default:
		m.Lose("The device <%s> is removed.", kind)
	}
}

func (m *Machine) libvirtInterface(e element) {
	nic := Interface{
		MAC: e.get("mac@address"), Model: e.get("model@type"),
		Bridge: cmp.Or(e.get("source@network"), e.get("source@bridge"), e.get("source@dev"), e.get("@type")),
	}
	if strings.HasPrefix(nic.Model, "virtio") {
		nic.Model = "virtio"
	}
	if vlan := e.get("vlan/tag@id"); vlan != "" {
		nic.Bridge += "." + vlan
	}
	if e.has("filterref") {
		m.Lose(lostFirewall)
	}
	if e.get("link@state") == "down" {
		m.Lose(lostLinkDown, len(m.Interfaces))
	}
	m.Interfaces = append(m.Interfaces, nic)
}

func (m *Machine) libvirtSettings(d element) {
	if d.has("commandline") || d.has("override") {
		m.loseArguments(fmt.Sprint(d.all("commandline")))
	}
	if slices.ContainsFunc([]string{"cputune", "numatune", "cpu/numa", "memoryBacking/hugepages"}, d.has) || d.get("vcpu@cpuset") != "" {
		m.Lose(lostPinning)
	}
	if d.has("sysinfo") || d.get("os/smbios@mode") == "host" {
		m.Lose(lostSMBIOS)
	}
	if d.get("clock@offset") == "localtime" {
		m.Lose(lostLocalTime)
	}
	if d.has("launchSecurity") {
		m.Lose("Memory encryption is turned off.")
	}
	if model := d.get("cpu/model"); model != "" {
		m.Lose(lostCPUModel, model)
	}
}
