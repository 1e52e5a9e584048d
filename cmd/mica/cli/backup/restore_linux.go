package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/local"
	"github.com/micacloud/mica/cmd/mica/daemon"
	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/hostagent/storage/snapshot"
	"github.com/micacloud/mica/internal/crypto/backupkey"
	"github.com/micacloud/mica/internal/crypto/seal"
)

// cloudRestore is one run of `mica backup restore`.
type cloudRestore struct {
	key, from, at                                    string
	list, dryRun, quick, partial, trial, stopped, up bool
	keepHosts                                        bool

	cmd   *cobra.Command
	cfg   *settings.Config
	infos map[string]cluster.BackupInfo // by the name of the state
}

// RestoreCommand returns `mica backup restore`.
func RestoreCommand() *cobra.Command {
	r := &cloudRestore{infos: map[string]cluster.BackupInfo{}}
	c := &cobra.Command{
		Use: "restore PLACE", Short: "Restore the whole cloud on a new machine", Args: cobra.ExactArgs(1),
		Long: "Select a saved state and a snapshot of every volume from the repository at PLACE, verify them, and prepare an\n" +
			"empty data directory. If data is missing, nothing is changed. `mica up` then loads the volumes and starts the\n" +
			"instances that were running. With --up, this command does that too.\n\n" +
			"With --cluster-listen, the data directory is prepared for `mica server`. Hosts and other servers then join\n" +
			"with new tokens.\n\n" +
			"With --keep-hosts, only the server is restored. The hosts reconnect and keep their guests and volumes. PLACE can\n" +
			"then also be the directory peer-copies of a host.\n\n" +
			"The command fails if anything cannot be restored. It also accepts the flags of `mica up`.",
		Example: "  mica backup restore /mnt/backup/mica --key @backup.key --dry-run\n" +
			"  mica backup restore /mnt/backup/mica --key @backup.key --up",
		RunE: func(cmd *cobra.Command, args []string) error {
			r.cmd = cmd
			return r.run(args[0])
		},
	}
	settings.UpFlags(c.Flags())
	f := c.Flags()
	f.VisitAll(func(flag *pflag.Flag) { flag.Hidden = flag.Name != "cluster-listen" })
	f.StringVar(&r.key, "key", "", "backup `key` that mica backup key prints, or @FILE to read it from a file")
	f.BoolVar(&r.list, "list", false, "list the saved states without restoring")
	f.BoolVar(&r.dryRun, "dry-run", false,
		"check the backup and show what would be restored, without changing anything")
	f.StringVar(&r.from, "from", "", "`backup` or saved state to restore (default: the newest readable one)")
	f.StringVar(&r.at, "at", "", "restore the newest backup at or before this `time` in UTC, such as 2026-03-01T12:00")
	f.BoolVar(&r.quick, "quick", false, "check only that all blocks exist, instead of reading them before the restore")
	f.BoolVar(&r.partial, "allow-missing", false,
		"continue even if volumes or images are missing; their instances stay stopped")
	f.BoolVar(&r.trial, "trial", false, "restore as a trial: the restored cloud never writes to the repository")
	f.BoolVar(&r.stopped, "stopped", false, "leave all instances stopped")
	f.BoolVar(&r.up, "up", false, "also run the cloud until the restore finishes, then exit; instances keep running")
	f.BoolVar(&r.keepHosts, "keep-hosts", false,
		"restore only the server; surviving hosts keep their guests and their newest data")
	addLoginFlags(c)
	c.MarkFlagsMutuallyExclusive("keep-hosts", "trial")
	c.MarkFlagsMutuallyExclusive("keep-hosts", "stopped")
	return c
}

