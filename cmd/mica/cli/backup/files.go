package backup

import (
	"errors"
	"fmt"
	"io"
	"net/url"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/proto/agentpb"
)

func filesCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "files INSTANCE|VOLUME|FILE-SYSTEM [PATH]", Short: "List or extract files from a backup", Args: cobra.RangeArgs(1, 2), RunE: runFiles,
		Long: "List a folder in the newest intact backup of an instance, a volume or an EFS file system. With --to,\n" +
			"extract a file or a folder.\n\n" +
			"Paths are as the guest saw them, with the mounts of its /etc/fstab. Use --filesystem for the other file systems,\n" +
			"which the listing of / shows. A host reads the backup with libguestfs, so the first request takes a while.",
		Example: "  mica backup files web /etc\n" +
			"  mica backup files web /etc/nginx --to old-nginx --at 2026-03-01T12:00\n" +
			"  mica backup files web /report.pdf --filesystem /dev/sdb1 --to report.pdf",
	}
	f := c.Flags()
	f.String("to", "", "extract to this new `path`; - writes a file, or a folder's tar archive, to standard output")
	f.String("filesystem", "", "read only the file system on this `device`, such as /dev/sdb1")
	f.String("from", "", "`backup` to read (default: the newest intact backup)")
	f.String("at", "", "read the newest backup at or before this `time` in UTC, such as 2026-03-01T12:00")
	return cli.WithJSON(c)
}

func runFiles(cmd *cobra.Command, args []string) error {
	query := url.Values{
		"id": {strings.TrimSpace(args[0])}, "path": args[1:], "from": {cli.String(cmd, "from")}, "filesystem": {cli.String(cmd, "filesystem")},
	}
	if at, err := cli.ParseAt(cli.String(cmd, "at")); err != nil {
		return err
	} else if !at.IsZero() {
		query.Set("at", at.Format(time.RFC3339Nano))
	}

	to := cli.String(cmd, "to")
	switch _, err := os.Lstat(to); {
	case !cmd.Flags().Changed("to"):
		return cli.Show(cmd, adminapi.PathBackupFiles+"?"+query.Encode(), printListing)
	case to == "":
		return errors.New("--to is empty; specify a path that does not exist yet")
	case to == "-" && term.IsTerminal(int(os.Stdout.Fd())):
		return errors.New("a guest's file could control your terminal; redirect the output, or give --to a path")
	case to != "-" && err == nil:
		return fmt.Errorf("%s already exists; give --to a new path", to)
	}
	return extractFiles(cmd, query, to)
}

func printListing(cmd *cobra.Command, l backup.Listing) {
	cli.Printf(cmd, "%s in %s of %s:\n", cli.Printable(l.Path), l.Backup, cli.UTC(l.Made))
	entries := cli.Either(l.Kind == agentpb.KindFolder, l.Entries, []backup.File{l.File})
	cli.Table(cmd, entries, cli.Row{"type", "bytes", "modified", "name"}, func(f backup.File) cli.Row {
		return cli.Row{f.Kind, f.Size, cli.UTC(f.Modified), cli.Printable(f.Name)}
	})
	if l.Truncated {
		cli.Printf(cmd, "Only the first %d entries are listed. Extract the folder to get all of them.\n", len(l.Entries))
	}

	if l.Path == "/" && len(l.Filesystems) > 0 {
		cli.Println(cmd)
		cli.Table(cmd, l.Filesystems, cli.Row{"file system", "type", "volume", "mounted at"}, func(f backup.Filesystem) cli.Row {
			return cli.Row{cli.Printable(f.Device), cli.Printable(f.Type), f.Volume, cli.Printable(f.MountPoint)}
		})
	}
	cli.Lines(cmd.OutOrStdout(), "Note: %s", l.Notes)
}

func extractFiles(cmd *cobra.Command, query url.Values, to string) error {
	l, err := cli.Get[backup.Listing](cmd, adminapi.PathBackupFiles+"?entries=false&"+query.Encode())
	if err != nil {
		return err
	}
	query.Set("from", l.Backup) // a newer backup may complete meanwhile

	err = cli.Stream(cmd, adminapi.PathBackupDownload+"?"+query.Encode(), func(content io.Reader) (err error) {
		switch {
		case to == "-":
			_, err = io.Copy(cmd.OutOrStdout(), content)
		case l.Kind == agentpb.KindFolder:
			var skipped []string
			skipped, err = extractFolder(content, to)
			l.Notes = append(l.Notes, skipped...)
		default:
			err = extractFile(content, to)
		}
		return err
	})
	if errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, io.EOF) {
		return errors.New("the download is incomplete; the leader's log has the reason")
	} else if err != nil {
		return errors.New(cli.Printable(err.Error())) // it can contain the guest's file names
	}

	cli.Lines(cmd.ErrOrStderr(), "Note: %s", cli.Map(l.Notes, cli.Printable))
	if to == "-" {
		return nil
	}
	return cli.Result(cmd, l, nil, func() {
		cli.Printf(cmd, "Extracted %s from %s of %s to %s.\n", cli.Printable(l.Path), l.Backup, cli.UTC(l.Made), to)
	})
}
