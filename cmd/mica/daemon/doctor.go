package daemon

import (
	"cmp"
	"context"
	"net"
	"net/netip"
	"path/filepath"
	"strconv"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/hostagent/storage/cephnode"
	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/netplane/plan"
)

// serverAlone reports whether this machine's data folder is that of `mica server`.
func serverAlone(c *settings.Config) bool {
	return exists(filepath.Join(c.DataDir, "server-id")) && !exists(filepath.Join(c.AgentDir(), hostIDFile))
}

func doctorConfig(cfg *settings.Config) doctor.Config {
	return doctor.Config{
		DataDir: cfg.DataDir, RunDir: cfg.RunDir, Prefix: cfg.NamePrefix, QEMU: cfg.Emulator, Accel: cfg.AccelMode(),
		Arch: cfg.Arch(), Cores: cfg.GuestCores,
		AccelCache: filepath.Join(cfg.DataDir, "agent", "accel"), Listen: []string{cfg.Listen, cfg.ListenHTTP}, PublicPool: cfg.Pool, PoolOnLAN: cfg.PoolOnLAN,
		StorageDir: cfg.StorageDir, TunnelPort: cfg.TunnelPort, Server: serverAlone(cfg), DedicatedCPUs: cfg.DedicatedCPUs,
		BGP: len(cfg.BGP.Peers) > 0, Outside6: cfg.Outside6().Resolve, Incoming: incomingPorts(cfg),
		OtherCloud: func(ctx context.Context) error { return refuseOtherCloud(ctx, cfg) },
		VPCs:       []netip.Prefix{netip.MustParsePrefix("172.31.0.0/16")},
	}
}

// HostChecks returns doctor's findings about this machine. The settings must have passed Check. onCheck is doctor.Config's.
func HostChecks(ctx context.Context, cfg *settings.Config, onCheck func(number, total int)) []doctor.Check {
	c := doctorConfig(cfg)
	c.OnCheck = onCheck
	return doctor.Run(ctx, c)
}

// incomingPorts lists the ports that other machines must reach with these settings.
func incomingPorts(c *settings.Config) []doctor.Port {
	clusterListen := c.ClusterListen
	if serverAlone(c) { // doctor has the flags of `mica up`, whose default is no port
		clusterListen = cmp.Or(clusterListen, ":"+join.DefaultPort)
	}
	ports := []doctor.Port{
		{Protocol: "tcp", Address: c.Listen, Purpose: "the API"},
		{Protocol: "tcp", Address: c.ListenHTTP, Purpose: "the API over HTTP"},
		{Protocol: "tcp", Address: c.ListenDNS, Purpose: "DNS"},
		{Protocol: "udp", Address: c.ListenDNS, Purpose: "DNS"},
		{Protocol: "tcp", Address: c.SerialListen, Purpose: "serial consoles"},
		{Protocol: "tcp", Address: c.ListenMetrics, Purpose: "metrics"},
		{Protocol: "tcp", Address: clusterListen, Purpose: "the cluster port"},
	}

	agentAlone := exists(filepath.Join(c.AgentDir(), hostIDFile)) && !exists(filepath.Join(c.DataDir, "server-id"))
	inCluster := clusterListen != "" || c.Underlay != "" || len(c.Join) > 0 || agentAlone
	if !inCluster || serverAlone(c) || c.Hypervisor == "sim" {
		return ports
	}

	// Without an address, doctor tests the interface of the default route.
	clusterHost, _, _ := net.SplitHostPort(clusterListen)
	if a, _ := netip.ParseAddr(clusterHost); c.Underlay == "" && a.Is6() && !a.IsUnspecified() {
		return ports // the underlay must be IPv4, so this host has none
	}
	underlay := func(port int) string { return net.JoinHostPort(cmp.Or(c.Underlay, clusterHost), strconv.Itoa(port)) }
	if node, err := cephnode.Open(c.NamePrefix, c.RunDir, nil); err == nil { // the agent reports a damaged file
		for _, port := range node.Ports() {
			ports = append(ports, doctor.Port{Protocol: "tcp", Address: underlay(port), Purpose: "Ceph"})
		}
	}
	encryption := plan.Encryption{Port: c.WGPort}
	return append(ports,
		doctor.Port{Protocol: "tcp", Address: underlay(c.MovePort), Purpose: "live migration"},
		doctor.Port{Protocol: "udp", Address: underlay(cmp.Or(c.TunnelPort, plan.TunnelPort)), Purpose: "tunnels between hosts"},
		doctor.Port{Protocol: "udp", Address: underlay(encryption.PortOf(0)), Purpose: "encrypted tunnels", WireGuard: true},
		doctor.Port{Protocol: "udp", Address: underlay(encryption.PortOf(1)), Purpose: "encrypted tunnels", WireGuard: true})
}
