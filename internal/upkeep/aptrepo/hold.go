package aptrepo

import (
	_ "embed"
	"os"
	"path/filepath"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// hold makes apt prefer the installed version. Unlike `apt-mark hold`, it needs no lock of dpkg, which is taken while the
// package's script starts Mica, and an installation does not clear it.
//
//go:embed hold.pref
var hold []byte

const holdFile = "/etc/apt/preferences.d/mica-cluster"

// Hold keeps `apt upgrade` from upgrading Mica's package, or allows that again.
func Hold(on bool) error {
	path := inRoot(holdFile)
	if !on {
		return os.RemoveAll(path)
	}

	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return atomicfile.Write(path, hold, 0o644)
}

// inRoot returns the place of one of the machine's files. dpkg reads the same variable.
func inRoot(path string) string { return filepath.Join(os.Getenv("DPKG_ROOT"), path) }
