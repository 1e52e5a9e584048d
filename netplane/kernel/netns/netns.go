// Package netns creates, enters and deletes named network namespaces, as "ip netns" does.
//
// A network namespace is a separate network stack, with its own devices, routes and firewall rules. Each OS thread is
// in one namespace, so a goroutine must be locked to its thread while it works in another namespace.
package netns

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/base/filelock"
)

// dir is where "ip netns" keeps named namespaces, one file for each.
const dir = "/run/netns"

// threadNS is the path of the calling thread's network namespace. /proc/self would give the main thread's.
const threadNS = "/proc/thread-self/ns/net"

// Open returns a handle of the named namespace.
func Open(name string) (*os.File, error) { return os.Open(filepath.Join(dir, name)) }

// Current returns a handle of the calling thread's namespace.
func Current() (*os.File, error) { return os.Open(threadNS) }

// In runs fn on an OS thread that is in the named namespace. Sockets that fn opens stay in that namespace. Goroutines
// that fn starts do not run in it.
func In(name string, fn func() error) error {
	ns, err := Open(name)
	if err != nil {
		return fmt.Errorf("network namespace %s: %w", name, err)
	}
	defer ns.Close()
	return OnThread(func() error {
		if err := unix.Setns(int(ns.Fd()), unix.CLONE_NEWNET); err != nil {
			return fmt.Errorf("enter network namespace %s: %w", name, err)
		}
		return fn()
	})
}

// OnThread locks the goroutine to its OS thread and runs fn, which may change the thread's network namespace.
// Afterwards it restores the namespace. If that fails, the thread stays locked, so no other goroutine ever runs in the
// wrong namespace.
func OnThread(fn func() error) error {
	runtime.LockOSThread()
	home, err := Current()
	if err != nil {
		runtime.UnlockOSThread()
		return err
	}

	defer func() {
		if unix.Setns(int(home.Fd()), unix.CLONE_NEWNET) == nil {
			runtime.UnlockOSThread()
		}
		home.Close()
	}()
	return fn()
}

// Exists reports whether the named namespace exists. It returns false for an empty file that an interrupted Create left
// behind.
func Exists(name string) bool {
	var fs unix.Statfs_t
	return unix.Statfs(filepath.Join(dir, name), &fs) == nil && fs.Type == unix.NSFS_MAGIC
}

// Create creates a named namespace, as "ip netns add" does.
func Create(name string) error {
	if err := shareDir(); err != nil {
		return fmt.Errorf("make %s a shared mount: %w", dir, err)
	}

	path := filepath.Join(dir, name)
	if err := os.Remove(path); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	f, err := os.OpenFile(path, os.O_CREATE|os.O_EXCL|os.O_RDONLY, 0)
	if err != nil {
		return err
	}
	f.Close()

	// A namespace lives only while something refers to it. Mounting it on the file keeps it alive after the thread has
	// left.
	err = OnThread(func() error {
		if err := unix.Unshare(unix.CLONE_NEWNET); err != nil {
			return err
		}
		return unix.Mount(threadNS, path, "none", unix.MS_BIND, "")
	})
	if err != nil {
		os.Remove(path)
	}
	return err
}

// shareDir makes mounts and unmounts below /run/netns propagate to other mount namespaces. Otherwise a QEMU with its
// own mount namespace would keep a deleted network namespace alive.
func shareDir() error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	share := func() error { return unix.Mount("", dir, "none", unix.MS_SHARED|unix.MS_REC, "") }
	if err := share(); !errors.Is(err, unix.EINVAL) {
		return err
	}

	// The directory is not a mount point yet, so bind-mount it on itself. If two processes both did that, every mount
	// below it would be duplicated. So take the lock that "ip netns add" takes, and check again.
	lock, err := filelock.Wait(dir, os.O_RDONLY)
	if err != nil {
		return err
	}
	defer lock.Close()
	if err := share(); !errors.Is(err, unix.EINVAL) {
		return err
	}
	if err := unix.Mount(dir, dir, "none", unix.MS_BIND|unix.MS_REC, ""); err != nil {
		return err
	}
	return share()
}

// Delete removes a namespace's name. The kernel destroys the namespace when no process or socket uses it any more.
func Delete(name string) error {
	path := filepath.Join(dir, name)
	if err := unix.Unmount(path, unix.MNT_DETACH); err != nil && !errors.Is(err, unix.EINVAL) && !errors.Is(err, unix.ENOENT) {
		return err
	}
	if err := os.Remove(path); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return nil
}

// Names lists the named namespaces of this machine.
func Names() ([]string, error) {
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, err
	}
	var out []string
	for _, e := range entries {
		out = append(out, e.Name())
	}
	return out, nil
}

// LoopbackUp enables the loopback device of the calling thread's namespace.
func LoopbackUp() error {
	return netlink.LinkSetUp(&netlink.Device{LinkAttrs: netlink.LinkAttrs{Name: "lo"}})
}
