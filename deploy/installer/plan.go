package installer

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/google/uuid"
)

// The places of an installation, in the running installer.
const (
	medium = "/run/live/medium"
	target = "/target"
)

// The places on the installed machine.
const (
	dataDir = "/var/lib/mica"
	// FirstRunDir exists until the machine belongs to a cloud. JoinFile in it is a JoinRequest.
	FirstRunDir = "/var/lib/mica-first-run"
	JoinFile    = "join.json"
	// installedMark tells the stick's menu that the machine has a complete system.
	installedMark = "/boot/grub/mica-installed"
)

// The arrays of a mirror.
const (
	rootArray = "/dev/md/" + nameRoot
	dataArray = "/dev/md/" + nameData
)

// JoinRequest asks the first run to join a cloud.
type JoinRequest struct {
	Servers []string `json:"servers"`
	Token   string   `json:"token"`
	Role    string   `json:"role"`
}

// Install is all that an installation depends on.
type Install struct {
	*File
	Chosen []Disk
	// Version is the release of Mica in the image, and Packages are the names of the image's package files.
	Version  string
	Packages []string
	// Serial is the serial port that gets a console, such as ttyS0, or "".
	Serial string
	// Old is what the earlier system leaves to the new one. It is nil unless the data is kept.
	Old *OldSystem
	// Seed makes the UUIDs of this installation.
	Seed string
}

// A Step is a command or a file. Its Title, if it has one, begins a part of the installation.
type Step struct {
	Title string

	Command []string
	Input   string

	// Path is a file of the new system, which gets the Content. With Append, its content so far stays.
	Path    string
	Mode    fs.FileMode
	Content string
	Append  bool

	// Secret keeps Input and Content out of the log.
	Secret bool
}

// String returns the step as the log shows it.
func (s Step) String() string {
	head, body := "$ "+strings.Join(s.Command, " "), s.Input
	if s.Path != "" {
		head, body = fmt.Sprintf("write %s (%#o)", s.Path, s.Mode), s.Content
	}
	if s.Append {
		head = "append to " + s.Path
	}
	if s.Title != "" {
		head = "# " + s.Title + "\n" + head
	}
	if s.Secret {
		return head + " (secret)"
	}

	for line := range strings.Lines(body) {
		head += strings.TrimRight("\n    "+line, " \n")
	}
	return head
}

func run(command ...string) Step      { return Step{Command: command} }
func inTarget(command ...string) Step { return run(append([]string{"chroot", target}, command...)...) }

func writeFile(path string, mode fs.FileMode, content string) Step {
	return Step{Path: path, Mode: mode, Content: content}
}

func titled(title string, steps ...Step) []Step {
	steps[0].Title = title
	return steps
}

func (in *Install) uuid(purpose string) string {
	return uuid.NewSHA1(uuid.NameSpaceOID, []byte(in.Seed+purpose)).String()
}

func (in *Install) mirrored() bool {
	if in.KeepData {
		return isMirror(in.Chosen)
	}
	return len(in.Chosen) == 2
}

// partitions returns one partition of each disk.
func (in *Install) partitions(number int) (paths []string) {
	for _, d := range in.Chosen {
		paths = append(paths, d.partition(number))
	}
	return paths
}

// devices returns the devices of the two file systems.
func (in *Install) devices() (root, data string) {
	if in.mirrored() {
		return rootArray, dataArray
	}
	return in.Chosen[0].partition(partRoot), in.Chosen[0].partition(partData)
}

// sizes returns the sizes of the partitions in MiB. The data has its own file system, so that volumes cannot fill the root.
func (in *Install) sizes() (root, data int64) {
	if in.KeepData {
		return in.Chosen[0].part(partRoot).Size / mib, in.Chosen[0].part(partData).Size / mib
	}
	size := slices.MinFunc(in.Chosen, func(a, b Disk) int { return cmp.Compare(a.Size, b.Size) }).Size / mib
	root = min(max(size/5, 12<<10), 48<<10)

	// The unused end lets a slightly smaller disk replace this one.
	const bootAndUnused = 2 + 512 + 128
	return root, size - root - bootAndUnused
}

// Plan returns the steps of an installation. With KeepData, OpenOld has assembled the arrays and saved the old system's files.
func Plan(in *Install) []Step {
	var disks []Step
	if !in.KeepData {
		disks = in.partition()
	}
	return slices.Concat(disks, in.copySystem(), in.installPackages(), in.restoreOld(), in.configure(), in.prepareFirstRun(), in.finish())
}

