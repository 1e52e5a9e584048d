package settings

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// RootKeyFile is where earlier releases kept the operator's access key. The key is now sealed in the state, like all other keys.
func (c *Common) RootKeyFile() string { return filepath.Join(c.DataDir, "root-key") }

// RootCredentials returns the operator's access key from the settings or from RootKeyFile. It returns empty strings if the
// key is only in the state.
func (c *Config) RootCredentials() (id, secret string, err error) {
	if c.RootKey != "" {
		secret, err := SecretText("root-secret-key", c.RootPass)
		return c.RootKey, secret, err
	}
	b, err := os.ReadFile(c.RootKeyFile())
	if errors.Is(err, fs.ErrNotExist) {
		return "", "", nil
	}
	if err != nil {
		return "", "", err
	}
	parts := strings.Fields(string(b))
	if len(parts) != 2 {
		return "", "", fmt.Errorf("%s: expected an access key ID and a secret key", c.RootKeyFile())
	}
	return parts[0], parts[1], nil
}
