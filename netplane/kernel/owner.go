package kernel

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// Cloud identifies the Mica installation that owns all networks with a name prefix. Two installations cannot share a
// prefix, because applying a plan removes every object of that prefix that the plan does not contain.
type Cloud struct {
	HostID  string `json:"host_id"`
	DataDir string `json:"data_dir"`
}

// cloudFile returns the path of the file that records the owner. Like the networks, the file lasts until the machine
// reboots.
func (k *Kernel) cloudFile() string {
	return filepath.Join(k.cfg.StateDir, "cloud-"+k.cfg.Prefix+".json")
}

// Claim records the owner of the prefix's networks. The caller must hold the HostLock.
func (k *Kernel) Claim(owner Cloud) error {
	text, err := json.Marshal(owner)
	if err != nil {
		return err
	}
	return k.writeState(k.cloudFile(), text)
}

// Release removes the record of the owner, after Cleanup has removed the networks.
func (k *Kernel) Release() error {
	err := os.Remove(k.cloudFile())
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// Networks returns the names of the prefix's namespaces, and their owner. The owner is zero if no cloud has claimed
// them, as with releases before schema 23. Unlike New, Networks loads no kernel module.
func Networks(prefix string) (namespaces []string, owner Cloud, err error) {
	k := &Kernel{cfg: Config{Prefix: prefix, StateDir: defaultStateDir}}
	namespaces, err = k.ownNamespaces()
	if err != nil {
		return nil, Cloud{}, err
	}

	text, err := os.ReadFile(k.cloudFile())
	if errors.Is(err, fs.ErrNotExist) {
		return namespaces, Cloud{}, nil
	}
	if err == nil {
		err = json.Unmarshal(text, &owner)
	}
	if err != nil {
		return nil, Cloud{}, fmt.Errorf("read the owner of the networks from %s: %w", k.cloudFile(), err)
	}
	return namespaces, owner, nil
}
