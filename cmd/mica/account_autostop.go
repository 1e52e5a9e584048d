package main

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/internal/base/ptr"
)

func accountAutoStopCommand() *cobra.Command {
	c := withJSON(&cobra.Command{
		Use: "auto-stop ACCOUNT", Short: "Show or set the maximum run time and idle stop of an account", Args: cobra.ExactArgs(1),
		Long: "Show or set limits for all instances of an account, including those that already run. The account cannot remove\n" +
			"the limits, but can start a stopped instance again. These limits never terminate an instance.",
		Example: "  mica account auto-stop research --max-run-time 8h --idle-stop 1h\n  mica account auto-stop research --idle-stop none",
	})
	runTime := c.Flags().String("max-run-time", "", "stop instances this `duration` after each start, such as 8h, or none")
	idle := c.Flags().String("idle-stop", "", "stop instances that were idle for this `duration`, such as 30m, or none")
	c.RunE = func(cmd *cobra.Command, args []string) error {
		client, err := newAdminClient(cmd)
		if err != nil {
			return err
		}
		method, body := http.MethodGet, any(nil)
		if *runTime != "" || *idle != "" {
			method, body = http.MethodPut, adminapi.RunLimits{MaxRunTime: ptr.NonZero(*runTime), IdleStop: ptr.NonZero(*idle)}
		}
		var out adminapi.RunLimits
		if err := client.do(cmd.Context(), method, "/v1/accounts/"+url.PathEscape(args[0])+"/run-limits", body, &out); err != nil {
			return err
		}
		if wantsJSON(cmd) {
			return printJSON(cmd, out)
		}
		fmt.Fprintf(cmd.OutOrStdout(), "Maximum run time: %s\nIdle stop:        %s\n",
			cmp.Or(ptr.Val(out.MaxRunTime), "none"), cmp.Or(ptr.Val(out.IdleStop), "none"))
		return nil
	}
	return c
}
