package maintenance

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/upkeep"
	"github.com/micacloud/mica/proto/agentpb"
)

// Server is a server as the leader sees it.
type Server struct {
	ID, Name      string
	Leader, Voter bool
	Healthy       bool // it responds, and has the log
}

// Machine is a host, a server or both.
type Machine struct {
	Name   string `json:"name"` // unique in a job
	Host   string `json:"host,omitempty"`
	Server string `json:"server,omitempty"`
	// Digest identifies the package that an upgrade installs there.
	Digest string `json:"digest,omitempty"`
}

// The time limits of the steps.
const (
	answerLimit = 20 * time.Second
	silentLimit = 30 * time.Minute // for a machine to return; large servers take long to boot
	clearLimit  = time.Hour        // for an obstacle to pass
	healthLimit = 5 * time.Minute  // for a machine that has returned to become healthy
)

// ask sends a request to a machine. For `mica up` it asks the agent, whose answer proves more than the server's.
func (s *Service) ask(ctx context.Context, m Machine, in upkeep.Request) (out upkeep.Reply, err error) {
	ctx, cancel := context.WithTimeout(ctx, answerLimit)
	defer cancel()
	if m.Host == "" {
		return s.AskServer(ctx, m.Server, in)
	}

	request, err := json.Marshal(in)
	if err != nil {
		return out, err
	}
	reply, err := s.Command(ctx, m.Host, &agentpb.Command{Kind: &agentpb.Command_Upkeep{Upkeep: request}})
	if _, answered := errors.AsType[*agentpb.Error](err); answered {
		return out, err
	} else if err != nil {
		return out, errSilent
	}
	return out, json.Unmarshal(reply.Data, &out)
}

var errSilent = errors.New("it is not connected")

// answer is a machine's status, or why it gave none.
type answer struct {
	Machine
	upkeep.Status
	shutdown *upkeep.ShutdownStatus
	err      error
}

func (s *Service) survey(ctx context.Context, machines []Machine, in upkeep.Request) []answer {
	answers := make([]answer, len(machines))
	var all sync.WaitGroup
	for n, m := range machines {
		all.Go(func() {
			reply, err := s.ask(ctx, m, in)
			answers[n] = answer{m, reply.Status, reply.Shutdown, err}
		})
	}
	all.Wait()
	return answers
}

// surveyAll asks all servers and some hosts. A host's answer names the server that is the same process.
func (s *Service) surveyAll(ctx context.Context, hosts []*model.Host, in upkeep.Request) (ofServers, ofHosts []answer) {
	var machines []Machine
	for _, server := range s.Servers() {
		machines = append(machines, Machine{Name: cmp.Or(server.Name, server.ID), Server: server.ID})
	}
	for _, h := range hosts {
		machines = append(machines, Machine{Name: h.Name, Host: h.ID})
	}

	answers := s.survey(ctx, machines, in)
	ofServers, ofHosts = slices.Clip(answers[:len(machines)-len(hosts)]), answers[len(machines)-len(hosts):]
	for n, h := range ofHosts {
		for _, server := range ofServers {
			if h.err == nil && h.Process == server.Process {
				ofHosts[n].Server = server.Server
			}
		}
	}
	return ofServers, ofHosts
}

func (s *Service) server(id string) Server {
	for _, server := range s.Servers() {
		if server.ID == id {
			return server
		}
	}
	return Server{}
}

// onlyVoter reports whether the API pauses whenever a server is away.
func (s *Service) onlyVoter(id string) bool {
	return id != "" && !slices.ContainsFunc(s.Servers(), func(other Server) bool { return other.Voter && other.ID != id })
}

// quorumObstacle says why the cluster cannot spare a server now, or returns "".
func (s *Service) quorumObstacle(id string) string {
	voters, left, missing := 0, 0, ""
	for _, other := range s.Servers() {
		if !other.Voter {
			continue
		}
		voters++
		if other.ID != id && other.Healthy {
			left++
		} else if other.ID != id {
			missing = fmt.Sprintf(", because the server %s (%s) is unreachable or behind", other.Name, other.ID)
		}
	}
	if id == "" || voters == 1 || left > voters/2 {
		return ""
	}
	return "the cluster would have no quorum without it" + missing
}

// sickness says what the leader finds wrong with a machine, or returns "".
func (s *Service) sickness(r store.Reader, m Machine) string {
	switch h := store.Hosts.Get(r, m.Host); {
	case m.Server != "" && !s.server(m.Server).Healthy:
		return "its server is unreachable or behind"
	case m.Host == "":
	case h == nil:
		return "it was removed"
	case !h.Up:
		return "it is down"
	case h.Unready != "":
		return "it cannot start instances: " + h.Unready
	}
	return ""
}

// runTask is the Ask of a step that ends with a machine's task. A task that is known to run may take as long as limit; zero is no limit.
func (s *Service) runTask(ctx context.Context, m Machine, in upkeep.Request, limit time.Duration, doing string) (upkeep.Reply, error) {
	reply, err := s.ask(ctx, m, in)
	switch {
	case err != nil:
		return reply, job.Trouble(silentLimit, "%v", err)
	case reply.Failure != "":
		return reply, errors.New(reply.Failure)
	case !reply.Done:
		return reply, job.Trouble(limit, "%s", doing)
	}
	return reply, nil
}

// guardedGuests counts the running guests that a guardian kills if Mica stops for longer than a lease, because their host
// cannot release them. An empty host means all hosts.
func guardedGuests(r store.Reader, host string) (n int) {
	boots := store.Boots.List(r)
	if host != "" {
		boots = store.BootsByHost.All(r, host)
	}
	for b := range boots {
		if b.Guarded && b.Phase < model.PhaseEnded && !lifecycle.SupportsGuardRelease(r, store.Hosts.Get(r, b.Host)) {
			n++
		}
	}
	return n
}
