package daemon

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/compute/control"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// ensureRoot makes the operator's account, with the configured key or a new one.
func ensureRoot(tx *store.Tx, account, key, secret string) error {
	if key == "" {
		for k := range store.AccessKeysByAccount.All(tx, account) {
			if k.User == "root" { // a revoked key counts too, because the operator may not want a root key
				return nil
			}
		}
		key, secret = auth.NewKey()
	}
	return control.EnsureRootAccount(tx, account, key, secret)
}

// rootSettings are the settings that have the operator's key.
var rootSettings = []string{"root-access-key", "root-secret-key"}

// settings returns the settings for a joining server or host. They include the operator's key only for older releases,
// which do not read it from the state.
func (s *serverProcess) settings(role pki.Role) (json.RawMessage, error) {
	b, err := s.cfg.Shared(role)
	if err != nil || role != pki.RoleServer || s.node == nil || !s.node.Stale().Knows(schema.KeyStates) {
		return b, err
	}
	out, _, err := without(b, rootSettings...)
	return out, err
}

// without removes the named settings, and reports whether any of them was present.
func without(text []byte, names ...string) (json.RawMessage, bool, error) {
	var all map[string]json.RawMessage
	if err := json.Unmarshal(text, &all); err != nil {
		return nil, false, err
	}
	before := len(all)
	for _, name := range names {
		delete(all, name)
	}
	out, err := json.Marshal(all)
	return out, len(all) < before, err
}

// dropRootKey removes the operator's key from the data directory, once no earlier program needs it there.
func (s *serverProcess) dropRootKey(ctx context.Context, id string) error {
	for {
		changed, v := s.node.Changed(), s.node.Stale()
		if v.Knows(schema.KeyStates) && s.caughtUp.Load() && (id == "" || store.AccessKeys.Get(v, id) != nil) {
			break
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return nil
		}
	}
	if err := os.Remove(s.cfg.RootKeyFile()); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	s.stored.Lock()
	defer s.stored.Unlock()
	b, err := os.ReadFile(s.cfg.StoredFile())
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	kept, had, err := without(b, rootSettings...)
	if err != nil || !had {
		return err
	}
	return atomicfile.Write(s.cfg.StoredFile(), kept, 0o600)
}
