package ami

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
)

// allImages returns every account's images to the operator, and otherwise the images that the caller can see.
func allImages(cmd *cobra.Command) ([]adminapi.ListedImage, error) {
	return cli.GetOrOwn(cmd, "/v1/images", func(api *cli.API) ([]adminapi.ListedImage, error) {
		found, err := api.Images(cmd.Context(), &gen.DescribeImagesRequest{})
		return cli.Map(found, func(i *gen.Image) adminapi.ListedImage { return asRow(i, api.Region) }), err
	})
}

// asRow fills in the part of a stored image that the API describes.
func asRow(i *gen.Image, region string) adminapi.ListedImage {
	row := &model.Image{
		ID: *i.ImageId, Name: ptr.Val(i.Name), Description: ptr.Val(i.Description), Arch: ptr.Val(i.Architecture), State: *i.State,
		RootDevice: ptr.Val(i.RootDeviceName), Platform: ptr.Val(i.Platform), BootMode: ptr.Val(i.BootMode), Public: ptr.Val(i.Public),
		ISO: ISOSnapshot(i) != "", Tags: model.Tags{},
	}
	row.Account, row.Region = ptr.Val(i.OwnerId), region
	row.Created, _ = time.Parse(time.RFC3339, ptr.Val(i.CreationDate))
	for _, tag := range i.Tags {
		row.Tags[*tag.Key] = ptr.Val(tag.Value)
	}

	listed := adminapi.ListedImage{Image: row}
	if reason := ptr.Val(i.StateReason); ptr.Val(reason.Code) == model.ReasonSharedStorage {
		listed.Overlap = ptr.Val(reason.Message)
	}
	return listed
}

// ListCommand returns `mica image list`.
func ListCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "list", Short: "List images", Args: cobra.NoArgs,
		Long: "List the images that you can launch. The operator gets the images of all accounts, with their sizes and digests.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			all, err := allImages(cmd)
			return cli.Result(cmd, all, err, func() {
				printImages(cmd, all)
				for _, i := range all {
					if i.Overlap != "" {
						cmd.PrintErrf("%s: %s\n", i.ID, cli.Printable(i.Overlap))
					}
				}
			})
		},
	})
}

func printImages(cmd *cobra.Command, all []adminapi.ListedImage) {
	if !cli.UsesSocket(cmd) && !slices.ContainsFunc(all, func(i adminapi.ListedImage) bool { return i.Digest != "" }) {
		cli.Table(cmd, all, cli.Row{"image", "name", "region", "arch", "state", "owner"}, func(i adminapi.ListedImage) cli.Row {
			return cli.Row{i.ID, cli.Printable(i.Name), i.Region, i.Arch, i.State, i.Account}
		})
		return
	}

	mib := func(bytes int64) string { return fmt.Sprintf("%d MiB", bytes>>20) }
	cli.Table(cmd, all, cli.Row{"image", "name", "region", "arch", "state", "size", "disk", "digest"}, func(i adminapi.ListedImage) cli.Row {
		return cli.Row{i.ID, cli.Printable(i.Name), i.Region, i.Arch, i.State, mib(i.SizeBytes), mib(i.VirtualBytes), i.Digest[:min(12, len(i.Digest))]}
	})
}

// shownImage is the output of `mica image show`.
type shownImage struct {
	Name        string     `json:"name"`
	ID          string     `json:"id"`
	State       string     `json:"state"`
	Description string     `json:"description"`
	Owner       string     `json:"owner"`
	Public      bool       `json:"public"`
	Region      string     `json:"region"`
	Arch        string     `json:"architecture"`
	BootMode    string     `json:"boot_mode"`
	Platform    string     `json:"platform"`
	ISO         bool       `json:"iso"`
	Created     time.Time  `json:"created"`
	Tags        model.Tags `json:"tags,omitempty"`
	Warning     string     `json:"warning,omitempty"`
}

// ShowCommand returns `mica image show`.
func ShowCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "show IMAGE", Short: "Show an image", Args: cobra.ExactArgs(1), Example: "  mica image show debian-12",
		RunE: func(cmd *cobra.Command, args []string) error {
			all, err := allImages(cmd)
			if err != nil {
				return err
			}
			region := cli.String(cmd, "region")
			all = slices.DeleteFunc(all, func(i adminapi.ListedImage) bool {
				return i.State == "deregistered" || (region != "" && i.Region != region)
			})

			i, err := cli.Pick(all, dashed(args[0]), "image", "mica image list", func(i adminapi.ListedImage) []string { return []string{i.ID, dashed(i.Name)} })
			if err != nil {
				return err
			}
			return cli.Fields(cmd, shownImage{
				Name: i.Name, ID: i.ID, State: i.State, Description: i.Description, Owner: i.Account, Public: i.Public, Region: i.Region,
				Arch: i.Arch, BootMode: i.BootMode, Platform: cmp.Or(i.Platform, "linux"), ISO: i.ISO, Created: i.Created, Tags: i.Tags,
				Warning: i.Overlap,
			}, nil)
		},
	})
}

// dashed turns a name of the catalog, such as debian/12, into the name of its image.
func dashed(name string) string { return strings.ReplaceAll(name, "/", "-") }
