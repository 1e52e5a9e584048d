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
	acl, _, err := private.DACL()
	if err != nil {
		return err
	}

	const withoutInherited = windows.DACL_SECURITY_INFORMATION | windows.PROTECTED_DACL_SECURITY_INFORMATION
	return windows.SetNamedSecurityInfo(f.Name(), windows.SE_FILE_OBJECT, withoutInherited, nil, nil, acl, nil)
}

// SyncDir does nothing, because Windows cannot sync a directory.
func SyncDir(string) error { return nil }
