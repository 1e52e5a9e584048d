package machine

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// properties are the parts of a value such as "local:vm-100-disk-0,size=8G". The part without a name has the key "".
type properties map[string]string

func parseProperties(value string) properties {
	p := properties{}
	for part := range strings.SplitSeq(value, ",") {
		if key, v, named := strings.Cut(strings.TrimSpace(part), "="); named {
			p[key] = v
		} else if key != "" {
			p[""] = key
		}
	}
	return p
}

// main returns the part whose name can be left out.
func (p properties) main(name string) string { return cmp.Or(p[""], p[name]) }

var proxmoxLine = regexp.MustCompile(`^([a-z][a-z0-9_.-]*):\s*(.*)$`)

// ParseProxmox reads the output of qm config, or a file of /etc/pve/qemu-server. id names a machine that has no name.
func ParseProxmox(id string, text []byte) (_ *Machine, err error) {
	c := map[string]string{}
	for line := range strings.Lines(string(plainText(text))) {
		if line = strings.TrimSpace(line); strings.HasPrefix(line, "[") { // snapshots and pending changes follow
			break
		}
		if found := proxmoxLine.FindStringSubmatch(line); found != nil {
			c[found[1]] = found[2]
		}
	}
	switch {
	case len(c) == 0:
		return nil, errors.New("the file has no settings of a Proxmox machine")
	case c["rootfs"] != "":
		return nil, errContainer
	case c["vmstate"] != "":
		return nil, errors.New("it is hibernated, so its disks are not consistent; resume it and shut it down")
	case c["lock"] != "":
		return nil, fmt.Errorf("it has the lock %q in Proxmox; wait until that task has ended", c["lock"])
	}

	m := &Machine{Name: cmp.Or(c["name"], "vm-"+id), UEFI: c["bios"] == "ovmf", Windows: strings.HasPrefix(c["ostype"], "w")}
	m.Arch, err = architecture(c["arch"])
	number := func(key string, unset int) int {
		n, invalid := strconv.Atoi(cmp.Or(parseProperties(c[key]).main("current"), strconv.Itoa(unset)))
		if invalid != nil {
			err = fmt.Errorf("%s is %q, which is not a number", key, c[key])
		}
		return n
	}
	m.CPUs, m.MemoryMiB = number("vcpus", number("sockets", 1)*number("cores", 1)), number("memory", 512)
	if err != nil {
		return nil, err
	}

	for _, key := range slices.SortedFunc(maps.Keys(c), compareKeys) {
		m.proxmoxSetting(c, key)
	}
	m.proxmoxBootOrder(c)
	if c["localtime"] == "1" || c["localtime"] == "" && m.Windows {
		m.Lose(lostLocalTime)
	}
	return m, nil
}

func kindOfKey(key string) string { return strings.TrimRight(key, "0123456789") }

// compareKeys puts scsi2 before scsi10.
func compareKeys(a, b string) int {
	return cmp.Or(cmp.Compare(kindOfKey(a), kindOfKey(b)), len(a)-len(b), cmp.Compare(a, b))
}

// proxmoxQuiet are the settings that are read elsewhere, or that make no difference to a guest.
var proxmoxQuiet = strings.Fields(`acpi agent arch autostart balloon bios boot bootdisk cicustom cipassword citype ciupgrade ciuser cores cpuunits
	description digest hotplug ipconfig keyboard kvm localtime machine memory meta migrate_downtime migrate_speed name nameserver ostype rng
	scsihw searchdomain shares sockets sshkeys tablet template vcpus vga vmgenid vmstatestorage`)

