package imagestore

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestBootMode(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img", "sfdisk")
	const esp, bios, linux = "C12A7328-F81F-11D2-BA4B-00A0C93EC93B", "21686148-6449-6E6F-744E-656564454649", "0FC63DAF-8483-4772-8E79-3D69D8477DE4"
	s := open(t)
	for name, c := range map[string]struct {
		table string // as sfdisk reads it
		code  string // at the disk's start
		want  string
	}{
		"no partitions":                         {code: strings.Repeat("\x90", 510) + "\x55\xaa", want: BootBIOS},
		"GPT, an EFI system partition":          {table: "label: gpt\n,1M," + linux + "\n,," + esp, want: BootUEFI},
		"GPT, both":                             {table: "label: gpt\n,1M," + bios + "\n,," + esp, code: "code", want: BootBIOS},
		"GPT, room for GRUB, and none":          {table: "label: gpt\n,1M," + bios + "\n,," + esp, want: BootUEFI},
		"GPT, code that starts no partition":    {table: "label: gpt\n,," + esp, code: "code", want: BootUEFI},
		"GPT, code that starts a partition":     {table: "label: gpt\nsize=1M,type=" + linux + ",attrs=LegacyBIOSBootable\ntype=" + esp, code: "code", want: BootBIOS},
		"GPT, a BIOS alone":                     {table: "label: gpt\n,1M," + bios + "\n,," + linux, code: "code", want: BootBIOS},
		"MBR, an EFI system partition":          {table: "label: dos\n,,ef", want: BootUEFI},
		"MBR, both":                             {table: "label: dos\n,1M,ef\n,,L,*", code: "code", want: BootBIOS},
		"MBR, GRUB":                             {table: "label: dos\n,1M,ef\n,,L", code: "\xeb\x63GRUB", want: BootBIOS},
		"MBR, code that looks for one to start": {table: "label: dos\n,1M,ef\n,,L", code: "code", want: BootUEFI},
		"MBR, a BIOS alone":                     {table: "label: dos\n,,L,*", want: BootBIOS},
	} {
		t.Run(name, func(t *testing.T) {
			raw := filepath.Join(t.TempDir(), "raw")
			require.NoError(t, os.WriteFile(raw, []byte(c.code), 0o600))
			require.NoError(t, os.Truncate(raw, 8<<20))
			if c.table != "" {
				run(t, "sh", "-c", `printf '%s\n' "$1" | sfdisk -q "$0"`, raw, c.table)
			}
			disk, err := os.ReadFile(raw)
			require.NoError(t, err)
			if got := bootMode(disk[:probeSize]); got != c.want {
				t.Errorf("got %s, want %s", got, c.want)
			}
			if c.table != "label: dos\n,,ef" {
				return
			}
			packed := raw + ".qcow2"
			run(t, "qemu-img", "convert", "-c", "-f", "raw", "-O", "qcow2", raw, packed)
			for _, file := range []string{raw, packed, packed} {
				if info, err := s.ImportFile(t.Context(), file, Options{Bootable: true}); info.BootMode != c.want || err != nil {
					t.Errorf("%s: got %s, %v; want %s", filepath.Ext(file), info.BootMode, err, c.want)
				}
			}
		})
	}
}

// A partition table with invalid header fields does not cause a failure.
func TestBootModeOfNonsense(t *testing.T) {
	disk := make([]byte, 8192)
	copy(disk[510:], "\x55\xaa")
	copy(disk[512:], "EFI PART")
	for i := 512 + 8; i < 512+92; i++ {
		disk[i] = 0xff
	}
	for _, n := range []int{0, 511, 512, 600, 8192} {
		if got := bootMode(disk[:n]); got != BootBIOS {
			t.Errorf("%d bytes: %s", n, got)
		}
	}
}
