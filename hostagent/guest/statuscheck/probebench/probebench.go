// Package probebench measures the CPU time that a host spends on status checks, the ARP requests that test whether its
// guests are alive. It uses the real monitor and real taps (virtual network devices), but no guests: a goroutine
// answers on each tap. The result includes the time of these goroutines, but not the cost of waking a real guest's CPU.
package probebench

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/netip"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/hostagent/guest/statuscheck"
	"github.com/micacloud/mica/hostagent/internal/nstest"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// The made-up IDs of the VPC and the subnet that all guests are in.
const vpcID, subnetID = "vpc-0123456789abcdef0", "subnet-0123456789abcdef0"

// Run returns the share of a CPU core that this process uses during the given number of probe rounds, after all guests
// have answered once. With 0 rounds, it measures the period until they have answered.
func Run(ctx context.Context, guests, rounds int) (share float64, err error) {
	prefix := fmt.Sprintf("pb%x", os.Getpid())
	namespace, err := nstest.Open(plan.NamespaceName(prefix, vpcID))
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, namespace.Close()) }()

	boots := newBoots(guests)
	var replies atomic.Int64
	stop, err := startGuests(ctx, namespace, prefix, boots, &replies)
	defer stop()
	if err != nil {
		return 0, err
	}

	vpc := &agentpb.VPC{Subnets: []*agentpb.Subnet{{Id: subnetID, Cidr: "10.0.0.0/16"}}}
	network := statuscheck.Network{Prefix: prefix, VPC: func(string) *agentpb.VPC { return vpc }, Log: slog.Default()}
	var changes atomic.Int64
	monitor := statuscheck.NewMonitor(statuscheck.Config{
		NewProbe:      network.NewProbe,
		RunnableShare: func(*agentpb.Boot) float64 { return 1 },
		Changed:       func(string) { changes.Add(1) },
	})
	for _, b := range boots {
		monitor.Track(statuscheck.Guest{Boot: b})
	}

	var running sync.WaitGroup
	defer running.Wait()
	ctx, cancel := context.WithTimeout(ctx, time.Minute+time.Duration(rounds)*statuscheck.Interval)
	defer cancel()
	began, used := time.Now(), cpuTime()
	running.Go(func() { monitor.Run(ctx) })

	for changes.Load() < int64(guests) {
		if !backoff.Sleep(ctx, 100*time.Millisecond) {
			return 0, fmt.Errorf("only %d of %d guests have passed their check", changes.Load(), guests)
		}
	}

	if rounds > 0 {
		began, used = time.Now(), cpuTime()
		replies.Store(0)
		if !backoff.Sleep(ctx, time.Duration(rounds)*statuscheck.Interval) {
			return 0, ctx.Err()
		}
	}
	if replies.Load() < int64(guests*(rounds-1)) || changes.Load() != int64(guests) {
		return 0, fmt.Errorf("%d guests gave %d replies in %d rounds, and %d results changed", guests, replies.Load(), rounds, changes.Load())
	}

	return (cpuTime() - used).Seconds() / time.Since(began).Seconds(), nil
}

// newBoots returns the descriptions of made-up guests, each with one network interface.
func newBoots(guests int) (boots []*agentpb.Boot) {
	address := netip.MustParseAddr("10.0.1.0")
	for n := range guests {
		address = address.Next()
		boots = append(boots, &agentpb.Boot{InstanceId: fmt.Sprintf("i-%017x", n), Interfaces: []*agentpb.Interface{{
			Id: fmt.Sprintf("eni-%017x", n), VpcId: vpcID, SubnetId: subnetID,
			Mac: fmt.Sprintf("02:00:00:00:%02x:%02x", n>>8, n&0xff), PrivateIp: address.String(),
		}}})
	}
	return boots
}

// startGuests creates a tap for each guest in boots, and starts a goroutine that answers on it and counts in replies.
// Call stop even after an error.
func startGuests(ctx context.Context, namespace *nstest.NS, prefix string, boots []*agentpb.Boot, replies *atomic.Int64) (stop func(), err error) {
	var taps []*os.File
	var answering sync.WaitGroup
	stop = func() {
		// Deleting the taps as a group is much faster; if it fails, closing them deletes them.
		_ = namespace.IP("link delete group 1")
		for _, tap := range taps {
			tap.Close()
		}
		answering.Wait()
	}

	var commands strings.Builder
	err = namespace.Do(func() error {
		for _, b := range boots {
			name := plan.TapName(prefix, b.Interfaces[0].Id)
			tap, err := openTap(name)
			if err != nil {
				return fmt.Errorf("create the tap %s: %w", name, err)
			}
			taps = append(taps, tap)
			fmt.Fprintf(&commands, "link set %s addrgenmode none\nlink set %[1]s group 1 up\n", name)
		}
		return nil
	})
	if err != nil {
		return stop, err
	}

	ip := namespace.Command(ctx, "ip", "-batch", "-")
	ip.Stdin = strings.NewReader(commands.String())
	if out, err := ip.CombinedOutput(); err != nil {
		return stop, fmt.Errorf("bring the taps up: %w: %s", err, out)
	}

	for _, tap := range taps {
		answering.Go(func() { answer(tap, replies) })
	}
	return stop, nil
}

// openTap creates a tap device, and returns the file through which its frames are read and written.
func openTap(name string) (*os.File, error) {
	request, err := unix.NewIfreq(name)
	if err != nil {
		return nil, err
	}
	request.SetUint16(unix.IFF_TAP | unix.IFF_NO_PI)

	fd, err := unix.Open("/dev/net/tun", unix.O_RDWR|unix.O_CLOEXEC|unix.O_NONBLOCK, 0)
	if err != nil {
		return nil, err
	}
	if err := unix.IoctlIfreq(fd, unix.TUNSETIFF, request); err != nil {
		return nil, errors.Join(err, unix.Close(fd))
	}
	return os.NewFile(uintptr(fd), name), nil
}

// answer replies to the ARP requests on a tap until the tap is closed.
func answer(tap *os.File, replies *atomic.Int64) {
	const arpLength, reply = 42, 2
	frame := make([]byte, 128)
	for {
		n, err := tap.Read(frame)
		if err != nil {
			return
		}
		if n != arpLength {
			continue
		}

		guestMAC, askerMAC, header, asker, guestIP := frame[:6], frame[6:12], frame[12:21], frame[22:32], frame[38:42]
		if _, err := tap.Write(slices.Concat(askerMAC, guestMAC, header, []byte{reply}, guestMAC, guestIP, asker)); err == nil {
			replies.Add(1)
		}
	}
}

// cpuTime returns the user and system CPU time that this process has used.
func cpuTime() time.Duration {
	var usage unix.Rusage
	_ = unix.Getrusage(unix.RUSAGE_SELF, &usage) // it fails only for invalid arguments
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
