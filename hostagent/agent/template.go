package agent

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/loop"
	"github.com/micacloud/mica/proto/agentpb"
)

// The messages that the fast launch agent, a service inside the guest's image, prints on the serial console.
const (
	templateBegunMessage = "mica-fast-launch: preparing" // printed early in the boot
	templateReadyMessage = "mica-fast-launch: ready"     // printed when the guest can be saved
)

const (
	templateBootTimeout = 10 * time.Minute // how long a template's guest may take to boot
	templateRetryDelay  = time.Hour        // the delay before a failed template is booted again
)

var errNoFastLaunchAgent = errors.New("the image lacks the fast launch agent (mica-fast-launch.service); images built by `mica image build debian` include it")

// templates prepares the templates for fast launch, one at a time. A template is a guest that was booted from an image
// and then saved, so that new instances can resume from it instead of booting. It consists of a volume that belongs to
// no instance, and a file of saved memory. Each template also has a folder for its console log. The folder is created
// first and removed last, so that a half-made or half-removed template can be found after a crash.
type templates struct {
	a      *Agent
	dir    string               // contains one folder for each template, named by its ID
	loop   *loop.Loop[string]   // the work queue that calls reconcile
	failed map[string]time.Time // when each template last failed; used only by the loop's single worker
}

func newTemplates(a *Agent) *templates {
	t := &templates{a: a, dir: filepath.Join(a.cfg.DataDir, "templates"), failed: map[string]time.Time{}}
	t.loop = &loop.Loop[string]{
		Name: "template", Do: t.reconcile, Keys: t.keys, Resync: 6 * a.cfg.Resync, Workers: 1, Timeout: time.Hour,
		Backoff: backoff.Between(5*time.Second, 10*time.Minute), Log: a.cfg.Log,
	}
	return t
}

// keys returns the IDs of the templates that the servers have assigned to this host, or that have a folder here.
func (t *templates) keys() iter.Seq[string] {
	var all []string
	t.a.assignments.Each("template/", func(i *agentpb.Item) { all = append(all, i.GetTemplate().GetId()) })
	here, _ := os.ReadDir(t.dir) // the folder does not exist before the first template
	for _, e := range here {
		all = append(all, e.Name())
	}
	return slices.Values(all)
}

// volumeID returns the ID of a template's volume. The ID includes a hash of the host's ID, because hosts that share
// storage may have different processors, and each then needs its own copy of the template.
func (t *templates) volumeID(id string) string {
	return ids.Volume + "-" + fmt.Sprintf("%x", sha256.Sum256([]byte(t.a.cfg.HostID+id)))[:17]
}

// ready reports whether a template is saved, and was saved with the same virtual hardware that the guest b would get on
// this host now. Saved memory cannot be resumed on different hardware.
func (t *templates) ready(id string, b *agentpb.Boot) bool {
	has, _ := t.a.cfg.Images.HasMemory(t.volumeID(id), id)
	key, _ := os.ReadFile(t.hardwareKeyFile(id))
	return has && string(key) == t.hardwareKey(b)
}

// hardwareKeyFile returns the path of the file that stores the hardwareKey with which a template was saved.
func (t *templates) hardwareKeyFile(id string) string { return filepath.Join(t.dir, id, "hardware") }

// hardwareKey returns a fingerprint of the virtual hardware that the guest b would get on this host.
func (t *templates) hardwareKey(b *agentpb.Boot) string {
	return boot.HardwareKey(t.a.cfg.Hypervisor, t.a.cfg.Accel, b.GetHardware())
}

// clone creates the root volume of a fast-launched instance as a copy of its template's volume. It does nothing for
// other volumes, or if the template is not ready. Such a volume is later created from its image as usual.
func (t *templates) clone(want *agentpb.Volume) {
	b := t.a.assignments.Boot(want.InstanceId)
	if b.GetRootVolume() != want.Id || want.Exists || want.Incoming || !ids.Valid(ids.Template, b.Memory) || !t.ready(b.Memory, b) {
		return
	}
	if err := t.a.cfg.Images.Clone(t.volumeID(b.Memory), want.Id); err != nil {
		t.a.cfg.Log.Warn("cannot use fast launch for a guest", "instance_id", b.InstanceId, "err", err)
	}
}

// reconcile creates a template that the servers have assigned to this host, or removes one that they no longer assign,
// and reports its status.
func (t *templates) reconcile(ctx context.Context, id string) (time.Duration, error) {
	want, status := t.a.assignments.Item("template/"+id).GetTemplate(), &agentpb.TemplateStatus{Id: id}
	switch {
	case want == nil:
		delete(t.failed, id)
		t.a.reports.setTemplate(id, nil)
		return 0, t.remove(ctx, id)
	case t.a.executor.Memories == nil: // simulated guests start at once anyway
	case t.a.cfg.Images.HasCeph():
		status.Failure = "fast launch is not supported on hosts that store volumes in Ceph"
	case time.Since(t.failed[id]) < templateRetryDelay:
		return 0, nil
	case !t.ready(id, want.Guest):
		failure, err := t.create(ctx, want)
		if failure != nil || err != nil {
			if err := errors.Join(err, t.remove(context.WithoutCancel(ctx), id)); err != nil {
				return 0, fmt.Errorf("template %s: %w", id, err)
			}
			t.failed[id], status.Failure = time.Now(), failure.Error()
		}
	}

	if err := t.endGuest(ctx, id); err != nil {
		return 0, err
	}
	t.a.reports.setTemplate(id, status)
	return 0, nil
}

