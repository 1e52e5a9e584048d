package main

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

// showEdge prints a host's lines about its connection to the outside.
func showEdge(w io.Writer, e model.HostEdge) {
	switch way := e.IPv6; {
	case way.Problem != "":
		fmt.Fprintf(w, "  ipv6        no way to the outside: %s\n", way.Problem)
	case way.LANPrefix.IsValid():
		fmt.Fprintf(w, "  ipv6        guests appear in the LAN's prefix %s\n", way.LANPrefix)
	case way.Mode != "":
		fmt.Fprintf(w, "  ipv6        the way to the outside is %s\n", way.Mode)
	}
	for _, s := range e.BGP {
		fmt.Fprintf(w, "  bgp         %s\n", describeSession(s))
	}
	if e.BGPProblem != "" {
		fmt.Fprintf(w, "  problem     BGP: %s\n", e.BGPProblem)
	}
}

func describeSession(s model.BGPSession) string {
	out := fmt.Sprintf("%s (AS %d) is %s", s.Peer, s.AS, strings.ToLower(s.State))
	if s.Error != "" {
		out += ": " + s.Error
	}
	return out
}

// edgeChecks looks at the BGP sessions of all hosts. A machine without a running server, and a cloud without BGP, have no
// such check.
func edgeChecks(cmd *cobra.Command) []doctor.Check {
	var all []adminapi.HostView
	if !askServer(cmd, "/v1/hosts", &all) {
		return nil
	}
	return checkBGPSessions(all)
}

func checkBGPSessions(all []adminapi.HostView) []doctor.Check {
	var bad, silent []string
	established := 0
	for _, h := range all {
		if !h.Up { // its last report says nothing about now
			continue
		}
		if h.Edge.BGPProblem != "" {
			bad = append(bad, h.Name+": "+h.Edge.BGPProblem)
		} else if len(h.Edge.BGP) == 0 {
			silent = append(silent, h.Name)
		}
		for _, s := range h.Edge.BGP {
			if s.State == model.BGPEstablished {
				established++
			} else {
				bad = append(bad, h.Name+": "+describeSession(s))
			}
		}
	}
	c := doctor.Check{Name: "hosts' BGP", Status: doctor.Pass, Detail: fmt.Sprintf("all sessions are established (%d)", established)}
	switch {
	case len(bad) > 0:
		c.Status, c.Detail, c.Fix = doctor.Warn, strings.Join(bad, "; "), doctor.FixBGPSession
	case established == 0:
		return nil
	case len(silent) > 0:
		c.Status, c.Detail = doctor.Warn, "other hosts use BGP, but these announce nothing: "+strings.Join(silent, ", ")
		c.Fix = "set bgp-peer and bgp-as on these hosts, or guests that move there lose their public addresses"
	}
	return []doctor.Check{c}
}
