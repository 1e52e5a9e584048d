package daemon

import (
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/crypto/seal"
)

// RestoreServer makes the first server of a new cluster from a saved state, in a data directory that has no state.
func RestoreServer(cfg *settings.Config, info cluster.BackupInfo, state io.Reader) error {
	if err := makeDirs(cfg); err != nil {
		return err
	}
	address, err := advertise(cfg.ClusterListen, cfg.ClusterAdvertise)
	if err != nil {
		return err
	}
	if files, err := os.ReadDir(cfg.RaftDir()); err == nil && len(files) > 0 { // an empty directory can be a mount point
		return fmt.Errorf("%s already contains state", cfg.DataDir)
	}
	if err := cluster.WriteMark(cfg.DataDir, &cluster.LogMark{Awaits: cluster.FromBackup}); err != nil {
		return err
	}
	ca, err := pki.Open(cfg.PKIDir())
	if err != nil {
		return err
	}
	cfg.ServerOnly = true
	member, err := ownMember(cfg, ca)
	if err == nil && member == nil {
		member, err = firstMember(cfg, ca, "")
	}
	if err != nil {
		return err
	}
	if err := errors.Join(cluster.MarkAlone(cfg.DataDir), restoreSettings(cfg, info)); err != nil {
		return err
	}
	if state, err = backup.WithOperationsStopped(state); err != nil {
		return err
	}
	err = consensus.Restore(consensus.Config{ID: member.Identity().ID, Dir: cfg.RaftDir(), Logger: slog.New(slog.DiscardHandler)}, address, state)
	if err != nil {
		return err
	}
	// Write the log mark last, because it makes this a server's data directory.
	return new(cluster.LogMark).Begun(cfg.DataDir, cfg.RaftDir(), member.Identity().ID)
}

// restoreSettings stores the saved settings and the cluster port, because the service starts without the flags of the restore.
func restoreSettings(c *settings.Config, info cluster.BackupInfo) error {
	err := atomicfile.Write(c.StoredFile(), info.Settings, 0o600)
	for name, value := range map[string]string{"cluster-listen": c.ClusterListen, "cluster-advertise": c.ClusterAdvertise} {
		if err == nil && value != "" {
			err = c.Store(name, value)
		}
	}
	return err
}

// ownMember returns the certificate of the data directory's own server, whose key the hosts know. It removes a
// certificate that was copied from another server's directory.
func ownMember(cfg *settings.Config, ca *pki.Authority) (*pki.Member, error) {
	id, err := os.ReadFile(filepath.Join(cfg.DataDir, "server-id"))
	if err == nil {
		member, err := pki.OpenMember(cfg.PKIDir())
		if err == nil && member != nil && member.Identity().ID == strings.TrimSpace(string(id)) && member.Digest() == ca.Digest() {
			return member, nil
		}
	}
	for _, name := range []string{"member.pem", "next-member.pem"} {
		if err := os.Remove(filepath.Join(cfg.PKIDir(), name)); err != nil && !errors.Is(err, os.ErrNotExist) {
			return nil, err
		}
	}
	return nil, nil
}

// ErrRunning says that a command needs the data directory of a server that is running.
var ErrRunning = errors.New("the server is running; stop it first")

// Recover makes a stopped server the only member of its cluster, and returns its id.
func Recover(cfg *settings.Config) (string, error) {
	if cfg.Witness {
		return "", errWitnessRecovery
	}
	if !exists(cfg.RaftDir()) {
		return "", fmt.Errorf("%s has no state to recover; run the command on a surviving server", cfg.DataDir)
	}

	// A running server must not get the mark below, with which it would remove the other servers when it next leads.
	if err := consensus.CheckUnused(cfg.RaftDir()); errors.Is(err, consensus.ErrInUse) {
		return "", ErrRunning
	} else if err != nil {
		return "", err
	}

	address, err := advertise(cfg.ClusterListen, cfg.ClusterAdvertise)
	if err != nil {
		return "", err
	}
	id := aloneID
	if member, err := pki.OpenMember(cfg.PKIDir()); err != nil {
		return "", err
	} else if member != nil {
		id = member.Identity().ID
	}
	if ca, err := pki.OpenExisting(cfg.PKIDir()); err != nil {
		return "", err
	} else if ca == nil { // the server will create a new CA, and issue itself a new certificate
		if err := os.RemoveAll(filepath.Join(cfg.PKIDir(), "member.pem")); err != nil {
			return "", err
		}
	}
	if err := cluster.MarkAlone(cfg.DataDir); err != nil {
		return "", err
	}
	err = consensus.Recover(consensus.Config{ID: id, Dir: cfg.RaftDir(), Logger: slog.New(slog.DiscardHandler)}, address)
	if err == nil {
		err = new(cluster.LogMark).Begun(cfg.DataDir, cfg.RaftDir(), id)
	}
	return id, err
}

// ReadStopped returns the state and the keys of this machine's server, which must not be running.
func ReadStopped(cfg *settings.Config) (store.View, *seal.Keyring, error) {
	keys, err := seal.Load(cfg.KeyPath())
	if err != nil {
		return store.View{}, nil, err
	}
	v, err := consensus.ReadState(cfg.RaftDir(), keys)
	if errors.Is(err, consensus.ErrInUse) {
		err = ErrRunning
	}
	return v, keys, err
}
