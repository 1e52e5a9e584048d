package vpctest

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/testkit"
)

// Packets between namespaces take microseconds, so silence is believed after a glance. An answer that must come gets
// more time, because the machine may be busy.
const (
	glance   = 200 * time.Millisecond
	patience = 8 * time.Second
)

// TestSeeds runs a few seeds that follow from the commit.
func TestSeeds(t *testing.T) {
	first, count := testkit.Seed(t), 3
	if n, err := strconv.ParseUint(os.Getenv("MICA_FIRST_SEED"), 10, 64); err == nil {
		first = n
	}
	if n, err := strconv.Atoi(os.Getenv("MICA_SEEDS")); err == nil {
		count = n
	}

	runSeeds(t, first, count)
}

// TestSeedsWithRouters runs fixed seeds that have routers on several hosts. They find the mutants of routing.
func TestSeedsWithRouters(t *testing.T) { runSeeds(t, 1, 6) }

// TestACLInFrontOfANATGateway runs a seed whose NAT gateway leads to its own subnet, on another host than the destination.
func TestACLInFrontOfANATGateway(t *testing.T) { runSeeds(t, 150, 1) }

// TestFirstSeeds runs fixed seeds, so it can require that every kind of path was tried.
//
//testrun:covers controlplane/compute/reach internal/test/vpctest
func TestFirstSeeds(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)

	tried := runSeeds(t, 1, 40)
	for _, kind := range allKinds {
		if tried.counts[kind] == 0 {
			t.Errorf("no seed has tried %s", kind)
		}
	}
}

// The kinds of checks that are counted.
const (
	kindDenied    = "a denied packet"
	kindRouted4   = "an IPv4 path through a router"
	kindRouted6   = "an IPv6 path through a router"
	kindNAT       = "a path through the NAT gateway"
	kindPod       = "a next hop within a subnet"
	kindMigrated  = "a routed connection during a migration"
	kindFloating  = "a reset after a private address moved"
	kindElastic   = "a reset after an Elastic IP moved"
	kindRestarted = "a reset after a restart"
	kindNATMoved  = "a reset after the NAT gateway moved"
	kindRerouted  = "a connection whose route moved to another router"

	kindTransit       = "a path through the transit gateway"
	kindTransitRouted = "a path through the transit gateway and a router or the NAT gateway"
	kindTransitMoved  = "a connection while the transit gateway moved"
)

var allKinds = []string{
	kindDenied, kindRouted4, kindRouted6, kindNAT, kindPod, kindMigrated,
	kindFloating, kindElastic, kindRestarted, kindNATMoved, kindRerouted,
	kindTransit, kindTransitRouted, kindTransitMoved,
}

type tally struct {
	mu     sync.Mutex
	counts map[string]int
}

func (t *tally) add(kind string, n int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.counts[kind] += n
}

func runSeeds(t *testing.T, first uint64, count int) *tally {
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "ip", "iptables-save", "ebtables-save")

	tried := &tally{counts: map[string]int{}}
	t.Run("seed", func(t *testing.T) {
		for n := range uint64(count) {
			t.Run(fmt.Sprint(first+n), func(t *testing.T) {
				t.Parallel()
				runSeed(t, first+n, tried)
			})
		}
	})

	if t.Failed() {
		return tried
	}
	for _, kind := range allKinds {
		t.Logf("%7d times %s", tried.counts[kind], kind)
	}
	return tried
}

// run is a seed in progress.
type run struct {
	*site
	tried *tally
}

func runSeed(t *testing.T, seed uint64, tried *tally) {
	c := drawCloud(t, seed)
	defer func() {
		if t.Failed() {
			t.Logf("to repeat: MICA_FIRST_SEED=%d MICA_SEEDS=1\n%s", seed, c.readable(strings.Join(c.story, "\n")))
		}
	}()
	r := &run{newSite(c), tried}

	r.checkForgeries()
	r.checkMatrix("as placed")

	r.checkMigrations(func() {
		r.migrate(pick(c, c.guests...), c.rand.IntN(c.hosts))
	}, func() {
		r.migrate(pick(c, c.guests[:3]...), c.rand.IntN(c.hosts)) // the routers are among the first guests
	})
	r.checkFloatingAddress()
	r.checkElasticIP()
	r.checkRestart()
	r.checkMovedRoute()
	spread := r.checkMatrix("after the moves")

	r.checkMovedNAT()
	r.checkMovedTransit()
	r.checkMigrations(func() {
		for _, g := range c.guests {
			r.migrate(g, 0)
		}
	})
	together := r.checkMatrix("on one host")

	// The analysis allows a request to arrive without its reply, but does not require it.
	for x := range together {
		if together[x] != spread[x] {
			t.Errorf("%s: the request arrives on one host: %t, and on several: %t", x, together[x], spread[x])
		}
	}
}

