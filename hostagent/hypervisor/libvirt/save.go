package libvirt

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"strings"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"
	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/base/backoff"
)

// A saved guest consists of its XML definition, a zero byte, and its memory in the format that QEMU sends in a live
// migration. libvirt's own save and restore are unsuitable: they write the memory to an unencrypted file, and cannot
// restore it as a different guest. So the driver tells QEMU directly to migrate to, or from, a Unix socket that Mica
// serves.

var _ hypervisor.MemorySaver = (*Driver)(nil)

// Save implements hypervisor.MemorySaver.
func (d *Driver) Save(ctx context.Context, instance string, epoch int64, to io.Writer) error {
	if err := d.save(ctx, instance, epoch, to); err != nil {
		return fmt.Errorf("save %s/%d: %w", instance, epoch, err)
	}
	return nil
}

// save pauses a guest, and writes its definition and memory to the writer to.
func (d *Driver) save(ctx context.Context, instance string, epoch int64, to io.Writer) error {
	dom, _, err := d.activeDevices(ctx, instance, epoch)
	if err != nil {
		return err
	}
	if running, err := d.activeBackup(ctx, dom); err != nil {
		return err
	} else if running != nil {
		return errors.New("a backup of the guest's disks is in progress")
	}
	allowBalloon, err := d.keepBalloonReleased(ctx, instance, dom)
	if err != nil {
		return err
	}
	defer allowBalloon()

	socket, err := d.prepareMemorySocket(ctx, instance)
	if err != nil {
		return err
	}
	listener, err := net.ListenUnix("unix", &net.UnixAddr{Name: socket})
	if err != nil {
		return fmt.Errorf("listen for the guest's memory: %w", err)
	}
	defer listener.Close()
	if err := os.Chmod(socket, 0o666); err != nil { // safe, because only QEMU can enter the directory
		return err
	}

	allow, err := d.stopDiskJobs(ctx, instance, dom)
	if err != nil {
		return err
	}
	defer allow()

	var definition string
	err = d.callQEMU(ctx, instance, d.opt.CallLimit, false, func(l *golibvirt.Libvirt) (err error) {
		if err := pauseForSave(l, dom); err != nil {
			return err
		}
		if definition, err = d.savedDefinition(l, dom); err != nil {
			return err
		}

		// Lift QEMU's default bandwidth limit, which is meant for networks.
		q := qmp{l, dom}
		if err := errors.Join(q.disableMigrationHandshakes(), q.execute("migrate-set-parameters", map[string]any{"max-bandwidth": 1 << 40}, nil)); err != nil {
			return err
		}
		return q.execute("migrate", map[string]any{"uri": "unix:" + socket}, nil)
	})
	if err != nil {
		return err
	}

	_ = listener.SetDeadline(time.Now().Add(d.opt.CallLimit))
	conn, err := listener.Accept()
	if err != nil {
		return fmt.Errorf("wait for QEMU to send the guest's memory: %w", err)
	}

	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	_, err = io.Copy(to, io.MultiReader(strings.NewReader(definition+"\x00"), conn))
	_ = conn.Close()

	// Wait even after an error, because the guest cannot resume before the migration has ended.
	return errors.Join(err, d.waitForMigration(ctx, instance, dom))
}

// pauseForSave pauses a guest so that QEMU can save it.
func pauseForSave(l *golibvirt.Libvirt, dom golibvirt.Domain) error {
	var state struct{ Status string }
	if err := (qmp{l, dom}).execute("query-status", map[string]any{}, &state); err != nil {
		return err
	}
	if state.Status == "postmigrate" { // an earlier save was interrupted; QEMU saves a guest again only after it has run
		if err := l.DomainResume(dom); err != nil {
			return err
		}
	}
	return l.DomainSuspend(dom)
}

// disableMigrationHandshakes turns off the migration options that make QEMU wait for the destination or for libvirt, or
// send its records of changed disk blocks (dirty bitmaps). An earlier migration between hosts may have left them on.
func (q qmp) disableMigrationHandshakes() error {
	var off []any
	for _, name := range []string{"return-path", "pause-before-switchover", "dirty-bitmaps"} {
		off = append(off, map[string]any{"capability": name, "state": false})
	}
	return q.execute("migrate-set-capabilities", map[string]any{"capabilities": off}, nil)
}

// prepareMemorySocket returns the path for the socket that carries a guest's memory, and removes any stale socket
// there.
func (d *Driver) prepareMemorySocket(ctx context.Context, instance string) (string, error) {
	path, err := d.DiskSocket(ctx, instance, "memory")
	if err != nil {
		return "", err
	}
	return path, os.RemoveAll(path)
}

// waitForMigration waits until QEMU has finished sending or receiving a guest's memory.
func (d *Driver) waitForMigration(ctx context.Context, instance string, dom golibvirt.Domain) error {
	ctx, cancel := context.WithTimeout(ctx, d.opt.StartLimit)
	defer cancel()
	for {
		var m struct {
			Status string
			Error  string `json:"error-desc"`
		}
		err := d.callQEMU(ctx, instance, d.opt.CallLimit, false, func(l *golibvirt.Libvirt) error {
			return qmp{l, dom}.execute("query-migrate", map[string]any{}, &m)
		})
		switch {
		case err != nil || m.Status == "completed":
			return err
		case m.Status == "failed" || m.Status == "cancelled":
			return fmt.Errorf("QEMU's transfer %s: %s", m.Status, m.Error)
		}
		if !backoff.Sleep(ctx, 5*time.Millisecond) {
			return ctx.Err()
		}
	}
}

