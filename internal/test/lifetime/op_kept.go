package lifetime

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
)

// failBack gives an instance the disks that its last failover has kept. With "again", it undoes that. Seeds do not choose "again".
func (o *Owner) failBack(args []string) func() {
	i := o.instanceIn(args[0])
	root := i.disks[rootDevice]
	hasKept := slices.ContainsFunc(sorted(o.detached), func(d *disk) bool { return d.keptFrom == root.volume })
	skipUnless(!o.hibernated(i) && (hasKept || slices.Contains(args, "again")))
	_, refusal := o.client().PlanFailback(o.ctx, i.id)
	skipUnless(refusal == nil || !strings.Contains(refusal.Error(), "lacks its TPM"))

	return func() {
		err := o.patiently(func(ctx context.Context) error {
			plan, err := o.client().PlanFailback(ctx, i.id)
			if err == nil {
				_, err = o.client().Run(ctx, plan)
			}
			return err
		})
		i.memory, o.swapped = "", time.Now()
		worked := o.worked(err)
		o.settle()

		for _, now := range o.look().instances[i.id].Disks {
			o.noteExchange(i, now.Device, now.Volume)
		}
		if worked && i.disks[rootDevice] == root {
			o.fail(Usable, "%s still has the root volume %s", i.name, root.volume)
		}
	}
}

// noteExchange updates the model if a detached volume has taken the place of an instance's disk.
func (o *Owner) noteExchange(i *instance, device, volume string) {
	old := i.disks[device]
	for name, kept := range o.detached {
		if kept.volume != volume {
			continue
		}
		if kept.keptFrom != "" {
			kept.standsFor = old
		}
		kept.keptFrom = ""
		i.disks[device], o.detached[name] = kept, old
		return
	}
}

// backUpOnHost puts the backups into a folder of a host, which shares it with the others. Seeds do not choose it, and only the
// host's loss may follow.
func (o *Owner) backUpOnHost(args []string) func() {
	h := o.host(args[0])
	w, ok := o.w.(SharedFolders)
	skipUnless(ok && !o.backupsOn)
	return func() {
		var status backup.Status
		o.must(o.w.Admin(o.ctx, "PUT /v1/backups", backup.Settings{Place: w.SharedFolder(h)}, &status))
		if status.Machine != h {
			o.fail(KeepsPromises, "the backups are on %s, but count as those of %q", h, status.Machine)
		}
		o.must(o.admin("POST /v1/backups/now"))
	}
}

// noteDetached adds a disk to the model that a step has left detached. A script can name the first one of the fifth step as v5-1.
func (o *Owner) noteDetached(d *disk) {
	for n := 1; ; n++ {
		if name := fmt.Sprintf("v%d-%d", len(o.Played), n); o.detached[name] == nil {
			o.detached[name] = d
			return
		}
	}
}
