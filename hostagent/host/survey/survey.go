// Package survey reads the models of a host's parts, for reports that owners may publish. It reads no serial number, address or
// name that an owner has chosen.
package survey

import (
	"cmp"
	"fmt"
	"io/fs"
	"path"
	"strconv"
	"strings"
)

// Models describes a machine. A field is empty if the machine does not tell.
type Models struct {
	Machine   string
	Processor string
	Disks     []string
	NICs      []string
	System    string
	Kernel    string
	// SecurityModule is AppArmor or SELinux, if the kernel enforces one of them.
	SecurityModule string
}

// Read reads the models from a root file system with /proc and /sys.
func Read(root fs.FS) Models {
	return Models{
		Machine:   machine(root),
		Processor: processor(root),
		Disks:     disks(root),
		NICs:      nics(root),
		System:    strings.Trim(field(root, "etc/os-release", "PRETTY_NAME", "="), `"`),
		Kernel:    text(root, "proc/sys/kernel/osrelease"),

		SecurityModule: securityModule(root),
	}
}

// text returns the words of some files. The kernel pads some with spaces, and ends those of a device tree with a zero byte.
func text(root fs.FS, files ...string) string {
	var words []string
	for _, file := range files {
		content, _ := fs.ReadFile(root, file)
		words = append(words, strings.Fields(strings.ReplaceAll(string(content), "\x00", " "))...)
	}
	return strings.Join(words, " ")
}

// field returns the first value of a key in a file with one key and value on each line.
func field(root fs.FS, file, key, separator string) string {
	content, _ := fs.ReadFile(root, file)
	for line := range strings.Lines(string(content)) {
		if name, value, ok := strings.Cut(line, separator); ok && strings.TrimSpace(name) == key {
			return strings.TrimSpace(value)
		}
	}
	return ""
}

func machine(root fs.FS) string {
	return cmp.Or(
		text(root, "sys/class/dmi/id/sys_vendor", "sys/class/dmi/id/product_name"),
		text(root, "sys/firmware/devicetree/base/model"),
	)
}

func securityModule(root fs.FS) string {
	switch {
	case text(root, "sys/module/apparmor/parameters/enabled") == "Y":
		return "AppArmor"
	case text(root, "sys/fs/selinux/enforce") == "1":
		return "SELinux"
	}
	return ""
}

func processor(root fs.FS) string {
	const cpuinfo = "proc/cpuinfo"
	if part := field(root, cpuinfo, "CPU part", ":"); part != "" { // arm64 has only numbers
		return fmt.Sprintf("implementer %s, part %s", field(root, cpuinfo, "CPU implementer", ":"), part)
	}
	return field(root, cpuinfo, "model name", ":")
}

// withDevice returns the entries of a class that have hardware behind them, unlike a loop device or a bridge.
func withDevice(root fs.FS, class string) (dirs []string) {
	devices, _ := fs.Glob(root, class+"/*/device")
	for _, device := range devices {
		dirs = append(dirs, path.Dir(device))
	}
	return dirs
}

func driver(root fs.FS, dir string) string {
	target, err := fs.ReadLink(root, dir+"/device/driver")
	if err != nil {
		return "unknown driver"
	}
	return path.Base(target)
}

func disks(root fs.FS) (found []string) {
	for _, dir := range withDevice(root, "sys/block") {
		sectors, _ := strconv.ParseInt(text(root, dir+"/size"), 10, 64)
		if sectors == 0 { // a drive without a medium
			continue
		}

		model := cmp.Or(text(root, dir+"/device/model"), driver(root, dir))
		if isRemote(root, dir) {
			model = "network disk"
		}
		found = append(found, fmt.Sprintf("%s, %d GB", model, sectors*512/1e9))
	}
	return found
}

// isRemote reports whether a disk is served by iSCSI, Fibre Channel or NVMe over Fabrics. The owner of such a server chooses the
// disk's model, which is often the name of a machine.
func isRemote(root fs.FS, dir string) bool {
	target, _ := fs.ReadLink(root, dir)
	for _, mark := range []string{"/session", "/rport-", "/nvme-fabrics/"} {
		if strings.Contains(target, mark) {
			return true
		}
	}

	// With multipath, the device is an NVMe subsystem, and its controllers know the transport.
	transports, _ := fs.Glob(root, dir+"/device/nvme*/transport")
	return len(transports) > 0 && text(root, transports[0]) != "pcie"
}

func nics(root fs.FS) (found []string) {
	for _, dir := range withDevice(root, "sys/class/net") {
		nic := driver(root, dir)
		if vendor := text(root, dir+"/device/vendor"); vendor != "" {
			id := vendor + ":" + text(root, dir+"/device/device")
			nic += " (" + strings.ReplaceAll(id, "0x", "") + ")"
		}
		if speed, _ := strconv.Atoi(text(root, dir+"/speed")); speed > 0 { // it is -1 without a link
			nic += fmt.Sprintf(", %d Mbit/s", speed)
		}
		found = append(found, nic)
	}
	return found
}
