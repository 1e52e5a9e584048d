package console

import "regexp"

// keyPrompt matches the prompt of the boot loader on Windows' installation media, which adds a dot each second while it
// waits.
var keyPrompt = regexp.MustCompile(`Press any key to boot from CD or DVD[.\s]*$`)

// AsksForKey reports whether tail, the end of a guest's console output, is a CD's request to press a key.
func AsksForKey(tail []byte) bool {
	return keyPrompt.Match(terminalControls.ReplaceAll(tail[max(0, len(tail)-4096):], nil))
}