// create boots and saves a template. failure is a problem with the image, and is shown to the user who enabled fast
// launch. err is a problem with this host.
func (t *templates) create(ctx context.Context, want *agentpb.Template) (failure, err error) {
	id, cfg, port := want.Id, &t.a.cfg, localVolumes{t.a}
	b, root := proto.CloneOf(want.Guest), proto.CloneOf(want.Root)
	root.Id = t.volumeID(id)
	b.InstanceId, b.Epoch, b.RootVolume, b.Memory = id, 1, root.Id, id

	if err := t.remove(ctx, id); err != nil { // an earlier agent process may have left an incomplete template
		return nil, err
	}
	if err := errors.Join(os.MkdirAll(filepath.Join(t.dir, id), 0o711), port.fetchSource(ctx, root)); err != nil {
		return nil, err
	}
	if err := os.WriteFile(t.hardwareKeyFile(id), []byte(t.hardwareKey(b)), 0o600); err != nil {
		return nil, err
	}

	disk, err := port.ensureDisk(ctx, root)
	if err != nil {
		return nil, err
	}
	disk.Serial = boot.Serial(root.Id)
	spec := hypervisor.Spec{
		Instance: id, Epoch: 1, Template: true, VCPUs: int(b.Vcpus), MemoryMiB: b.MemoryMib, Accel: cfg.Accel, VNC: true, GuestAgent: true,
		Disks: []hypervisor.Disk{disk}, MaxDisks: boot.MaxDisks, MaxNICs: int(b.MaxInterfaces),
		ConsoleSocket: t.a.executor.ConsoleSocket(id), ConsoleLog: filepath.Join(t.dir, id, "console.log"),
	}
	if spec.UEFI, err = port.UEFI(ctx, b); err != nil {
		return nil, err
	}

	// A guest is always created paused, so it has to be resumed.
	if err := cfg.Hypervisor.Start(ctx, boot.WithHardware(spec, b.Hardware)); err != nil {
		return nil, err
	}
	if err := cfg.Hypervisor.Signal(ctx, id, 1, hypervisor.Resume); err != nil {
		return nil, err
	}

	// Wait until the guest prints that it is ready to be saved.
	for began := time.Now(); ; {
		output, _ := os.ReadFile(spec.ConsoleLog)
		if ready, failure := checkTemplateConsole(output, time.Since(began)); ready {
			return nil, t.a.executor.Memories.Save(ctx, b)
		} else if failure != nil {
			return failure, nil
		}
		if t.a.assignments.Item("template/"+id) == nil {
			return errors.New("fast launch was disabled"), nil
		}
		if !backoff.Sleep(ctx, 250*time.Millisecond) {
			return nil, ctx.Err()
		}
	}
}

// checkTemplateConsole determines from a template's console output whether its guest is ready to be saved. after is the
// time since the guest started. A failure means that the guest will never be ready.
func checkTemplateConsole(output []byte, after time.Duration) (ready bool, failure error) {
	has := func(words string) bool { return bytes.Contains(output, []byte(words)) }
	switch {
	case has(templateReadyMessage):
		return true, nil
	case !has(templateBegunMessage) && (has(" login: ") || has("built-in shell") || after > templateBootTimeout):
		return false, errNoFastLaunchAgent
	case after > templateBootTimeout:
		return false, fmt.Errorf("the guest did not finish booting within %v; "+
			"it has no network during preparation, so check for a service that waits for the network", templateBootTimeout)
	}
	return false, nil
}

// endGuest kills a template's guest, if it has one, and removes it from the hypervisor.
func (t *templates) endGuest(ctx context.Context, id string) error {
	for _, s := range []hypervisor.Signal{hypervisor.Destroy, hypervisor.Forget} {
		if err := t.a.cfg.Hypervisor.Signal(ctx, id, 1, s); err != nil && !errors.Is(err, hypervisor.ErrNoGuest) {
			return err
		}
	}
	return os.RemoveAll(t.a.executor.ConsoleSocket(id))
}

// remove deletes a template's guest, volume and folder. Instances that were launched from the template do not depend on
// it.
func (t *templates) remove(ctx context.Context, id string) error {
	if err := t.endGuest(ctx, id); err != nil {
		return err
	}
	if err := t.a.deleteVolumeFile(t.volumeID(id)); err != nil {
		return err
	}
	return os.RemoveAll(filepath.Join(t.dir, id))
}
