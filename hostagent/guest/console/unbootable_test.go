package console

import (
	"strings"
	"testing"
)

func TestUnbootable(t *testing.T) {
	const bios = "Booting from Hard Disk...\r\nBoot failed: not a bootable disk\r\n\r\n\x1b[12;1HNo bootable device.\r\n"
	const uefi = "\x1b[2J\x1b[01;01HBdsDxe: No bootable option or device was found.\r\nBdsDxe: Press any key to enter the Boot Manager Menu.\r\n\x1b[0m"
	for _, c := range []struct{ reason, console, want string }{
		{"nothing was said", "", ""},
		{"SeaBIOS", bios, "No bootable device."},
		{"OVMF", uefi, "No bootable option or device was found."},
		{"after much else", strings.Repeat("login: \r\n", 9000) + uefi, "No bootable option or device was found."},
		{"it was started again and boots", bios + "SeaBIOS (version 1.16)\r\nBooting from Hard Disk...\r\nWelcome to GRUB!\r\n", ""},
		{"a guest that talks about it", "$ grep 'No bootable device.' notes\r\nNo bootable device. See below\r\n$ ", ""},
	} {
		if got := NoBootDeviceMessage([]byte(c.console)); got != c.want {
			t.Errorf("%s: %q, want %q", c.reason, got, c.want)
		}
	}
}
