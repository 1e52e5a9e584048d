package agent

import (
	"context"
	"net"
	"time"
)

// checkServerAddress tests whether this host can connect to the address to which a server is about to move. It returns
// the error's text, or nil.
func checkServerAddress(ctx context.Context, address string) (problem []byte) {
	if address == "" {
		return nil
	}
	conn, err := (&net.Dialer{Timeout: 5 * time.Second}).DialContext(ctx, "tcp", address)
	if err != nil {
		return []byte(err.Error())
	}
	_ = conn.Close()
	return nil
}
