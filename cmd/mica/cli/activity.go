package cli

import (
	"fmt"
	"io"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/jedib0t/go-pretty/v6/text"
	"github.com/spf13/cobra"
	"golang.org/x/term"
)

const (
	// quietTime is how long a command must have been silent before the activity line appears.
	quietTime  = time.Second
	redrawTime = 200 * time.Millisecond
)

// activityLine is the last line of the terminal. While a command is silent, the line says what the command is doing, and since when.
// It is erased before any other output.
type activityLine struct {
	mu         sync.Mutex
	terminal   io.Writer // nil while no line is shown
	text       string
	began      time.Time
	lastOutput time.Time
	midLine    bool // the last output did not end its line, as a question does
	pauses     int
	frames     int
	drawn      int // the width of the line that is on the screen
}

// activity belongs to the process, as the terminal does.
var activity activityLine

// ShowActivity shows the activity line until stop is called. It does nothing unless standard error is a terminal.
func ShowActivity(cmd *cobra.Command) (stop func()) {
	stdout, stderr := cmd.OutOrStdout(), cmd.ErrOrStderr()
	if _, onTerminal := terminalWidth(stderr); !onTerminal || os.Getenv("TERM") == "dumb" {
		return func() {}
	}

	_, sharesTerminal := terminalWidth(stdout)
	cmd.SetOut(&activityWriter{line: &activity, w: stdout, onTerminal: sharesTerminal})
	cmd.SetErr(&activityWriter{line: &activity, w: stderr, onTerminal: true})
	activity.change(func(a *activityLine) {
		a.terminal, a.text = stderr, "Working"
		a.began, a.lastOutput = time.Now(), time.Now()
	})

	done := make(chan struct{})
	go func() {
		for {
			select {
			case now := <-time.After(redrawTime):
				activity.change(func(a *activityLine) { a.draw(now) })
			case <-done:
				return
			}
		}
	}()

	return func() {
		close(done)
		activity.change(func(a *activityLine) {
			a.erase()
			a.terminal = nil
		})
	}
}

// SetActivity says on the activity line what the command is doing.
func SetActivity(format string, args ...any) {
	activity.change(func(a *activityLine) { a.text = Printable(fmt.Sprintf(format, args...)) })
}

// ShowsActivity reports whether anybody can see the text of SetActivity.
func ShowsActivity() (shown bool) {
	activity.change(func(a *activityLine) { shown = a.terminal != nil })
	return shown
}

// PauseActivity leaves the terminal to the user or to a progress bar, until resume is called at the start of a line.
func PauseActivity() (resume func()) {
	activity.change(func(a *activityLine) {
		a.erase()
		a.pauses++
	})
	return func() {
		activity.change(func(a *activityLine) {
			a.pauses--
			a.midLine, a.lastOutput = false, time.Now()
		})
	}
}

func (a *activityLine) change(f func(*activityLine)) {
	a.mu.Lock()
	defer a.mu.Unlock()
	f(a)
}

// draw uses no escape sequences, which an old console on Windows would print.
func (a *activityLine) draw(now time.Time) {
	if a.terminal == nil || a.pauses > 0 || a.midLine || now.Sub(a.lastOutput) < quietTime {
		return
	}

	a.frames++
	line := fmt.Sprintf("%c %s (%s)", `|/-\`[a.frames%4], a.text, now.Sub(a.began).Truncate(time.Second))
	if width, _ := terminalWidth(a.terminal); width > 0 {
		line = text.Trim(line, width-1) // a line that wraps could not be erased
	}

	a.drawn = max(a.drawn, text.LongestLineLen(line))
	fmt.Fprint(a.terminal, text.Pad(line, a.drawn, ' '), "\r")
}

func (a *activityLine) erase() {
	if a.drawn > 0 {
		fmt.Fprint(a.terminal, "\r", strings.Repeat(" ", a.drawn), "\r")
	}
	a.drawn = 0
}

// activityWriter keeps a command's output and the activity line apart.
type activityWriter struct {
	line       *activityLine
	w          io.Writer
	onTerminal bool
}

// Write implements io.Writer. It also erases the line for a pipe, whose reader may print on the same terminal.
func (w *activityWriter) Write(p []byte) (n int, err error) {
	w.line.change(func(a *activityLine) {
		a.erase()
		n, err = w.w.Write(p)
		a.lastOutput = time.Now()
		if w.onTerminal && len(p) > 0 {
			a.midLine = p[len(p)-1] != '\n'
		}
	})
	return n, err
}

// terminalWidth returns the columns of the terminal behind a writer. Some terminals, such as serial lines, report 0.
func terminalWidth(w io.Writer) (width int, onTerminal bool) {
	if wrapper, ok := w.(*activityWriter); ok {
		w = wrapper.w
	}
	f, ok := w.(*os.File)
	if !ok || !term.IsTerminal(int(f.Fd())) {
		return 0, false
	}

	width, _, _ = term.GetSize(int(f.Fd())) // without a size, nothing is fitted
	return width, true
}
