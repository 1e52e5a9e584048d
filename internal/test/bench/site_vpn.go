package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"slices"
	"time"

	"golang.zx2c4.com/wireguard/wgctrl"
	"golang.zx2c4.com/wireguard/wgctrl/wgtypes"

	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/hostagent/network/sitevpn"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// vpnSite is one of the two sites of the benchmark. Its host is a network namespace.
type vpnSite struct {
	number int // 0 or 1
	host   string
	key    wgtypes.Key
	peer   *vpnSite
}

func (s *vpnSite) wanAddress() netip.Addr {
	return netip.AddrFrom4([4]byte{10, 99, 0, byte(1 + s.number)})
}
func (s *vpnSite) plainAddress() netip.Addr {
	return netip.AddrFrom4([4]byte{10, 98, 0, byte(1 + s.number)})
}
func (s *vpnSite) outside() netip.Addr { return netip.AddrFrom4([4]byte{198, 18, byte(s.number), 1}) }
func (s *vpnSite) guestAddress() netip.Addr {
	return netip.AddrFrom4([4]byte{10, byte(s.number), 1, 1})
}
func (s *vpnSite) block() netip.Prefix { return netip.PrefixFrom(s.guestAddress(), 16).Masked() }
func (s *vpnSite) pool() netip.Prefix  { return netip.PrefixFrom(s.outside(), 24).Masked() }

// teardown collects functions, and runs them in reverse order.
type teardown []func()

func (t *teardown) add(fn func()) { *t = append(*t, fn) }

func (t *teardown) run() {
	for _, fn := range slices.Backward(*t) {
		fn()
	}
}

// siteLinkRate compares TCP throughput, in GiB per second, between the guests of two sites that are linked by WireGuard
// with that between their hosts through plain WireGuard. Both use the kernel's WireGuard, or else wireguard-go.
// limit is the rate of the line between the sites, as tc writes it. Without one, the processors are the limit.
func siteLinkRate(limit string) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, quick bool) (float64, float64, error) {
		return measureSiteLink(ctx, quick, limit)
	}
}

func measureSiteLink(ctx context.Context, quick bool, limit string) (ours, baseline float64, err error) {
	var undo teardown
	defer undo.run()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	sites, err := connectSites(ctx, &undo)
	if err != nil {
		return 0, 0, err
	}
	if limit != "" {
		shape := fmt.Sprintf("tc -n %s qdisc add dev eth0 root tbf rate %s burst 128kb latency 20ms", sites[0].host, limit)
		if err := command(ctx, "sh", "-c", shape); err != nil {
			return 0, 0, err
		}
	}

	var guests [2]string
	for n, s := range sites {
		err := inNamespace(s.host, func() (err error) {
			guests[n], err = s.startMica(ctx, &undo)
			return errors.Join(err, s.startPlainWireGuard(ctx, &undo))
		})
		if err != nil {
			return 0, 0, err
		}
	}

	far := sites[1]
	sink := func(c net.Conn) { _, _ = io.Copy(io.Discard, c) }
	if err := errors.Join(listen(ctx, guests[1], sink), listen(ctx, far.host, sink)); err != nil {
		return 0, 0, err
	}

	span := pick(quick, 100*time.Millisecond, 3*time.Second)
	side := func(from string, to netip.Addr) func() (time.Duration, error) {
		return func() (time.Duration, error) { return perGiB(ctx, from, to.String()+":5432", span) }
	}
	o, b, err := turns(pick(quick, 1, 7), side(guests[0], far.guestAddress()), side(sites[0].host, far.plainAddress()))
	return 1 / o, 1 / b, err
}

// connectSites creates two hosts with a link between them, over which each reaches the other's public addresses.
func connectSites(ctx context.Context, undo *teardown) (sites [2]*vpnSite, err error) {
	for n := range sites {
		s := &vpnSite{number: n, host: fmt.Sprintf("%s-site%d", netPrefix, n)}
		if s.key, err = wgtypes.GeneratePrivateKey(); err != nil {
			return sites, err
		}

		remove := func() { _ = exec.Command("ip", "netns", "del", s.host).Run() }
		remove()
		undo.add(remove)
		if err := command(ctx, "ip", "netns", "add", s.host); err != nil {
			return sites, err
		}
		sites[n] = s
	}
	sites[0].peer, sites[1].peer = sites[1], sites[0]

	script := fmt.Sprintf("set -e\nip -n %s link add eth0 type veth peer name eth0 netns %s\n", sites[0].host, sites[1].host)
	for _, s := range sites {
		script += fmt.Sprintf("ip -n %s link set lo up\n", s.host)
		script += fmt.Sprintf("ip -n %s addr add %s/24 dev eth0\n", s.host, s.wanAddress())
		// A real line carries single packets. A veth would pass merged ones on, and so save the receiver's work.
		script += fmt.Sprintf("ip -n %s link set eth0 gso_max_segs 1 up\n", s.host)
		script += fmt.Sprintf("ip -n %s route add default via %s\n", s.host, s.peer.wanAddress())
	}
	return sites, command(ctx, "sh", "-c", script)
}

