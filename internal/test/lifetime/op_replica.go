package lifetime

import (
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/replication"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/client"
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

// replicate turns an instance's replication on if necessary, and waits until a replica has all its writes.
func (o *Owner) replicate(args []string) func() {
	i := o.instanceIn(args[0])
	skipUnless(o.hostOf(i) != "" && (i.state == running || o.loadingDisk(i) == nil && o.isOnOneHost(i)))
	return func() {
		began := time.Now()
		if !o.worked(o.ec2("CreateTags", "ResourceId.1", i.id, "Tag.1.Key", model.TagReplicate, "Tag.1.Value", "1m")) {
			return
		}
		i.replicated = true
		o.awaitReplica(i, func(s replication.Status) bool { return s.Current || s.At.After(began) && !s.Late })
	}
}

func (o *Owner) isOnOneHost(i *instance) bool {
	return !slices.ContainsFunc(sorted(i.disks), func(d *disk) bool {
		place, err := o.placeOf(d)
		return err != nil || place.HostName != "" && place.HostName != o.hostOf(i)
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

// failOver turns a host off and fails its instances over. When it returns, its disks must be volumes with the last writes.
func (o *Owner) failOver(args []string) func() {
	h := o.host(args[0])
	shown := map[*instance]time.Time{}
	for _, i := range o.instances {
		if s := o.replicaOf(i); s.Host == h && !s.At.IsZero() && o.isOnOneHost(i) {
			shown[i] = s.At
		}
	}
	files := o.filesReplica()
	hasFiles := files.Host == h && !files.At.IsZero()
	skipUnless(len(shown) > 0 || hasFiles)

	return func() {
		powerOn := o.w.Begin(Power, h)
		o.disturbed = true
		o.awaitHost(h, "down", func(d adminapi.HostDetail) bool { return !d.Up })
		last := map[string]data{} // by volume
		o.eachDisk(func(d *disk) { last[d.volume] = d.now() })

		route := " /v1/hosts/" + h + "/failover?off=true"
		named := o.accept("GET"+route, "POST"+route)
		for i, at := range shown {
			if named[i.id].Saved.Before(at) {
				o.fail(KeepsData, "%s was recoverable to %v, but returns to %v", i.name, at, named[i.id].Saved)
			}
			o.await(func() string {
				if _, err := o.w.Firmware(i.id); err != nil && i.state == running {
					return i.name + " does not run without its old host"
				}
				return ""
			})
		}

		if hasFiles && named[files.FileSystem].Saved.Before(files.At) {
			o.fail(KeepsData, "the file system was recoverable to %v, but the failover names %+v", files.At, named)
		} else if hasFiles {
			o.expectFiles(files.FileSystem, 1, o.files.now().Content)
		}

		powerOn()
		if _, failedOver := named[files.FileSystem]; failedOver {
			o.expectKept(last[files.FileSystem].Content)
			delete(named, files.FileSystem)
		}
		kept, err := client.Do(o.ctx, o.api, &gen.DescribeVolumesRequest{})
		o.must(err)
		for _, v := range kept.Volumes {
			n := slices.IndexFunc(v.Tags, func(t *gen.Tag) bool { return *t.Key == model.TagKeptFrom && named[*t.Value].ID != "" })
			if n >= 0 && time.Since(*v.CreateTime) < time.Since(o.stepBegan) {
				d := newDisk(data{Content: last[*v.Tags[n].Value].Content}, 1)
				d.volume = *v.VolumeId
				o.detached[fmt.Sprintf("v%d-%d", len(o.Played), len(o.detached))] = d
				delete(named, *v.Tags[n].Value)
			}
		}
		for id, item := range named {
			if item.Snapshot != "" {
				o.fail(KeepsData, "no volume has the old disk of %s", id)
			}
		}
	}
}
