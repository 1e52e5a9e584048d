package kernel

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// HostLock gives one process the exclusive right to manage a Mica installation's guests and networks on this host. An
// installation is identified by its name prefix, with which the names of all its guests and networks begin.
type HostLock struct{ f *os.File }

// Close releases the lock. The kernel also releases it when the process exits or is killed.
func (l *HostLock) Close() error {
	if l.f == nil {
		return nil
	}
	return l.f.Close()
}

// Owner is the process that manages the guests and networks of a name prefix.
type Owner struct {
	PID     int    // 0 if the process is not visible, for example because it is in another container
	Command string // the command line, without any argument that could be a secret
	uid     int    // the ID of the user who runs the process
}

// String describes the process for an error message.
func (o Owner) String() string {
	if o.PID == 0 {
		return "a process that is not visible from this PID namespace"
	}
	return fmt.Sprintf("process %d (%s)", o.PID, o.Command)
}

// InUseError reports that another process already manages a name prefix.
type InUseError struct {
	Prefix string
	Owner  Owner
}

// Error implements error.
func (e *InUseError) Error() string {
	return fmt.Sprintf("%s already manages the guests and networks with the name prefix %q on this host", e.Owner, e.Prefix)
}

// mayBeMica reports whether the process could be a Mica agent: it is invisible, or runs as root or as the current user.
// The check is needed because any user can bind the lock's socket name.
func (o Owner) mayBeMica() bool { return o.PID == 0 || o.uid == 0 || o.uid == os.Geteuid() }

const (
	// lockTimeout is how long LockHost waits for a previous owner to exit.
	lockTimeout       = 3 * time.Second
	lockRetryInterval = 50 * time.Millisecond // the pause between attempts to take the lock
)

// LockHost takes the lock for a name prefix on this host, or returns an *InUseError. A process must hold the lock
// before it changes the prefix's networks. Otherwise two agents would remove each other's objects, because each removes
// everything with that prefix that it did not ask for.
//
// The lock is an abstract Unix socket (one with a name but no file), which is bound but never listens. Unlike a lock
// file, it belongs to the network namespace, as the protected objects do, and does not depend on which directories a
// process can see. The kernel removes it when its process ends.
//
// Earlier releases took no lock. Their agents are recognized by the instance metadata server that they run in each
// VPC's namespace.
func LockHost(ctx context.Context, prefix string) (*HostLock, error) {
	if prefix == "" {
		prefix = plan.DefaultPrefix
	}

	ctx, cancel := context.WithTimeout(ctx, lockTimeout)
	defer cancel()
	for {
		l, err := tryLock(prefix)
		if inUse := (*InUseError)(nil); !errors.As(err, &inUse) {
			return l, err
		}
		if !backoff.Sleep(ctx, lockRetryInterval) {
			return nil, err
		}
	}
}

// tryLock makes one attempt to take the lock. It returns an *InUseError if another agent manages the prefix.
func tryLock(prefix string) (*HostLock, error) {
	l, err := bindLock(lockName(prefix))
	if err != nil {
		return nil, fmt.Errorf("lock the name prefix %q on this host: %w", prefix, err)
	}

	if l == nil {
		o, found := lockOwner(prefix)
		if !found || o.mayBeMica() { // if not found, the owner has just exited, and the next attempt succeeds
			return nil, &InUseError{prefix, o}
		}
		l = &HostLock{} // another user's process must not keep Mica from starting
	}

	o, ok, err := metadataServerOwner(prefix)
	if err == nil && ok {
		err = &InUseError{prefix, o}
	}
	if err != nil {
		return nil, errors.Join(err, l.Close())
	}
	return l, nil
}

// HostOwner returns the process that manages a name prefix on this host, if there is one.
func HostOwner(prefix string) (Owner, bool) {
	if prefix == "" {
		prefix = plan.DefaultPrefix
	}
	if o, ok := lockOwner(prefix); ok && o.mayBeMica() {
		return o, true
	}
	o, ok, _ := metadataServerOwner(prefix)
	return o, ok
}

