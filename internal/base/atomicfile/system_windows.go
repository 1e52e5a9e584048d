package atomicfile

import (
	"os"

	"golang.org/x/sys/windows"
)

// Chmod gives a file with a private mode an ACL that admits only this user and the system, as OpenSSH requires for keys.
// Other files keep the ACL of their directory.
func Chmod(f *os.File, mode os.FileMode) error {
	if mode&0o077 != 0 {
		return nil
	}
	user, err := windows.GetCurrentProcessToken().GetTokenUser()
	if err != nil {
		return err
	}
	private, err := windows.SecurityDescriptorFromString("D:P(A;;FA;;;" + user.User.Sid.String() + ")(A;;FA;;;SY)")
	if err != nil {
		return err
	}

	// The file's own handle lacks the right to change its ACL.
	name, err := windows.UTF16PtrFromString(f.Name())
	if err != nil {
		return err
	}
	const share = windows.FILE_SHARE_READ | windows.FILE_SHARE_WRITE | windows.FILE_SHARE_DELETE
	handle, err := windows.CreateFile(name, windows.READ_CONTROL|windows.WRITE_DAC, share, nil, windows.OPEN_EXISTING, 0, 0)
	if err != nil {
		return err
	}
	defer windows.CloseHandle(handle)
	return windows.SetKernelObjectSecurity(handle, windows.DACL_SECURITY_INFORMATION, private)
}

// SyncDir does nothing, because Windows cannot sync a directory.
func SyncDir(string) error { return nil }
