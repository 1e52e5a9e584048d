package main

import (
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/hostagent/assigned"
	"github.com/micacloud/mica/hostagent/doctor"
	"github.com/micacloud/mica/internal/daemon"
)

func adoptCommand() *cobra.Command {
	return onAdmin(&cobra.Command{
		Use: "adopt ID", Short: "Make an instance of a guest that runs on a host and is not known", Args: cobra.ExactArgs(1),
		Long: "Make an instance of a guest that runs on a host, and that the state does not know: it was launched after the\n" +
			"backup that was restored. The guest is not touched. What it had and is gone or another's by now is named.",
	}, func(cmd *cobra.Command, c *adminClient, args []string) error {
		var out adminapi.Adopted
		if err := c.do(cmd.Context(), http.MethodPost, "/v1/strays/"+url.PathEscape(args[0])+"/adopt", nil, &out); err != nil {
			return err
		}
		fmt.Fprintf(cmd.OutOrStdout(), "%s is an instance again\n", out.Instance)
		for _, n := range out.Notes {
			fmt.Fprintf(cmd.OutOrStdout(), "  %s\n", n)
		}
		return nil
	})
}

func endCommand() *cobra.Command {
	var volume bool
	c := onAdmin(&cobra.Command{
		Use: "end ID", Short: "End a guest that runs on a host and is not known", Args: cobra.ExactArgs(1),
		Long: "End a guest that runs on a host, and that the state does not know. Its volume's file stays on the host unless\n" +
			"--delete-volume is said. Instances are terminated with the AWS CLI.",
	}, func(cmd *cobra.Command, c *adminClient, args []string) error {
		return c.do(cmd.Context(), http.MethodDelete, fmt.Sprintf("/v1/strays/%s?volume=%t", url.PathEscape(args[0]), volume), nil, &struct{}{})
	})
	c.Flags().BoolVar(&volume, "delete-volume", false, "delete its root volume, too")
	return c
}

// listStrays prints the guests that no state knows, and what can be done.
func listStrays(cmd *cobra.Command, c *adminClient) error {
	var all []adminapi.StrayView
	err := c.do(cmd.Context(), http.MethodGet, "/v1/strays", nil, &all)
	if err != nil && strings.Contains(err.Error(), "404 page not found") {
		return nil // the leader runs an older program, which knows of none
	}
	if err != nil {
		return err
	}
	for _, s := range all {
		printStray(cmd.OutOrStdout(), &s)
	}
	return nil
}

func printStray(w io.Writer, s *adminapi.StrayView) {
	fmt.Fprintf(w, "%s %q at %s is on %s (%s), and no instance: mica instance adopt %s, or mica instance end %s\n",
		s.Instance, s.Name, strings.TrimSpace(s.PrivateIP+" "+s.PublicIP), s.Host, s.Phase, s.Instance, s.Instance)
}

// unknownGuests checks that the servers know all guests of this host.
func unknownGuests(cfg *daemon.Config) doctor.Check {
	check := doctor.Check{Name: "unknown guests", Status: doctor.Pass, Detail: "none"}
	kept, err := assigned.Kept(cfg.DataDir)
	switch {
	case err != nil:
		check.Status, check.Detail = doctor.Warn, err.Error()
	case len(kept) > 0:
		check.Status = doctor.Warn
		check.Detail = fmt.Sprintf("no server knows %s; they keep their disks, addresses and rules", strings.Join(kept, ", "))
		check.Fix = "on a server, for each: mica instance adopt ID, or mica instance end ID"
	}
	return check
}
