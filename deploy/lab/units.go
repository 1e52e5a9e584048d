package lab

import (
	"net/netip"
	"path/filepath"
	"strconv"
)

// Ports of servers, Mica's defaults.
const (
	portHTTPS   = 8443
	portHTTP    = 8080
	portCluster = 7443
)

func at(a netip.Addr, port uint16) string { return netip.AddrPortFrom(a, port).String() }

// Endpoint is the URL of a server's API.
func (s Spec) Endpoint(n Node) string { return "http://" + at(n.Address, portHTTP) }

// tokenFile returns the path of a node's join token. The first server creates the cluster and needs no token.
func tokenFile(lab string, n Node) string {
	return filepath.Join(lab, "tokens", n.Name)
}

// Units returns the units of a node of the lab in dir.
func (s Spec) Units(n Node, dir string) []Unit {
	switch {
	case n.Server && n.Host:
		return s.host(n, s.server(n, dir), dir)
	case n.Server:
		u := s.server(n, dir)
		u.Argv = append(u.Argv, s.NodeFlags[n.Name]...)
		return []Unit{u}
	case n.Host:
		return s.host(n, s.agent(n, dir), dir)
	}
	return nil
}

func (s Spec) server(n Node, dir string) Unit {
	command := "server"
	if n.Host {
		command = "up"
	}

	u := Unit{Name: "server", Argv: append([]string{
		s.Binary, command, "--data-dir", filepath.Join(dir, n.Name, "data"), "--region", s.Region, "--zones", "a",
		"--public-pool", s.Pool().String(), "--throttle=false",
		"--listen", at(n.Address, portHTTPS), "--listen-http", at(n.Address, portHTTP), "--cluster-listen", at(n.Address, portCluster),
	}, s.Flags...)}
	if s.Lease > 0 {
		u.Argv = append(u.Argv, "--host-lease", s.Lease.String())
	}
	if s.Witness && !n.Host {
		u.Argv = append(u.Argv, "--witness")
	}

	if first := s.Nodes()[0]; n.Name != first.Name {
		u.Wait = tokenFile(dir, n)
		u.Argv = append(u.Argv, "--join", "https://"+at(first.Address, portCluster), "--token", "@"+u.Wait)
	} else if !n.Host {
		u.Argv = append(u.Argv, "--bootstrap")
	}
	return u
}

func (s Spec) agent(n Node, dir string) Unit {
	u := Unit{Name: "agent", Wait: tokenFile(dir, n), Argv: []string{s.Binary, "agent", "--data-dir", filepath.Join(dir, n.Name, "data")}}
	for _, server := range s.Nodes()[:s.Servers] { // any of them: the first may be down
		u.Argv = append(u.Argv, "--join", "https://"+at(server.Address, portCluster))
	}
	u.Argv = append(u.Argv, "--token", "@"+u.Wait)
	return u
}

// host returns libvirt, the unit u that runs the host's agent, and a guardian if guests can be started elsewhere.
func (s Spec) host(n Node, u Unit, dir string) []Unit {
	libvirt := []Unit{
		{Name: "virtlogd", Argv: []string{"virtlogd"}},
		{Name: "libvirtd", Argv: []string{"libvirtd"}, Wait: "/run/libvirt/virtlogd-sock"},
	}
	if s.Accel != "" {
		u.Argv = append(u.Argv, "--accel", s.Accel)
	}
	u.Argv = append(u.Argv, s.NodeFlags[n.Name]...)
	if s.Shared {
		u.Argv = append(u.Argv, "--storage-dir", filepath.Join(dir, "shared"), "--storage-name", "lab"+strconv.Itoa(int(s.Range.Addr().As4()[2])))
	}
	return append(libvirt, Unit{Name: "guardian", Argv: []string{s.Binary, "guardian"}}, u)
}
