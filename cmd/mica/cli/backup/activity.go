package backup

import (
	"context"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/backoff"
)

// showBackupActivity keeps the activity line up to date until stop is called. The request that makes the backup answers only at the end.
func showBackupActivity(cmd *cobra.Command) (stop func()) {
	cli.SetActivity("Backing up")
	if !cli.ShowsActivity() {
		return func() {}
	}

	ctx, cancel := context.WithCancel(cmd.Context())
	go func() {
		for {
			backoff.Sleep(ctx, 2*time.Second)
			if ctx.Err() != nil {
				return
			}

			s, _ := cli.Get[backup.Status](cmd, "/v1/backups") // the backup's own request reports errors
			if copied, all := copiedVolumes(&s); all > 0 {
				cli.SetActivity("Backing up: %d of %s copied%s", copied, cli.Counted(all, "volume"), cli.Either(copied == all, ", finishing", ""))
			}
		}
	}()
	return cancel
}

// copiedVolumes counts the snapshots of the newest backup, unless it has ended.
func copiedVolumes(s *backup.Status) (copied, all int) {
	var newest backup.View
	for _, b := range s.Backups {
		if b.Begun.After(newest.Begun) {
			newest = b
		}
	}
	if newest.State != string(model.BackupRunning) && newest.State != string(model.BackupRecording) {
		return 0, 0
	}

	for _, x := range s.Snapshots {
		if x.Backup != newest.ID {
			continue
		}
		all++
		if x.Message == backup.AwaitsBackup {
			copied++
		}
	}
	return copied, all
}
