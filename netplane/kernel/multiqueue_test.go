package kernel_test

import (
	"errors"
	"os"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/plan"
)

// queueIoctl makes a request about one queue of a multiqueue tap, as libvirt and QEMU do.
func queueIoctl(t *testing.T, f *os.File, request uint, tap string, flags uint16) {
	t.Helper()
	ifr, err := unix.NewIfreq(tap)
	require.NoError(t, err)
	ifr.SetUint16(flags)
	require.NoError(t, unix.IoctlIfreq(int(f.Fd()), request, ifr))
}

func TestMultiqueueTap(t *testing.T) {
	w := newWorld(t)
	v := w.open()
	w.apply()
	tap := plan.TapName(w.host.Prefix, eniID(0xa))
	require.NoError(t, w.k.CreateTap(t.Context(), tap))
	require.NoError(t, w.k.CreateMultiqueueTap(t.Context(), tap)) // replaces an idle tap of the other kind
	var queues [2]*os.File
	for n := range queues {
		f, err := os.OpenFile("/dev/net/tun", os.O_RDWR, 0)
		require.NoError(t, err)
		defer f.Close()
		queueIoctl(t, f, unix.TUNSETIFF, tap, unix.IFF_TAP|unix.IFF_NO_PI|unix.IFF_VNET_HDR|unix.IFF_MULTI_QUEUE)
		queues[n] = f
	}
	busy := func(when string) {
		t.Helper()
		if err := w.k.CreateMultiqueueTap(t.Context(), tap); !errors.Is(err, kernel.ErrTapBusy) {
			t.Fatalf("a tap was replaced %s: %v", when, err)
		}
	}
	busy("with open queues")
	for _, f := range queues {
		queueIoctl(t, f, unix.TUNSETQUEUE, "", unix.IFF_DETACH_QUEUE)
	}
	busy("with disabled queues")

	// The guest enables its queues after the tap has moved. The port's rules hold for all of them.
	require.NoError(t, w.k.MoveTap(t.Context(), tap, v.ID))
	a, b := v.Interfaces[0], w.addGuest(v.ID, v.Interfaces[1])
	wire := b.listenRaw()
	for n, text := range []string{"first-queue", "second-queue"} {
		queueIoctl(t, queues[n], unix.TUNSETQUEUE, "", unix.IFF_ATTACH_QUEUE)
		for _, f := range [][]byte{
			frame(b.iface.MAC, mac(0x77), 0x800, ipv4(17, a.PrivateIP, b.iface.PrivateIP, 0, udp(9, 9, "forged"))),
			frame(b.iface.MAC, a.MAC, 0x800, ipv4(17, a.PrivateIP, b.iface.PrivateIP, 0, udp(9, 9, text))),
		} {
			_, err := queues[n].Write(append(make([]byte, 10), f...)) // after a virtio-net header
			require.NoError(t, err)
		}
		wire.await(text)
	}
	if wire.with("forged") > 0 {
		t.Error("a foreign MAC passed the tap")
	}
	busy("in its VPC")
	require.NoError(t, errors.Join(queues[0].Close(), queues[1].Close()))
	require.NoError(t, w.k.CreateTap(t.Context(), tap))
}
