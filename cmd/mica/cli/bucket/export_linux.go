package bucket

import (
	"cmp"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/local"
	"github.com/micacloud/mica/cmd/mica/daemon"
	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/export"
	directory "github.com/micacloud/mica/controlplane/objects/local"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// LocalCommands returns the subcommands of `mica bucket` that work on this machine's files.
func LocalCommands() []*cobra.Command { return []*cobra.Command{exportCommand(), rollBackCommand()} }

func exportCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "export BUCKET FOLDER", Short: "Write a bucket's objects into a folder, while the server is stopped", Args: cobra.ExactArgs(2),
		Long: "Write the objects as plain files into FOLDER/objects, and their keys and metadata into FOLDER/manifest.jsonl.\n" +
			"The command reads the stopped server's state and keys, and decrypts SSE-S3 and SSE-KMS. It lists the objects\n" +
			"that it cannot export, and then fails. FOLDER must be new or empty.",
		Example: "  mica bucket export photos /mnt/usb/photos",
	}
	c.Flags().Bool("all-versions", false, "also write the older versions, into FOLDER/versions")
	c.Flags().String("store", "", "`directory` of the bucket's store (default: found in the server's settings)")
	return local.OnConfig(c, runExport)
}

func runExport(cmd *cobra.Command, cfg *settings.Config, args []string) error {
	state, keys, err := daemon.ReadStopped(cfg)
	if err != nil {
		return err
	}
	b := store.Buckets.Get(state, args[0])
	if b == nil {
		return fmt.Errorf("the bucket %s does not exist in the state in %s", args[0], cfg.DataDir)
	}
	at, err := locate(cfg, b, cli.String(cmd, "store"))
	if err == nil {
		err = at.MarkFormat() // opening converts a bucket of an older release
	}
	if err != nil {
		return err
	}
	s, err := directory.Open(at.Dir)
	if err != nil {
		return err
	}
	defer s.Close()

	skipped := 0
	e := export.Export{From: s.Bucket(b.ID), KMS: &objects.KMS{Ring: keys, State: state}, AllVersions: cli.Bool(cmd, "all-versions")}
	e.Skip = func(what string, why error) {
		skipped++
		cmd.PrintErrf("Not exported: %s: %v\n", what, why)
	}
	if err := e.Run(cmd.Context(), args[1]); err != nil {
		return err
	}
	cli.Printf(cmd, "Exported %s (%s) to %s.\n", cli.Counted(int(e.Files), "file"), size(e.Bytes), args[1])
	if skipped > 0 {
		return fmt.Errorf("%s could not be exported", cli.Counted(skipped, "item"))
	}
	return nil
}

// locate returns the directory with a bucket's store. given may be empty.
func locate(cfg *settings.Config, b *model.Bucket, given string) (objects.Location, error) {
	all, err := cfg.BucketLocations()
	if err != nil {
		return objects.Location{}, err
	} else if given != "" {
		all = []objects.Location{{Dir: given}}
	}
	for _, at := range all {
		id, unreadable := at.StoreID()
		switch {
		case id != b.Store || id == "":
			err = cmp.Or(err, unreadable)
		case at.Dir == "":
			return at, fmt.Errorf("the bucket is in the external store %s; copy its bucket %s with an S3 client", at, b.ID)
		default:
			return at, nil
		}
	}
	return objects.Location{}, cmp.Or(err, fmt.Errorf("the bucket's store %s was not found; give --store the directory whose file %s has that ID",
		b.Store, objects.StoreIDFile))
}
