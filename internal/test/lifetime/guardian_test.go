package lifetime

import (
	"bytes"
	"context"
	"path/filepath"
	"syscall"
	"time"

	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/consensus/simdisk"
	"github.com/micacloud/mica/hostagent/guest/guardian"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/simqemu"
)

func (h *host) guardianFolder() guardian.Folder {
	return guardian.Folder(filepath.Join(h.runDir(), "guardian"))
}

// RunGuardians implements Guardians.
func (c *cloud) RunGuardians() {
	c.guarded = true
	for _, h := range c.hosts {
		h.startGuardian()
	}
}

// startGuardian starts the guardian of a host that is on, if the cloud has guardians.
func (h *host) startGuardian() {
	m := h.machine()
	if m == nil || !h.c.guarded || h.stopGuardian != nil {
		return
	}

	// The real tick would take most of a simulation's time.
	g := &guardian.Guardian{Folder: h.guardianFolder(), Log: h.c.log.With("host", h.name), Processes: guests{m}, Tick: 1500 * time.Millisecond}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() {
		defer close(done)
		h.c.must(g.Run(ctx))
	}()
	h.stopGuardian = func() {
		cancel()
		<-done
		h.stopGuardian = nil
	}
}

// guests are a machine's guests as its guardian finds them. A guest's epoch stands for its process ID.
type guests struct{ *simqemu.Machine }

// Guests implements guardian.Processes.
func (m guests) Guests() (map[string][]int, error) {
	found := map[string][]int{}
	all, err := m.Hypervisor.Observe(context.Background(), "")
	for _, g := range all {
		if g.State == hypervisor.Running || g.State == hypervisor.Paused {
			found[g.Instance] = []int{int(g.Epoch)}
		}
	}
	return found, err
}

// Kill implements guardian.Processes.
func (m guests) Kill(_ int, instance string) (func() error, error) {
	if !m.Machine.Kill(instance) {
		return nil, syscall.ESRCH
	}
	return func() error { return nil }, nil
}

// RecoverServer implements Recoverable.
func (c *cloud) RecoverServer() {
	c.log.note("the cluster is recovered")
	var state bytes.Buffer
	_, err := c.server.process().node.WriteState(&state)
	c.must(err)
	c.server.crash()

	c.server.disk = new(simdisk.Disk)
	c.must(consensus.Restore(consensus.Config{ID: Server, Storage: c.server.disk.Open(), Logger: c.log.Logger}, Server, &state))
	c.server.start()
}
