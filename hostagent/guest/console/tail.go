// Package console reads a guest's serial console, attaches interactive sessions to it, and takes screenshots of the
// guest's display.
//
// The serial console is available in two places. libvirt's virtlogd writes it to a rotated log (console.log,
// console.log.0, ...), and QEMU serves it on a unix socket to one client at a time.
package console

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"time"
)

// MaxTail is how many bytes from the end of a console log are shown: 64 KiB, as in EC2.
const MaxTail = 64 << 10

// Tail returns the last MaxTail bytes of a console log, and the time of the last output. If the log is shorter, Tail
// also reads its rotated files. If the guest has no log yet, Tail returns no bytes and the current time.
func Tail(path string) ([]byte, time.Time, error) {
	var out []byte
	at := time.Now()
	for i := -1; len(out) < MaxTail; i++ {
		name := path
		if i >= 0 {
			name = fmt.Sprintf("%s.%d", path, i)
		}

		part, mod, err := tailOf(name, MaxTail-len(out))
		if errors.Is(err, fs.ErrNotExist) {
			if i < 0 {
				continue // the log was just rotated or never existed: try the rotated files
			}
			break
		}
		if err != nil {
			return nil, time.Time{}, fmt.Errorf("console log: %w", err)
		}

		if len(out) == 0 && len(part) > 0 {
			at = mod
		}
		out = append(part, out...)
	}
	return out, at, nil
}

// tailOf returns up to limit bytes from the end of a file, and the file's modification time.
func tailOf(name string, limit int) ([]byte, time.Time, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, time.Time{}, err
	}
	defer f.Close()

	fi, err := f.Stat()
	if err != nil {
		return nil, time.Time{}, err
	}
	if !fi.Mode().IsRegular() {
		return nil, time.Time{}, fmt.Errorf("%s: not a regular file", name)
	}

	from := max(0, fi.Size()-int64(limit))
	b, err := io.ReadAll(io.NewSectionReader(f, from, int64(limit)))
	return b, fi.ModTime(), err
}
