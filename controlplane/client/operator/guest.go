package operator

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
)

// joined is a connection together with the bytes that were already buffered from it.
type joined struct {
	net.Conn
	ahead *bufio.Reader
}

// Read implements io.Reader.
func (j joined) Read(p []byte) (int, error) { return j.ahead.Read(p) }

// Join turns a connection to the operator's socket into a connection to the guest's console, screen or port that path
// names.
func Join(conn net.Conn, path string) (net.Conn, error) {
	if _, err := fmt.Fprintf(conn, "GET %s HTTP/1.1\r\nHost: mica\r\nConnection: Upgrade\r\nUpgrade: mica-console\r\n\r\n", path); err != nil {
		return nil, errors.Join(err, conn.Close())
	}
	ahead := bufio.NewReader(conn)
	resp, err := http.ReadResponse(ahead, nil)
	if err != nil {
		return nil, errors.Join(err, conn.Close())
	}
	if resp.StatusCode != http.StatusSwitchingProtocols {
		said, _ := io.ReadAll(io.LimitReader(resp.Body, 64<<10)) // for the message
		_ = conn.Close()
		return nil, &Error{Code: resp.Header.Get(CodeHeader), Status: resp.StatusCode, Message: strings.TrimSpace(string(said))}
	}
	return joined{conn, ahead}, nil
}
