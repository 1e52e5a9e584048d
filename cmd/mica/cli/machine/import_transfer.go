package machine

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ebs"
	"github.com/micacloud/mica/controlplane/api/wire/gen/jobs"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/instancesnapshot"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/guest/machine"
)

// checkpoint is what the job stores for the command, so that any later run can continue.
type checkpoint struct {
	Origin string
	// Plan is a digest of the instance's settings, and of the sizes and times of the source's files.
	Plan  string
	Disks []diskProgress
	// Changed is a digest of the files' change times.
	Changed string
}

// transfer is the upload of a machine's disks to a job.
type transfer struct {
	*machineImport
	checkpoint
	job       string
	snapshots *jobs.GetImportResponse
	direct    map[int]*directTarget // by disk
	saved     time.Time
}

// checkpointEvery is also how often the source is asked whether the machine is still stopped.
const checkpointEvery = 5 * time.Second

var errChanged = errors.New("a disk was written to")

// transfer uploads the disks, and returns the job that creates the instance. It continues an earlier job if it can.
func (i *machineImport) transfer(ctx context.Context, earlier *instancesnapshot.Job) (job string, _ error) {
	defer cli.BeginActivity("Checking the files of " + i.Machine.Name)()

	request, err := i.request(ctx)
	if err != nil {
		return "", err
	}
	stamp, complete, err := i.stamp(ctx, writeTimes)
	changed, _, changedErr := i.stamp(ctx, changeTimes)
	if err := cmp.Or(err, changedErr); err != nil {
		return "", err
	}
	plan, _ := json.Marshal([]any{request, stamp, cli.Map(i.Machine.Disks, func(d machine.Disk) string { return fmt.Sprint(d.Name, d.Bytes) })})
	t := &transfer{machineImport: i, direct: map[int]*directTarget{}}
	defer func() {
		for _, d := range t.direct {
			_ = d.close()
		}
	}()
	t.checkpoint = checkpoint{i.origin(), digest(plan), make([]diskProgress, len(i.Machine.Disks)), digest([]byte(changed))}
	if earlier != nil {
		if err := t.resume(ctx, earlier.ID, complete); err != nil {
			return "", err
		}
	}
	if err := t.start(ctx, request); err != nil {
		return "", err
	}

	err = t.uploadWhileUnchanged(ctx, stamp)
	if errors.Is(err, errRunning) || errors.Is(err, errChanged) {
		return "", errors.Join(fmt.Errorf("the source changed during the copy, so the import is canceled: %w", err), t.cancel(ctx, t.job))
	}
	if err == nil {
		err = t.complete(ctx)
	}
	if err != nil {
		now, failed := client.Do(ctx, i.api.Client, &jobs.GetImportRequest{JobId: &t.job})
		if client.Refused(failed) {
			return "", errors.New(apierr.From(failed).Message) // for example, somebody has canceled the job
		} else if failed == nil && len(now.OpenSnapshotIds) == 0 {
			return t.job, nil // another run of the command has finished the upload
		}
		return "", fmt.Errorf("%w; run the same command again to continue, or give up with `mica job cancel %s`",
			cli.Either(ctx.Err() != nil, errors.New("interrupted"), err), t.job)
	}
	return t.job, nil
}

func digest(b []byte) string { return fmt.Sprintf("%x", sha256.Sum256(b)) }

// resume takes over an earlier job, or cancels it if its data is outdated. It rereads the part that was already sent,
// unless the files' timestamps prove that nothing has changed.
func (t *transfer) resume(ctx context.Context, id string, timesSuffice bool) error {
	out, err := client.Do(ctx, t.api.Client, &jobs.GetImportRequest{JobId: &id})
	if err != nil {
		return err
	}
	var was checkpoint
	if json.Unmarshal([]byte(ptr.Val(out.Checkpoint)), &was) != nil || was.Origin != t.Origin {
		return fmt.Errorf("the job %s is importing %q under the same name; pass --name, or run `mica job cancel %s`", id, was.Origin, id)
	}

	timesSuffice = timesSuffice && was.Changed == t.Changed
	same := was.Plan == t.Plan && len(was.Disks) == len(t.Disks)
	for n := 0; same && !timesSuffice && n < len(was.Disks); n++ {
		t.cmd.PrintErrf("Comparing %s with what was sent\n", cli.Printable(t.Machine.Disks[n].Name))
		cli.SetActivity("Reading %s again", t.Machine.Disks[n].Name)
		scan := diskScan{host: t.host, disk: t.Machine.Disks[n], chain: t.chains[n], progress: new(diskProgress)}
		if err := scan.run(ctx, was.Disks[n].Offset); err != nil {
			return err
		}
		same = *scan.progress == was.Disks[n]
	}
	if !same {
		t.cmd.PrintErrln("The machine or the options have changed since the interruption, so the copy starts again.")
		return t.cancel(ctx, id)
	}
	t.job, t.Disks = id, was.Disks
	t.cmd.PrintErrf("Continuing %s at %d%%\n", id, t.percent())
	return nil
}

