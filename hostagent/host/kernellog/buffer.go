package kernellog

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

const bufferDevice = "/dev/kmsg"

// readBuffer reads the kernel's ring buffer to its end. See Documentation/ABI/testing/dev-kmsg in the kernel's source.
func readBuffer(device string, add func(record)) error {
	// An os.File would wait for the next message instead of returning EAGAIN.
	fd, err := unix.Open(device, unix.O_RDONLY|unix.O_NONBLOCK|unix.O_CLOEXEC, 0)
	if err != nil {
		return fmt.Errorf("open %s: %w", device, err)
	}
	defer unix.Close(fd)

	// The buffer's times count from the boot.
	var uptime unix.Timespec
	if err := unix.ClockGettime(unix.CLOCK_MONOTONIC, &uptime); err != nil {
		return fmt.Errorf("read the time since the boot: %w", err)
	}
	boot := time.Now().Round(0).Add(-time.Duration(uptime.Nano()))

	// Each read returns one message, and fails if the message does not fit.
	message := make([]byte, 16<<10)
	for {
		n, err := unix.Read(fd, message)
		switch {
		case errors.Is(err, unix.EAGAIN):
			return nil
		case errors.Is(err, unix.EPIPE), errors.Is(err, unix.EINTR):
			continue // after EPIPE, which means that newer messages overwrote this one, the kernel returns the oldest
		case err != nil:
			return fmt.Errorf("read %s: %w", device, err)
		case n == 0:
			return fmt.Errorf("%s is not the kernel's log; a container may have replaced it", device)
		}

		if r, ok := parseBuffered(string(message[:n]), boot); ok {
			add(r)
		}
	}
}

// parseBuffered parses "PRIORITY,SEQUENCE,MICROSECONDS,FLAGS;TEXT". It skips the messages that programs wrote to the buffer.
func parseBuffered(message string, boot time.Time) (record, bool) {
	header, text, _ := strings.Cut(message, ";")
	fields := strings.Split(header, ",")
	if len(fields) < 3 {
		return record{}, false
	}

	priority, priorityErr := strconv.Atoi(fields[0])
	microseconds, timeErr := strconv.ParseInt(fields[2], 10, 64)
	if facility := priority >> 3; priorityErr != nil || timeErr != nil || facility != 0 {
		return record{}, false
	}

	// Lines with the device's properties follow the text. The text's own line breaks are escaped.
	text, _, _ = strings.Cut(text, "\n")
	text = strings.ReplaceAll(text, `\x0a`, "\n")

	uptime := time.Duration(microseconds) * time.Microsecond
	return record{time: boot.Add(uptime), uptime: uptime, text: text}, true
}
