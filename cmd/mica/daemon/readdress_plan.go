package daemon

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/compute/cephcluster"
	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/join"
)

// parseMove checks what can be checked without the state. The port defaults to that of from.
func parseMove(c *settings.Config, from string, in adminapi.Readdress) (m settings.AddressMove, err error) {
	m = settings.AddressMove{From: from, Force: in.Force}
	if m.To, err = parseNewAddress(in.Address, from); err != nil {
		return m, err
	}

	switch ip := m.To.Addr(); {
	case ip.IsLoopback() && !settings.IsLoopback(from):
		return m, fmt.Errorf("other machines cannot reach the loopback address %s", ip)
	case !hasIP(ip) && !in.Later:
		var own []string
		for _, a := range LocalAddresses(c) {
			own = append(own, a.Address.String())
		}
		return m, fmt.Errorf("this machine does not have the address %s; it has %s. Add the address first, or use --later to announce "+
			"it before you renumber the machine", ip, strings.Join(own, ", "))
	}
	return m, nil
}

// parseNewAddress also accepts the URL that --join takes.
func parseNewAddress(text, old string) (netip.AddrPort, error) {
	full := strings.TrimSuffix(strings.TrimPrefix(strings.TrimSpace(text), "https://"), "/")
	_, port, _ := net.SplitHostPort(old)
	if !strings.Contains(full, ":") {
		full += ":" + cmp.Or(port, join.DefaultPort)
	}
	to, err := parseClusterAddress(full)
	if err != nil || (!to.Addr().IsGlobalUnicast() && !to.Addr().IsLoopback()) {
		return to, fmt.Errorf("%q must be one IPv4 address with an optional port, such as 192.168.1.10 or 192.168.1.10:7443", text)
	}
	return to, nil
}

// planMove checks a move, and changes nothing.
func (s *serverProcess) planMove(ctx context.Context, m settings.AddressMove) (p adminapi.ReaddressPlan, err error) {
	p = adminapi.ReaddressPlan{From: m.From, To: m.To.String(), Waits: !hasIP(m.To.Addr()), Renumbered: renumbered(&s.cfg.Server, m)}
	if p.From == p.To {
		return p, nil
	}
	v := s.node.Stale()
	if err := checkAddressUnused(v, s.id, s.cfg.Pool, m.To); err != nil {
		return p, err
	}
	next, changes, err := afterMove(s.cfg, m)
	if err != nil {
		return p, err
	}
	for _, change := range changes {
		p.Settings = append(p.Settings, adminapi.ChangedSetting(change))
	}
	p.Notes = s.moveNotes(m, next)

	closePorts := func() {}
	if !p.Waits {
		if closePorts, err = openNewPorts(s.cfg, next, changes); err != nil {
			return p, err
		}
	}
	defer closePorts()

	ceph := checkCephAllowsMove(v, s.cfg.OldIP(m), m.To.Addr())
	switch {
	case p.Renumbered && ceph != nil:
		p.Notes = append(p.Notes, "Warning: "+ceph.Error()+".")
		fallthrough
	case p.Renumbered: // a refusal would only prolong the outage
		return p, nil
	case ceph != nil:
		return p, ceph
	case !v.Knows(schema.NextAddresses):
		return p, errors.New("the cluster's upgrade is not finished; see `mica cluster upgrade`")
	}
	p.Excused, err = s.checkHostsFollow(ctx, m)
	return p, err
}

func checkAddressUnused(v store.Reader, self string, pool netip.Prefix, to netip.AddrPort) error {
	ip := to.Addr()
	if pool.Contains(ip) {
		return fmt.Errorf("%s is in the public pool %s, which is for instances", ip, pool)
	}
	if cluster.APIAddress(v).Addr() == ip {
		return fmt.Errorf("%s is the API address, which moves between the servers", ip)
	}
	for s := range store.Servers.List(v) {
		if s.ID != self && (s.Address == to.String() || s.NextAddress == to.String()) {
			return fmt.Errorf("%s is an address of the server %s (%s)", to, s.Name, s.ID)
		}
	}
	for h := range store.Hosts.List(v) {
		if h.Underlay == ip && !hasIP(ip) {
			return fmt.Errorf("%s is the address of the host %s", ip, h.Name)
		}
	}
	return nil
}

// checkCephAllowsMove refuses to leave an address that is in Ceph's maps.
func checkCephAllowsMove(v store.Reader, from, to netip.Addr) error {
	layout, err := cephcluster.Layout(v)
	for _, m := range layout.Members {
		if from != to && m.Address == from && (m.Monitor || len(m.Disks) > 0) {
			return fmt.Errorf("the Ceph daemons of %s work only at %s. Run `mica storage ceph remove %[1]s` while the machine has that "+
				"address, and add its disks again after the change", m.Name, from)
		}
	}
	return err
}

