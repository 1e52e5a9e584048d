package cephnode

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/micacloud/mica/internal/ceph"
)

// daemon is one of Ceph's processes.
type daemon struct{ Kind, ID string }

func (d daemon) dir() string { return filepath.Join(dataDir, d.Kind, "ceph-"+d.ID) }

func (d daemon) entity() string {
	if d.Kind == "radosgw" {
		return "client." + d.ID
	}
	return d.Kind + "." + d.ID
}

func (d daemon) unit() string {
	if d.isMount() {
		return "mica-cephfs.service"
	}
	return "ceph-" + d.Kind + "@" + d.ID + ".service"
}

// system is all that differs between a machine with systemd and a node of `mica lab`. Each method but prepare can be repeated.
type system interface {
	start(context.Context, daemon) error
	stop(context.Context, daemon) error
	restart(context.Context, daemon) error
	// halt stops a daemon until the next boot.
	halt(context.Context, daemon) error
	startGuardian(context.Context) error

	// prepare registers and formats an OSD, and release frees its disk.
	prepare(ctx context.Context, disk, uuid string) error
	release(ctx context.Context, uuid string) error
	// activate provides an OSD's directory, now and at each boot.
	activate(ctx context.Context, osd daemon, uuid string) error
	deactivate(ctx context.Context, osd daemon, uuid string) error
}

// units uses Debian's units and ceph-volume, so Ceph starts without Mica.
type units struct{}

// ordering makes a unit stop after the guests and after Mica. Debian's units also give up after a few failed starts, which a host
// that boots long before the others would reach.
const ordering = `[Unit]
Before=mica.service libvirt-guests.service libvirtd.service virtqemud.service
StartLimitIntervalSec=0
`

// mountUnit replaces Debian's ceph-fuse@.service, whose sandbox would hide the mount. Ceph's units are before remote-fs-pre.target.
const mountUnit = ordering + `Description=CephFS for Mica's volumes
After=network-online.target remote-fs-pre.target
Wants=network-online.target remote-fs-pre.target

[Service]
ExecStartPre=mkdir -p ` + ceph.Mount + `
ExecStart=%s
ExecStopPost=-umount --lazy --quiet ` + ceph.Mount + `
Restart=always
RestartSec=5
TimeoutStopSec=20

[Install]
WantedBy=multi-user.target
`

func unitFile(d daemon) (path, text string) {
	path = "/etc/systemd/system/" + d.unit()
	if d.isMount() {
		return path, fmt.Sprintf(mountUnit, mountCommand(d))
	}
	return path + ".d/mica.conf", ordering + "\n[Service]\nRestartSec=10\n"
}

func (units) start(ctx context.Context, d daemon) error {
	path, text := unitFile(d)
	err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), write(path, text, 0o644))
	command := []string{"systemctl", "enable", "--now", d.unit()}
	if !d.isMount() {
		err = errors.Join(err, do(ctx, "chown", "-R", "ceph:ceph", d.dir()))
	}
	if d.Kind == "osd" { // at a boot, ceph-volume starts it
		command = append(command, "--runtime")
	}
	if err != nil {
		return err
	}
	return errors.Join(do(ctx, command...), do(ctx, "sync", "-f", path, dataDir))
}

func (units) stop(ctx context.Context, d daemon) error {
	path, _ := unitFile(d)
	if d.isMount() && !exists(path) {
		return nil
	}
	command := []string{"systemctl", "disable", "--now", d.unit()}
	if d.Kind == "osd" {
		command = append(command, "--runtime")
	}
	if err := do(ctx, command...); err != nil {
		return err
	}
	if !d.isMount() {
		defer os.Remove(filepath.Dir(path)) // unless the operator has added files
	}
	return os.RemoveAll(path)
}

func (units) halt(ctx context.Context, d daemon) error { return do(ctx, "systemctl", "stop", d.unit()) }

func (units) restart(ctx context.Context, d daemon) error {
	return do(ctx, "systemctl", "try-restart", d.unit())
}

func (units) startGuardian(ctx context.Context) error {
	return do(ctx, "systemctl", "enable", "--now", "mica-guardian.service")
}

// prepare names the volume group itself, so that release finds it whenever an attempt has ended.
func (units) prepare(ctx context.Context, disk, uuid string) error {
	if err := do(ctx, "vgcreate", "--yes", "ceph-"+uuid, disk); err != nil {
		return err
	}
	if err := do(ctx, "lvcreate", "--yes", "--extents", "100%FREE", "--name", "block", "ceph-"+uuid); err != nil {
		return err
	}
	return do(ctx, "ceph-volume", "lvm", "prepare", "--bluestore", "--osd-fsid", uuid, "--data", "ceph-"+uuid+"/block")
}

func (units) release(ctx context.Context, uuid string) error {
	if do(ctx, "vgremove", "--force", "ceph-"+uuid) == nil {
		return nil
	}

	// The volume group was never created, or its disk has failed.
	if mapping := "ceph--" + strings.ReplaceAll(uuid, "-", "--") + "-block"; exists("/dev/mapper/" + mapping) {
		return do(ctx, "dmsetup", "remove", mapping)
	}
	return nil
}

func activation(osd daemon, uuid string) string {
	return fmt.Sprintf("ceph-volume@lvm-%s-%s.service", osd.ID, uuid)
}

func (units) activate(ctx context.Context, osd daemon, uuid string) error {
	if do(ctx, "systemctl", "is-active", osd.unit()) == nil {
		return nil
	}
	if err := do(ctx, "ceph-volume", "lvm", "activate", "--no-systemd", osd.ID, uuid); err != nil {
		return err
	}
	return do(ctx, "systemctl", "enable", activation(osd, uuid))
}

func (units) deactivate(ctx context.Context, osd daemon, uuid string) error {
	_ = syscall.Unmount(osd.dir(), syscall.MNT_DETACH) // a tmpfs, unless the disk had failed before this boot
	return do(ctx, "systemctl", "disable", "--now", activation(osd, uuid))
}
