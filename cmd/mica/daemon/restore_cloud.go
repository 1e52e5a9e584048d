package daemon

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/crypto/seal"
)

// `mica backup restore` records its progress in a file in the data directory. Until a server has started on the
// directory, it holds no new data, so the command may replace it.
const (
	restorePrepared = "prepared"
	restoreStarted  = "started"
)

func restoreFile(c *settings.Config) string { return filepath.Join(c.DataDir, "restore") }

func restoreStep(c *settings.Config) string {
	b, _ := os.ReadFile(restoreFile(c)) // most directories have none
	return strings.TrimSpace(string(b))
}

// noteRestoreStarted is called before a server opens the data directory.
func noteRestoreStarted(c *settings.Config, log *slog.Logger) error {
	if exists(filepath.Join(c.DataDir, "lost-hosts.json")) {
		log.Error("an earlier release left an unfinished restore in this data directory; " +
			"run `mica backup restore` again with another --data-dir")
	}
	if restoreStep(c) != restorePrepared {
		return nil
	}
	if _, err := cluster.FindLog(c.DataDir, c.RaftDir(), func() bool { return hadLog(c) }); err != nil || !exists(c.RaftDir()) {
		return fmt.Errorf("%s: `mica backup restore` was interrupted: run it again", c.DataDir)
	}
	return atomicfile.Write(restoreFile(c), []byte(restoreStarted+"\n"), 0o600)
}

// RestoreStarted reports whether a server has run on the data directory since PrepareRestore wrote it.
func RestoreStarted(c *settings.Config) bool { return restoreStep(c) == restoreStarted }

// CheckRestoreTarget returns an error if a restore would overwrite a server's state.
func CheckRestoreTarget(c *settings.Config) error {
	if files, err := os.ReadDir(c.RaftDir()); err == nil && len(files) > 0 && restoreStep(c) != restorePrepared {
		return fmt.Errorf("%s already contains state; restore into another data directory (--data-dir), or use `mica backup restore-instance` to "+
			"restore an instance in a running cloud", c.DataDir)
	}
	return nil
}

// operatorOf returns the operator's account and first region, from the settings that were saved with a state.
func operatorOf(info cluster.BackupInfo) (model.Owned, error) {
	var saved struct {
		Account string   `json:"account-id"`
		Regions []string `json:"region"`
	}
	if err := json.Unmarshal(info.Settings, &saved); err != nil || len(saved.Regions) == 0 {
		return model.Owned{}, errors.Join(errors.New("the saved settings contain no region"), err)
	}
	region, _, _ := strings.Cut(saved.Regions[0], "=")
	return model.Owned{Account: saved.Account, Region: region}, nil
}

// shutOutOld revokes a member of the original cloud. The server of `mica up` always has the same id, so its row is
// deleted instead.
func shutOutOld(tx *store.Tx, id string) error {
	if err := cluster.ShutOut(tx, id); err != nil || id != aloneID {
		return err
	}
	return store.Memberships.Delete(tx, id)
}

// RestoreOptions are the operator's choices for PrepareRestore.
type RestoreOptions struct {
	// Trial makes a cloud that never writes to the repository, and Stopped leaves all instances stopped.
	Trial, Stopped bool
	// Cluster prepares the directory for `mica server` instead of `mica up`.
	Cluster bool
}

// PrepareRestore writes the data directory and the key file from a backup. The info is that of the plan's state.
func PrepareRestore(ctx context.Context, cfg *settings.Config, plan *backup.RestorePlan, info cluster.BackupInfo, opt RestoreOptions) error {
	operator, err := operatorOf(info)
	if err == nil {
		err = plan.Apply(ctx, backup.RestoreOptions{Operator: operator, Trial: opt.Trial, Stopped: opt.Stopped, ShutOut: shutOutOld})
	}
	if err == nil && opt.Trial { // the original cloud keeps its address, even while it is down
		err = plan.DB().Update(ctx, store.Meta{Action: "RestoreBackup", Actor: "operator"}, cluster.ForgetAPIAddress)
	}
	if err != nil {
		return err
	}
	var state bytes.Buffer
	if _, err := plan.DB().Snapshot().WriteTo(&state); err != nil {
		return err
	}
	if err := clearTarget(cfg, plan.KeepHosts); err != nil {
		return err
	}
	failpoint.Hit("restore.cleared")
	if err := installSecrets(cfg, info.Secrets); err != nil {
		return err
	}
	if opt.Cluster {
		return RestoreServer(cfg, info, &state)
	}
	if err := errors.Join(cluster.MarkAlone(cfg.DataDir), restoreSettings(cfg, info)); err != nil {
		return err
	}
	if err := consensus.Restore(consensus.Config{ID: aloneID, Dir: cfg.RaftDir(), Logger: slog.New(slog.DiscardHandler)}, aloneID, &state); err != nil {
		return err
	}
	failpoint.Hit("restore.written")
	return new(cluster.LogMark).Begun(cfg.DataDir, cfg.RaftDir(), aloneID)
}

// clearTarget marks the directory as being restored, and removes what an earlier attempt left.
func clearTarget(cfg *settings.Config, keepHost bool) error {
	if err := errors.Join(makeDirs(cfg), CheckRestoreTarget(cfg)); err != nil {
		return err
	}
	if err := cluster.WriteMark(cfg.DataDir, &cluster.LogMark{Awaits: cluster.FromBackup}); err != nil {
		return err
	}
	if err := atomicfile.Write(restoreFile(cfg), []byte(restorePrepared+"\n"), 0o600); err != nil {
		return err
	}
	files, _ := os.ReadDir(cfg.RaftDir()) // the folder itself may be a mount point
	for _, f := range files {
		if err := os.RemoveAll(filepath.Join(cfg.RaftDir(), f.Name())); err != nil {
			return err
		}
	}
	for _, name := range []string{filepath.Join("pki", "member.pem"), "server-id"} {
		if err := os.RemoveAll(filepath.Join(cfg.DataDir, name)); err != nil {
			return err
		}
	}
	if keepHost || !exists(cfg.AgentDir()) {
		return nil
	}
	// A machine that lost only its log becomes a new host: the old one knows more than the restored state.
	return os.Rename(cfg.AgentDir(), cfg.AgentDir()+".before-restore-"+time.Now().UTC().Format("20060102T150405Z"))
}

// installSecrets adds the backup's keys to the key file, and installs its CA so that clients keep trusting the API.
// States of releases before schema 7 have neither.
func installSecrets(cfg *settings.Config, secrets *cluster.BackupSecrets) error {
	if secrets == nil {
		return nil
	}
	keys, err := seal.Load(cfg.KeyPath())
	if err == nil {
		err = keys.Add(secrets.KeyFile)
	}
	if err != nil {
		return err
	}
	if _, err := pki.Install(cfg.PKIDir(), secrets.Authority, secrets.AuthorityKey); err != nil {
		return fmt.Errorf("%w; rename that directory and run the command again", err)
	}
	return nil
}
