package guestexec

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
)

// trimTimeout is how long a guest may take to trim one file system.
const trimTimeout = 10 * time.Minute

// ErrNotMounted means that a guest has no file system to trim on a disk.
var ErrNotMounted = errors.New("the guest has not mounted a file system of this volume")

// fileSystem is an entry in the answer to guest-get-fsinfo. Disks are those below it, also through LVM and RAID.
type fileSystem struct {
	Name       string
	Mountpoint string
	Disks      []guestDisk `json:"disk"`
}

type guestDisk struct{ Serial string }

// Trim makes a Linux guest discard the free space of its file systems on the disk with a serial number.
// The agent's own guest-fstrim is not used, because it trims all disks, and answers no other request meanwhile.
func (a Agent) Trim(ctx context.Context, serial string) error {
	if _, err := a.Version(ctx); err != nil {
		return err
	}
	var all []fileSystem
	if err := a.call(ctx, "guest-get-fsinfo", map[string]any{}, &all); err != nil {
		return err
	}

	// With SATA and SCSI, udev puts the disk's model before its serial number.
	isOurs := func(d guestDisk) bool { return strings.HasSuffix(d.Serial, serial) }
	trimmed := map[string]bool{}
	for _, f := range all {
		if trimmed[f.Name] || !slices.ContainsFunc(f.Disks, isOurs) || strings.ContainsRune(f.Mountpoint, 0) {
			continue
		}
		trimmed[f.Name] = true // it may be mounted several times

		// The blocks of a deleted file are free only after the file system's next commit.
		script := fmt.Sprintf("PATH=$PATH:/usr/sbin:/sbin; sync -f -- %[1]s; fstrim -- %[1]s", Quote(f.Mountpoint))
		if _, err := a.runFor(ctx, trimTimeout, script); err != nil {
			return fmt.Errorf("trim %s: %w", Printable(f.Mountpoint, 100), err)
		}
	}

	if len(trimmed) == 0 {
		return ErrNotMounted
	}
	return nil
}
