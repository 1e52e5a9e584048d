// Package experiment has the users' commands for the Fault Injection Service. They work from any machine.
package experiment

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen/fis"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/backoff"
)

// Command returns `mica experiment`.
func Command() *cobra.Command {
	c := &cobra.Command{
		Use: "experiment", Short: "Inject faults into your instances and subnets",
		Long: "These commands use the Fault Injection Service. A template describes the faults and their targets.\n" +
			"An experiment is one run of a template.",
	}
	start := onExperiments(&cobra.Command{
		Use: "start TEMPLATE", Short: "Start an experiment and follow it", Args: cobra.ExactArgs(1),
		Long:    "Start an experiment and wait for its end. The exit status is 1 if the experiment fails or is stopped.",
		Example: "  mica experiment start web-outage --preview\n  mica experiment start web-outage",
	}, experimentClient.start)
	start.Flags().Bool("preview", false, "only select the targets, and inject no faults")
	start.Flags().Bool("no-wait", false, "print the experiment's ID and do not wait")
	stop := onExperiments(&cobra.Command{
		Use: "stop EXPERIMENT", Short: "Stop an experiment and undo its faults", Args: cobra.ExactArgs(1),
		Example: "  mica experiment stop EXP0123456789ABCDE",
	}, experimentClient.stop)
	stop.Flags().Bool("no-wait", false, "do not wait until the faults are undone")
	remove := &cobra.Command{Use: "delete TEMPLATE", Short: "Delete an experiment template", Args: cobra.ExactArgs(1), Example: "  mica experiment delete web-outage"}
	templates := &cobra.Command{Use: "templates", Short: "List experiment templates", Args: cobra.NoArgs}
	list := &cobra.Command{Use: "list", Short: "List experiments, newest first", Args: cobra.NoArgs}
	show := &cobra.Command{
		Use: "show EXPERIMENT", Short: "Show an experiment's actions and targets", Args: cobra.ExactArgs(1),
		Example: "  mica experiment show EXP0123456789ABCDE",
	}

	return cli.Group(c, experimentCreateCommand(), cli.WithJSON(cli.WithYes(start)), cli.WithJSON(stop),
		cli.WithYes(onExperiments(remove, experimentClient.deleteTemplate)),
		cli.WithJSON(onExperiments(templates, experimentClient.listTemplates)),
		cli.WithJSON(onExperiments(list, experimentClient.list)),
		cli.WithJSON(onExperiments(show, experimentClient.show)))
}

