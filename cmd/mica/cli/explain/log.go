package explain

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/account"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/internal/base/backoff"
)

func logCommand() *cobra.Command {
	show := &cobra.Command{
		Use: "show", Short: "Print each state change with its time and author", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if cli.WantsJSON(cmd) {
				return printResponse(cmd, "/v1/log")
			}
			return cli.Stream(cmd, "/v1/log", func(r io.Reader) error { return printLog(cmd.OutOrStdout(), r) })
		},
	}
	show.Flags().Bool("json", false, "print one JSON record per line")
	return cli.Group(&cobra.Command{Use: "log", Short: "Read the replicated log of state changes"}, show)
}

// printLog prints the audit log, with one line for each update and one for each row.
func printLog(w io.Writer, r io.Reader) error {
	for d := json.NewDecoder(r); ; {
		var rec consensus.LogRecord
		if err := d.Decode(&rec); err != nil {
			return cli.Either(errors.Is(err, io.EOF), nil, err)
		}

		what := cli.Either(rec.Epoch, "(new leader term)", rec.Action)
		if rec.Refused {
			what += " (rejected: based on a state version that was lost)"
		}
		text := fmt.Sprintf("%d %s %s by %s %s\n",
			rec.Index, rec.Time.Format(time.RFC3339Nano), what, rec.Actor, rec.RequestID)
		for _, row := range rec.Rows {
			text += fmt.Sprintf("    %s %s %s\n", cli.Either(row.Deleted, "delete", "put"), row.Table, row.ID)
		}
		if _, err := io.WriteString(w, text); err != nil {
			return err
		}
	}
}

// printResponse copies a path's response to the command's output.
func printResponse(cmd *cobra.Command, path string) error {
	return cli.Stream(cmd, path, func(r io.Reader) error {
		_, err := io.Copy(cmd.OutOrStdout(), r)
		return err
	})
}

func eventsCommand() *cobra.Command {
	var follow bool
	var owner string
	c := &cobra.Command{
		Use: "events", Short: "Show undelivered events, or follow new events", Args: cobra.NoArgs,
		Long: "Show the events that have not yet been delivered to their targets, with the reason. With --follow, print new\n" +
			"events as they occur.",
		Example: "  mica events\n" +
			"  mica events --follow --account research",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if strings.Trim(owner, "0123456789") != "" {
				found, err := account.Find(cmd, owner)
				if err != nil {
					return err
				}
				owner = found.ID
			}
			path := "/v1/events?account=" + owner + cli.Either(follow, "&follow=1", "")
			for again := false; ; again = true {
				err := printResponse(cmd, path)
				switch {
				case cmd.Context().Err() != nil:
					return nil // Ctrl-C is the normal way to stop
				case !follow, !again && err != nil:
					return err
				case !again:
					cmd.PrintErrln("lost the connection to the leader; " +
						"events may be missing here until a new leader is elected")
				}
				backoff.Sleep(cmd.Context(), time.Second) // the next round notices an interruption
			}
		},
	}
	c.Flags().BoolVarP(&follow, "follow", "f", false, "print new events as they occur")
	c.Flags().Bool("json", false, "print one JSON record per line, which is also the default")
	c.Flags().StringVar(&owner, "account", "", "show only the events of the account with this `name` or ID")
	return c
}
