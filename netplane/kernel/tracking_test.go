package kernel_test

import (
	"errors"
	"net"
	"net/netip"
	"regexp"
	"strconv"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/kernel/conntrack"
	"github.com/micacloud/mica/netplane/plan"
)

// entries returns the tracked connections of a VPC.
func (w *world) entries(vpc string) (list []conntrack.Entry) {
	require.NoError(w.t, w.k.InNamespace(vpc, func() (err error) {
		list, err = conntrack.List()
		return err
	}))
	return list
}

// A router can create a conntrack entry with any addresses. That entry must not bypass their owners' security groups.
func TestRouterCannotForgeAConnection(t *testing.T) {
	w := newWorld(t)
	v := w.open()
	v.Groups = append(v.Groups, plan.Group{ID: sgID(2), Ingress: []plan.Rule{udpFrom(9, everywhere)}})
	v.Interfaces[0].SourceDestCheck = false
	v.Interfaces[1].Groups = []string{sgID(2)}
	w.boot()
	router, victim, _, other := w.abcd()
	wire, witness := victim.listenRaw(), other.listenRaw()

	send := func(to *guest, from netip.Addr, sourcePort, port uint16, mark string) {
		router.send(frame(to.iface.MAC, router.iface.MAC, 0x800, ipv4(17, from, to.iface.PrivateIP, 0, udp(sourcePort, port, mark))))
	}
	send(other, victim.iface.PrivateIP, 4000, 53, "request")
	witness.await("request")
	send(victim, other.iface.PrivateIP, 53, 4000, "forged reply")
	send(victim, other.iface.PrivateIP, 53, 9, "fence")
	wire.await("fence")

	if wire.with("forged reply") > 0 {
		t.Error("a reply to a request that the guest never sent has passed its groups")
	}
}

// Once the host has forgotten that it ended the connection, the server's egress rules allow its next segment. That must not
// reopen the connection for the client.
func TestServerCannotReviveARevokedConnection(t *testing.T) {
	w := newWorld(t)
	w.endRevoked()
	v := w.open()
	v.Groups = append(v.Groups, plan.Group{ID: sgID(2), Ingress: []plan.Rule{tcp(22, everywhere)}, Egress: []plan.Rule{allowAll()}})
	v.Interfaces[1].Groups = []string{sgID(2)}
	w.boot()
	client, server, _, _ := w.abcd()

	var listener net.Listener
	server.in(func() {
		var err error
		listener, err = net.Listen("tcp4", ":22")
		require.NoError(t, err)
	})
	defer listener.Close()

	near, err := client.dial("10.7.0.11:22")
	require.NoError(t, err)
	defer near.Close()
	far, err := listener.Accept()
	require.NoError(t, err)
	defer far.Close()

	v.Groups[1].Ingress = []plan.Rule{udpFrom(9, everywhere)}
	w.update()
	w.sh(vpcID(1), "ipset", "flush", plan.EndedSet(plan.IPv4))
	atClient, atServer := client.listenRaw(), server.listenRaw()

	_, err = far.Write([]byte("from the server"))
	require.NoError(t, err)
	atClient.await("from the server")

	_, err = near.Write([]byte("from the client"))
	require.NoError(t, err)
	client.send(frame(server.iface.MAC, client.iface.MAC, 0x800, ipv4(17, client.iface.PrivateIP, server.iface.PrivateIP, 0, udp(9, 9, "fence"))))
	atServer.await("fence")

	if atServer.with("from the client") > 0 {
		t.Error("the client's segment has passed without a rule")
	}
}

// firewalled is a client whose traffic to a server crosses a router in both directions. Only port 22 is open, so replies
// depend on connection tracking everywhere.
func (w *world) firewalled() (v *plan.VPC, connection net.Conn) {
	v = w.open()
	ssh := []plan.Rule{tcp(22, prefix("10.7.0.0/16"))}
	v.Groups = []plan.Group{{ID: sgID(1), Ingress: ssh, Egress: ssh}, {ID: sgID(2), Ingress: ssh, Egress: ssh}}
	v.Subnets = append(v.Subnets, plan.Subnet{ID: subnetID(3), CIDR: prefix("10.7.3.0/24")})

	router := &v.Interfaces[3]
	router.SubnetID, router.PrivateIP, router.SourceDestCheck, router.Groups = subnetID(3), addr("10.7.3.13"), false, []string{sgID(2)}
	v.Subnets[0].Routes = []plan.SubnetRoute{to("10.7.2.0/24", router.ID)}
	v.Subnets[1].Routes = []plan.SubnetRoute{to("10.7.0.0/24", router.ID)}
	w.boot()

	client, _, server, firewall := w.abcd()
	firewall.forward("172.20.0.5")
	server.listen(22)
	return v, client.connected("10.7.2.12:22")
}

