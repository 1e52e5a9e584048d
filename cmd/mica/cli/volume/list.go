package volume

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/ptr"
)

// listedVolume is a volume in the output of --json.
type listedVolume struct {
	Name        string       `json:"name"`
	ID          string       `json:"id"`
	State       string       `json:"state"`
	GiB         int64        `json:"size_gib"`
	StoredBytes *int64       `json:"stored_bytes,omitempty"` // on its host
	Type        string       `json:"type"`
	Zone        string       `json:"zone"`
	Encrypted   bool         `json:"encrypted"`
	Snapshot    string       `json:"snapshot_id,omitempty"`
	Created     time.Time    `json:"created"`
	Attachments []attachment `json:"attachments"`
}

type attachment struct {
	InstanceName string `json:"instance_name"`
	Instance     string `json:"instance_id"`
	Device       string `json:"device"`
	State        string `json:"state"`
	Deleted      bool   `json:"deleted_with_instance"`
}

func listVolumes(ctx context.Context, api *cli.API, all ...*gen.Volume) []listedVolume {
	names := map[string]string{}
	instances, _ := api.Instances(ctx, client.Live()) // a user who may not describe instances gets their IDs
	for _, i := range instances {
		names[*i.InstanceId] = client.Name(i)
	}

	return cli.Map(all, func(v *gen.Volume) listedVolume {
		row := listedVolume{
			Name: nameOf(v), ID: *v.VolumeId, State: *v.State, GiB: ptr.Val(v.Size), Type: ptr.Val(v.VolumeType), Zone: ptr.Val(v.AvailabilityZone),
			Encrypted: ptr.Val(v.Encrypted), Snapshot: ptr.Val(v.SnapshotId), Created: ptr.Val(v.CreateTime), Attachments: []attachment{},
		}
		for _, a := range v.Attachments {
			row.Attachments = append(row.Attachments, attachment{names[*a.InstanceId], *a.InstanceId, *a.Device, *a.State, ptr.Val(a.DeleteOnTermination)})
		}
		return row
	})
}

func listCommand() *cobra.Command {
	return cli.WithJSON(cli.OnAPI(&cobra.Command{
		Use: "list [INSTANCE]", Short: "List your volumes, or those of an instance", Args: cobra.MaximumNArgs(1),
		Example: "  mica volume list\n  mica volume list web --json",
	}, list))
}

func list(cmd *cobra.Command, api *cli.API, args []string) error {
	filters := []*gen.Filter{notDeleted}
	for _, name := range args {
		i, err := api.FindInstance(cmd.Context(), name)
		if err != nil {
			return err
		}
		filters = append(filters, client.Filter("attachment.instance-id", *i.InstanceId))
	}
	all, err := api.Volumes(cmd.Context(), filters...)
	if err != nil {
		return err
	}

	rows := listVolumes(cmd.Context(), api, all...)
	slices.SortFunc(rows, func(a, b listedVolume) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID)) })

	header := cli.Row{"name", "state", "size", "type", "attached to", "zone", "id"}
	measured := addStoredSizes(cmd, rows)
	if measured {
		header = append(header, "on host")
	}
	return cli.Result(cmd, rows, nil, func() {
		cli.Table(cmd, rows, header, func(v listedVolume) cli.Row {
			users := cli.Map(v.Attachments, func(a attachment) string {
				return cli.Printable(cmp.Or(a.InstanceName, a.Instance)) + " as " + a.Device
			})
			row := cli.Row{cli.Printable(v.Name), v.State, fmt.Sprint(v.GiB, " GiB"), v.Type, strings.Join(users, "\n"), v.Zone, v.ID}
			if measured {
				row = append(row, storedSize(v.StoredBytes))
			}
			return row
		})
	})
}

func showCommand() *cobra.Command {
	return cli.WithJSON(cli.OnAPI(&cobra.Command{
		Use: "show VOLUME", Short: "Show a volume and its attachments", Args: cobra.ExactArgs(1), Example: "  mica volume show data",
	}, show))
}

func show(cmd *cobra.Command, api *cli.API, args []string) error {
	v, err := find(cmd.Context(), api, args[0])
	if err != nil {
		return err
	}

	rows := listVolumes(cmd.Context(), api, v)
	addStoredSizes(cmd, rows)
	return cli.Fields(cmd, rows[0], nil)
}
