package kernellog

import (
	"bufio"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// longestLine is well above the kernel's limit for an audit record, also after the journal has encoded it in JSON.
const longestLine = 1 << 20

var logFileSetting = regexp.MustCompile(`(?m)^\s*log_file\s*=\s*(\S+)`)

// readAuditLogs reads auditd's log, and those of its rotated logs that were written after since. A host without auditd has none.
func readAuditLogs(root string, since time.Time, add func(record)) error {
	settings, err := os.ReadFile(filepath.Join(root, "etc/audit/auditd.conf"))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("find auditd's log: %w", err)
	}

	current := filepath.Join(root, "var/log/audit/audit.log")
	if m := logFileSetting.FindSubmatch(settings); m != nil {
		current = filepath.Join(root, string(m[1]))
	}

	for age, file := 1, current; ; age, file = age+1, current+"."+strconv.Itoa(age) {
		info, err := os.Stat(file)
		switch {
		case errors.Is(err, fs.ErrNotExist):
			return nil
		case err != nil:
			return fmt.Errorf("read auditd's log: %w", err)
		case info.ModTime().Before(since.Add(-time.Second)): // some file systems keep only whole seconds
			return nil
		}

		if err := readAuditLog(file, add); err != nil {
			return fmt.Errorf("read auditd's log: %w", err)
		}
	}
}

func readAuditLog(file string, add func(record)) error {
	f, err := os.Open(file)
	if err != nil {
		return err
	}
	defer f.Close()

	lines := bufio.NewScanner(f)
	lines.Buffer(nil, longestLine)
	for lines.Scan() {
		// Other records can quote a denial, for example in a command's arguments.
		if line := lines.Text(); strings.Contains(line, "type=AVC msg=") || strings.Contains(line, "type=VIRT_MACHINE_ID msg=") {
			add(record{text: line})
		}
	}
	return lines.Err()
}
