package daemon

import (
	"context"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/hostagent/storage/blockserver"
	"github.com/micacloud/mica/internal/child"
	"github.com/micacloud/mica/internal/child/systemd"
)

// RunBlockServer runs `mica blocks` until ctx ends or no volume needs it any more.
func RunBlockServer(ctx context.Context, runDir string) error {
	log, err := newLogger(&settings.Common{LogLevel: "info", LogFormat: "text"})
	if err != nil {
		return err
	}
	return (&blockserver.Server{Folder: blocksFolder(runDir), Log: log}).Run(ctx)
}

// blocksFolder is the directory that the agent and the block server share.
func blocksFolder(runDir string) string { return filepath.Join(runDir, "blocks") }

// blockServer returns the agent's client of the block server, which keeps running when the agent exits.
func blockServer(runDir string) *blockserver.Client {
	return &blockserver.Client{Folder: blocksFolder(runDir), Start: func(string) error {
		c, err := blocksProcess(context.Background(), systemd.Host{}, runDir)
		if err == nil {
			_, err = blocksDaemon(runDir).Start(c)
		}
		return err
	}}
}

// blocksDaemon describes the block server. Nobody stops it: it exits when it is idle.
func blocksDaemon(runDir string) child.Daemon {
	return child.Daemon{
		Description: "block server for volumes that are loading from snapshots", Dir: blocksFolder(runDir), Log: "log", Service: true,
	}
}

// blocksProcess returns the command that starts the block server. Under systemd the server is a separate unit.
func blocksProcess(ctx context.Context, host systemd.Host, runDir string) (*exec.Cmd, error) {
	args := []string{"blocks", "--run-dir", runDir}
	if _, err := exec.LookPath("systemd-run"); err != nil || !host.RunsMica() {
		c := child.Self("mica", args, "AWS_")
		c.Dir = "/"
		return c, nil
	}

	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	return blocksDaemon(runDir).Command(ctx, host, append([]string{self}, args...)...)
}

// orderRunningUnits makes the units that an older release started stop after the guests. A failure is only logged, because
// guests need the agent more than they need the ordering.
func orderRunningUnits(ctx context.Context, log *slog.Logger) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	if units, err := (systemd.Host{}).OrderRunning(ctx); err != nil {
		log.Warn("cannot order running units after the guests; wait for volumes to finish loading before a reboot", "err", err)
	} else if len(units) > 0 {
		log.Info("units of an older release now stop after the guests", "units", units)
	}
}
