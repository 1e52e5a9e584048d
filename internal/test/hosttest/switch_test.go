package hosttest

import (
	"fmt"
	"net"
	"net/netip"
	"sync"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// ethernetSwitch connects QEMU's hubs, which send it each frame as a UDP packet on loopback. One hub for everything would not
// do, because QEMU's user network resets each TCP connection that it sees.
type ethernetSwitch struct {
	conn *net.UDPConn

	mu    sync.Mutex
	ports []netip.AddrPort
}

func newSwitch(t *testing.T) *ethernetSwitch {
	conn, err := net.ListenUDP("udp4", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)})
	check(t, err)
	t.Cleanup(func() { conn.Close() })

	s := &ethernetSwitch{conn: conn}
	go s.forward()
	return s
}

// plug returns QEMU's arguments that connect one of its hubs.
func (s *ethernetSwitch) plug(t *testing.T, hub int) []string {
	port := testkit.FreeAddress(t)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.ports = append(s.ports, netip.MustParseAddrPort(port))

	return []string{
		"-netdev", fmt.Sprintf("socket,id=cable%d,localaddr=%s,udp=%s", hub, port, s.conn.LocalAddr()),
		"-netdev", fmt.Sprintf("hubport,id=to-cable%d,hubid=%[1]d,netdev=cable%[1]d", hub),
	}
}

func (s *ethernetSwitch) forward() {
	frame, learned := make([]byte, 1<<16), map[string]netip.AddrPort{}
	for {
		n, from, err := s.conn.ReadFromUDPAddrPort(frame)
		if err != nil {
			return
		}
		learned[string(frame[6:12])] = from
		to, known := learned[string(frame[:6])]

		s.mu.Lock()
		for _, port := range s.ports {
			if port != from && (!known || port == to) {
				_, _ = s.conn.WriteToUDPAddrPort(frame[:n], port) // the machine may be off
			}
		}
		s.mu.Unlock()
	}
}
