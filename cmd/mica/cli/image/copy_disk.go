package image

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding"
	"encoding/base64"
	"errors"
	"fmt"
	"hash"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ebs"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	// copyPage is how many blocks are copied between two checkpoints, at least. It is the API's smallest page, 50 MiB.
	copyPage = 100
	// copyRequests is how many blocks are in transit at once.
	copyRequests = 8
	// checkpointInterval keeps a fast link from writing a tag several times a second.
	checkpointInterval = 5 * time.Second
	// resumeMinutes is how long the destination waits for the next block. The API allows three days.
	resumeMinutes = 3 * 24 * 60
)

// checkpoint is the progress of one disk. The destination verifies the whole snapshot against count and sum, so a wrong
// checkpoint, or a block that a power failure has lost since, makes the copy fail.
type checkpoint struct {
	next  int64     // all blocks before this index were sent
	count int64     // how many of them had data
	sum   hash.Hash // of their SHA-256 digests, in order
}

// String returns a text that fits into a tag.
func (c *checkpoint) String() string {
	state, _ := c.sum.(encoding.BinaryMarshaler).MarshalBinary() // SHA-256 cannot fail
	return fmt.Sprint(c.next, " ", c.count, " ", base64.RawURLEncoding.EncodeToString(state))
}

// parseCheckpoint returns the start of the disk unless it understands the text. Sending a block again does no harm.
func parseCheckpoint(text string) *checkpoint {
	c, encoded := &checkpoint{sum: sha256.New()}, ""
	_, noFields := fmt.Sscan(text, &c.next, &c.count, &encoded)
	state, noState := base64.RawURLEncoding.DecodeString(encoded)

	if errors.Join(noFields, noState, c.sum.(encoding.BinaryUnmarshaler).UnmarshalBinary(state)) != nil {
		return &checkpoint{sum: sha256.New()}
	}
	return c
}

// diskCopy sends the blocks of one snapshot.
type diskCopy struct {
	*imageCopy
	device         string
	source, target string // snapshots
	at             *checkpoint
}

// copyDisk copies the snapshot of a mapping, or continues an earlier copy. It returns the completed snapshot at the destination.
func (x *imageCopy) copyDisk(ctx context.Context, m *gen.BlockDeviceMapping) (string, error) {
	tags := map[string]string{tagCopyFor: x.name, tagCopyOf: strings.TrimSpace(*m.Ebs.SnapshotId + " " + x.kmsKey)}
	earlier, err := ownSnapshots(ctx, x.to,
		tagFilter(tagCopyFor, x.name), tagFilter(tagCopyOf, tags[tagCopyOf]), client.Filter("status", "pending", "completed"))
	if err != nil {
		return "", err
	}
	if len(earlier) > 0 && *earlier[0].State == "completed" {
		return *earlier[0].SnapshotId, nil
	}

	d := &diskCopy{imageCopy: x, device: *m.DeviceName, at: parseCheckpoint("")}
	var sizeGiB int64
	if d.source, sizeGiB, err = x.readableSnapshot(ctx, *m.Ebs.SnapshotId); err != nil {
		return "", err
	}

	if len(earlier) > 0 {
		d.target, d.at = *earlier[0].SnapshotId, parseCheckpoint(client.Tag(earlier[0].Tags, tagCheckpoint))
	} else if d.target, err = x.startSnapshot(ctx, sizeGiB, ptr.Val(m.Ebs.Encrypted), tags); err != nil {
		return "", err
	}

	if err := d.sendBlocks(ctx); err != nil {
		return "", err
	}
	return d.target, d.complete(ctx)
}

func (x *imageCopy) startSnapshot(ctx context.Context, sizeGiB int64, encrypted bool, tags map[string]string) (string, error) {
	in := &ebs.StartSnapshotRequest{
		VolumeSize: &sizeGiB, Timeout: new(int64(resumeMinutes)), Description: new("Copied for image " + x.name),
		Encrypted: ptr.NonZero(encrypted || x.kmsKey != ""), KmsKeyArn: ptr.NonZero(x.kmsKey),
	}
	for _, t := range client.Tags(tags) {
		in.Tags = append(in.Tags, &ebs.Tag{Key: t.Key, Value: t.Value})
	}

	out, err := client.Do(ctx, x.to.Client, in)
	return ptr.Val(out.SnapshotId), err
}

