package daemon

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/hostagent/agent"
	"github.com/micacloud/mica/hostagent/agent/serverlink"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// findLog checks that this server still has its Raft log. If the log is lost, the server rejoins as a new member if its
// cluster has other servers, and otherwise refuses to start.
func (s *serverProcess) findLog(ctx context.Context) (*cluster.LogMark, error) {
	cfg := s.cfg
	mark, err := cluster.FindLog(cfg.DataDir, cfg.RaftDir(), func() bool { return hadLog(cfg) })
	next := filepath.Join(cfg.PKIDir(), "next")
	if err == nil { // the log is present, so discard any unfinished rejoin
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
	member, memberErr := pki.OpenMember(cfg.PKIDir())
	if memberErr != nil || member == nil || len(others) == 0 {
		return nil, errors.Join(err, memberErr)
	}
	return s.comeBack(ctx, member, others)
}

// hadLog reports whether a data directory from an older release, which has no log mark, once had a log. These files
// were created only after the log existed.
func hadLog(c *settings.Config) bool {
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
		Old: old, CA: s.ca, PKIDir: cfg.PKIDir(), Address: address, Name: name, Version: Version, Others: others, Life: cfg.CertificateLife, Log: s.log,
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

// followNext makes the data directory's host, or its simulated hosts, trust the next server's state.
func followNext(c *settings.Config) error {
	simulated, err := filepath.Glob(filepath.Join(c.DataDir, "sim", "*"))
	for _, dir := range append(simulated, c.DataDir) {
		err = errors.Join(err, agent.Follow(dir))
	}
	return err
}

// RequireLostLog returns an error unless the server of the data directory has lost its log.
func RequireLostLog(cfg *settings.Config) error {
	_, err := cluster.FindLog(cfg.DataDir, cfg.RaftDir(), func() bool { return hadLog(cfg) })
	if err == nil {
		return fmt.Errorf("the log in %s is not lost; start the server normally", cfg.DataDir)
	}
	if lost, ok := errors.AsType[*cluster.LostLog](err); !ok || lost.Other {
		return err
	}
	return nil
}

// BeginAnew lets a server that has lost its log start with an empty cloud. Call RequireLostLog first.
func BeginAnew(cfg *settings.Config) error {
	return errors.Join(followNext(cfg), cluster.WriteRoster(cfg.DataDir, nil), cluster.WriteMark(cfg.DataDir, new(cluster.LogMark)))
}

// FollowNextServer lets this host accept the next server that answers, even if that server's state is older than the host's.
func FollowNextServer(cfg *settings.Config) error {
	if err := followNext(cfg); err != nil {
		return err
	}
	return serverlink.ForgetMembers(cfg.AgentDir())
}
