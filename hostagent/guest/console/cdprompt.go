package console

import "regexp"

// keyPrompt is what the boot loader of Windows' installation media prints while it waits, with one more dot each second.
var keyPrompt = regexp.MustCompile(`Press any key to boot from CD or DVD[.\s]*$`)

// AsksForKey reports whether the console ends with a CD's request to press a key.
func AsksForKey(tail []byte) bool {
	return keyPrompt.Match(escapes.ReplaceAll(tail[max(0, len(tail)-4096):], nil))
}
