package image

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/ami"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ebs"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/base/ptr"
)

// exportEndings maps file extensions to disk formats.
var exportEndings = map[string]imagestore.Format{".qcow2": imagestore.FormatQcow2, ".raw": imagestore.FormatRaw,
	".img": imagestore.FormatRaw, ".vmdk": imagestore.FormatVMDK, ".vhd": imagestore.FormatVHD,
	".ova": imagestore.FormatOVA}

func imageExportCommand() *cobra.Command {
	var format string
	c := cli.OnAPI(&cobra.Command{
		Use: "export IMAGE FILE", Short: "Download an AMI's disk to a local file through the API",
		Args: cobra.ExactArgs(2),
		Long: "Download an AMI's disk with the EBS direct APIs. The command uses an account's access key, so it works from\n" +
			"another machine. The file extension selects the format: .qcow2, .raw, .img, .vmdk, .vhd or .ova. All formats\n" +
			"except raw require qemu-img on this machine.",
		Example: "  mica image export web web.qcow2",
	}, func(cmd *cobra.Command, api *cli.API, args []string) error {
		as := cmp.Or(imagestore.Format(format), exportEndings[strings.ToLower(filepath.Ext(args[1]))])
		if !slices.Contains(slices.Collect(maps.Values(exportEndings)), as) {
			return fmt.Errorf("%s: cannot tell the format from the file name; use the extension .qcow2, .raw, .vmdk, "+
				".vhd or .ova, or specify --format", args[1])
		}
		image, err := ami.Find(cmd.Context(), api, args[0])
		if err != nil {
			return err
		}
		snapshot := ""
		for _, m := range image.BlockDeviceMappings {
			snapshot = cmp.Or(snapshot, ami.SnapshotOf(m))
		}
		if snapshot == "" {
			return fmt.Errorf("the image %s has no snapshot", args[0])
		}
		part := args[1] + ".part"
		defer os.Remove(part)

		cli.SetActivity("Downloading the snapshot %s", snapshot)
		if err := fetchSnapshot(cmd.Context(), api, snapshot, part); err != nil {
			return err
		}
		if as == imagestore.FormatRaw {
			return os.Rename(part, args[1])
		}

		cli.SetActivity("Converting the disk to %s", as)
		return convertFile(cmd.Context(), part, args[1], as)
	})
	c.Flags().StringVar(&format, "format", "",
		"output `format`: qcow2, raw, vmdk, vhd or ova (default: from the file extension)")
	return c
}

// fetchSnapshot writes a snapshot into a raw file that has holes where it is empty.
func fetchSnapshot(ctx context.Context, c *cli.API, id, path string) error {
	out, err := os.Create(path)
	if err != nil {
		return err
	}
	defer out.Close()

	for request := (&ebs.ListSnapshotBlocksRequest{SnapshotId: &id, MaxResults: new(int64(1000))}); ; {
		page, err := client.Do(ctx, c.Client, request)
		if err != nil {
			return fmt.Errorf("list the blocks of %s: %w", id, err)
		}
		if err := out.Truncate(*page.VolumeSize << 30); err != nil {
			return err
		}

		for _, x := range page.Blocks {
			data, err := c.SnapshotBlock(ctx, id, x)
			if err != nil {
				return err
			}
			if _, err := out.WriteAt(data, *x.BlockIndex*blockSize); err != nil {
				return err
			}
		}
		request.NextToken = page.NextToken
		if ptr.Val(page.NextToken) == "" {
			return errors.Join(out.Sync(), out.Close())
		}
	}
}

// convertFile writes a raw disk as another format.
func convertFile(ctx context.Context, raw, path string, as imagestore.Format) error {
	dir, err := workDir()
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	images, err := imagestore.Open(dir)
	if err != nil {
		return err
	}
	defer images.Close()
	made, err := images.Export(ctx, raw, imagestore.FormatRaw, as)
	if err != nil {
		return err
	}
	defer made.Close()
	out, err := os.Create(path)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, made)
	return errors.Join(err, out.Sync(), out.Close())
}
