package cephnode

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/micacloud/mica/internal/ceph"
)

// user is a Ceph user whose key is in the layout.
type user struct{ name, caps string }

var monitorUser = user{ceph.MonitorEntity, "caps mon = allow *"}

// usersOf returns the users whose keyrings every member has.
func usersOf(g ceph.Generation) []user {
	return []user{
		{ceph.AdminEntity, "caps mon = allow *\ncaps osd = allow *\ncaps mds = allow *\ncaps mgr = allow *"},
		{"client." + g.VolumeUser(), "caps mon = profile rbd\ncaps osd = \"profile rbd pool=" + ceph.Pool + `"`},
		{"client." + g.FileUser(), "caps mon = allow r\ncaps mds = allow rw\ncaps osd = \"allow rw pool=mica-fs-data\""},
		{ceph.BootstrapEntity, "caps mon = allow profile bootstrap-osd"},
	}
}

// keyring returns a keyring with some users' keys from a layout.
func keyring(l ceph.Layout, users ...user) (text string) {
	for _, u := range users {
		text += fmt.Sprintf("[%s]\nkey = %s\n%s\n", u.name, l.Key(u.name), u.caps)
	}

	return text
}

// keyringPath returns where Ceph's programs look for a user's keyring.
func keyringPath(entity string) string {
	if entity == ceph.BootstrapEntity {
		return dataDir + "/bootstrap-osd/ceph.keyring"
	}

	return "/etc/ceph/ceph." + entity + ".keyring"
}

// VolumeUser returns the Ceph user with which this host opens volumes from now on.
func (n *Node) VolumeUser() string { return n.state.Load().KeyGeneration.VolumeUser() }

// installKeys writes the keyrings of a layout. It replaces a keyring only once for each generation: if the file differs after
// that, the operator has rotated that key with Ceph's own commands, and the layout's key would lock this host out.
func (n *Node) installKeys(l ceph.Layout) error {
	generation := l.Keys.Generation
	isNew := generation != n.state.Load().KeyGeneration

	for _, u := range usersOf(generation) {
		path := keyringPath(u.name)
		if exists(path) && !isNew {
			continue
		}

		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			return err
		}
		if err := write(path, keyring(l, u), 0o600); err != nil {
			return err
		}
	}

	if isNew {
		clients := volumeClients()
		if err := n.edit(func(s *state) { s.KeyGeneration, s.OldClients = generation, clients }); err != nil {
			return err
		}
	}

	if l.Rotating {
		return nil
	}

	return removeKeyringsBefore(generation)
}

// removeKeyringsBefore removes the keyrings of the users that belong only to earlier generations.
func removeKeyringsBefore(generation ceph.Generation) (err error) {
	for earlier := range generation {
		for _, entity := range earlier.OwnEntities() {
			err = errors.Join(err, os.RemoveAll(keyringPath(entity)))
		}
	}

	return err
}

// keyTypes returns the key types that the installed packages know.
func keyTypes(ctx context.Context) []ceph.KeyType {
	if _, err := generateKey(ctx, ceph.AES256K); err != nil {
		return []ceph.KeyType{ceph.AES}
	}

	return []ceph.KeyType{ceph.AES, ceph.AES256K}
}

// generateKey has Ceph generate a key, because the encoding of keys is Ceph's own affair.
func generateKey(ctx context.Context, t ceph.KeyType) (string, error) {
	key, err := run(ctx, "", "ceph-authtool", "--gen-print-key", "--key-type", string(t))
	if err == nil || t != ceph.AES {
		return key, err
	}

	// Only a version that has no other type may choose for itself. Such a version also lacks the option.
	if _, newer := generateKey(ctx, ceph.AES256K); newer == nil {
		return "", err
	}

	return run(ctx, "", "ceph-authtool", "--gen-print-key")
}

// makeKeys answers ceph.MakeKeys.
func makeKeys(ctx context.Context, keys ceph.Keys) (_ ceph.Keys, err error) {
	keys.Secrets = map[string]string{}

	for _, u := range append(usersOf(keys.Generation), monitorUser) {
		if keys.Secrets[u.name], err = generateKey(ctx, keys.Type); err != nil {
			return ceph.Keys{}, err
		}
	}

	return keys, nil
}
