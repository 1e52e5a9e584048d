// Package operator is the client of the operator's API, which a server offers on a Unix socket. It also has the part of
// that API's protocol that both sides need on any system: the errors, and the types that users' commands read.
package operator

import (
	"bytes"
	"cmp"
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
)

// URL precedes the path of a request. The socket ignores its host.
const URL = "http://mica"

// Client calls the server on this machine, or a server on another machine. It keeps no connection between requests. A refusal is an *Error.
type Client struct {
	Socket string
	// Advice says what to do about an error in connecting to the socket.
	Advice func(error) string
	// Remote, if it is set, sends a request in place of the socket.
	Remote func(*http.Request) (*http.Response, error)
}

// Do sends in as JSON, and decodes the response into out. Either may be nil.
func (c *Client) Do(ctx context.Context, method, path string, in, out any) error {
	var body io.Reader
	if in != nil {
		text, err := json.Marshal(in)
		if err != nil {
			return err
		}
		body = bytes.NewReader(text)
	}

	r, err := http.NewRequestWithContext(ctx, method, URL+path, body)
	if err != nil {
		return err
	}
	return c.Send(r, func(response io.Reader) error {
		if out == nil {
			return nil
		}
		return json.NewDecoder(response).Decode(out)
	})
}

// Send sends a request, and passes the body of a successful response to read.
func (c *Client) Send(r *http.Request, read func(io.Reader) error) error {
	send := c.overSocket
	if c.Remote != nil {
		send = c.Remote
	}
	response, err := send(r)
	if err != nil {
		return err
	}
	defer response.Body.Close()

	if response.StatusCode >= http.StatusBadRequest {
		text, _ := io.ReadAll(io.LimitReader(response.Body, 64<<10)) // a part is better than none
		code := response.Header.Get(CodeHeader)
		return &Error{Code: code, Status: response.StatusCode, Message: cmp.Or(strings.TrimSpace(string(text)), response.Status)}
	}
	return read(response.Body)
}

func (c *Client) overSocket(r *http.Request) (*http.Response, error) {
	web := http.Client{Transport: &http.Transport{
		DisableKeepAlives:     true,
		ExpectContinueTimeout: time.Minute, // so that a request with Expect is refused before its body is sent
		DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, "unix", c.Socket)
		},
	}}
	response, err := web.Do(r)
	if err != nil {
		return nil, c.unreachable(err)
	}
	return response, nil
}

// Join returns the connection to a guest that the server offers at a path.
func (c *Client) Join(path string) (net.Conn, error) {
	conn, err := net.Dial("unix", c.Socket)
	if err != nil {
		return nil, c.unreachable(err)
	}
	return Join(conn, path)
}

// unreachable reports the system's own error, without what the HTTP client puts before it.
func (c *Client) unreachable(err error) error {
	cause := err
	if errno, ok := errors.AsType[syscall.Errno](err); ok {
		cause = errno
	}
	return fmt.Errorf("cannot reach mica at %s: %w. %s", c.Socket, cause, c.Advice(err))
}

// ErrOnlyClient is the error of a program that cannot run a server, and so does not look for one.
var ErrOnlyClient = errors.New("this machine runs no server")

// IsNoServer reports whether an error means that no server on this machine answers this user.
func IsNoServer(err error) bool {
	_, ok := errors.AsType[syscall.Errno](err)
	return ok || errors.Is(err, ErrOnlyClient)
}
