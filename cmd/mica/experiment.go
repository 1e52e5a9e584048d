package main

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/api/wire/gen/fis"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/client"
)

func experimentCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "experiment", Short: "Inject faults into your instances and subnets",
		Long: "These commands use the Fault Injection Service. A template describes the faults and their targets.\n" +
			"An experiment is one run of a template.",
	}
	start := &cobra.Command{
		Use: "start TEMPLATE", Short: "Start an experiment and follow it", Args: cobra.ExactArgs(1),
		Long:    "Start an experiment and wait for its end. The exit status is 1 if the experiment fails or is stopped.",
		Example: "  mica experiment start web-outage --preview\n  mica experiment start web-outage",
		RunE:    withExperimentClient(experimentClient.start),
	}
	start.Flags().Bool("preview", false, "only select the targets, and inject no faults")
	start.Flags().Bool("yes", false, "do not ask for confirmation")
	start.Flags().Bool("no-wait", false, "print the experiment's ID and do not wait")
	stop := &cobra.Command{
		Use: "stop EXPERIMENT", Short: "Stop an experiment and undo its faults", Args: cobra.ExactArgs(1),
		RunE: withExperimentClient(experimentClient.stop),
	}
	stop.Flags().Bool("no-wait", false, "do not wait until the faults are undone")
	remove := &cobra.Command{
		Use: "delete TEMPLATE", Short: "Delete an experiment template", Args: cobra.ExactArgs(1),
		RunE: withExperimentClient(experimentClient.deleteTemplate),
	}
	remove.Flags().Bool("yes", false, "do not ask for confirmation")
	c.AddCommand(experimentCreateCommand(), withJSON(start), withJSON(stop), remove,
		withJSON(&cobra.Command{
			Use: "templates", Short: "List experiment templates", Args: cobra.NoArgs, RunE: withExperimentClient(experimentClient.listTemplates),
		}),
		withJSON(&cobra.Command{
			Use: "list", Short: "List experiments, newest first", Args: cobra.NoArgs, RunE: withExperimentClient(experimentClient.list),
		}),
		withJSON(&cobra.Command{
			Use: "show EXPERIMENT", Short: "Show an experiment's actions and targets", Args: cobra.ExactArgs(1),
			RunE: withExperimentClient(experimentClient.show),
		}))
	for _, sub := range c.Commands() {
		clientFlags(sub)
	}
	return c
}

// flag returns a Boolean flag of the command, or false if the command does not have it.
func (c experimentClient) flag(name string) bool {
	set, _ := c.cmd.Flags().GetBool(name)
	return set
}

func (c experimentClient) start(args []string) error {
	id, err := c.findTemplate(args[0])
	if err != nil {
		return err
	}
	request := &fis.StartExperimentRequest{ExperimentTemplateId: &id}
	if c.flag("preview") {
		request.ExperimentOptions = &fis.StartExperimentExperimentOptionsInput{ActionsMode: new("skip-all")}
	} else if err := askToProceed(c.cmd, c.flag("yes"), fmt.Sprintf("Inject the faults of %q?", args[0])); err != nil {
		return err
	}
	out, err := client.Do(c.cmd.Context(), c.Client, request)
	if err != nil {
		return err
	}
	return c.follow(out.Experiment, "completed")
}

func (c experimentClient) stop(args []string) error {
	if err := checkExperimentID(args[0]); err != nil {
		return err
	}
	out, err := client.Do(c.cmd.Context(), c.Client, &fis.StopExperimentRequest{Id: &args[0]})
	if err != nil {
		return err
	}
	return c.follow(out.Experiment, "stopped")
}

// follow reports an experiment's progress on standard error, and prints the result. It fails unless the last status is want.
func (c experimentClient) follow(begun *fis.Experiment, want string) error {
	e := new(experiment)
	err := client.Convert(begun, e)
	if err != nil {
		return err
	}
	if c.flag("no-wait") {
		if wantsJSON(c.cmd) {
			return printJSON(c.cmd, e)
		}
		fmt.Fprintln(c.cmd.OutOrStdout(), e.ID)
		return nil
	}
	id, shown := e.ID, map[string]experimentState{}
	for polls := 1; e.Ended.IsZero(); polls++ {
		for _, name := range slices.Sorted(maps.Keys(e.Actions)) {
			if state := e.Actions[name].State; state != shown[name] && state.Status != "pending" {
				shown[name] = state
				fmt.Fprintf(c.cmd.ErrOrStderr(), "%s: action %s: %s\n", id, printable(name), state)
			}
		}
		backoff.Sleep(c.cmd.Context(), backoff.Quick.After(polls))
		if e, err = c.experiment(id); err != nil {
			if c.cmd.Context().Err() != nil {
				err = errors.New("interrupted")
			}
			return fmt.Errorf("%w; the experiment continues, and `mica experiment stop %s` stops it", err, id)
		}
	}
	if err := c.print(e); err != nil || e.State.Status == want {
		return err
	}
	return fmt.Errorf("the experiment %s", e.State)
}

