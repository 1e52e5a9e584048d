package main

import (
	"fmt"
	"syscall"
)

// minFreeBytes is the free space that tests with real guests need. A host places no instance on the last 4 GiB of its
// disk, so on a fuller disk every launch fails with InsufficientInstanceCapacity.
const minFreeBytes = 6 << 30

// checkFreeSpace returns an error if the file system of dir has less than want bytes free.
func checkFreeSpace(dir string, want uint64) error {
	var fs syscall.Statfs_t
	if err := syscall.Statfs(dir, &fs); err != nil {
		return fmt.Errorf("check the free space in %s: %w", dir, err)
	}
	if free := fs.Bavail * uint64(fs.Bsize); free < want {
		return fmt.Errorf("%s has %.1f GiB free, and the tests need %d GiB; free some space (`go clean -cache` often helps) or set TMPDIR",
			dir, float64(free)/(1<<30), want>>30)
	}
	return nil
}
