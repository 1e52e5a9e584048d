package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/atomicfile"
	"github.com/micacloud/mica/internal/failpoint"
	"github.com/micacloud/mica/internal/pki"
	"github.com/micacloud/mica/internal/seal"
)

// A data directory that `mica backup restore` has written has a file that says how far it came. Until a server has
// started on the directory it holds nothing new, so the command may replace it.
const (
	restorePrepared = "prepared"
	restoreStarted  = "started"
)

func (c *config) restoreFile() string { return filepath.Join(c.DataDir, "restore") }

func (c *config) restoreStep() string {
	b, _ := os.ReadFile(c.restoreFile()) // most directories have none
	return strings.TrimSpace(string(b))
}

// noteRestoreStarted is called before a server opens the data directory.
func (c *config) noteRestoreStarted(log *slog.Logger) error {
	if exists(filepath.Join(c.DataDir, "lost-hosts.json")) {
		log.Error("an earlier release prepared this data directory for a restore that has not ended: run `mica backup restore` again with an empty data directory")
	}
	if c.restoreStep() != restorePrepared {
		return nil
	}
	if _, err := cluster.FindLog(c.DataDir, c.raftDir(), c.hadLog); err != nil || !exists(c.raftDir()) {
		return fmt.Errorf("%s: `mica backup restore` was interrupted: run it again", c.DataDir)
	}
	return atomicfile.Write(c.restoreFile(), []byte(restoreStarted+"\n"), 0o600)
}

func (c *config) checkRestoreTarget() error {
	if files, err := os.ReadDir(c.raftDir()); err == nil && len(files) > 0 && c.restoreStep() != restorePrepared {
		return fmt.Errorf("%s has a state already: restore into an empty data directory (--data-dir), or use `mica backup restore-instance` for a part of a running cloud", c.DataDir)
	}
	return nil
}

// asCluster reports whether the directory is for `mica server`. With --up it is for `mica up`, which others may join.
func (r *cloudRestore) asCluster() bool { return r.cfg.ClusterListen != "" && !r.up }

// operatorOf returns the operator's account and first region, from the settings that were saved with a state.
func operatorOf(info cluster.BackupInfo) (model.Owned, error) {
	var settings struct {
		Account string   `json:"account-id"`
		Regions []string `json:"region"`
	}
	if err := json.Unmarshal(info.Settings, &settings); err != nil || len(settings.Regions) == 0 {
		return model.Owned{}, errors.Join(errors.New("the saved settings name no region"), err)
	}
	region, _, _ := strings.Cut(settings.Regions[0], "=")
	return model.Owned{Account: settings.Account, Region: region}, nil
}

// shutOutOld revokes a member of the original cloud. The server of `mica up` always has the same id, so its row is
// deleted instead.
func shutOutOld(tx *store.Tx, id string) error {
	if err := cluster.ShutOut(tx, id); err != nil || id != aloneID {
		return err
	}
	return store.Memberships.Delete(tx, id)
}

// prepare writes the data directory and the key file.
func (r *cloudRestore) prepare(plan *backup.RestorePlan) error {
	cfg, info := r.cfg, r.infos[plan.State.Name]
	operator, err := operatorOf(info)
	if err == nil {
		err = plan.Apply(r.cmd.Context(), backup.RestoreOptions{Operator: operator, Trial: r.trial, Stopped: r.stopped, ShutOut: shutOutOld})
	}
	if err != nil {
		return err
	}
	var state bytes.Buffer
	if _, err := plan.DB().Snapshot().WriteTo(&state); err != nil {
		return err
	}
	if err := r.clearTarget(); err != nil {
		return err
	}
	failpoint.Hit("restore.cleared")
	if err := r.installSecrets(info.Secrets); err != nil {
		return err
	}
	if err := lackingKeys(r.cmd, cfg, plan.DB().Stale()); err != nil {
		return err
	}
	if r.asCluster() {
		return restore(cfg, info, &state)
	}
	if err := errors.Join(cluster.MarkAlone(cfg.DataDir), atomicfile.Write(cfg.settingsFile(), info.Settings, 0o600)); err != nil {
		return err
	}
	if err := consensus.Restore(consensus.Config{ID: aloneID, Dir: cfg.raftDir(), Logger: slog.New(slog.DiscardHandler)}, aloneID, &state); err != nil {
		return err
	}
	failpoint.Hit("restore.written")
	return new(cluster.LogMark).Begun(cfg.DataDir, cfg.raftDir(), aloneID)
}

// clearTarget marks the directory as being restored, and removes what an earlier attempt left.
func (r *cloudRestore) clearTarget() error {
	cfg := r.cfg
	if err := errors.Join(cfg.makeDirs(), cfg.checkRestoreTarget()); err != nil {
		return err
	}
	if err := cluster.WriteMark(cfg.DataDir, &cluster.LogMark{Awaits: cluster.FromBackup}); err != nil {
		return err
	}
	if err := atomicfile.Write(cfg.restoreFile(), []byte(restorePrepared+"\n"), 0o600); err != nil {
		return err
	}
	files, _ := os.ReadDir(cfg.raftDir()) // the folder itself may be a mount point
	for _, f := range files {
		if err := os.RemoveAll(filepath.Join(cfg.raftDir(), f.Name())); err != nil {
			return err
		}
	}
	for _, name := range []string{filepath.Join("pki", "member.pem"), "server-id"} {
		if err := os.RemoveAll(filepath.Join(cfg.DataDir, name)); err != nil {
			return err
		}
	}
	if !exists(cfg.agentDir()) {
		return nil
	}
	// A machine that lost only its log becomes a new host: the old one knows more than the restored state.
	return os.Rename(cfg.agentDir(), cfg.agentDir()+".before-restore-"+time.Now().UTC().Format("20060102T150405Z"))
}

// installSecrets adds the backup's keys to the key file, and installs its CA so that clients keep trusting the API.
// States of releases before schema 7 have neither.
func (r *cloudRestore) installSecrets(secrets *cluster.BackupSecrets) error {
	if secrets == nil {
		return nil
	}
	keys, err := seal.Load(r.cfg.keyFile())
	if err == nil {
		err = keys.Add(secrets.KeyFile)
	}
	if err != nil {
		return err
	}
	if _, err := pki.Install(r.cfg.pkiDir(), secrets.Authority, secrets.AuthorityKey); err != nil {
		return fmt.Errorf("%w; remove that folder, and run this again", err)
	}
	return nil
}
