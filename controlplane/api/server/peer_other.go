//go:build !linux

package server

import (
	"errors"
	"net"
)

// peerOf admits nobody on systems that run only the client.
func peerOf(net.Conn) peer { return peer{err: errors.ErrUnsupported} }
