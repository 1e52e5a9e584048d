package daemon

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/atomicfile"
)

func (c *Config) settingsFile() string { return filepath.Join(c.DataDir, "settings.json") }

// PKIDir holds the CA and this server's certificates.
func (c *Config) PKIDir() string { return filepath.Join(c.DataDir, "pki") }

func (c *Config) raftDir() string { return filepath.Join(c.DataDir, "raft") }

func (c *Config) agentDir() string { return filepath.Join(c.DataDir, "agent") }

// AdminSocket is where the operator's commands reach the running server.
func (c *Config) AdminSocket() string { return filepath.Join(c.RunDir, "mica.sock") }

func (c *Config) agentSocket() string { return filepath.Join(c.RunDir, "agent.sock") }

// KeyPath returns the file with the keys that seal secrets: KeyFile, or its default.
func (c *Config) KeyPath() string { return cmp.Or(c.KeyFile, filepath.Clean(c.DataDir)+".key") }

func (c *Config) makeDirs() error {
	for dir, mode := range map[string]os.FileMode{c.DataDir: 0o711, c.RunDir: 0o755} {
		if err := os.MkdirAll(dir, mode); err != nil {
			return err
		}
	}
	return nil
}

// keptID returns an id that is made once and kept in a file.
func keptID(path, prefix string) (string, error) {
	b, err := os.ReadFile(path)
	if err == nil {
		return strings.TrimSpace(string(b)), nil
	}
	if !errors.Is(err, fs.ErrNotExist) {
		return "", err
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o711); err != nil {
		return "", err
	}
	id := ids.New(prefix)
	return id, atomicfile.Write(path, []byte(id+"\n"), 0o600)
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
