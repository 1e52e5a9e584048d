package site

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync/atomic"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/site"
	"github.com/micacloud/mica/controlplane/site/link"
	"github.com/micacloud/mica/internal/base/units"
	"github.com/micacloud/mica/internal/sitecopy"
)

func addChoiceFlags(c *cobra.Command) {
	c.Flags().String("at", "", "use the newest copy that had arrived by this `time` in UTC, such as 2026-03-01T12:00")
	c.Flags().String("from", "", "`copy` to use, as mica site show lists it (default: the newest)")
	c.MarkFlagsMutuallyExclusive("at", "from")
}

func choiceOf(cmd *cobra.Command) (c site.Choice, err error) {
	c.Copy = cli.String(cmd, "from")
	c.At, err = cli.ParseAt(cli.String(cmd, "at"))
	return c, err
}

func exportCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "export SITE DIRECTORY", Short: "Write a site's copy to a disk, for a restore of its whole cloud", Args: cobra.ExactArgs(2),
		Long: "Write a copy that this cloud keeps for SITE into an empty DIRECTORY on this machine. The result is an encrypted\n" +
			"repository, from which `mica backup restore` restores the whole cloud. An interrupted export continues.",
		Example: "  mica site export home /mnt/usb/mica",
		RunE: func(cmd *cobra.Command, args []string) error {
			listed, err := cli.Get[[]site.Copy](cmd, pathOf(args[0], "copies"))
			if err != nil {
				return err
			}
			server, err := cli.FindServer(cmd)
			if err != nil {
				return err
			}
			copies := cli.Map(listed, func(c site.Copy) sitecopy.Copy { return c.Copy })
			return export(cmd, heldCopies{&server.Client, args[0]}, copies, args[1])
		},
	}
	addChoiceFlags(c)
	return c
}

// heldCopies reads a site's copies through this machine's server. It is a sitecopy.Source.
type heldCopies struct {
	server *operator.Client
	site   string
}

// Get implements sitecopy.Source.
func (h heldCopies) Get(ctx context.Context, ref sitecopy.Ref) (blob []byte, err error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, operator.URL+pathOf(h.site, "blobs", ref.Digest.String()), nil)
	if err != nil {
		return nil, err
	}
	err = h.server.Send(r, func(body io.Reader) (err error) {
		blob, err = io.ReadAll(body)
		return err
	})
	return blob, err
}

func downloadCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "download DIRECTORY", Short: "Download this site's copy from another site, for a restore of the whole cloud", Args: cobra.ExactArgs(1),
		Long: "Use this on a new machine after the loss of the cloud. The site that keeps the copies prints a new invitation with\n" +
			"`mica site invite`, which stays valid for `mica site add`. The result is an encrypted repository, from which\n" +
			"`mica backup restore` restores the whole cloud. An interrupted download continues.",
		Example: "  mica site download /mnt/backup/mica --token @home.token",
		RunE: func(cmd *cobra.Command, args []string) error {
			in, err := settingsOf(cmd)
			if err != nil {
				return err
			}
			token, err := link.ParseToken(in.Token)
			if err == nil && in.URL != "" {
				token.URL, err = link.CheckURL(in.URL)
			}
			if err != nil {
				return err
			}

			var rate int64
			if in.Rate != nil {
				rate = *in.Rate
			}
			from := &link.Client{URL: token.URL, Secret: token.Secret, Transport: link.NewTransport(token.PEM(), rate)}
			copies, err := from.Copies(cmd.Context())
			if err != nil {
				return errors.New(cli.Printable(err.Error()))
			}
			return export(cmd, from, copies, args[0])
		},
	}
	c.Flags().String("token", "", "unused `invitation` of the other site, or @FILE to read it from a file")
	_ = c.MarkFlagRequired("token")
	addSendingFlags(c)
	addChoiceFlags(c)
	return c
}

// export writes the copy that the flags choose into a directory.
func export(cmd *cobra.Command, from sitecopy.Source, copies []sitecopy.Copy, dir string) error {
	choice, err := choiceOf(cmd)
	if err != nil {
		return err
	}
	allowed := choice.Among(copies)
	if len(allowed) == 0 {
		return errors.New("no copy matches; `mica site show` at the site that keeps the copies lists them")
	}

	chosen := allowed[0]
	var written atomic.Int64
	err = sitecopy.Export(cmd.Context(), from, chosen.Root, dir, func(size, _ int64) {
		cli.SetActivity("Writing the copy: %s of %s", units.FormatBytes(written.Add(size)), units.FormatBytes(chosen.Bytes))
	})
	if err != nil {
		return fmt.Errorf("%s is incomplete; to continue, run the command again with --from %s: %s", dir, chosen.Root.Short(), cli.Printable(err.Error()))
	}
	cli.Printf(cmd, "%s has the backup of %s. On a new machine, run: mica backup restore %[1]s --key @FILE\n", dir, cli.Local(chosen.Made))
	return nil
}
