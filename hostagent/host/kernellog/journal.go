package kernellog

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"strconv"
	"time"
)

// journalMatches selects the kernel's messages, denials (AUDIT_AVC) and the labels of guests (AUDIT_VIRT_MACHINE_ID).
var journalMatches = []string{"_TRANSPORT=kernel", "+", "_AUDIT_TYPE=1400", "_AUDIT_TYPE=2502"}

// readJournal reads systemd's journal, if journald runs.
func readJournal(ctx context.Context, since time.Time, add func(record)) error {
	if _, err := os.Stat("/run/systemd/journal/socket"); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if os.Geteuid() != 0 {
		// journalctl would succeed, and print only the user's own entries.
		return errors.New("read the journal: only root can see all of its entries")
	}

	args := []string{
		"--quiet", "--no-pager", "--all", "--output=json",
		"--output-fields=MESSAGE,_SOURCE_REALTIME_TIMESTAMP,_SOURCE_MONOTONIC_TIMESTAMP",
		"--since=@" + strconv.FormatInt(max(since.Unix()-1, 0), 10),
	}
	cmd := exec.CommandContext(ctx, "journalctl", append(args, journalMatches...)...)

	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	entries, err := cmd.StdoutPipe()
	if err != nil {
		return fmt.Errorf("read the journal: %w", err)
	}
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("read the journal: %w", err)
	}

	parseErr := parseJournal(entries, add)
	entries.Close() // ends journalctl after an error
	if err := errors.Join(parseErr, cmd.Wait()); err != nil {
		return fmt.Errorf("read the journal: %w: %s", err, bytes.TrimSpace(stderr.Bytes()))
	}
	return nil
}

// journalEntry is a line of journalctl's JSON. The times are in microseconds.
type journalEntry struct {
	Message  json.RawMessage `json:"MESSAGE"`
	Received int64           `json:"__REALTIME_TIMESTAMP,string"`
	Audited  int64           `json:"_SOURCE_REALTIME_TIMESTAMP,string"`
	Uptime   int64           `json:"_SOURCE_MONOTONIC_TIMESTAMP,string"`
}

func parseJournal(entries io.Reader, add func(record)) error {
	lines := bufio.NewScanner(entries)
	lines.Buffer(nil, longestLine)

	for lines.Scan() {
		var entry journalEntry
		if err := json.Unmarshal(lines.Bytes(), &entry); err != nil {
			return err
		}

		r := record{
			time:   time.UnixMicro(entry.Received),
			uptime: time.Duration(entry.Uptime) * time.Microsecond,
			text:   entry.text(),
		}
		if entry.Audited != 0 {
			r.time = time.UnixMicro(entry.Audited)
		}
		add(r)
	}
	return lines.Err()
}

// text decodes the message. The journal prints it as an array of bytes if it has control characters or is not UTF-8.
func (e journalEntry) text() string {
	var text string
	if json.Unmarshal(e.Message, &text) == nil {
		return text
	}

	var raw []byte
	_ = json.Unmarshal(e.Message, &raw) // an entry without a message has no text
	return string(raw)
}
