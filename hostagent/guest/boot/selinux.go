package boot

import (
	"fmt"
	"os"

	"golang.org/x/sys/unix"
)

// consoleLabel is the SELinux label of folders in which virtlogd writes consoles. Its policy
// lets it write files of libvirt's logs, wherever they are, and nothing else below /var/lib. A
// file gets its folder's label.
const consoleLabel = "system_u:object_r:virt_log_t:s0"

// selinux says whether the kernel has SELinux switched on.
func selinux() bool {
	_, err := os.Stat("/sys/fs/selinux/enforce")
	return err == nil
}

// labelConsole makes a folder one of libvirt's logs.
func labelConsole(dir string) error {
	if err := unix.Lsetxattr(dir, "security.selinux", []byte(consoleLabel+"\x00"), 0); err != nil {
		return fmt.Errorf("label %s as %s for virtlogd: %w", dir, consoleLabel, err)
	}
	return nil
}
