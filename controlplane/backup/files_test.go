package backup

import "testing"

func TestOnlyRealpathReportsAMissingPath(t *testing.T) {
	for text, want := range map[string]bool{
		"realpath: /files/a b: No such file or directory; the file systems are /dev/sda": true,
		"realpath: /files/a: Input/output error; the file systems are /dev/sda":          false,
		"mount_ro: mount_ro_stub: /dev/sdb: No such file or directory":                   false,
	} {
		if missingPath.MatchString(text) != want {
			t.Errorf("%q: want %t", text, want)
		}
	}
}