// Restore implements hypervisor.MemorySaver.
func (d *Driver) Restore(ctx context.Context, spec hypervisor.Spec, from io.Reader) error {
	fail := func(err error) error { return fmt.Errorf("restore %s/%d: %w", spec.Instance, spec.Epoch, err) }

	in := bufio.NewReaderSize(from, 1<<20)
	saved, err := in.ReadSlice(0)
	if err != nil {
		return fail(err)
	}

	var later []hypervisor.Device
	err = d.startTuned(ctx, d.withHostSettings(ctx, spec), func(spec hypervisor.Spec) error {
		def, lacking, err := definitionForRestore(d.opt.Prefix, string(saved[:len(saved)-1]), spec)
		if err != nil {
			return fail(err)
		}
		if err := d.compareSavedCPU(ctx, spec, def); err != nil {
			return fail(err)
		}
		later = lacking
		if err := d.start(ctx, spec, def.Marshal); err != nil {
			return err
		}
		if err := d.checkFeaturesKept(ctx, spec.Instance, def.CPU); err != nil {
			return fail(err)
		}
		return nil
	})
	if err != nil {
		return err
	}

	if err := d.loadMemory(ctx, spec.Instance, in); err != nil {
		return fail(err)
	}

	// The saved memory fits only the saved guest's hardware, so additional devices are hot-plugged afterwards.
	for _, dev := range later {
		if err := d.Plug(ctx, spec.Instance, spec.Epoch, dev, hypervisor.Up); err != nil {
			return fail(err)
		}
	}
	return nil
}

// cpuComment and endComment enclose the host's processor model, in an XML comment after a saved definition. The
// definition does not name the model if the guest simply sees the host's processor (host-passthrough). Older releases
// of Mica ignore the comment.
const cpuComment, endComment = "<!-- host processor: ", " -->"

// appendCPUComment records the host's processor model after a guest's definition, so that checkCPU can compare it.
func appendCPUComment(definition, cpu string) string {
	return definition + cpuComment + cpu + endComment
}

// checkCPU fails if the saved definition records another processor model than cpu, which is this host's model. QEMU
// would load the memory anyway, and the guest would crash at the first instruction that this processor lacks.
func checkCPU(saved, cpu string) error {
	_, was, _ := strings.Cut(saved, cpuComment)
	if was = strings.TrimSuffix(was, endComment); was != "" && cpu != "" && was != cpu {
		return fmt.Errorf("the memory was saved on CPU model %s and cannot be restored on this host's %s", was, cpu)
	}
	return nil
}

// definitionForRestore returns the definition of a guest that waits for saved memory. It also returns the devices of spec
// that the saved guest lacked.
func definitionForRestore(prefix, saved string, spec hypervisor.Spec) (def *libvirtxml.Domain, later []hypervisor.Device, err error) {
	if err := checkCPU(saved, spec.Host.CPU); err != nil {
		return nil, nil, err
	}

	var was libvirtxml.Domain
	if err := was.Unmarshal(saved); err != nil {
		return nil, nil, err
	}
	if was.Devices == nil || len(was.Devices.Disks) == 0 {
		return nil, nil, errors.New("the saved guest has no disk")
	}

	// The memory may have been saved by another instance, as a template for fast launches. Replace that instance's UUID
	// and root disk serial number, so that the comparisons below accept them.
	was.UUID, was.Devices.Disks[0].Serial = hypervisor.UUID(spec.Instance), spec.Disks[0].Serial

	disks, nics := spec.Disks, spec.NICs
	spec.Disks, spec.NICs = nil, nil
	for _, n := range nics {
		if slices.ContainsFunc(was.Devices.Interfaces, hasMAC(n.MAC)) {
			spec.NICs = append(spec.NICs, n)
		} else {
			later = append(later, n)
		}
	}
	for _, disk := range disks {
		if slices.ContainsFunc(was.Devices.Disks, func(d libvirtxml.DomainDisk) bool { return d.Serial == disk.Serial && !isEmptyDrive(d) }) {
			spec.Disks = append(spec.Disks, disk)
		} else {
			later = append(later, disk)
		}
	}

	if def, err = inheritHardware(prefix, &was, spec); err != nil {
		return nil, nil, err
	}

	// QEMU does not boot, but waits for the command migrate-incoming.
	addQEMUArgs(def, "-incoming", "defer")
	return def, later, nil
}

// loadMemory sends saved memory to a QEMU that was started with "-incoming defer".
func (d *Driver) loadMemory(ctx context.Context, instance string, from io.Reader) error {
	dom, _, err := d.find(ctx, instance)
	if err != nil {
		return err
	}

	socket, err := d.prepareMemorySocket(ctx, instance)
	if err != nil {
		return err
	}
	defer os.Remove(socket)

	err = d.callQEMU(ctx, instance, d.opt.CallLimit, false, func(l *golibvirt.Libvirt) error {
		return qmp{l, dom}.execute("migrate-incoming", map[string]any{"uri": "unix:" + socket}, nil)
	})
	if err != nil {
		return err
	}

	conn, err := net.Dial("unix", socket)
	if err != nil {
		return fmt.Errorf("connect to QEMU to load the guest's memory: %w", err)
	}
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	_, err = io.Copy(conn, from)
	_ = conn.Close()
	if err != nil {
		return fmt.Errorf("load the guest's memory: %w", err)
	}
	return d.waitForMigration(ctx, instance, dom)
}
