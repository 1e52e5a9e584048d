package cephnode

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"syscall"

	"github.com/micacloud/mica/hostagent/host/hostdev"
	"github.com/micacloud/mica/internal/ceph"
)

const leastDiskMiB = 5 << 10

// describeDisk says what a disk contains. It fails if the disk is in use.
func describeDisk(ctx context.Context, path string) (ceph.Device, error) {
	disk, err := hostdev.Linux{}.UnusedDisk(path)
	if err != nil {
		return ceph.Device{}, err
	}
	d := ceph.Device{Node: disk.Nodes[0], Path: disk.Path, Model: disk.Model, SizeMiB: disk.SizeMiB}
	if d.SizeMiB < leastDiskMiB {
		return d, fmt.Errorf("%s has %d MiB, and Ceph needs at least 5 GiB", path, d.SizeMiB)
	}

	var lines []string
	for n, node := range disk.Nodes {
		var found struct {
			Signatures []struct{ Type, Label, UUID string }
		}
		text, err := run(ctx, "", "wipefs", "--no-act", "--json", node)
		if err == nil && text != "" {
			err = json.Unmarshal([]byte(text), &found)
		}
		if err != nil {
			return d, err
		}

		where := "the disk"
		if n > 0 {
			where = "partition " + strings.TrimPrefix(strings.TrimPrefix(node, d.Node), "p")
		}
		for _, s := range found.Signatures {
			line := where + " has " + s.Type
			if slices.Contains([]string{"gpt", "dos", "PMBR"}, s.Type) {
				line = where + " has a partition table"
			}
			if s.Label != "" {
				line += fmt.Sprintf(" with the label %q", s.Label)
			}
			if s.UUID != "" {
				line += fmt.Sprintf(" (UUID %q)", s.UUID)
			}
			lines = append(lines, line)
		}
	}
	if d.Contents = strings.Join(slices.Compact(lines), "\n"); d.Contents == "" {
		d.Contents, err = sample(d)
	}
	return d, err
}

// sample looks for data without a signature, such as plain dm-crypt's, in 65 places from the first MiB to the last.
func sample(d ceph.Device) (contents string, err error) {
	f, err := os.Open(d.Node)
	if err != nil {
		return "", err
	}
	defer f.Close()

	block := make([]byte, 1<<20)
	for n := range int64(65) {
		mib := (d.SizeMiB - 1) * n / 64
		if _, err := f.ReadAt(block, mib<<20); err != nil && !errors.Is(err, io.EOF) {
			return "", err
		}
		if bytes.Count(block, []byte{0}) < len(block) {
			return fmt.Sprintf("the disk has data in an unknown format, at %d MiB", mib), nil
		}
	}
	return "", nil
}

// identity recognizes a disk whatever it contains. A disk without a stable name is recognized only until the next reboot.
func identity(d ceph.Device) string {
	var boot []byte
	if !strings.HasPrefix(d.Path, "/dev/disk/") {
		boot, _ = os.ReadFile("/proc/sys/kernel/random/boot_id")
	}
	return fmt.Sprintf("%s %s %d %s", d.Path, d.Model, d.SizeMiB, bytes.TrimSpace(boot))
}

// erase removes a disk's signatures. It also clears the start, where a new logical volume would find an earlier OSD's label.
func erase(ctx context.Context, path string) error {
	if err := do(ctx, "wipefs", "--all", path); err != nil {
		return err
	}
	f, err := os.OpenFile(path, os.O_WRONLY|syscall.O_EXCL, 0)
	if err != nil {
		return err
	}
	_, err = f.Write(make([]byte, 16<<20))
	return errors.Join(err, f.Sync(), f.Close())
}
