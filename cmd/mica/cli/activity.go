package cli

import (
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/jedib0t/go-pretty/v6/text"
	"github.com/spf13/cobra"
	"golang.org/x/term"
)

const (
	// quietTime is how long a command must have been silent before the activity line appears.
	quietTime = time.Second
	// plainQuietTime is quietTime for a pipe or a file, which keeps every line.
	plainQuietTime = 15 * time.Second
	redrawTime     = 200 * time.Millisecond
)

// activityLine is the last line of the terminal. While a command is silent, the line says what the command is doing, and since when.
// It is erased before any other output.
type activityLine struct {
	mu  sync.Mutex
	out io.Writer // nil while no line is shown
	// plain says that out cannot erase a line. Each text is then printed once, as an ordinary line.
	plain bool

	summary  string    // of the command, for work that has no text
	text     string    // of the command's present step
	waits    []*string // within that step, the oldest first
	requests int       // that await their responses

	began      time.Time
	lastOutput time.Time
	midLine    bool // the last output did not end its line, as a question does
	pauses     int
	frames     int
	drawn      int    // the width of the line that is on the screen
	printed    string // the text of the last plain line
}

// activity belongs to the process, as the terminal does.
var activity activityLine

// ShowActivity shows the activity line on standard error until stop is called. With --json, only a terminal gets the line,
// because a script may read both outputs together.
func ShowActivity(cmd *cobra.Command) (stop func()) {
	stdout, stderr := cmd.OutOrStdout(), cmd.ErrOrStderr()
	_, ownedByProcess := stderr.(*os.File)
	_, onTerminal := terminalWidth(stderr)
	plain := !onTerminal || os.Getenv("TERM") == "dumb"
	if !ownedByProcess || (plain && WantsJSON(cmd)) {
		return func() {}
	}

	_, sharesTerminal := terminalWidth(stdout)
	cmd.SetOut(&activityWriter{line: &activity, w: stdout, sharesLine: sharesTerminal || plain})
	cmd.SetErr(&activityWriter{line: &activity, w: stderr, sharesLine: true})
	activity.change(func(a *activityLine) {
		a.out, a.plain = stderr, plain
		a.summary, a.text = cmd.Short, ""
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
			a.out = nil
		})
	}
}

// SetActivity says on the activity line what the command is doing. During a wait, it replaces the text of that wait.
func SetActivity(format string, args ...any) {
	activity.change(func(a *activityLine) { a.set(Printable(fmt.Sprintf(format, args...))) })
}

// BeginActivity says what the command is waiting for, until end is called. Of several waits, the line shows the newest.
func BeginActivity(what string) (end func()) { return activity.begin(Printable(what)) }

// beginRequest tells the activity line about a request to the server, until end is called.
func beginRequest() (end func()) {
	activity.change(func(a *activityLine) { a.requests++ })
	return func() {
		activity.change(func(a *activityLine) { a.requests-- })
	}
}

// ShowsActivity reports whether anybody can see the text of SetActivity.
func ShowsActivity() (shown bool) {
	activity.change(func(a *activityLine) { shown = a.out != nil })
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

// LendTerminal is BeginActivity for a program that may ask on the terminal, as ssh does for a password. The activity line would
// overwrite the question, so a terminal gets the text as an ordinary line.
func LendTerminal(what string) (end func()) { return activity.lend(Printable(what)) }

// Unwrap returns the file behind a command's output. A child process needs the file to notice a terminal.
func Unwrap(w io.Writer) io.Writer {
	if wrapper, ok := w.(*activityWriter); ok {
		return wrapper.w
	}
	return w
}

func (a *activityLine) change(f func(*activityLine)) {
	a.mu.Lock()
	defer a.mu.Unlock()
	f(a)
}

func (a *activityLine) set(what string) {
	if len(a.waits) > 0 {
		*a.waits[len(a.waits)-1] = what
	} else {
		a.text = what
	}
}

func (a *activityLine) begin(what string) (end func()) {
	a.change(func(a *activityLine) { a.waits = append(a.waits, &what) })
	return func() {
		a.change(func(a *activityLine) {
			a.waits = slices.DeleteFunc(a.waits, func(wait *string) bool { return wait == &what })
		})
	}
}

func (a *activityLine) lend(what string) (end func()) {
	lent := false
	a.change(func(a *activityLine) {
		lent = a.out != nil && !a.plain
		if lent {
			a.erase()
			a.pauses++
			fmt.Fprintln(a.out, what)
		}
	})
	if !lent {
		return a.begin(what)
	}

	return func() {
		a.change(func(a *activityLine) {
			a.pauses--
			a.lastOutput = time.Now()
		})
	}
}

// current returns the most specific text.
func (a *activityLine) current() string {
	switch {
	case len(a.waits) > 0:
		return *a.waits[len(a.waits)-1]
	case a.text != "":
		return a.text
	case a.requests > 0:
		return "Waiting for the server to respond"
	}
	return a.summary
}

// draw uses no escape sequences, which an old console on Windows would print.
func (a *activityLine) draw(now time.Time) {
	if a.out == nil || a.pauses > 0 || a.midLine || now.Sub(a.lastOutput) < Either(a.plain, plainQuietTime, quietTime) {
		return
	}

	what := a.current()
	line := fmt.Sprintf("%s (%s)", what, now.Sub(a.began).Truncate(time.Second))
	if a.plain {
		if what != a.printed && what != a.summary {
			a.printed, a.lastOutput = what, now
			fmt.Fprintln(a.out, line)
		}
		return
	}

	a.frames++
	line = fmt.Sprintf("%c %s", `|/-\`[a.frames%4], line)
	if width, _ := terminalWidth(a.out); width > 0 {
		line = text.Trim(line, width-1) // a line that wraps could not be erased
	}

	a.drawn = max(a.drawn, text.LongestLineLen(line))
	fmt.Fprint(a.out, text.Pad(line, a.drawn, ' '), "\r")
}

func (a *activityLine) erase() {
	if a.drawn > 0 {
		fmt.Fprint(a.out, "\r", strings.Repeat(" ", a.drawn), "\r")
	}
	a.drawn = 0
}

// activityWriter keeps a command's output and the activity line apart.
type activityWriter struct {
	line *activityLine
	w    io.Writer
	// sharesLine says that the output may go to the same place as the activity line.
	sharesLine bool
}

// Write implements io.Writer. It also erases the line for a pipe, whose reader may print on the same terminal.
func (w *activityWriter) Write(p []byte) (n int, err error) {
	w.line.change(func(a *activityLine) {
		a.erase()
		n, err = w.w.Write(p)
		a.lastOutput = time.Now()
		if w.sharesLine && len(p) > 0 {
			a.midLine = p[len(p)-1] != '\n'
		}
	})
	return n, err
}

// IsTerminal reports whether a command's output goes to a terminal.
func IsTerminal(w io.Writer) bool {
	_, onTerminal := terminalWidth(w)
	return onTerminal
}

// terminalWidth returns the columns of the terminal behind a writer. Some terminals, such as serial lines, report 0.
func terminalWidth(w io.Writer) (width int, onTerminal bool) {
	f, ok := Unwrap(w).(*os.File)
	if !ok || !term.IsTerminal(int(f.Fd())) {
		return 0, false
	}

	width, _, _ = term.GetSize(int(f.Fd())) // without a size, nothing is fitted
	return width, true
}