// input returns the network of a site's host: a VPC with one guest, and a virtual private gateway with one tunnel.
func (s *vpnSite) input() plan.Host {
	id := func(kind string, n int) string { return netID(kind, 16*(1+s.number)+n) }
	all := []plan.Rule{{ID: id("sgr", 1), Protocol: plan.ProtocolAll, CIDR: anywhere}}

	leg := plan.Leg{
		ID: id("eni", 2), VPC: id("vpc", 1), SubnetID: id("subnet", 2), MAC: hexMAC(2),
		PrivateIP: routerbox.HiddenBlock.Addr().Next().Next(), Table: "table",
	}
	tunnel := plan.VPNTunnel{
		ID: routerbox.TunnelID(id("vpn", 1), 0), Table: leg.Table, WireGuard: true, Outside: s.outside(), Peer: s.peer.outside(),
		Inside: netip.MustParsePrefix("169.254.10.0/30"), Sources: []netip.Prefix{s.peer.block()},
		CloudBlock: anywhere, SiteBlock: anywhere, Up: true,
	}
	routes := []plan.BoxRoute{{To: s.block(), Targets: []string{leg.ID}}, {To: s.peer.block(), Targets: []string{tunnel.ID}}}

	subnet := plan.Subnet{
		ID: id("subnet", 1), CIDR: netip.PrefixFrom(s.block().Addr(), 18), Routes: []plan.SubnetRoute{{To: s.peer.block(), Target: leg.ID}},
	}
	vpc := plan.VPC{
		ID: leg.VPC, CIDRs: []netip.Prefix{s.block()},
		Subnets: []plan.Subnet{subnet, {ID: leg.SubnetID, CIDR: routerbox.HiddenBlock, Gateway: true}},
		Groups:  []plan.Group{{ID: id("sg", 1), Ingress: all, Egress: all}},
		Interfaces: []plan.Interface{{
			ID: id("eni", 1), SubnetID: subnet.ID, MAC: hexMAC(1), PrivateIP: s.guestAddress(), Groups: []string{id("sg", 1)}, SourceDestCheck: true,
		}},
	}

	return plan.Host{
		Prefix: fmt.Sprint(netPrefix, s.number), PublicPool: s.pool(), PoolRouted: true, Uplinks: []string{"eth0"}, VPCs: []plan.VPC{vpc},
		RouterBoxes: []plan.RouterBox{{
			ID: id("vgw", 1), Legs: []plan.Leg{leg}, Tunnels: []plan.VPNTunnel{tunnel}, Tables: []plan.BoxTable{{ID: leg.Table, Routes: routes}},
		}},
	}
}

// startMica applies the site's network and starts its tunnel, as the agent does. It returns the namespace of the guest.
func (s *vpnSite) startMica(ctx context.Context, undo *teardown) (guest string, err error) {
	input, dir, log := s.input(), "/run/"+s.host, slog.New(slog.DiscardHandler)
	k, err := kernel.New(kernel.Config{Prefix: input.Prefix, StateDir: dir, Logger: log})
	if err != nil {
		return "", err
	}
	undo.add(func() {
		_ = sitevpn.Sweep(dir, func(string) bool { return false })
		_ = inNamespace(s.host, func() error { return k.Cleanup(context.WithoutCancel(ctx)) })
		_ = os.RemoveAll(dir)
	})

	host := &network{k, input}
	if err := host.apply(ctx); err != nil {
		return "", err
	}
	guest, remove, err := host.guest(ctx, input.VPCs[0].Interfaces[0])
	undo.add(remove)
	if err != nil {
		return "", err
	}

	peerKey := s.peer.key.PublicKey()
	engine := &agentpb.VPNTunnel_WireGuard{
		PrivateKey: s.key[:], PresharedKey: make([]byte, wgtypes.KeyLen), PeerKey: peerKey[:], PeerPort: plan.SiteWireGuardPort,
	}
	box := &agentpb.RouterBox{Id: input.RouterBoxes[0].ID, Tunnels: []*agentpb.VPNTunnel{{
		Id: input.RouterBoxes[0].Tunnels[0].ID, PeerAddress: s.peer.outside().String(), Engine: &agentpb.VPNTunnel_Wireguard{Wireguard: engine},
	}}}

	sitevpn.New(sitevpn.Config{
		ID: box.Id, RunDir: dir, Kernel: k, Log: log,
		Wanted:  func() *agentpb.RouterBox { return box },
		Reroute: func() {}, // the only tunnel is always the target
		Report: func(status *agentpb.NodeStatus) {
			if failure := status.Tunnels[0].Failure; failure != "" {
				err = errors.New(failure)
			}
		},
	}).Poll(ctx)
	return guest, err
}

// startPlainWireGuard gives the site's host a WireGuard device with wg-quick's defaults.
func (s *vpnSite) startPlainWireGuard(ctx context.Context, undo *teardown) error {
	const port = 51821
	device := fmt.Sprintf("%s-wg%d", netPrefix, s.number)

	if kernel.HasWireGuard() {
		if err := kernel.CreateWireGuardDevice(device); err != nil {
			return err
		}
	} else {
		engine := exec.Command("wireguard-go", "--foreground", device)
		if err := engine.Start(); err != nil {
			return err
		}
		undo.add(func() {
			_ = engine.Process.Signal(os.Interrupt)
			_ = engine.Wait()
		})
	}

	client, err := wgctrl.New()
	if err != nil {
		return err
	}
	defer client.Close()

	config := wgtypes.Config{PrivateKey: &s.key, ListenPort: new(port), Peers: []wgtypes.PeerConfig{{
		PublicKey:  s.peer.key.PublicKey(),
		Endpoint:   &net.UDPAddr{IP: s.peer.wanAddress().AsSlice(), Port: port},
		AllowedIPs: []net.IPNet{{IP: s.peer.plainAddress().AsSlice(), Mask: net.CIDRMask(32, 32)}},
	}}}

	// wireguard-go needs a moment until it listens.
	for try := 0; ; try++ {
		if err = client.ConfigureDevice(device, config); err == nil {
			break
		}
		if try == 500 {
			return fmt.Errorf("configure %s: %w", device, err)
		}
		backoff.Sleep(ctx, 20*time.Millisecond)
	}
	return command(ctx, "sh", "-c", fmt.Sprintf("ip addr add %s/24 dev %s && ip link set %[2]s mtu 1420 up", s.plainAddress(), device))
}