func (m *Machine) proxmoxSetting(c map[string]string, key string) {
	p := parseProperties(c[key])
	if c[key] == "0" || c[key] == "" || slices.Contains(proxmoxQuiet, kindOfKey(key)) {
		return
	}
	switch kindOfKey(key) {
	case "ide", "sata", "scsi", "virtio":
		m.proxmoxDrive(key, p, cmp.Or(c["scsihw"], "lsi"))
	case "efidisk":
		if m.UEFI { // it remains after a change to SeaBIOS
			m.Variables, m.SecureBoot = new(proxmoxVolume(key, p)), p["pre-enrolled-keys"] == "1"
		}
	case "tpmstate":
		m.TPM = true
	case "net":
		m.proxmoxInterface(p)
	case "smbios":
		if m.UUID = p["uuid"]; len(p) > 1 {
			m.Lose(lostSMBIOS)
		}
	case "watchdog":
		if m.Watchdog = cmp.Or(p["action"], "reset") == "reset"; !m.Watchdog {
			m.Lose(lostWatchdog, p["action"])
		}
	case "cpu":
		if model := p.main("cputype"); model != "host" && model != "" {
			m.Lose(lostCPUModel, model)
		}
	case "hostpci", "usb", "serial", "parallel":
		if device := cmp.Or(p.main("host"), p["mapping"]); device != "socket" && device != "spice" {
			m.Lose(lostDevice, key+" ("+device+")")
		}
	case "unused":
		m.Lose("The detached disk %s is not copied.", p.main("file"))
	case "virtiofs":
		m.Lose(lostShare, p.main("dirid"))
	case "args":
		m.loseArguments(c[key])
	case "affinity", "cpulimit", "hugepages", "numa":
		m.Lose(lostPinning)
	case "audio":
		m.Lose(lostSound)
	case "parent":
		m.Lose(LostSnapshots)
	case "onboot":
		m.Lose("The source still starts with its host. Turn that off, or two machines will have the same addresses.")
	default:
		m.Lose("The setting %s is dropped.", key)
	}
}

func proxmoxVolume(key string, p properties) Disk {
	d := Disk{Name: key, Path: cmp.Or(p.main("file"), p["volume"]), Format: "raw"}
	if storage, volume, ok := strings.Cut(d.Path, ":"); ok && !strings.HasPrefix(d.Path, "/") {
		d.Pool, d.Path = storage, volume
	}
	if extension := path.Ext(d.Path); extension == ".qcow2" || extension == ".vmdk" {
		d.Format = extension[1:]
	}
	number := strings.TrimRight(p["size"], "KMGT")
	d.Format, d.Bytes = cmp.Or(p["format"], d.Format), scaled(number, p["size"][len(number):])
	return d
}

func (m *Machine) proxmoxDrive(key string, p properties, controller string) {
	d := proxmoxVolume(key, p)
	if d.Bus = kindOfKey(key); d.Bus == "scsi" && strings.HasPrefix(controller, BusSCSI) {
		d.Bus = BusSCSI
	} else if d.Bus == "scsi" {
		d.Bus = controller
	}

	switch {
	case d.Path == "none" || d.Path == "cdrom":
	case p["media"] == "cdrom" || strings.HasSuffix(strings.TrimSuffix(d.Path, "."+d.Format), "-cloudinit"):
		m.CDs = append(m.CDs, d)
	default:
		if m.Disks = append(m.Disks, d); p["serial"] != "" || p["wwn"] != "" {
			m.Lose(lostSerial, key)
		}
	}
}

var proxmoxModel = regexp.MustCompile(`^(virtio|e1000|rtl8139|vmxnet3|i8255|ne2k_|pcnet)`)

func (m *Machine) proxmoxInterface(p properties) {
	nic := Interface{Model: p.main("model"), MAC: p["macaddr"], Bridge: cmp.Or(p["bridge"], "user")}
	for _, key := range slices.Sorted(maps.Keys(p)) {
		if proxmoxModel.MatchString(key) {
			nic.Model, nic.MAC = key, p[key]
		}
	}
	if p["tag"] != "" {
		nic.Bridge += "." + p["tag"]
	}

	if p["firewall"] == "1" {
		m.Lose(lostFirewall)
	}
	if p["link_down"] == "1" {
		m.Lose(lostLinkDown, len(m.Interfaces))
	}
	if p["rate"] != "" || p["trunks"] != "" || p["mtu"] != "" {
		m.Lose("Interface %d loses its rate limit, MTU or list of VLANs.", len(m.Interfaces))
	}
	m.Interfaces = append(m.Interfaces, nic)
}

// proxmoxBootOrder moves the boot disk to the front. Older configurations name it in bootdisk.
func (m *Machine) proxmoxBootOrder(c map[string]string) {
	for key := range strings.SplitSeq(cmp.Or(parseProperties(c["boot"])["order"], c["bootdisk"]), ";") {
		if kind := kindOfKey(key); kind == "hostpci" || kind == "usb" {
			m.Lose(lostBootDevice)
		}
		if at := slices.IndexFunc(m.Disks, func(d Disk) bool { return d.Name == key }); at >= 0 {
			m.Disks = slices.Concat(m.Disks[at:at+1], m.Disks[:at], m.Disks[at+1:])
			return
		}
	}
}
