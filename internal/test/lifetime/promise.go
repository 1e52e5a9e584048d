package lifetime

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
)

// promiseFor returns what `mica status MACHINE` shows.
func (o *Owner) promiseFor(machine string) adminapi.Outlook {
	var all []adminapi.Outlook
	o.must(o.w.Admin(o.ctx, "GET "+adminapi.PathOutlook+"?machine="+machine, nil, &all))
	for _, p := range all[0].Items {
		o.logf("promised: %+v", p)
	}
	return all[0]
}

func promised(promise adminapi.Outlook, id string) (adminapi.Promise, bool) {
	n := slices.IndexFunc(promise.Items, func(p adminapi.Promise) bool { return p.ID == id })
	if n < 0 {
		return adminapi.Promise{}, false
	}
	return promise.Items[n], true
}

// isFailover reports whether a command is the default failover, or the one with --all.
func isFailover(command string, all bool) bool {
	return strings.HasPrefix(command, "mica host failover ") && strings.HasSuffix(command, " --all") == all
}

// expectEveryInstance fails if a promise is silent about an instance of its host.
func (o *Owner) expectEveryInstance(promise adminapi.Outlook) {
	for _, i := range sorted(o.instances) {
		if _, ok := promised(promise, i.id); !ok && o.hostOf(i) == promise.Name && i.disks[rootDevice].everWritten() {
			o.fail(KeepsPromises, "`mica status %s` does not name %s", promise.Name, i.name)
		}
	}
}

// leavesCopiesAlone has the operations that neither change which volumes an instance has, nor destroy a copy.
var leavesCopiesAlone = []string{"write", "stop", "start", "snapshot", "replicate", "copy-to-peers", "launch", "put-object"}

// expectNewestCopies fails if an instance is to return to a time before one of its snapshots that a peer has.
func (o *Owner) expectNewestCopies(promise adminapi.Outlook) {
	for name, s := range o.snapshots {
		p, named := promised(promise, s.of.id)
		if !named || !s.copied || s.step == 0 || len(o.absent) > 1 {
			continue
		}
		since := o.Played[s.step : len(o.Played)-1]
		changed := slices.ContainsFunc(since, func(step Step) bool { return !slices.Contains(leavesCopiesAlone, step.Op) })
		if !changed && p.Saved.Before(s.began) {
			o.fail(KeepsPromises, "%s is to return to %v, although its snapshot %s is newer", s.of.name, p.Saved, name)
		}
	}
}

// expectPromise fails if a command has done worse for an item than was promised.
func (o *Owner) expectPromise(p adminapi.Promise, done map[string]copies.Item) {
	switch got, ok := done[p.ID]; {
	case !ok || got.Lost():
		o.fail(KeepsPromises, "`%s` was to bring back %s %s, but its result is %+v", p.Command, p.Kind, p.ID, got)
	case got.Saved.Before(p.Saved):
		o.fail(KeepsPromises, "%s was to return to %v, but returns to %v", p.ID, p.Saved, got.Saved)
	case p.Stopped == "" && got.Stopped != "":
		o.fail(KeepsPromises, "%s was to start, but stays stopped: %s", p.ID, got.Stopped)
	}
}

// expectNoOtherLoss fails if a removal has lost something that the promise did not list as lost.
func (o *Owner) expectNoOtherLoss(promise adminapi.Outlook, done map[string]copies.Item) {
	for id, item := range done {
		if p, _ := promised(promise, id); item.Lost() && !item.Kept && p.Fate != adminapi.FateLost {
			o.fail(KeepsPromises, "%s %s is lost, but the promise was %+v", item.Kind, id, p)
		}
	}
}

// expectByItself waits for an automatic failover, and applies it to the model.
func (o *Owner) expectByItself(a *absence, promise adminapi.Outlook) {
	last, done := o.lastWrites(), map[string]copies.Item{}
	time.Sleep(lifecycle.FailoverDelay + time.Minute)

	for _, p := range promise.Items {
		if p.Fate == adminapi.FateByItself {
			done[p.ID] = p.Item
		}
	}
	for _, i := range sorted(o.instances) {
		p, named := promised(promise, i.id)
		if moved := o.hostOf(i) != a.host; named && p.Fate == adminapi.FateByItself && !moved {
			o.fail(KeepsPromises, "%s was to come back by itself, but is still on %s", i.name, a.host)
		}
	}
	o.apply(done)
	o.noteFailover(a, done, last)
}

// followFailover runs the failover that a promise names, and with all also the second one. It compares the outcome with the promise.
func (o *Owner) followFailover(a *absence, promise adminapi.Outlook, all bool) {
	o.runFailover(a, promise, false)
	if all {
		o.runFailover(a, promise, true)
	}
}

