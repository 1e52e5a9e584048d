package overcommit

import (
	"fmt"
	"os"
	"strings"

	"golang.org/x/sys/unix"
)

// lockOnFault is MLOCK_ONFAULT: only the pages that are used get locked.
const lockOnFault = 1

// keepProgramResident keeps this process's code in memory. Before the kernel kills anything, it drops all cached
// files, including running programs. Mica would then wait for the disk at every step, just when it must act.
func (p processes) keepProgramResident(self int) error {
	program, err := os.Readlink(p.path(self, "exe"))
	if err != nil {
		return err
	}
	mappings, err := os.ReadFile(p.path(self, "maps"))
	if err != nil {
		return err
	}

	for line := range strings.Lines(string(mappings)) {
		if !strings.HasSuffix(line, " "+program+"\n") {
			continue
		}
		var from, to uintptr
		if _, err := fmt.Sscanf(line, "%x-%x", &from, &to); err != nil {
			return fmt.Errorf("read the mapping %q: %w", line, err)
		}
		if _, _, errno := unix.Syscall(unix.SYS_MLOCK2, from, to-from, lockOnFault); errno != 0 {
			return fmt.Errorf("lock the program in memory: %w", errno)
		}
	}
	return nil
}
