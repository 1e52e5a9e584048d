package doctor

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/micacloud/mica/hostagent/network/bgp"
)

// FixBGPSession is what the operator does about a BGP session that is down.
const FixBGPSession = "check that the router has this host as a neighbour with the same AS numbers and password, " +
	"and that TCP port 179 is open on the way"

// bgpSessions asks Mica's BIRD, which may run although this command was not given the BGP settings.
func (h *host) bgpSessions(_ context.Context, cfg Config) Check {
	c := Check{Name: "BGP", Status: Pass, Detail: "no peers are configured"}
	sessions, err := bgp.Sessions(h.path(cfg.RunDir))
	switch {
	case err != nil && !cfg.BGP:
		return c
	case err != nil && !bgp.Installed():
		c.Status, c.Detail = Fail, "bgp-peer is set, but BIRD is not installed"
		c.suggest(h.install(birdPackages))
		return c
	case errors.Is(err, bgp.ErrNotRunning):
		c.Status, c.Detail = Warn, "Mica's BIRD is not running, so no addresses are announced"
		c.Fix = "start Mica; if it is running, `mica host show HOST` says why BIRD is not"
		return c
	case err != nil:
		c.Status, c.Detail, c.Fix = Warn, err.Error(), "run mica doctor as root"
		return c
	}
	var states []string
	for _, s := range sessions {
		state := fmt.Sprintf("%s (AS %d) is %s", s.Peer, s.AS, s.State)
		if s.Error != "" {
			state += ": " + s.Error
		}
		states = append(states, state)
		if s.State != bgp.Established {
			c.Status, c.Fix = Warn, FixBGPSession
		}
	}
	c.Detail = strings.Join(states, "; ")
	return c
}
