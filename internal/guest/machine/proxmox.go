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
	"unicode/utf8"

	"github.com/micacloud/mica/internal/base/userdoc"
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

// readProxmox returns the current settings. If a key is repeated, its last value counts, as in Proxmox.
func readProxmox(file []byte) (settings map[string]string, repeated []string, err error) {
	settings = map[string]string{}
	text := strings.NewReplacer("\r\n", "\n", "\r", "\n", "\u00a0", " ").Replace(userdoc.Text(file))

	for i, line := range strings.Split(text, "\n") {
		line = strings.TrimSpace(line)
		found := proxmoxLine.FindStringSubmatch(line)
		switch {
		case line == "" || line[0] == '#':
			continue
		case line[0] == '[': // snapshots and pending changes follow
			return settings, repeated, nil
		case found == nil:
			return nil, nil, fmt.Errorf("line %d is not a setting of a Proxmox machine; expected `name: value`, "+
				"with a name in lower case and no space before the colon", i+1)
		}

		key, value := found[1], found[2]
		if err := checkProxmoxValue(key, value); err != nil {
			return nil, nil, fmt.Errorf("line %d: %w", i+1, err)
		}
		if earlier, exists := settings[key]; exists && earlier != value {
			repeated = append(repeated, key)
		}
		settings[key] = value
	}
	return settings, repeated, nil
}

// proxmoxBool reads a boolean as Proxmox does. ok is false for other text.
func proxmoxBool(text string) (on, ok bool) {
	if text == "" || text == "0" || text == "1" {
		return text == "1", true
	}
	return userdoc.ParseBool(text)
}

// isOn reads a boolean that checkProxmoxValue has checked.
func isOn(text string) bool {
	on, _ := proxmoxBool(text)
	return on
}

// checkProxmoxValue refuses the values that would otherwise count as the default.
func checkProxmoxValue(key, value string) error {
	p, flags := parseProperties(value), map[string]string{}
	switch kindOfKey(key) {
	case "bios":
		if value != "" && value != "ovmf" && value != "seabios" {
			return fmt.Errorf("bios is %q; expected ovmf or seabios", value)
		}
	case "memory", "cores", "sockets", "vcpus":
		if p.main("current") == "" {
			return fmt.Errorf("%s is %q, which is not a number", key, value)
		}
	case "name":
		if !utf8.ValidString(value) {
			return errors.New("the name is not UTF-8; save the file in that encoding")
		}
		if strings.Contains(value, "#") {
			return errors.New("a comment must be on its own line")
		}
	case "localtime":
		flags[key] = value
	case "efidisk":
		flags["pre-enrolled-keys"] = p["pre-enrolled-keys"]
	case "net":
		flags["firewall"], flags["link_down"] = p["firewall"], p["link_down"]
	}

	for name, text := range flags {
		if _, ok := proxmoxBool(text); !ok {
			return fmt.Errorf("%s is %q; expected 0 or 1", name, text)
		}
	}
	return nil
}

// ParseProxmox reads the output of qm config, or a file of /etc/pve/qemu-server. id names a machine that has no name.
func ParseProxmox(id string, text []byte) (*Machine, error) {
	c, repeated, err := readProxmox(text)
	switch {
	case err != nil:
		return nil, err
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

	for _, key := range repeated {
		m.Lose("The setting %s is repeated, and only its last value counts.", key)
	}
	for _, key := range slices.SortedFunc(maps.Keys(c), compareKeys) {
		m.proxmoxSetting(c, key)
	}
	m.proxmoxBootOrder(c)
	if isOn(c["localtime"]) || (c["localtime"] == "" && m.Windows) {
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
			m.Variables, m.SecureBoot = new(proxmoxVolume(key, p)), isOn(p["pre-enrolled-keys"])
		}
	case "tpmstate":
		m.TPM = true
	case "net":
		m.proxmoxInterface(p)
	case "smbios":
		m.UUID = p["uuid"]
		if len(p) > 1 {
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
		m.Disks = append(m.Disks, d)
		if p["serial"] != "" || p["wwn"] != "" {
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

	if isOn(p["firewall"]) {
		m.Lose(lostFirewall)
	}
	if isOn(p["link_down"]) {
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
