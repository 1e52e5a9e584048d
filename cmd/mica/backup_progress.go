package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/internal/daemon"
)

func backupProgressCommand() *cobra.Command {
	var wait bool
	c := onAdmin(&cobra.Command{
		Use: "progress", Short: "Show the progress of a restore", Args: cobra.NoArgs,
		Long: "Show the progress of a restore. The command fails if the restore is still running or if anything could not be\n" +
			"restored.",
	}, func(cmd *cobra.Command, c *adminClient, _ []string) error {
		return followRestore(cmd.Context(), cmd, c, wait)
	})
	c.Flags().BoolVar(&wait, "wait", false, "wait until the restore finishes")
	return c
}

// followRestore prints the progress whenever it changes, and returns an error unless everything is back.
func followRestore(ctx context.Context, cmd *cobra.Command, c *adminClient, wait bool) error {
	var last string
	for {
		var p backup.Progress
		if err := c.do(ctx, http.MethodGet, "/v1/backups/progress", nil, &p); err != nil {
			return err
		}
		if now := describeProgress(p); now != last {
			fmt.Fprintln(cmd.OutOrStdout(), now)
			last = now
		}
		switch {
		case p.Done && len(p.Missing) > 0:
			return fmt.Errorf("%s could not be restored:%s", counted(len(p.Missing), "item"), indented(p.Missing))
		case p.Done:
			return nil
		case !wait:
			return errors.New("the restore has not finished")
		}
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-time.After(500 * time.Millisecond):
		}
	}
}

func describeProgress(p backup.Progress) string {
	switch {
	case p.Done && p.From == "":
		return "No restore is running."
	case p.Done:
		done := fmt.Sprintf("Restored %s from %s. Missing: %d.",
			withBuckets(p.Buckets, counted(p.Volumes, "volume"), counted(p.Instances, "instance"), counted(p.Images, "image")), p.From, len(p.Missing))
		return strings.Join(append([]string{done}, p.Notes...), "\n  ")
	}
	text := fmt.Sprintf("Still to restore: %s.",
		withBuckets(p.BucketsLeft, counted(p.VolumesLeft, "volume"), counted(p.InstancesLeft, "instance"), counted(p.ImagesLeft, "image")))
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

// runRestored runs `mica up` on a prepared data directory until the restore has ended.
func runRestored(cmd *cobra.Command) error {
	c, err := newAdminClient(cmd) // it reads the settings that the restore has written
	if err != nil {
		return err
	}
	ctx, stop := context.WithCancelCause(cmd.Context())
	defer stop(nil)
	outcome := make(chan error, 1)
	ready := func() {
		go func() {
			outcome <- followRestore(ctx, cmd, c, true)
			stop(context.Canceled)
		}()
	}
	if err := daemon.Up(ctx, c.cfg, ready); err != nil {
		return err
	}
	if cmd.Context().Err() != nil {
		return errors.New("the restore was interrupted; run `mica up` or the same command again to continue it")
	}
	fmt.Fprintf(cmd.OutOrStdout(), "Guests keep running. Start the cloud now: mica up --data-dir %s\n", c.cfg.DataDir)
	return <-outcome
}
