// Package course has the students' commands for the course. They work from any machine.
package course

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/jedib0t/go-pretty/v6/text"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/course"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Command returns `mica course`, with the operator's subcommand progress.
func Command(progress *cobra.Command) *cobra.Command {
	c := &cobra.Command{
		Use: "course", Short: "Do the course's exercises, or see the students' progress",
		Long: "The course has exercises that you do in your own account. The server checks each step against your resources.\n" +
			"The web console has the same course under Learn.",
	}
	check := studentCommand("check EXERCISE[/STEP]", "Check a step, or an exercise's remaining steps", "first-instance",
		checkCourse)
	check.Long = "Check a step, or an exercise's remaining steps up to the first failure. " +
		"The exit status is 1 if a check fails."
	check.Flags().String("answer", "", "your `answer`, if the step asks a question")
	return cli.Group(c,
		studentCommand("list", "List the exercises with your progress", "", listCourse),
		studentCommand("show EXERCISE[/STEP]", "Show the instructions", "first-instance", showCourse),
		check,
		studentCommand("host EXERCISE[/STEP]", "Show what happened on the host", "first-instance/launch",
			showCourseHost),
		progress)
}

// courseClient calls the course's API for one command.
type courseClient struct {
	cmd *cobra.Command
	aws *client.Client
	// exercise has only the steps that the command's argument names.
	exercise courseExercise
	oneStep  bool
}

type courseExercise struct {
	Title        string
	Introduction []courseBlock `json:",omitempty"`
	Steps        []courseStep
	Cleanup      []courseBlock `json:",omitempty"`
}

type courseStep struct {
	ID          string `json:"StepId"`
	Title       string
	Blocks      []courseBlock
	Question    string   `json:",omitempty"`
	CompletedAt unixTime `json:",omitzero"`
}

// courseBlock is a paragraph or a shell script.
type courseBlock struct {
	Section string
	Code    bool
	Text    string
}

// The API's names of the sections that the commands print.
const sectionGoal, sectionCLI, sectionGuest, sectionHost = "goal", "cli", "guest", "host"

// unixTime is printed in seconds since 1970.
type unixTime struct{ time.Time }

// MarshalJSON implements json.Marshaler.
func (t unixTime) MarshalJSON() ([]byte, error) { return json.Marshal(float64(t.UnixMilli()) / 1000) }

// studentCommand returns a command that works with any account's credentials. It takes an argument if example is not
// empty.
func studentCommand(use, short, example string, run func(*courseClient) error) *cobra.Command {
	c := cli.WithJSON(&cobra.Command{Use: use, Short: short, Args: cobra.ExactArgs(len(strings.Fields(example)))})
	c.Example = strings.TrimRight("  mica course "+c.Name()+" "+example, " ")
	return cli.OnAPI(c, func(cmd *cobra.Command, aws *cli.API, args []string) error {
		student := &courseClient{cmd: cmd, aws: aws.Client}
		if len(args) > 0 {
			if err := student.load(args[0]); err != nil {
				return err
			}
		}
		return run(student)
	})
}

// load fetches an exercise by its name or number, and selects the step that follows a slash.
func (c *courseClient) load(name string) error {
	id, step, _ := strings.Cut(name, "/")
	if n, err := strconv.Atoi(id); err == nil && n >= 1 {
		list, err := client.Do(c.cmd.Context(), c.aws, &api.ListExercisesRequest{})
		if err != nil {
			return err
		}
		if n <= len(list.Exercises) {
			id = *list.Exercises[n-1].ExerciseId
		}
	}

	out, err := client.Do(c.cmd.Context(), c.aws, &api.GetExerciseRequest{ExerciseId: &id})
	if err := cmp.Or(err, client.Convert(out, &c.exercise)); err != nil || step == "" {
		return err
	}
	var ids []string
	for _, s := range c.exercise.Steps {
		if s.ID == id+"/"+step {
			c.exercise, c.oneStep = courseExercise{Title: c.exercise.Title, Steps: []courseStep{s}}, true
			return nil
		}
		ids = append(ids, s.ID)
	}
	return fmt.Errorf("the step %q does not exist; the steps are %s", name, strings.Join(ids, ", "))
}

