package console

import (
	"bytes"
	"io"
	"os"
	"regexp"
	"strings"
)

// Follower reads a guest's console log as it grows, like tail -f. The zero value begins with the log's last MaxTail
// bytes.
type Follower struct {
	file   os.FileInfo // identifies the file that was last read, to detect rotation
	offset int64       // the offset of the next read
}

// SkipToEnd makes the follower ignore what the log already contains.
func (f *Follower) SkipToEnd(path string) {
	if info, err := os.Stat(path); err == nil {
		f.file, f.offset = info, info.Size()
	}
}

// terminalControls matches a terminal's escape sequences, and single control characters other than tab and newline.
var terminalControls = regexp.MustCompile(`\x1b\[[0-9;?=]*[ -/]*[@-~]|[\x00-\x08\x0b-\x1f\x7f]`)

// Lines returns the complete lines that were added since the last call, as plain text. It reads at most the last
// MaxTail bytes.
func (f *Follower) Lines(path string) (out []string, err error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil {
		return nil, err
	}

	if f.file == nil || !os.SameFile(f.file, info) || info.Size() < f.offset { // the log was rotated or truncated
		f.offset = 0
	}
	f.file, f.offset = info, max(f.offset, info.Size()-MaxTail)

	text, err := io.ReadAll(io.NewSectionReader(file, f.offset, info.Size()-f.offset))
	text = text[:bytes.LastIndexByte(text, '\n')+1]
	f.offset += int64(len(text))

	for line := range strings.Lines(string(text)) {
		if line = strings.TrimRight(terminalControls.ReplaceAllString(strings.ToValidUTF8(line, "\uFFFD"), ""), " \n"); line != "" {
			out = append(out, line)
		}
	}
	return out, err
}
