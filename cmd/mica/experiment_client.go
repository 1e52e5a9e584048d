package main

import (
	"cmp"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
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

type jsonObject = map[string]any

// fis sends a request, and decodes the response into out. in may be nil.
func (c experimentClient) fis(method, path string, in jsonObject, out any) (err error) {
	var body []byte
	if in != nil {
		in["clientToken"] = rand.Text() // makes retries safe
		if body, err = json.Marshal(in); err != nil {
			return err
		}
	}
	if body, _, err = c.do(c.cmd.Context(), "fis", method, path, map[string]string{"Content-Type": "application/json"}, body); err != nil {
		return err
	}
	return json.Unmarshal(body, out)
}

// fisList returns all pages of a list. The last part of the path is also the name of the response's member.
func fisList[T any](c experimentClient, path string) (all []T, err error) {
	for query := ""; ; {
		var page map[string]json.RawMessage
		if err := c.fis(http.MethodGet, path+query, nil, &page); err != nil {
			return nil, err
		}
		var items []T
		if err := json.Unmarshal(page[path[strings.LastIndex(path, "/")+1:]], &items); err != nil {
			return nil, err
		}
		all = append(all, items...)
		var token string
		if json.Unmarshal(page["nextToken"], &token) != nil || token == "" {
			return all, nil
		}
		query = "?nextToken=" + url.QueryEscape(token)
	}
}

// fisTime is read from seconds since 1970, and printed in RFC 3339.
type fisTime struct{ time.Time }

// UnmarshalJSON implements json.Unmarshaler.
func (t *fisTime) UnmarshalJSON(text []byte) error {
	seconds, err := strconv.ParseFloat(string(text), 64)
	t.Time = time.UnixMilli(int64(seconds * 1000)).UTC()
	return err
}

type experimentTemplate struct {
	ID          string            `json:"id"`
	Description string            `json:"description"`
	Created     fisTime           `json:"creationTime"`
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
	Created  fisTime         `json:"creationTime"`
	Ended    fisTime         `json:"endTime,omitzero"`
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

func (c experimentClient) templates() ([]experimentTemplate, error) {
	all, err := fisList[experimentTemplate](c, "/experimentTemplates")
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

// experiment reads an experiment with the method GET, or stops it with DELETE.
func (c experimentClient) experiment(method, id string) (*experiment, error) {
	if !experimentID.MatchString(id) {
		return nil, fmt.Errorf("%q is not the ID of an experiment; `mica experiment list` shows the IDs", id)
	}
	var out struct{ Experiment *experiment }
	err := c.fis(method, "/experiments/"+id, nil, &out)
	return out.Experiment, err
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
		all, _ := fisList[experiment](experimentClient{c, cmd}, "/experiments")
		for _, e := range all {
			names = append(names, e.ID)
		}
	}
	return names
}
