// Package advisory has the commands for the vulnerability data of Inspector.
package advisory

import (
	"archive/zip"
	"cmp"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/services/inspector/osv"
)

type feeds = []adminapi.AdvisoryView

// Command returns `mica advisory`.
func Command() *cobra.Command {
	c := &cobra.Command{
		Use: "advisory", Short: "Provide the vulnerability data that Inspector uses",
		Long: "Inspector needs OSV data for each release of Debian and Ubuntu that your guests run.",
	}
	add := &cobra.Command{
		Use: "add RELEASE", Short: "Download a release's advisories now, and then every day", Args: cobra.ExactArgs(1), RunE: runAdd,
		Example: "  mica advisory add debian:13\n  mica advisory add ubuntu:24.04 --url https://mirror.example/Ubuntu/all.zip",
	}
	add.Flags().String("url", "", "`URL` of a ZIP archive with OSV records (default: the last URL, or else that of osv.dev)")

	return cli.Group(c, cli.WithJSON(add),
		cli.WithJSON(&cobra.Command{
			Use: "import RELEASE PATH", Short: "Load a release's advisories from a ZIP archive or a directory", Args: cobra.ExactArgs(2), RunE: runImport,
			Long:    "The data replaces the release's advisories, and ends their daily download. Import new data at least once a week.",
			Example: "  mica advisory import debian:13 all.zip",
		}),
		cli.WithJSON(&cobra.Command{
			Use: "list", Short: "List the releases and the age of their advisories", Args: cobra.NoArgs,
			RunE: func(cmd *cobra.Command, _ []string) error { return cli.Show(cmd, adminapi.PathAdvisories, printFeeds) },
		}),
		cli.ShowFromList(&cobra.Command{Use: "show RELEASE", Short: "Show the state of a release's advisories", Example: "  mica advisory show debian:13"},
			"advisory", adminapi.PathAdvisories, func(f adminapi.AdvisoryView) []string { return []string{f.Release} }),
		cli.WithYes(&cobra.Command{
			Use: "delete RELEASE", Short: "Delete a release's advisories", Args: cobra.ExactArgs(1), RunE: runDelete,
			Example: "  mica advisory delete debian:11",
		}))
}

func runDelete(cmd *cobra.Command, args []string) error {
	if err := cli.AskToProceed(cmd, "Delete the advisories for "+args[0]+"? Its instances will no longer be scanned."); err != nil {
		return err
	}
	return cli.Call(cmd, http.MethodDelete, cli.Path(adminapi.PathAdvisories, args[0]), nil)
}

func printFeeds(cmd *cobra.Command, all feeds) {
	cli.Table(cmd, all, cli.Row{"release", "advisories", "newest", "source", "state"}, func(f adminapi.AdvisoryView) cli.Row {
		newest := cli.Either(f.Newest.IsZero(), "", f.Newest.Format(time.DateOnly))
		return cli.Row{f.Release, f.Count, newest, cmp.Or(f.URL, "imported"), cli.Either(f.Loading, "loading", cli.Printable(cmp.Or(f.Problem, "current")))}
	})
}

func runAdd(cmd *cobra.Command, args []string) error {
	cli.Steps(cmd)("Downloading the advisories")
	return change(cmd, args[0], adminapi.AdvisoryChange{URL: cli.String(cmd, "url")})
}

func runImport(cmd *cobra.Command, args []string) error {
	release := osv.Release(args[0])
	if release == "" {
		return fmt.Errorf("%q is not a release such as debian:12 or ubuntu:24.04", args[0])
	}

	files := os.DirFS(args[1])
	if _, err := fs.Stat(files, "."); err != nil {
		archive, err := zip.OpenReader(args[1])
		if err != nil {
			return fmt.Errorf("%s is neither a directory nor a ZIP archive: %w", args[1], err)
		}
		defer archive.Close()
		files = archive
	}

	data, err := osv.Read(cmd.Context(), files, release)
	if err != nil {
		return fmt.Errorf("read %s: %w", args[1], err)
	}
	return change(cmd, release, adminapi.AdvisoryChange{Data: data})
}

// change waits for a feed's data, and fails unless it is current.
func change(cmd *cobra.Command, release string, in adminapi.AdvisoryChange) error {
	var feed adminapi.AdvisoryView
	err := cli.Call(cmd, http.MethodPut, cli.Path(adminapi.PathAdvisories, release), in)
	if err == nil {
		err = cli.Watch(cmd, "Loading the advisories of "+release, adminapi.PathAdvisories, func(all feeds) (_ bool, err error) {
			feed, err = cli.Pick(all, osv.Release(release), "release", "mica advisory list", func(f adminapi.AdvisoryView) []string { return []string{f.Release} })
			return !feed.Loading, err
		})
	}
	if err == nil && feed.Problem != "" {
		outcome := cli.Either(in.Data == nil, "the URL was saved, but gave no current advisories", "the advisories were imported, but are too old")
		err = fmt.Errorf("%s. %s", outcome, cli.Printable(feed.Problem))
	}
	return cli.Result(cmd, feed, err, func() { printFeeds(cmd, feeds{feed}) })
}
