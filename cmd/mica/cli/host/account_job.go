package host

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/maintenance"
	"github.com/micacloud/mica/controlplane/services/jobs"
	"github.com/micacloud/mica/controlplane/state/model"
)

// These complete the jobs of all accounts, and the operator's own jobs.
var (
	AccountJobIDs = cli.NamesAt(adminapi.PathAccountJobs, func(j jobs.Summary) string { return j.ID })
	ClusterJobIDs = cli.NamesAt(adminapi.PathJobs, func(j maintenance.Job) string { return j.ID })
)

// AccountJobsCommand returns `mica job admin`. The users' verbs see only the caller's own account.
func AccountJobsCommand() *cobra.Command {
	const example = " job-0123456789abcdef0"
	list := &cobra.Command{
		Use: "list", Short: "List the jobs of all accounts, the newest first", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return ExplainOldLeader(cli.Show(cmd, adminapi.PathAccountJobs, printAccountJobs))
		},
	}

	show := cli.ShowFromList(&cobra.Command{
		Use: "show JOB", Short: "Show a job of any account", Example: "  mica job admin show" + example,
	}, "job", adminapi.PathAccountJobs, jobNames)

	wait := &cobra.Command{
		Use: "wait JOB", Short: "Show the progress of any account's job until it ends", Args: cobra.ExactArgs(1),
		Example: "  mica job admin wait" + example,
		RunE: func(cmd *cobra.Command, args []string) error {
			show := cli.Changes(cmd.ErrOrStderr())
			err := followAccountJob(cmd, args[0], "", func(progress string) { show(progress) })
			return cli.Report(cmd, ExplainOldLeader(err), "%s has succeeded.\n", args[0])
		},
	}

	cancel := &cobra.Command{
		Use: "cancel JOB", Short: "Give up a job of any account and undo what it has done", Args: cobra.ExactArgs(1),
		Example: "  mica job admin cancel" + example,
		RunE: func(cmd *cobra.Command, args []string) error {
			err := cli.Call(cmd, http.MethodPost, cli.Path(adminapi.PathAccountJobs, args[0], "cancel"), nil)
			return cli.Report(cmd, ExplainOldLeader(err), "Canceled %s. `mica job admin list` shows when its steps are undone.\n", args[0])
		},
	}

	group := &cobra.Command{Use: "admin", Short: "Follow or cancel the jobs of all accounts"}
	return cli.Group(group, cli.WithJSON(list), show, wait, cancel)
}

func printAccountJobs(cmd *cobra.Command, all []jobs.Summary) {
	names := instanceNames(cmd)
	header := cli.Row{"job", "kind", "account", "of", "name", "state", "started", "detail"}

	cli.Table(cmd, all, header, func(j jobs.Summary) cli.Row {
		of := cli.Label(names[j.Subject], cli.Printable(j.Subject))
		state := cli.JobState(string(j.State), j.Error)
		detail := cli.Printable(cmp.Or(j.Error, j.Progress, j.Result))
		return cli.Row{j.ID, j.Kind, j.Account, of, cli.Printable(j.Name), state, cli.Local(j.Created), detail}
	})
}

func jobNames(j jobs.Summary) []string { return []string{j.ID} }

// followAccountJob passes a job's progress to report until the job ends. instance may be empty; it shortens the server's answers.
func followAccountJob(cmd *cobra.Command, id, instance string, report func(progress string)) error {
	path := adminapi.PathAccountJobs + "?instance=" + url.QueryEscape(instance)
	err := cli.Watch(cmd, "Waiting for the job "+id, path, func(all []jobs.Summary) (bool, error) {
		j, err := cli.Pick(all, id, "job", "mica job admin list", jobNames)
		if err != nil {
			return false, err
		}

		report(cli.Printable(j.Progress))
		if j.State == model.JobFailed {
			return false, fmt.Errorf("the %s of %s did not finish: %s", j.Kind, cli.Printable(j.Subject), cli.Printable(j.Error))
		}
		return j.State == model.JobSucceeded, nil
	})

	if err != nil && cmd.Context().Err() != nil {
		return fmt.Errorf("%s continues; `mica job admin wait %[1]s` follows it again", id)
	}
	return err
}
