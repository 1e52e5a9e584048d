package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/retire"
)

const dryRunHeading = "This is a dry run, and nothing was changed."

// describeCopy says what the loss of an item's only current copy means.
func describeCopy(i copies.Item) string {
	what := string(i.Kind) + " " + i.ID
	if i.Name != "" {
		what += fmt.Sprintf(" %q", i.Name)
	}
	if i.Instance != "" {
		what += " of " + i.Instance
	}

	saved := i.Saved.Local().Format(time.DateTime)
	switch {
	case i.Lost() && i.Kind == copies.Instance:
		return what + ": terminated, because its root volume has no other copy"
	case i.Lost():
		return what + ": lost, because it has no other copy"
	case i.Kind == copies.Instance:
		return what + ": returns to " + saved
	case i.Backup != "":
		return fmt.Sprintf("%s: returns to %s (%s)", what, saved, i.Backup)
	}
	return fmt.Sprintf("%s: returns to %s (%s)", what, saved, i.Snapshot)
}

// printLoss lists what a server has named. An empty list proves nothing: an older server names nothing, and servers record their
// buckets only from schema 13.
func printLoss(w io.Writer, heading string, loss []copies.Item) {
	fmt.Fprintln(w, heading)
	for _, i := range loss {
		fmt.Fprintln(w, "  "+describeCopy(i))
	}
}

// lossFlags are the flags of a command that can lose data.
type lossFlags struct{ yes, dryRun bool }

func (f *lossFlags) register(c *cobra.Command) {
	c.Flags().BoolVar(&f.yes, "yes", false, "do not ask for confirmation")
	c.Flags().BoolVar(&f.dryRun, "dry-run", false, "only show what would be lost")
}

// proceed shows what a command would lose, and reports whether to run it.
func (f *lossFlags) proceed(cmd *cobra.Command, loss []copies.Item) (bool, error) {
	switch {
	case f.dryRun:
		printLoss(cmd.OutOrStdout(), dryRunHeading, loss)
		return false, nil
	case f.yes:
		return true, nil
	}
	printLoss(cmd.ErrOrStderr(), "This cannot be undone.", loss)
	if !confirm(cmd, "Continue?") {
		return false, errors.New("nothing was changed")
	}
	return true, nil
}

// run previews a command on a host, asks if necessary, and runs the command unless it would then affect other data.
func (f *lossFlags) run(cmd *cobra.Command, c *adminClient, preview, method, path string, query url.Values, heading func([]copies.Item) string) error {
	var planned, done adminapi.HostChange
	if f.dryRun || !f.yes {
		if err := c.do(cmd.Context(), http.MethodGet, preview+"?"+query.Encode(), nil, &planned); err != nil {
			return err
		}
		if len(planned.Absent) > 0 && len(planned.Loss) > 0 {
			fmt.Fprintf(cmd.ErrOrStderr(), "Warning: these hosts have not connected since the server was restored, and may have newer data: %s.\n",
				strings.Join(planned.Absent, ", "))
		}
		if ok, err := f.proceed(cmd, planned.Loss); !ok {
			return err
		}
	}

	query.Set("accept", planned.Digest)
	if err := c.do(cmd.Context(), method, path+"?"+query.Encode(), nil, &done); err != nil {
		return err
	}
	printLoss(cmd.OutOrStdout(), heading(done.Loss), done.Loss)
	return nil
}

func removeHostCommand() *cobra.Command {
	var lost bool
	var flags lossFlags
	c := onAdmin(&cobra.Command{
		Use: "remove HOST", Short: "Permanently remove an empty or lost host", Args: cobra.ExactArgs(1),
		Long: "Remove a host from the cluster. The host must be cordoned, and have no instances, no volumes and no snapshots\n" +
			"that only it has; `mica host retire` gets it there. It cannot rejoin with the same ID.\n\n" +
			"Use --lost for a host that is down and will not return. Its volumes return to their latest snapshots or backups\n" +
			"on other hosts. An instance whose root volume has neither is terminated. The command first lists all of this.",
		Example: "  mica host remove h1\n" +
			"  mica host remove h2 --lost --dry-run",
	}, func(cmd *cobra.Command, c *adminClient, args []string) error {
		path := "/v1/hosts/" + url.PathEscape(args[0])
		flags.yes = flags.yes || !lost // the server refuses to remove a host with data
		removed := func([]copies.Item) string { return "Removed " + args[0] + "." }
		return flags.run(cmd, c, path+"/removal", http.MethodDelete, path, url.Values{"lost": {fmt.Sprint(lost)}}, removed)
	})
	c.Flags().BoolVar(&lost, "lost", false, "remove a host that is permanently down, and give up the data on it")
	flags.register(c)
	return c
}

func restoreHostCommand() *cobra.Command {
	var flags lossFlags
	c := onAdmin(&cobra.Command{
		Use: "restore HOST", Short: "Restore the volumes whose files a host has lost", Args: cobra.ExactArgs(1),
		Long: "Use this after a host was reinstalled or its disk was replaced. Each volume whose file is missing returns to its\n" +
			"latest snapshot or backup. An instance whose root volume has neither is terminated. Other volumes are not touched.\n\n" +
			"If the files still exist on a disk that is not mounted, mount it instead. The host then finds them again.",
		Example: "  mica host restore h2 --dry-run",
	}, func(cmd *cobra.Command, c *adminClient, args []string) error {
		path := "/v1/hosts/" + url.PathEscape(args[0]) + "/restore"
		return flags.run(cmd, c, path, http.MethodPost, path, url.Values{}, func(loss []copies.Item) string {
			if len(loss) == 0 {
				return args[0] + " has reported no missing volume with data. A host checks its files once a minute."
			}
			return "Began to restore the missing volumes of " + args[0] + "."
		})
	})
	flags.register(c)
	return c
}

