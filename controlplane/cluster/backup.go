package cluster

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"hash"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/crypto/seal"
)

// A backup consists of the line backupMark, a line with the BackupInfo as JSON, a snapshot of the state, and the
// SHA-256 of all preceding bytes.
const backupMark = "mica backup 1\n"

// BackupInfo describes a backup.
type BackupInfo struct {
	Server    string // the server that wrote the backup
	Authority string // digest of the cluster's CA
	Program   string
	Schema    int
	Epoch     int64
	Rev       int64
	At        time.Time
	Settings  json.RawMessage // the servers' settings
	// Secrets are only in the states of `mica backup`, which are sealed as a whole.
	Secrets *BackupSecrets `json:",omitempty"`
}

// BackupSecrets are the files that a restored server needs besides the state.
type BackupSecrets struct {
	KeyFile                 []byte
	Authority, AuthorityKey []byte // the CA's certificate and key, as PEM
}

// ErrDamaged means that a file is not a backup, or is incomplete.
var ErrDamaged = errors.New("not a complete backup")

type summed struct {
	io.Writer
	hash.Hash
}

func (s summed) Write(p []byte) (int, error) {
	_, _ = s.Hash.Write(p) // writing to a hash never fails
	return s.Writer.Write(p)
}

// backup streams the state, including every update that was acknowledged before the request.
func (c *Cluster) backup(w http.ResponseWriter, r *http.Request) {
	n := c.node.Load()
	v, err := n.Read(r.Context())
	if err != nil {
		refuse(w, err)
		return
	}
	info := BackupInfo{Server: c.ID(), Authority: c.cfg.CA.Digest(), Program: c.cfg.Version, Schema: v.Schema(), At: v.Now(), Epoch: v.Version().Epoch, Rev: v.Version().Rev}
	if info.Settings, err = c.cfg.Settings(pki.RoleServer); err != nil {
		refuse(w, err)
		return
	}
	w.Header().Set("Content-Type", "application/octet-stream")
	if err := WriteBackup(w, info, n); err != nil {
		c.cfg.Log.Warn("failed to send a whole backup; the client will reject it as damaged", "err", err)
	}
}

// WriteBackup writes a backup that contains info and the node's state.
func WriteBackup(w io.Writer, info BackupInfo, n *consensus.Node) error {
	about, err := json.Marshal(info)
	if err != nil {
		return err
	}
	out := summed{w, sha256.New()}
	if _, err := io.WriteString(out, backupMark); err != nil {
		return err
	}
	if _, err := out.Write(append(about, '\n')); err != nil {
		return err
	}
	if _, err := n.WriteState(out); err != nil {
		return err
	}
	_, err = w.Write(out.Sum(nil))
	return err
}

// ReadBackup verifies the checksum of a backup file, and then calls use with the backup's description and state.
func ReadBackup(path string, use func(BackupInfo, io.Reader) error) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	stat, err := f.Stat()
	if err != nil {
		return err
	}
	return OpenBackup(path, f, stat.Size(), use)
}

// OpenBackup is ReadBackup for a backup of a given length that is not in a file. Path names it in errors.
func OpenBackup(path string, f io.ReaderAt, length int64, use func(BackupInfo, io.Reader) error) error {
	size := length - sha256.Size
	if size < int64(len(backupMark)) {
		return fmt.Errorf("%s: %w", path, ErrDamaged)
	}
	sum := sha256.New()
	if _, err := io.Copy(sum, io.NewSectionReader(f, 0, size)); err != nil {
		return err
	}
	want := make([]byte, sha256.Size)
	if _, err := f.ReadAt(want, size); err != nil {
		return err
	}
	if string(sum.Sum(nil)) != string(want) {
		return fmt.Errorf("%s: %w: checksum mismatch", path, ErrDamaged)
	}
	in := bufio.NewReader(io.NewSectionReader(f, 0, size))
	if line, err := in.ReadString('\n'); err != nil || line != backupMark {
		return fmt.Errorf("%s: %w", path, ErrDamaged)
	}
	about, err := in.ReadBytes('\n')
	if err != nil {
		return fmt.Errorf("%s: %w", path, ErrDamaged)
	}
	var info BackupInfo
	if err := json.Unmarshal(about, &info); err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	if info.Schema > store.Schema {
		return fmt.Errorf("%s has schema %d, but this version supports only up to %d: %w", path, info.Schema, store.Schema, store.ErrNewerSchema)
	}
	return use(info, in)
}

// aloneFile marks a server that a restore or a recovery made the only server of its cluster.
const aloneFile = "alone"

// MarkAlone marks a data directory so that its server removes all other servers when it becomes the leader.
func MarkAlone(dataDir string) error {
	if err := WriteRoster(dataDir, nil); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dataDir, aloneFile), []byte("the other servers are shut out when this one leads\n"), 0o600)
}

// shutOutOthers removes all other servers, as MarkAlone requested. Hosts may have renewed their keys since the state
// was saved, so it also clears their keys. The next key that each host presents is accepted.
func (c *Cluster) shutOutOthers(tx *store.Tx) error {
	var others []*model.Membership
	for m := range store.Memberships.List(tx) {
		if m.Role == string(pki.RoleServer) && m.ID != c.ID() {
			others = append(others, m)
		} else if m.Role == string(pki.RoleHost) && len(m.Keys) > 0 {
			row := *m
			row.Keys = nil
			if err := store.Memberships.Put(tx, &row); err != nil {
				return err
			}
		}
	}
	for _, m := range others {
		if err := ShutOut(tx, m.ID); err != nil {
			return err
		}
	}
	if a := succession(tx); a != nil && a.ID != c.cfg.CA.Digest() && a.ID != c.cfg.CA.Next() {
		if err := forgetAuthorities(tx); err != nil { // this server has a different CA
			return err
		}
	}
	for s := range store.Servers.List(tx) {
		if s.ID != c.ID() {
			if err := store.Servers.Delete(tx, s.ID); err != nil {
				return err
			}
		}
	}
	return nil
}

// ReadState reads what WriteBackup wrote. Keys returns the keyring that opens the state's secrets.
func ReadState(saved []byte, keys func(BackupInfo) (*seal.Keyring, error)) (info BackupInfo, r *store.Replica, err error) {
	r = store.NewReplica()
	err = OpenBackup("the state", bytes.NewReader(saved), int64(len(saved)), func(i BackupInfo, state io.Reader) error {
		ring, err := keys(i)
		if err != nil {
			return err
		}
		info = i
		if len(ring.Names()) > 0 {
			r.SealWith(ring)
		}
		return r.Restore(state)
	})
	return info, r, err
}