// eachPage visits the source's blocks from the checkpoint on.
func (d *diskCopy) eachPage(ctx context.Context, size *int64, visit func(*ebs.ListSnapshotBlocksResponse) error) error {
	in := &ebs.ListSnapshotBlocksRequest{SnapshotId: &d.source, StartingBlockIndex: new(d.at.next), MaxResults: size}
	for {
		page, err := client.Do(ctx, d.from.Client, in)
		if err != nil {
			return err
		}
		if err := visit(page); err != nil || ptr.Val(page.NextToken) == "" {
			return err
		}
		in.NextToken = page.NextToken
	}
}

func (d *diskCopy) sendBlocks(ctx context.Context) error {
	var remaining int64
	err := d.eachPage(ctx, nil, func(page *ebs.ListSnapshotBlocksResponse) error {
		remaining += int64(len(page.Blocks)) * ptr.Val(page.BlockSize)
		return nil
	})
	if err != nil {
		return err
	}
	d.say(fmt.Sprintf("%s %s: %s to send", cli.Either(d.at.next > 0, "Continuing", "Copying"), cli.Printable(d.device), mib(remaining)))

	var sent atomic.Int64
	var saved time.Time
	began := time.Now()
	progress := func(bytes int) {
		done := sent.Add(int64(bytes))
		rate := float64(done) / (1 << 20) / time.Since(began).Seconds()
		cli.SetActivity("Copying %s: %d%% of %s, %.1f MiB/s", d.device, 100*done/max(remaining, 1), mib(remaining), rate)
	}

	return d.eachPage(ctx, new(int64(copyPage)), func(page *ebs.ListSnapshotBlocksResponse) error {
		if err := d.sendPage(ctx, page.Blocks, progress); err != nil {
			return err
		}

		// After the last page, the checkpoint tells a later run that the snapshot may no longer accept blocks.
		if time.Since(saved) < checkpointInterval && ptr.Val(page.NextToken) != "" {
			return nil
		}
		saved = time.Now()
		tags := client.Tags(map[string]string{tagCheckpoint: d.at.String()})
		return client.Call(ctx, d.to.Client, &gen.CreateTagsRequest{Resources: []string{d.target}, Tags: tags})
	})
}

// sendPage copies some blocks, and then moves the checkpoint past them.
func (d *diskCopy) sendPage(ctx context.Context, blocks []*ebs.Block, progress func(bytes int)) error {
	digests := make([][]byte, len(blocks))
	group, sending := errgroup.WithContext(ctx)
	group.SetLimit(copyRequests)
	for n, block := range blocks {
		group.Go(func() error {
			data, err := d.from.SnapshotBlock(sending, d.source, block)
			if err != nil {
				return err
			}

			defer progress(len(data))
			digests[n], err = d.sendBlock(sending, *block.BlockIndex, data)
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return err
	}

	for n, digest := range digests {
		d.at.next = *blocks[n].BlockIndex + 1
		if digest != nil {
			d.at.count++
			d.at.sum.Write(digest)
		}
	}
	return nil
}

// sendBlock returns the block's digest, or nil if the block has only zeros and was not sent.
func (d *diskCopy) sendBlock(ctx context.Context, index int64, data []byte) ([]byte, error) {
	if bytes.Count(data, []byte{0}) == len(data) {
		return nil, nil
	}

	digest := sha256.Sum256(data)
	return digest[:], client.Call(ctx, d.to.Client, &ebs.PutSnapshotBlockRequest{
		SnapshotId: &d.target, BlockIndex: &index, BlockData: data, DataLength: new(int64(len(data))),
		Checksum: new(base64.StdEncoding.EncodeToString(digest[:])), ChecksumAlgorithm: new("SHA256"),
	})
}

// complete waits until the destination has read all blocks back, and has found their checksum right.
func (d *diskCopy) complete(ctx context.Context) error {
	err := client.Call(ctx, d.to.Client, &ebs.CompleteSnapshotRequest{
		SnapshotId: &d.target, ChangedBlocksCount: &d.at.count,
		Checksum: new(base64.StdEncoding.EncodeToString(d.at.sum.Sum(nil))), ChecksumAlgorithm: new("SHA256"), ChecksumAggregationMethod: new("LINEAR"),
	})

	// The snapshot refuses the request if an earlier try has already closed it.
	if err != nil && !apierr.Is(err, "ValidationException") {
		return err
	}

	return awaitSnapshot(ctx, d.to, d.target, "Waiting for the destination to verify "+d.device)
}
