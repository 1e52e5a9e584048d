package volume

import (
	"fmt"
	"net/url"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/units"
)

// maxNamedVolumes is how many IDs fit into a URL. For a longer list, all volumes are measured.
const maxNamedVolumes = 100

// addStoredSizes fills in the space that volumes take on their hosts. Only the operator learns that.
func addStoredSizes(cmd *cobra.Command, rows []listedVolume) (measured bool) {
	if len(rows) == 0 {
		return false
	}
	query := url.Values{}
	if len(rows) <= maxNamedVolumes {
		query["volume"] = cli.Map(rows, func(v listedVolume) string { return v.ID })
	}

	sizes, _ := cli.Get[map[string]int64](cmd, adminapi.PathVolumeSizes+"?"+query.Encode()) // the list is useful without them
	for n := range rows {
		if size, ok := sizes[rows[n].ID]; ok {
			rows[n].StoredBytes, measured = &size, true
		}
	}
	return measured
}

func storedSize(bytes *int64) string {
	if bytes == nil {
		return ""
	}
	return units.FormatBytes(*bytes)
}

func trimCommand() *cobra.Command {
	return cli.WithJSON(cli.OnAPI(&cobra.Command{
		Use: "trim VOLUME", Short: "Free the space of a volume's deleted files on its host", Args: cobra.ExactArgs(1),
		Long: "Ask a volume's running Linux guest to discard the free space of its mounted file systems. The guest needs\n" +
			"qemu-guest-agent. Files that were deleted can no longer be recovered from the volume. Snapshots keep their data.\n\n" +
			"Only the operator can do this, and needs the ID for a volume of another account. Other users run fstrim in the guest.",
		Example: "  mica volume trim data",
	}, trim))
}

func trim(cmd *cobra.Command, api *cli.API, args []string) error {
	// A trim cannot be undone, so a name never stands for another account's volume.
	id := args[0]
	if !ids.Valid(ids.Volume, id) {
		v, err := find(cmd.Context(), api, id)
		if err != nil {
			return err
		}
		id = *v.VolumeId
	}

	cli.SetActivity("Waiting for the guest to trim %s", id)
	out, err := cli.Post[adminapi.Trimmed](cmd, cli.Path("/v1/volumes", id, "trim"), nil)
	if apierr.Is(err, "Forbidden") {
		return fmt.Errorf("%w; run `fstrim --all` in the guest instead", err)
	}

	return cli.Result(cmd, out, err, func() {
		sizes := ""
		if out.BytesBefore != nil && out.BytesAfter != nil {
			sizes = fmt.Sprintf(" It took %s on its host, and now takes %s.", storedSize(out.BytesBefore), storedSize(out.BytesAfter))
		}
		cli.Printf(cmd, "Trimmed %s.%s\n", out.Volume, sizes)
	})
}
