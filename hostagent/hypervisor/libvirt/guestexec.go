package libvirt

import (
	"context"
	"errors"
	"strings"
	"sync"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"

	"github.com/micacloud/mica/internal/guest/guestexec"
)

const (
	// execTimeout is how long qemu-guest-agent, a daemon inside the guest, may take to answer one request. It can be
	// short, because a request only starts or polls a command, and does not wait for its end.
	execTimeout = 10 * time.Second
	// maxExecCalls limits how many of libvirtd's few worker threads may wait for guest agents.
	maxExecCalls = 4
)

// execLimiter allows one guest agent call at a time for each guest, and maxExecCalls in total.
type execLimiter struct {
	mu       sync.Mutex
	guests   map[string]bool // the instances that have a call in progress
	released chan struct{}   // closed when a call ends
}

// acquire waits until a call to the instance's guest agent is allowed. The caller must call release after the call.
func (e *execLimiter) acquire(ctx context.Context, instance string) error {
	for {
		e.mu.Lock()
		if e.guests == nil {
			e.guests, e.released = map[string]bool{}, make(chan struct{})
		}
		if !e.guests[instance] && len(e.guests) < maxExecCalls {
			e.guests[instance] = true
			e.mu.Unlock()
			return nil
		}
		left := e.released
		e.mu.Unlock()
		select {
		case <-left:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

func (e *execLimiter) release(instance string) {
	e.mu.Lock()
	defer e.mu.Unlock()
	delete(e.guests, instance)
	close(e.released)
	e.released = make(chan struct{})
}

// GuestAgent implements hypervisor.GuestAgentProvider. It returns a function that sends a request to the guest's
// qemu-guest-agent, and returns the answer.
func (d *Driver) GuestAgent(ctx context.Context, instance string, epoch int64) (guestexec.Agent, error) {
	dom, devices, err := d.activeDevices(ctx, instance, epoch)
	switch {
	case err != nil:
		return nil, err
	case len(devices.Channels) == 0:
		return nil, errors.New("the guest was started without a channel for the QEMU guest agent. Stop and start the instance to add one")
	case !d.hasAgent(ctx, instance, dom):
		return nil, guestexec.ErrNoAgent
	}

	return func(ctx context.Context, request string) (string, error) {
		if err := d.execCalls.acquire(ctx, instance); err != nil {
			return "", err
		}
		defer d.execCalls.release(instance)

		if _, frozen := d.freezing.Load(instance); frozen {
			return "", errors.New("the guest's file systems are frozen for a snapshot")
		}

		var answer golibvirt.OptString
		// Ignore cancellation. callQEMU would take an abandoned call for a sign of a stuck QEMU, and refuse the guest's
		// other calls.
		err := d.callQEMU(context.WithoutCancel(ctx), instance, 2*agentTimeout, false, func(l *golibvirt.Libvirt) (err error) {
			answer, err = l.QEMUDomainAgentCommand(dom, request, int32(execTimeout.Seconds()), 0)
			return err
		})
		if err != nil {
			return "", err
		}
		return strings.Join(answer, ""), nil
	}, nil
}