func (o *Owner) runFailover(a *absence, promise adminapi.Outlook, all bool) {
	expected := slices.DeleteFunc(slices.Clone(promise.Items), func(p adminapi.Promise) bool { return !isFailover(p.Command, all) })
	if len(expected) == 0 {
		return
	}

	route := fmt.Sprintf(" /v1/hosts/%s/failover-chosen?off=true&all=%v", a.host, all)
	var preview adminapi.HostChange
	o.must(o.w.Admin(o.ctx, "GET"+route, nil, &preview))
	for _, i := range sorted(o.instances) {
		names := func(item copies.Item) bool { return item.ID == i.id }
		if o.hostOf(i) == a.host && !slices.ContainsFunc(append(preview.Loss, preview.Left...), names) {
			o.fail(KeepsPromises, "the failover of %s skips %s without a word", a.host, i.name)
		}
		if n := slices.IndexFunc(preview.Loss, names); n >= 0 && o.hibernated(i) && !strings.Contains(preview.Loss[n].Note, "memory") {
			o.fail(NamesFirst, "the failover does not say that %s loses its memory", i.name)
		}
	}

	last := o.lastWrites()
	done := o.accept("GET"+route, "POST"+route)
	for _, p := range expected {
		o.expectPromise(p, done)
	}
	o.noteFailover(a, done, last)
}

// lastWrites returns the present content of each disk, by its volume.
func (o *Owner) lastWrites() map[string]data {
	last := map[string]data{}
	o.eachDisk(func(d *disk) { last[d.volume] = d.now() })
	return last
}

// noteFailover checks that the instances of a failover run, and adds the disks that it has left on the absent host to the model.
func (o *Owner) noteFailover(a *absence, done map[string]copies.Item, last map[string]data) {
	l := o.look()
	for _, i := range sorted(o.instances) {
		item, ok := done[i.id]
		if !ok {
			continue
		}
		o.noteLeftVolumes(i, item, l)

		i.memory = ""
		if item.Stopped != "" {
			i.state = stopped
		} else if i.state == running {
			o.awaitGuest(i)
		}
	}

	for id, item := range done {
		switch item.Kind {
		case copies.FileSystem:
			a.keptFiles = new(last[id].Content)
		case copies.Volume:
			o.noteKept(id, last[id])
		}
	}
}

// noteLeftVolumes detaches in the model the volumes that a failover has left behind. It must have named them.
func (o *Owner) noteLeftVolumes(i *instance, item copies.Item, l listed) {
	for device, d := range i.disks {
		if l.volumes[d.volume].Attachment != "" {
			continue
		}
		if !strings.Contains(item.Note, d.volume) {
			o.fail(NamesFirst, "%s has lost %s, but was told only %q", i.name, d.volume, item.Note)
		}
		delete(i.disks, device)
		o.noteDetached(d)
	}
}

func (o *Owner) awaitGuest(i *instance) {
	o.await(func() string {
		if have := o.look().instances[i.id]; have.State == stopped {
			o.fail(KeepsPromises, "%s was to start, but is stopped: %s", i.name, have.Reason)
		}
		if _, err := o.w.Firmware(i.id); err != nil {
			return i.name + " does not run without its old host"
		}
		return ""
	})
}

// noteKept adds to the model the volume that keeps the old disk of a volume.
func (o *Owner) noteKept(volume string, last data) {
	filter := client.Filter("tag:"+model.TagKeptFrom, volume)
	out, err := client.Do(o.ctx, o.api, &gen.DescribeVolumesRequest{Filters: []*gen.Filter{filter}})
	o.must(err)

	for _, v := range out.Volumes {
		byRollback := slices.ContainsFunc(v.Tags, func(t *gen.Tag) bool { return *t.Key == model.TagKeptAt })
		if !byRollback && !o.keptDisks[*v.VolumeId] && *v.State == "available" {
			o.keptDisks[*v.VolumeId] = true
			d := newDisk(last, 1)
			d.volume, d.keptFrom = *v.VolumeId, volume
			o.noteDetached(d)
			return
		}
	}
	o.fail(KeepsData, "no volume has the old disk of %s", volume)
}

// pauseServer turns the only server off for longer than a lease. The guests that end must be those that `mica status` has named.
// With "automatic", failover is automatic until then, and with "released" it was turned off again just before.
func (o *Owner) pauseServer(args []string) func() {
	_, ok := o.w.(Guardians)
	skipUnless(ok)
	return func() {
		o.setAutomatic(slices.Contains(args, "automatic"))
		if slices.Contains(args, "released") {
			o.setAutomatic(false)
		}
		promise := o.promiseFor(Server)
		powerOn := o.w.Begin(Power, Server)
		time.Sleep(longOutage)
		ended := slices.DeleteFunc(sorted(o.instances), func(i *instance) bool {
			_, err := o.w.Firmware(i.id)
			return i.state != running || err == nil
		})
		powerOn()

		for _, i := range ended {
			if p, _ := promised(promise, i.id); p.Fate != adminapi.FateTurnedOff {
				o.fail(KeepsPromises, "the loss of the server has turned %s off, but the promise was %+v", i.name, p)
			}
			if !o.automatic {
				o.fail(KeepsPromises, "failover is manual, but the loss of the server has turned %s off", i.name)
			}
			i.memory = ""
		}
		time.Sleep(time.Minute)
		o.settle()
		o.setAutomatic(false)
	}
}