func (c experimentClient) start(args []string) error {
	id, err := c.findTemplate(args[0])
	if err != nil {
		return err
	}
	request := &fis.StartExperimentRequest{ExperimentTemplateId: &id}
	if cli.Bool(c.cmd, "preview") {
		request.ExperimentOptions = &fis.StartExperimentExperimentOptionsInput{ActionsMode: new("skip-all")}
	} else if err := cli.AskToProceed(c.cmd, fmt.Sprintf("Inject the faults of %q?", args[0])); err != nil {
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

// follow reports an experiment's progress on standard error, and prints the result. It fails unless the last status is
// want.
func (c experimentClient) follow(begun *fis.Experiment, want string) error {
	e := new(experiment)
	err := client.Convert(begun, e)
	if err != nil {
		return err
	}
	if cli.Bool(c.cmd, "no-wait") {
		return cli.Result(c.cmd, e, nil, func() { cli.Println(c.cmd, e.ID) })
	}

	id, shown := e.ID, map[string]experimentState{}
	defer cli.BeginActivity("Waiting for the experiment " + id + " to end")()
	for polls := 1; e.Ended.IsZero(); polls++ {
		for _, name := range slices.Sorted(maps.Keys(e.Actions)) {
			if state := e.Actions[name].State; state != shown[name] && state.Status != "pending" {
				shown[name] = state
				c.cmd.PrintErrf("%s: action %s: %s\n", id, cli.Printable(name), state)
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
	if cli.WantsJSON(c.cmd) {
		return cli.PrintJSON(c.cmd, e)
	}
	cli.Printf(c.cmd, "Experiment: %s\nState:      %s\nStarted:    %s\nEnded:      %s\n",
		e.ID, e.State, cli.UTC(e.Created), cli.UTC(e.Ended))
	header := cli.Row{"action", "type", "resources", "state"}
	cli.Table(c.cmd, slices.Sorted(maps.Keys(e.Actions)), header, func(name string) cli.Row {
		var resources []string
		for _, target := range e.Actions[name].Targets {
			resources = append(resources, e.Resources[target]...)
		}
		return cli.Row{cli.Printable(name), e.Actions[name].Type, strings.Join(resources, "\n"), e.Actions[name].State}
	})
	return nil
}

func (c experimentClient) list([]string) error {
	all, err := c.experiments()
	if err != nil {
		return err
	}
	slices.SortStableFunc(all, func(a, b experiment) int { return b.Created.Compare(a.Created) })
	if cli.WantsJSON(c.cmd) {
		return cli.PrintJSON(c.cmd, all)
	}
	names := map[string]string{}
	templates, _ := c.templates() // without that permission, the table shows IDs
	for _, t := range templates {
		names[t.ID] = cli.Printable(t.Tags["Name"])
	}
	cli.Table(c.cmd, all, cli.Row{"id", "template", "started", "state"}, func(e experiment) cli.Row {
		if e.Options.ActionsMode == "skip-all" {
			e.State.Status += " (preview)"
		}
		return cli.Row{e.ID, cmp.Or(names[e.Template], e.Template), cli.UTC(e.Created), e.State.Status}
	})
	return nil
}

func (c experimentClient) listTemplates([]string) error {
	all, err := c.templates()
	return cli.Result(c.cmd, all, err, func() {
		header := cli.Row{"name", "id", "description", "created"}
		cli.Table(c.cmd, all, header, func(template experimentTemplate) cli.Row {
			return cli.Row{
				cli.Printable(template.Tags["Name"]), template.ID, cli.Printable(template.Description),
				cli.UTC(template.Created),
			}
		})
	})
}

func (c experimentClient) deleteTemplate(args []string) error {
	id, err := c.findTemplate(args[0])
	if err != nil {
		return err
	}
	if err := cli.AskToProceed(c.cmd,
		fmt.Sprintf("Delete the template %q? Its experiments continue.", args[0])); err != nil {
		return err
	}
	err = client.Call(c.cmd.Context(), c.Client, &fis.DeleteExperimentTemplateRequest{Id: &id})
	return cli.Report(c.cmd, err, "Deleted the template %s.\n", id)
}

// experimentClient calls the Fault Injection Service for one command.
type experimentClient struct {
	*cli.API
	cmd *cobra.Command
}

// onExperiments makes a command run a method of experimentClient.
func onExperiments(c *cobra.Command, run func(c experimentClient, args []string) error) *cobra.Command {
	return cli.OnAPI(c, func(cmd *cobra.Command, api *cli.API, args []string) error {
		return run(experimentClient{api, cmd}, args)
	})
}

// The types below are what the commands print as JSON. client.Convert fills them from the responses.

type experimentTemplate struct {
	ID          string            `json:"id"`
	Description string            `json:"description"`
	Created     time.Time         `json:"creationTime"`
	Tags        map[string]string `json:"tags"`
}

type experimentState struct {
	Status string `json:"status"`
	Reason string `json:"reason,omitempty"`
}

// String implements fmt.Stringer.
func (s experimentState) String() string { return cli.Printable(cli.WithReason(s.Status, s.Reason)) }

type experiment struct {
	ID       string          `json:"id"`
	Template string          `json:"experimentTemplateId"`
	State    experimentState `json:"state"`
	Created  time.Time       `json:"creationTime"`
	Ended    time.Time       `json:"endTime,omitzero"`
	Options  struct {
		ActionsMode string `json:"actionsMode"`
	} `json:"experimentOptions"`
	Actions map[string]struct {
		Type    string            `json:"actionId"`
		Targets map[string]string `json:"targets,omitempty"`
		State   experimentState   `json:"state"`
	} `json:"actions,omitempty"`
	// Resources has the IDs that each target selected. They come from a separate request.
	Resources map[string][]string `json:"resources,omitempty"`
}

func (c experimentClient) templates() (all []experimentTemplate, _ error) {
	found, err := client.All(c.cmd.Context(), c.Client, &fis.ListExperimentTemplatesRequest{},
		func(page *fis.ListExperimentTemplatesResponse) []*fis.ExperimentTemplateSummary {
			return page.ExperimentTemplates
		})
	err = cmp.Or(err, client.Convert(found, &all))
	slices.SortStableFunc(all, func(a, b experimentTemplate) int { return cmp.Compare(a.Tags["Name"], b.Tags["Name"]) })
	return all, err
}

var (
	experimentTemplateID = regexp.MustCompile(`^EXT[0-9A-Z]{15}$`)
	experimentID         = regexp.MustCompile(`^EXP\w+$`)
)

// findTemplate returns the ID of the only template with a name. It accepts an ID without needing permission to list
// templates.
func (c experimentClient) findTemplate(name string) (string, error) {
	if experimentTemplateID.MatchString(name) {
		return name, nil
	}
	all, err := c.templates()
	all = slices.DeleteFunc(all, func(t experimentTemplate) bool { return name == "" || t.Tags["Name"] != name })
	switch {
	case err != nil:
		return "", err
	case len(all) == 0:
		return "", fmt.Errorf("no experiment template is named %q; `mica experiment templates` lists them", name)
	case len(all) > 1:
		return "", fmt.Errorf("%d templates are named %q; specify the ID that `mica experiment templates` shows",
			len(all), name)
	}
	return all[0].ID, nil
}

func (c experimentClient) experiments() (all []experiment, _ error) {
	found, err := client.All(c.cmd.Context(), c.Client, &fis.ListExperimentsRequest{},
		func(page *fis.ListExperimentsResponse) []*fis.ExperimentSummary { return page.Experiments })
	err = cmp.Or(err, client.Convert(found, &all))
	return all, err
}

func checkExperimentID(id string) error {
	if !experimentID.MatchString(id) {
		return fmt.Errorf("%q is not the ID of an experiment; `mica experiment list` shows the IDs", id)
	}
	return nil
}

func (c experimentClient) experiment(id string) (*experiment, error) {
	out, err := client.Do(c.cmd.Context(), c.Client, &fis.GetExperimentRequest{Id: &id})
	e := new(experiment)
	return e, cmp.Or(err, client.Convert(out.Experiment, e))
}

// TemplateNames completes the names of templates.
var TemplateNames = cli.NamesFrom(func(cmd *cobra.Command, api *cli.API) []string {
	all, _ := experimentClient{api, cmd}.templates()
	return cli.Map(all, func(t experimentTemplate) string { return cmp.Or(t.Tags["Name"], t.ID) })
})

// IDs completes the IDs of experiments.
var IDs = cli.NamesFrom(func(cmd *cobra.Command, api *cli.API) []string {
	all, _ := experimentClient{api, cmd}.experiments()
	return cli.Map(all, func(e experiment) string { return e.ID })
})
