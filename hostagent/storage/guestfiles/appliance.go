package guestfiles

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os/exec"
	"path"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"google.golang.org/protobuf/encoding/protodelim"

	"github.com/micacloud/mica/proto/agentpb"
)

// maxEntries is how many entries of a folder are listed. An extracted folder has all of them.
const maxEntries = 5000

// appliance is libguestfs's virtual machine, with the disks of one backup.
type appliance struct {
	*guestfish
	types   map[string]string // of the file systems, by device
	usual   map[string]string // the devices that are mounted unless a request names one, by mount point
	wanted  map[string]string // the argument of the last successful mount
	mounted map[string]string // the mount points, by device
}

// launch boots the appliance with the disks at NBD sockets, and finds their file systems.
func (a *appliance) launch(ctx context.Context, socket string, exports []string) error {
	qemu, err := a.run("get-hv")
	if err != nil {
		return err
	}
	commands := [][]string{dropRoot(ctx, qemu), {"config", "-sandbox", "on,obsolete=deny,spawn=deny"}}
	for _, name := range exports {
		// Without a format, QEMU would take a guest's data for an image header, which can name files of the host.
		commands = append(commands, []string{"add-drive", name, "readonly:true", "format:raw", "protocol:nbd", "server:unix:" + socket})
	}
	for _, c := range append(commands, []string{"run"}) {
		if _, err := a.run(c[0], c[1:]...); err != nil {
			return fmt.Errorf("libguestfs cannot start: %w; run libguestfs-test-tool on the host for details", err)
		}
	}

	if a.types, err = a.pairs("list-filesystems"); err != nil {
		return err
	}
	maps.DeleteFunc(a.types, func(_, kind string) bool { return kind == "swap" || kind == "unknown" })
	if len(a.types) == 0 {
		return errors.New("the volumes contain no file system that libguestfs recognizes")
	}

	// Disks without an operating system, or with one that the inspection does not understand, still have files.
	if roots, _ := a.run("inspect-os"); roots != "" {
		root, _, _ := strings.Cut(roots, "\n")
		a.usual, _ = a.pairs("inspect-get-mountpoints", root)
	}
	if a.usual["/"] == "" {
		a.usual = map[string]string{"/": slices.Min(slices.Collect(maps.Keys(a.types)))}
	}
	return nil
}

// dropRoot returns the command that makes QEMU run as nobody once it has opened its files. QEMU 10 has renamed the option.
func dropRoot(ctx context.Context, qemu string) []string {
	if help, _ := exec.CommandContext(ctx, qemu, "-help").Output(); bytes.Contains(help, []byte("\n-runas ")) {
		return []string{"config", "-runas", "nobody"}
	}
	return []string{"config", "-run-with", "user=nobody"}
}

// mount mounts one file system, or the usual ones if device is empty.
func (a *appliance) mount(device string) error {
	want := a.usual
	if device != "" {
		want = map[string]string{"/": device}
	}
	if device != "" && a.types[device] == "" {
		return fmt.Errorf("there is no file system %s; choose from %s", device, a.devices())
	}
	if maps.Equal(want, a.wanted) {
		return nil
	}

	a.wanted, a.mounted = nil, map[string]string{}
	if _, err := a.run("umount-all"); err != nil {
		return err
	}
	for _, point := range slices.Sorted(maps.Keys(want)) { // a parent sorts before its children
		// The guest's fstab can name disks that the backup lacks. The listing shows what is mounted.
		if _, err := a.run("mount-ro", want[point], point); err == nil {
			a.mounted[want[point]] = point
		} else if point == "/" {
			return fmt.Errorf("cannot mount %s: %w; the file systems are %s", want[point], err, a.devices())
		}
	}
	a.wanted = want
	return nil
}

func (a *appliance) devices() string { return strings.Join(slices.Sorted(maps.Keys(a.types)), ", ") }

// stat describes a file without following a link.
func (a *appliance) stat(file string) (*agentpb.GuestFile, error) {
	fields, err := a.pairs("lstatns", file)
	if err != nil {
		return nil, err
	}
	number := func(name string) int64 {
		n, _ := strconv.ParseInt(fields[name], 10, 64)
		return n
	}

	kinds := map[int64]string{syscall.S_IFREG: agentpb.KindFile, syscall.S_IFDIR: agentpb.KindFolder, syscall.S_IFLNK: agentpb.KindLink}
	return &agentpb.GuestFile{
		Name: []byte(path.Base(file)), Kind: cmp.Or(kinds[number("st_mode")&syscall.S_IFMT], agentpb.KindSpecial),
		Size: number("st_size"), ModifiedUnix: number("st_mtime_sec"),
	}, nil
}

// list adds a folder's entries to a listing.
func (a *appliance) list(folder string, to *agentpb.GuestListing) error {
	names := &firstBytes{left: maxOutput}
	if err := a.copyOut(names, "ls0", folder); err != nil {
		return err
	}
	all := strings.Split(string(names.data), "\x00")
	all = all[:len(all)-1] // each name ends with a zero byte
	slices.Sort(all)
	to.Truncated = len(all) > maxEntries

	for _, name := range all[:min(len(all), maxEntries)] {
		// A damaged entry must not hide the others.
		entry, err := a.stat(path.Join(folder, name))
		if errors.Is(err, errEnded) {
			return err
		} else if err != nil {
			entry = &agentpb.GuestFile{Kind: agentpb.KindUnreadable}
		}
		entry.Name = []byte(name)
		to.Entries = append(to.Entries, entry)
	}
	return nil
}

// firstBytes keeps the beginning of what is written to it.
type firstBytes struct {
	data []byte
	left int
}

func (f *firstBytes) Write(p []byte) (int, error) {
	n := min(len(p), f.left)
	f.data, f.left = append(f.data, p[:n]...), f.left-n
	return len(p), nil
}

// answer writes the response to a request.
func (a *appliance) answer(in *agentpb.ReadFiles, w io.Writer) error {
	if err := a.mount(in.Filesystem); err != nil {
		return err
	}

	// The appliance resolves links within the guest's tree.
	file, err := a.run("realpath", path.Clean("/"+string(in.Path)))
	if err != nil {
		return fmt.Errorf("%w; the file systems are %s", err, a.devices())
	}
	out := &agentpb.GuestListing{Path: []byte(file)}
	if out.File, err = a.stat(file); err != nil {
		return err
	}
	for _, device := range slices.Sorted(maps.Keys(a.types)) {
		out.Filesystems = append(out.Filesystems,
			&agentpb.GuestFilesystem{Device: validText(device), Type: validText(a.types[device]), MountPoint: validText(a.mounted[device])})
	}

	isFolder := out.File.Kind == agentpb.KindFolder
	if in.Want == agentpb.ReadFiles_ENTRIES && isFolder {
		err = a.list(file, out)
	} else if in.Want == agentpb.ReadFiles_CONTENT && !isFolder && out.File.Kind != agentpb.KindFile {
		err = fmt.Errorf("%s is not a regular file or a folder", file)
	}
	if err != nil {
		return err
	}
	if _, err := protodelim.MarshalTo(w, out); err != nil || in.Want != agentpb.ReadFiles_CONTENT {
		return err
	}

	if isFolder {
		return a.copyOut(w, "tar-out", file, "numericowner:true")
	}
	return a.copyOut(w, "download", "/."+file) // libguestfs takes a path that begins with /dev/ for its own device
}

// validText makes a guest's text fit for a protobuf string.
func validText(text string) string { return strings.ToValidUTF8(text, "?") }
