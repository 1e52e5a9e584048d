// Package site has `mica site`, which connects this cloud to clouds at other sites.
package site

import (
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/site"
	"github.com/micacloud/mica/internal/base/units"
)

// Command returns `mica site`.
func Command() *cobra.Command {
	c := &cobra.Command{
		Use: "site", Short: "Keep backups at another site, and recover or move instances there",
		Long: "A site is another Mica cloud, with its own servers and keys. A site that has invited this cloud keeps its encrypted\n" +
			"backups, and can run its instances when this cloud is lost. See docs/how-to/second-site.md.",
	}
	return cli.Group(c,
		inviteCommand(), addCommand(), setCommand(), deleteCommand(), listCommand(), showCommand(), lossCommand(),
		copyCommand(), verifyCommand(), seedCommand(), importCommand(), exportCommand(), downloadCommand(),
		keyCommand(), recoverCommand(), moveCommand(), jobCommand())
}

// Names completes the names of sites.
var Names = cli.NamesAt(adminapi.PathSites, func(s site.Status) string { return s.Name })

func pathOf(name string, below ...string) string {
	return cli.Path(adminapi.PathSites, append([]string{name}, below...)...)
}

func addStorageFlags(c *cobra.Command) {
	c.Flags().String("storage", "", "`size` that the site's copies may use here, such as 2T")
	c.Flags().String("keep", "", "`time` for which a copy stays after the next one has arrived (at first 30d)")
	c.Flags().String("host", "", "`host` that stores the copies (at first the host with the most free space)")
	c.Flags().String("dir", "", "`directory` on that host, such as a large disk's mount point (at first the host's data directory)")
}

func addSendingFlags(c *cobra.Command) {
	c.Flags().String("rate", "", "highest `rate` of the copies, such as 20mbit, or off (at first off)")
	c.Flags().String("url", "", "`address` of the other site's API, if it differs from the invitation's")
}

// settingsOf reads the flags that a command has.
func settingsOf(cmd *cobra.Command) (in site.Settings, err error) {
	in.Host, in.Dir, in.URL = cli.String(cmd, "host"), cli.String(cmd, "dir"), cli.String(cmd, "url")
	if in.Dir != "" && !filepath.IsAbs(in.Dir) {
		return in, errors.New("--dir must be an absolute path, because it is on a host")
	}
	if in.Token, err = cli.Secret(cmd, "token"); err != nil {
		return in, err
	}

	if text := cli.String(cmd, "storage"); text != "" {
		if in.StorageMiB, err = units.ParseMiB(text); err != nil {
			return in, fmt.Errorf("--storage: %w", err)
		}
	}
	if text := cli.String(cmd, "keep"); text != "" {
		keep, err := units.ParseDuration(text)
		if err != nil || keep < units.Day {
			return in, errors.New("--keep: expected at least one day with a unit, such as 30d, 8w or 1y")
		}
		in.KeepDays = int((keep-1)/units.Day) + 1
	}

	switch text := cli.String(cmd, "rate"); {
	case slices.Contains([]string{"off", "none", "0"}, strings.ToLower(text)):
		in.Rate = new(int64(0))
	case text != "":
		rate, err := units.ParseRate(text)
		if err != nil {
			return in, fmt.Errorf("--rate: %w", err)
		}
		in.Rate = &rate
	}
	return in, nil
}

func inviteCommand() *cobra.Command {
	c := cli.WithJSON(&cobra.Command{
		Use: "invite SITE", Short: "Offer storage to another site, and print its invitation", Args: cobra.ExactArgs(1),
		Long: "Keep the backups of another cloud, which you call SITE. The invitation on standard output works once, for seven days.\n" +
			"The other site needs only this cloud's API port, and can be behind NAT. This cloud cannot read the copies, and the\n" +
			"other site cannot delete them.\n\n" +
			"Invite a site again after it was rebuilt, or to replace its secret. Its copies stay.",
		Example: "  mica site invite home --storage 2T > home.token\n" +
			"  mica site invite home --storage 2T --keep 90d --host h2 --dir /mnt/large --url https://office.example.org:8443",
		RunE: func(cmd *cobra.Command, args []string) error {
			in, err := settingsOf(cmd)
			if err != nil {
				return err
			}

			out, err := cli.Post[site.Invitation](cmd, pathOf(args[0], "invitation"), in)
			return cli.Result(cmd, out, err, func() {
				cli.Println(cmd, out.Token)
				cmd.PrintErrf("%s may store %s in %s on %s. It must be able to reach %s.\n",
					args[0], units.FormatBytes(out.Site.Keeps.Storage.Quota), out.Site.Keeps.Dir, out.Site.Keeps.Host, out.URL)
				cmd.PrintErrf("Send the invitation privately. Until %s, its operator can run: mica site add NAME --token @FILE\n", cli.Local(out.Ends))
			})
		},
	})
	addStorageFlags(c)
	c.Flags().String("url", "", "`address` under which the other site reaches this cloud's API (default: this cloud's address)")
	return c
}