func retireHostCommand() *cobra.Command {
	var wait bool
	c := onAdmin(&cobra.Command{
		Use: "retire HOST", Short: "Move all instances, volumes and snapshots off a host", Args: cobra.ExactArgs(1),
		Long: "Drain a host, and then move its stopped instances, its detached volumes and the snapshots that only it has.\n" +
			"Afterwards `mica host remove` loses nothing. The server continues if this command ends.\n" +
			"`mica host uncordon` stops it.",
		Example: "  mica host retire h1 && mica host remove h1",
	}, func(cmd *cobra.Command, c *adminClient, args []string) error {
		path := "/v1/hosts/" + url.PathEscape(args[0]) + "/retire"
		var out adminapi.HostChange
		if err := c.do(cmd.Context(), http.MethodPost, path, nil, &out); err != nil {
			return err
		}
		printDrain(cmd.OutOrStdout(), out)
		if !wait {
			return nil
		}
		return c.followRetirement(cmd, args[0], path)
	})
	c.Flags().BoolVar(&wait, "wait", true, "show progress and wait until the host is empty")
	return c
}

func (c *adminClient) followRetirement(cmd *cobra.Command, host, path string) error {
	var shown []string
	return poll(cmd.Context(), func() (bool, error) {
		var s retire.Status
		switch err := c.do(cmd.Context(), http.MethodGet, path, nil, &s); {
		case err != nil:
			return false, err
		case !s.Retiring:
			return false, fmt.Errorf("%s was uncordoned, and is no longer being emptied", host)
		case s.Done:
			fmt.Fprintf(cmd.OutOrStdout(), "%s is empty. Remove it with `mica host remove %[1]s`.\n", host)
			return true, nil
		}

		left := fmt.Sprintf("left: %s, %s, %s", counted(s.Guests, "guest"), counted(s.Volumes, "volume"), counted(s.Snapshots, "snapshot"))
		lines := append([]string{left}, s.Problems...)
		for _, line := range lines {
			if !slices.Contains(shown, line) {
				fmt.Fprintln(cmd.OutOrStdout(), line)
			}
		}
		shown = lines
		return false, nil
	})
}

// poll calls check until it is done or fails.
func poll(ctx context.Context, check func() (done bool, err error)) error {
	for {
		if done, err := check(); done || err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(200 * time.Millisecond):
		}
	}
}

func volumeCommand() *cobra.Command {
	var to string
	var wait bool
	move := onAdmin(&cobra.Command{
		Use: "move VOLUME", Short: "Move a volume that no guest uses to another host", Args: cobra.ExactArgs(1),
		Long: "Copy a detached volume, or a volume of a stopped instance, to another host in its zone, and delete the original.\n" +
			"`mica instance migrate` moves an instance with all its volumes.",
		Example: "  mica volume move vol-0123456789abcdef0 --to h2",
	}, func(cmd *cobra.Command, c *adminClient, args []string) error {
		var place adminapi.VolumePlace
		if err := c.do(cmd.Context(), http.MethodPost, volumeMovePath(args[0])+"?to="+url.QueryEscape(to), nil, &place); err != nil {
			return err
		}
		fmt.Fprintf(cmd.OutOrStdout(), "moving %s to %s\n", place.Volume, cmp.Or(place.HostName, place.Host))
		if !wait {
			return nil
		}
		return c.followVolumes(cmd, place.Host, place.Volume)
	})
	move.Flags().StringVar(&to, "to", "", "name or ID of the destination `host` (default: the one with the most free space)")
	move.Flags().BoolVar(&wait, "wait", true, "wait until the volume has arrived")

	c := &cobra.Command{Use: "volume", Short: "Volume operations that the AWS CLI lacks"}
	c.AddCommand(move)
	return c
}

func volumeMovePath(id string) string { return "/v1/volumes/" + url.PathEscape(id) + "/move" }

// followVolumes waits until volumes have arrived on a host.
func (c *adminClient) followVolumes(cmd *cobra.Command, host string, volumes ...string) error {
	for _, id := range volumes {
		var place adminapi.VolumePlace
		err := poll(cmd.Context(), func() (bool, error) {
			shown := place.Problem
			place = adminapi.VolumePlace{}
			err := c.do(cmd.Context(), http.MethodGet, volumeMovePath(id), nil, &place)
			if place.Problem != "" && place.Problem != shown {
				fmt.Fprintf(cmd.ErrOrStderr(), "%s: %s\n", id, place.Problem)
			}
			return place.From == "", err
		})
		if err != nil {
			return err
		}
		name := cmp.Or(place.HostName, place.Host)
		if place.Host != host {
			return fmt.Errorf("%s stays on %s: %s", id, name, cmp.Or(place.Problem, "the move was given up"))
		}
		fmt.Fprintf(cmd.OutOrStdout(), "%s is on %s\n", id, name)
	}
	return nil
}
