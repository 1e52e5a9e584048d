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
	have map[string]bool // disks that this connection's server serves
}

// startLimit is how long a server may take to listen.
const startLimit = 10 * time.Second

// answerLimit is how long it may take to answer: it opens snapshots, which may be in a far bucket.
const answerLimit = time.Minute

// Socket is where programs of this host's root find a disk.
func (c *Client) Socket(disk string) string { return filepath.Join(c.Folder, disk) }

// URL is the disk's for QEMU's programs.
func (c *Client) URL(disk string) string {
	return "nbd+unix:///" + disk + "?" + url.Values{"socket": {c.Socket(disk)}}.Encode()
}

// Serve has a disk served. It may be called again and again: the server may be another one by now. Problem is what is wrong
// with reading it at present.
func (c *Client) Serve(ctx context.Context, d Disk) (problem string, err error) {
	a, err := c.call(ctx, request{Serve: &d, Environment: keysOfBuckets()})
	if err != nil {
		return "", fmt.Errorf("serve the snapshot %s: %w", d.Snapshot, err)
	}
	return a.Problem, nil
}

// Drop ends that. With the last disk the connection is closed, and the server may end.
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

// keysOfBuckets are the variables that the repository's package reads.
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
	if r.Serve == nil { // the server that had it is gone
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
