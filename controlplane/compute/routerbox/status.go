package routerbox

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/vpnconfig"
)

// Report records the state of a box's tunnels, which are given by their IDs. A tunnel that is missing does not run. A
// report from a host that no longer has the box is ignored.
func Report(tx *store.Tx, host, gateway string, tunnels map[string]model.VPNTunnelStatus) error {
	if row := store.RouterBoxes.Get(tx, gateway); row == nil || row.Host != host {
		return nil
	}

	for c := range store.VPNConnectionsByGateway.All(tx, gateway) {
		next := *c
		next.Reporter, next.Status = host, nil

		allRun := true
		for index := range c.Tunnels {
			status := tunnels[TunnelID(c.ID, index)]
			status.Learned = acceptedRoutes(c, status.Learned)

			was := c.StatusOf(index)
			status.Changed = was.Changed
			if status.Up != was.Up {
				status.Changed = tx.Now()
			}

			next.Status = append(next.Status, status)
			allRun = allRun && (status.Running || whyIdle(c, index) != "")
		}
		next.Started = c.Started || allRun

		if reflect.DeepEqual(&next, c) {
			continue
		}
		if err := store.VPNConnections.Put(tx, &next); err != nil {
			return err
		}
	}
	return nil
}

// acceptedRoutes returns the announced routes that a connection may use.
func acceptedRoutes(c *model.VPNConnection, announced []model.LearnedRoute) (accepted []model.LearnedRoute) {
	for _, route := range announced {
		if c.BGP && IsRoutable(route.Destination) && len(accepted) < vpnconfig.MaxRoutes {
			accepted = append(accepted, route)
		}
	}
	return accepted
}

// IsAvailable reports whether a connection is no longer pending: a host has run its tunnels, or it has none to run yet.
func IsAvailable(c *model.VPNConnection) bool { return c.Started || whyIdle(c, 0) != "" }

// TunnelState returns whether a tunnel is up, and otherwise a sentence that says why not. The last report counts only while
// its host is up and still has the box.
func TunnelState(r store.Reader, c *model.VPNConnection, index int) (up bool, why string) {
	if idle := whyIdle(c, index); idle != "" {
		return false, idle
	}
	if problem := hostProblem(r, c); problem != "" {
		return false, problem
	}

	switch status := c.StatusOf(index); {
	case status.Up:
		return true, ""
	case status.Running:
		return false, cmp.Or(status.Message, "The tunnel waits for the customer gateway to connect.")
	case status.Message != "":
		return false, "The host cannot run the tunnel: " + status.Message + "."
	}
	return false, notStarted
}

const notStarted = "The host has not started the tunnel yet."

// WhyStopped says why no host runs a gateway, or returns "".
func WhyStopped(r store.Reader, gateway string) string {
	var host *model.Host
	if row := store.RouterBoxes.Get(r, gateway); row != nil {
		host = store.Hosts.Get(r, row.Host)
	}

	switch {
	case host == nil:
		return "No host can run the gateway. A host must be up, and must not be draining."
	case !host.Up:
		return "The gateway's host is down, and no other host can replace it."
	}
	return ""
}

// hostProblem says why the reported state of a connection is not current, or returns "".
func hostProblem(r store.Reader, c *model.VPNConnection) string {
	if store.Accounts.Get(r, c.Account).Locked() {
		return "The account is suspended."
	}
	if why := WhyStopped(r, c.Gateway); why != "" {
		return why
	}
	if c.Reporter != store.RouterBoxes.Get(r, c.Gateway).Host {
		return notStarted
	}
	return ""
}

// Problems returns sentences for the operator on what keeps a connection from working. A connection whose peer has never
// connected has no problem, because many are created long before their other end.
func Problems(r store.Reader, c *model.VPNConnection) (problems []string) {
	if store.Accounts.Get(r, c.Account).Locked() {
		return nil
	}

	var reasons []string
	anyUp, broken := false, false
	for index := range c.Tunnels {
		if whyIdle(c, index) != "" {
			continue
		}

		up, why := TunnelState(r, c, index)
		status := c.StatusOf(index)
		anyUp = anyUp || up

		// Only a tunnel that has been up, or that its host cannot run, explains why the connection is down.
		if !status.Changed.IsZero() || (!status.Running && status.Message != "") {
			broken, reasons = true, append(reasons, why)
		}
	}

	if broken && !anyUp {
		problems = append(problems, "No tunnel is up. "+strings.Join(slices.Compact(reasons), " "))
	}
	return append(problems, outdatedHosts(r, c)...)
}

// outdatedHosts names the hosts whose instances cannot use a connection, because their agents are too old.
func outdatedHosts(r store.Reader, c *model.VPNConnection) (problems []string) {
	box := Describe(r, c.Gateway)
	if box == nil {
		return nil
	}

	for h := range store.Hosts.List(r) {
		if slices.Contains(h.Features, model.FeatureRouterBoxes) {
			continue
		}

		for b := range store.BootsByHost.All(r, h.ID) {
			i := store.Instances.Get(r, b.Instance)
			if i != nil && b.Phase < model.PhaseEnded && slices.ContainsFunc(box.Legs, func(l Leg) bool { return l.Hidden && l.VPC == i.VPCID }) {
				problems = append(problems, fmt.Sprintf("The instances on %s cannot use the connection until Mica is upgraded there.", h.Name))
				break
			}
		}
	}
	return problems
}
