package agent

import (
	"context"
	"io"
	"time"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/proto/agentpb"
)

// memoryStore implements boot.Memories. It saves the RAM of guests as files in this host's image store, for hibernation
// and for fast launch (starting new instances from the saved memory of a booted template guest). The files are
// encrypted like the guests' root volumes.
type memoryStore struct {
	a     *Agent
	saver hypervisor.MemorySaver
}

// Save pauses a guest and writes its RAM to the file named b.Memory. It first waits for any snapshot of the guest that
// is in progress.
func (m memoryStore) Save(ctx context.Context, b *agentpb.Boot) error {
	passphrase, err := m.a.passphrase(ctx, m.a.assignments.Volume(b.RootVolume))
	if err != nil {
		return err
	}

	for !m.a.snapshots.tryLock(b.InstanceId) {
		if !backoff.Sleep(ctx, 10*time.Millisecond) {
			return boot.ErrNotYet
		}
	}
	defer m.a.snapshots.unlock(b.InstanceId, 0)

	return m.a.cfg.Images.SaveMemory(imagestore.Memory{Volume: b.RootVolume, Name: b.Memory, Passphrase: string(passphrase)}, func(w io.Writer) error {
		defer failpoint.Hit("memory.written")
		return m.saver.Save(ctx, b.InstanceId, b.Epoch, w)
	})
}

// Has reports whether the saved RAM named b.Memory is on this host.
func (m memoryStore) Has(b *agentpb.Boot) (bool, error) {
	return m.a.cfg.Images.HasMemory(b.RootVolume, b.Memory)
}

// Restore starts a paused guest from the saved RAM named b.Memory.
func (m memoryStore) Restore(ctx context.Context, b *agentpb.Boot, spec hypervisor.Spec) error {
	return m.a.cfg.Images.ReadMemory(imagestore.Memory{Volume: b.RootVolume, Name: b.Memory, Passphrase: string(spec.Disks[0].Passphrase)}, func(r io.Reader) error {
		defer failpoint.Hit("memory.read")
		return m.saver.Restore(ctx, spec, r)
	})
}

// Forget deletes all saved RAM that is stored with a guest's volumes.
func (m memoryStore) Forget(b *agentpb.Boot) error {
	for _, id := range assigned.VolumesOf(b) {
		if err := m.a.cfg.Images.ForgetMemory(id); err != nil {
			return err
		}
	}
	return nil
}

// OnResume sets the clock of a resumed guest, which stood still while the guest was saved. It skips a guest that
// resumes from a fast launch template, because such a guest fetches the time itself.
func (m memoryStore) OnResume(b *agentpb.Boot) {
	if ids.Valid(ids.Template, b.Memory) {
		return
	}

	m.a.fetches.running.Go(func() {
		ctx := m.a.fetches.ctx
		var err error
		// Retry, because libvirt needs a moment to reconnect to qemu-guest-agent, which sets the clock inside the
		// guest.
		for range 5 {
			if err = m.saver.SetClock(ctx, b.InstanceId, b.Epoch); err == nil {
				return
			}
			if !backoff.Sleep(ctx, time.Second) {
				return
			}
		}
		m.a.cfg.Log.Info("cannot set the clock of a resumed guest; the guest must set it itself", "instance_id", b.InstanceId, "err", err)
	})
}
