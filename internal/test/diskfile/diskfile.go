// Package diskfile creates disk image files for tests. It writes each format as its hypervisor's tools do, in the
// common archive and compression formats.
package diskfile

import (
	"archive/tar"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/zip"
	"github.com/klauspost/compress/zstd"
)

// A Format is how a disk is laid out in a file.
type Format struct {
	Name, Extension string
	args            []string // of qemu-img
}

// Formats are those that Mica imports.
var Formats = []Format{
	{"qcow2", ".qcow2", []string{"qcow2"}},
	{"raw", ".img", []string{"raw"}},
	{"VMDK, sparse", ".vmdk", []string{"vmdk"}},
	{"VMDK, stream-optimized", ".vmdk", []string{"vmdk", "-o", "subformat=streamOptimized"}},
	{"VHD, dynamic", ".vhd", []string{"vpc", "-o", "subformat=dynamic,force_size"}},
	{"VHD, fixed", ".vhd", []string{"vpc", "-o", "subformat=fixed,force_size"}},
	{"VHDX", ".vhdx", []string{"vhdx"}},
	{"VDI", ".vdi", []string{"vdi"}},
	{"OVA", ".ova", []string{"vmdk", "-o", "subformat=streamOptimized"}},
}

// Make converts the file disk, whose QEMU format is from, to dir/disk with this format's extension.
func (f Format) Make(disk, from, dir string) (string, error) {
	out := filepath.Join(dir, "disk"+f.Extension)
	to := out
	if f.Extension == ".ova" {
		to = filepath.Join(dir, "box-disk001.vmdk")
		defer os.Remove(to)
	}
	args := append([]string{"convert", "-f", from, "-O"}, f.args...)
	if said, err := exec.Command("qemu-img", append(args, disk, to)...).CombinedOutput(); err != nil {
		return "", fmt.Errorf("qemu-img convert to %s: %w: %s", f.Name, err, said)
	}
	if to == out {
		return out, nil
	}
	return out, write(out, func(w io.Writer) error { return ova(w, to) })
}

// descriptor describes a machine with one disk. It is a format for the name of the disk's file.
const descriptor = `<?xml version="1.0"?>
<Envelope xmlns="http://schemas.dmtf.org/ovf/envelope/1" xmlns:ovf="http://schemas.dmtf.org/ovf/envelope/1"
    xmlns:rasd="http://schemas.dmtf.org/wbem/wscim/1/cim-schema/2/CIM_ResourceAllocationSettingData">
  <References><File ovf:id="file1" ovf:href="%s"/></References>
  <DiskSection><Disk ovf:diskId="disk1" ovf:fileRef="file1"/></DiskSection>
  <VirtualSystem ovf:id="box"><VirtualHardwareSection>
    <Item><rasd:HostResource>ovf:/disk/disk1</rasd:HostResource><rasd:ResourceType>17</rasd:ResourceType></Item>
  </VirtualHardwareSection></VirtualSystem>
</Envelope>`

// ova writes an appliance with one disk.
func ova(w io.Writer, disk string) error {
	t := tar.NewWriter(w)
	about := fmt.Sprintf(descriptor, filepath.Base(disk))
	err := t.WriteHeader(&tar.Header{Name: "box.ovf", Mode: 0o644, Size: int64(len(about))})
	if err == nil {
		_, err = io.WriteString(t, about)
	}
	return errors.Join(err, addToTar(t, disk), t.Close())
}

func addToTar(t *tar.Writer, file string) error {
	in, err := os.Open(file)
	if err != nil {
		return err
	}
	defer in.Close()
	stat, err := in.Stat()
	if err != nil {
		return err
	}
	if err := t.WriteHeader(&tar.Header{Name: filepath.Base(file), Mode: 0o644, Size: stat.Size()}); err != nil {
		return err
	}
	_, err = io.Copy(t, in)
	return err
}

// A Packing is an archive or compression format, named by its file extension.
type Packing string

// Packings are those that Mica unpacks. The first is none.
var Packings = []Packing{"", ".gz", ".xz", ".zst", ".bz2", ".zip", ".tar.gz"}

// Pack writes a packed copy next to a file, and returns the copy's path.
func (p Packing) Pack(file string) (string, error) {
	out := file + string(p)
	switch p {
	case "":
		return file, nil
	case ".gz":
		return out, write(out, func(w io.Writer) error { return through(fastGzip(w), file) })
	case ".zst":
		return out, write(out, func(w io.Writer) error {
			z, err := zstd.NewWriter(w, zstd.WithEncoderLevel(zstd.SpeedFastest))
			if err != nil {
				return err
			}
			return through(z, file)
		})
	case ".xz":
		return out, run("xz", "-k", "-0", "-T2", file)
	case ".bz2":
		return out, run("bzip2", "-k", "-1", file)
	case ".zip":
		return out, write(out, func(w io.Writer) error {
			z := zip.NewWriter(w)
			m, err := z.Create("images/" + filepath.Base(file))
			if err != nil {
				return err
			}
			return errors.Join(through(nopCloser{m}, file), z.Close())
		})
	case ".tar.gz":
		return out, write(out, func(w io.Writer) error {
			g := fastGzip(w)
			t := tar.NewWriter(g)
			return errors.Join(addToTar(t, file), t.Close(), g.Close())
		})
	}
	return "", fmt.Errorf("nothing packs files as %s", p)
}

// fastGzip packs at the lowest level: a test packs gigabytes.
func fastGzip(w io.Writer) *gzip.Writer {
	g, _ := gzip.NewWriterLevel(w, gzip.BestSpeed) // fails for unknown levels only
	return g
}

type nopCloser struct{ io.Writer }

func (nopCloser) Close() error { return nil }

// through copies a file to w, and closes w.
func through(w io.WriteCloser, file string) error {
	in, err := os.Open(file)
	if err != nil {
		return err
	}
	defer in.Close()
	_, err = io.Copy(w, in)
	return errors.Join(err, w.Close())
}

func write(path string, to func(io.Writer) error) error {
	f, err := os.Create(path)
	if err != nil {
		return err
	}
	return errors.Join(to(f), f.Close())
}

func run(name string, args ...string) error {
	if said, err := exec.Command(name, args...).CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", name, err, said)
	}
	return nil
}
