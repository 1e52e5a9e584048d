package bgp

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/child"
	"github.com/micacloud/mica/internal/child/systemd"
)

// File names in BIRD's working directory.
const (
	configFile = "bird.conf"
	socketFile = "bird.ctl" // the control socket
)

// commandTimeout is how long BIRD may take to start or to answer a command.
const commandTimeout = 10 * time.Second

var (
	// ErrNotRunning means that Mica's BIRD does not run on this host.
	ErrNotRunning = errors.New("BIRD is not running")
	// ErrNotInstalled means that the host has no BIRD.
	ErrNotInstalled = errors.New("BIRD is not installed; run `apt-get install bird2`")
)

// Installed reports whether this host has BIRD.
func Installed() bool {
	_, err := exec.LookPath("bird")
	return err == nil
}

// bird controls Mica's instance of the BIRD routing daemon. It finds the process only by the control socket in its
// directory, so it never touches another BIRD on the host.
type bird struct{ child.Daemon }

// birdOf returns the BIRD whose files are below runDir, the agent's runtime directory.
func birdOf(runDir string) bird {
	return bird{child.Daemon{Description: "BGP speaker", Dir: filepath.Join(runDir, "bgp"), Socket: socketFile}}
}

// account returns the name and group ID of the user that BIRD runs as: "bird" from Debian's package, or root if that
// user does not exist.
func account() (name string, gid int) {
	if u, err := user.Lookup("bird"); err == nil {
		if gid, err := strconv.Atoi(u.Gid); err == nil {
			return u.Username, gid
		}
	}
	return "root", 0
}

// write replaces BIRD's configuration file with text. Only root and BIRD's group can read the file, because it can
// contain the BGP password.
func (b bird) write(text string) error {
	_, gid := account()
	if err := os.MkdirAll(filepath.Dir(b.Dir), 0o711); err != nil {
		return err
	}
	if err := os.MkdirAll(b.Dir, 0o700); err != nil {
		return err
	}

	next := filepath.Join(b.Dir, configFile+".new")
	err := errors.Join(os.Chown(b.Dir, 0, gid), os.Chmod(b.Dir, 0o750),
		os.WriteFile(next, []byte(text), 0o600), os.Chown(next, 0, gid), os.Chmod(next, 0o640))
	if err != nil {
		return err
	}
	return os.Rename(next, filepath.Join(b.Dir, configFile))
}

// start starts BIRD as a daemon in the calling thread's network namespace, and waits until it answers commands.
func (b bird) start(ctx context.Context, host systemd.Host) (err error) {
	if !Installed() {
		return ErrNotInstalled
	}

	name, gid := account()
	c, err := b.Command(ctx, host, "bird", "-f", "-c", configFile, "-s", socketFile, "-u", name, "-g", strconv.Itoa(gid))
	if err != nil {
		return err
	}
	exited, err := b.Start(c)
	if err != nil {
		return fmt.Errorf("cannot start BIRD: %w", err)
	}

	ctx, cancel := context.WithTimeout(ctx, commandTimeout)
	defer cancel()
	for {
		if _, err := b.query("show status"); err == nil {
			return nil
		}
		select {
		case err := <-exited:
			return fmt.Errorf("BIRD exited at once (%v): %.300s", err, b.Read(child.LogFile))
		case <-ctx.Done():
			return fmt.Errorf("BIRD does not answer after its start: %w", ctx.Err())
		case <-time.After(10 * time.Millisecond):
		}
	}
}

// query sends a command to Mica's BIRD.
func (b bird) query(command string) ([]string, error) { return Query(b.Daemon, socketFile, command) }

// Query sends a command to the BIRD whose control socket is in a daemon's directory. It returns the lines of the reply
// without their status codes, or ErrNotRunning.
func Query(daemon child.Daemon, socket, command string) ([]string, error) {
	c, err := daemon.Dial(socket)
	if errors.Is(err, os.ErrNotExist) || errors.Is(err, unix.ECONNREFUSED) {
		return nil, ErrNotRunning
	} else if err != nil {
		return nil, err
	}
	defer c.Close()

	if err := c.SetDeadline(time.Now().Add(commandTimeout)); err != nil {
		return nil, err
	}
	r := bufio.NewReader(c)
	if _, err := readReply(r); err != nil { // the greeting
		return nil, fmt.Errorf("BIRD does not answer: %w", err)
	}

	if _, err := fmt.Fprintln(c, command); err != nil {
		return nil, fmt.Errorf("BIRD: %s: %w", command, err)
	}
	lines, err := readReply(r)
	if err != nil {
		return nil, fmt.Errorf("BIRD: %s: %w", command, err)
	}
	return lines, nil
}

// readReply reads one reply from BIRD, and returns its lines without their status codes. A line begins with a
// four-digit code and a dash, or with only a space if its code is that of the previous line. The last line has a space
// instead of the dash. Codes from 8000 on are errors.
func readReply(r *bufio.Reader) (lines []string, err error) {
	for {
		line, err := r.ReadString('\n')
		if err != nil {
			return nil, err
		}
		if line = strings.TrimSuffix(line, "\n"); len(line) < 5 || line[0] == ' ' {
			lines = append(lines, strings.TrimPrefix(line, " "))
			continue
		}
		lines = append(lines, line[5:])
		if last := line[4] == ' '; last && line[0] >= '8' {
			return nil, errors.New(line[5:])
		} else if last {
			return lines, nil
		}
	}
}

// Stop ends Mica's BIRD, if it is running, and removes its files. The routers then drop the host's routes.
func Stop(runDir string) error {
	b := birdOf(runDir)
	if err := b.Stop(3 * time.Second); err != nil { // the grace period lets BIRD close its sessions
		return err
	}
	return os.RemoveAll(b.Dir)
}

// Session is the state of the BGP session with one peer, which is one of the operator's routers.
type Session struct {
	Peer  string // the peer's address
	AS    uint32 // the peer's autonomous system number
	State string // as in RFC 4271, such as Active or Established
	Error string // why the last attempt or session failed; empty while the session is established
}

// Established is the state of a session that carries routes.
const Established = "Established"

// Sessions asks Mica's BIRD for its sessions. It returns ErrNotRunning if there is no such BIRD.
func Sessions(runDir string) (out []Session, err error) {
	lines, err := birdOf(runDir).query("show protocols all")
	for _, line := range lines {
		key, value, _ := strings.Cut(strings.TrimSpace(line), ":")
		value = strings.TrimSpace(value)
		if key == "BGP state" {
			out = append(out, Session{State: value})
		}
		if len(out) == 0 {
			continue
		}

		s := &out[len(out)-1]
		switch key {
		case "Neighbor address":
			s.Peer = value
		case "Neighbor AS":
			s.AS, _ = ParseAS(value) // parsing cannot fail, because the number comes from Mica's own settings
		case "Last error":
			if s.State != Established {
				s.Error = value
			}
		}
	}
	return out, err
}
