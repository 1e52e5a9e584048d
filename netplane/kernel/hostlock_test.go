package kernel_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/kernel"
)

const lockPrefixEnv = "MICA_TEST_LOCK_PREFIX"

// TestMain also is the other process of TestHostLock, which takes the lock and never releases it.
func TestMain(m *testing.M) {
	prefix := os.Getenv(lockPrefixEnv)
	if prefix == "" {
		os.Exit(m.Run())
	}
	lock, err := kernel.LockHost(context.Background(), prefix)
	if err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
	defer lock.Close()
	fmt.Println("locked")
	_, _ = io.Copy(io.Discard, os.Stdin) // until the test has ended, in whatever way
}

// held tries to take a prefix's lock, and returns the error that names its holder.
func held(t *testing.T, prefix string) *kernel.InUseError {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	cancel() // try once, without waiting
	l, err := kernel.LockHost(ctx, prefix)
	if err == nil {
		require.NoError(t, l.Close())
		return nil
	}
	inUse, ok := errors.AsType[*kernel.InUseError](err)
	if !ok {
		t.Fatal(err)
	}
	return inUse
}

// holdLock has another process take the lock, as a user of this machine.
func holdLock(t *testing.T, prefix string, uid uint32) *exec.Cmd {
	t.Helper()
	other := exec.Command("/proc/self/exe", "hold-the-host-lock")
	other.Dir, other.Env = "/", append(os.Environ(), lockPrefixEnv+"="+prefix)
	other.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: uid, Gid: uid}}
	_, err := other.StdinPipe()
	require.NoError(t, err)
	out, err := other.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, other.Start())
	t.Cleanup(func() { _ = other.Process.Kill(); _ = other.Wait() })
	if line, err := bufio.NewReader(out).ReadString('\n'); line != "locked\n" {
		t.Fatalf("%q, %v", line, err)
	}
	return other
}

func TestHostLock(t *testing.T) {
	testkit.NeedRoot(t)
	prefix := fmt.Sprintf("mt-lk%x", os.Getpid())
	other := holdLock(t, prefix, 0)
	inUse := held(t, prefix)
	if inUse == nil || inUse.Owner.PID != other.Process.Pid || !strings.Contains(inUse.Error(), "hold-the-host-lock") {
		t.Fatalf("while another process has the lock: %v", inUse)
	}
	if o, ok := kernel.HostOwner(prefix); !ok || o.PID != other.Process.Pid {
		t.Errorf("the owner is %v, %v", o, ok)
	}
	if inUse := held(t, prefix+"x"); inUse != nil {
		t.Errorf("another prefix: %v", inUse)
	}
	onThread(t, func() {
		require.NoError(t, unix.Unshare(unix.CLONE_NEWNET))
		if inUse := held(t, prefix); inUse != nil {
			t.Errorf("in another network namespace: %v", inUse)
		}
	})

	require.NoError(t, other.Process.Kill())
	l, err := kernel.LockHost(t.Context(), prefix) // the kernel may still be releasing the lock
	if err != nil {
		t.Fatalf("after the owner was killed: %v", err)
	}
	if inUse := held(t, prefix); inUse == nil || inUse.Owner.PID != os.Getpid() {
		t.Errorf("the lock is ours: %v", inUse)
	}
	require.NoError(t, l.Close())
	if inUse := held(t, prefix); inUse != nil {
		t.Errorf("after it was given back: %v", inUse)
	}
}

// Any user may bind the lock's name, which must not keep Mica from starting.
func TestHostLockOfAnotherUser(t *testing.T) {
	testkit.NeedRoot(t)
	prefix := fmt.Sprintf("mt-lu%x", os.Getpid())
	holdLock(t, prefix, 65534)
	if inUse := held(t, prefix); inUse != nil {
		t.Errorf("%v", inUse)
	}
}

// Releases without the lock are detected by the services that they run for guests.
func TestHostLockSeesWhoServesGuests(t *testing.T) {
	w := newWorld(t)
	w.pair()
	w.apply()
	if inUse := held(t, w.host.Prefix); inUse != nil {
		t.Fatalf("networks that nobody serves: %v", inUse)
	}
	var l net.Listener
	require.NoError(t, w.k.InNamespace(vpcID(1), func() (err error) {
		l, err = net.Listen("tcp4", "169.254.169.254:80")
		return err
	}))
	if inUse := held(t, w.host.Prefix); inUse == nil || inUse.Owner.PID != os.Getpid() {
		t.Errorf("while a process serves guests: %v", inUse)
	}
	require.NoError(t, l.Close())
	if inUse := held(t, w.host.Prefix); inUse != nil {
		t.Errorf("after it: %v", inUse)
	}
}
