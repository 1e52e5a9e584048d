package host

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/model"
)

func migrateCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "migrate NAME|ID", Short: "Move a running or stopped instance to another host", Args: cobra.ExactArgs(1),
		Long: "Move a running instance to another host in the same zone without stopping it. Its network connections stay\n" +
			"open. Volumes on the host's local disk are copied, and volumes on shared storage are not.\n" +
			"A stopped instance stays stopped, and only its volumes move.\n\n" +
			"If either host fails during the migration, the instance either keeps running on one of them or reports why it\n" +
			"stopped.",
		Example: "  mica instance migrate web\n" +
			"  mica instance migrate i-0123456789abcdef0 --to h2",
		RunE: runMigration,
	}
	c.Flags().String("to", "", "name or ID of the destination `host` (default: chosen by the scheduler)")
	c.Flags().Bool("wait", true, "show progress and wait until the migration finishes")
	c.Flags().Bool("timeline", false, "print each step of a live migration with its time (default: only into a pipe or a file)")
	cli.CompleteFlag(c, "to", Names.Complete)
	return c
}

// migration is one run of `mica instance migrate`.
type migration struct {
	adminapi.Migration
	cmd *cobra.Command
	// label names the instance. from and to are the names of the hosts.
	label, from, to string

	timeline bool
	seen     map[string]bool // the steps of the timeline
}

func runMigration(cmd *cobra.Command, args []string) error {
	path := cli.Path("/v1/instances", args[0], "migrate")
	if to := cli.String(cmd, "to"); to != "" {
		path += "?to=" + url.QueryEscape(to)
	}
	begun, err := cli.Post[adminapi.Migration](cmd, path, nil)
	if err != nil {
		return err
	}

	m := newMigration(cmd, begun, args[0])
	if len(m.Volumes) > 0 {
		cli.Printf(cmd, "moving the volumes of %s from %s to %s\n", m.label, m.from, m.to)
	} else if m.timeline {
		cli.Printf(cmd, "migrating %s from %s to %s, as boot %d (%s)\n", m.label, m.from, m.to, m.Epoch, m.withHostNames(m.Why))
	} else {
		cli.Printf(cmd, "migrating %s from %s to %s\n", m.label, m.from, m.to)
	}
	if m.Job != "" {
		cmd.PrintErrf("The migration is %s. It continues if this command ends.\n", m.Job)
	}
	if !cli.Bool(cmd, "wait") {
		return nil
	}

	if err := m.follow(); err != nil {
		text := m.withHostNames(err.Error())
		return cli.Either(text == err.Error(), err, errors.New(text))
	}
	cli.Printf(cmd, cli.Either(len(m.Volumes) > 0, "%s is now on %s, and is still stopped.\n", "%s is now running on %s.\n"), m.label, m.to)
	return nil
}

// newMigration finds the names for a migration's messages. argument is the name or ID by which the user has chosen the instance.
func newMigration(cmd *cobra.Command, begun adminapi.Migration, argument string) *migration {
	m := &migration{Migration: begun, cmd: cmd, from: hostName(cmd, begun.From), to: hostName(cmd, begun.To), seen: map[string]bool{}}
	if argument == m.Instance {
		argument = instanceNames(cmd)[m.Instance]
	}
	m.label = cli.Label(argument, m.Instance)

	// Scripts read the times in the timeline.
	m.timeline = !cli.IsTerminal(cmd.OutOrStdout())
	if cmd.Flags().Changed("timeline") {
		m.timeline = cli.Bool(cmd, "timeline")
	}
	return m
}

// hostName returns a host's name, or else its ID. A missing name must not fail a migration that has begun.
func hostName(cmd *cobra.Command, id string) string {
	h, _ := cli.Get[struct{ Name string }](cmd, hostPath(id))
	return cli.Printable(cmp.Or(h.Name, id))
}

// withHostNames replaces the IDs of the two hosts in a text of the server.
func (m *migration) withHostNames(text string) string {
	return strings.NewReplacer(m.From, m.from, m.To, m.to).Replace(text)
}

// follow waits for the migration's job. It then follows the boot or the volumes, because the timeline can end after the job, and
// during an upgrade there is no job.
func (m *migration) follow() error {
	what := "Migrating to " + m.to
	if m.Job != "" {
		// The job's progress can lag behind the timeline, so it is not printed between the steps.
		err := followAccountJob(m.cmd, m.Job, m.Instance, func(progress string) {
			_, stage, _ := strings.Cut(progress, ": ")
			cli.SetActivity("%s", cli.WithReason(what, stage))
			if len(m.Volumes) == 0 {
				_, _ = m.readTimeline() // the job says how the migration ends
			}
		})
		if err != nil {
			return err
		}
	}

	if len(m.Volumes) > 0 {
		return followVolumes(m.cmd, m.To, m.Volumes...)
	}
	return cli.Poll(m.cmd, what, m.readTimeline)
}

// readTimeline prints the new steps of the destination's boot, and reports whether the guest runs there.
func (m *migration) readTimeline() (resumed bool, _ error) {
	boots, err := cli.Get[[]*model.Boot](m.cmd, cli.Path("/v1/instances", m.Instance, "boots"))
	if err != nil {
		return false, err
	}
	at := slices.IndexFunc(boots, func(b *model.Boot) bool { return b.Epoch == m.Epoch })
	if at < 0 {
		return false, fmt.Errorf("instance %s no longer has boot %d; see `mica explain instance %[1]s`", m.Instance, m.Epoch)
	}

	b := boots[at]
	for _, step := range b.Steps {
		if m.timeline && !m.seen[step.Name] {
			cli.Printf(m.cmd, "  %+8.3fs  %-18s %s\n", step.At.Sub(b.Created).Seconds(), step.Name, m.withHostNames(step.Detail))
		}
		m.seen[step.Name] = true
	}
	if b.Phase >= model.PhaseEnded {
		return false, errors.New(b.Reason.Message)
	}
	return m.seen["resumed"], nil
}
