package guest

import (
	"cmp"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"regexp"

	"github.com/micacloud/mica/controlplane/services/ssm/document"
	"github.com/micacloud/mica/internal/aws/datachannel"
	"github.com/micacloud/mica/internal/guest/guestexec"
)

var (
	//go:embed shell.bash
	shellScript string
	//go:embed port.bash
	portScript string

	greeting = regexp.MustCompile(`^ok(?: (/dev/pts/\d{1,7}))?\r?\n$`)
)

// SessionScript returns the bash script that serves one connection of a session on its descriptor 3.
func SessionScript(s document.Session, size datachannel.Size) string {
	if s.Type == document.SessionPort {
		return assign("host", s.Host, "port", s.Port) + portScript
	}
	login := fmt.Sprintf(`stty rows %d cols %d; echo "ok $(tty)"; exec su -l %s`, size.Rows, size.Cols, guestexec.Quote(cmp.Or(s.User, "ssm-user")))
	if s.Command != "" {
		login += " --session-command " + guestexec.Quote(s.Command) // -c would take the terminal away
	}
	return assign("user", s.User, "login", login) + shellScript
}

// ReadGreeting reads the first line of a SessionScript, and nothing more. It returns the path of a shell's terminal.
func ReadGreeting(r io.Reader) (terminal string, err error) {
	var line []byte
	for b := []byte{0}; b[0] != '\n' && len(line) < 400; line = append(line, b[0]) {
		if _, err := io.ReadFull(r, b); err != nil {
			return "", errors.New("the connection to the guest ended before the session began")
		}
	}
	if m := greeting.FindSubmatch(line); m != nil {
		return string(m[1]), nil
	}
	return "", errors.New(guestexec.Printable(string(line), len(line)))
}

// ResizeScript returns a script that sets the size of a terminal.
func ResizeScript(terminal string, size datachannel.Size) string {
	return fmt.Sprintf("stty -F %s rows %d cols %d", guestexec.Quote(terminal), size.Rows, size.Cols)
}
