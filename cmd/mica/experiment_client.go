package main

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/api/wire/gen/fis"
	"github.com/micacloud/mica/internal/client"
)

// experimentClient calls the Fault Injection Service for one command.
type experimentClient struct {
	*awsClient
	cmd *cobra.Command
}

// withExperimentClient turns a method of experimentClient into a command's RunE.
func withExperimentClient(run func(c experimentClient, args []string) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		c, err := newAWSClient(cmd)
		if err != nil {
			return err
		}
		return run(experimentClient{c, cmd}, args)
	}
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
func (s experimentState) String() string { return printable(withReason(s.Status, s.Reason)) }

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

// findTemplate returns the ID of the only template with a name. It accepts an ID without needing permission to list templates.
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
		return "", fmt.Errorf("%d templates are named %q; specify the ID that `mica experiment templates` shows", len(all), name)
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

func experimentTemplateNames(cmd *cobra.Command) (names []string) {
	if c, err := newAWSClient(cmd); err == nil {
		all, _ := experimentClient{c, cmd}.templates()
		for _, t := range all {
			names = append(names, cmp.Or(t.Tags["Name"], t.ID))
		}
	}
	return names
}

func experimentIDs(cmd *cobra.Command) (names []string) {
	if c, err := newAWSClient(cmd); err == nil {
		all, _ := experimentClient{c, cmd}.experiments()
		for _, e := range all {
			names = append(names, e.ID)
		}
	}
	return names
}
