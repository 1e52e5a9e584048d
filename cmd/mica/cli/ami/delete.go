package ami

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/ptr"
)

// DeleteCommand returns `mica image delete`.
func DeleteCommand() *cobra.Command {
	return cli.WithYesOr(cli.OnAPI(&cobra.Command{
		Use: "delete IMAGE", Short: "Delete an image and its snapshots",
		Args: cobra.ExactArgs(1),
		Long: "Deregister an image of your account, and delete the snapshots that only this image uses. IMAGE is the image's\n" +
			"name or ID. Existing instances are not affected. The command uses an account's access key, so it works from any\n" +
			"machine.",
		Example: "  mica image delete debian-12",
	}, func(cmd *cobra.Command, api *cli.API, args []string) error {
		image, err := ownImage(cmd.Context(), api, args[0])
		if err != nil {
			return err
		}

		who := cli.Either(ptr.Val(image.Public), "All accounts", "You")
		question := fmt.Sprintf("Delete %s (%s) and its snapshots? %s will no longer be able to launch it. "+
			"Existing instances are not affected.",
			*image.Name, *image.ImageId, who)
		if err := cli.AskToProceed(cmd, question); err != nil {
			return fmt.Errorf("the image was not deleted: %w", err)
		}
		return deleteImage(cmd, api, image)
	}), cli.ReadsAnswer)
}

// ownImage returns the caller's image with an ID or a name.
func ownImage(ctx context.Context, c *cli.API, name string) (*gen.Image, error) {
	all, err := c.Images(ctx, &gen.DescribeImagesRequest{Owners: []string{"self"}, IncludeDisabled: new(true)})
	if err != nil {
		return nil, err
	}
	for _, wanted := range []string{name, dashed(name)} {
		at := slices.IndexFunc(all, func(i *gen.Image) bool { return *i.ImageId == wanted || *i.Name == wanted })
		if at >= 0 {
			return all[at], nil
		}
	}
	return nil, fmt.Errorf("your account has no image with the ID or name %q in %s", name, c.Region)
}

// deleteImage deregisters an image with its snapshots, and reports the snapshots that remain.
func deleteImage(cmd *cobra.Command, c *cli.API, image *gen.Image) error {
	request := &gen.DeregisterImageRequest{ImageId: image.ImageId, DeleteAssociatedSnapshots: new(true)}
	out, err := client.Do(cmd.Context(), c.Client, request)
	if err != nil {
		return err
	}
	cli.Printf(cmd, "deleted %s (%s)\n", *image.Name, *image.ImageId)
	var failed error
	for _, s := range out.DeleteSnapshotResults {
		switch id, result := *s.SnapshotId, *s.ReturnCode; result {
		case "success":
		case "skipped":
			cmd.PrintErrf("kept snapshot %s, because another image or a backup uses it\n", id)
		default:
			failed = errors.Join(failed, fmt.Errorf("snapshot %s was not deleted (%s): "+
				"it is locked, or you lack the permission", id, result))
		}
	}
	return failed
}