// Conntrack deletes the entry when the reset enters the router, before the reset has reached the client.
func TestRefusalPassesARouter(t *testing.T) {
	w := newWorld(t)
	w.firewalled()
	client, _, server, _ := w.abcd()
	server.refuseAll()

	testkit.Wait(t, 10*time.Second, "the connection to be refused", func() bool {
		_, err := client.dial("10.7.2.12:22")
		return errors.Is(err, syscall.ECONNREFUSED)
	})
}

// refuseAll makes a guest answer every TCP segment with a reset.
func (g *guest) refuseAll() {
	g.in(func() {
		require.NoError(g.w.t, run("iptables", "-A", "INPUT", "-p", "tcp", "-j", "REJECT", "--reject-with", "tcp-reset"))
	})
}

func TestRoutersGroupsDecideOnOpenConnections(t *testing.T) {
	w := newWorld(t)
	w.endRevoked()
	v, connection := w.firewalled()

	rules := v.Groups[1].Ingress
	v.Groups[1].Ingress = nil
	w.update()
	if talks(connection) {
		t.Error("the connection passes a router whose rule is gone")
	}

	v.Groups[1].Ingress = rules
	w.update()
	testkit.Wait(t, lostAfter, "the connection to resume", func() bool { return talks(connection) })
}

func TestTrackedConnectionOutlivesARoutersRule(t *testing.T) {
	w := newWorld(t)
	v, connection := w.firewalled()

	v.Groups[1].Ingress = nil
	w.update()
	testkit.Wait(t, lostAfter, "the connection to go on", func() bool { return talks(connection) })

	if w.guests[eniID(0xa)].reaches("10.7.2.12:22") {
		t.Error("a new connection passes a router whose rule is gone")
	}
}

// Earlier releases set no labels. Their connections must survive the upgrade, and the review that follows it.
func TestUnlabelledConnectionsGoOn(t *testing.T) {
	w := newWorld(t)
	_, connection := w.firewalled()

	require.NoError(t, w.k.InNamespace(vpcID(1), func() error {
		list, err := conntrack.List()
		for _, e := range list {
			err = errors.Join(err, e.SetState(plan.State{}))
		}
		return err
	}))
	w.again()
	w.apply()

	testkit.Wait(t, lostAfter, "the connection to go on", func() bool { return talks(connection) })
	for _, e := range w.entries(vpcID(1)) {
		if e.State != (plan.State{}) {
			t.Errorf("the connection got the labels %x, which say less than none", e.State)
		}
	}
}

// The kernel counts an entry's time down, so the test reads what is left instead of waiting for it.
func TestIdleTimeouts(t *testing.T) {
	w := newWorld(t)
	w.open()
	w.boot()
	client, server, _, _ := w.abcd()
	server.listen(22)
	client.connected("10.7.0.11:22")

	datagram := func(from, to *guest, sourcePort, port uint16) {
		from.send(frame(to.iface.MAC, from.iface.MAC, 0x800, ipv4(17, from.iface.PrivateIP, to.iface.PrivateIP, 0, udp(sourcePort, port, "x"))))
	}
	left := func(protocol, port string) int {
		line := w.sh(vpcID(1), "conntrack", "-L", "-p", protocol, "--dport", port)
		match := regexp.MustCompile(`(?m)^` + protocol + ` +\d+ (\d+) `).FindStringSubmatch(line)
		if match == nil {
			return 0
		}
		seconds, _ := strconv.Atoi(match[1]) // the pattern has matched digits
		return seconds
	}

	if seconds := left("tcp", "22"); seconds > 432000 || seconds < 431000 {
		t.Errorf("an idle TCP connection is tracked for %d more seconds, want five days", seconds)
	}

	datagram(client, server, 4000, 53)
	if seconds := left("udp", "53"); seconds > 30 {
		t.Errorf("a single datagram is tracked for %d more seconds, want at most 30", seconds)
	}

	// The kernel takes UDP for a stream if both sides still send after two seconds. Its own default is 120 seconds.
	testkit.Wait(t, lostAfter, "a UDP stream to be tracked for 180 seconds", func() bool {
		datagram(client, server, 4000, 54)
		datagram(server, client, 54, 4000)
		seconds := left("udp", "54")
		return seconds > 120 && seconds <= 180
	})
}

// A server that has forgotten the connection as well must be able to say so.
func TestExpiredConnectionGetsItsReset(t *testing.T) {
	w := newWorld(t)
	v := w.open()
	v.Groups[0].Ingress, v.Groups[0].Egress = []plan.Rule{tcp(22, everywhere)}, []plan.Rule{tcp(22, everywhere)}
	w.boot()
	client, server, _, _ := w.abcd()
	server.listen(22)
	connection := client.connected("10.7.0.11:22")

	server.refuseAll()
	w.sh(vpcID(1), "conntrack", "-F")

	require.NoError(t, connection.SetDeadline(time.Now().Add(lostAfter)))
	_, err := connection.Write([]byte("hello"))
	require.NoError(t, err)
	if _, err := connection.Read(make([]byte, 8)); !errors.Is(err, syscall.ECONNRESET) {
		t.Errorf("the client got %v, want a reset", err)
	}
}
