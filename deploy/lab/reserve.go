package lab

import (
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/netip"
	"strconv"
)

// reservable is the number of /23 ranges from 10.128.0.0 to 10.199.255.255. The default range is not among them.
const reservable = 72 * 128

// Reserve sets a Name and a Range that the machine does not use, for tests that run several labs at once. No other
// call of Reserve, in any process, chooses them until the reservation is closed. Close it after Down.
func (s *Spec) Reserve() (reservation io.Closer, err error) {
	// The choice is random, so that a lab rarely meets the tracked connections of an earlier lab.
	return s.reserveFirst(rand.Perm(reservable)[:100])
}

// reserveFirst reserves the first free range among those with the given numbers.
func (s *Spec) reserveFirst(numbers []int) (_ io.Closer, err error) {
	for _, n := range numbers {
		s.Name = "t" + strconv.Itoa(n)
		s.Range = netip.PrefixFrom(netip.AddrFrom4([4]byte{10, byte(128 + n/128), byte(n % 128 * 2), 0}), 23)

		// A lab has no route before it is up, so routes are not enough. Like a route, an abstract socket belongs to the
		// network namespace. The kernel removes it with its process.
		var reservation net.Listener
		if reservation, err = net.Listen("unix", "@mica/lab/"+s.Range.String()); err != nil {
			continue
		}

		// The lab of a killed process can outlive its reservation.
		if err = vacant(*s); err == nil {
			return reservation, nil
		}
		_ = reservation.Close()
	}
	return nil, fmt.Errorf("none of %d ranges is free for a lab: %w", len(numbers), err)
}
