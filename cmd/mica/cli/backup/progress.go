package backup

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/backup"
)

func backupProgressCommand() *cobra.Command {
	var wait bool
	c := &cobra.Command{
		Use: "progress", Short: "Show the progress of a restore", Args: cobra.NoArgs,
		Long: "Show the progress of a restore. The command fails if the restore is still running or if anything could not be\n" +
			"restored.",
		RunE: func(cmd *cobra.Command, _ []string) error { return followRestore(cmd, wait) },
	}
	c.Flags().BoolVar(&wait, "wait", false, "wait until the restore finishes")
	return c
}

// followRestore prints the progress whenever it changes, and returns an error unless everything was restored.
func followRestore(cmd *cobra.Command, wait bool) error {
	show := cli.Changes(cmd.OutOrStdout())
	return cli.Watch(cmd, "Waiting for the restore", "/v1/backups/progress", func(p backup.Progress) (bool, error) {
		show(describeProgress(p))
		switch {
		case p.Done && len(p.Missing) > 0:
			return true, fmt.Errorf("%s could not be restored:%s",
				cli.Counted(len(p.Missing), "item"), indented(p.Missing))
		case !p.Done && !wait:
			return false, errors.New("the restore has not finished")
		}
		return p.Done, nil
	})
}

func describeProgress(p backup.Progress) string {
	switch {
	case p.Done && p.From == "":
		return "No restore is running."
	case p.Done:
		done := fmt.Sprintf("Restored %s from %s. Missing: %d.",
			withBuckets(p.Buckets, cli.Counted(p.Volumes, "volume"), cli.Counted(p.Instances, "instance"),
				cli.Counted(p.Images, "image")), p.From, len(p.Missing))
		return strings.Join(append([]string{done}, p.Notes...), "\n  ")
	}
	text := fmt.Sprintf("Still to restore: %s.",
		withBuckets(p.BucketsLeft, cli.Counted(p.VolumesLeft, "volume"), cli.Counted(p.InstancesLeft, "instance"),
			cli.Counted(p.ImagesLeft, "image")))
	if p.BucketsLeft+p.VolumesLeft+p.InstancesLeft+p.ImagesLeft == 0 {
		text = "The restore needs its hosts."
	}
	const shown = 10
	if len(p.Waiting) > shown {
		p.Waiting = append(slices.Clone(p.Waiting[:shown]), fmt.Sprintf("and %d more", len(p.Waiting)-shown))
	}
	if len(p.Waiting) > 0 {
		text += " Waiting:" + indented(p.Waiting)
	}
	return text
}
