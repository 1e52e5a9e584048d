package machine

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/servicequotas"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/instancesnapshot"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/internal/base/filelock"
	"github.com/micacloud/mica/internal/base/ptr"
)

// An export writes into a hidden directory inside its destination, and moves the files out when all are complete.
const (
	exportWorkDir   = ".mica-export"
	exportStateFile = "state.json"
)

// exportState is what an interrupted export needs to continue.
type exportState struct {
	Plan *exportPlan
	// Snapshot is the name of the temporary snapshot. It is saved before the snapshot is requested, so that none is forgotten.
	Snapshot string
	// Next has, for each disk, the index of the block before which the file is complete and flushed.
	Next []int64
	// Written means that all files are complete, and that some may already have their final names.
	Written bool
}

// exporter is one run of mica export.
type exporter struct {
	instancesnapshot.Client
	flags    exportFlags
	dir      string // absolute
	instance *gen.Instance
	notFound error // why there is no instance; an unfinished export needs only its snapshot

	state    exportState
	snapshot *instancesnapshot.Snapshot // nil while it does not exist
	kvm      bool
}

func (e *exporter) work(name string) string { return filepath.Join(e.dir, exportWorkDir, name) }

func mayExist(path string) bool {
	_, err := os.Lstat(path)
	return !errors.Is(err, os.ErrNotExist)
}

// unfinished reports whether the directory has an export to continue.
func (e *exporter) unfinished() bool { return mayExist(e.work(exportStateFile)) }

// lock creates the work directory, and keeps other exports out of it. unlock removes it unless the export is unfinished.
func (e *exporter) lock() (unlock func(), err error) {
	if err := os.MkdirAll(e.dir, 0o755); err != nil { // QEMU's user must reach the files
		return nil, err
	}
	if err := os.MkdirAll(e.work(""), 0o700); err != nil {
		return nil, err
	}

	lock, err := filelock.Try(e.work("lock"), os.O_RDWR|os.O_CREATE)
	if errors.Is(err, filelock.ErrLocked) {
		return nil, fmt.Errorf("another export is writing to %s; wait for it, or choose another directory", e.dir)
	}
	return func() {
		if !e.unfinished() {
			_ = os.RemoveAll(e.work(""))
		}
		_ = lock.Close()
		_ = os.Remove(e.work("")) // NFS keeps an open file in its directory
	}, err
}

// load reads the state of an unfinished export, if there is one, and looks for its snapshot.
func (e *exporter) load(ctx context.Context, name string) error {
	text, err := os.ReadFile(e.work(exportStateFile))
	switch s := &e.state; {
	case errors.Is(err, os.ErrNotExist):
		return nil
	case err != nil:
		return err
	case json.Unmarshal(text, s) != nil || s.Plan == nil || len(s.Next) != len(s.Plan.Disks):
		return fmt.Errorf("the record of an earlier export is damaged; delete %s, and see `mica snapshots` for its snapshot", e.work(""))
	case e.notFound != nil && s.Plan.Instance != name && s.Plan.Name != domainName(name):
		return e.notFound
	case e.notFound == nil && s.Plan.Instance != *e.instance.InstanceId:
		return fmt.Errorf("%s has an unfinished export of %s; choose another directory, or finish that export", e.dir, s.Plan.Instance)
	}

	all, err := e.List(ctx, e.state.Plan.Instance)
	for _, s := range all {
		if s.Name == e.state.Snapshot {
			e.snapshot = s
		}
	}
	return err
}

func (e *exporter) save() error {
	text, err := json.Marshal(e.state)
	if err != nil {
		return err
	}
	return atomicfile.Write(e.work(exportStateFile), text, 0o600)
}

// prepare decides what to write. Partial files without their snapshot are useless, so such an export begins again.
func (e *exporter) prepare(ctx context.Context) (err error) {
	if e.snapshot != nil {
		e.Progress("Continuing the export of the disks as they were at " + cli.Local(e.snapshot.Created))
	} else if !e.state.Written {
		if e.notFound != nil {
			return e.notFound
		}
		plan, err := describeForExport(ctx, e.API, e.instance)
		if err != nil {
			return err
		}
		e.state = exportState{Plan: plan, Snapshot: "export-" + strings.ToLower(rand.Text()[:10]), Next: make([]int64, len(plan.Disks))}
	}

	e.kvm, err = e.usesKVM(ctx)
	return err
}

// check finds the problems that can be known before a snapshot is taken.
func (e *exporter) check(ctx context.Context) error {
	p := e.state.Plan
	if e.state.Written {
		return nil
	}
	for _, name := range p.files() {
		if err := e.checkFree(name); err != nil {
			return err
		}
	}

	for _, program := range []string{"qemu-img", "qemu-nbd"} {
		if _, err := exec.LookPath(program); err != nil {
			return fmt.Errorf("%s is not installed; install the package qemu-utils (qemu-img on Fedora)", program)
		}
	}
	if p.UEFI {
		if _, err := exportFirmware(p.Arch, false); err != nil {
			return err
		}
	}

	if !e.flags.decrypt && slices.ContainsFunc(p.Disks, func(d exportDisk) bool { return d.Encrypted }) {
		return errors.New("the instance has encrypted volumes, and their files would not be encrypted; add --decrypt to allow that")
	}
	return e.checkQuota(ctx)
}

