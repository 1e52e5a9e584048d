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

// HostLock is one process's right to all objects of a prefix on this host.
type HostLock struct{ f *os.File }

// Close gives the right back. So does the end of the process, in whatever way.
func (l *HostLock) Close() error {
	if l.f == nil {
		return nil
	}
	return l.f.Close()
}

// Owner is a process that has the objects of a prefix.
type Owner struct {
	PID     int    // 0 if it cannot be seen from here, as in another container
	Command string // its command line, without anything that can be a secret
	uid     int
}

// String names the process for people.
func (o Owner) String() string {
	if o.PID == 0 {
		return "a process that is not visible from this PID namespace"
	}
	return fmt.Sprintf("process %d (%s)", o.PID, o.Command)
}

// InUseError says who has the objects of a prefix.
type InUseError struct {
	Prefix string
	Owner  Owner
}

// Error implements error.
func (e *InUseError) Error() string {
	return fmt.Sprintf("%s already manages the guests and networks with the name prefix %q on this host", e.Owner, e.Prefix)
}

// mayBeMica is false for processes of users who cannot have networks here: any user may
// bind the lock's name.
func (o Owner) mayBeMica() bool { return o.PID == 0 || o.uid == 0 || o.uid == os.Geteuid() }

const (
	// takeOver is how long LockHost waits for a process that was asked to end, or was killed.
	takeOver  = 3 * time.Second
	lookAgain = 50 * time.Millisecond
)

// LockHost takes the right to all objects of a prefix on this host, or returns an
// *InUseError. Whoever changes them needs it: what is in no plan of one Kernel is removed,
// and another one's guests are in none.
//
// The lock is an abstract unix socket that is bound and never listens: it belongs to the
// network namespace, as the objects do, whatever folders a process uses or sees, and the
// kernel removes it with its process. Earlier releases took none, so whoever serves in one
// of the prefix's namespaces has it, too.
func LockHost(ctx context.Context, prefix string) (*HostLock, error) {
	if prefix == "" {
		prefix = plan.DefaultPrefix
	}
	ctx, cancel := context.WithTimeout(ctx, takeOver)
	defer cancel()
	for {
		l, err := tryLock(prefix)
		if inUse := (*InUseError)(nil); !errors.As(err, &inUse) {
			return l, err
		}
		if !backoff.Sleep(ctx, lookAgain) {
			return nil, err
		}
	}
}

func tryLock(prefix string) (*HostLock, error) {
	l, err := bindLock(lockName(prefix))
	if err != nil {
		return nil, fmt.Errorf("lock the name prefix %q on this host: %w", prefix, err)
	}
	if l == nil {
		o, found := lockOwner(prefix)
		if !found || o.mayBeMica() { // not found: it has just ended, and the next try gets the name
			return nil, &InUseError{prefix, o}
		}
		l = &HostLock{} // another user's process must not keep Mica from starting
	}
	o, ok, err := servingOwner(prefix)
	if err == nil && ok {
		err = &InUseError{prefix, o}
	}
	if err != nil {
		return nil, errors.Join(err, l.Close())
	}
	return l, nil
}

// HostOwner returns the process that has the objects of a prefix on this host, if any.
func HostOwner(prefix string) (Owner, bool) {
	if prefix == "" {
		prefix = plan.DefaultPrefix
	}
	if o, ok := lockOwner(prefix); ok && o.mayBeMica() {
		return o, true
	}
	o, ok, _ := servingOwner(prefix)
	return o, ok
}

func lockName(prefix string) string { return "@mica/host/" + prefix }

// bindLock returns nil if the name is taken.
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

// lockOwner finds the process with the lock.
func lockOwner(prefix string) (Owner, bool) {
	for line := range lines("/proc/thread-self/net/unix") { // Num RefCount Protocol Flags Type St Inode Path
		if f := strings.Fields(line); len(f) == 8 && f[7] == lockName(prefix) {
			return socketOwner(f[6]), true
		}
	}
	return Owner{}, false
}

// metadataListener is how /proc/net/tcp writes a socket that listens on 169.254.169.254:80,
// which every agent has in each of its VPCs.
const metadataListener = "FEA9FEA9:0050 00000000:0000 0A"

// servingOwner finds a process that serves the guests of a prefix's VPCs.
func servingOwner(prefix string) (Owner, bool, error) {
	k := &Kernel{cfg: Config{Prefix: prefix}}
	names, err := k.ownNamespaces()
	if err != nil {
		return Owner{}, false, err
	}
	for _, name := range names {
		inode := ""
		err := netns.In(name, func() error {
			for line := range lines("/proc/thread-self/net/tcp") { // sl local remote st queues timer retransmits uid timeout inode
				if f := strings.Fields(line); len(f) > 9 && strings.Join(f[1:4], " ") == metadataListener {
					inode = f[9]
				}
			}
			return nil
		})
		if err == nil && inode != "" { // a namespace that cannot be entered is half made or half gone
			return socketOwner(inode), true, nil
		}
	}
	return Owner{}, false, nil
}

// socketOwner finds a process that has a socket open.
func socketOwner(inode string) Owner {
	fds, _ := filepath.Glob("/proc/[0-9]*/fd/*") // the pattern is good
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
		b, _ := os.ReadFile(filepath.Join(dir, "cmdline")) // empty of one that has just ended
		o.Command = publicCommand(strings.Split(string(b), "\x00"))
		return o
	}
	return Owner{}
}

// publicCommand returns the program, the subcommand, and the flags that tell which cloud a process serves. Other flags can have
// keys, tokens and passwords, and the result goes into errors and support bundles.
func publicCommand(args []string) string {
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

// lines yields those of a file; of one that cannot be read, none.
func lines(path string) func(func(string) bool) {
	b, _ := os.ReadFile(path)
	return strings.Lines(string(b))
}