// afterMove returns the settings that the next process would have, and how they differ.
func afterMove(c *settings.Config, m settings.AddressMove) (next *settings.Config, changes []settings.Replacement, err error) {
	if next, err = settings.Load(c.Flags); err == nil {
		changes, next.ServerOnly = next.Replace(next.ReplacementsFor(m)), c.ServerOnly
		err = Validate(next)
	}
	if err == nil && !c.ServerOnly {
		err = defaultUnderlay(next)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("the server would not restart with its current settings: %w", err)
	}
	if next.DataDir != c.DataDir || next.RunDir != c.RunDir {
		return nil, nil, errors.New("data-dir or run-dir has changed since the server started; restart the server first")
	}
	return next, changes, nil
}

// openNewPorts listens where only the next process will, to show that it can, and so that hosts can test their connections.
func openNewPorts(c *settings.Config, next *settings.Config, changes []settings.Replacement) (closeAll func(), err error) {
	var addresses []string
	for _, r := range changes {
		if strings.Contains(r.Setting, "listen") {
			addresses = append(addresses, r.New)
		}
	}
	if !c.ServerOnly && next.Underlay != c.Underlay {
		ip, _, err := findUnderlay(&next.Agent)
		if err != nil {
			return nil, err
		}
		if ip.IsValid() && next.MovePort != 0 && next.Hypervisor != "sim" {
			addresses = append(addresses, netip.AddrPortFrom(ip, uint16(next.MovePort)).String())
		}
	}

	var open []net.Listener
	closeAll = func() {
		for _, l := range open {
			_ = l.Close()
		}
	}
	for _, address := range addresses {
		l, err := net.Listen("tcp", address)
		if err != nil {
			closeAll()
			return nil, fmt.Errorf("the server could not start at the new address: %w", err)
		}
		open = append(open, l)
	}
	return closeAll, nil
}

// checkHostsFollow fails if a move would leave hosts behind. It returns the hosts that are down, if other servers exist.
func (s *serverProcess) checkHostsFollow(ctx context.Context, m settings.AddressMove) (excused []string, err error) {
	try := ""
	if hasIP(m.To.Addr()) {
		try = m.To.String()
	}
	hosts, err := s.contactHosts(ctx, try)
	if err != nil {
		return nil, fmt.Errorf("cannot tell the hosts: %w", err)
	}
	if n := slices.IndexFunc(hosts, func(h dispatch.HostContact) bool { return h.Problem != "" }); n >= 0 && !m.Force {
		return nil, fmt.Errorf("the host %s cannot connect to %s (%s). Check the address, the routes and the firewall, or add --force",
			hosts[n].Name, m.To, hosts[n].Problem)
	}

	down := silentHosts(hosts)
	if store.Servers.Len(s.node.Stale()) > 1 {
		return down, nil
	}
	if len(down) > 0 && !m.Force {
		return nil, fmt.Errorf("these hosts are not connected, and no other server could tell them the new address: %s. Start them, "+
			"or add --force and later run `mica cluster readdress %s` on each of them", strings.Join(down, ", "), m.To)
	}
	return nil, nil
}

func silentHosts(all []dispatch.HostContact) (names []string) {
	for _, h := range all {
		if !h.Answered {
			names = append(names, h.Name)
		}
	}
	slices.Sort(names)
	return names
}

// moveNotes lists the effects of a move, and what remains for the operator to do.
func (s *serverProcess) moveNotes(m settings.AddressMove, next *settings.Config) (notes []string) {
	old, ip := s.cfg.OldIP(m).String(), m.To.Addr().String()
	if old == ip {
		return nil
	}
	note := func(applies bool, format string, args ...any) {
		if applies {
			notes = append(notes, fmt.Sprintf(format, args...))
		}
	}

	apiHost, _ := next.ListenAddress()
	api := cluster.APIAddress(s.node.Stale())
	note(!next.ServerOnly && next.Underlay != s.cfg.Underlay, "This host's tunnels and migrations move to %s.", next.Underlay)
	note(settings.IsWildcard(apiHost) || apiHost == ip, "Update the clients and DNS records that name %s. `mica aws-config` updates your AWS profile.", old)
	note(s.certs.forName(old) != nil && s.certs.forName(ip) == nil, "The certificate in tls-cert does not list %s; replace it.", ip)
	note(api.IsValid(), "The API address stays %s. If the network changes, run `mica cluster address set`.", api)
	note(next.PoolOnLAN, "The public pool stays %s, and works only in its own network.", next.PublicPool)
	note(len(next.BGP.Peers) > 0 || next.PoolRouted, "Update the BGP neighbors and routes that name %s on your routers.", old)
	return notes
}
