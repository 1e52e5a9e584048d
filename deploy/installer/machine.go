package installer

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// OnImage reports whether this machine has booted from the installer image.
func OnImage() bool { return exists(medium + "/live/base.squashfs") }

// ImagePackages returns the names of the package files in the image.
func ImagePackages() []string { return glob(medium+"/packages", "*.deb") }

// HasKVM reports whether the processor's virtualization is turned on.
func HasKVM() bool { return exists("/dev/kvm") }

// HasSerialPort reports whether a port such as ttyS0 has hardware behind it.
func HasSerialPort(name string) bool {
	kind, err := os.ReadFile("/sys/class/tty/" + name + "/type")
	return err == nil && strings.TrimSpace(string(kind)) != "0"
}

var listDisks = []string{"lsblk", "--json", "--bytes", "--tree", "--output", lsblkColumns}

// ReadDisks lists this machine's disks.
func ReadDisks(ctx context.Context) ([]Disk, error) {
	_, _ = output(ctx, "udevadm", "settle", "--timeout=60") // after that, a disk that is still being probed is missing or looks empty
	text, err := output(ctx, listDisks...)
	if err != nil {
		return nil, err
	}
	return ParseDisks(text)
}

// ReadPorts lists this machine's wired network ports.
func ReadPorts() (ports []Port, err error) {
	links, err := net.Interfaces()
	for _, link := range links {
		dir := "/sys/class/net/" + link.Name
		if !exists(dir+"/device") || exists(dir+"/wireless") || len(link.HardwareAddr) != 6 {
			continue
		}

		p := Port{Name: link.Name, MAC: link.HardwareAddr.String(), Connected: link.Flags&net.FlagRunning != 0}
		addresses, _ := link.Addrs() // they are only a hint
		for _, a := range addresses {
			if lease, err := netip.ParsePrefix(a.String()); err == nil && lease.Addr().Is4() && lease.Addr().IsGlobalUnicast() {
				p.Lease = lease
			}
		}
		ports = append(ports, p)
	}
	return ports, err
}

// FindAnswers returns the name and the text of the answer file on a volume with the label MICA. The name is empty if there is none.
func FindAnswers(ctx context.Context, disks []Disk) (name string, text []byte, err error) {
	var names []string
	for _, d := range disks {
		for _, part := range d.parts() {
			if !part.hasAnswersLabel() {
				continue
			}
			files, err := readAnswerFiles(ctx, part.Path)
			if err != nil {
				return "", nil, fmt.Errorf("cannot read the volume %s on %s: %w", answersLabel, d, err)
			}
			for file, content := range files {
				name, text = printable(file), content
				names = append(names, name+" on "+part.Path)
			}
		}
	}

	if len(names) > 1 {
		return "", nil, fmt.Errorf("there are several answer files: %s; keep only one", strings.Join(names, ", "))
	}
	return name, text, nil
}

func readAnswerFiles(ctx context.Context, device string) (files map[string][]byte, err error) {
	dir, err := os.MkdirTemp("", "answers")
	if err != nil {
		return nil, err
	}
	defer os.Remove(dir)

	// The stick is mounted as a whole or by a partition, and a loop device can open a partition in both cases.
	if _, err := output(ctx, "mount", "-o", "ro,loop", device, dir); err != nil {
		return nil, err
	}
	defer output(context.WithoutCancel(ctx), "umount", dir) //nolint:errcheck // it is read-only

	entries, err := os.ReadDir(dir)
	files = map[string][]byte{}
	for _, entry := range entries {
		if !IsAnswerFile(entry.Name()) {
			continue
		}
		if files[entry.Name()], err = ReadFile(filepath.Join(dir, entry.Name())); err != nil {
			return nil, err
		}
	}
	return files, err
}

// IsAnswerFile also accepts the names that browsers and editors make of mica-install.yaml, such as "mica-install (1).yaml.txt".
func IsAnswerFile(name string) bool {
	name = strings.TrimSuffix(strings.ToLower(name), ".txt")
	return strings.HasPrefix(name, "mica-install") && (strings.HasSuffix(name, ".yaml") || strings.HasSuffix(name, ".yml"))
}

// ReadFile reads an answer file, or as much of a large file as Parse needs to refuse it.
func ReadFile(path string) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return io.ReadAll(io.LimitReader(f, MaxFileSize+1))
}

// output returns what a command prints. An error contains its messages.
func output(ctx context.Context, args ...string) ([]byte, error) {
	out, err := exec.CommandContext(ctx, args[0], args[1:]...).Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		err = fmt.Errorf("%s: %w: %s", args[0], err, bytes.TrimSpace(exit.Stderr))
	}
	return out, err
}
