package lifetime

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ebs"
	"github.com/micacloud/mica/controlplane/api/wire/gen/jobs"
	"github.com/micacloud/mica/controlplane/client"
)

// importMachine does what mica export and mica import do with a snapshot's disks. The new instance has never run, so its data is
// only in deleted snapshots.
func (o *Owner) importMachine(args []string) func() {
	s := o.snapshotNamed(args[0])
	_, simulated := o.w.(BucketStores)
	skipUnless(simulated && o.instances[args[1]] == nil)

	return func() {
		images, err := client.Do(o.ctx, o.api, &gen.DescribeImagesRequest{ImageIds: []string{s.id}})
		o.must(err)
		subnets, err := client.Do(o.ctx, o.api, &gen.DescribeSubnetsRequest{})
		o.must(err)

		i := &instance{name: args[1], state: stopped, disks: map[string]*disk{}}
		m := &jobs.Machine{
			Name: &i.name, Architecture: new("x86_64"), InstanceType: new("t3.nano"), Interfaces: []*jobs.Interface{{SubnetId: subnets.Subnets[0].SubnetId}},
		}
		from := images.Images[0].BlockDeviceMappings
		for n, d := range from {
			saved := s.disks[*d.DeviceName]
			i.disks[fmt.Sprintf("/dev/xvd%c", 'a'+n)] = newDisk(data{Content: saved.Content}, saved.sizeGiB)
			m.DiskSizes = append(m.DiskSizes, int64(saved.sizeGiB))
		}
		started, err := client.Do(o.ctx, o.api, &jobs.StartImportRequest{Machine: m})
		o.must(err)

		var to *jobs.GetImportResponse
		o.await(func() string {
			if to, err = client.Do(o.ctx, o.api, &jobs.GetImportRequest{JobId: started.Job.JobId}); len(to.SnapshotIds) == 0 {
				return fmt.Sprint("the import has no snapshots: ", err)
			}
			return ""
		})
		for n, d := range from {
			o.copyBlocks(*d.Ebs.SnapshotId, to.SnapshotIds[n])
		}

		o.must(o.patiently(func(ctx context.Context) error {
			done, err := o.client().Await(ctx, *started.Job.JobId)
			if err == nil {
				i.id, i.launched, o.instances[i.name] = done.Result, time.Now(), i
			}
			return err
		}))
	}
}

func (o *Owner) copyBlocks(from, to string) {
	list, err := client.Do(o.ctx, o.api, &ebs.ListSnapshotBlocksRequest{SnapshotId: &from})
	o.must(err)
	for _, block := range list.Blocks {
		data, err := o.api.SnapshotBlock(o.ctx, from, block)
		o.must(err)
		sum := sha256.Sum256(data)
		o.must(client.Call(o.ctx, o.api, &ebs.PutSnapshotBlockRequest{
			SnapshotId: &to, BlockIndex: block.BlockIndex, BlockData: data, DataLength: new(int64(len(data))),
			Checksum: new(base64.StdEncoding.EncodeToString(sum[:])), ChecksumAlgorithm: new("SHA256"),
		}))
	}
	o.must(client.Call(o.ctx, o.api, &ebs.CompleteSnapshotRequest{SnapshotId: &to, ChangedBlocksCount: new(int64(len(list.Blocks)))}))
}
