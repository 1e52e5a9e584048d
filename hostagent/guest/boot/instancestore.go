package boot

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// storeDir has the disks of the instance store. It is removed when a boot is released, and before the next one begins.
func (t *task) storeDir() string { return filepath.Join(t.Dir(t.instance), "store") }

// instanceStore makes the boot's scratch disks: sparse files on this host, wherever its volumes are.
func (t *task) instanceStore() (disks []hypervisor.Disk, err error) {
	for n := range t.want.GetStoreDisks() {
		d := hypervisor.Disk{Format: "raw", Serial: fmt.Sprintf("ephemeral%d", n)}
		if !t.Exclusive {
			d.Path = filepath.Join(t.storeDir(), d.Serial)
			if err := sparse(d.Path, int64(t.want.GetStoreGb())*1e9); err != nil {
				return nil, err
			}
		}
		disks = append(disks, d)
	}
	return disks, nil
}

func sparse(path string, size int64) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o711); err != nil {
		return err
	}
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE, 0o600)
	if err != nil {
		return err
	}
	return errors.Join(f.Truncate(size), f.Close())
}
