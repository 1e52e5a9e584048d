package snapshot

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/imagestore"
)

// serve has qemu-nbd show a volume that no guest has, with more arguments of its. While it does, no
// guest can take it.
func serve(ctx context.Context, at imagestore.Location, export string, passphrase hypervisor.Passphrase, args ...string) (v hypervisor.View, stop func(), err error) {
	dir, err := os.MkdirTemp("", "mica-volume-")
	if err != nil {
		return v, nil, err
	}
	v = hypervisor.View{Socket: filepath.Join(dir, "nbd"), Export: export}
	ctx, cancel := context.WithCancel(ctx)
	args = append(args, "--read-only", "--persistent", "-x", export, "-k", v.Socket)
	if passphrase == "" {
		args = append(args, "--image-opts", at.Opts())
	} else {
		object, image := at.EncryptedOpts()
		args = append(args, "--object", object, "--image-opts", image)
	}
	c := exec.CommandContext(ctx, "qemu-nbd", args...)
	if passphrase != "" {
		done, err := imagestore.Pipe(c, string(passphrase))
		if err != nil {
			cancel()
			return v, nil, errors.Join(err, os.RemoveAll(dir))
		}
		defer done()
	}
	var said bytes.Buffer
	c.Stdout, c.Stderr = &said, &said
	ended, err := startChild(c)
	if err != nil {
		cancel()
		_ = os.RemoveAll(dir)
		return v, nil, err
	}
	stop = func() {
		cancel()
		<-ended
		_ = os.RemoveAll(dir)
	}
	for {
		if probe, err := net.Dial("unix", v.Socket); err == nil {
			_ = probe.Close()
			return v, stop, nil
		}
		select {
		case err := <-ended:
			stop()
			return v, nil, fmt.Errorf("qemu-nbd %s: %w: %s", at.Path, err, strings.TrimSpace(said.String()))
		case <-time.After(5 * time.Millisecond):
		}
	}
}

// startChild starts a command that is killed when this process ends. A qemu-nbd that outlived it would keep its volume
// locked for ever. The channel has the command's outcome, and is then closed.
func startChild(c *exec.Cmd) (<-chan error, error) {
	c.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	started, ended := make(chan error), make(chan error, 1)
	go func() {
		runtime.LockOSThread() // the kernel sends the signal when the starting thread ends
		defer runtime.UnlockOSThread()
		defer close(ended)
		err := c.Start()
		if started <- err; err == nil {
			ended <- c.Wait()
		}
	}()
	return ended, <-started
}
