package flowlog

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// Each interface's log is rotated at maxFileSize bytes, and maxRotatedFiles older files are kept.
const (
	maxFileSize     = 16 << 20
	maxRotatedFiles = 4
)

// Write appends the lines to the file <folder>/<interface>.log below dir. A file that has grown too large is rotated:
// it gets the suffix .1, older files get the next number, and the oldest file is deleted.
func (f File) Write(dir string) error { return f.write(dir, maxFileSize) }

func (f File) write(dir string, maxSize int64) error {
	if !filepath.IsLocal(f.Folder) || !filepath.IsLocal(f.Interface) {
		return fmt.Errorf("flow log: %q is not inside the host's flow log directory", f.Folder)
	}

	path := filepath.Join(dir, f.Folder, f.Interface+".log")
	if err := os.MkdirAll(filepath.Dir(path), 0o750); err != nil {
		return fmt.Errorf("flow log: %w", err)
	}

	st, err := os.Stat(path)
	if err == nil && st.Size() >= maxSize {
		for n := maxRotatedFiles; n > 0; n-- {
			from := fmt.Sprintf("%s.%d", path, n-1)
			if n == 1 {
				from = path
			}
			if err := os.Rename(from, fmt.Sprintf("%s.%d", path, n)); err != nil && !errors.Is(err, os.ErrNotExist) {
				return fmt.Errorf("flow log: %w", err)
			}
		}
		st = nil
	}

	text := strings.Join(f.Lines, "\n") + "\n"
	if f.Header != "" && (err != nil || st == nil || st.Size() == 0) {
		text = f.Header + "\n" + text
	}

	out, err := os.OpenFile(path, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o640)
	if err != nil {
		return fmt.Errorf("flow log: %w", err)
	}
	_, err = out.WriteString(text)
	if err = errors.Join(err, out.Close()); err != nil {
		return fmt.Errorf("flow log: %w", err)
	}
	return nil
}