func (c experimentClient) show(args []string) error {
	if err := checkExperimentID(args[0]); err != nil {
		return err
	}
	e, err := c.experiment(args[0])
	if err != nil {
		return err
	}
	return c.print(e)
}

func (c experimentClient) print(e *experiment) error {
	request := &fis.ListExperimentResolvedTargetsRequest{ExperimentId: &e.ID}
	targets, err := client.All(c.cmd.Context(), c.Client, request,
		func(page *fis.ListExperimentResolvedTargetsResponse) []*fis.ResolvedTarget {
			return page.ResolvedTargets
		})
	if err != nil {
		return err
	}
	e.Resources = map[string][]string{}
	for _, t := range targets {
		_, id, _ := strings.Cut(t.TargetInformation["arn"], "/")
		e.Resources[*t.TargetName] = append(e.Resources[*t.TargetName], id)
	}
	if wantsJSON(c.cmd) {
		return printJSON(c.cmd, e)
	}
	fmt.Fprintf(c.cmd.OutOrStdout(), "Experiment: %s\nState:      %s\nStarted:    %s\nEnded:      %s\n",
		e.ID, e.State, utc(e.Created), utc(e.Ended))
	t := newTable(c.cmd)
	t.AppendHeader(table.Row{"action", "type", "resources", "state"})
	for _, name := range slices.Sorted(maps.Keys(e.Actions)) {
		var resources []string
		for _, target := range e.Actions[name].Targets {
			resources = append(resources, e.Resources[target]...)
		}
		t.AppendRow(table.Row{printable(name), e.Actions[name].Type, strings.Join(resources, "\n"), e.Actions[name].State})
	}
	t.Render()
	return nil
}

func (c experimentClient) list([]string) error {
	all, err := c.experiments()
	if err != nil {
		return err
	}
	slices.SortStableFunc(all, func(a, b experiment) int { return b.Created.Compare(a.Created) })
	if wantsJSON(c.cmd) {
		return printList(c.cmd, all)
	}
	names := map[string]string{}
	templates, _ := c.templates() // without that permission, the table shows IDs
	for _, t := range templates {
		names[t.ID] = printable(t.Tags["Name"])
	}
	t := newTable(c.cmd)
	t.AppendHeader(table.Row{"id", "template", "started", "state"})
	for _, e := range all {
		if e.Options.ActionsMode == "skip-all" {
			e.State.Status += " (preview)"
		}
		t.AppendRow(table.Row{e.ID, cmp.Or(names[e.Template], e.Template), utc(e.Created), e.State.Status})
	}
	t.Render()
	return nil
}

func (c experimentClient) listTemplates([]string) error {
	all, err := c.templates()
	if err != nil {
		return err
	}
	if wantsJSON(c.cmd) {
		return printList(c.cmd, all)
	}
	t := newTable(c.cmd)
	t.AppendHeader(table.Row{"name", "id", "description", "created"})
	for _, template := range all {
		t.AppendRow(table.Row{
			printable(template.Tags["Name"]), template.ID, printable(template.Description), utc(template.Created),
		})
	}
	t.Render()
	return nil
}

func (c experimentClient) deleteTemplate(args []string) error {
	id, err := c.findTemplate(args[0])
	if err != nil {
		return err
	}
	if err := askToProceed(c.cmd, c.flag("yes"), fmt.Sprintf("Delete the template %q? Its experiments continue.", args[0])); err != nil {
		return err
	}
	if err := client.Call(c.cmd.Context(), c.Client, &fis.DeleteExperimentTemplateRequest{Id: &id}); err != nil {
		return err
	}
	fmt.Fprintf(c.cmd.OutOrStdout(), "Deleted the template %s.\n", id)
	return nil
}
