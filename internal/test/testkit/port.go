package testkit

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"sync"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// given has the ports that FindPort has returned. Their servers may not have started yet, or may be down for a while.
var given sync.Map

// FindPort returns a port that is free on 127.0.0.1 for TCP and UDP. The port is below the range from which the kernel takes
// ports for clients, so no connection can take it first.
func FindPort() (port int, err error) {
	for range 1000 {
		port = 12_000 + rand.N(20_000)
		if _, had := given.LoadOrStore(port, true); had {
			continue
		}
		if err = tryPort(port); err == nil {
			return port, nil
		}
	}
	return 0, fmt.Errorf("no port is free: %w", err)
}

func tryPort(port int) error {
	address := fmt.Sprint("127.0.0.1:", port)
	tcp, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	udp, err := net.ListenPacket("udp", address)
	if err == nil {
		err = udp.Close()
	}
	return errors.Join(err, tcp.Close())
}

// FreePort is FindPort for a test.
func FreePort(t testing.TB) int {
	t.Helper()
	port, err := FindPort()
	require.NoError(t, err)
	return port
}

// FreeAddress returns 127.0.0.1 with a FreePort.
func FreeAddress(t testing.TB) string {
	t.Helper()
	return fmt.Sprint("127.0.0.1:", FreePort(t))
}
