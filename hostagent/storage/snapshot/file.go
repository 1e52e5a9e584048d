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
	"strings"
	"syscall"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/child"
)

// serve exports a volume that no guest uses with qemu-nbd, which gets the extra arguments. No guest can open the volume
// meanwhile.
func serve(ctx context.Context, at imagestore.Location, export string, passphrase hypervisor.Passphrase, args ...string) (v hypervisor.BackupExport, stop func(), err error) {
	dir, err := os.MkdirTemp("", "mica-volume-")
	if err != nil {
		return v, nil, err
	}
	v = hypervisor.BackupExport{Socket: filepath.Join(dir, "nbd"), Export: export}
	ctx, cancel := context.WithCancel(ctx)
	args = append(args, "--read-only", "--persistent", "-x", export, "-k", v.Socket)
	if passphrase == "" {
		args = append(args, "--image-opts", at.Opts())
	} else {
		object, image := at.EncryptedOpts()
		args = append(args, "--object", object, "--image-opts", image)
	}
	c := exec.CommandContext(ctx, "qemu-nbd", args...)
	if at.Ceph != nil { // Ceph waits 30 seconds for a client that was killed
		c.Cancel, c.WaitDelay = func() error { return c.Process.Signal(syscall.SIGTERM) }, 5*time.Second
	}
	if passphrase != "" {
		done, err := imagestore.PipePassphrase(c, string(passphrase))
		if err != nil {
			cancel()
			return v, nil, errors.Join(err, os.RemoveAll(dir))
		}
		defer done()
	}
	var said bytes.Buffer
	c.Stdout, c.Stderr = &said, &said
	worker, err := child.StartWorker(c, c.Wait) // a qemu-nbd that outlived the agent would keep its volume locked
	if err != nil {
		cancel()
		_ = os.RemoveAll(dir)
		return v, nil, err
	}
	stop = func() {
		cancel()
		<-worker.Exited
		_ = os.RemoveAll(dir)
	}
	for {
		if probe, err := net.Dial("unix", v.Socket); err == nil {
			_ = probe.Close()
			return v, stop, nil
		}
		select {
		case <-worker.Exited:
			err := worker.Err
			stop()
			return v, nil, fmt.Errorf("qemu-nbd %s: %w: %s", at.Path, err, strings.TrimSpace(said.String()))
		case <-time.After(5 * time.Millisecond):
		}
	}
}
