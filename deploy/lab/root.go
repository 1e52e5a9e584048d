package lab

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"
)

// checkRoots checks Spec.Roots.
func (s Spec) checkRoots(dir string) error {
	for name, root := range s.Roots {
		if !slices.ContainsFunc(s.Nodes(), func(n Node) bool { return n.Host && n.Name == name }) {
			return fmt.Errorf("root %s: the lab has no host %q", root, name)
		}
		if _, err := os.Stat(filepath.Join(root, "usr/sbin/libvirtd")); err != nil || !filepath.IsAbs(root) {
			return fmt.Errorf("root %s: must be the absolute path of a root file system with libvirt; deploy/guests/cached-root.sh builds one", root)
		}

		for _, path := range []string{s.Binary, dir} {
			if isBelow(path, "/usr") || isBelow(path, "/etc") {
				return fmt.Errorf("host %s cannot see %s, because its root replaces /usr and /etc; use another directory", name, path)
			}
		}
	}

	return nil
}

func isBelow(path, dir string) bool { return strings.HasPrefix(path+"/", dir+"/") }

// useRoot gives a node the programs of another root file system. Debian keeps all programs and libraries in /usr, so the
// node needs only that directory, /etc and /var. All other paths stay the machine's, and so do the paths in keep.
//
// Several labs can share a root. Its /usr is therefore read-only, and each boot gets new copies of its /etc and /var.
func useRoot(dir, root string, keep ...string) error {
	copies := filepath.Join(dir, "root")
	if err := copyRoot(root, copies); err != nil {
		return err
	}

	// The node runs on the machine's kernel, and needs that kernel's modules.
	keep = append([]string{"/var/tmp", "/usr/lib/modules"}, keep...)
	kept, err := openHidden(keep)
	if err != nil {
		return err
	}
	defer func() {
		for _, f := range kept {
			_ = f.Close()
		}
	}()

	for to, from := range map[string]string{"/usr": root + "/usr", "/etc": copies + "/etc"} {
		if err := bind(from, to); err != nil {
			return err
		}
	}
	if err := syscall.Mount("", "/usr", "", syscall.MS_REMOUNT|syscall.MS_BIND|syscall.MS_RDONLY, ""); err != nil {
		return fmt.Errorf("make /usr read-only: %w", err)
	}

	// This comes last, because the lab and the root may be below /var.
	if err := bind(copies+"/var", "/var"); err != nil {
		return err
	}

	for _, f := range kept {
		if err := os.MkdirAll(f.Name(), 0o711); err != nil {
			return err
		}
		if err := bind(fmt.Sprintf("/proc/self/fd/%d", f.Fd()), f.Name()); err != nil {
			return err
		}
	}

	return nil
}

// copyRoot replaces a node's copies of /etc and /var.
func copyRoot(root, copies string) error {
	if err := os.RemoveAll(copies); err != nil {
		return err
	}
	if err := os.Mkdir(copies, 0o711); err != nil {
		return err
	}

	if out, err := exec.Command("cp", "-a", root+"/etc", root+"/var", copies).CombinedOutput(); err != nil {
		return fmt.Errorf("copy /etc and /var of %s: %w: %s", root, err, out)
	}

	// The node mounts its own file over this one.
	return os.WriteFile(copies+"/etc/hosts", nil, 0o644)
}

// openHidden opens the directories in dirs that another root file system would hide.
func openHidden(dirs []string) (hidden []*os.File, err error) {
	for _, dir := range dirs {
		if !isBelow(dir, "/var") && !isBelow(dir, "/usr") {
			continue
		}

		f, err := os.Open(dir)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return nil, err
		}
		hidden = append(hidden, f)
	}

	return hidden, nil
}

// ownKVM gives a node with another root its own /dev/kvm. QEMU may open that device as a member of the group kvm, and each
// installation of Debian chooses its own number for that group. The node's /run must be mounted.
func ownKVM() error {
	const device, own = "/dev/kvm", "/run/kvm"

	var info unix.Stat_t
	if err := unix.Stat(device, &info); errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return fmt.Errorf("%s: %w", device, err)
	}

	if err := unix.Mknod(own, unix.S_IFCHR, int(info.Rdev)); err != nil {
		return fmt.Errorf("create %s: %w", own, err)
	}
	if err := os.Chmod(own, fs.FileMode(info.Mode).Perm()); err != nil {
		return err
	}
	if out, err := exec.Command("chgrp", "kvm", own).CombinedOutput(); err != nil {
		return fmt.Errorf("chgrp kvm %s: %w: %s", own, err, out)
	}

	return bind(own, device)
}

func bind(from, to string) error {
	if err := syscall.Mount(from, to, "", syscall.MS_BIND, ""); err != nil {
		return fmt.Errorf("mount %s on %s: %w", from, to, err)
	}

	return nil
}
