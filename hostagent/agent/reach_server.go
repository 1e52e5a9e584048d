package agent

import (
	"context"
	"net"
	"time"
)

// reachServer returns the reason why this host cannot connect to a server's next address, or nil.
func reachServer(ctx context.Context, address string) (problem []byte) {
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
