package console

import (
	"bytes"
	"encoding/base64"
	"errors"
	"fmt"
	"io/fs"
)

const (
	// maxPasswordBlock is the most bytes that may follow <Password>. It is enough for a password that was encrypted
	// with a 16,384-bit RSA key, in base64 with line breaks.
	maxPasswordBlock = 4096
	// maxLogFile is how many bytes of each log file are searched, and maxBackups is how many rotated files are. Both
	// are twice the defaults of virtlogd, the libvirt daemon that writes and rotates console logs.
	maxLogFile, maxBackups = 4 << 20, 6
)

// Password returns the base64 text of the last complete <Password> block in a console's output, or "". EC2's agents for
// Windows print the administrator's encrypted password this way.
func Password(output []byte) string {
	for {
		at := bytes.LastIndex(output, []byte("<Password>"))
		if at < 0 {
			return ""
		}

		rest := output[at+len("<Password>"):]
		block, _, closed := bytes.Cut(rest[:min(len(rest), maxPasswordBlock)], []byte("</Password>"))
		text := string(bytes.Join(bytes.Fields(terminalControls.ReplaceAll(block, nil)), nil))
		if _, err := base64.StdEncoding.DecodeString(text); closed && text != "" && err == nil {
			return text
		}
		output = output[:at]
	}
}

// LoggedPassword returns the last encrypted password in the console log at path or in its rotated files, or "".
func LoggedPassword(path string) (string, error) {
	var newer []byte // the start of the newer files, because a block can span a rotation
	for n := -1; n < maxBackups; n++ {
		name := path
		if n >= 0 {
			name = fmt.Sprintf("%s.%d", path, n)
		}
		text, _, err := tailOf(name, maxLogFile)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return "", fmt.Errorf("console log: %w", err)
		}

		text = append(text, newer...)
		if found := Password(text); found != "" {
			return found, nil
		}
		newer = text[:min(len(text), 2*maxPasswordBlock)]
	}
	return "", nil
}
