package netns

import (
	"fmt"
	"os"

	"golang.org/x/sys/unix"
)

// OpenDevice opens a network device's directory in sysfs. The device is in the calling thread's namespace.
//
// /sys/class/net lists only the devices of the namespace in which /sys was mounted. OpenDevice therefore mounts another
// sysfs. That mount is attached to no path, and disappears when the directory is closed.
func OpenDevice(name string) (*os.Root, error) {
	config, err := unix.Fsopen("sysfs", unix.FSOPEN_CLOEXEC)
	if err != nil {
		return nil, fmt.Errorf("open sysfs: %w", err)
	}
	defer unix.Close(config)

	if err := unix.FsconfigCreate(config); err != nil {
		return nil, fmt.Errorf("create sysfs: %w", err)
	}
	mount, err := unix.Fsmount(config, unix.FSMOUNT_CLOEXEC, unix.MOUNT_ATTR_NOSUID|unix.MOUNT_ATTR_NODEV|unix.MOUNT_ATTR_NOEXEC)
	if err != nil {
		return nil, fmt.Errorf("mount sysfs: %w", err)
	}
	defer unix.Close(mount)

	return os.OpenRoot(fmt.Sprintf("/proc/self/fd/%d/class/net/%s", mount, name))
}
