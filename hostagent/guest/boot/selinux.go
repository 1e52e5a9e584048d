package boot

import (
	"fmt"
	"os"

	"golang.org/x/sys/unix"
)

// consoleLabel is the SELinux label (security context) of directories that hold console logs. These logs are written by
// virtlogd, libvirt's logging daemon. Below /var/lib, SELinux lets that daemon write only to files with this label. A
// new file inherits its directory's label.
const consoleLabel = "system_u:object_r:virt_log_t:s0"

// selinuxEnabled reports whether SELinux is enabled in the kernel.
func selinuxEnabled() bool {
	_, err := os.Stat("/sys/fs/selinux/enforce")
	return err == nil
}

// labelConsole gives a directory consoleLabel, so that virtlogd can write there.
func labelConsole(dir string) error {
	if err := unix.Lsetxattr(dir, "security.selinux", []byte(consoleLabel+"\x00"), 0); err != nil {
		return fmt.Errorf("label %s as %s for virtlogd: %w", dir, consoleLabel, err)
	}
	return nil
}
