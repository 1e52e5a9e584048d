package balancer

import (
	"bytes"
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/child/systemd"
)

// Names in a node's folder, which is HAProxy's working directory.
const (
	configFile   = "haproxy.cfg"
	pidFile      = "pid"
	masterSocket = "master.sock"
	jail         = "jail" // the root of workers
	logSocket    = "log.sock"
	maxLogLine   = 8192
)

// Installed reports whether this host has HAProxy.
func Installed() bool {
	_, err := exec.LookPath("haproxy")
	return err == nil
}

// Dir returns the folder of the node that has an interface.
func Dir(runDir, eni string) string { return filepath.Join(runDir, "balancers", eni) }

// Sweep ends the nodes that are not to be kept, and removes their files.
func Sweep(runDir string, keep func(eni string) bool) error {
	entries, err := os.ReadDir(Dir(runDir, ""))
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	for _, e := range entries {
		if dir := Dir(runDir, e.Name()); !keep(e.Name()) {
			haproxy{dir}.stop()
			err = errors.Join(err, os.RemoveAll(dir))
		}
	}
	return err
}

// haproxy is the master process that works in a folder, with its workers.
type haproxy struct{ dir string }

// master returns its process id, 0 if it does not run. An id may have gone to another process, which works elsewhere.
func (h haproxy) master() int {
	text, _ := os.ReadFile(filepath.Join(h.dir, pidFile))
	pid, _ := strconv.Atoi(strings.TrimSpace(string(text)))
	its, _ := os.Stat(fmt.Sprintf("/proc/%d/cwd", pid))
	if ours, _ := os.Stat(h.dir); os.SameFile(its, ours) {
		return pid
	}
	return 0
}

// start leaves HAProxy running in the calling thread's network namespace.
func (h haproxy) start(ctx context.Context, host systemd.Host) (err error) {
	args := []string{"haproxy", "-W", "-D", "-f", configFile, "-p", pidFile, "-S", "unix@" + masterSocket}
	if host.RunsMica() {
		if args, err = host.Command(ctx, systemd.Unit{Description: "load balancer node", Scope: true}, args...); err != nil {
			return fmt.Errorf("cannot start haproxy: %w", err)
		}
	}
	return h.run(args...)
}

func (h haproxy) run(args ...string) error {
	out, err := os.Create(filepath.Join(h.dir, "messages")) // a pipe would end with the agent
	if err != nil {
		return err
	}
	defer out.Close()
	c := exec.Command(args[0], args[1:]...)
	c.Dir, c.Env, c.Stdout, c.Stderr = h.dir, []string{"PATH=" + os.Getenv("PATH")}, out, out
	if err := c.Run(); err != nil {
		text, _ := os.ReadFile(out.Name())
		return fmt.Errorf("haproxy: %w: %s", err, text[max(0, bytes.Index(text, []byte("[ALERT]"))):])
	}
	return nil
}

// stop kills the master. Workers end with it.
func (h haproxy) stop() {
	if pid := h.master(); pid != 0 {
		_ = unix.Kill(pid, unix.SIGKILL) // it may have ended by itself
	}
	for end := time.Now().Add(time.Second); h.master() != 0 && time.Now().Before(end); {
		time.Sleep(5 * time.Millisecond)
	}
}

// write replaces the configuration, and the certificates and bodies that it names.
func (h haproxy) write(files map[string][]byte) error {
	entries, err := os.ReadDir(h.dir)
	for _, e := range entries {
		if ext := filepath.Ext(e.Name()); (ext == ".pem" || ext == ".body") && files[e.Name()] == nil {
			err = errors.Join(err, os.Remove(filepath.Join(h.dir, e.Name())))
		}
	}
	for name, content := range files {
		err = errors.Join(err, os.WriteFile(filepath.Join(h.dir, name), content, 0o600))
	}
	return err
}

// reload starts a new worker, which takes over the listening sockets. The old one finishes its connections.
func (h haproxy) reload(ctx context.Context, want configuration) error {
	if err := h.write(want.files); err != nil {
		return err
	}
	if err := h.run("haproxy", "-c", "-f", configFile); err != nil {
		return err
	}
	_, _ = h.ask("reload") // the master may close the connection without an answer
	return h.await(ctx, want.version)
}

func (h haproxy) await(ctx context.Context, version string) error {
	ctx, cancel := context.WithTimeout(ctx, 20*time.Second)
	defer cancel()
	for h.version() != version {
		if !sleep(ctx, 20*time.Millisecond) {
			return errors.New("haproxy has not started a worker with the new configuration")
		}
	}
	return nil
}

// version returns that of the current worker's configuration; empty if there is no answer.
func (h haproxy) version() string {
	info, _ := h.ask("@1 show info")
	_, rest, _ := strings.Cut(info, "\ndescription: ")
	version, _, _ := strings.Cut(rest, "\n")
	return version
}

// at calls a function with a path to a file of the folder that is short enough for a socket.
func (h haproxy) at(name string, fn func(path string) error) error {
	dir, err := os.Open(h.dir)
	if err != nil {
		return err
	}
	defer dir.Close()
	return fn(fmt.Sprintf("/proc/self/fd/%d/%s", dir.Fd(), name))
}

// ask sends a command to the master, which passes what begins with @1 on to the current worker.
func (h haproxy) ask(command string) (answer string, err error) {
	err = h.at(masterSocket, func(path string) error {
		c, err := net.DialUnix("unix", nil, &net.UnixAddr{Name: path})
		if err != nil {
			return err
		}
		defer c.Close()
		_, err = io.WriteString(c, command+"\n")
		if err := errors.Join(err, c.SetDeadline(time.Now().Add(5*time.Second)), c.CloseWrite()); err != nil {
			return err
		}
		text, err := io.ReadAll(c)
		answer = strings.TrimSpace(string(text))
		return err
	})
	return answer, err
}

// do has the worker carry out commands. A server that still has connections cannot be deleted: the next look tries again.
func (h haproxy) do(commands []string) (refused error) {
	for _, c := range commands {
		answer, err := h.ask("@1 " + c)
		if err != nil {
			return err
		}
		if answer != "" && !strings.Contains(answer, "New server registered") && !strings.HasPrefix(c, "del ") {
			refused = fmt.Errorf("haproxy: %s: %s", c, answer)
		}
	}
	return refused
}

// stat is a line of HAProxy's statistics, by the names of its columns.
type stat map[string]string

func (s stat) isServer() bool { return s["type"] == "2" }

func (s stat) number(column string) float64 {
	n, _ := strconv.ParseFloat(s[column], 64) // an empty one is zero
	return n
}

// stats returns all lines, by "proxy/server". The sums of a proxy are those of the servers FRONTEND and BACKEND.
func (h haproxy) stats() (map[string]stat, error) {
	text, err := h.ask("@1 show stat")
	if err != nil {
		return nil, err
	}
	rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(text, "# "))).ReadAll()
	if err != nil || !strings.HasPrefix(text, "# pxname,svname") {
		return nil, fmt.Errorf("cannot parse haproxy's statistics: %.100q", text)
	}
	out := map[string]stat{}
	for _, row := range rows[1:] {
		s := stat{}
		for i, value := range row {
			if value != "" {
				s[rows[0][i]] = value
			}
		}
		out[row[0]+"/"+row[1]] = s
	}
	return out, nil
}