func listCourse(c *courseClient) error {
	out, err := client.Do(c.cmd.Context(), c.aws, &api.ListExercisesRequest{})
	return cli.Result(c.cmd, out.Exercises, err, func() {
		t := cli.NewTable(c.cmd.OutOrStdout(), cli.Row{"", "exercise", "title", "steps done"})
		for n, e := range out.Exercises {
			done := fmt.Sprintf("%d/%d", ptr.Val(e.CompletedCount), ptr.Val(e.StepCount))
			t.AppendRow(cli.Row{n + 1, ptr.Val(e.ExerciseId), ptr.Val(e.Title), done})
		}
		t.Render()
	})
}

func showCourse(c *courseClient) error {
	if cli.WantsJSON(c.cmd) {
		return cli.PrintJSON(c.cmd, c.exercise)
	}
	cli.Printf(c.cmd, "%s\n", c.exercise.Title)
	c.printBlocks(c.exercise.Introduction, sectionGoal)
	for _, s := range c.exercise.Steps {
		cli.Printf(c.cmd, "\n== %s\n", s.Title)
		c.printBlocks(s.Blocks, sectionGoal, sectionCLI, sectionGuest)
		if s.CompletedAt.IsZero() {
			cli.Printf(c.cmd, "\nThen run: mica course check %s%s\n",
				s.ID, cli.Either(s.Question == "", "", " --answer ANSWER"))
		} else {
			cli.Printf(c.cmd, "\nYou have completed this step.\n")
		}
	}
	if !c.oneStep {
		cli.Printf(c.cmd, "\n== Clean up\n")
		c.printBlocks(c.exercise.Cleanup, sectionGoal, sectionCLI)
	}
	return nil
}

// printBlocks prints the blocks of some sections. Commands are not indented, so that pasted here-documents work.
func (c *courseClient) printBlocks(blocks []courseBlock, sections ...string) {
	for _, b := range blocks {
		switch {
		case !slices.Contains(sections, b.Section):
		case !b.Code:
			cli.Printf(c.cmd, "\n%s\n", text.WrapSoft(strings.ReplaceAll(b.Text, "**", ""), 80))
		case b.Section == sectionGuest:
			cli.Printf(c.cmd, "\nIn the instance:\n\n%s\n", b.Text)
		default:
			cli.Printf(c.cmd, "\nOn your computer:\n\n%s\n", b.Text)
		}
	}
}

func checkCourse(c *courseClient) error {
	type result struct {
		ID      string `json:"StepId"`
		Passed  bool
		Missing string `json:",omitempty"`
	}
	var results []result
	var failure error
	for _, s := range c.exercise.Steps {
		r := result{ID: s.ID, Passed: !s.CompletedAt.IsZero() && !c.oneStep}
		if !r.Passed {
			request := &api.CheckStepRequest{StepId: &s.ID, Answer: new(cli.String(c.cmd, "answer"))}
			out, err := client.Do(c.cmd.Context(), c.aws, request)
			if err != nil {
				return err
			}
			r.Passed, r.Missing = ptr.Val(out.Passed), ptr.Val(out.Missing)
		}
		results = append(results, r)
		if !r.Passed {
			failure = fmt.Errorf("%s: %s", s.ID, cli.Printable(r.Missing))
			break
		}
		if !cli.WantsJSON(c.cmd) {
			cli.Printf(c.cmd, "%s: done\n", s.ID)
		}
	}
	if cli.WantsJSON(c.cmd) {
		return errors.Join(cli.PrintJSON(c.cmd, results), failure)
	}
	return failure
}

func showCourseHost(c *courseClient) error {
	var all []*api.Panel
	for _, s := range c.exercise.Steps {
		view, err := client.Do(c.cmd.Context(), c.aws, &api.GetHostViewRequest{StepId: &s.ID})
		if err != nil {
			return err
		}
		all = append(all, view.Panels...)
		if cli.WantsJSON(c.cmd) {
			continue
		}
		cli.Printf(c.cmd, "== %s\n", s.Title)
		c.printBlocks(s.Blocks, sectionHost)
		for _, p := range view.Panels {
			cli.Printf(c.cmd, "\n%s:\n", ptr.Val(p.Title))
			for line := range strings.SplitSeq(ptr.Val(p.Output)+ptr.Val(p.Note), "\n") {
				cli.Printf(c.cmd, "  %s\n", cli.Printable(line))
			}
		}
		cli.Printf(c.cmd, "\n")
	}
	return cli.Result(c.cmd, all, nil, nil)
}
