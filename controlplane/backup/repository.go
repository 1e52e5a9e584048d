package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/backupkey"
	"github.com/micacloud/mica/proto/agentpb"
)

// Caller performs an operation on a repository.
type Caller func(context.Context, *agentpb.RepositoryCall) (*agentpb.RepositoryResult, error)

// repository has a location, the ID of the repository that is expected there, and the calling cloud.
type repository struct {
	call             Caller
	place, id, owner string
	login            []byte
}

func (r repository) do(ctx context.Context, c *agentpb.RepositoryCall) (*agentpb.RepositoryResult, error) {
	c.Place, c.Login, c.Id, c.Owner = r.place, r.login, r.id, r.owner
	return r.call(ctx, c)
}

func (r repository) inspect(ctx context.Context, in *agentpb.RepositoryCall_Inspect) (*agentpb.RepositoryResult, error) {
	return r.do(ctx, &agentpb.RepositoryCall{Operation: &agentpb.RepositoryCall_Inspect_{Inspect: in}})
}

func (r repository) claim(ctx context.Context, previous string) error {
	_, err := r.do(ctx, &agentpb.RepositoryCall{Operation: &agentpb.RepositoryCall_Claim_{Claim: &agentpb.RepositoryCall_Claim{Previous: previous}}})
	return err
}

func (r repository) check(ctx context.Context, in *agentpb.RepositoryCall_Check) (*agentpb.RepositoryResult, error) {
	return r.do(ctx, &agentpb.RepositoryCall{Operation: &agentpb.RepositoryCall_Check_{Check: in}})
}

func (r repository) delete(ctx context.Context, in *agentpb.RepositoryCall_Delete) error {
	if len(in.States)+len(in.Folders) == 0 {
		return nil
	}
	_, err := r.do(ctx, &agentpb.RepositoryCall{Operation: &agentpb.RepositoryCall_Delete_{Delete: in}})
	return err
}

// readState returns a saved state, or a description of its damage. An error does not mean that the state is damaged.
func (r repository) readState(ctx context.Context, key backupkey.Key, name string) (state []byte, damage string, err error) {
	out, err := r.do(ctx, &agentpb.RepositoryCall{Operation: &agentpb.RepositoryCall_GetState{GetState: name}})
	if err != nil {
		return nil, "", err
	}
	if damage = out.Damage; damage == "" {
		state, err = key.OpenState(name, out.Sealed)
		damage = text(err)
	}
	if damage != "" {
		damage = fmt.Sprintf("the saved state %s: %s", name, damage)
	}
	return state, damage, nil
}

// statesOf returns the states among names that may have been sealed with a key, the newest first.
func statesOf(key backupkey.Key, names []string) (out []backupkey.StateName) {
	for _, name := range names {
		if n, ok := backupkey.ParseStateName(name); ok && (n.Mark == "" || n.Mark == key.Mark()) {
			out = append(out, n)
		}
	}
	slices.SortFunc(out, func(a, b backupkey.StateName) int { return b.Saved.Compare(a.Saved) })
	return out
}

// lasting reports whether an error is persistent, so that an early retry is useless.
func lasting(err error) bool {
	return agentpb.HasCode(err, agentpb.CodeRepositoryFull, agentpb.CodeRepositoryForeign)
}

// capable returns the hosts that are up and can work on repositories, those that use the given one first.
func capable(r store.Reader, repository string) []*model.Host {
	var first, rest []*model.Host
	for h := range store.Hosts.List(r) {
		switch {
		case !h.Up || !slices.Contains(h.Features, model.FeatureBackups):
		case h.Repository == repository:
			first = append(first, h)
		default:
			rest = append(rest, h)
		}
	}
	return append(first, rest...)
}

var errNoHost = errors.New("no host that can store backups is up")

// on returns a Caller that asks one host.
func (s *Service) on(h *model.Host) Caller {
	return func(ctx context.Context, c *agentpb.RepositoryCall) (*agentpb.RepositoryResult, error) {
		reply, err := s.Hosts.Command(ctx, h.ID, &agentpb.Command{Kind: &agentpb.Command_RepositoryCall{RepositoryCall: c}})
		if err != nil {
			return nil, fmt.Errorf("host %s: %w", h.Name, err)
		}
		out := new(agentpb.RepositoryResult)
		return out, proto.Unmarshal(reply.Data, out)
	}
}

// hostsTried is how many hosts are asked before an operation counts as failed.
const hostsTried = 3

// anyHost is a Caller that asks the next host when one fails, and returns the first error. The hosts that use the
// repository take turns at checks.
func (s *Service) anyHost(ctx context.Context, c *agentpb.RepositoryCall) (*agentpb.RepositoryResult, error) {
	hosts, first := capable(s.DB.Stale(), c.Id), error(nil)
	if isForBuckets(c) && len(hosts) > 0 {
		hosts = slices.DeleteFunc(hosts, func(h *model.Host) bool { return !slices.Contains(h.Features, model.FeatureBucketBackups) })
		if len(hosts) == 0 {
			return nil, errOldAgents
		}
	}
	if using := slices.IndexFunc(append(hosts, &model.Host{}), func(h *model.Host) bool { return h.Repository != c.Id }); c.GetCheck() != nil && using > 1 {
		s.mu.Lock()
		s.turn++
		n := s.turn % using
		s.mu.Unlock()
		hosts[0], hosts[n] = hosts[n], hosts[0]
	}
	for _, h := range hosts[:min(len(hosts), hostsTried)] {
		out, err := s.on(h)(ctx, c)
		if err == nil || ctx.Err() != nil || lasting(err) {
			return out, err
		}
		first = cmp.Or(first, err)
	}
	return nil, cmp.Or(first, errNoHost)
}

// main returns the plan's repository, and second the repository of its copy.
func (s *Service) main(p *model.BackupPlan) repository {
	return repository{s.anyHost, p.Place, p.Repository, p.Owner, p.Login}
}

func (s *Service) second(p *model.BackupPlan) repository {
	return repository{s.anyHost, p.Copy.Place, p.Copy.Repository, p.Owner, p.CopyLogin}
}
