package main

import (
	"fmt"
	"io"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/model"
)

// printBalanced prints the rest of a path that ends at a network load balancer or at a PrivateLink endpoint.
func printBalanced(w io.Writer, p *adminapi.Path, prefix string) {
	b := p.Balanced
	if b == nil {
		return
	}
	fmt.Fprintln(w)
	if b.Endpoint != "" {
		fmt.Fprintf(w, "PrivateLink endpoint %s of the service %s\n", b.Endpoint, b.Service)
	}
	fmt.Fprintf(w, "Load balancer %s\n", b.Balancer)
	printResult(w, p, b.Admission, prefix)
	if b.Blocked != "" {
		fmt.Fprintf(w, "\nBlocked: %s\n", b.Blocked)
	}
	for _, t := range b.Targets {
		sees := "the client's address"
		if t.Why != "" {
			sees = "the node's address, because " + t.Why
		}
		fmt.Fprintf(w, "\nTarget %s (%s): %s\n  It sees %s, %s.\n", t.Target, t.Health, verdictOf(t.Result.Found), t.Source, sees)
		printResult(w, p, t.Result, prefix)
	}
}

// pathVerdict says whether a path leads to its destination and, behind a load balancer, to at least one target.
func pathVerdict(p *adminapi.Path) string {
	if p.Balanced == nil {
		return verdictOf(p.Result.Found)
	}
	for _, t := range p.Balanced.Targets {
		if t.Result.Found {
			return verdictOf(true)
		}
	}
	return "no target is reachable"
}

func verdictOf(found bool) string {
	if found {
		return "reachable"
	}
	return "not reachable"
}

// printResult prints the hops and obstacles of one part of a path.
func printResult(w io.Writer, p *adminapi.Path, r model.Reachability, prefix string) {
	printHops(w, p, r.Forward, prefix)
	if len(r.Return) > 0 {
		fmt.Fprintln(w, "\nReturn path (security groups allow replies)")
		printHops(w, p, r.Return, prefix)
	}
	printObstacles(w, p, r.Obstacles, prefix)
}