func addCommand() *cobra.Command {
	c := cli.WithJSON(&cobra.Command{
		Use: "add SITE", Short: "Accept an invitation, and copy every backup to that site", Args: cobra.ExactArgs(1),
		Long: "Connect to the cloud that has printed the invitation, and call it SITE. The newest backup is copied there now, and\n" +
			"each later backup when it is complete. Only changed blocks are sent, and an interrupted copy continues.",
		Example: "  mica site add office --token @home.token --rate 20mbit",
		RunE: func(cmd *cobra.Command, args []string) error {
			in, err := settingsOf(cmd)
			if err != nil {
				return err
			}

			cli.SetActivity("Connecting to %s", args[0])
			out, err := cli.Put[site.Status](cmd, pathOf(args[0]), in)
			return cli.Result(cmd, out, err, func() {
				cli.Printf(cmd, "Each backup is now copied to %s. `mica site copy %[1]s` waits for the copy.\n", out.Name)
				cli.Println(cmd, "A recovery there needs the key that `mica site key` prints. Store it somewhere other than these machines.")
				printProblems(cmd, out)
			})
		},
	})
	c.Flags().String("token", "", "`invitation` of the other site, or @FILE to read it from a file")
	_ = c.MarkFlagRequired("token")
	addSendingFlags(c)
	return c
}

func setCommand() *cobra.Command {
	c := cli.WithJSON(&cobra.Command{
		Use: "set SITE", Short: "Change a site's quota, retention, disk, rate or address", Args: cobra.ExactArgs(1),
		Long: "The site that keeps the copies sets --storage, --keep, --host and --dir. The site that sends them sets --rate and --url.\n" +
			"Settings that you omit keep their values.",
		Example: "  mica site set home --storage 4T\n  mica site set office --rate off",
		RunE: func(cmd *cobra.Command, args []string) error {
			in, err := settingsOf(cmd)
			if err != nil {
				return err
			}
			if in == (site.Settings{}) {
				return cli.UsageError(cmd, errors.New("specify a setting"))
			}

			out, err := cli.Send[site.Status](cmd, http.MethodPatch, pathOf(args[0]), in)
			return cli.Result(cmd, out, err, func() { printStatus(cmd, out) })
		},
	})
	addStorageFlags(c)
	addSendingFlags(c)
	return c
}

func deleteCommand() *cobra.Command {
	c := cli.WithYes(&cobra.Command{
		Use: "delete SITE", Short: "Disconnect a site", Args: cobra.ExactArgs(1),
		Long: "Stop sending backups to SITE, and stop accepting its backups. The copies that SITE keeps stay there, and recovered\n" +
			"instances stay here. If this cloud keeps copies of SITE, you must erase them with --discard.",
		Example: "  mica site delete office\n  mica site delete home --discard",
		RunE: func(cmd *cobra.Command, args []string) error {
			status, err := cli.Get[site.Status](cmd, pathOf(args[0]))
			if err != nil {
				return err
			}
			question := "Disconnect " + status.Name + "?"
			if status.Keeps != nil && cli.Bool(cmd, "discard") {
				question = fmt.Sprintf("Disconnect %s, and erase its %s for good?", status.Name, cli.Counted(status.Keeps.Storage.Copies, "backup"))
			}
			if err := cli.AskToProceed(cmd, question); err != nil {
				return err
			}

			err = cli.Call(cmd, http.MethodDelete, fmt.Sprintf("%s?discard=%t", pathOf(args[0]), cli.Bool(cmd, "discard")), nil)
			return cli.Report(cmd, err, "Disconnected %s.\n", status.Name)
		},
	})
	c.Flags().Bool("discard", false, "erase the copies that this cloud keeps for the site")
	return c
}

func keyCommand() *cobra.Command {
	return &cobra.Command{
		Use: "key", Short: "Print the key with which another site recovers this cloud's instances", Args: cobra.NoArgs,
		Long: "Print the recovery key. It opens the instances in this cloud's copies, with their disks, but not the servers' state,\n" +
			"the accounts' credentials or the buckets. It is derived from the backup key, which also works for a recovery.",
		Example: "  mica site key > home.key",
		RunE: func(cmd *cobra.Command, _ []string) error {
			out, err := cli.Post[adminapi.RecoveryKey](cmd, adminapi.PathRecoveryKey, nil)
			return cli.Report(cmd, err, "%s\n", out.Key)
		},
	}
}