func (r *cloudRestore) source(place string) (*backup.Source, error) {
	src := &backup.Source{Call: snapshot.Caller{}.Call, From: r.from, Quick: r.quick, KeepHosts: r.keepHosts,
		Open: r.open}
	text, err := settings.SecretText("key", r.key)
	if err != nil {
		return nil, err
	}
	if src.Key, err = backupkey.Parse(text); err != nil {
		return nil, fmt.Errorf("--key: %w", err)
	}
	if src.At, err = cli.ParseAt(r.at); err != nil {
		return nil, err
	}
	if r.from != "" && r.at != "" {
		return nil, errors.New("specify either --from or --at, not both")
	}
	if src.Place, err = backupPlace(place); err != nil {
		return nil, err
	}

	change, err := loginChangeOf(r.cmd)
	if err != nil {
		return nil, err
	}
	src.Login, err = change.Apply(src.Place, nil)
	return src, err
}

// open reads a saved state with the keys that it contains, and those of this machine's key file.
func (r *cloudRestore) open(name string, saved []byte) (*backup.Saved, error) {
	keys := new(seal.Keyring)
	info, replica, err := cluster.ReadState(saved, func(info cluster.BackupInfo) (*seal.Keyring, error) {
		if info.Secrets != nil {
			return keys, keys.Add(info.Secrets.KeyFile)
		}
		local, err := seal.Load(r.cfg.KeyPath())
		if err != nil {
			return nil, err
		}
		return keys, keys.Add(local.Text())
	})
	r.infos[name] = info
	return &backup.Saved{DB: store.MemoryOf(replica), Keys: keys}, err
}

func (r *cloudRestore) run(place string) (err error) {
	if r.cfg, err = settings.Load(r.cmd.Flags()); err != nil {
		return err
	}
	src, err := r.source(place)
	if err != nil {
		return err
	}
	if r.list {
		return r.printStates(src)
	}
	if r.up && !r.dryRun && daemon.RestoreStarted(r.cfg) { // an earlier run was interrupted
		return runRestored(r.cmd)
	}
	if err := daemon.CheckRestoreTarget(r.cfg); err != nil && !r.dryRun {
		return err
	}

	cli.SetActivity("Reading and checking the backup")
	plan, err := src.Plan(r.cmd.Context())
	if err != nil {
		return err
	}
	r.printPlan(plan)
	missing := len(plan.Lost) + len(plan.Unsaved)
	switch {
	case r.dryRun:
		cli.Println(r.cmd, "This was a dry run: nothing was changed.")
	case len(plan.Lost) > 0 && !r.partial:
		return errors.New("nothing was changed, because data is missing from the repository. If a disk is not " +
			"mounted or a copy is not finished, correct that and run this again. To restore the rest, " +
			"add --allow-missing")
	default:
		if err := r.prepare(plan); err != nil {
			return err
		}
		if r.up {
			return runRestored(r.cmd)
		}
		r.printNextSteps()
	}
	if missing > 0 {
		return fmt.Errorf("%s cannot be restored", cli.Counted(missing, "item"))
	}
	return nil
}

func (r *cloudRestore) printStates(src *backup.Source) error {
	_, states, err := src.States(r.cmd.Context())
	if err != nil {
		return err
	}
	cli.Table(r.cmd, states, cli.Row{"saved", "backup", "state"}, func(s backupkey.StateName) cli.Row {
		return cli.Row{cli.UTC(s.Saved), cmp.Or(s.Backup, "(between backups)"), s.Name}
	})
	return nil
}

