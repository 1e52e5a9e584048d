package support

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/internal/base/lazy"
)

// programLimit ends a program that hangs, as virsh does while libvirtd is stuck.
const programLimit = 30 * time.Second

// packages are dpkg's patterns for the software that Mica uses.
var packages = strings.Fields(`mica qemu-* libvirt* ovmf* swtpm* seabios apparmor auditd systemd iptables nftables ipset iproute2
	ufw firewalld docker* network-manager haproxy openvpn charon-systemd wireguard-go bird* ceph-* radosgw nfs-ganesha* smartmontools needrestart *-microcode`)

// output returns a program's standard output.
func output(ctx context.Context, name string, args ...string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, programLimit)
	defer cancel()

	defer cli.BeginActivity("Waiting for " + name)()
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Env = append(os.Environ(), "LC_ALL=C")
	cmd.WaitDelay = time.Second
	out, err := cmd.Output()
	return string(out), err
}

// read returns a file's text. A kernel or a machine without the feature lacks the file, so the text is then empty.
func read(root fs.FS, name string) string {
	text, _ := fs.ReadFile(root, name)
	return strings.TrimSpace(string(text))
}

func describeVersions(ctx context.Context, root fs.FS) string {
	text := fmt.Sprintf("mica %s, %s, %s\n", cli.Version, runtime.Version(), runtime.GOARCH)
	text += "Linux " + read(root, "proc/sys/kernel/osrelease") + "\n\n"
	text += read(root, "etc/os-release") + "\n\n"

	running, err := output(ctx, "virsh", "--readonly", "--connect", "qemu:///system", "version", "--daemon")
	if err != nil {
		running = "virsh version: " + err.Error() + "\n"
	}
	text += strings.TrimSpace(running) + "\n\n"

	// dpkg-query fails if a pattern matches nothing, but still prints the other packages.
	installed, _ := output(ctx, "dpkg-query", append([]string{"--show", "--showformat=${db:Status-Status} ${Package} ${Version}\n"}, packages...)...)
	for line := range strings.Lines(installed) {
		if nameAndVersion, ok := strings.CutPrefix(line, "installed "); ok {
			text += nameAndVersion
		}
	}
	return text
}

var (
	// These leave out a board's serial numbers.
	processorFields = []string{
		"vendor_id", "cpu family", "model", "model name", "stepping", "microcode", "siblings", "cpu cores", "flags", "vmx flags", "bugs",
		"address sizes", "Features", "CPU implementer", "CPU architecture", "CPU variant", "CPU part",
	}
	machineFiles = []string{
		"sys/class/dmi/id/sys_vendor", "sys/class/dmi/id/product_name", "sys/class/dmi/id/board_name", "sys/class/dmi/id/bios_version",
		"sys/devices/system/cpu/online", "sys/devices/system/node/online", "sys/kernel/security/lsm", "proc/loadavg", "proc/uptime",
		"sys/module/kvm_intel/parameters/nested", "sys/module/kvm_amd/parameters/nested",
	}

	// The kernel's command line can have credentials.
	kernelParameter = lazy.Regexp(`^(\w*(iommu|hugepage)[\w.]*|kvm[\w.-]*|isolcpus|nosmt|mitigations|clearcpuid|security|apparmor|selinux)(=|$)`)
)

func describeMachine(root fs.FS) string {
	var lines []string

	// Most machines have one kind of core, whose lines repeat.
	for line := range strings.SplitSeq(read(root, "proc/cpuinfo"), "\n") {
		field, _, _ := strings.Cut(line, ":")
		if slices.Contains(processorFields, strings.TrimSpace(field)) && !slices.Contains(lines, line) {
			lines = append(lines, line)
		}
	}
	lines = append(lines, "")

	for _, name := range machineFiles {
		if value := read(root, name); value != "" {
			lines = append(lines, "/"+name+": "+value)
		}
	}

	parameters := slices.DeleteFunc(strings.Fields(read(root, "proc/cmdline")), func(p string) bool { return !kernelParameter().MatchString(p) })
	lines = append(lines, "kernel parameters: "+strings.Join(parameters, " "), "", read(root, "proc/meminfo"), "")
	return strings.Join(lines, "\n")
}

// describeNetwork lists the interfaces that have a card or are bonds or bridges. A host can have thousands of others.
func describeNetwork() string {
	var text strings.Builder

	interfaces, _ := filepath.Glob("/sys/class/net/*") // the pattern is valid
	for _, dir := range interfaces {
		files := os.DirFS(dir)
		driver, err := os.Readlink(dir + "/device/driver")
		if err != nil && read(files, "bridge/stp_state")+read(files, "bonding/mode") == "" {
			continue
		}

		fmt.Fprintf(&text, "%s driver=%s", filepath.Base(dir), cli.Either(err == nil, filepath.Base(driver), "none"))
		for _, name := range []string{
			"device/vendor", "device/device", "bonding/mode", "operstate", "speed", "mtu", "carrier_changes",
			"statistics/rx_errors", "statistics/tx_errors",
		} {
			if value := read(files, name); value != "" {
				fmt.Fprintf(&text, " %s=%s", filepath.Base(name), value)
			}
		}
		text.WriteString("\n")
	}
	return text.String()
}

var (
	storesFiles = lazy.Regexp(`^(ext\d|xfs|btrfs|zfs|f2fs|bcachefs|overlay|tmpfs|hugetlbfs|nfs4?|cifs|ceph|fuse.*|virtiofs|9p)$`)

	// A network file system's source and options can have a user and a key.
	mountOption = lazy.Regexp(`^(r[ow]|no\w+|relatime|sync|discard|ssd|hard|soft|(compress|compress-force|data|vers|pagesize)=[\w.:]+)$`)
)

func describeFileSystems(root fs.FS) string {
	var text strings.Builder

	for line := range strings.Lines(read(root, "proc/self/mounts")) {
		fields := strings.Fields(line)
		if len(fields) < 4 || !storesFiles().MatchString(fields[2]) {
			continue
		}

		source := cli.Either(strings.HasPrefix(fields[0], "/dev/"), fields[0], "-")
		options := slices.DeleteFunc(strings.Split(fields[3], ","), func(o string) bool { return !mountOption().MatchString(o) })
		fmt.Fprintln(&text, source, fields[1], fields[2], strings.Join(options, ","))
	}
	return text.String()
}
