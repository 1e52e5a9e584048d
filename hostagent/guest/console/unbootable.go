package console

import (
	"bytes"
	"regexp"
)

// noBootDevicePattern matches the last output of firmware that found nothing to boot. The first alternative is for
// QEMU's BIOS (SeaBIOS), and the second for its UEFI firmware (OVMF). The message must end the output: later output
// means that someone pressed a key and the firmware went on.
var noBootDevicePattern = regexp.MustCompile(`(?:(No bootable device\.)|(No bootable option or device was found\.)\s+\S+ Press any key to enter the Boot Manager Menu\.)\s*$`)

// NoBootDeviceMessage returns the firmware's message if the console output ends with a failure to find a boot device,
// and "" if it does not.
func NoBootDeviceMessage(tail []byte) string {
	tail = tail[max(0, len(tail)-4096):]
	said := noBootDevicePattern.FindSubmatch(terminalControls.ReplaceAll(tail, nil))
	if said == nil {
		return ""
	}
	return string(bytes.Join(said[1:], nil))
}
