package balancer

import (
	"context"
	"net"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
)

func TestAPeerIsProbedAtItsNewAddress(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	n := &node{peers: map[string]*peer{}}
	defer n.running.Wait()
	defer stop()

	for _, which := range []string{"first", "second"} {
		host, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
		require.NoError(t, err)
		defer host.Close()
		require.NoError(t, host.SetDeadline(time.Now().Add(time.Minute)))

		n.watchPeers(ctx, map[string]string{"host-1": host.Addr().String()})
		probe, err := host.Accept()
		if err != nil {
			t.Fatalf("no probe has reached the %s address: %v", which, err)
		}
		probe.Close()
	}
}
