package sitevpn

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"os/user"
	"path/filepath"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/child"
	"github.com/micacloud/mica/internal/child/systemd"
	"github.com/micacloud/mica/netplane/kernel"
)

// File names in the directory of a tunnel or of BIRD.
const (
	versionFile = "version" // the digest of the settings with which the program was started
	upFile      = "up"      // exists while the tunnel is up
)

const (
	startTimeout = 20 * time.Second
	maxLogBytes  = 1 << 20 // a log is emptied when it exceeds this size
	logTailBytes = 8 << 10
)

// process is a program that runs in the namespace of a router box or of a tunnel, and outlives the agent.
type process struct {
	child.Daemon
	kernel    *kernel.Kernel
	namespace string // the ID of the box or the tunnel

	// The last failure to start, and the version and time of that attempt.
	failure       error
	failedVersion string
	failedAt      time.Time
}

// version returns a digest of some settings and of the namespace. A namespace that was deleted and created again has
// the same name, but the program is still in the old one.
func (p *process) version(settings string) (string, error) {
	var identity string
	err := p.kernel.InBoxNamespace(p.namespace, func() (err error) {
		identity, err = os.Readlink("/proc/thread-self/ns/net")
		return err
	})
	return fmt.Sprintf("%x", sha256.Sum256([]byte(identity+"\n"+settings))), err
}

// restart calls start in an empty directory, after it has stopped the old process. The version is recorded last, so an
// agent that is killed halfway starts again. After a failure, restart returns the same error for a while.
func (p *process) restart(version string, start func() error) error {
	if p.failure != nil && p.failedVersion == version && time.Since(p.failedAt) < retryDelay {
		return p.failure
	}

	err := p.reset()
	if err == nil {
		err = start()
	}
	if err == nil {
		err = os.WriteFile(p.Path(versionFile), []byte(version), 0o600)
	}
	if err != nil {
		err = errors.Join(err, p.Stop(0))
	}

	p.failure, p.failedVersion, p.failedAt = err, version, time.Now()
	return err
}

// reset stops the process, and empties its directory. It keeps the upFile, which the box compares with the next state.
func (p *process) reset() error {
	if err := p.Stop(stopGrace); err != nil {
		return err
	}

	// The program may open its own files after it has given up root. The parent directory keeps other users out.
	if err := os.MkdirAll(filepath.Dir(p.Dir), 0o700); err != nil {
		return err
	}
	if err := os.MkdirAll(p.Dir, 0o711); err != nil {
		return err
	}
	if err := os.Chmod(p.Dir, 0o711); err != nil {
		return err
	}

	entries, err := os.ReadDir(p.Dir)
	for _, e := range entries {
		if e.Name() != upFile {
			err = errors.Join(err, os.RemoveAll(p.Path(e.Name())))
		}
	}
	return err
}

// launch starts a program that stays in the foreground, and waits until ready returns true.
func (p *process) launch(ctx context.Context, ready func() bool, args ...string) error {
	// The shell writes the PID file before the program runs, so no crash of the agent can leave an unknown process.
	args = append([]string{"sh", "-c", `echo $$ > ` + child.PIDFile + ` && exec "$@"`, "sh"}, args...)

	var exited <-chan error
	err := p.kernel.InBoxNamespace(p.namespace, func() error {
		c, err := p.Command(ctx, systemd.Host{}, args...)
		if err != nil {
			return err
		}
		exited, err = p.Start(c)
		return err
	})
	if err != nil {
		return err
	}

	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	for !ready() {
		select {
		case <-exited:
			return fmt.Errorf("the %s has exited: %s", p.Description, p.lastLogLines())
		case <-ctx.Done():
			return fmt.Errorf("the %s does not answer after its start: %s", p.Description, p.lastLogLines())
		case <-time.After(10 * time.Millisecond):
		}
	}
	return nil
}

// logTail returns the end of the log.
func (p *process) logTail() string {
	f, err := os.Open(p.Path(p.Log))
	if err != nil {
		return ""
	}
	defer f.Close()

	_, _ = f.Seek(-logTailBytes, io.SeekEnd) // fails for a shorter log, which is then read from its start
	text, _ := io.ReadAll(f)                 // the log only adds detail
	return strings.TrimSpace(string(text))
}

func (p *process) lastLogLines() string {
	lines := strings.Split(p.logTail(), "\n")
	return strings.Join(lines[max(0, len(lines)-3):], "; ")
}

// trimLog empties the log if it exceeds maxLogBytes. Anybody who reaches a tunnel's address could otherwise fill the
// host's memory.
func (p *process) trimLog() {
	if info, err := os.Stat(p.Path(p.Log)); err == nil && info.Size() > maxLogBytes {
		_ = os.Truncate(p.Path(p.Log), 0) // the next poll tries again
	}
}

// nobody returns the unprivileged user, and the name of its group, which differs between distributions.
func nobody() (u *user.User, group string, err error) {
	if u, err = user.Lookup("nobody"); err != nil {
		return nil, "", err
	}
	g, err := user.LookupGroupId(u.Gid)
	if err != nil {
		return nil, "", err
	}
	return u, g.Name, nil
}
