package imagestore

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// The ISOs are made by xorriso, so their boot catalogs are those of real installers.
func TestISOsAreRecognized(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img", "xorriso", "gzip")
	s, dir, tree := open(t), t.TempDir(), t.TempDir()
	for _, name := range []string{"bios.img", "efi.img"} {
		require.NoError(t, os.WriteFile(filepath.Join(tree, name), []byte(strings.Repeat(name, 1024)), 0o600))
	}
	const bios, uefi = " -b bios.img -no-emul-boot", " -e efi.img -no-emul-boot"
	for name, options := range map[string]string{
		"data": "", "bios": bios, "uefi": uefi, "both": bios + " -eltorito-alt-boot" + uefi, "hybrid": bios + " --protective-msdos-label",
	} {
		run(t, "xorriso", append(strings.Fields("-as mkisofs -quiet"+options), "-o", filepath.Join(dir, name), tree)...)
	}
	run(t, "gzip", "-k", filepath.Join(dir, "both"))
	run(t, "qemu-img", "convert", "-f", "raw", "-O", "qcow2", filepath.Join(dir, "data"), filepath.Join(dir, "data.qcow2"))
	for _, c := range []struct {
		file   string
		format Format
		iso    bool
		want   string // the boot mode, or a part of the error
	}{
		{"data", "", true, BootBIOS},
		{"bios", FormatISO, true, BootBIOS},
		{"uefi", "", true, BootUEFI},
		{"both", "", true, BootEither},
		{"both.gz", "", true, BootEither},
		{"hybrid", "", true, BootBIOS},
		{"hybrid", FormatRaw, false, BootBIOS},
		{"data", FormatRaw, false, "cannot boot as a disk"},
		{"data.qcow2", "", false, "import the .iso file itself"},
		{"data.qcow2", FormatISO, false, "but the file is qcow2"},
	} {
		info, err := s.ImportFile(t.Context(), filepath.Join(dir, c.file), Options{Format: c.format, Bootable: true})
		if info.ISO != c.iso || (err == nil && info.BootMode != c.want) || (err != nil && !strings.Contains(err.Error(), c.want)) {
			t.Errorf("%s as %q: ISO %t, boot mode %q, error %v; want %t and %q", c.file, c.format, info.ISO, info.BootMode, err, c.iso, c.want)
		}
	}
}
