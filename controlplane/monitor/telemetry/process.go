package telemetry

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/child"
)

// maxCause bounds how many bytes of a child's last messages are kept.
const maxCause = 8 << 10

// absurdAllocation is more than an engine ever allocates at once, unless it trusts a damaged count.
const absurdAllocation = 8 << 30

// messagePrefix matches the level and the source line at the start of a fatal message.
var messagePrefix = regexp.MustCompile(`^(panic|fatal error|fatal):? (\S+\.go:\d+ )?(FATAL: |BUG: )?`)

// crash says that an engine failed by itself, for a reason that may be in its data. A process that was killed, or that
// ran out of disk space or memory, has not crashed in this sense.
type crash struct{ cause string }

func (c *crash) Error() string { return c.cause }

// startProcess runs this program as a worker. The files become its descriptors from 3 on, and its warnings go to log.
func startProcess(log *slog.Logger, args []string, files ...*os.File) (*child.Worker, error) {
	cmd := child.Self(childName, args)
	cmd.ExtraFiles = files
	stderr, err := cmd.StderrPipe()
	if err != nil {
		return nil, err
	}

	return child.StartWorker(cmd, func() error {
		cause := readStderr(stderr, log)
		return exitError(cmd.Wait(), cause)
	})
}

// readStderr logs a child's warnings until it exits, and returns its fatal messages without the stack traces.
func readStderr(stderr io.Reader, log *slog.Logger) (cause string) {
	fatal := []string{"panic", "fatal", "runtime:", "unexpected fault", "SIG"}
	in, continued := bufio.NewReaderSize(stderr, maxCause), false
	for {
		b, more, err := in.ReadLine()
		if err != nil {
			return strings.TrimSpace(cause)
		}
		line := strings.ReplaceAll(string(b), "\t", " ")
		switch {
		case continued: // the rest of a very long line
		case strings.HasPrefix(line, "runtime.mallocgc(") && strings.Contains(cause, "out of memory"):
			var size uint64
			if _, err := fmt.Sscanf(line, "runtime.mallocgc(%v,", &size); err == nil && size >= absurdAllocation {
				cause = fmt.Sprintf("fatal: the engine tried to allocate %d GiB at once\n", size>>30)
			}
		case slices.ContainsFunc(fatal, func(prefix string) bool { return strings.HasPrefix(line, prefix) }):
			if len(cause) < maxCause {
				cause += line + "\n"
			}
		case cause == "" && line != "":
			log.Warn("a telemetry engine reports a problem", "message", line)
		}
		continued = more
	}
}

// exitError describes how a child exited. The result is a *crash only if the data may be at fault.
func exitError(err error, cause string) error {
	exit, ok := errors.AsType[*exec.ExitError](err)
	if !ok || cause == "" {
		return err
	}
	first, _, _ := strings.Cut(cause, "\n")
	first = messagePrefix.ReplaceAllString(first, "")
	if !exit.Exited() || exit.ExitCode() == exitUnrelated || blamesMachine(cause) || strings.HasPrefix(cause, "SIG") {
		return fmt.Errorf("%w: %s", err, first)
	}
	return &crash{first}
}
