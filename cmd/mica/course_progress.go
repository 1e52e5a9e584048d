package main

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
)

func courseProgressCommand() *cobra.Command {
	return withJSON(&cobra.Command{
		Use: "progress [CLASS]", Short: "Show the progress of all accounts, or of a class", Args: cobra.MaximumNArgs(1),
		Long: "Show how many steps of each exercise the students have completed. Without a class, the list has the accounts\n" +
			"that have completed a step. Run this command on a server.",
		Example: "  mica course progress", ValidArgsFunction: completeClass,
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			var all []adminapi.CourseProgress
			if err := c.do(cmd.Context(), http.MethodGet, adminapi.PathCourse+"?"+url.Values{"class": args}.Encode(), nil, &all); err != nil {
				return err
			}
			if wantsJSON(cmd) {
				return printList(cmd, all)
			}
			printCourseProgress(cmd, all)
			return nil
		},
	})
}

func printCourseProgress(cmd *cobra.Command, all []adminapi.CourseProgress) {
	if len(all) == 0 {
		fmt.Fprintln(cmd.OutOrStdout(), "Nobody has completed a step yet.")
		return
	}
	t, header := newTable(cmd), table.Row{"account"}
	for _, e := range all[0].Exercises {
		header = append(header, e.ID)
	}
	t.AppendHeader(header)
	for _, p := range all {
		row := table.Row{printable(cmp.Or(p.Name, p.Account))}
		for _, e := range p.Exercises {
			row = append(row, fmt.Sprintf("%d/%d", e.Completed, e.Steps))
		}
		t.AppendRow(row)
	}
	t.Render()
}
