package engine

import (
	"net"
	"net/http"

	"golang.org/x/sys/unix"
)

// sendBuffer holds several pieces of a download. Linux's default is smaller than one piece, so the engine and the server
// would take turns instead of working at the same time.
const sendBuffer = 1 << 20

// enlargeSendBuffer is the engine's http.Server.ConnState. A failure only makes downloads slower.
func enlargeSendBuffer(conn net.Conn, state http.ConnState) {
	if state != http.StateNew {
		return
	}
	raw, err := conn.(*net.UnixConn).SyscallConn()
	if err != nil {
		return
	}

	// Only root may exceed net.core.wmem_max, which on older kernels is no more than the default.
	_ = raw.Control(func(fd uintptr) {
		if unix.SetsockoptInt(int(fd), unix.SOL_SOCKET, unix.SO_SNDBUFFORCE, sendBuffer) != nil {
			_ = unix.SetsockoptInt(int(fd), unix.SOL_SOCKET, unix.SO_SNDBUF, sendBuffer)
		}
	})
}
