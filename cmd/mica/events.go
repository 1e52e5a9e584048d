package main

import (
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/spf13/cobra"
)

// print copies an answer to the command's output.
func (c *adminClient) print(cmd *cobra.Command, path string) error {
	resp, err := c.open(cmd.Context(), http.MethodGet, path, nil)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	_, err = io.Copy(cmd.OutOrStdout(), resp.Body)
	return err
}

func eventsCommand() *cobra.Command {
	var follow bool
	var account string
	c := &cobra.Command{
		Use: "events", Short: "Show events that wait for their targets and why, or with --follow what happens from now on", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			path := "/v1/events?account=" + account
			if follow {
				path += "&follow=1"
			}
			for again := false; ; again = true {
				err := c.print(cmd, path)
				switch {
				case cmd.Context().Err() != nil:
					return nil // ^C is how it ends
				case !follow, !again && err != nil:
					return err
				case !again:
					fmt.Fprintln(cmd.ErrOrStderr(), "the server that led is gone: what happens until another leads may be missing here")
				}
				select {
				case <-cmd.Context().Done():
				case <-time.After(time.Second):
				}
			}
		},
	}
	c.Flags().BoolVarP(&follow, "follow", "f", false, "print events as they happen")
	c.Flags().StringVar(&account, "account", "", "of one `account` alone, by its id")
	return c
}