// report fails the seed if clients have not got what they should. Later steps would only repeat the fault.
func (r *run) report(when string, wrong []*client, want func(cell) string) {
	r.t.Helper()
	for _, c := range wrong[:min(len(wrong), 3)] {
		r.t.Errorf("%s: %s: got %s, want %s%s", when, c.cell, c.outcome, want(c.cell), r.readable(r.expect(c.cell).reason))
	}
	if len(wrong) > 0 {
		r.t.Fatalf("%s: %d cells are wrong", when, len(wrong))
	}
}

func differing(all []*client, want func(cell) string) []*client {
	return slices.DeleteFunc(slices.Clone(all), func(c *client) bool { return c.outcome == want(c.cell) })
}

// ask opens connections, and asks again where an answer is missing: a link drops packets until the kernel has noticed
// its carrier.
func (r *run) ask(cells []cell, want func(cell) string) []*client {
	all := r.dial(cells)
	await(all, glance)

	for end := time.Now().Add(patience); time.Now().Before(end); {
		missing := slices.DeleteFunc(differing(all, want), func(c *client) bool { return c.outcome != silence })
		if len(missing) == 0 {
			break
		}

		hangUp(missing)
		for _, c := range missing {
			*c = *r.dial([]cell{c.cell})[0]
		}
		await(missing, 5*glance)
	}
	return all
}

// checkMatrix compares every cell with the analysis. It returns whether the request of each UDP cell arrived.
func (r *run) checkMatrix(when string) map[cell]bool {
	r.t.Helper()
	r.note("check %s", when)

	cells := r.cells()
	expected := map[cell]expectation{}
	for _, x := range cells {
		expected[x] = r.expect(x)
		r.count(x, expected[x])
	}
	want := func(x cell) string { return expected[x].outcome(x) }

	all := r.ask(cells, want)
	defer func() { hangUp(all) }()
	r.report(when, differing(all, want), want)

	// The first datagrams may have met a link that was not ready. These are sent when all links have worked.
	datagrams := r.dial(slices.DeleteFunc(cells, func(x cell) bool { return x.service != dns }))
	defer hangUp(datagrams)
	await(datagrams, glance)
	r.settle()

	arrived := map[cell]bool{}
	for _, c := range datagrams {
		arrived[c.cell] = r.arrived(c)
		if arrived[c.cell] && !expected[c.cell].mayArrive {
			r.t.Errorf("%s: %s: the request has arrived%s", when, c.cell, r.readable(expected[c.cell].reason))
		}
	}
	return arrived
}

func (r *run) count(x cell, e expectation) {
	switch {
	case !e.answered:
		r.tried.add(kindDenied, 1)
	case x.to != nil && x.dst == x.to.pod:
		r.tried.add(kindPod, 1)
	case e.transits > 0 && len(e.through) > 0:
		r.tried.add(kindTransitRouted, 1)
	case e.transits > 0:
		r.tried.add(kindTransit, 1)
	case slices.Contains(e.through, r.nat):
		r.tried.add(kindNAT, 1)
	case len(e.through) > 0 && x.dst.Is4():
		r.tried.add(kindRouted4, 1)
	case len(e.through) > 0:
		r.tried.add(kindRouted6, 1)
	}
}

func (r *run) checkForgeries() {
	all := r.dial(r.forgeries())
	defer hangUp(all)
	r.settle()

	for _, c := range all {
		if r.arrived(c) {
			r.t.Errorf("%s: a forged datagram has arrived", c.cell)
		}
	}
}

// open returns a working connection for each cell of the web service that is reachable and meets a condition.
func (r *run) open(condition func(cell, expectation) bool) []*client {
	r.t.Helper()
	cells := slices.DeleteFunc(r.cells(), func(x cell) bool {
		if x.service != web {
			return true
		}
		e := r.expect(x)
		return !e.answered || !condition(x, e)
	})

	all := r.ask(cells, serverOf)
	r.report("before a change", differing(all, serverOf), serverOf)
	return all
}

func serverOf(x cell) string { return nameOf(x.to) }

// talk sends a message on open connections, and checks what comes back.
func (r *run) talk(when string, all []*client, want func(cell) string) {
	r.t.Helper()
	for _, c := range all {
		c.send()
	}
	await(all, patience)
	r.report(when, differing(all, want), want)
}

