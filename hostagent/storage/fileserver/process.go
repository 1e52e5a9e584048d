package fileserver

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/child"
)

// process is a child of a server. The kernel kills it when the server ends.
type process struct {
	*child.Worker
	name   string
	output tail
}

// startWorker starts a child in the host's namespaces. A process that provides the disk must not be in the namespace that mounts
// it: its exit would wait for the unmount, and the unmount for the disk.
func startWorker(name string, c *exec.Cmd) (p *process, err error) {
	p = &process{name: name}
	c.Stdout, c.Stderr = &p.output, &p.output
	if p.Worker, err = child.StartWorker(c, c.Wait); err != nil {
		return nil, err
	}
	return p, nil
}

// failure returns why the process has exited, or nil.
func (p *process) failure() error {
	if p.Running() {
		return nil
	}
	output := strings.TrimSpace(string(p.output))
	return fmt.Errorf("%s has exited (%v); its last message: %q", p.name, p.Err, output[strings.LastIndex(output, "\n")+1:])
}

// alive is false before a dying process closes its files. Running changes only afterwards.
func (p *process) alive() bool {
	_, err := os.Readlink(fmt.Sprintf("/proc/%d/exe", p.Pid))
	return err == nil
}

// await waits until the process accepts connections.
func (p *process) await(ctx context.Context, network, address string) error {
	return backoff.Between(10*time.Millisecond, tick).Poll(ctx, func() (bool, error) {
		c, err := net.Dial(network, address)
		if err != nil {
			return false, p.failure()
		}
		return true, c.Close()
	})
}

// stop sends a signal, and waits for the exit. The process may be nil.
func (p *process) stop(signal os.Signal) {
	if p != nil {
		_ = p.Signal(signal) // it may have exited already
		<-p.Exited
	}
}

// tail keeps the end of a program's output, to which clients can add without limit.
type tail []byte

// Write implements io.Writer.
func (t *tail) Write(p []byte) (int, error) {
	const kept = 600
	*t = append(*t, p...)
	*t = (*t)[max(0, len(*t)-kept):]
	return len(p), nil
}
