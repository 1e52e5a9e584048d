package daemon

import (
	"context"
	"os/exec"
	"path/filepath"

	"github.com/micacloud/mica/controlplane/importrun"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/child"
)

// newImports lets the console run `mica import` on this server, until ctx ends.
func (s *serverProcess) newImports(ctx context.Context) *importrun.Service {
	// The child finds this server's socket, and gets the operator's key from it.
	here := []string{"--run-dir=" + s.cfg.RunDir, "--data-dir=" + s.cfg.DataDir}

	return importrun.New(ctx, importrun.Config{
		Dir:    filepath.Join(s.cfg.DataDir, "imports"),
		RunDir: s.cfg.RunDir,
		Log:    s.log,
		Command: func(args []string) *exec.Cmd {
			c := child.Self("mica", here)
			c.Args = append(c.Args, args...)
			return c
		},
		JobState: func(id string) model.JobState {
			if j := store.Jobs.Get(s.node.Stale(), id); j != nil {
				return j.State
			}
			return ""
		},
	})
}
