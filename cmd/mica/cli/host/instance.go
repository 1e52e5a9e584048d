package host

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/client/operator"
)

// InstanceCommand returns `mica instance`, with the operator's subcommands and the users' verbs.
func InstanceCommand(verbs ...*cobra.Command) *cobra.Command {
	return cli.Group(&cobra.Command{
		Use: "instance", Short: "Manage, migrate and adopt instances",
	},
		append(verbs, migrateCommand(), adminCommand(), adoptCommand(), endCommand())...)
}

// MoveVolumeCommand returns `mica volume move`.
func MoveVolumeCommand() *cobra.Command {
	var to, pool string
	var wait bool
	move := &cobra.Command{
		Use: "move VOLUME", Short: "Move a volume to another host or pool", Args: cobra.ExactArgs(1),
		Long: "Copy a detached volume, or a volume of a stopped instance, to another host in its zone, and delete the original.\n" +
			"`mica instance migrate` moves an instance with all its volumes.\n\n" +
			"With --pool, the volume moves to another pool of its host, also while a guest uses it. Naming the pool\n" +
			"that still has the volume cancels such a move.\n\n" +
			"VOLUME can also be a file system. Its clients wait while it moves.",
		Example: "  mica volume move vol-0123456789abcdef0 --to h2\n" +
			"  mica volume move vol-0123456789abcdef0 --pool bulk",
		RunE: func(cmd *cobra.Command, args []string) error {
			path := volumeMovePath(args[0]) + "?to=" + url.QueryEscape(to)
			if pool != "" { // an older server must not take this for a move to any host
				path = cli.Path("/v1/volumes", args[0], "pool", pool)
			}
			place, err := cli.Post[adminapi.VolumePlace](cmd, path, nil)
			if err != nil {
				return err
			}

			cli.Printf(cmd, "moving %s to %s\n", place.Volume, cmp.Or(pool, place.HostName, place.Host))
			switch {
			case !wait:
				return nil
			case pool != "":
				return followPoolMove(cmd, place.Volume, pool)
			}
			return followVolumes(cmd, place.Host, place.Volume)
		},
	}
	move.Flags().StringVar(&to, "to", "",
		"name or ID of the destination `host` (default: the one with the most free space)")
	move.Flags().StringVar(&pool, "pool", "", "move to this `pool` of the volume's host instead")
	move.Flags().BoolVar(&wait, "wait", true, "wait until the volume has arrived")
	move.MarkFlagsMutuallyExclusive("to", "pool")

	return move
}

// instanceNames returns the names of all accounts' instances by their IDs. Names only help the reader, so it ignores errors.
func instanceNames(cmd *cobra.Command) map[string]string {
	all, _ := cli.Get[[]operator.InstanceView](cmd, "/v1/instances")

	names := map[string]string{}
	for _, i := range all {
		names[i.ID] = i.Name
	}
	return names
}

func volumeMovePath(id string) string { return cli.Path("/v1/volumes", id, "move") }

// followVolumes waits until volumes have arrived on a host.
func followVolumes(cmd *cobra.Command, host string, volumes ...string) error {
	for _, id := range volumes {
		var place adminapi.VolumePlace
		show := cli.Changes(cmd.ErrOrStderr())
		err := cli.Watch(cmd, "Copying "+id+" to its new host", volumeMovePath(id), func(now adminapi.VolumePlace) (bool, error) {
			place = now
			show(cli.Either(now.Problem == "", "", id+": "+now.Problem))
			return now.From == "", nil
		})
		if err != nil {
			return err
		}
		name := cmp.Or(place.HostName, place.Host)
		if place.Host != host {
			return fmt.Errorf("%s stays on %s: %s", id, name, cmp.Or(place.Problem, "the move was given up"))
		}
		cli.Printf(cmd, "%s is on %s\n", id, name)
	}
	return nil
}

func adoptCommand() *cobra.Command {
	return &cobra.Command{
		Use: "adopt GUEST", Short: "Register an unknown guest as an instance", Args: cobra.ExactArgs(1),
		Example: "  mica instance adopt i-0123456789abcdef0",
		Long: "Register a guest that is running on a host but is missing from the cluster's state, for example because it was\n" +
			"launched after the backup that you restored. The guest keeps running. The command lists any of its resources\n" +
			"that no longer exist or now belong to something else. `mica host list` shows unknown guests.",
		RunE: func(cmd *cobra.Command, args []string) error {
			id, err := strayID(cmd, args[0])
			if err != nil {
				return err
			}
			out, err := cli.Post[adminapi.Adopted](cmd, cli.Path("/v1/strays", id, "adopt"), nil)
			return cli.Result(cmd, out, err, func() {
				cli.Printf(cmd, "%s is an instance again\n", out.Instance)
				cli.Lines(cmd.OutOrStdout(), "  %s", out.Notes)
			})
		},
	}
}

func endCommand() *cobra.Command {
	var volume bool
	c := &cobra.Command{
		Use: "end GUEST", Short: "Power off and remove an unknown guest", Args: cobra.ExactArgs(1),
		Example: "  mica instance end i-0123456789abcdef0",
		Long: "Power off and remove a guest that is running on a host but is missing from the cluster's state. Its volume\n" +
			"file stays on the host unless you pass --delete-volume. To terminate a normal instance, use the AWS CLI.",
		RunE: func(cmd *cobra.Command, args []string) error {
			id, err := strayID(cmd, args[0])
			if err != nil {
				return err
			}
			return cli.Call(cmd, http.MethodDelete,
				fmt.Sprintf("/v1/strays/%s?volume=%t", url.PathEscape(id), volume), nil)
		},
	}
	c.Flags().BoolVar(&volume, "delete-volume", false, "also delete the guest's root volume")
	return c
}

// strayID returns the ID of the unknown guest with a name or an ID.
func strayID(cmd *cobra.Command, name string) (string, error) {
	if cli.InstanceID.MatchString(name) {
		return name, nil
	}
	all, err := cli.Get[[]adminapi.StrayView](cmd, "/v1/strays")
	if err != nil {
		return "", err
	}
	s, err := cli.Pick(all, name, "unknown guest", "mica host list", func(s adminapi.StrayView) []string { return []string{s.Instance, s.Name} })
	return s.Instance, err
}

// listStrays prints the guests that are not in the state, and what the operator can do about them.
func listStrays(cmd *cobra.Command) error {
	all, err := cli.Get[[]adminapi.StrayView](cmd, "/v1/strays")
	if operator.IsUnknownRoute(err) {
		return nil // the leader runs an older release, which does not track such guests
	}
	for _, s := range all {
		PrintStray(cmd.OutOrStdout(), &s)
	}
	return err
}

// PrintStray prints a guest that the state does not know, and what can be done.
func PrintStray(w io.Writer, s *adminapi.StrayView) {
	fmt.Fprintf(w, "unknown guest %s %q at %s is on %s (%s); run mica instance adopt %s or mica instance end %s\n",
		s.Instance, s.Name, strings.TrimSpace(s.PrivateIP+" "+s.PublicIP), s.Host, s.Phase, s.Instance, s.Instance)
}
