package objects

import (
	"bufio"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os/exec"
	"sync"
	"time"

	"github.com/micacloud/mica/internal/ceph"
	"github.com/micacloud/mica/internal/child"
)

// EngineConfig is the first line of the engine's standard input. The engine exits when that input is closed.
type EngineConfig struct {
	Location Location
	Socket   string
	Secret   string // the value of HeaderSecret
	// Gateways is set for the store in the Ceph that Mica has set up.
	Gateways *ceph.Gateways
}

// EngineReady is the line that the engine prints when it accepts connections.
const EngineReady = "ready"

const (
	// engineNice lets the API and Raft run first while uploads are hashed.
	engineNice   = 10
	startTimeout = time.Minute
)

// Process is this server's engine. It starts with the first request, and again with the first request after it has exited.
type Process struct {
	// Now returns the cloud's time, for HeaderCloudTime. It may be nil. Set it before the first request.
	Now func() time.Time

	config    EngineConfig
	args      []string
	log       *slog.Logger
	transport *http.Transport

	mu     sync.Mutex
	worker *child.Worker
	closed bool
}

// NewProcess returns an engine that this program becomes when it is run with args.
func NewProcess(at Location, socket string, args []string, log *slog.Logger) *Process {
	p := &Process{config: EngineConfig{Location: at, Socket: socket, Secret: rand.Text()}, args: args, log: log}
	p.transport = &http.Transport{DialContext: p.dial, MaxIdleConnsPerHost: 64, IdleConnTimeout: time.Minute, DisableCompression: true}
	return p
}

// RoundTrip sends a request to the engine. It adds headers to the request.
func (p *Process) RoundTrip(r *http.Request) (*http.Response, error) {
	r.Header.Set(HeaderSecret, p.config.Secret)
	if p.Now != nil {
		r.Header.Set(HeaderCloudTime, FormatTime(p.Now()))
	}
	return p.transport.RoundTrip(r)
}

func (p *Process) dial(ctx context.Context, _, _ string) (net.Conn, error) {
	if err := p.ensureRunning(); err != nil {
		return nil, err
	}
	c, err := new(net.Dialer).DialContext(ctx, "unix", p.config.Socket)
	if err != nil {
		return nil, err
	}
	return &engineConn{Conn: c, closed: make(chan struct{})}, nil
}

func (p *Process) ensureRunning() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		return errors.New("the server is shutting down")
	}
	if p.worker.Running() {
		return nil
	}
	if err := p.start(); err != nil {
		return fmt.Errorf("start the object engine: %w", err)
	}
	return nil
}

func (p *Process) start() error {
	c := child.Self("mica", p.args, "AWS_") // an external store's keys are in the environment
	in, err := c.StdinPipe()
	if err != nil {
		return err
	}
	out, err := c.StdoutPipe()
	if err != nil {
		return err
	}
	c.Dir, c.Stderr = "/", c.Stdout

	ready := make(chan struct{})
	worker, err := child.StartWorker(c, func() error { return p.follow(c, out, ready) })
	if err != nil {
		return err
	}
	defer time.AfterFunc(startTimeout, func() { _ = worker.Kill() }).Stop()

	_ = json.NewEncoder(in).Encode(p.config) // if the engine has exited, its output says why
	select {
	case <-worker.Exited:
		return worker.Err
	case <-ready:
	}
	_ = worker.SetNice(engineNice) // only a preference
	p.worker = worker
	return nil
}

// follow reads the engine's output until it exits. It closes ready when the engine accepts connections.
func (p *Process) follow(c *exec.Cmd, out io.Reader, ready chan<- struct{}) error {
	lines := bufio.NewScanner(out)
	for last := ""; last != EngineReady; last = lines.Text() {
		if !lines.Scan() {
			return fmt.Errorf("%s (%v)", last, c.Wait())
		}
	}
	close(ready)

	for lines.Scan() {
		p.log.Error("the object engine reports an error", "err", lines.Text())
	}
	_, _ = io.Copy(io.Discard, out) // after a line that was too long
	p.log.Info("the object engine has exited", "status", c.Wait())
	return errors.New("it has exited")
}

// Kill ends the engine at once, which is always safe. The next request starts a new engine.
func (p *Process) Kill() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.worker != nil {
		_ = p.worker.Kill() // it may have exited
		<-p.worker.Exited
	}
	p.transport.CloseIdleConnections()
}

// Close ends the engine for good.
func (p *Process) Close() {
	p.mu.Lock()
	p.closed = true
	p.mu.Unlock()
	p.Kill()
}

// engineConn delays the report of a failed write. When the engine refuses an upload, it responds and closes the connection,
// and net/http would otherwise sometimes return the broken pipe instead of that response.
type engineConn struct {
	net.Conn
	once   sync.Once
	closed chan struct{}
}

func (c *engineConn) Write(b []byte) (int, error) {
	n, err := c.Conn.Write(b)
	if err != nil {
		select {
		case <-c.closed:
		case <-time.After(5 * time.Second):
		}
	}
	return n, err
}

// ReadFrom sends a request's body in larger pieces than net/http would.
func (c *engineConn) ReadFrom(r io.Reader) (int64, error) { return Copy(c, r) }

func (c *engineConn) Close() error {
	c.once.Do(func() { close(c.closed) })
	return c.Conn.Close()
}

var copyBuffers = sync.Pool{New: func() any { return new([256 << 10]byte) }}

// Copy is io.Copy with a large, reused buffer.
func Copy(w io.Writer, r io.Reader) (int64, error) {
	b := copyBuffers.Get().(*[256 << 10]byte)
	defer copyBuffers.Put(b)
	return io.CopyBuffer(struct{ io.Writer }{w}, struct{ io.Reader }{r}, b[:])
}
