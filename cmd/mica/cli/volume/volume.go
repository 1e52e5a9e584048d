// Package volume has the users' commands for volumes and their snapshots. They work from any machine.
package volume

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Command returns `mica volume`, with the operator's subcommands trim and move.
func Command(move *cobra.Command) *cobra.Command {
	return cli.Group(&cobra.Command{Use: "volume", Short: "Create, attach, resize and delete volumes"},
		listCommand(), showCommand(), createCommand(), attachCommand(), detachCommand(), resizeCommand(), deleteCommand(),
		snapshotCommand(), trimCommand(), move)
}

// Names completes the names of the caller's volumes.
var Names = cli.NamesFrom(func(cmd *cobra.Command, api *cli.API) []string {
	all, _ := api.Volumes(cmd.Context(), notDeleted)
	return cli.Map(all, func(v *gen.Volume) string { return cmp.Or(nameOf(v), *v.VolumeId) })
})

var notDeleted = client.Filter("status", "creating", "available", "in-use", "error")

func nameOf(v *gen.Volume) string { return client.Tag(v.Tags, "Name") }

func label(v *gen.Volume) string { return cli.Label(nameOf(v), *v.VolumeId) }

// onVolume sets up a command whose first argument is a volume. run gets the other arguments.
func onVolume(c *cobra.Command, run func(*cobra.Command, *cli.API, *gen.Volume, []string) error) *cobra.Command {
	return cli.OnAPI(c, func(cmd *cobra.Command, api *cli.API, args []string) error {
		v, err := find(cmd.Context(), api, args[0])
		if err != nil {
			return err
		}
		return run(cmd, api, v, args[1:])
	})
}

func find(ctx context.Context, api *cli.API, name string) (*gen.Volume, error) {
	all, err := api.Volumes(ctx, notDeleted, idOrName("volume-id", ids.Volume, name))
	if err != nil {
		return nil, err
	}
	return cli.Pick(all, name, "volume", "mica volume list", func(v *gen.Volume) []string { return []string{*v.VolumeId, nameOf(v)} })
}

// idOrName returns the filter for an ID with a prefix, or else for a Name tag.
func idOrName(idFilter, prefix, name string) *gen.Filter {
	return client.Filter(cli.Either(ids.Valid(prefix, name), idFilter, "tag:Name"), client.Literal(name))
}

func createCommand() *cobra.Command {
	c := cli.OnAPI(&cobra.Command{
		Use: "create NAME", Short: "Create a volume", Args: cobra.ExactArgs(1),
		Long: "Create an empty volume, or a copy of a snapshot, and print its ID. A volume can be attached only in its own zone.",
		Example: "  mica volume create data --size 20G --attach web\n" +
			"  mica volume create old-data --from before-upgrade",
	}, create)

	f := c.Flags()
	f.String("size", "", "`size` of the volume, such as 20G (default: the snapshot's size)")
	f.String("from", "", "name or ID of the `snapshot` to copy")
	f.String("type", "gp3", "volume `type`")
	f.String("zone", "", "availability `zone` (default: the zone of --attach, or else the first zone)")
	f.String("attach", "", "attach the volume to this `instance`")
	f.Bool("encrypted", false, "encrypt the volume")
	c.MarkFlagsOneRequired("size", "from")
	c.MarkFlagsMutuallyExclusive("zone", "attach")
	return cli.WithJSON(c)
}

