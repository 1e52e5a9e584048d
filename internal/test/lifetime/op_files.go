package lifetime

import (
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	efs "github.com/micacloud/mica/controlplane/api/wire/gen/elasticfilesystem"
	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/compute/replication"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
)

// FileClients is a World with EFS. The model has at most one file system, as a disk whose volume is the file system's ID.
type FileClients interface {
	// UseFiles reads and changes a file system through its mount target, on each host that serves it. It returns their number.
	UseFiles(id string, use func(c *Content, sizeGiB int)) (hosts int)
}

// useFiles adds a mount target if necessary, and waits like an NFS client until the file system is served with a size.
func (o *Owner) useFiles(id string, sizeGiB int, use func(*Content)) {
	o.await(func() string {
		out, err := client.Do(o.ctx, o.api, &efs.DescribeFileSystemsRequest{FileSystemId: &id})
		o.must(err)
		if f := out.FileSystems[0]; *f.LifeCycleState != "available" {
			return fmt.Sprintf("the file systems are %+v", o.fileSystems())
		} else if *f.NumberOfMountTargets == 0 {
			subnets, err := client.Do(o.ctx, o.api, &gen.DescribeSubnetsRequest{})
			o.must(err)
			_, err = client.Do(o.ctx, o.api, &efs.CreateMountTargetRequest{FileSystemId: &id, SubnetId: subnets.Subnets[0].SubnetId})
			o.must(err)
		}

		have := 0
		hosts := o.w.(FileClients).UseFiles(id, func(c *Content, size int) { have = size; use(c) })
		if hosts > 1 {
			o.fail(KeepsData, "%d hosts serve %s", hosts, id)
		} else if hosts == 0 || have < sizeGiB {
			return fmt.Sprintf("%s is not served with %d GiB: %+v", id, sizeGiB, o.fileSystems())
		}
		return ""
	})
}

func (o *Owner) fileSystems() []adminapi.FileSystemView {
	return get[[]adminapi.FileSystemView](o, "GET "+adminapi.PathFileSystems)
}

func (o *Owner) expectFiles(id string, sizeGiB int, want Content) {
	var have Content
	o.useFiles(id, sizeGiB, func(c *Content) { have = *c })
	if have != want {
		o.fail(KeepsData, "%s has %q instead of %q", id, have, want)
	}
}

// checkFiles compares the file system with the model, and deletes all others: those that were lost, or were kept aside.
func (o *Owner) checkFiles() {
	if _, ok := o.w.(FileClients); !ok {
		return
	}
	if o.files != nil && !o.files.away {
		o.expectFiles(o.files.volume, o.files.sizeGiB, o.files.now().Content)
	}
	if len(o.absent) > 0 {
		return
	}

	o.await(func() (left string) {
		for _, f := range o.fileSystems() {
			if f.ID == ptr.Val(o.files).volume {
				continue
			}
			targets, _ := client.Do(o.ctx, o.api, &efs.DescribeMountTargetsRequest{FileSystemId: &f.ID})
			for _, t := range targets.MountTargets {
				_, _ = client.Do(o.ctx, o.api, &efs.DeleteMountTargetRequest{MountTargetId: t.MountTargetId}) // it may be gone by now
			}
			_, err := client.Do(o.ctx, o.api, &efs.DeleteFileSystemRequest{FileSystemId: &f.ID})
			left = fmt.Sprintf("%+v is not deleted (%v)", f, err)
		}
		return left
	})
}

// expectKept requires that another file system has the content that the model's file system has just lost.
func (o *Owner) expectKept(want Content) {
	others := slices.DeleteFunc(o.fileSystems(), func(f adminapi.FileSystemView) bool { return f.ID == o.files.volume })
	if len(others) != 1 {
		o.fail(KeepsData, "the replaced content of %s is in %+v", o.files.volume, others)
	}
	o.expectFiles(others[0].ID, 1, want)
}

// writeFiles creates the file system if necessary, and writes to it.
func (o *Owner) writeFiles(args []string) func() {
	_, ok := o.w.(FileClients)
	skipUnless(ok && !ptr.Val(o.files).away)
	return func() {
		o.writes++
		text := fmt.Sprint("file ", o.writes)
		if o.files == nil {
			made, err := client.Do(o.ctx, o.api, &efs.CreateFileSystemRequest{
				CreationToken: &text, Encrypted: new(len(args) > 0), Tags: []*efs.Tag{{Key: new(model.TagSize), Value: new("1G")}},
			})
			o.must(err)
			o.files = newDisk(data{}, 1)
			o.files.volume = *made.FileSystemId
			if len(args) > 0 {
				o.swapped = time.Now() // only the state has its KMS key
			}
		}

		next := o.files.now()
		next.Content[o.writes%Slots] = text
		o.useFiles(o.files.volume, 1, func(c *Content) { c[o.writes%Slots] = text })
		o.files.set(next)
	}
}

func (o *Owner) tagFiles(key, value string) bool {
	_, err := client.Do(o.ctx, o.api, &efs.TagResourceRequest{ResourceId: &o.files.volume, Tags: []*efs.Tag{{Key: &key, Value: &value}}})
	return o.worked(err)
}

func (o *Owner) growFiles([]string) func() {
	skipUnless(o.files != nil)
	size := o.fileSystems()[0].SizeGiB + 1
	return func() {
		if o.tagFiles(model.TagSize, fmt.Sprint(size, "G")) {
			o.files.sizeGiB = size
		}
	}
}

func (o *Owner) filesPlace() adminapi.VolumePlace {
	place, err := o.placeOf(o.files)
	o.must(err)
	return place
}

// moveFiles moves the file system to another host, or to its host's second pool.
func (o *Owner) moveFiles(args []string) func() {
	skipUnless(o.files != nil)
	from, route := o.filesPlace(), "/move"
	o.leavesAHost(from.HostName)
	if len(args) > 0 {
		skipUnless(o.poolOf(from.HostName) != nil && from.Pool != secondPool)
		route = "/pool/" + secondPool
	}

	return func() {
		o.worked(o.admin("POST /v1/volumes/" + o.files.volume + route))
		o.settle()
		o.checkFiles()
		if o.filesPlace() == from && !o.disturbed {
			o.fail(Usable, "the file system has stayed at %+v", from)
		}
	}
}

func (o *Owner) filesReplica() (s replication.Status) {
	var all adminapi.ReplicationView
	if err := o.w.Admin(o.ctx, "GET "+adminapi.PathReplication, nil, &all); err == nil && len(all.FileSystems) > 0 {
		s = all.FileSystems[0]
	}
	return s
}

func (o *Owner) replicateFiles([]string) func() {
	skipUnless(o.files != nil)
	return func() {
		tagged := o.tagFiles(model.TagReplicate, "1m")
		o.await(func() string {
			if s := o.filesReplica(); tagged && !s.At.After(o.stepBegan) {
				return fmt.Sprintf("the replication of the file system is %+v", s)
			}
			return ""
		})
	}
}

// restoreFiles restores the newest backup in place, or as a copy.
func (o *Owner) restoreFiles(args []string) func() {
	skipUnless(o.files != nil && !o.files.saved.IsZero())
	return func() {
		var out backup.Restored
		o.must(o.w.Admin(o.ctx, "POST /v1/backups/restore", backup.Request{ID: o.files.volume, InPlace: len(args) == 0}, &out))

		other := o.files.at(out.Made)
		if len(args) == 0 {
			other = o.files.now()
			o.files.set(o.files.at(out.Made))
		}
		o.settle()
		o.expectKept(other.Content)
	}
}