func (in *Install) partition() (steps []Step) {
	root, data := in.sizes()
	table := fmt.Sprintf(`label: gpt
start=1MiB, size=1MiB, type=21686148-6449-6E6F-744E-656564454649, name=%s
size=512MiB, type=uefi, name=%s
size=%dMiB, type=%[6]s, name=%[4]s
size=%[5]dMiB, type=%[6]s, name=%[7]s
`, nameInstalling, nameEFI, root, nameRoot, data, map[bool]string{false: "linux", true: "raid"}[in.mirrored()], nameData)

	for _, d := range in.Chosen {
		// A signature that stays in an old partition could be found again in a new one.
		wipe := []string{"wipefs", "--all", "--force", "--quiet"}
		for _, part := range d.Children {
			wipe = append(wipe, part.Path)
		}
		steps = append(steps, titled("Erasing "+d.String(), run(append(wipe, d.Path)...))...)
		steps = append(steps, Step{Command: []string{"sfdisk", "--quiet", "--lock", "--wipe=always", "--wipe-partitions=always", d.Path}, Input: table})
	}
	steps = append(steps, run("udevadm", "settle"))

	if in.mirrored() {
		// Blocks that nothing has written need not be equal, so the mirror protects from the start.
		for _, part := range []int{partRoot, partData} {
			name := map[int]string{partRoot: nameRoot, partData: nameData}[part]
			create := []string{
				"mdadm", "--create", "/dev/md/" + name, "--run", "--quiet", "--level=1", "--raid-devices=2", "--metadata=1.2",
				"--bitmap=internal", "--assume-clean", "--homehost=any", "--name=" + name,
			}
			steps = append(steps, run(append(create, in.partitions(part)...)...))
		}
	}

	_, device := in.devices()
	return append(steps, run("mkfs.ext4", "-q", "-F", "-m", "0", "-L", nameData, "-U", in.uuid("data"), device))
}

func (in *Install) copySystem() []Step {
	root, data := in.devices()
	steps := titled("Copying the system",
		run("mkfs.ext4", "-q", "-F", "-L", nameRoot, "-U", in.uuid("root"), root),
		run("mount", "--mkdir", root, target),
		run("unsquashfs", "-quiet", "-no-progress", "-force", "-dest", target, medium+"/live/base.squashfs"),
		run("mount", "--mkdir", data, target+dataDir),
		run("chmod", "711", target+dataDir),
	)
	for n, partition := range in.partitions(partEFI) {
		steps = append(steps, run("mkfs.fat", "-F", "32", "-n", "EFI", "-i", in.efiID(n), partition))
	}

	// The new system gets udev's database, but not the rest of /run, so that no package tries to start a service.
	for _, dir := range []string{"/dev", "/proc", "/sys", "/run/udev"} {
		steps = append(steps, run("mount", "--mkdir", "--rbind", "--make-rslave", dir, target+dir))
	}
	return steps
}

// efiID returns the volume ID of a disk's EFI system partition, in eight hexadecimal digits.
func (in *Install) efiID(disk int) string {
	return strings.ToUpper(in.uuid(fmt.Sprint("efi", disk))[:8])
}

func (in *Install) installPackages() []Step {
	const dir = "/run/packages"
	install := []string{"dpkg", "--force-unsafe-io", "--install"}
	for _, name := range in.Packages {
		install = append(install, path.Join(dir, name))
	}
	return titled("Installing Mica "+in.Version, run("mount", "--mkdir", "--bind", medium+"/packages", target+dir), inTarget(install...))
}

func (in *Install) configure() []Step {
	rootMiB, _ := in.sizes()
	dataID := in.uuid("data")
	if in.KeepData {
		dataID = in.Old.DataUUID
	}

	// The machine must boot without its first disk. The swap is a file, so that it is mirrored.
	efi := in.efiID(0)
	mounts := fmt.Sprintf(`UUID=%s / ext4 errors=remount-ro 0 1
UUID=%s %s ext4 noatime 0 2
UUID=%s-%s /boot/efi vfat umask=0077,nofail 0 0
/swapfile none swap sw 0 0
`, in.uuid("root"), dataID, dataDir, efi[:4], efi[4:])
	if in.Old != nil {
		mounts += in.Old.OtherMounts
	}

	steps := titled("Configuring the system",
		writeFile("/etc/fstab", 0o644, mounts),
		run("mkdir", "-p", target+"/boot/efi"),
		run("mkswap", "--quiet", "--file", "--size", fmt.Sprint(min(rootMiB/6, 8<<10), "MiB"), target+"/swapfile"),
		inTarget("systemd-machine-id-setup"),
		inTarget("ssh-keygen", "-A"),
	)
	if in.mirrored() {
		steps = append(steps, inTarget("sh", "-c", "sed -i /^ARRAY/d /etc/mdadm/mdadm.conf && mdadm --detail --scan >> /etc/mdadm/mdadm.conf"))
	}

	if in.Hostname != "" {
		short, _, _ := strings.Cut(in.Hostname, ".")
		names := strings.Join(slices.Compact([]string{in.Hostname, short}), " ")
		steps = append(steps,
			writeFile("/etc/hostname", 0o644, in.Hostname+"\n"),
			writeFile("/etc/hosts", 0o644, "127.0.0.1 localhost\n127.0.1.1 "+names+"\n::1 localhost ip6-localhost ip6-loopback\n"))
	}
	if in.Network != nil {
		steps = append(steps, run("find", target+networkDir, "-mindepth", "1", "-delete"))
		steps = append(steps, in.Network.files()...)
	}
	return slices.Concat(steps, in.login(), in.bootLoader())
}

