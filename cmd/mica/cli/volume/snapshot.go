package volume

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// listedSnapshot is a snapshot of one volume in the output of --json.
type listedSnapshot struct {
	Name        string    `json:"name"`
	ID          string    `json:"id"`
	State       string    `json:"state"`
	Reason      string    `json:"state_reason,omitempty"`
	Volume      string    `json:"volume_id"`
	GiB         int64     `json:"size_gib"`
	Description string    `json:"description,omitempty"`
	Created     time.Time `json:"created"`

	origin string // the volume's model.TagOrigin, or else its ID
}

func snapshotCommand() *cobra.Command {
	create := onVolume(&cobra.Command{
		Use: "create VOLUME NAME", Short: "Take a snapshot of a volume", Args: cobra.ExactArgs(2),
		Example: "  mica volume snapshot create data before-upgrade",
	}, createSnapshot)
	create.Flags().Bool("no-wait", false, "do not wait until the snapshot is complete")
	list := cli.OnAPI(&cobra.Command{
		Use: "list [VOLUME]", Short: "List your snapshots, or those of a volume", Args: cobra.MaximumNArgs(1),
		Example: "  mica volume snapshot list data",
	}, listSnapshots)
	show := cli.OnAPI(&cobra.Command{
		Use: "show SNAPSHOT", Short: "Show a snapshot of a volume", Args: cobra.ExactArgs(1),
		Example: "  mica volume snapshot show before-upgrade",
	}, func(cmd *cobra.Command, api *cli.API, args []string) error {
		s, err := findSnapshot(cmd.Context(), api, args[0])
		return cli.Fields(cmd, s, err)
	})
	remove := cli.OnAPI(&cobra.Command{
		Use: "delete SNAPSHOT", Short: "Permanently delete a snapshot of a volume", Args: cobra.ExactArgs(1),
		Example: "  mica volume snapshot delete before-upgrade",
	}, deleteSnapshot)

	return cli.Group(&cobra.Command{
		Use: "snapshot", Short: "Take, list and delete snapshots of single volumes",
		Long: "`mica volume create --from` restores a snapshot as a new volume. `mica snapshot` saves all volumes of an instance at once.",
	}, cli.WithJSON(create), cli.WithJSON(list), cli.WithJSON(show), cli.WithYes(remove))
}

// snapshots returns the caller's snapshots that match the filters, the newest first.
func snapshots(ctx context.Context, api *cli.API, filters ...*gen.Filter) ([]listedSnapshot, error) {
	all, err := client.All(ctx, api.Client, &gen.DescribeSnapshotsRequest{OwnerIds: []string{"self"}, Filters: filters},
		func(page *gen.DescribeSnapshotsResult) []*gen.Snapshot { return page.Snapshots })
	rows := cli.Map(all, func(s *gen.Snapshot) listedSnapshot {
		return listedSnapshot{
			Name: client.Tag(s.Tags, "Name"), ID: *s.SnapshotId, State: *s.State, Reason: ptr.Val(s.StateMessage), Volume: ptr.Val(s.VolumeId),
			GiB: ptr.Val(s.VolumeSize), Description: ptr.Val(s.Description), Created: ptr.Val(s.StartTime),
			origin: cmp.Or(client.Tag(s.Tags, model.TagOrigin), ptr.Val(s.VolumeId)),
		}
	})
	slices.SortStableFunc(rows, func(a, b listedSnapshot) int { return b.Created.Compare(a.Created) })
	return rows, err
}

func findSnapshot(ctx context.Context, api *cli.API, name string) (listedSnapshot, error) {
	all, err := snapshots(ctx, api, idOrName("snapshot-id", ids.Snapshot, name))
	if err != nil {
		return listedSnapshot{}, err
	}
	return cli.Pick(all, name, "snapshot", "mica volume snapshot list", func(s listedSnapshot) []string { return []string{s.ID, s.Name} })
}

func createSnapshot(cmd *cobra.Command, api *cli.API, v *gen.Volume, args []string) error {
	ctx, name := cmd.Context(), strings.TrimSpace(args[0])
	if err := cli.CheckName(name, ids.Snapshot); err != nil {
		return err
	}
	if others, _ := snapshots(ctx, api, client.Filter("tag:Name", client.Literal(name))); len(others) > 0 {
		return fmt.Errorf("the name %q is in use by %s; choose another name", name, others[0].ID)
	}

	tags := map[string]string{"Name": name}
	if origin := client.Tag(v.Tags, model.TagOrigin); origin != "" {
		tags[model.TagOrigin] = origin
	}
	begun, err := client.DoOnce(ctx, api.Client, &gen.CreateSnapshotRequest{VolumeId: v.VolumeId, TagSpecifications: client.TagSpecs("snapshot", tags)})
	if err != nil {
		return err
	}

	var s listedSnapshot
	err = cli.Poll(cmd, "Taking the snapshot "+*begun.SnapshotId, func() (_ bool, err error) {
		s, err = findSnapshot(ctx, api, *begun.SnapshotId)
		return s.State != "pending" || cli.Bool(cmd, "no-wait"), err
	})
	if err != nil {
		return fmt.Errorf("the snapshot %s has begun, but waiting for it failed: %w", *begun.SnapshotId, err)
	} else if s.State == "error" {
		return errors.New(cli.WithReason("the snapshot "+s.ID+" failed", s.Reason))
	}
	return cli.Result(cmd, s, nil, func() { cli.Println(cmd, s.ID) })
}

func listSnapshots(cmd *cobra.Command, api *cli.API, args []string) error {
	all, err := snapshots(cmd.Context(), api)
	for _, id := range args {
		origin := id                    // a rollback gives a volume a new ID, but keeps its origin
		if !ids.Valid(ids.Volume, id) { // the snapshots of a deleted volume still have its ID
			v, err := find(cmd.Context(), api, id)
			if err != nil {
				return err
			}
			id, origin = *v.VolumeId, cmp.Or(client.Tag(v.Tags, model.TagOrigin), *v.VolumeId)
		}
		all = slices.DeleteFunc(all, func(s listedSnapshot) bool { return s.Volume != id && s.origin != origin })
	}

	return cli.Result(cmd, all, err, func() {
		cli.Table(cmd, all, cli.Row{"name", "state", "size", "volume", "created", "id"}, func(s listedSnapshot) cli.Row {
			return cli.Row{cli.Printable(s.Name), s.State, fmt.Sprint(s.GiB, " GiB"), s.Volume, cli.UTC(s.Created), s.ID}
		})
		for _, s := range all {
			if s.State == "completed" && s.Reason != "" { // a copy says if it adds no protection
				cmd.PrintErrf("%s: %s\n", s.ID, cli.Printable(s.Reason))
			}
		}
	})
}

func deleteSnapshot(cmd *cobra.Command, api *cli.API, args []string) error {
	s, err := findSnapshot(cmd.Context(), api, args[0])
	if err != nil {
		return err
	}
	if err := cli.AskToProceed(cmd, fmt.Sprintf("Delete the snapshot %s?", cli.Label(s.Name, s.ID))); err != nil {
		return err
	}
	err = client.Call(cmd.Context(), api.Client, &gen.DeleteSnapshotRequest{SnapshotId: &s.ID})
	return cli.Report(cmd, err, "Deleted %s.\n", cli.Label(s.Name, s.ID))
}
