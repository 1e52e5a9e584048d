package lifetime

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/maintenance"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/backoff"
)

// recoverable returns the time to which each instance and file system is recoverable. It is zero for those that are not.
func (o *Owner) recoverable(ctx context.Context) (map[string]time.Time, error) {
	var all adminapi.ReplicationView
	err := o.w.Admin(ctx, "GET "+adminapi.PathReplication, nil, &all)

	times := map[string]time.Time{}
	for _, s := range append(all.Instances, all.FileSystems...) {
		times[s.ID()] = s.At
	}
	return times, err
}

// watchProtection polls `mica replication status` until end is called. end fails if anything has stopped being recoverable meanwhile.
func (o *Owner) watchProtection() (end func()) {
	if !o.holdsDisks() {
		return func() {}
	}
	ctx, cancel := context.WithCancel(o.ctx)
	protected, lapsed := map[string]bool{}, ""
	poll := func(ctx context.Context) {
		times, err := o.recoverable(ctx)
		for id, at := range times {
			if err == nil && protected[id] && at.IsZero() {
				lapsed = id
			}
			protected[id] = protected[id] || !at.IsZero()
		}
	}

	poll(ctx)
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		for pause := 50 * time.Millisecond; ctx.Err() == nil; pause = min(pause*11/10, 5*time.Second) {
			backoff.Sleep(ctx, pause)
			poll(ctx)
		}
	}()

	return func() {
		cancel()
		<-ended
		poll(o.ctx)
		if lapsed != "" {
			o.fail(KeepsPromises, "%s was recoverable, and then was not", lapsed)
		}
	}
}

// holdsDisks reports whether all hosts keep the disks of instances that move away. Those of an earlier release do not.
func (o *Owner) holdsDisks() bool {
	var hosts []adminapi.HostView
	err := o.w.Admin(o.ctx, "GET /v1/hosts", nil, &hosts)
	return err == nil && !slices.ContainsFunc(hosts, func(h adminapi.HostView) bool {
		return !slices.Contains(h.Features, model.FeatureHeldDisks)
	})
}

// loseInMaintenance maintains all hosts, and turns one of them off in the middle. Whatever was recoverable before must fail over. The
// optional argument is the delay, such as 1500ms. Seeds derive it from the step's number.
func (o *Owner) loseInMaintenance(args []string) func() {
	h, delay := o.host(args[0]), time.Duration(len(o.Played)*len(o.Played)%40)*150*time.Millisecond
	if len(args) > 1 {
		var err error
		delay, err = time.ParseDuration(args[1])
		o.must(err)
	}
	for _, i := range sorted(o.instances) {
		o.awaitLoaded(i)
	}

	var plans []maintenance.HostPlan
	skipUnless(o.holdsDisks() && o.w.Admin(o.ctx, "GET "+adminapi.PathMaintenancePlan+"?all=true", nil, &plans) == nil)
	skipUnless(!slices.ContainsFunc(plans, func(p maintenance.HostPlan) bool { return len(p.Obstacles) > 0 }))

	return func() {
		before, err := o.recoverable(o.ctx)
		o.must(err)
		endWatch := o.watchProtection()

		var job maintenance.Job
		o.must(o.w.Admin(o.ctx, "POST "+adminapi.PathMaintenance, maintenance.Request{All: true}, &job))
		time.Sleep(delay)
		a := o.turnOff(h)
		o.awaitHost(h, "down", func(d adminapi.HostDetail) bool { return !d.Up })
		o.abandonMaintenance(job.ID)
		endWatch()

		promise := o.promiseFor(h)
		o.expectEveryInstance(promise)
		o.expectFailoverOf(before, promise)
		o.followFailover(a, promise, false)
		o.markAway()
		o.comeBack(nil)()
	}
}

// abandonMaintenance cancels a job, and returns all hosts to service.
func (o *Owner) abandonMaintenance(id string) {
	o.await(func() string {
		var jobs []maintenance.Job
		o.must(o.w.Admin(o.ctx, "GET "+adminapi.PathJobs, nil, &jobs))
		if !jobs[0].Ended.IsZero() {
			return ""
		}
		return fmt.Sprintf("the maintenance has not ended: %+v (%v)", jobs[0], o.admin("POST "+adminapi.PathJobs+"/"+id+"/cancel"))
	})
	for _, h := range o.hostList() {
		o.must(o.admin("POST /v1/hosts/" + h.Name + "/uncordon"))
	}
}

// expectFailoverOf fails unless each running instance of a promise's host fails over, if it was recoverable to some time before.
func (o *Owner) expectFailoverOf(before map[string]time.Time, promise adminapi.Outlook) {
	for _, i := range sorted(o.instances) {
		p, named := promised(promise, i.id)
		if at := before[i.id]; named && i.state == running && !at.IsZero() && (!isFailover(p.Command, false) || p.Saved.Before(at)) {
			o.fail(KeepsPromises, "%s was recoverable to %v before the maintenance, but `mica status` says %+v", i.name, at, p)
		}
	}
}
