package machine

import (
	"context"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/base/filelock"
	"github.com/micacloud/mica/internal/guest/machine"
)

// directTarget writes blocks into a snapshot repository on this machine, exactly as a host would. That takes about half
// the CPU time of an upload through the API.
type directTarget struct {
	*repository.Lineage
	server   *cli.Server
	snapshot string
	lock     *filelock.Lock
	own      bool // this run writes all blocks
}

// openDirect returns nil unless the command runs as root on a server that has the snapshot's repository as a folder.
func openDirect(cmd *cobra.Command, snapshot string) (*directTarget, error) {
	server, err := cli.FindServer(cmd)
	if err != nil || os.Geteuid() != 0 || cli.ChoseCloud(cmd) {
		return nil, nil
	}
	d := &directTarget{server: server, snapshot: snapshot}
	at := d.lookUp(cmd.Context())
	if !filepath.IsAbs(at.Place) || at.Repository == "" {
		return nil, nil
	}
	r, err := repository.Open(cmd.Context(), repository.Folder(at.Place), at.Repository)
	if err != nil { // the folder is on another host
		return nil, nil
	}
	if d.Lineage, err = r.Lineage(at.Key); err != nil {
		return nil, err
	}

	// No server would stop a second command from writing after the first has completed the snapshot.
	dir := filepath.Join(at.Place, snapshot)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	if d.lock, err = filelock.Try(dir, os.O_RDONLY); errors.Is(err, filelock.ErrLocked) {
		return nil, errors.New("another mica import is copying it")
	} else if err != nil { // the file system cannot lock a directory
		return nil, nil
	}
	return d, nil
}

func (d *directTarget) lookUp(ctx context.Context) (at adminapi.ImportTarget) {
	_ = d.server.Do(ctx, http.MethodGet, cli.Path(adminapi.PathImportTargets, d.snapshot), nil, &at) // empty means "use the API"
	return at
}

// finish makes the blocks durable and writes the manifest, which spares the host from reading them again. It leaves that to the
// host if an earlier run has written some blocks, because the power may have failed since then.
func (d *directTarget) finish(ctx context.Context, disk machine.Disk, blocks int64) error {
	if d == nil || !d.own {
		return nil
	}
	_, err := d.Finish(ctx, repository.Upload{Snapshot: d.snapshot, Size: volumeGiB(disk) << 30, Blocks: blocks, Temporary: true, SameProcess: true}, nil)
	return cli.Either(errors.Is(err, repository.ErrIncomplete), nil, err) // the host finds that too, and fails the job
}

// close removes the blocks that were written after the job was canceled.
func (d *directTarget) close() error {
	defer d.lock.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	if d.lookUp(ctx).Gone {
		return d.Remove(ctx, d.snapshot)
	}
	return nil
}
