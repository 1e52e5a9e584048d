package settings

import (
	"cmp"
	"os"
	"path/filepath"
)

// StoredFile holds the settings that Mica itself has written.
func (c *Common) StoredFile() string { return filepath.Join(c.DataDir, "settings.json") }

// PKIDir holds the CA and this server's certificates.
func (c *Common) PKIDir() string { return filepath.Join(c.DataDir, "pki") }

// RaftDir holds a server's log and snapshots.
func (c *Common) RaftDir() string { return filepath.Join(c.DataDir, "raft") }

// AgentDir holds a host's identity and state.
func (c *Common) AgentDir() string { return filepath.Join(c.DataDir, "agent") }

// AdminSocket is where the operator's commands reach the running server.
func (c *Common) AdminSocket() string { return filepath.Join(c.RunDir, "mica.sock") }

// AgentSocket is where the agent of `mica up` reaches its server.
func (c *Common) AgentSocket() string { return filepath.Join(c.RunDir, "agent.sock") }

// KeyPath returns the file with the keys that seal secrets: KeyFile, or its default.
func (c *Config) KeyPath() string { return cmp.Or(c.KeyFile, filepath.Clean(c.DataDir)+".key") }

// HasCloud reports whether a server has already stored its state in the data directory.
func (c *Common) HasCloud() bool { return exists(c.RaftDir()) }

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
