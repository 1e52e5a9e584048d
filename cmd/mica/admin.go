package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/internal/daemon"
)

// adminClient speaks to the running mica of this host over its socket.
type adminClient struct {
	socket string
	cfg    *daemon.Config
	http   *http.Client
}

func newAdminClient(cmd *cobra.Command) (*adminClient, error) {
	cfg, err := loadConfig(cmd) // where the sockets are may stand in a file or the environment, as for `mica up`
	if err != nil {
		return nil, err
	}
	socket := cfg.AdminSocket()
	return &adminClient{socket: socket, cfg: cfg, http: &http.Client{Transport: &http.Transport{
		ExpectContinueTimeout: time.Minute, // for requests that say so: a refusal comes before the body is sent
		DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
			var d net.Dialer
			return d.DialContext(ctx, "unix", socket)
		},
	}}}, nil
}

// do sends a request and decodes the answer into out, unless that is nil.
func (c *adminClient) do(ctx context.Context, method, path string, in, out any) error {
	resp, err := c.open(ctx, method, path, in)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if out == nil {
		return nil
	}
	return json.NewDecoder(resp.Body).Decode(out)
}

// open sends a request; the caller reads and closes the answer.
func (c *adminClient) open(ctx context.Context, method, path string, in any) (*http.Response, error) {
	var body io.Reader
	if in != nil {
		b, err := json.Marshal(in)
		if err != nil {
			return nil, err
		}
		body = bytes.NewReader(b)
	}
	req, err := http.NewRequestWithContext(ctx, method, "http://mica"+path, body)
	if err != nil {
		return nil, err
	}
	return c.send(req)
}

// send sends a request whose path is the socket's; the caller reads and closes the answer.
func (c *adminClient) send(req *http.Request) (*http.Response, error) {
	resp, err := c.http.Do(req)
	if err != nil {
		return nil, c.unreachable(err)
	}
	if resp.StatusCode >= 400 {
		defer resp.Body.Close()
		b, _ := io.ReadAll(io.LimitReader(resp.Body, 64<<10))
		return nil, fmt.Errorf("%s", strings.TrimSpace(string(b)))
	}
	return resp, nil
}

// unreachable says why no server answers on this machine's socket, by what its data folder
// says that the machine is.
func (c *adminClient) unreachable(err error) error {
	return fmt.Errorf("cannot reach mica at %s: %w. %s", c.socket, plain(err), c.cfg.UnreachableAdvice(err))
}

// plain returns the system's own error, without what the HTTP client puts before it.
func plain(err error) error {
	if errno, ok := errors.AsType[syscall.Errno](err); ok {
		return errno
	}
	return err
}
