package cephnode

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/ceph"
	"github.com/micacloud/mica/internal/child"
)

// processes is the system of a machine without systemd and device-mapper. The daemons outlive the agent, but only it starts them.
type processes struct{ runDir string }

func (p processes) child(d daemon) child.Daemon {
	return child.Daemon{Description: d.unit(), Dir: filepath.Join(p.runDir, "ceph", d.Kind+"-"+d.ID)}
}

func (p processes) start(ctx context.Context, d daemon) error {
	process := p.child(d)
	if process.PID() != 0 {
		return nil
	}
	args := []string{"ceph-" + d.Kind, "-f", "--name", d.entity()}
	if d.isMount() {
		unmount()
		args = strings.Fields(mountCommand(d))
	} else if d.Kind == "radosgw" {
		args[0] = d.Kind
	} else if d.Kind == "osd" {
		// Since Debian 13, the default is a relative path, which works only in the directory "/", where systemd starts a daemon.
		classes, err := run(ctx, "", "ceph-conf", "--name", d.entity(), "--show-config-value", "osd_class_dir")
		if err != nil {
			return err
		}
		args = append(args, "--osd-class-dir", filepath.Join("/", classes))
	}
	if err := errors.Join(os.MkdirAll(process.Dir, 0o700), os.MkdirAll("/run/ceph", 0o755)); err != nil {
		return err
	}
	if d.isMount() {
		_ = os.Mkdir(ceph.Mount, 0o755) // ceph-fuse says if it is missing
	}

	c := exec.Command(args[0], append(args[1:], "--chdir", process.Dir)...)
	if _, err := process.Start(c); err != nil {
		return err
	}
	return os.WriteFile(process.Path(child.PIDFile), []byte(strconv.Itoa(c.Process.Pid)), 0o600)
}

func (p processes) stop(_ context.Context, d daemon) error { return p.child(d).Stop(10 * time.Second) }

func (p processes) halt(ctx context.Context, d daemon) error { return p.stop(ctx, d) }

// restart leaves the start to Node.Run.
func (p processes) restart(ctx context.Context, d daemon) error { return p.stop(ctx, d) }

func (processes) prepare(ctx context.Context, disk, uuid string) error {
	key, err := run(ctx, "", "ceph-authtool", "--gen-print-key")
	if err != nil {
		return err
	}
	id, err := run(ctx, fmt.Sprintf(`{"cephx_secret": %q}`, key), "ceph", "osd", "new", uuid, "-i", "-")
	if err != nil {
		return err
	}

	dir := daemon{"osd", id}.dir()
	keyring := fmt.Sprintf("[osd.%s]\nkey = %s\n", id, key)
	if err := errors.Join(os.MkdirAll(dir, 0o755), os.Symlink(disk, dir+"/block"), write(dir+"/keyring", keyring, 0o600)); err != nil {
		return err
	}
	return do(ctx, "ceph-osd", "--mkfs", "-i", id, "--osd-uuid", uuid)
}

// The lab starts the guardian, and an OSD's directory is an ordinary one.
func (processes) startGuardian(context.Context) error              { return nil }
func (processes) release(context.Context, string) error            { return nil }
func (processes) activate(context.Context, daemon, string) error   { return nil }
func (processes) deactivate(context.Context, daemon, string) error { return nil }