func (in *Install) login() (steps []Step) {
	if in.RootPasswordHash != "" {
		set := inTarget("chpasswd", "--encrypted")
		set.Input, set.Secret = "root:"+in.RootPasswordHash+"\n", true
		steps = append(steps, set)
	}
	if len(in.SSHKeys) == 0 {
		const permit = "# The installer was given no SSH key. Delete this file when root has one.\nPermitRootLogin yes\n"
		return append(steps, writeFile("/etc/ssh/sshd_config.d/root-password.conf", 0o644, permit))
	}

	keys := writeFile("/root/.ssh/authorized_keys", 0o600, "")
	for _, key := range in.SSHKeys {
		keys.Content += strings.TrimSpace(key) + "\n"
	}
	keys.Append = true
	return append(steps, run("install", "-d", "-m", "700", target+"/root/.ssh"), keys)
}

func (in *Install) bootLoader() []Step {
	settings := "GRUB_DEFAULT=0\nGRUB_TIMEOUT=3\nGRUB_DISTRIBUTOR=Debian\nGRUB_CMDLINE_LINUX_DEFAULT=quiet\n"
	arguments := in.KernelArguments
	if unit, ok := strings.CutPrefix(in.Serial, "ttyS"); ok {
		arguments = strings.TrimSpace(fmt.Sprintf("console=%s,115200 console=tty0 %s", in.Serial, arguments))
		settings += fmt.Sprintf("GRUB_TERMINAL=\"console serial\"\nGRUB_SERIAL_COMMAND=\"serial --unit=%s --speed=115200\"\n", unit)
	}
	settings += fmt.Sprintf("GRUB_CMDLINE_LINUX=%q\n", arguments)
	return titled("Installing the boot loader", writeFile("/etc/default/grub", 0o644, settings), inTarget("mica-update-boot", "--register"))
}

// prepareFirstRun also runs in a reinstall. The first run ends at once if the machine already belongs to a cloud.
func (in *Install) prepareFirstRun() []Step {
	steps := []Step{
		run("install", "-d", "-m", "700", target+FirstRunDir),
		inTarget("systemctl", "--quiet", "enable", "mica-first-run.service"),
	}

	if in.Settings != "" {
		const config = "/etc/mica/mica.yaml"
		lines := Step{Path: config, Content: "\n# From the installer's answer file.\n" + in.Settings, Append: true, Secret: true}
		steps = append(steps, run("chmod", "600", target+config), lines)
	}
	if len(in.Join) > 0 {
		request, _ := json.Marshal(JoinRequest{in.Join, in.Token, cmp.Or(in.Role, RoleHost)}) // strings always encode
		steps = append(steps, Step{Path: path.Join(FirstRunDir, JoinFile), Mode: 0o600, Content: string(request), Secret: true})
	}
	return steps
}

// finish marks the installation as complete, but only after all of it is on the disks.
func (in *Install) finish() []Step {
	mark := []Step{writeFile(installedMark, 0o644, "The installer's menu starts this system if it finds this file.\n"), run("sync")}
	var names []Step
	for _, d := range in.Chosen {
		names = append(names, run("sfdisk", "--quiet", "--no-reread", "--no-tell-kernel", "--part-label", d.Path, fmt.Sprint(partBIOS), installedName(in.File)))
	}

	// The power may fail in between. A new installation is protected by the names. A reinstall without the mark would
	// later be taken for an interrupted one, and get the old archive's keys.
	steps := titled("Finishing", run("install", "-m", "600", LogFile, target+"/var/log/mica-install.log"), run("sync"))
	if in.KeepData {
		steps = slices.Concat(steps, mark, names)
	} else {
		steps = slices.Concat(steps, names, mark)
	}

	if in.Old != nil && in.Old.Saved {
		steps = append(steps, run("shred", "--iterations=1", "--remove", target+dataDir+"/"+savedFiles))
	}
	return append(steps, run("umount", "--recursive", target))
}
