package doctor

import (
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/host"
	"github.com/micacloud/mica/cmd/mica/cli/network"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/netplane/kernel"
)

// vpnChecks returns a check for each Client VPN endpoint.
func vpnChecks(all []adminapi.ClientVPNView) []doctor.Check {
	return cli.Map(all, func(e adminapi.ClientVPNView) doctor.Check {
		if len(e.Problems) > 0 {
			return warning("Client VPN", cli.Printable(e.ID+": "+strings.Join(e.Problems, " ")), "")
		}
		return doctor.Check{Name: "Client VPN", Status: doctor.Pass, Detail: cli.Printable(e.ID + " runs on " + e.Host)}
	})
}

// vpnConnectionChecks returns a check for each site-to-site VPN connection.
func vpnConnectionChecks(all []adminapi.VPNConnectionView) []doctor.Check {
	return cli.Map(all, func(c adminapi.VPNConnectionView) doctor.Check {
		if len(c.Problems) > 0 {
			return warning("VPN connection", cli.Printable(c.ID+": "+strings.Join(c.Problems, " ")), "")
		}

		detail := fmt.Sprintf("%s has %s up on %s", c.ID, cli.Counted(c.TunnelsUp, "tunnel"), c.Host)
		if c.TunnelsUp == 0 {
			detail = c.ID + " is not in use"
		}
		return doctor.Check{Name: "VPN connection", Status: doctor.Pass, Detail: cli.Printable(detail)}
	})
}

// balancerChecks warns if this host's kernel cannot preserve client addresses, and about target groups and PrivateLink
// endpoints that do not work as their settings say. The latter needs a running server.
func balancerChecks(cmd *cobra.Command) (checks []doctor.Check) {
	if os.Geteuid() == 0 && !kernel.CanReturnReplies() {
		checks = append(checks, warning("load balancers", "this host cannot preserve client IP addresses: "+
			"it needs the kernel modules xt_TEE, xt_connmark, ebt_mark_m and ebt_snat", ""))
	}

	findings, _ := ask[[]balancing.Finding](cmd, slow, "/v1/balancers/findings")
	for _, f := range findings {
		checks = append(checks, warning("load balancers", f.Resource+": "+f.Problem, ""))
	}
	return checks
}

func checkLANs(all []adminapi.LANView) []doctor.Check {
	var problems, warnings []string
	for _, l := range all {
		problems, warnings = append(problems, network.LANProblems(l)...), append(warnings, network.LANWarnings(l)...)
	}

	devices := verdict("LAN devices", "every LAN is usable on all of its hosts", problems,
		"repair the device, or run `mica lan set LAN --host HOST=DEVICE`; "+
			"HOST=none says that the host does not have the LAN")
	isolation := verdict("LAN isolation", "no LAN device leads to the tunnels between hosts", warnings,
		"run `mica encryption on`, move the LAN or the hosts' --underlay to a separate VLAN or device with "+
			"rp_filter=1, or grant the LAN only to accounts that you trust")
	return cli.Either(len(all) == 0, nil, append(devices, isolation...))
}

// checkBGPSessions looks at the sessions of all hosts. A cloud without BGP has no such check.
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
				bad = append(bad, h.Name+": "+host.DescribeSession(s))
			}
		}
	}

	switch {
	case len(bad) == 0 && established == 0:
		return nil
	case len(bad) == 0 && len(silent) > 0:
		return []doctor.Check{warning("hosts' BGP",
			"other hosts use BGP, but these announce nothing: "+strings.Join(silent, ", "),
			"set bgp-peer and bgp-as on these hosts, or guests that move there lose their public addresses")}
	}
	return verdict("hosts' BGP", fmt.Sprintf("all sessions are established (%d)", established), bad,
		doctor.FixBGPSession)
}

// encryptionCheck reports nothing while the tunnels' encryption is off.
func encryptionCheck(e adminapi.Encryption) []doctor.Check {
	details := []string{e.State}
	for _, h := range e.Hosts {
		switch {
		case h.Problem != "":
			details = append(details, h.Name+": "+h.Problem)
		case h.Userspace:
			details = append(details,
				h.Name+": its kernel lacks WireGuard, and wireguard-go is slow and can end with the agent's service")
		}
	}
	if len(details) == 1 && e.State == adminapi.EncryptionOn {
		details = nil
	}
	checks := verdict("tunnel encryption", e.State, details, "see `mica encryption status`")
	return cli.Either(e.State == adminapi.EncryptionOff, nil, checks)
}