// cancel gives a job up, and waits until its name and its quota are free.
func (t *transfer) cancel(ctx context.Context, id string) error {
	if err := t.jobs().CancelJob(ctx, id); err != nil {
		return err
	}
	ended, err := t.jobs().Await(ctx, id)
	return cli.Either(ended == nil, err, nil)
}

func (c checkpoint) encode() *string {
	text, _ := json.Marshal(c) // it has only strings and numbers
	return new(string(text))
}

// start begins a job unless one was resumed, and waits for its snapshots.
func (t *transfer) start(ctx context.Context, request *jobs.Machine) error {
	if t.job == "" {
		out, err := client.Do(ctx, t.api.Client, &jobs.StartImportRequest{Machine: request, Checkpoint: t.encode()})
		if err != nil {
			return err
		}
		t.job = *out.Job.JobId
		t.cmd.PrintErrf("Started %s\n", t.job) // package importrun reads this line, and the line of resume
	}

	defer cli.BeginActivity("Waiting for the cloud to prepare the snapshots")()
	return backoff.Between(10*time.Millisecond, time.Second).Poll(ctx, func() (_ bool, err error) {
		t.snapshots, err = client.Do(ctx, t.api.Client, &jobs.GetImportRequest{JobId: &t.job})
		return len(t.snapshots.SnapshotIds) == len(t.Disks), err
	})
}

// uploadWhileUnchanged checks the source during the upload and after it.
func (t *transfer) uploadWhileUnchanged(ctx context.Context, stamp string) error {
	unchanged := func(ctx context.Context) error {
		now, _, err := t.stamp(ctx, writeTimes)
		return cmp.Or(t.source.stopped(ctx, t.Source), err, cli.Either(now == stamp, nil, errChanged))
	}
	g, ctx := errgroup.WithContext(ctx)
	uploading, uploaded := context.WithCancel(ctx)
	defer uploaded()
	g.Go(func() error {
		for backoff.Sleep(uploading, checkpointEvery) {
			if err := unchanged(ctx); err != nil {
				return err
			}
		}
		return nil
	})
	g.Go(func() error {
		defer uploaded()
		if err := t.upload(ctx); err != nil {
			return err
		}
		return unchanged(ctx)
	})
	return g.Wait()
}

func (t *transfer) upload(ctx context.Context) error {
	for n, disk := range t.Machine.Disks {
		cli.SetActivity("Copying the disk %s", disk.Name)
		if err := t.uploadDisk(ctx, n); err != nil {
			return fmt.Errorf("copy the disk %s: %w", disk.Name, err)
		}
	}
	return t.save(ctx)
}

func (t *transfer) uploadDisk(ctx context.Context, n int) error {
	snapshot, sender := t.snapshots.SnapshotIds[n], newBlockSender(t.api)
	defer sender.close()
	put := sender.put
	direct, err := openDirect(t.cmd, snapshot)
	if err != nil {
		return err
	}
	if direct != nil {
		t.direct[n], direct.own, put = direct, t.Disks[n].Offset == 0, direct.PutTemporaryBlock
	}

	scan := diskScan{host: t.host, disk: t.Machine.Disks[n], chain: t.chains[n], progress: &t.Disks[n]}
	scan.block = func(ctx context.Context, index int64, b []byte) error { return put(ctx, snapshot, index, b) }
	scan.advanced = func() error {
		if time.Since(t.saved) < checkpointEvery {
			return nil
		}
		return t.save(ctx)
	}
	return scan.run(ctx, scan.disk.Bytes)
}

func (t *transfer) percent() int64 {
	var done, all int64
	for n, d := range t.Disks {
		done, all = done+d.Offset, all+t.Machine.Disks[n].Bytes
	}
	return 100 * done / max(all, 1)
}

func (t *transfer) save(ctx context.Context) error {
	var sent int64
	for _, d := range t.Disks {
		sent += d.Blocks * repository.BlockSize
	}
	t.cmd.PrintErrf("Copying the disks: %d%%, %d MiB of data\n", t.percent(), sent>>20)

	t.saved = time.Now()
	err := client.Call(ctx, t.api.Client, &jobs.UpdateImportRequest{JobId: &t.job, Checkpoint: t.encode(), Percent: new(t.percent())})
	failpoint.Hit("import.checkpoint")
	return err
}

// complete lets the job continue. A snapshot must have exactly the blocks that were counted here.
func (t *transfer) complete(ctx context.Context) error {
	for n, id := range t.snapshots.SnapshotIds {
		if !slices.Contains(t.snapshots.OpenSnapshotIds, id) {
			continue
		}

		cli.SetActivity("Completing the copy of the disk %s", t.Machine.Disks[n].Name)
		if err := t.direct[n].finish(ctx, t.Machine.Disks[n], t.Disks[n].Blocks); err != nil {
			return err
		}
		if err := client.Call(ctx, t.api.Client, &ebs.CompleteSnapshotRequest{SnapshotId: &id, ChangedBlocksCount: &t.Disks[n].Blocks}); err != nil {
			return err
		}
		failpoint.Hit("import.complete")
	}
	return nil
}
