package dispatch

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// contactTimeout limits how long ContactHosts waits. It is longer than a host's own timeout for connecting to an
// address, so that the host can still report that failure.
const contactTimeout = 10 * time.Second

// HostContact is a host's response to ContactHosts.
type HostContact struct {
	Name string // the host's name
	// Answered is true if the host has confirmed the current list of servers.
	Answered bool
	// Problem says why the host cannot connect to the address that was passed to ContactHosts. It is empty if the host
	// reported no problem.
	Problem string `json:",omitempty"`
}

// ContactHosts sends the list of servers to all hosts, and waits for their replies. If address is set, each host also
// tries to connect to it. It must be called on the leader.
func (s *Server) ContactHosts(ctx context.Context, address string) []HostContact {
	ctx, cancel := context.WithTimeout(ctx, contactTimeout)
	defer cancel()

	v := s.DB.Stale()
	all := make([]HostContact, 0, store.Hosts.Len(v))
	var wg sync.WaitGroup
	for h := range store.Hosts.List(v) {
		if !isHostRemoved(v, h.ID) {
			all = append(all, HostContact{Name: h.Name})
			c := &all[len(all)-1]
			wg.Go(func() { c.Answered, c.Problem = s.contactHost(ctx, h.ID, address) })
		}
	}
	wg.Wait()
	return all
}

// contactHost sends one host the list of servers, and has it try to connect to address. It returns whether the host
// replied, and why the host could not connect.
func (s *Server) contactHost(ctx context.Context, host, address string) (answered bool, problem string) {
	s.mu.Lock()
	ses := s.sessions[host]
	s.mu.Unlock()
	if ses == nil {
		return false, ""
	}

	// Send the list of servers before the command. A host saves the list before it reads the next message, so any reply
	// confirms the list, even an error from an old agent that does not know the command.
	select {
	case ses.flush <- struct{}{}:
	case <-ses.done:
		return false, ""
	case <-ctx.Done():
		return false, ""
	}
	reply, err := s.Command(ctx, host, &agentpb.Command{Kind: &agentpb.Command_ReachServer{ReachServer: address}})
	_, refused := errors.AsType[*agentpb.Error](err)
	return err == nil || refused, string(reply.GetData())
}
