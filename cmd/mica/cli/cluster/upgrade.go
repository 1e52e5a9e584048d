package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/host"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/maintenance"
	"github.com/micacloud/mica/internal/upkeep"
	"github.com/micacloud/mica/internal/upkeep/aptrepo"
)

func upgradeCommand() *cobra.Command {
	var finish bool
	var targets []string
	c := host.WithJobFlags(&cobra.Command{
		Use: "upgrade", Short: "Upgrade all machines, show the progress of an upgrade, or finish it", Args: cobra.NoArgs,
		Long: "With --to, make a backup and install a release on one machine at a time, while instances keep running. A\n" +
			"machine whose Mica does not come up gets its previous package back, and the upgrade ends there. Name a version\n" +
			"in this machine's apt repository, the word latest, or the file of a Debian package.\n\n" +
			"Without --to, show the version that each server and host runs, and which machine to upgrade next. You can roll any\n" +
			"machine back to the old version until the upgrade is finished. The upgrade finishes automatically after the servers'\n" +
			"--upgrade-grace, or when you pass --finish.",
		Example: "  mica cluster upgrade --to latest --dry-run\n" +
			"  mica cluster upgrade --to mica_1.2.0_amd64.deb\n" +
			"  mica cluster upgrade\n" +
			"  mica cluster upgrade --finish",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if len(targets) > 0 {
				return upgradeTo(cmd, targets)
			}
			return showUpgrade(cmd, finish)
		},
	})
	c.Flags().StringArrayVar(&targets, "to", nil, "`version` or Debian package file to install; repeat the flag with a file for each architecture")
	c.Flags().Bool("state-only", false, "with --to, save only the state beforehand, even if backups are on")
	c.Flags().BoolVar(&finish, "finish", false, "finish the upgrade now; you cannot roll back afterwards")
	c.MarkFlagsMutuallyExclusive("finish", "to")
	c.MarkFlagsMutuallyExclusive("finish", "dry-run")
	return c
}

// upgradeTo upgrades to the packages in some files, or to one version in the repository.
func upgradeTo(cmd *cobra.Command, targets []string) error {
	if _, err := os.Stat(targets[0]); err != nil && aptrepo.IsVersion(targets[0]) {
		if len(targets) > 1 {
			return errors.New("--to takes one version, or one file for each architecture")
		}
		return upgradeToVersion(cmd, targets[0])
	}

	var packages []upkeep.Package
	files := map[upkeep.Package]string{}
	for _, file := range targets {
		p, err := upkeep.Inspect(cmd.Context(), file)
		if err != nil {
			return err
		}
		packages = append(packages, p)
		files[p] = file
	}
	return runUpgrade(cmd, packages, false, func(p upkeep.Package) (string, error) { return files[p], nil })
}

func upgradeToVersion(cmd *cobra.Command, version string) error {
	cli.SetActivity("Reading the repository")
	index, err := aptrepo.Open(cmd.Context())
	if err != nil {
		return err
	}
	defer index.Close()

	packages, err := index.Find(version)
	if err != nil {
		return err
	}
	return runUpgrade(cmd, packages, version == aptrepo.Latest, func(p upkeep.Package) (string, error) {
		defer cli.BeginActivity("Downloading the package for " + p.Arch)()
		return index.Download(cmd.Context(), p)
	})
}

