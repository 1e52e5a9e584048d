package daemon

import (
	"context"
	"os"
	"path/filepath"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/hostagent/guest/guardian"
)

// guardianFolder is the directory that the agent and the guardian share.
func guardianFolder(runDir string) guardian.Folder {
	return guardian.Folder(filepath.Join(runDir, "guardian"))
}

// RunGuardian runs `mica guardian` until ctx ends.
func RunGuardian(ctx context.Context, runDir, logFormat string) error {
	log, err := newLogger(&settings.Common{LogLevel: "info", LogFormat: logFormat})
	if err != nil {
		return err
	}
	// The agent may start later, and QEMU must be able to reach its sockets in this directory.
	if err := os.MkdirAll(runDir, 0o755); err != nil {
		return err
	}
	return (&guardian.Guardian{Folder: guardianFolder(runDir), Log: log}).Run(ctx)
}
