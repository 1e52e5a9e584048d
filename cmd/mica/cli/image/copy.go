package image

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/ami"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The command keeps no file. It finds what an interrupted run has left by these tags, so it can continue on any machine.
const (
	tagCopyFor    = "mica:copy-for"    // on an unfinished copy's snapshots: the name of the new image
	tagCopyOf     = "mica:copy-of"     // on the same snapshots: the original snapshot, and the chosen KMS key
	tagCheckpoint = "mica:copy-sent"   // on the same snapshots: a checkpoint
	tagReadFor    = "mica:read-for"    // on temporary resources at the source: the new image, and its cloud
	tagCopiedFrom = "mica:copied-from" // on the new image: the ID of the original
)

// cleanupTime limits the removal of an unfinished copy, which also runs after Ctrl-C.
const cleanupTime = time.Minute

// imageCopy is one run of `mica image copy`. The data passes through this process, so the two clouds never contact each other.
type imageCopy struct {
	from, to *cli.API
	say      func(string)
	original *gen.Image
	name     string // of the new image
	kmsKey   string
}

func imageCopyCommand() *cobra.Command {
	var profile, region, name, kmsKey string
	var patience time.Duration
	var abort bool

	c := cli.OnAPI(&cobra.Command{
		Use: "copy IMAGE", Short: "Copy an image to another cloud", Args: cobra.ExactArgs(1),
		Long: "Copy an image with all its disks, its boot settings and its tags to the cloud of another profile. The data\n" +
			"passes through this machine, so the clouds need no access to each other. An encrypted disk is encrypted\n" +
			"again at the destination.\n\n" +
			"The command waits while a cloud does not answer. If it gives up or is killed, run it again to continue, or\n" +
			"add --abort to delete the unfinished copy. After Ctrl-C or any other error, it deletes that copy itself.",
		Example: "  mica image copy web --to-profile office",
	}, func(cmd *cobra.Command, from *cli.API, args []string) error {
		to, err := cli.OtherAPI(profile, region)
		if err != nil {
			return err
		}

		x := &imageCopy{from: from, to: to, say: cli.Steps(cmd), name: name, kmsKey: kmsKey}
		if abort {
			return x.abort(cmd.Context(), args[0])
		}

		id, err := x.run(cmd.Context(), args[0], patience)
		return cli.Report(cmd, err, "%s\n", id)
	})

	c.Flags().StringVar(&profile, "to-profile", "", "`name` of the AWS profile of the destination")
	c.Flags().StringVar(&region, "to-region", "", "`region` at the destination (default: that profile's region)")
	c.Flags().StringVar(&name, "name", "", "`name` of the copy (default: the original's name)")
	c.Flags().StringVar(&kmsKey, "kms-key", "", "KMS `key` at the destination that encrypts the snapshots of the copy")
	c.Flags().DurationVar(&patience, "patience", 30*time.Minute, "how long to wait for a cloud that does not answer")
	c.Flags().BoolVar(&abort, "abort", false, "delete an unfinished copy instead of continuing it")
	_ = c.MarkFlagRequired("to-profile")
	c.ValidArgsFunction = ami.Names.Complete
	return c
}

// run copies the image with a name or an ID, and returns the ID of the copy.
func (x *imageCopy) run(ctx context.Context, image string, patience time.Duration) (id string, err error) {
	if x.original, err = ami.Find(ctx, x.from, image); err != nil {
		return "", err
	}
	x.name = cmp.Or(x.name, *x.original.Name)

	made, err := x.existingCopy(ctx)
	if err != nil {
		return "", err
	}
	request, err := x.registration(ctx)
	if err != nil {
		return "", err
	}

	// Both clouds have answered, so a failure is no longer a wrong address.
	copying, giveUp := context.WithCancelCause(ctx)
	defer giveUp(nil)
	for _, api := range []*cli.API{x.from, x.to} {
		api.Send = (&link{api: api, next: api.Send, patience: patience, say: x.say, giveUp: giveUp}).send
	}

	if made == nil {
		made, err = x.create(copying, request)
	} else {
		x.say("An earlier run has already copied the image.")
	}
	if err == nil {
		err = x.finish(copying, made)
	}

	switch cause := context.Cause(copying); {
	case err == nil:
		return *made.ImageId, nil
	case errors.Is(cause, errLinkDown):
		return "", fmt.Errorf("%w; run the same command again to continue, or add --abort to delete the unfinished copy", cause)
	case made != nil:
		return "", fmt.Errorf("the image was copied to %s, but the command could not clean up; run it again: %w", *made.ImageId, err)
	}
	return "", x.undo(ctx, err)
}

// existingCopy returns the image that an earlier run has registered, or nil. It fails if another image has the name.
func (x *imageCopy) existingCopy(ctx context.Context) (*gen.Image, error) {
	found, err := x.to.Images(ctx, &gen.DescribeImagesRequest{
		Owners: []string{"self"}, IncludeDisabled: new(true), Filters: []*gen.Filter{client.Filter("name", client.Literal(x.name))},
	})
	if err != nil {
		return nil, fmt.Errorf("list the images at %s: %w", x.to.Endpoint, err)
	}
	if len(found) == 0 {
		return nil, nil
	}

	image := found[0]
	isCopy := client.Tag(image.Tags, tagCopiedFrom) == *x.original.ImageId && *image.State == "available"
	if !isCopy || x.differences(image) != "" {
		return nil, fmt.Errorf("the destination already has an image named %q (%s); delete it, or choose another name with --name",
			x.name, *image.ImageId)
	}
	return image, nil
}