// checkQuota refuses an export whose temporary snapshot would exceed the quota snapshots-per-region. It finds nothing for a user
// who may not read quotas.
func (e *exporter) checkQuota(ctx context.Context) error {
	quota, err := client.Do(ctx, e.API, &servicequotas.GetServiceQuotaRequest{ServiceCode: new("ebs"), QuotaCode: new("L-309BACF6")})
	if err != nil || e.snapshot != nil {
		return nil
	}
	own, _ := client.Do(ctx, e.API, &gen.DescribeSnapshotsRequest{OwnerIds: []string{"self"}})
	if limit, needed := int(ptr.Val(quota.Quota.Value)), len(e.state.Plan.Disks); len(own.Snapshots)+needed > limit {
		return fmt.Errorf("the export needs %s, but the account has %d of the %d that its quota snapshots-per-region allows; "+
			"delete snapshots, or ask for a higher quota", cli.Counted(needed, "temporary snapshot"), len(own.Snapshots), limit)
	}
	return nil
}

func (e *exporter) checkFree(name string) error {
	if path := filepath.Join(e.dir, name); mayExist(path) {
		return fmt.Errorf("%s already exists; move it away, or choose another directory", path)
	}
	return nil
}

// run does what remains of the export.
func (e *exporter) run(ctx context.Context) error {
	if !e.state.Written {
		if err := e.write(ctx); err != nil {
			return err
		}
	}

	for _, name := range e.state.Plan.files() {
		if !mayExist(e.work(name)) { // an earlier run has moved it
			continue
		}
		if err := e.checkFree(name); err != nil {
			return err
		}
		if err := os.Rename(e.work(name), filepath.Join(e.dir, name)); err != nil {
			return err
		}
		failpoint.Hit("export-moved")
	}
	if err := atomicfile.SyncDir(e.dir); err != nil {
		return err
	}

	if err := e.cleanUp(ctx); err != nil {
		return fmt.Errorf("the files in %s are complete, but the export could not clean up: %w", e.dir, err)
	}
	return nil
}

// write fills the work directory.
func (e *exporter) write(ctx context.Context) error {
	if err := e.takeSnapshot(ctx); err != nil {
		return err
	}
	if err := e.writeDefinition(ctx); err != nil {
		return err
	}

	saved := slices.DeleteFunc(e.snapshot.Disks, func(d instancesnapshot.Disk) bool { return d.Snapshot == "" })
	for n, disk := range e.state.Plan.Disks {
		at := slices.IndexFunc(saved, func(d instancesnapshot.Disk) bool { return d.Device == disk.Device })
		if at < 0 || len(saved) != len(e.state.Plan.Disks) {
			return errors.Join(errors.New("a volume was attached or detached when the export began; try again"), e.cleanUp(ctx))
		}
		if err := e.download(ctx, n, saved[at]); err != nil {
			return fmt.Errorf("download %s: %w", exportDiskFile(n), err)
		}
	}

	e.state.Written = true
	return e.save()
}

// takeSnapshot creates the temporary snapshot unless it exists, and waits until it can be read.
func (e *exporter) takeSnapshot(ctx context.Context) error {
	if e.snapshot == nil {
		// A user who cannot see the snapshot could neither read nor delete it.
		if _, err := e.List(ctx, e.state.Plan.Instance); err != nil {
			return err
		}
		if err := e.save(); err != nil {
			return err
		}

		id, err := e.Create(ctx, e.state.Plan.Instance, e.state.Snapshot)
		if client.Refused(err) {
			err = errors.Join(err, e.cleanUp(ctx))
		}
		if err != nil {
			return fmt.Errorf("take a temporary snapshot: %w", err)
		}
		failpoint.Hit("export-snapshot")
		e.snapshot = &instancesnapshot.Snapshot{ID: id}
	}

	s, err := e.Wait(ctx, e.snapshot.ID)
	if err == nil {
		e.snapshot = s
	} else if s != nil && s.State == instancesnapshot.Failed {
		err = errors.Join(err, e.cleanUp(ctx))
	}
	return err
}

func (e *exporter) abort(ctx context.Context) error {
	if !e.unfinished() {
		return fmt.Errorf("%s has no unfinished export", e.dir)
	}
	return e.cleanUp(ctx)
}

// cleanUp deletes the snapshot, and then the state. Unlocking removes the rest.
func (e *exporter) cleanUp(ctx context.Context) error {
	if e.snapshot != nil {
		if err := e.Delete(ctx, e.snapshot.ID); err != nil {
			return fmt.Errorf("delete the temporary snapshot %s: %w", e.state.Snapshot, err)
		}
	}
	return os.Remove(e.work(exportStateFile))
}
