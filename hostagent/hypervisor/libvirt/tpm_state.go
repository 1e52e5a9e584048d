package libvirt

import (
	"encoding/json"
	"errors"
	"io/fs"
)

// TPMState implements hypervisor.TPMReader. The result has epoch 0, so that any guest that starts from it may save its
// own state later.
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
