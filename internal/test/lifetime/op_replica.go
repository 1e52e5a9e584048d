package lifetime

import (
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/replication"
	"github.com/micacloud/mica/controlplane/state/model"
)

// replicaOf returns what `mica replication status` shows for an instance.
func (o *Owner) replicaOf(i *instance) replication.Status {
	var all adminapi.ReplicationView
	if err := o.w.Admin(o.ctx, "GET "+adminapi.PathReplication, nil, &all); err != nil {
		return replication.Status{Problem: err.Error()}
	}
	for _, s := range all.Instances {
		if s.Instance == i.id {
			return s
		}
	}
	return replication.Status{}
}

// awaitReplica waits until an instance's replication satisfies a condition.
func (o *Owner) awaitReplica(i *instance, done func(replication.Status) bool) {
	o.await(func() string {
		if s := o.replicaOf(i); !done(s) {
			return fmt.Sprintf("the replication of %s is %+v", i.name, s)
		}
		return ""
	})
}

// replicate turns an instance's replication on if necessary, and waits until a replica has all its writes. With "daily", no
// further replica follows during the script. Seeds do not choose that.
func (o *Owner) replicate(args []string) func() {
	i := o.instanceIn(args[0])
	skipUnless(o.hostOf(i) != "" && (i.state == running || o.isOnOneHost(i)))
	return func() {
		began := time.Now()
		if !o.worked(o.ec2("CreateTags", "ResourceId.1", i.id, "Tag.1.Key", model.TagReplicate, "Tag.1.Value", "1m")) {
			return
		}
		i.replicated = true
		o.awaitReplica(i, func(s replication.Status) bool { return s.Current || (s.At.After(began) && !s.Late) })
		if slices.Contains(args, "daily") {
			o.must(o.ec2("CreateTags", "ResourceId.1", i.id, "Tag.1.Key", model.TagReplicate, "Tag.1.Value", "24h"))
		}
	}
}

func (o *Owner) isOnOneHost(i *instance) bool {
	return !slices.ContainsFunc(sorted(i.disks), func(d *disk) bool {
		place, err := o.placeOf(d)
		return err != nil || (place.HostName != "" && place.HostName != o.hostOf(i))
	})
}

// interruptReplica strikes while the first disk of a replica is done and the guest has written on.
func (o *Owner) interruptReplica(args []string) func() {
	i := o.instanceIn(args[0], running)
	skipUnless(i.replicated && o.replicaOf(i).Problem == "")
	return func() {
		o.awaitReplica(i, func(s replication.Status) bool { return !s.Copying })
		for deadline := time.Now().Add(o.Patience); !o.replicaOf(i).Copying && time.Now().Before(deadline); {
			time.Sleep(100 * time.Millisecond)
		}
		time.Sleep(1200 * time.Millisecond)
		o.writeNow(i)

		fault, machine := Kill, o.hostOf(i)
		if peer := o.replicaOf(i).On; slices.Contains(args, "peer") && slices.Contains(o.hosts, peer) {
			machine = peer
		}
		if slices.Contains(args, "power") {
			fault = Power
		}
		o.disturbed = true
		end := o.w.Begin(fault, machine)
		time.Sleep(shortOutage)
		end()
	}
}

// failOver turns a host off, fails it over and turns it on again. Its disks must then be volumes with the last writes.
func (o *Owner) failOver(args []string) func() {
	h := o.host(args[0])
	shown := map[string]time.Time{}
	for _, i := range o.instances {
		if s := o.replicaOf(i); s.Host == h && !s.At.IsZero() && o.isOnOneHost(i) && !o.hibernated(i) {
			shown[i.id] = s.At
		}
	}
	if s := o.filesReplica(); s.Host == h && !s.At.IsZero() {
		shown[s.FileSystem] = s.At
	}
	skipUnless(len(shown) > 0)
	goAway := o.goAway([]string{h, "now"})

	return func() {
		promise := o.promiseFor(h)
		for id, at := range shown {
			if p, _ := promised(promise, id); !isFailover(p.Command, false) || p.Saved.Before(at) {
				o.fail(KeepsPromises, "%s is recoverable to %v, but `mica status` says %+v", id, at, p)
			}
		}
		goAway()
		o.comeBack(nil)()
	}
}
