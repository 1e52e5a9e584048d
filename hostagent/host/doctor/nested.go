package doctor

import (
	"errors"
	"os"
	"path/filepath"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// nestedFile exists while the agent gives nested virtualization to guests by default. Doctor reads it because
// the service's flags and environment are not those of the shell that runs doctor.
func nestedFile(dataDir string) string { return filepath.Join(dataDir, "agent", "nested-by-default") }

// RecordNested notes the setting that the agent runs with, for later checks. The agent's folder must exist.
func RecordNested(dataDir string, byDefault bool) error {
	return recordSwitch(nestedFile(dataDir), byDefault)
}

// recordSwitch creates a file for a setting that is on, and removes it for a setting that is off.
func recordSwitch(file string, on bool) error {
	if on {
		return atomicfile.Write(file, nil, 0o600)
	}
	if err := os.Remove(file); !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return nil
}

// nestedNote returns an addition to the acceleration check's detail, or nothing if guests get no nested virtualization
// by default.
func nestedNote(cfg Config) string {
	if _, err := os.Stat(nestedFile(cfg.DataDir)); err != nil {
		return ""
	}
	return "; guests get nested virtualization by default, which exposes more of the host's kernel to them " +
		"(--nested-virtualization=false limits it to launches that request it)"
}
