package kernel

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// Cloud identifies the Mica installation that owns the host's networks whose names begin with a certain prefix. Two
// installations cannot share a prefix, because each removes every object with that prefix that it did not ask for.
type Cloud struct {
	HostID  string `json:"host_id"`  // this host's ID in the installation
	DataDir string `json:"data_dir"` // the directory in which the installation keeps its data on this host
}

// ownerFile returns the path of the file that records which Cloud owns the prefix. Like the networks, the file lasts
// until the machine reboots.
func (k *Kernel) ownerFile() string {
	return filepath.Join(k.cfg.StateDir, "cloud-"+k.cfg.Prefix+".json")
}

// Claim records the owner of the prefix's networks. The caller must hold the HostLock.
func (k *Kernel) Claim(owner Cloud) error {
	text, err := json.Marshal(owner)
	if err != nil {
		return err
	}
	return k.writeStateFile(k.ownerFile(), text)
}

// Release deletes the file that Claim wrote. Call it after Cleanup has removed the networks.
func (k *Kernel) Release() error {
	err := os.Remove(k.ownerFile())
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// Networks returns the names of the network namespaces that have the prefix, and the installation that owns them. The
// owner is zero if Claim was not called, as with releases older than database schema 23. Unlike New, Networks loads no
// kernel module.
func Networks(prefix string) (namespaces []string, owner Cloud, err error) {
	k := &Kernel{cfg: Config{Prefix: prefix, StateDir: defaultStateDir}}
	namespaces, err = k.ownNamespaces()
	if err != nil {
		return nil, Cloud{}, err
	}

	text, err := os.ReadFile(k.ownerFile())
	if errors.Is(err, fs.ErrNotExist) {
		return namespaces, Cloud{}, nil
	}
	if err == nil {
		err = json.Unmarshal(text, &owner)
	}
	if err != nil {
		return nil, Cloud{}, fmt.Errorf("read the owner of the networks from %s: %w", k.ownerFile(), err)
	}
	return namespaces, owner, nil
}