// lockName returns the name of the lock's socket. The "@" makes it abstract.
func lockName(prefix string) string { return "@mica/host/" + prefix }

// bindLock binds the lock's socket. It returns nil without an error if another process has bound the name.
func bindLock(name string) (*HostLock, error) {
	fd, err := unix.Socket(unix.AF_UNIX, unix.SOCK_STREAM|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return nil, err
	}
	f := os.NewFile(uintptr(fd), name)
	err = unix.Bind(fd, &unix.SockaddrUnix{Name: name})
	if err == nil {
		return &HostLock{f}, nil
	}

	_ = f.Close()
	if errors.Is(err, unix.EADDRINUSE) {
		err = nil
	}
	return nil, err
}

// lockOwner finds the process that holds the lock.
func lockOwner(prefix string) (Owner, bool) {
	for line := range fileLines("/proc/thread-self/net/unix") { // Num RefCount Protocol Flags Type St Inode Path
		if f := strings.Fields(line); len(f) == 8 && f[7] == lockName(prefix) {
			return socketOwner(f[6]), true
		}
	}
	return Owner{}, false
}

// metadataListener is how /proc/net/tcp shows a socket that listens on 169.254.169.254:80. An agent serves instance
// metadata on that address in each of its VPCs.
const metadataListener = "FEA9FEA9:0050 00000000:0000 0A"

// metadataServerOwner finds a process that serves instance metadata in one of the prefix's VPCs.
func metadataServerOwner(prefix string) (Owner, bool, error) {
	k := &Kernel{cfg: Config{Prefix: prefix}}
	names, err := k.ownNamespaces()
	if err != nil {
		return Owner{}, false, err
	}

	for _, name := range names {
		inode := ""
		err := netns.In(name, func() error {
			for line := range fileLines("/proc/thread-self/net/tcp") { // sl local remote st queues timer retransmits uid timeout inode
				if f := strings.Fields(line); len(f) > 9 && strings.Join(f[1:4], " ") == metadataListener {
					inode = f[9]
				}
			}
			return nil
		})
		if err == nil && inode != "" { // ignore a namespace that cannot be entered: it is being created or deleted
			return socketOwner(inode), true, nil
		}
	}
	return Owner{}, false, nil
}

// socketOwner finds a process that has the socket with the given inode number open. It returns the zero Owner if no
// visible process does.
func socketOwner(inode string) Owner {
	fds, _ := filepath.Glob("/proc/[0-9]*/fd/*") // the pattern is valid, so Glob cannot fail
	for _, fd := range fds {
		if to, err := os.Readlink(fd); err != nil || to != "socket:["+inode+"]" {
			continue
		}

		dir := filepath.Dir(filepath.Dir(fd))
		var o Owner
		if _, err := fmt.Sscanf(filepath.Base(dir), "%d", &o.PID); err != nil {
			continue
		}

		if info, err := os.Stat(dir); err == nil {
			o.uid = int(info.Sys().(*syscall.Stat_t).Uid)
		}
		b, _ := os.ReadFile(filepath.Join(dir, "cmdline")) // empty if the process has just exited
		o.Command = commandWithoutSecrets(strings.Split(string(b), "\x00"))
		return o
	}
	return Owner{}
}

// commandWithoutSecrets returns a command line with only the program, the subcommand, and the flags that identify the
// installation. Other flags can contain keys, tokens and passwords, and the result goes into errors and support
// bundles.
func commandWithoutSecrets(args []string) string {
	var shown []string
	for n, arg := range args {
		name, _, hasValue := strings.Cut(arg, "=")
		switch {
		case n == 0, n == 1 && !strings.HasPrefix(arg, "-"):
			shown = append(shown, arg)
		case name != "--data-dir" && name != "--config":
		case hasValue:
			shown = append(shown, arg)
		case n+1 < len(args):
			shown = append(shown, arg, args[n+1])
		}
	}
	return strings.TrimSpace(strings.Join(shown, " "))
}

// fileLines yields the lines of a file, or nothing if the file cannot be read.
func fileLines(path string) func(func(string) bool) {
	b, _ := os.ReadFile(path)
	return strings.Lines(string(b))
}
