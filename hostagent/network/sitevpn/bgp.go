package sitevpn

import (
	"cmp"
	"context"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/hostagent/network/bgp"
	"github.com/micacloud/mica/internal/aws/vpnconfig"
	"github.com/micacloud/mica/internal/child"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// BIRD's files.
const (
	speakerDir = "bgp"
	birdConfig = "bird.conf"
	birdSocket = "control/bird.ctl" // in the only directory that BIRD can write to
)

// speaker runs one BIRD for all BGP sessions of a router box. BIRD writes no routes. The agent reports what BIRD has
// learned, and the servers send those routes back with the static ones.
type speaker struct{ process }

func newSpeaker(cfg Config) *speaker {
	daemon := child.Daemon{Description: "BGP speaker of a VPN", Dir: filepath.Join(Dir(cfg.RunDir, cfg.ID), speakerDir), Log: child.LogFile}
	return &speaker{process{Daemon: daemon, kernel: cfg.Kernel, namespace: cfg.ID}}
}

// apply makes BIRD run with a session for each tunnel that needs one. A new configuration does not interrupt the
// sessions that it leaves unchanged.
func (s *speaker) apply(ctx context.Context, tunnels []*agentpb.VPNTunnel) error {
	config := speakerConfig(tunnels)
	if config == "" {
		return s.Stop(stopGrace)
	}

	version, err := s.version("")
	if err != nil {
		return err
	}
	if s.PID() == 0 || s.Read(versionFile) != version {
		return s.restart(version, func() error { return s.start(ctx, config) })
	}

	s.trimLog()
	if s.Read(birdConfig) == config {
		return nil
	}

	// Without its version, BIRD is restarted. That happens if it refuses the file, or if the agent is killed here.
	if err := os.Remove(s.Path(versionFile)); err != nil {
		return err
	}
	if err := s.writeConfig(config); err != nil {
		return err
	}
	if _, err := s.query("configure"); err != nil {
		return err
	}
	return os.WriteFile(s.Path(versionFile), []byte(version), 0o600)
}

// start starts BIRD as the user nobody. Its only privilege is to listen on BGP's port.
func (s *speaker) start(ctx context.Context, config string) error {
	if !bgp.Installed() {
		return bgp.ErrNotInstalled
	}

	u, _, err := nobody()
	if err != nil {
		return err
	}
	uid, err := strconv.Atoi(u.Uid)
	if err != nil {
		return err
	}

	socketDir := filepath.Dir(s.Path(birdSocket))
	if err := os.Mkdir(socketDir, 0o700); err != nil {
		return err
	}
	if err := os.Chown(socketDir, uid, -1); err != nil {
		return err
	}
	if err := s.writeConfig(config); err != nil {
		return err
	}

	answers := func() bool {
		_, err := s.query("show status")
		return err == nil
	}
	return s.launch(ctx, answers,
		"setpriv", "--no-new-privs", "--reuid", u.Uid, "--regid", u.Gid, "--clear-groups",
		"--bounding-set=-all,+net_bind_service", "--inh-caps=-all,+net_bind_service", "--ambient-caps=+net_bind_service",
		"bird", "-f", "-c", birdConfig, "-s", birdSocket)
}

func (s *speaker) writeConfig(config string) error {
	if err := os.WriteFile(s.Path(birdConfig), []byte(config), 0o644); err != nil {
		return err
	}
	return os.Chmod(s.Path(birdConfig), 0o644) // the umask may have removed bits
}

func (s *speaker) query(command string) ([]string, error) {
	return bgp.Query(s.Daemon, birdSocket, command)
}

// sessionName returns the name of a tunnel's protocol in BIRD. Its table and its announcements have that name with a
// suffix.
func sessionName(tunnelID string) string {
	return strings.ReplaceAll(plan.TunnelDeviceName(tunnelID), "-", "_")
}

// speakerConfig returns BIRD's configuration, or "" if no tunnel uses BGP. All addresses in it were parsed.
func speakerConfig(tunnels []*agentpb.VPNTunnel) string {
	var b strings.Builder
	for _, t := range tunnels {
		if inside, err := netip.ParsePrefix(t.InsideBlock); err == nil && t.Bgp != nil {
			writeSession(&b, t, inside)
		}
	}
	if b.Len() == 0 {
		return ""
	}

	// Each session has its own router ID, but BIRD requires a global one too.
	const header = "log stderr { remote, warning, error, fatal };\nrouter id 169.254.0.4;\nprotocol device {}\n"
	return strings.TrimSpace(header + b.String())
}

// writeSession configures a tunnel's session. It has its own table, so no route passes from one peer to another.
func writeSession(b *strings.Builder, t *agentpb.VPNTunnel, inside netip.Prefix) {
	name := sessionName(t.Id)
	own, peer := plan.InsideAddresses(inside)

	fmt.Fprintf(b, "\nipv4 table %s_table;\nprotocol static %[1]s_announced {\n\tipv4 { table %[1]s_table; };\n", name)
	for _, text := range t.CloudNetworks {
		if block, err := netip.ParsePrefix(text); err == nil && block.Addr().Is4() {
			fmt.Fprintf(b, "\troute %s blackhole;\n", block.Masked())
		}
	}

	fmt.Fprintf(b, `}
protocol bgp %[1]s {
	router id %[2]s;
	local %[2]s as %[3]d;
	neighbor %[4]s as %[5]d;
	hold time %[6]d;
	connect delay time 1;
	connect retry time 5;
	error wait time 5, 30;
	ipv4 {
		table %[1]s_table;
		import all;
		import limit %[7]d action restart;
		export where source = RTS_STATIC;
	};
}
`, name, own, t.Bgp.LocalAs, peer, t.Bgp.PeerAs, vpnconfig.BGPHoldSeconds, vpnconfig.MaxRoutes)
}

// readSession adds the state of a tunnel's BGP session, and the routes that the peer announces, to its status.
func (s *speaker) readSession(status *agentpb.VPNTunnelStatus) error {
	name := sessionName(status.Id)
	lines, err := s.query("show protocols all " + name)
	if err != nil {
		return err
	}

	if status.Up = attribute(lines, "BGP state") == bgp.Established; !status.Up {
		status.Detail = "The BGP session is not established."
		if reason := attribute(lines, "Last error"); reason != "" {
			status.Detail = clip("The BGP session is not established: " + reason + ".")
		}
		return nil
	}

	if lines, err = s.query(fmt.Sprintf("show route all table %s_table protocol %[1]s", name)); err != nil {
		return err
	}
	status.Routes = parseRoutes(lines)
	return nil
}

// attribute returns the value of the first line of BIRD's reply that has the form "name: value".
func attribute(lines []string, name string) string {
	for _, line := range lines {
		if value, found := strings.CutPrefix(strings.TrimSpace(line), name+":"); found {
			return strings.TrimSpace(value)
		}
	}
	return ""
}

// parseRoutes reads the reply to "show route all". A route begins with its prefix, and its attributes follow.
func parseRoutes(lines []string) (routes []*agentpb.VPNTunnelStatus_LearnedRoute) {
	for _, line := range lines {
		words := strings.Fields(line)
		if len(words) == 0 {
			continue
		}

		if block, err := netip.ParsePrefix(words[0]); err == nil {
			routes = append(routes, &agentpb.VPNTunnelStatus_LearnedRoute{Destination: block.String()})
		}
		if isPath := words[0] == "BGP.as_path:" || words[0] == "bgp_path:"; isPath && len(routes) > 0 { // BIRD 2 and 3
			routes[len(routes)-1].PathLength = int32(len(words) - 1)
		}
	}

	slices.SortFunc(routes, func(a, b *agentpb.VPNTunnelStatus_LearnedRoute) int { return cmp.Compare(a.Destination, b.Destination) })
	return routes
}
