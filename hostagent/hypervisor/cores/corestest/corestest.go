// Package corestest writes the files that an arm64 kernel has for its cores, as Linux documents them in
// Documentation/ABI/testing/sysfs-devices-system-cpu.
package corestest

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// Values of the register MIDR_EL1, which identifies a core's model.
const (
	CortexA53 = 0x410fd034
	CortexA55 = 0x412fd050
	CortexA72 = 0x410fd082
	CortexA76 = 0x414fd0b0
)

// Add writes the sysfs files of the cores numbered cpus below root. midr is their model, and capacity their relative
// speed, up to 1024. A capacity of 0 leaves out the file cpu_capacity.
func Add(t testing.TB, root string, midr uint32, capacity int, cpus ...int) {
	t.Helper()
	for _, cpu := range cpus {
		files := map[string]string{"regs/identification/midr_el1": fmt.Sprintf("0x%016x\n", midr)}
		if capacity > 0 {
			files["cpu_capacity"] = fmt.Sprintln(capacity)
		}
		for name, text := range files {
			path := filepath.Join(root, fmt.Sprint("sys/devices/system/cpu/cpu", cpu), name)
			require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
			require.NoError(t, os.WriteFile(path, []byte(text), 0o644))
		}
	}
}
