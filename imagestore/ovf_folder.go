package imagestore

import (
	"archive/tar"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"syscall"
)

// OpenSource opens a file to import, and returns how many bytes of storage it takes. If name is an OVF descriptor (a
// VM's settings in XML), or a folder with one descriptor, the result is a tar stream of the descriptor and its disks,
// which is the OVA format.
func OpenSource(name string) (_ io.ReadCloser, size int64, err error) {
	stat, err := os.Stat(name)
	switch {
	case err != nil:
		return nil, 0, err
	case stat.IsDir():
		return openFolder(name, "")
	case !stat.Mode().IsRegular():
		return nil, 0, refuse("format", "%s is not a regular file", name)
	case isDescriptor(filepath.Base(name)):
		return openFolder(filepath.Dir(name), filepath.Base(name))
	}

	f, err := os.Open(name)
	return f, allocatedBytes(stat), err
}

// allocatedBytes returns the size of a file without its holes.
func allocatedBytes(stat fs.FileInfo) int64 {
	if sys, ok := stat.Sys().(*syscall.Stat_t); ok {
		return min(stat.Size(), sys.Blocks*512)
	}
	return stat.Size()
}

// openFolder returns a tar stream of the descriptor named ovf in dir and of its disks. The descriptor is untrusted, so
// os.Root prevents the paths in it, and any symbolic links, from leading outside the folder.
func openFolder(dir, ovf string) (_ io.ReadCloser, size int64, err error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, 0, err
	}
	members, err := descriptorAndDisks(root, ovf)
	if err != nil {
		root.Close()
		return nil, 0, err
	}
	for _, name := range members {
		if stat, err := root.Stat(name); err == nil { // writeTar reports an unreadable file later
			size += allocatedBytes(stat)
		}
	}

	r, w := io.Pipe()
	go func() {
		defer root.Close()
		w.CloseWithError(writeTar(w, root, members))
	}()
	return r, size, nil
}

// descriptorAndDisks returns the file names of the descriptor ovf and of its disks. If ovf is empty, it uses the folder's
// only descriptor.
func descriptorAndDisks(root *os.Root, ovf string) ([]string, error) {
	if ovf == "" {
		all, _ := fs.Glob(root.FS(), "*") // the pattern is valid
		if all = slices.DeleteFunc(all, func(name string) bool { return !isDescriptor(name) }); len(all) != 1 {
			return nil, refuse("format", "%s is not a regular file, and contains %d OVF descriptors: name the file to import", root.Name(), len(all))
		}
		ovf = all[0]
	}
	if !isFile(root, ovf) {
		return nil, refuse("format", "%s is not a regular file in %s", ovf, root.Name())
	}

	text, err := root.Open(ovf)
	if err != nil {
		return nil, err
	}
	defer text.Close()
	d, err := parseDescriptor(text)
	if err != nil {
		return nil, refuseDescriptor(err)
	}

	members := []string{ovf}
	for _, disk := range d.disks {
		files := filesOf(root, disk)
		if disk.file != "" && len(files) == 0 {
			return nil, refuse("contents", "the OVF descriptor names the disk %.80q, which is not in %s: copy all files of the machine into that folder",
				disk.file, root.Name())
		}
		members = append(members, files...)
	}
	return members, nil
}

// filesOf returns the name of a disk's file, or the names of its numbered parts if the file is split. A file that the
// descriptor names by a URL must have been downloaded into the folder.
func filesOf(root *os.Root, disk describedDisk) (files []string) {
	for _, href := range disk.paths() {
		for _, name := range []string{path.Clean(href), path.Base(href)} {
			if isFile(root, name) {
				return []string{name}
			}
			for n := 0; n < maxMembers && isFile(root, fmt.Sprintf("%s.%09d", name, n)); n++ {
				files = append(files, fmt.Sprintf("%s.%09d", name, n))
			}
			if len(files) > 0 {
				return files
			}
		}
	}
	return nil
}

func isFile(root *os.Root, name string) bool {
	stat, err := root.Stat(name)
	return err == nil && stat.Mode().IsRegular()
}

// writeTar writes the members as a tar file. Its bytes depend only on their names and contents, so a repeated import
// has the same digest.
func writeTar(w io.Writer, root *os.Root, members []string) error {
	out := tar.NewWriter(w)
	for _, name := range members {
		f, err := root.Open(name)
		if err != nil {
			return err
		}
		stat, err := f.Stat()
		if err == nil {
			err = out.WriteHeader(&tar.Header{Name: path.Base(name), Size: stat.Size(), Mode: 0o444, Format: tar.FormatGNU})
		}
		if err == nil {
			_, err = io.Copy(out, f)
		}
		if err = errors.Join(err, f.Close()); err != nil {
			return err
		}
	}
	return out.Close()
}
