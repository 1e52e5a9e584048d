package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/hostagent/agent"
	"github.com/micacloud/mica/hostagent/serverlink"
	"github.com/micacloud/mica/internal/atomicfile"
	"github.com/micacloud/mica/internal/join"
	"github.com/micacloud/mica/internal/pki"
)

// findLog makes sure that this server has the log that it had. One of several that has lost
// it comes back as a new member; any other does not start.
func (s *serverProcess) findLog(ctx context.Context) (*cluster.LogMark, error) {
	cfg := s.cfg
	mark, err := cluster.FindLog(cfg.DataDir, cfg.raftDir(), cfg.hadLog)
	next := filepath.Join(cfg.pkiDir(), "next")
	if err == nil { // what was begun without the log is not wanted: it is there again
		return mark, os.RemoveAll(next)
	}
	lost, ok := errors.AsType[*cluster.LostLog](err)
	if !ok || lost.Other || cfg.ClusterListen == "" {
		return nil, err
	}
	others := lost.Mark.Others
	for _, a := range cfg.Join {
		address, err := join.Address(a)
		if err != nil {
			return nil, fmt.Errorf("--join: %w", err)
		}
		others = append(others, address)
	}
	member, memberErr := pki.OpenMember(cfg.pkiDir())
	if memberErr != nil || member == nil || len(others) == 0 {
		return nil, errors.Join(err, memberErr)
	}
	return s.comeBack(ctx, member, others)
}

// hadLog reports whether a server of a data directory without a mark, which an older program
// wrote, has had a log: these files were made once it had.
func (c *config) hadLog() bool {
	for _, name := range []string{"root-key", "pki/server.pem"} {
		if _, err := os.Stat(filepath.Join(c.DataDir, name)); err == nil {
			return true
		}
	}
	return false
}

func (s *serverProcess) comeBack(ctx context.Context, old *pki.Member, others []string) (*cluster.LogMark, error) {
	cfg := s.cfg
	address, err := advertise(cfg.ClusterListen, cfg.ClusterAdvertise)
	if err != nil {
		return nil, err
	}
	name, err := os.Hostname()
	if err != nil {
		return nil, err
	}
	back := cluster.Comeback{
		Old: old, CA: s.ca, PKIDir: cfg.pkiDir(), Address: address, Name: name, Version: version, Others: others, Life: cfg.CertificateLife, Log: s.log,
	}
	member, err := back.Run(ctx)
	if err != nil {
		return nil, err
	}
	mark := &cluster.LogMark{Awaits: cluster.FromOthers}
	return mark, errors.Join(
		atomicfile.Write(filepath.Join(cfg.DataDir, "server-id"), []byte(member.Identity().ID+"\n"), 0o600),
		cluster.WriteMark(cfg.DataDir, mark),
	)
}

const beginAnewWarning = `This lets the server of %s begin an empty cloud, because its log is gone for good.

  - Instances, networks, images and accounts that the log knew are forgotten. If there is a backup,
    bring it back instead: mica cluster restore FILE.
  - Guests that still run are left alone; mica host list shows them.
  - Hosts on other machines follow it once told: mica host follow, on each.
  - If the cluster has other servers, join them instead: start this one with --join.

To go on, say --yes.
`

func beginAnewCommand() *cobra.Command {
	var yes bool
	c := &cobra.Command{
		Use: "begin-anew", Short: "Let a server whose log is lost for good begin an empty cloud", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			cfg, err := loadConfig(cmd)
			if err != nil {
				return err
			}
			_, err = cluster.FindLog(cfg.DataDir, cfg.raftDir(), cfg.hadLog)
			lost, ok := errors.AsType[*cluster.LostLog](err)
			switch {
			case err == nil:
				return fmt.Errorf("%s has all that its server had: it starts as it is", cfg.DataDir)
			case !ok || lost.Other:
				return err
			case !yes:
				fmt.Fprintf(cmd.ErrOrStderr(), beginAnewWarning, cfg.DataDir)
				return errors.New("nothing was done")
			}
			if err := errors.Join(cfg.follow(), cluster.WriteRoster(cfg.DataDir, nil), cluster.WriteMark(cfg.DataDir, new(cluster.LogMark))); err != nil {
				return err
			}
			fmt.Fprintf(cmd.OutOrStdout(), "%s begins an empty cloud at the next start: mica up, or mica server --bootstrap\n", cfg.DataDir)
			return nil
		},
	}
	clusterFlags(c, ":"+join.DefaultPort)
	c.Flags().BoolVar(&yes, "yes", false, "do it: the log is gone for good")
	return c
}

// follow has the host of the data directory, or its simulated ones, believe the next server.
func (c *config) follow() error {
	simulated, err := filepath.Glob(filepath.Join(c.DataDir, "sim", "*"))
	for _, dir := range append(simulated, c.DataDir) {
		err = errors.Join(err, agent.Follow(dir))
	}
	return err
}

func followCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "follow", Short: "Let this host follow a cluster that knows less than it does", Args: cobra.NoArgs,
		Long: "Let this host follow the next server that answers, though that knows less than the host received before. A host\n" +
			"refuses such servers: mostly they lost their log. Its guests run on whatever the server knows.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			cfg, err := loadConfig(cmd)
			if err == nil {
				err = cfg.follow()
			}
			if err == nil {
				err = serverlink.Forget(cfg.agentDir())
			}
			if err == nil {
				fmt.Fprintln(cmd.OutOrStdout(), "the next server is followed, whatever it knows")
			}
			return err
		},
	}
	return c
}
