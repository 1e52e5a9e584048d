package site

import (
	"context"
	"fmt"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/site"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/units"
)

func progressText(p site.Progress) string {
	return fmt.Sprintf("%s copied, at most %s left", units.FormatBytes(p.Sent), units.FormatBytes(p.Left))
}

// postLong sends a request that answers only at its end, and shows the site's transfer meanwhile.
func postLong[T any](cmd *cobra.Command, what, name, action string, in any) (T, error) {
	cli.SetActivity("%s", what)
	ctx, stop := context.WithCancel(cmd.Context())
	defer stop()
	go func() {
		for cli.ShowsActivity() && backoff.Sleep(ctx, 2*time.Second) && ctx.Err() == nil {
			if s, _ := cli.Get[site.Status](cmd, pathOf(name)); s.Progress.Active { // the long request reports errors
				cli.SetActivity("%s: %s", what, progressText(s.Progress))
			}
		}
	}()
	return cli.Post[T](cmd, pathOf(name, action), in)
}

func copyCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "copy SITE", Short: "Wait until a site has the newest backup", Args: cobra.ExactArgs(1),
		Long: "Wait for a backup that is being made, and then until SITE has the newest backup. Copies also happen without this\n" +
			"command, and continue after Ctrl-C. To copy the present state, run `mica backup now` first.",
		Example: "  mica backup now && mica site copy office",
		RunE: func(cmd *cobra.Command, args []string) error {
			out, err := postLong[site.Status](cmd, "Copying the newest backup", args[0], "copy", nil)
			return cli.Result(cmd, out, err, func() {
				cli.Printf(cmd, "%s has the backup of %s, and can recover %s.\n", out.Name, cli.Local(out.Sends.Made), cli.Counted(out.Sends.Instances, "instance"))
				cli.Lines(cmd.OutOrStdout(), "Not recovered: %s.", cli.Map(out.Sends.Omitted, cli.Printable))
			})
		},
	})
}

func verifyCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "verify SITE", Short: "Read the copies between this cloud and a site from their disks", Args: cobra.ExactArgs(1),
		Long: "The site that keeps the copies reads every block and compares it with its checksum, as it does every week by itself.\n" +
			"Damaged blocks of the newest copy are sent again. The sender also downloads a small random sample, so it need not\n" +
			"take the other site's word.",
		Example: "  mica site verify office",
		RunE: func(cmd *cobra.Command, args []string) error {
			out, err := postLong[site.Verification](cmd, "Reading the copies", args[0], "verify", nil)
			return cli.Result(cmd, out, err, func() {
				if out.Repaired {
					cli.Printf(cmd, "The newest copy at %s was damaged, and has been repaired.\n", out.Site.Name)
				}
				if to := out.Site.Sends; to != nil && !to.Made.IsZero() {
					cli.Printf(cmd, "%s has read its disk, and the newest copy there is intact. A sample of %s agrees.\n",
						out.Site.Name, cli.Counted(int(out.Sampled), "file"))
				}
				if here := out.Site.Keeps; here != nil && here.Storage.Copies > 0 {
					cli.Printf(cmd, "The newest copy of %s on %s is intact.\n", out.Site.Name, here.Host)
				}
			})
		},
	})
}

// onDisk completes a command whose arguments are a site and a directory on a host.
func onDisk(c *cobra.Command, what string, report func(*cobra.Command, site.Status)) *cobra.Command {
	c.Args = cobra.ExactArgs(2)
	c.Flags().String("host", "", "`host` on which the disk is mounted, if the cloud has several")
	c.RunE = func(cmd *cobra.Command, args []string) error {
		dir, err := filepath.Abs(args[1])
		if err != nil {
			return err
		}
		out, err := postLong[site.Status](cmd, what, args[0], cmd.Name(), site.Disk{Dir: dir, Host: cli.String(cmd, "host")})
		return cli.Result(cmd, out, err, func() { report(cmd, out) })
	}
	return cli.WithJSON(c)
}

func seedCommand() *cobra.Command {
	return onDisk(&cobra.Command{
		Use: "seed SITE DIRECTORY", Short: "Write the newest backup to a disk that you carry to a site",
		Long: "Write the copy for SITE into DIRECTORY, encrypted as it would be sent. Nothing is sent over the network until SITE has\n" +
			"run `mica site import`, or you run `mica site copy`. Later copies then send only the changes.",
		Example: "  mica site seed office /mnt/usb",
	}, "Writing the disk", func(cmd *cobra.Command, s site.Status) {
		cli.Printf(cmd, "The disk has the newest backup. Unmount it, mount it at %s, and run there: mica site import NAME DIRECTORY\n", s.Name)
	})
}

func importCommand() *cobra.Command {
	return onDisk(&cobra.Command{
		Use: "import SITE DIRECTORY", Short: "Add the copy on a disk that was carried here from a site",
		Long:    "Read the copy that `mica site seed` at SITE has written into DIRECTORY. The disk is not changed.",
		Example: "  mica site import home /mnt/usb",
	}, "Reading the disk", func(cmd *cobra.Command, s site.Status) {
		cli.Printf(cmd, "This cloud has the backup of %s. %s now sends only the changes.\n", cli.Local(s.Keeps.Storage.Made), s.Name)
	})
}
