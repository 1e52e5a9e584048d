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

// A backup is a line that says what it is, a line of JSON about it, the state as a
// snapshot has it, and the SHA-256 of all before.
const backupMark = "mica backup 1\n"

// BackupInfo says what a backup is of.
type BackupInfo struct {
	Server    string // that wrote it
	Authority string // digest of the cluster's
	Program   string
	Schema    int
	Epoch     int64
	Rev       int64
	At        time.Time
	Settings  json.RawMessage // of servers
	// Secrets are only in the states of `mica backup`, which are sealed as a whole.
	Secrets *BackupSecrets `json:",omitempty"`
}

// BackupSecrets are the files that a restored server needs besides the state.
type BackupSecrets struct {
	KeyFile                 []byte
	Authority, AuthorityKey []byte // the CA's certificate and key, as PEM
}

// ErrDamaged says that a file is no backup, or not all of one.
var ErrDamaged = errors.New("not a complete backup")

type summed struct {
	io.Writer
	hash.Hash
}

func (s summed) Write(p []byte) (int, error) {
	_, _ = s.Hash.Write(p) // a hash takes all
	return s.Writer.Write(p)
}

// backup streams the state, as new as all that was answered before.
func (c *Cluster) backup(w http.ResponseWriter, r *http.Request) {
	n := c.node.Load()
	v, err := n.Read(r.Context())
	if err != nil {
		refuse(w, err)
		return
	}
	info := BackupInfo{Server: c.ID(), Authority: c.cfg.CA.Digest(), Program: c.cfg.Version, Schema: v.Schema(), At: time.Now().UTC(), Epoch: v.Version().Epoch, Rev: v.Version().Rev}
	if info.Settings, err = c.cfg.Settings(pki.RoleServer); err != nil {
		refuse(w, err)
		return
	}
	w.Header().Set("Content-Type", "application/octet-stream")
	if err := WriteBackup(w, info, n); err != nil {
		c.cfg.Log.Warn("failed to send a whole backup; the client will reject it as damaged", "err", err)
	}
}

// WriteBackup writes the state of a server, with what is said of it.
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

// ReadBackup checks a whole file, then calls use with what it says of itself and the
// state.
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

// aloneFile marks a server that was made the only one of its cluster: by a restore, or
// by a recovery.
const aloneFile = "alone"

// MarkAlone has the server of a data directory shut all other servers out when it leads.
func MarkAlone(dataDir string) error {
	if err := WriteRoster(dataDir, nil); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dataDir, aloneFile), []byte("the other servers are shut out when this one leads\n"), 0o600)
}

// shutOutOthers does what MarkAlone asked for. Hosts may have got new keys since the state was
// written: the next that each shows is taken.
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
		if err := forgetAuthorities(tx); err != nil { // this server has another one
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
		if info = i; len(ring.Names()) > 0 {
			r.SealWith(ring)
		}
		return r.Restore(state)
	})
	return info, r, err
}