func create(cmd *cobra.Command, api *cli.API, args []string) error {
	ctx := cmd.Context()
	request, err := createRequest(cmd, api, strings.TrimSpace(args[0]))
	if err != nil {
		return err
	}

	var instance *gen.Instance
	if cmd.Flags().Changed("attach") {
		if instance, err = api.FindInstance(ctx, cli.String(cmd, "attach")); err != nil {
			return err
		}
		request.AvailabilityZone = instance.Placement.AvailabilityZone
	} else if request.AvailabilityZone == nil {
		out, err := client.Do(ctx, api.Client, &gen.DescribeAvailabilityZonesRequest{})
		if len(out.AvailabilityZones) == 0 {
			return cmp.Or(err, errors.New("the region has no zone"))
		}
		request.AvailabilityZone = out.AvailabilityZones[0].ZoneName
	} else if len(*request.AvailabilityZone) == 1 { // as in the settings
		request.AvailabilityZone = new(api.Region + *request.AvailabilityZone)
	}

	v, err := client.Do(ctx, api.Client, request)
	if err != nil {
		return err
	}
	if err := api.AwaitVolume(ctx, *v.VolumeId, func(now *gen.Volume) bool { return *now.State != "creating" }); err != nil {
		return err
	}
	if instance != nil {
		if _, err := attach(ctx, api, *v.VolumeId, instance, ""); err != nil {
			return fmt.Errorf("the volume %s was created, but not attached: %w", *v.VolumeId, err)
		}
	}

	if !cli.WantsJSON(cmd) {
		return cli.Report(cmd, nil, "%s\n", *v.VolumeId)
	}
	return show(cmd, api, []string{*v.VolumeId})
}

func createRequest(cmd *cobra.Command, api *cli.API, name string) (*gen.CreateVolumeRequest, error) {
	if err := cli.CheckName(name, ids.Volume); err != nil {
		return nil, err
	}
	// A user who may not describe volumes may still create one.
	if others, _ := api.Volumes(cmd.Context(), notDeleted, client.Filter("tag:Name", client.Literal(name))); len(others) > 0 {
		return nil, fmt.Errorf("the name %q is in use by %s; choose another name", name, *others[0].VolumeId)
	}

	request := &gen.CreateVolumeRequest{
		VolumeType: new(cli.String(cmd, "type")), AvailabilityZone: ptr.NonZero(cli.String(cmd, "zone")),
		Encrypted: ptr.NonZero(cli.Bool(cmd, "encrypted")), TagSpecifications: client.TagSpecs("volume", map[string]string{"Name": name}),
	}
	if cmd.Flags().Changed("size") {
		gib, err := cli.ParseGiB(cli.String(cmd, "size"))
		if err != nil {
			return nil, fmt.Errorf("--size: %w", err)
		}
		request.Size = new(int64(gib))
	}
	if cmd.Flags().Changed("from") {
		s, err := findSnapshot(cmd.Context(), api, cli.String(cmd, "from"))
		if err != nil {
			return nil, err
		}
		request.SnapshotId = &s.ID
	}
	return request, nil
}

func resizeCommand() *cobra.Command {
	return onVolume(&cobra.Command{
		Use: "resize VOLUME SIZE", Short: "Enlarge a volume", Args: cobra.ExactArgs(2),
		Long:    "Enlarge a volume, also while a guest uses it. Then grow its partition and file system in the guest. A volume cannot shrink.",
		Example: "  mica volume resize data 40G",
	}, func(cmd *cobra.Command, api *cli.API, v *gen.Volume, args []string) error {
		gib, err := cli.ParseGiB(args[0])
		if err == nil && int64(gib) != *v.Size {
			err = api.GrowVolume(cmd.Context(), *v.VolumeId, int64(gib))
		}
		return cli.Report(cmd, err, "%s has %d GiB.\n", label(v), gib)
	})
}

func deleteCommand() *cobra.Command {
	return cli.WithYes(onVolume(&cobra.Command{
		Use: "delete VOLUME", Short: "Permanently delete a detached volume", Args: cobra.ExactArgs(1),
		Long:    "Delete a volume and its data. Its snapshots are kept.",
		Example: "  mica volume delete data",
	}, func(cmd *cobra.Command, api *cli.API, v *gen.Volume, _ []string) error {
		if len(v.Attachments) > 0 {
			return fmt.Errorf("%s is attached to %s; run `mica volume detach` first", label(v), *v.Attachments[0].InstanceId)
		}
		if err := cli.AskToProceed(cmd, fmt.Sprintf("Delete the volume %s and its data?", label(v))); err != nil {
			return err
		}
		return cli.Report(cmd, client.Call(cmd.Context(), api.Client, &gen.DeleteVolumeRequest{VolumeId: v.VolumeId}), "Deleted %s.\n", label(v))
	}))
}
