package link

import (
	"errors"
	"syscall"

	"golang.org/x/sys/unix"
)

// limitSilence ends a connection whose data is not acknowledged. Keep-alive probes do not cover that case, and Linux would
// otherwise retransmit for a quarter of an hour, with pauses of up to two minutes.
func limitSilence(_, _ string, c syscall.RawConn) error {
	var err error
	failed := c.Control(func(fd uintptr) {
		err = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT, int(silenceLimit.Milliseconds()))
	})
	return errors.Join(failed, err)
}