// checkMigrations keeps all possible connections open during each of some moves.
func (r *run) checkMigrations(moves ...func()) {
	all := r.open(func(x cell, e expectation) bool {
		r.tried.add(kindMigrated, min(len(e.through), 1))
		return true
	})
	defer hangUp(all)

	for _, move := range moves {
		move()

		// The servers speak first, because a client's segment would repair the tracking of routers.
		for _, c := range all {
			c.outcome = silence
		}
		for _, v := range r.servers {
			v.greet()
		}
		await(all, patience)
		r.report("after a migration, the server first", differing(all, serverOf), serverOf)

		r.talk("after a migration", all, serverOf)
	}
}

// checkResets is for connections whose server has lost them. A client must get a reset if it could connect again.
func (r *run) checkResets(kind string, all []*client, newServer func(cell) *guest) {
	r.t.Helper()
	defer hangUp(all)

	var reachable []*client
	for _, c := range all {
		if c.to = newServer(c.cell); c.to != c.from && r.expect(c.cell).answered {
			reachable = append(reachable, c)
		}
	}

	r.tried.add(kind, len(reachable))
	r.talk(kind, reachable, func(cell) string { return reset })
}

func (r *run) checkFloatingAddress() {
	standby := pick(r.cloud, r.guests[:6]...)
	address := standby.subnet.floating()
	active := r.guestsWhere(func(g *guest) bool { return slices.Contains(r.interfaceOf(g).PrivateIPs(), address) })[0]
	if active == standby {
		return
	}

	all := r.open(func(x cell, _ expectation) bool { return x.dst == address })
	r.moveFloating(active, standby)
	r.checkResets(kindFloating, all, func(cell) *guest { return standby })
}

func (r *run) checkElasticIP() {
	hasOne := func(g *guest) bool { return r.interfaceOf(g).PublicIP.IsValid() }
	holders := r.guestsWhere(hasOne)
	others := r.guestsWhere(func(g *guest) bool { return !hasOne(g) && g.subnet.vpc == r.subnets[0].vpc })
	if len(holders) == 0 || len(others) == 0 {
		return
	}
	active, standby := pick(r.cloud, holders...), pick(r.cloud, others...)
	address := r.interfaceOf(active).PublicIP

	all := r.open(func(x cell, _ expectation) bool { return x.dst == address })
	r.do(`AssociateAddress {"PublicIp":%q,"NetworkInterfaceId":%q,"PrivateIpAddress":%q,"AllowReassociation":true}`,
		address, standby.eni, r.interfaceOf(standby).PrivateIP)
	r.apply()
	r.checkResets(kindElastic, all, func(cell) *guest { return standby })
}

func (r *run) checkRestart() {
	g := pick(r.cloud, r.guests...)

	all := r.open(func(x cell, _ expectation) bool { return x.to == g })
	r.restart(g, r.rand.IntN(r.hosts))
	r.checkResets(kindRestarted, all, func(cell) *guest { return g })
}

// checkMovedNAT moves the NAT gateway to the first host. Its translations stay behind.
func (r *run) checkMovedNAT() {
	if r.nat == "" || store.NATGateways.Get(r.rows(), r.nat).Host == hostID(0) {
		return
	}

	all := r.open(func(_ cell, e expectation) bool { return slices.Contains(e.through, r.nat) })
	r.placeNAT(0)
	r.apply()
	r.checkResets(kindNATMoved, all, func(x cell) *guest { return x.to })
}

// checkMovedTransit moves the transit gateway to the first host. It has no state, so its connections go on.
func (r *run) checkMovedTransit() {
	if r.transit == nil || store.RouterBoxes.Get(r.rows(), r.transit.id).Host == hostID(0) {
		return
	}

	all := r.open(func(_ cell, e expectation) bool { return e.transits > 0 })
	defer hangUp(all)

	r.placeTransit(0)
	r.apply()
	r.tried.add(kindTransitMoved, len(all))
	r.talk(kindTransitMoved, all, serverOf)
}

// checkMovedRoute fails over from one router to another. Connections within the VPC go on if new ones are possible.
func (r *run) checkMovedRoute() {
	routers := r.routers()
	if len(routers) < 2 {
		return
	}
	active, standby := routers[0], routers[1]

	all := r.open(func(x cell, e expectation) bool {
		private := x.to != nil && !publicPool.Contains(x.dst)
		return private && slices.Contains(e.through, active.eni) && !slices.Contains(e.through, r.nat)
	})
	defer hangUp(all)

	r.replaceRoutes(active, standby)
	reachable := slices.DeleteFunc(slices.Clone(all), func(c *client) bool { return !r.expect(c.cell).answered })
	r.tried.add(kindRerouted, len(reachable))
	r.talk(kindRerouted, reachable, serverOf)
}
