package console

import (
	"bytes"
	"regexp"
)

// unbootable is what firmware says last when it has found nothing to start, up to the console's
// end: SeaBIOS, then OVMF, which goes on once a key was pressed.
var unbootable = regexp.MustCompile(`(?:(No bootable device\.)|(No bootable option or device was found\.)\s+\S+ Press any key to enter the Boot Manager Menu\.)\s*$`)

// Unbootable returns what a guest's firmware said, if the console ends with it having found
// nothing to start, and else nothing.
func Unbootable(tail []byte) string {
	tail = tail[max(0, len(tail)-4096):]
	said := unbootable.FindSubmatch(escapes.ReplaceAll(tail, nil))
	if said == nil {
		return ""
	}
	return string(bytes.Join(said[1:], nil))
}
