package balancer

import (
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/child"
	"github.com/micacloud/mica/internal/child/systemd"
)

// A node is the HAProxy that serves one load balancer on this host. These are the files in its working directory, and a
// limit for its log.
const (
	configFile   = "haproxy.cfg"
	masterSocket = "master.sock" // the socket on which HAProxy's master process accepts commands
	chrootDir    = child.Jail    // the directory to which HAProxy's worker processes are confined
	logSocket    = "log.sock"    // the socket in chrootDir to which the workers send their access log
	maxLogLine   = 8192          // in bytes
)

// Installed reports whether this host has HAProxy.
func Installed() bool {
	_, err := exec.LookPath("haproxy")
	return err == nil
}

// Dir returns the directory of the load balancer node with the given network interface ID.
func Dir(runDir, eni string) string { return filepath.Join(runDir, "balancers", eni) }

// Sweep stops the load balancer nodes for whose network interface ID keep returns false, and removes their files.
func Sweep(runDir string, keep func(eni string) bool) error {
	return child.Sweep(Dir(runDir, ""), 0, keep)
}

// haproxy controls one HAProxy master process, identified by its working directory. The master's workers exit with it.
type haproxy struct{ child.Daemon }

// haproxyIn returns the controller of the HAProxy whose working directory is dir. It starts nothing.
func haproxyIn(dir string) haproxy {
	return haproxy{child.Daemon{Description: "load balancer node", Dir: dir}}
}

// start starts HAProxy as a daemon in the calling thread's network namespace.
func (h haproxy) start(ctx context.Context, host systemd.Host) error {
	// -W selects master-worker mode, -D runs HAProxy as a daemon, and -S opens the master's command socket.
	c, err := h.Command(ctx, host, "haproxy", "-W", "-D", "-f", configFile, "-p", child.PIDFile, "-S", "unix@"+masterSocket)
	if err != nil {
		return err
	}
	return h.run(c)
}

// run runs the haproxy program. If that fails, the error includes the alerts that it printed.
func (h haproxy) run(c *exec.Cmd) error {
	if err := h.Run(c); err != nil {
		log := h.Read(child.LogFile)
		return fmt.Errorf("haproxy: %w: %s", err, log[max(0, strings.Index(log, "[ALERT]")):])
	}
	return nil
}

// write replaces the configuration file and the certificates and response bodies that it refers to.
func (h haproxy) write(files map[string][]byte) error {
	entries, err := os.ReadDir(h.Dir)
	for _, e := range entries {
		if ext := filepath.Ext(e.Name()); (ext == ".pem" || ext == ".body") && files[e.Name()] == nil {
			err = errors.Join(err, os.Remove(filepath.Join(h.Dir, e.Name())))
		}
	}
	for name, content := range files {
		err = errors.Join(err, os.WriteFile(filepath.Join(h.Dir, name), content, 0o600))
	}
	return err
}

// reload checks the new configuration and starts a new worker, which takes over the listening sockets. The old worker
// finishes its connections.
func (h haproxy) reload(ctx context.Context, want configuration) error {
	if err := h.write(want.files); err != nil {
		return err
	}
	if err := h.run(exec.Command("haproxy", "-c", "-f", configFile)); err != nil {
		return err
	}

	_, _ = h.query("reload") // the master may close the connection without an answer
	return h.waitForVersion(ctx, want.version)
}

// waitForVersion waits until the current worker runs the given version of the configuration.
func (h haproxy) waitForVersion(ctx context.Context, version string) error {
	ctx, cancel := context.WithTimeout(ctx, 20*time.Second)
	defer cancel()
	for h.version() != version {
		if !backoff.Sleep(ctx, 20*time.Millisecond) {
			return errors.New("haproxy has not started a worker with the new configuration")
		}
	}
	return nil
}

// version returns the version of the current worker's configuration, or "" if HAProxy does not answer.
func (h haproxy) version() string {
	info, _ := h.query("@1 show info")
	_, rest, _ := strings.Cut(info, "\ndescription: ")
	version, _, _ := strings.Cut(rest, "\n")
	return version
}

// query sends a command to the master and returns the response. The master passes commands with the prefix "@1" to the
// current worker.
func (h haproxy) query(command string) (string, error) {
	c, err := h.Dial(masterSocket)
	if err != nil {
		return "", err
	}
	defer c.Close()

	_, err = io.WriteString(c, command+"\n")
	if err := errors.Join(err, c.SetDeadline(time.Now().Add(5*time.Second)), c.CloseWrite()); err != nil {
		return "", fmt.Errorf("send %q to haproxy: %w", command, err)
	}
	text, err := io.ReadAll(c)
	return strings.TrimSpace(string(text)), err
}

// execute runs commands in the current worker, and returns an error for the last command that HAProxy refused. It
// ignores a refused "del": a server that still has connections cannot be deleted, and the next update tries again.
func (h haproxy) execute(commands []string) (refused error) {
	for _, c := range commands {
		answer, err := h.query("@1 " + c)
		if err != nil {
			return err
		}
		if answer != "" && !strings.Contains(answer, "New server registered") && !strings.HasPrefix(c, "del ") {
			refused = fmt.Errorf("haproxy: %s: %s", c, answer)
		}
	}
	return refused
}

// statRow is one row of HAProxy's statistics, by column name.
type statRow map[string]string

// isServer reports whether the row describes one target, and not the totals of a frontend or backend.
func (s statRow) isServer() bool { return s["type"] == "2" }

// number returns the numeric value in a column.
func (s statRow) number(column string) float64 {
	n, _ := strconv.ParseFloat(s[column], 64) // an empty column counts as zero
	return n
}

// stats returns all rows of HAProxy's statistics. A target's key is "backend/server". The totals of a frontend or
// backend have the keys "name/FRONTEND" and "name/BACKEND".
func (h haproxy) stats() (map[string]statRow, error) {
	text, err := h.query("@1 show stat")
	if err != nil {
		return nil, err
	}

	rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(text, "# "))).ReadAll()
	if err != nil || !strings.HasPrefix(text, "# pxname,svname") {
		return nil, fmt.Errorf("cannot parse haproxy's statistics: %.100q", text)
	}

	out := map[string]statRow{}
	for _, row := range rows[1:] {
		s := statRow{}
		for i, value := range row {
			if value != "" {
				s[rows[0][i]] = value
			}
		}
		out[row[0]+"/"+row[1]] = s
	}
	return out, nil
}
