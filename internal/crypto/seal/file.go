package seal

import (
	"bytes"
	"encoding/base64"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// The key file is text. Each line has a key's ID and the key, oldest first.
const heading = `# These keys protect this cluster's secrets and its encrypted volumes and snapshots. All servers have the same keys.
# Keep a copy apart from your backups of the data directory. Without this file, the secrets in those backups are lost.
# Anyone who has both can read the secrets.
`

// Load reads a key file. If the file does not exist, the keyring is empty, and Make creates the file.
func Load(path string) (*Keyring, error) {
	r := &Keyring{path: path}
	info, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) {
		return r, nil
	}
	if err == nil && info.Mode().Perm()&0o077 != 0 {
		err = fmt.Errorf("%s: the key file is accessible to users other than its owner (mode %o). Run: chmod 600 %s", path, info.Mode().Perm(), path)
	}
	if err != nil {
		return nil, err
	}
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	if r.keys, err = parse(text); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return r, nil
}

func parse(text []byte) (out []*key, err error) {
	for i, line := range strings.Split(string(text), "\n") {
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		name, secret, _ := strings.Cut(line, " ")
		b, err := base64.StdEncoding.DecodeString(strings.TrimSpace(secret))
		if err != nil { // the error's text contains part of the key
			return nil, fmt.Errorf("line %d: expected a key ID and a key", i+1)
		}
		k, err := newKey(b)
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", i+1, err)
		}
		if k.name() != name {
			return nil, fmt.Errorf("line %d is damaged: the key does not match its ID", i+1)
		}
		out = append(out, k)
	}
	return out, nil
}

func fileText(keys []*key) []byte {
	var b bytes.Buffer
	b.WriteString(heading)
	for _, k := range keys {
		fmt.Fprintf(&b, "%s %s\n", k.name(), base64.StdEncoding.EncodeToString(k.secret[:]))
	}
	return b.Bytes()
}

// File returns the path of the key file, or "" if there is none.
func (r *Keyring) File() string { return r.path }

// Make adds a new key, and returns its ID once it is on disk. The key encrypts from now on, unless Use names another
// key.
func (r *Keyring) Make() (string, error) {
	k := random()
	return k.name(), r.add(k)
}

// Text returns all keys as a key file has them, for another server of the cluster.
func (r *Keyring) Text() []byte {
	r.mu.RLock()
	defer r.mu.RUnlock()
	return fileText(r.keys)
}

// Add adds the keys of a key file that are not here yet.
func (r *Keyring) Add(text []byte) error {
	keys, err := parse(text)
	if err != nil {
		return err
	}
	return r.add(keys...)
}

func (r *Keyring) add(more ...*key) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	next := r.keys[:len(r.keys):len(r.keys)]
	for _, k := range more {
		if _, err := r.findLocked(k.name()); err != nil {
			next = append(next, k)
		}
	}
	if len(next) == len(r.keys) {
		return nil
	}
	if r.path != "" {
		if err := os.MkdirAll(filepath.Dir(r.path), 0o755); err != nil {
			return err
		}
		if err := atomicfile.Write(r.path, fileText(next), 0o600); err != nil {
			return err
		}
	}
	r.keys = next
	return nil
}