// create copies the disks, registers the image, and checks that the destination has understood all its settings.
func (x *imageCopy) create(ctx context.Context, request *gen.RegisterImageRequest) (*gen.Image, error) {
	for _, m := range request.BlockDeviceMappings {
		if ami.SnapshotOf(m) == "" {
			continue
		}

		snapshot, err := x.copyDisk(ctx, m)
		if err != nil {
			return nil, fmt.Errorf("copy %s: %w", *m.DeviceName, err)
		}
		m.Ebs.SnapshotId, m.Ebs.Encrypted = &snapshot, nil // the snapshot decides
	}

	registered, err := client.Do(ctx, x.to.Client, request)
	if apierr.Is(err, "InvalidAMIName.Duplicate") { // the answer to an earlier try may have been lost
		if made, _ := x.existingCopy(ctx); made != nil {
			return made, nil
		}
	}
	if err != nil {
		return nil, err
	}

	made, err := ami.Find(ctx, x.to, *registered.ImageId)
	if err == nil && x.differences(made) != "" {
		err = fmt.Errorf("the destination did not keep the image's %s; upgrade that cloud", x.differences(made))
	}
	if err != nil {
		cleanup, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanupTime)
		defer cancel()
		return nil, errors.Join(err, client.Call(cleanup, x.to.Client, &gen.DeregisterImageRequest{ImageId: registered.ImageId}))
	}
	return made, nil
}

// finish gives the new image's snapshots their originals' tags instead of the copy's, and removes whatever else is left.
func (x *imageCopy) finish(ctx context.Context, made *gen.Image) error {
	originals := map[string]string{}
	for _, m := range x.original.BlockDeviceMappings {
		originals[*m.DeviceName] = ami.SnapshotOf(m)
	}

	for _, m := range made.BlockDeviceMappings {
		if ami.SnapshotOf(m) == "" {
			continue
		}
		if err := x.retag(ctx, ami.SnapshotOf(m), originals[*m.DeviceName]); err != nil {
			return err
		}
	}
	return x.removeLeftovers(ctx)
}

func (x *imageCopy) retag(ctx context.Context, snapshot, original string) error {
	own := []*gen.Tag{{Key: new(tagCopyFor)}, {Key: new(tagCopyOf)}, {Key: new(tagCheckpoint)}}
	if err := client.Call(ctx, x.to.Client, &gen.DeleteTagsRequest{Resources: []string{snapshot}, Tags: own}); err != nil {
		return err
	}

	found, err := ownSnapshots(ctx, x.from, client.Filter("snapshot-id", original))
	if err != nil || len(found) == 0 {
		return err
	}
	tags := portableTags(found[0].Tags)
	if len(tags) == 0 {
		return nil
	}
	return client.Call(ctx, x.to.Client, &gen.CreateTagsRequest{Resources: []string{snapshot}, Tags: tags})
}

// undo removes the unfinished copy after a failure, and returns the error to show.
func (x *imageCopy) undo(ctx context.Context, failure error) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanupTime)
	defer cancel()

	defer cli.BeginActivity("Deleting the unfinished copy")()
	if err := x.removeLeftovers(ctx); err != nil {
		return fmt.Errorf("%w\nThe unfinished copy could not be deleted (%v). Run the command again to continue, or add --abort", failure, err)
	}
	return failure
}

// abort removes what an earlier run has left. The original may no longer exist.
func (x *imageCopy) abort(ctx context.Context, image string) error {
	if original, err := ami.Find(ctx, x.from, image); err == nil {
		image = *original.Name
	}
	x.name = cmp.Or(x.name, image)

	if err := x.removeLeftovers(ctx); err != nil {
		return err
	}
	x.say(fmt.Sprintf("No unfinished copy named %q is left.", x.name))
	return nil
}

// removeLeftovers deletes the snapshots of an unfinished copy, and the temporary resources at the source.
func (x *imageCopy) removeLeftovers(ctx context.Context) error {
	return errors.Join(
		deleteSnapshots(ctx, x.to, tagFilter(tagCopyFor, x.name)),
		x.removeTemporary(ctx),
	)
}

func tagFilter(key, value string) *gen.Filter {
	return client.Filter("tag:"+key, client.Literal(value))
}

func ownSnapshots(ctx context.Context, api *cli.API, filters ...*gen.Filter) ([]*gen.Snapshot, error) {
	in := &gen.DescribeSnapshotsRequest{OwnerIds: []string{"self"}, Filters: filters}
	return client.All(ctx, api.Client, in, func(page *gen.DescribeSnapshotsResult) []*gen.Snapshot { return page.Snapshots })
}

// deleteSnapshots keeps the snapshots of an image, which a run has registered just before it was interrupted.
func deleteSnapshots(ctx context.Context, api *cli.API, filter *gen.Filter) error {
	all, err := ownSnapshots(ctx, api, filter)
	for _, s := range all {
		failure := client.Call(ctx, api.Client, &gen.DeleteSnapshotRequest{SnapshotId: s.SnapshotId})
		if !apierr.Is(failure, "InvalidSnapshot.InUse") && !apierr.Is(failure, "InvalidSnapshot.NotFound") {
			err = errors.Join(err, failure)
		}
	}
	return err
}

// awaitSnapshot waits until a snapshot is completed, and shows activity meanwhile.
func awaitSnapshot(ctx context.Context, api *cli.API, id, activity string) error {
	defer cli.BeginActivity(activity)()

	return backoff.Quick.Poll(ctx, func() (bool, error) {
		found, err := ownSnapshots(ctx, api, client.Filter("snapshot-id", id))
		switch {
		case err != nil:
			return false, err
		case len(found) == 0:
			return false, fmt.Errorf("the snapshot %s was deleted", id)
		case *found[0].State == "error":
			return false, errors.New(cli.WithReason("the snapshot "+id+" has failed", cli.Printable(ptr.Val(found[0].StateMessage))))
		}
		return *found[0].State == "completed", nil
	})
}
