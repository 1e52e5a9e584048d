package console

import (
	"bytes"
	"regexp"
)

// unbootable matches the last output of firmware that found nothing to boot. The alternatives are for SeaBIOS (the
// BIOS) and for OVMF (the UEFI firmware). The message must end the output, because OVMF continues after a key press.
var unbootable = regexp.MustCompile(`(?:(No bootable device\.)|(No bootable option or device was found\.)\s+\S+ Press any key to enter the Boot Manager Menu\.)\s*$`)

// Unbootable returns the firmware's message if the console output ends with a failure to find a boot device. Otherwise
// it returns "".
func Unbootable(tail []byte) string {
	tail = tail[max(0, len(tail)-4096):]
	said := unbootable.FindSubmatch(escapes.ReplaceAll(tail, nil))
	if said == nil {
		return ""
	}
	return string(bytes.Join(said[1:], nil))
}
