package main

import (
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/internal/daemon"
)

func adoptCommand() *cobra.Command {
	return onAdmin(&cobra.Command{
		Use: "adopt ID", Short: "Register an unknown guest as an instance", Args: cobra.ExactArgs(1),
		Long: "Register a guest that is running on a host but is missing from the cluster's state, for example because it was\n" +
			"launched after the backup that you restored. The guest keeps running. The command lists any of its resources\n" +
			"that no longer exist or now belong to something else. `mica host list` shows unknown guests.",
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
		Use: "end ID", Short: "Power off and remove an unknown guest", Args: cobra.ExactArgs(1),
		Long: "Power off and remove a guest that is running on a host but is missing from the cluster's state. Its volume\n" +
			"file stays on the host unless you pass --delete-volume. To terminate a normal instance, use the AWS CLI.",
	}, func(cmd *cobra.Command, c *adminClient, args []string) error {
		return c.do(cmd.Context(), http.MethodDelete, fmt.Sprintf("/v1/strays/%s?volume=%t", url.PathEscape(args[0]), volume), nil, &struct{}{})
	})
	c.Flags().BoolVar(&volume, "delete-volume", false, "also delete the guest's root volume")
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
	fmt.Fprintf(w, "unknown guest %s %q at %s is on %s (%s); run mica instance adopt %s or mica instance end %s\n",
		s.Instance, s.Name, strings.TrimSpace(s.PrivateIP+" "+s.PublicIP), s.Host, s.Phase, s.Instance, s.Instance)
}

// unknownGuests checks that the servers know all guests of this host, or on a server, of all hosts.
func unknownGuests(cmd *cobra.Command, cfg *daemon.Config) doctor.Check {
	check := doctor.Check{Name: "unknown guests", Status: doctor.Pass, Detail: "none"}
	kept, err := assigned.Kept(cfg.DataDir)
	var strays []adminapi.StrayView
	askServer(cmd, "/v1/strays", &strays)
	for _, s := range strays {
		if !slices.Contains(kept, s.Instance) {
			kept = append(kept, s.Instance)
		}
	}
	switch {
	case err != nil:
		check.Status, check.Detail = doctor.Warn, err.Error()
	case len(kept) > 0:
		check.Status = doctor.Warn
		check.Detail = fmt.Sprintf("the servers have no record of %s; these guests keep their disks, addresses and rules", strings.Join(kept, ", "))
		check.Fix = "for each guest, run `mica instance adopt ID` or `mica instance end ID` on a server"
	}
	return check
}
