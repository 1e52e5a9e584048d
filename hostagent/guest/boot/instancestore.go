package boot

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// instanceStoreDir returns the directory of the instance store, the temporary local disks that last for one run of an
// instance. The directory is removed after the guest has ended, and again before the next start.
func (t *task) instanceStoreDir() string { return filepath.Join(t.Dir(t.instance), "store") }

// createInstanceStore creates a guest's temporary disks. They are sparse files on this host, even if the guest's
// volumes are on shared storage. A simulated host (Exclusive) creates no files.
func (t *task) createInstanceStore() (disks []hypervisor.Disk, err error) {
	for n := range t.want.GetStoreDisks() {
		d := hypervisor.Disk{Format: "raw", Serial: fmt.Sprintf("ephemeral%d", n)}
		if !t.Exclusive {
			d.Path = filepath.Join(t.instanceStoreDir(), d.Serial)
			if err := createSparse(d.Path, int64(t.want.GetStoreGb())*1e9); err != nil {
				return nil, err
			}
		}
		disks = append(disks, d)
	}
	return disks, nil
}

// createSparse creates a file of the given size that takes up no disk space until it is written.
func createSparse(path string, size int64) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o711); err != nil {
		return err
	}
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE, 0o600)
	if err != nil {
		return err
	}
	return errors.Join(f.Truncate(size), f.Close())
}
