package bucket

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/local"
	"github.com/micacloud/mica/cmd/mica/daemon"
	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/objects"
	directory "github.com/micacloud/mica/controlplane/objects/local"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

func rollBackCommand() *cobra.Command {
	return local.OnConfig(&cobra.Command{
		Use: "roll-back [DIRECTORY...]", Short: "Prepare this server's buckets for a release before schema 16, while the server is stopped",
		Example: "  mica bucket roll-back /srv/buckets",
		Long: "Turn the buckets in this server's directories back into plain files, before you reinstall the old release.\n" +
			"Name the directories that are not in the configuration file.\n" +
			"If a directory is shared, stop all servers first. Multipart uploads that began after the upgrade are dropped.",
	}, runRollBack)
}

func runRollBack(cmd *cobra.Command, cfg *settings.Config, dirs []string) error {
	state, _, err := daemon.ReadStopped(cfg)
	if err != nil {
		return err
	}
	if state.Knows(schema.BucketEncryption) {
		return errors.New("the upgrade is finished, so the old release cannot start any more; to go back, restore a backup")
	}
	all, err := cfg.BucketLocations()
	if err != nil {
		return err
	}
	for _, dir := range dirs {
		all = append(all, objects.Location{Dir: dir})
	}
	elsewhere := map[string]bool{}
	for b := range store.Buckets.List(state) {
		elsewhere[b.Store] = true
	}

	for _, at := range all {
		id, err := at.StoreID()
		if err != nil {
			return err
		}
		delete(elsewhere, id)
		if id == "" || at.Dir == "" {
			continue
		}
		s, err := directory.Open(at.Dir)
		if err != nil {
			return err
		}
		dropped, err := s.Revert()
		s.Close()
		if err != nil {
			return fmt.Errorf("%s: %w", at.Dir, err)
		}
		cli.Printf(cmd, "%s has plain files again. Dropped: %s.\n", at.Dir, cli.Counted(dropped, "unfinished upload"))
	}
	for _, id := range slices.Sorted(maps.Keys(elsewhere)) {
		cli.Printf(cmd, "The store %s was not found. Run this command on the server that has it, or name its directory.\n", id)
	}
	cli.Printf(cmd, "Install the old release before you start the server.\n")
	return nil
}