func (r *cloudRestore) printPlan(p *backup.RestorePlan) {
	out, zones := r.cmd.OutOrStdout(), map[string]bool{}
	fmt.Fprintf(out, "The servers' state is from %s (%s).\n", cli.UTC(p.State.Saved), p.State.Name)
	t := cli.NewTable(out, cli.Row{"volume", "instance", "zone", "size", "snapshot", "from"})
	for _, v := range p.Volumes {
		t.AppendRow(cli.Row{cmp.Or(v.FileSystem, v.Volume), v.Instance, v.Zone, fmt.Sprintf("%d GiB", v.SizeGiB), v.Snapshot,
			cli.UTC(v.Made)})
		zones[v.Zone] = true
	}

	var hosts []string
	for h := range store.Hosts.List(p.DB().Stale()) {
		hosts = append(hosts, h.Name)
	}
	slices.Sort(hosts)
	if p.KeepHosts {
		fmt.Fprintf(out, "These hosts keep their guests and volumes: %s. Other changes after that time are lost.\n",
			strings.Join(hosts, ", "))
	} else {
		t.Render()
	}
	if len(hosts) > 0 && !p.KeepHosts && !r.trial {
		fmt.Fprintf(out, "Every volume returns to the time above. If a host has survived (%s), "+
			"add --keep-hosts to keep its newer data.\n", strings.Join(hosts, ", "))
	}

	if len(zones) > 1 {
		p.Warnings = append(p.Warnings, "the volumes are in several zones, and each zone needs a host: "+
			strings.Join(slices.Sorted(maps.Keys(zones)), ", "))
	}
	for _, part := range []struct {
		heading string
		lines   []string
	}{{"Warnings", p.Warnings}, {"Missing from the repository", p.Lost}, {"Not in any backup", p.Unsaved}} {
		if len(part.lines) > 0 {
			fmt.Fprintf(out, "%s:%s\n", part.heading, indented(part.lines))
		}
	}

	whole, running := 0, 0
	for _, i := range p.Instances {
		if p.Whole(i) {
			whole++
		}
		if i.Runs && !r.stopped {
			running++
		}
	}
	instances := fmt.Sprintf("%s (%d to start)", cli.Counted(whole, "instance"), running)
	fmt.Fprintf(out, "To restore: %s. Missing: %d.\n",
		withBuckets(len(p.Buckets), cli.Counted(len(p.Volumes), "volume"), instances,
			cli.Counted(len(p.Images), "image")), len(p.Lost)+len(p.Unsaved))
}

func (r *cloudRestore) printNextSteps() {
	start := "mica up --data-dir " + r.cfg.DataDir
	if r.asCluster() {
		start = fmt.Sprintf("mica server --data-dir %s --cluster-listen %s", r.cfg.DataDir, r.cfg.ClusterListen)
	}
	if r.asCluster() && !r.keepHosts {
		start += ", and join hosts with new tokens"
	}
	cli.Printf(r.cmd, "%s is prepared. Start it: %s\nThen run `mica backup progress --wait` to "+
		"follow the restore.\n", r.cfg.DataDir, start)
}

// asCluster reports whether the directory is for `mica server`. With --up it is for `mica up`, which others may join.
func (r *cloudRestore) asCluster() bool { return r.cfg.ClusterListen != "" && !r.up }

// prepare writes the data directory, and names the keys that the operator still has to copy there.
func (r *cloudRestore) prepare(plan *backup.RestorePlan) error {
	cli.SetActivity("Restoring the servers' state")

	opt := daemon.RestoreOptions{Trial: r.trial, Stopped: r.stopped, Cluster: r.asCluster()}
	if err := daemon.PrepareRestore(r.cmd.Context(), r.cfg, plan, r.infos[plan.State.Name], opt); err != nil {
		return err
	}
	return local.NameMissingKeys(r.cmd, r.cfg, plan.DB().Stale())
}

// runRestored runs `mica up` on a prepared data directory until the restore has ended.
func runRestored(cmd *cobra.Command) error {
	cfg, err := settings.Load(cmd.Flags()) // again, for the settings that the restore has written
	if err != nil {
		return err
	}
	ctx, stop := context.WithCancelCause(cmd.Context())
	defer stop(nil)
	outcome := make(chan error, 1)
	ready := func() {
		go func() {
			outcome <- followRestore(cmd, true)
			stop(context.Canceled)
		}()
	}

	defer cli.PauseActivity()() // the server logs to the same terminal
	if err := daemon.Up(ctx, cfg, ready); err != nil {
		return err
	}
	if cmd.Context().Err() != nil {
		return errors.New("the restore was interrupted; run `mica up` or the same command again to continue it")
	}
	cli.Printf(cmd, "Guests keep running. Start the cloud now: mica up --data-dir %s\n", cfg.DataDir)
	return <-outcome
}
