package vpctest

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/state/model"
)

// cells returns the matrix: each guest and the outside ask for every service at every address.
func (c *cloud) cells() (all []cell) {
	add := func(from, to *guest, src, dst netip.Addr) {
		for _, s := range services {
			all = append(all, cell{from: from, to: to, src: src, dst: dst, service: s})
		}
	}

	for _, from := range c.guests {
		own := c.interfaceOf(from)
		add(from, nil, own.PrivateIP, outsideAddress)
		for _, public := range own.PublicIPs() {
			add(nil, from, outsideAddress, public)
		}

		for _, to := range c.guestsWhere(func(g *guest) bool { return g != from }) {
			theirs := c.interfaceOf(to)
			for _, dst := range append(theirs.PrivateIPs(), theirs.PublicIPs()...) {
				add(from, to, own.PrivateIP, dst)
			}
			add(from, to, own.IPv6Addrs()[0], theirs.IPv6Addrs()[0])
		}

		for _, to := range c.podsBeside(from) {
			add(from, to, own.PrivateIP, to.pod)
			if from.pod.IsValid() {
				add(from, to, from.pod, to.pod)
			}
		}
	}
	return all
}

// forgeries returns datagrams that guests with a source check send from the addresses of others.
func (c *cloud) forgeries() (all []cell) {
	for _, from := range c.guestsWhere(func(g *guest) bool { return !g.router }) {
		for _, to := range c.guestsWhere(func(g *guest) bool { return g != from }) {
			victim := c.interfaceOf(pick(c, c.guestsWhere(func(g *guest) bool { return g != from && g != to })...))
			theirs := c.interfaceOf(to)

			all = append(all,
				cell{from: from, to: to, src: victim.PrivateIP, dst: theirs.PrivateIP, service: dns},
				cell{from: from, to: to, src: outsideAddress, dst: theirs.PrivateIP, service: dns},
				cell{from: from, to: to, src: victim.IPv6Addrs()[0], dst: theirs.IPv6Addrs()[0], service: dns})
		}
	}
	return all
}

// An expectation is what must become of a cell.
type expectation struct {
	answered bool
	// mayArrive says that the rules allow the request, although they may block the reply.
	mayArrive bool
	// through are the routers, and the NAT gateway, that the request or the reply crosses.
	through []string
	// before is the number of those that the request crosses.
	before int
	// transits is how often the request crosses the transit gateway.
	transits int
	reason   string
}

func (e expectation) outcome(c cell) string {
	switch {
	case !e.answered:
		return silence
	case c.service == closed:
		return reset
	case c.service == ping:
		return echo
	}
	return nameOf(c.to)
}

// expect asks the analysis behind `mica explain path`, and adds what only the guests know: their own routes and NAT.
func (c *cloud) expect(x cell) expectation {
	if x.to != nil && x.dst == x.to.pod {
		return c.expectAtPod(x)
	}

	e := c.explain(x)
	if x.dst != outsideAddress {
		return e
	}

	// A NAT instance ends one connection, and begins another.
	for _, id := range e.through[:e.before] {
		translators := c.guestsWhere(func(g *guest) bool { return g.eni == id && g.translates })
		if len(translators) == 0 {
			continue
		}

		inner, outer := x, x
		inner.to = translators[0]
		outer.from, outer.src = inner.to, c.interfaceOf(inner.to).PrivateIP
		first, second := c.explain(inner), c.explain(outer)
		if first.mayArrive && !slices.Contains(second.through, x.from.eni) && !slices.Contains(second.through, id) {
			second = c.expect(outer)
		}

		return expectation{
			answered:  first.answered && second.answered,
			mayArrive: first.mayArrive && second.mayArrive,
			through:   slices.Concat(first.through, []string{id}, second.through),
			reason:    first.reason + "\nthen as " + id + second.reason,
		}
	}
	return e
}

// expectAtPod judges a packet that its sender hands to a neighbour. It crosses no route table and no ACL.
func (c *cloud) expectAtPod(x cell) expectation {
	forged := x.src == x.from.pod && !x.from.router
	allowed := x.to.router && !forged && c.allows(x.from, true, x.service, x.dst) && c.allows(x.to, false, x.service, x.src)

	return expectation{answered: allowed, mayArrive: allowed, reason: "\n  by the groups and the checks of two neighbours"}
}

func (c *cloud) explain(x cell) expectation {
	q := reach.Query{
		Source: c.gateway,
		Header: model.Header{Source: x.src, Destination: x.dst, Protocol: x.service.protocol, ToPort: x.service.port},
	}
	if x.service == ping {
		q.Header.ToPort = 8
	}
	if x.from != nil {
		q.Source = x.from.eni
	}
	if x.to != nil {
		q.Destination = x.to.eni
	}
	path := reach.Walk(c.rows(), q)

	e := expectation{answered: path.Found, mayArrive: path.Found || path.Obstacles[0].Return}
	var reason strings.Builder
	for n, hop := range slices.Concat(path.Forward, path.Return) {
		isEnd := hop.ID == q.Source || hop.ID == q.Destination
		if hop.Kind == model.HopNAT || (hop.Kind == model.HopInterface && !isEnd) {
			e.through = append(e.through, hop.ID)
		}
		if n < len(path.Forward) {
			e.before = len(e.through)
		}
		if n < len(path.Forward) && hop.Kind == model.HopTransitTable {
			e.transits++
		}
		if hop.Kind != model.HopGroup && hop.Kind != model.HopACL {
			fmt.Fprintf(&reason, "\n  %s to %s: %s %s", hop.Header.Source, hop.Header.Destination, hop.ID, hop.Route.Target)
		}
	}
	for _, o := range path.Obstacles {
		fmt.Fprintf(&reason, "\n  %s at %s %s, reply: %t", o.Code, o.Hop.Kind, o.Hop.ID, o.Return)
	}

	e.reason = reason.String()
	return e
}