// runUpgrade prints the plan and runs the job. It calls fileOf only for the packages that a machine needs.
func runUpgrade(cmd *cobra.Command, packages []upkeep.Package, onlyForward bool, fileOf func(upkeep.Package) (string, error)) error {
	in := maintenance.UpgradeRequest{Packages: packages, StateOnly: cli.Bool(cmd, "state-only")}
	plan, err := cli.Post[maintenance.UpgradePlan](cmd, adminapi.PathUpgradePlan, in)
	if err != nil {
		return host.ExplainOldLeader(err)
	}

	obstacles, needed := 0, map[string]bool{}
	for _, m := range plan.Machines {
		if onlyForward && aptrepo.Compare(m.From, plan.Version) > 0 {
			m.Obstacles = append(m.Obstacles, "it runs a later version than the repository has; to go back, name the version")
		}
		cli.Println(cmd, m.Name)
		if m.Digest != "" {
			cli.Detail(cmd.OutOrStdout(), "install", plan.Version+" in place of "+m.From)
		}
		host.PrintRemarks(cmd.OutOrStdout(), m.Notes, m.Obstacles)
		obstacles += len(m.Obstacles)
		if m.Digest != "" {
			needed[m.Digest] = true
		}
	}
	switch {
	case obstacles > 0:
	case len(needed) == 0:
		cli.Println(cmd, "There is nothing to install.")
		return nil
	case plan.Backup != "":
		cli.Printf(cmd, "A backup to %s comes first.\n", plan.Backup)
	default:
		cli.Println(cmd, "The state is saved first. Volumes and buckets are not backed up.")
	}

	return host.RunJob(cmd, obstacles, func() (maintenance.Job, error) {
		for _, p := range packages {
			if !needed[p.Digest] {
				continue
			}
			file, err := fileOf(p)
			if err != nil {
				return maintenance.Job{}, err
			}
			if err := uploadPackage(cmd, file, p.Digest); err != nil {
				return maintenance.Job{}, fmt.Errorf("cannot give %s to the server: %w", file, err)
			}
		}
		return cli.Post[maintenance.Job](cmd, adminapi.PathUpgradeJob, in)
	})
}

func uploadPackage(cmd *cobra.Command, file, digest string) error {
	defer cli.BeginActivity("Sending " + file + " to the server")()

	server, err := cli.FindServer(cmd)
	if err != nil {
		return err
	}
	f, err := os.Open(file)
	if err != nil {
		return err
	}
	defer f.Close()

	r, err := http.NewRequestWithContext(cmd.Context(), http.MethodPut, operator.URL+adminapi.PathPackage+"?sha256="+digest, f)
	if err != nil {
		return err
	}
	return server.Send(r, func(io.Reader) error { return nil })
}

func showUpgrade(cmd *cobra.Command, finish bool) error {
	if finish {
		if err := cli.Call(cmd, http.MethodPost, "/v1/upgrade", nil); err != nil {
			return host.ExplainOldLeader(err)
		}
	}
	u, err := cli.Get[cluster.Upgrade](cmd, "/v1/upgrade")
	if err != nil {
		return host.ExplainOldLeader(err)
	}

	t := cli.NewTable(cmd.OutOrStdout(), cli.Row{"machine", "name", "is", "program"})
	for _, s := range u.Servers {
		t.AppendRow(cli.Row{s.ID, s.Name, s.Role(), s.Version})
	}
	for _, h := range u.Hosts {
		t.AppendRow(cli.Row{h.ID, h.Name, "host", cmp.Or(h.Version, "not connected")})
	}
	t.Render()
	nextUpgrade(cmd.OutOrStdout(), &u, cli.Version)
	return nil
}

// nextUpgrade says what to do next: servers before hosts, and of the servers the leader last.
// now is this program's version.
func nextUpgrade(w io.Writer, u *cluster.Upgrade, now string) {
	servers := slices.Clone(u.Servers)
	rank := func(s cluster.Seen) int { return cli.Either(s.Leader, 1, 0) }
	slices.SortStableFunc(servers, func(a, b cluster.Seen) int { return rank(a) - rank(b) })
	for _, s := range servers {
		if s.Version != now && !s.Removed {
			fmt.Fprintf(w, "next: %s (%s) runs %s, and this binary is %s\n", s.ID, s.Name, s.Version, now)
			return
		}
	}
	for _, h := range u.Hosts {
		if h.Version != "" && h.Version != now {
			fmt.Fprintf(w, "next: host %s (%s) runs %s, and this binary is %s\n", h.ID, h.Name, h.Version, now)
			return
		}
	}
	switch {
	case u.InForce >= u.Known:
		fmt.Fprintf(w, "finished: schema %d is active, and versions that do not support it are rejected\n", u.InForce)
	case len(u.Waits) > 0:
		fmt.Fprintf(w, "the upgrade cannot be finished yet: %s\n", strings.Join(u.Waits, "; "))
	default:
		fmt.Fprintf(w, "all machines run this version. You can roll back until %s, or until you run: "+
			"mica cluster upgrade --finish\n", cli.Local(u.Finishes))
	}
}
