package libvirt

import (
	"encoding/json"
	"errors"
	"io/fs"
)

// TPMState implements hypervisor.TPMReader. It returns the state of the instance's emulated TPM on this host, or the
// saved state in file if there is none. The result has the epoch (boot number) 0, because a guest never overwrites the
// state of a later epoch than its own.
func (d *Driver) TPMState(instance, file string) ([]byte, error) {
	var files map[string][]byte
	if instance != "" {
		var err error
		if files, err = readTPMFolder(d.tpmFolder(instance)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
	}

	if len(files) == 0 {
		saved, err := readTPM(file)
		if saved == nil {
			return nil, err
		}
		files = saved.Files
	}
	return json.Marshal(savedTPM{Files: files})
}

// SaveTPM implements hypervisor.TPMSaver.
func (d *Driver) SaveTPM(instance string, epoch int64, file string) error {
	return saveTPM(d.tpmFolder(instance), file, epoch)
}
