package bucket

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/compute/copies"
)

func failoverCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "failover SERVER", Short: "Serve the buckets of a server that is down from their copies", Args: cobra.ExactArgs(1),
		Long: "Restore each bucket on another server, from its peer copy or its backup, whichever is newer. A bucket without a\n" +
			"copy waits for its server. The server stays in the cluster, and keeps its objects. When it is back,\n" +
			"`mica bucket recover` adds the last writes, which the copy lacked.",
		Example: "  mica bucket failover s1 --dry-run\n" +
			"  mica bucket failover s1 --bucket photos",
		RunE: func(cmd *cobra.Command, args []string) error { return failOver(cmd, args[0]) },
	}
	c.Flags().StringSlice("bucket", nil, "`names` of the buckets to fail over (default: all of the server's)")
	return WithJobFlags(cli.WithYes(c))
}

func failOver(cmd *cobra.Command, server string) error {
	names, _ := cmd.Flags().GetStringSlice("bucket") // the flag exists
	in := adminapi.BucketFailoverRequest{Server: server, Buckets: names, DryRun: true}

	items, err := cli.Post[[]copies.Item](cmd, path+"/failover", in)
	if err != nil || cli.Bool(cmd, "dry-run") {
		return cli.Result(cmd, items, err, func() { printFailover(cmd.OutOrStdout(), cli.DryRunHeading, items) })
	}
	if !cli.Bool(cmd, "yes") {
		printFailover(cmd.ErrOrStderr(), "Later writes are missing until "+server+" is back.", items)
		if err := cli.AskToProceed(cmd, "Fail over?"); err != nil {
			return err
		}
	}

	in.DryRun = false
	if items, err = cli.Post[[]copies.Item](cmd, path+"/failover", in); err != nil {
		return err
	}
	if cli.Bool(cmd, "no-wait") {
		return cli.Result(cmd, items, nil, func() {
			printFailover(cmd.OutOrStdout(), "The failover has begun. Follow it with `mica bucket wait BUCKET`.", items)
		})
	}

	if err := awaitFailovers(cmd, items); err != nil {
		return err
	}
	return cli.Result(cmd, items, nil, func() {
		printFailover(cmd.OutOrStdout(), "The failover has ended.", items)
		cli.Printf(cmd, "When %s is back, run `mica bucket recover BUCKET` to add the last writes.\n", server)
	})
}

func printFailover(w io.Writer, heading string, items []copies.Item) {
	fmt.Fprintln(w, heading)
	if len(items) == 0 {
		fmt.Fprintln(w, "  No bucket depends on this server.")
	}

	for _, i := range items {
		if i.Lost() {
			fmt.Fprintf(w, "  bucket %s: stays, because no other server can get a copy of it\n", i.ID)
		} else {
			fmt.Fprintf(w, "  bucket %s: returns to %s (%s)\n", i.ID, cli.Local(i.Saved), cmp.Or(i.Backup, "its copy on "+i.Peer))
		}
	}
}

// awaitFailovers follows the jobs of some items, and returns an error for each job that fails.
func awaitFailovers(cmd *cobra.Command, items []copies.Item) error {
	var failed []error
	for _, i := range slices.DeleteFunc(slices.Clone(items), copies.Item.Lost) {
		j, err := watch(cmd, i.ID)
		if err != nil {
			return err
		}

		for _, note := range j.Notes {
			cmd.PrintErrf("Note on %s: %s\n", i.ID, cli.Printable(note))
		}
		if j.Error != "" {
			failed = append(failed, fmt.Errorf("the bucket %s stays in its old store: %s", i.ID, cli.Printable(j.Error)))
		}
	}
	return errors.Join(failed...)
}

func keptCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "kept", Short: "List the copies that buckets have left behind in a failover", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return cli.Show(cmd, path+"/kept", printKept) },
	})
}

func printKept(cmd *cobra.Command, all []backup.KeptBucket) {
	header := cli.Row{"bucket", "account", "server", "kept", "size", "state"}
	cli.Table(cmd, all, header, func(k backup.KeptBucket) cli.Row {
		state := "not recovered"
		if !k.Recovered.IsZero() {
			state = "recovered"
		} else if !k.Reachable {
			state = "unreachable"
		}
		return cli.Row{k.Bucket, k.Account, cmp.Or(k.Server, k.Store), cli.UTC(k.Kept), cli.Either(k.Reachable, size(k.Bytes), "-"), state}
	})
}

func recoverCommand() *cobra.Command {
	in := backup.BucketRequest{From: backup.FromKept}
	c := &cobra.Command{
		Use: "recover BUCKET", Short: "Add the last writes from before a failover to a bucket", Args: cobra.ExactArgs(1),
		Long: "Copy the versions that a failover has left behind on the old server. Newer objects stay current, and the old\n" +
			"copy stays until you run `mica bucket discard`. A bucket that does not exist is created in its original account.",
		Example: "  mica bucket recover photos\n" +
			"  mica bucket recover photos --into photos-before",
		RunE: func(cmd *cobra.Command, args []string) error {
			in.Bucket, in.DryRun = args[0], cli.Bool(cmd, "dry-run")
			j, err := cli.Post[backup.BucketJob](cmd, path+"/restore", in)
			return Follow(cmd, j, err)
		},
	}
	c.Flags().StringVar(&in.Into, "into", "", "`bucket` that gets all objects of the kept copy (default: the same bucket)")
	c.Flags().BoolVar(&in.AllVersions, "all", false, "also add the older versions that were deleted after the failover")
	return WithJobFlags(c)
}

func discardCommand() *cobra.Command {
	return cli.WithYes(&cobra.Command{
		Use: "discard BUCKET", Short: "Delete the copies that a bucket has left behind in a failover", Args: cobra.ExactArgs(1),
		Long:    "Delete the bucket's kept copies as soon as their servers are reachable. The bucket itself does not change.",
		Example: "  mica bucket recover photos && mica bucket discard photos",
		RunE: func(cmd *cobra.Command, args []string) error {
			all, err := cli.Get[[]backup.KeptBucket](cmd, path+"/kept")
			if err != nil {
				return err
			}

			for _, k := range all {
				if k.Bucket == args[0] && k.Recovered.IsZero() {
					cmd.PrintErrf("Warning: the copy from %s was not recovered, and may have the only copy of the last writes.\n", cli.Local(k.Kept))
				}
			}
			if err := cli.AskToProceed(cmd, "Delete the kept copies of "+args[0]+"?"); err != nil {
				return err
			}
			return cli.Report(cmd, cli.Call(cmd, http.MethodDelete, cli.Path(path, args[0], "kept"), nil), "Discarded.\n")
		},
	})
}
