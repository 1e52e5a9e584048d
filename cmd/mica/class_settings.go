package main

import (
	"fmt"
	"math"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/runlimit"
	"github.com/micacloud/mica/internal/base/units"
)

func classCreateCommand() *cobra.Command {
	return withClassSettings(&cobra.Command{
		Use: "create NAME", Short: "Create a class", Args: cobra.ExactArgs(1),
		Long:    "Create a class with the settings that each student's account gets. Then add students with `mica class import`.",
		Example: "  mica class create cloud-101 --ends 2035-07-31 --quota memory-gib=4,volume-gib=40 --budget 20 --idle-stop 1h",
	}, http.MethodPost)
}

func classSetCommand() *cobra.Command {
	return withClassSettings(&cobra.Command{
		Use: "set CLASS", Short: "Change a class's end date, quotas, budget or run limits", Args: cobra.ExactArgs(1),
		Long:    "Change the specified settings for every student. A later end date resumes the accounts of a class that has ended.",
		Example: "  mica class set cloud-101 --budget 30 --quota memory-gib=default",
	}, http.MethodPut)
}

func withClassSettings(c *cobra.Command, method string) *cobra.Command {
	c.Flags().String("ends", "", "suspend the accounts after this `day` (YYYY-MM-DD) or local time; also now or never")
	c.Flags().StringSlice("quota", nil, "each student's quota, as `NAME=NUMBER` or NAME=default; can be repeated")
	c.Flags().String("budget", "", "stop a student's instances when they have spent this `amount`, or none")
	c.Flags().String("budget-period", "", "`period` of the budget: term or month (default for a new class: term)")
	c.Flags().String("max-run-time", "", "stop an instance this `duration` after each start, or none")
	c.Flags().String("idle-stop", "", "stop an instance that was idle for this `duration`, or none")
	return onAdmin(c, func(cmd *cobra.Command, c *adminClient, args []string) error {
		in, err := classSettingsOf(cmd)
		if err != nil {
			return err
		}
		path := classPath(args[0], "settings")
		if method == http.MethodPost {
			path, in.Name = adminapi.PathClasses, args[0]
		}
		var out adminapi.ClassView
		if err := c.do(cmd.Context(), method, path, in, &out); err != nil {
			return err
		}
		if wantsJSON(cmd) {
			return printJSON(cmd, out)
		}
		printClass(cmd, out)
		return nil
	})
}

func classSettingsOf(cmd *cobra.Command) (adminapi.ClassSettings, error) {
	given := func(flag string) *string {
		if !cmd.Flags().Changed(flag) {
			return nil
		}
		return new(flagValue(cmd, flag))
	}
	in := adminapi.ClassSettings{
		Ends: given("ends"), MaxRunTime: given("max-run-time"), IdleStop: given("idle-stop"),
		BudgetPeriod: flagValue(cmd, "budget-period"), Quotas: map[string]*int{},
	}
	if end, err := runlimit.ParseTime(flagValue(cmd, "ends"), time.Local); err == nil && !end.IsZero() { // the server checks other texts
		in.Ends = new(end.Local().Format(time.RFC3339))
	}
	if text := given("budget"); text != nil {
		amount, err := units.ParseAmount(*text)
		if *text != "none" && (err != nil || !(amount > 0) || math.IsInf(amount, 0)) {
			return in, fmt.Errorf("invalid budget %q: expected a positive number such as 20 or 7.50, or none", *text)
		}
		in.Budget = &amount
	}
	quotas, _ := cmd.Flags().GetStringSlice("quota") // the flag exists
	for _, pair := range quotas {
		name, value, _ := strings.Cut(strings.ReplaceAll(pair, " ", ""), "=")
		if limit, err := strconv.Atoi(value); err == nil {
			in.Quotas[name] = &limit
		} else if value == "default" {
			in.Quotas[name] = nil
		} else {
			return in, fmt.Errorf("invalid quota %q: expected NAME=NUMBER or NAME=default", pair)
		}
	}
	return in, nil
}
