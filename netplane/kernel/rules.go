package kernel

import (
	"context"
	"fmt"
	"sync/atomic"

	"github.com/coreos/go-iptables/iptables"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// lockWaitSeconds is how long iptables-legacy waits for the lock file that all iptables processes on the host share.
const lockWaitSeconds = 10

// sharedIPTables is the go-iptables handle of this process. It holds only the program's path and version,
// so it is valid in every namespace.
var sharedIPTables atomic.Pointer[iptables.IPTables]

// openIPTables returns the handle for the iptables program in PATH. Creating the handle runs iptables to read its
// version, so the handle is cached.
func openIPTables() (*iptables.IPTables, error) {
	if ipt := sharedIPTables.Load(); ipt != nil {
		return ipt, nil
	}
	ipt, err := iptables.New(iptables.Timeout(lockWaitSeconds))
	if err != nil {
		return nil, err
	}
	sharedIPTables.Store(ipt)
	return ipt, nil
}

// withIPTables runs fn in the calling thread's network namespace, and stops waiting for it when ctx ends.
//
// go-iptables cannot cancel its process, so fn runs on another thread and may finish after withIPTables has returned an
// error. The kernel counts every change to the firewall, so the next Apply notices such a late change and corrects it.
// If fn moves its thread to another namespace, the thread is moved back.
func withIPTables[T any](ctx context.Context, fn func(*iptables.IPTables) (T, error)) (T, error) {
	var zero T
	if err := ctx.Err(); err != nil {
		return zero, err
	}
	ns, err := netns.Current()
	if err != nil {
		return zero, err
	}

	var result T
	done := make(chan error, 1)
	go func() {
		defer ns.Close()
		done <- netns.OnThread(func() error {
			if err := unix.Setns(int(ns.Fd()), unix.CLONE_NEWNET); err != nil {
				return fmt.Errorf("enter the network namespace: %w", err)
			}
			ipt, err := openIPTables()
			if err != nil {
				return err
			}
			result, err = fn(ipt)
			return err
		})
	}()

	select {
	case err := <-done:
		return result, err
	case <-ctx.Done():
		return zero, fmt.Errorf("wait for iptables: %w", ctx.Err())
	}
}

// changeRule runs fn, which adds or deletes one iptables rule. step describes the change in the log and in the error.
func (k *Kernel) changeRule(ctx context.Context, step string, fn func(*iptables.IPTables) error) error {
	return k.runStep(step, func() error {
		k.counts.Execs++
		_, err := withIPTables(ctx, func(ipt *iptables.IPTables) (any, error) { return nil, fn(ipt) })
		return err
	})
}

// ListRules returns a chain of the calling thread's network namespace as `iptables -S` prints it:
// first the policy or the declaration, then one line for each rule. A chain that does not exist is an error.
func ListRules(ctx context.Context, table, chain string) ([]string, error) {
	return withIPTables(ctx, func(ipt *iptables.IPTables) ([]string, error) { return ipt.List(table, chain) })
}

// TrySetMatch returns an error if iptables lacks a feature that security groups need: matching on ipsets (sets of
// addresses in the kernel), matching on a connection's state, or setting label bits on a connection. It tries such
// rules in a temporary network namespace.
func TrySetMatch(ctx context.Context) error {
	_, err := withIPTables(ctx, func(ipt *iptables.IPTables) (any, error) {
		if err := unix.Unshare(unix.CLONE_NEWNET); err != nil {
			return nil, fmt.Errorf("create a network namespace: %w", err)
		}
		const set = "probe"
		if err := createSet(plan.Set{Name: set, Type: plan.SetHashIP}); err != nil {
			return nil, fmt.Errorf("create an ipset: %w", err)
		}
		if err := createSet(plan.Set{Name: plan.EndedSet(plan.IPv4), Type: plan.SetExpiring}); err != nil {
			return nil, fmt.Errorf("create an ipset of connections: %w", err)
		}

		if err := ipt.Append("filter", "FORWARD", "-m", "set", "--match-set", set, "src", "-m", "conntrack", "--ctstate", "NEW", "-j", "ACCEPT"); err != nil {
			return nil, err
		}
		return nil, ipt.Append("security", "FORWARD", "-m", "connlabel", "--label", "0", "--set")
	})
	return err
}
