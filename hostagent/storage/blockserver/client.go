package blockserver

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"
)

// Client is the agent's side. It starts the server when it is first needed, and again when it has died.
type Client struct {
	Folder string // where the server's own sockets are
	// Start starts the server's process, which outlives this one. It need not wait for it.
	Start func(folder string) error

	mu   sync.Mutex
	conn net.Conn
	in   *json.Decoder
	have map[string]bool // the disks that the connected server serves
}

// startLimit is how long a server may take to listen.
const startLimit = 10 * time.Second

// answerLimit is how long the server may take to respond. It opens snapshots, which may be in a remote bucket.
const answerLimit = time.Minute

// Socket returns the socket at which root's programs on this host read a disk.
func (c *Client) Socket(disk string) string { return filepath.Join(c.Folder, disk) }

// URL returns a disk's NBD URL for QEMU's tools.
func (c *Client) URL(disk string) string {
	return "nbd+unix:///" + disk + "?" + url.Values{"socket": {c.Socket(disk)}}.Encode()
}

// Serve asks the server to serve a disk. It can be called repeatedly, because the server may have restarted. problem
// says why reads currently fail.
func (c *Client) Serve(ctx context.Context, d Disk) (problem string, err error) {
	a, err := c.call(ctx, request{Serve: &d, Environment: keysOfBuckets()})
	if err != nil {
		return "", fmt.Errorf("serve the snapshot %s: %w", d.Snapshot, err)
	}
	return a.Problem, nil
}

// Drop stops serving a disk. After the last disk it closes the connection, so that the server can exit.
func (c *Client) Drop(ctx context.Context, disk string) error {
	c.mu.Lock()
	had := c.have[disk]
	c.mu.Unlock()
	if !had {
		return nil
	}
	_, err := c.call(ctx, request{Drop: disk})
	return err
}

// keysOfBuckets returns the environment variables with bucket credentials that package repository reads.
func keysOfBuckets() (out []string) {
	for _, v := range os.Environ() {
		if strings.HasPrefix(v, "AWS_") {
			out = append(out, v)
		}
	}
	return out
}

func (c *Client) call(ctx context.Context, r request) (a answer, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.conn != nil {
		if a, err = c.ask(ctx, r); !errors.Is(err, errGone) {
			return a, err
		}
	}
	if r.Serve == nil { // the server that served the disk has exited
		return a, nil
	}
	if err := c.connect(ctx); err != nil {
		return a, err
	}
	return c.ask(ctx, r)
}

// errGone says that the connection to the server has ended.
var errGone = errors.New("the snapshot block server is not responding")

func (c *Client) ask(ctx context.Context, r request) (a answer, err error) {
	defer context.AfterFunc(ctx, func() { _ = c.conn.SetDeadline(time.Now()) })()
	_ = c.conn.SetDeadline(time.Now().Add(answerLimit))
	if err = json.NewEncoder(c.conn).Encode(r); err == nil {
		err = c.in.Decode(&a)
	}
	if err != nil {
		c.close()
		return a, fmt.Errorf("%w: %w", errGone, err)
	}
	if a.Error != "" {
		return a, errors.New(a.Error)
	}
	if r.Serve != nil {
		c.have[r.Serve.Name] = true
	} else {
		delete(c.have, r.Drop)
		if len(c.have) == 0 {
			c.close()
		}
	}
	return a, nil
}

func (c *Client) close() {
	_ = c.conn.Close()
	c.conn, c.in, c.have = nil, nil, nil
}

func (c *Client) connect(ctx context.Context) error {
	dial := func() (err error) {
		c.conn, err = (&net.Dialer{}).DialContext(ctx, "unix", filepath.Join(c.Folder, control))
		return err
	}
	err := dial()
	if err != nil {
		if err := os.MkdirAll(c.Folder, 0o700); err != nil {
			return err
		}
		if err := c.Start(c.Folder); err != nil {
			return fmt.Errorf("start the snapshot block server: %w", err)
		}
		for end := time.Now().Add(startLimit); err != nil && time.Now().Before(end) && ctx.Err() == nil; err = dial() {
			time.Sleep(10 * time.Millisecond)
		}
	}
	if err != nil {
		c.conn = nil
		return fmt.Errorf("%w: %w", errGone, err)
	}
	c.in, c.have = json.NewDecoder(c.conn), map[string]bool{}
	return nil
}
